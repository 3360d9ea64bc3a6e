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
	if lines, entries := strings.Count(overview, "\n"), len(entry.FindAllString(overview, -1)); lines > 40 || entries > 26 {
		t.Errorf("recto --help has %d lines and %d commands, want at most 40 and 26", lines, entries)
	}
	for line := range strings.SplitSeq(overview, "\n") {
		if utf8.RuneCountInString(line) > 100 {
			t.Errorf("this line has more than 100 columns: %s", line)
		}
	}
	_, help := runCommandLine("llm", "--help")
	list, _, _ := strings.Cut(strings.Replace(help, "\n  ls ", "", 1), "\nExamples:")
	if entries := len(entry.FindAllString(list, -1)); entries == 0 || entries > 10 {
		t.Errorf("recto llm lists %d subcommands besides ls, want at most 10", entries)
	}
}

func TestSynonymsAndGroupsSendTheSameRequests(t *testing.T) {
	t.Parallel()
	for spelling, current := range map[string]string{
		"list":                           "ls",
		"get d1":                         "show d1",
		"users list":                     "users ls",
		"users remove anna":              "users rm anna",
		"keys create erp --role reader":  "keys add erp --role reader",
		"types get invoice":              "types show invoice",
		"types delete ticket":            "types rm ticket",
		"companies add Acme":             "companies set Acme",
		"connect webhooks delete erp":    "connect webhook rm erp",
		"connect --json mailbox list":    "connect mailbox ls --json",
		"connect postgres ls":            "connect postgres status",
		"backup schedules pause nightly": "backup schedule pause nightly",
		"export batches list":            "export batches ls",
		"nodes --json":                   "nodes list",
		"nodes delete n2":                "nodes rm n2",
		"node remove n2":                 "nodes rm n2",
		"nodes --undo drain n2":          "nodes drain n2 --undo",
		"llm --model x models add m":     "llm models create m --model x",
		"llm request pages all":          "llm requests pages all",
		"llm --limit 3 egress list":      "llm egress --limit 3",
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
