package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

var (
	shellOperator = regexp.MustCompile(` [|<>] .*`)
	shellWord     = regexp.MustCompile(`"[^"]*"|'[^']*'|\S+`)
)

// splitExample returns the arguments that a shell would pass to the command in an example.
func splitExample(c cli.Command, line string) (args []string) {
	for _, word := range shellWord.FindAllString(shellOperator.ReplaceAllString(strings.TrimPrefix(line, "recto "+c.Name), ""), -1) {
		args = append(args, strings.Trim(word, `"'`))
	}
	return args
}

// The name makes this test run whenever the command reference is regenerated.
func TestReferenceExamples(t *testing.T) {
	t.Parallel()
	used := 0
	for _, c := range cli.Commands(commands()) {
		topics := []string{c.Name}
		for _, sub := range c.Subcommands {
			if sub.Name() != "" {
				topics = append(topics, c.Name+" "+sub.Name())
			}
		}
		for _, topic := range topics {
			if _, help := runCommandLine(strings.Fields("help " + topic)...); !strings.Contains(help, "\nExamples:\n  recto "+c.Name) {
				t.Errorf("recto help %s shows no example: add one to cmd/recto/examples.txt", topic)
			}
		}
		for _, line := range c.Examples {
			used++
			if !strings.HasPrefix(line, "recto "+c.Name) {
				t.Errorf("the example %q does not use the name %q", line, c.Name)
			}
			if err := c.CheckArguments(splitExample(c, line)); err != nil {
				t.Errorf("invalid example %q: %v", line, err)
			}
		}
	}
	if lines := len(regexp.MustCompile(`(?m)^[^#\n]`).FindAllString(examples, -1)); lines != used {
		t.Errorf("%d lines of examples.txt belong to no command", lines-used)
	}
}

func TestInvalidExamplesAreDetected(t *testing.T) {
	t.Parallel()
	for _, c := range cli.Commands(commands()) {
		if c.Name != "users" {
			continue
		}
		for _, line := range []string{"recto users add", "recto users add anna --rol admin", "recto users delete anna --role admin"} {
			if c.CheckArguments(splitExample(c, line)) == nil {
				t.Errorf("%q passes the check", line)
			}
		}
	}
}

func TestErrorsNameTheMissingArgument(t *testing.T) {
	t.Parallel()
	unnamed := regexp.MustCompile(`(?m)missing argument$|wrong number`)
	for _, c := range cli.Commands(commands()) {
		lines := []string{""}
		for _, sub := range c.Subcommands {
			lines = append(lines, sub.Name())
		}
		for _, line := range lines {
			if err := c.CheckArguments(strings.Fields(line)); err != nil && unnamed.MatchString(err.Error()) {
				t.Errorf("recto %s %s: %v", c.Name, line, err)
			}
		}
	}
}
