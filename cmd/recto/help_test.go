package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// runCommandLine runs recto with empty input and returns its exit code and everything that it printed.
func runCommandLine(args ...string) (code int, output string) {
	var out strings.Builder
	code = run(cli.Session{In: strings.NewReader(""), Out: &out, Err: &out}, args)
	return code, out.String()
}

// flagHelp is one flag as a command's help shows it.
type flagHelp struct{ name, valueType, description string }

var flagPattern = regexp.MustCompile(`(?m)^  -(\S+) ?(\w*)\n? *\t(.*)$`)

// flagsInHelp returns the command's own flags and the flags that select the node.
func flagsInHelp(t *testing.T, command string) (own, remote []flagHelp) {
	t.Helper()
	code, help := runCommandLine("help", command)
	if code != cli.ExitOK {
		t.Fatalf("recto help %s: exit code %d: %s", command, code, help)
	}
	parse := func(section string) (flags []flagHelp) {
		for _, m := range flagPattern.FindAllStringSubmatch(section, -1) {
			flags = append(flags, flagHelp{m[1], m[2], m[3]})
		}
		if want := strings.Count(section, "\n  -"); len(flags) != want {
			t.Fatalf("recto help %s: parsed %d of %d flags", command, len(flags), want)
		}
		return flags
	}
	ownSection, remoteSection, _ := strings.Cut(help, cli.RemoteFlagsHeading)
	return parse(ownSection), parse(remoteSection)
}

func TestHelpDescribesEverything(t *testing.T) {
	t.Parallel()
	// Connection commands add a prefix to a description that may be empty, and package flag adds the default.
	blank := regexp.MustCompile(`^(\w+:)? ?(file that contains the)? ?(\(default.*\))?$`)
	for _, c := range cli.Commands(commands()) {
		if c.Summary == "" {
			t.Fatalf("recto %s has no summary", c.Name)
		}
		if strings.Contains(c.Args, "SUBCOMMAND") != (len(c.Subcommands) > 0) {
			t.Errorf("recto %s: the usage line %q does not match its %d subcommands", c.Name, c.Args, len(c.Subcommands))
		}
		for _, sub := range c.Subcommands {
			if sub.Summary == "" || strings.Contains(sub.Summary, "the , ") {
				t.Errorf("recto %s %s: incomplete description %q", c.Name, sub.Usage, sub.Summary)
			}
		}
		own, remote := flagsInHelp(t, c.Name)
		for _, f := range append(own, remote...) {
			if blank.MatchString(f.description) {
				t.Errorf("recto %s --%s: incomplete description %q", c.Name, f.name, f.description)
			}
		}
	}
}

func TestHelpHidesAliases(t *testing.T) {
	t.Parallel()
	_, overview := runCommandLine("help")
	for _, c := range cli.Commands(commands()) {
		_, help := runCommandLine("help", c.Name)
		hidden := []string{c.Alias}
		for _, sub := range c.Subcommands {
			hidden = append(hidden, sub.Alias)
		}
		for alias := range c.FlagAliases {
			hidden = append(hidden, "-"+alias)
		}
		for _, alias := range hidden {
			entry := regexp.MustCompile(`(?m)^  ` + alias + `\s`)
			if alias != "" && (entry.MatchString(help) || alias == c.Alias && entry.MatchString(overview)) {
				t.Errorf("the help of recto %s shows the alias %s", c.Name, alias)
			}
		}
	}
}
