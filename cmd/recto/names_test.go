package main

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

func TestHelpFitsOnOneScreen(t *testing.T) {
	t.Parallel()
	entry := regexp.MustCompile(`(?m)^  [a-z]`)
	_, overview := runCommandLine("--help")
	if lines, entries := strings.Count(overview, "\n"), len(entry.FindAllString(overview, -1)); lines > 40 || entries > 25 {
		t.Errorf("recto --help has %d lines and %d commands, want at most 40 and 25", lines, entries)
	}
	for line := range strings.SplitSeq(overview, "\n") {
		if utf8.RuneCountInString(line) > 100 {
			t.Errorf("this line has more than 100 columns: %s", line)
		}
	}
	_, help := runCommandLine("llm", "--help")
	list, _, _ := strings.Cut(help, "\nExamples:")
	if entries := len(entry.FindAllString(list, -1)); entries == 0 || entries > 10 {
		t.Errorf("recto llm lists %d subcommands, want at most 10", entries)
	}
}

// Help is printed by the command that would run, so equal help shows that two spellings name the same command.
func TestFormerSpellingsNameTheSameCommand(t *testing.T) {
	t.Parallel()
	current := map[string]string{}
	for _, c := range cli.Commands(commands()) {
		for _, former := range namesOf(c.Former, c.Alias) {
			current[former] = c.Name
		}
		for _, sub := range c.Subcommands {
			if c.Former != "" {
				current[c.Former+" "+sub.Name()] = c.Name + " " + sub.Name()
			} else if strings.HasPrefix(c.Name, "llm ") && sub.Name() != "ls" {
				current["llm "+sub.Name()] = c.Name + " " + sub.Name()
			}
		}
	}
	for former, name := range current {
		for _, format := range []string{"help NAME", "NAME --help"} {
			code, got := runCommandLine(strings.Fields(strings.Replace(format, "NAME", former, 1))...)
			_, want := runCommandLine(strings.Fields(strings.Replace(format, "NAME", name, 1))...)
			if code != cli.ExitOK || got != want {
				t.Errorf("recto %s with %q: exit code %d and %.60q, want %.60q", format, former, code, got, want)
			}
		}
	}
}

func TestSynonymsAndGroupsSendTheSameRequests(t *testing.T) {
	t.Parallel()
	for spelling, current := range map[string]string{
		"list":                        "ls",
		"get d1":                      "show d1",
		"users list":                  "users ls",
		"users remove anna":           "users rm anna",
		"keys create erp":             "keys add erp",
		"types invoice":               "types show invoice",
		"types delete ticket":         "types rm ticket",
		"companies add Acme":          "companies set Acme",
		"webhooks delete erp":         "connect webhook rm erp",
		"connect --json mailbox list": "connect mailbox ls --json",
		"postgres ls":                 "connect postgres status",
		"backups pause nightly":       "backup schedule pause nightly",
		"batches":                     "export batches ls",
		"nodes --json":                "nodes list",
		"remove n2":                   "nodes rm n2",
		"node remove n2":              "nodes rm n2",
		"nodes --undo drain n2":       "drain n2 --undo",
		"llm --model x add m":         "llm models create m --model x",
		"llm pages all":               "llm requests pages all",
		"llm --limit 3 egress list":   "egress --limit 3",
	} {
		code, got := recordRequests(t, spelling)
		wantCode, want := recordRequests(t, current)
		if code != cli.ExitOK || wantCode != cli.ExitOK || got != want || want == "" {
			t.Errorf("recto %s: exit code %d, requests:\n%srecto %s: exit code %d, requests:\n%s", spelling, code, got, current, wantCode, want)
		}
	}
}

func TestChildNamesRemainValidFileNames(t *testing.T) {
	t.Chdir(t.TempDir())
	selectNode := startFakeNode(t)
	for _, args := range [][]string{{"backup", "restore"}, {"backup", "schedule"}, {"export", "batches"}, {"export", "templates"}} {
		code, _, stderr := runWithInput("", append(args, selectNode...)...)
		if _, err := os.Stat(args[1]); err != nil || code != cli.ExitOK || !strings.Contains(stderr, "recto help "+strings.Join(args, " ")) {
			t.Errorf("recto %q: exit code %d, file: %v, stderr %q", args, code, err, stderr)
		}
	}
}
