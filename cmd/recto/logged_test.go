package main

import (
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

// unlogged are the commands that ask no running node, so that no node can write down who gave them. They work on files that
// only the owner of the data folder can read. docs/security.md has this list, too.
var unlogged = map[string]string{
	"up": "starts a node", "extract": "reads files without a node", "learning eval": "measures on files", "learning train": "learns on files", "tools separator": "prints a sheet",
	"connect smb": "prints a script", "nodes recover": "on a stopped node", "doctor": "looks from outside", "nodes rebuild": "on a stopped node", "version": "says its version",
	"tools completion": "prints a script", "tools man": "prints the man page",
	"tools bundle": "checks or signs a file", "nodes worker": "reads for a node, with a key whose making left a line",
}

// Every command goes through a node's API, where each route leaves a line in the audit log, or is named above.
func TestCommandsAreLogged(t *testing.T) {
	t.Parallel()
	manual, err := os.ReadFile("../../docs/security.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range cli.Commands(commands()) {
		var help strings.Builder
		run(cli.Session{Out: &help, Err: &help}, strings.Fields(c.Name+" --help"))
		why, silent := unlogged[c.Name]
		switch {
		case len(c.Children) > 0 && len(c.Flags(nil)) == 0: // only contains other commands
		case silent && !strings.Contains(string(manual), "`"+c.Name+"`"):
			t.Errorf("recto %s leaves no line in the audit log (%s), and docs/security.md does not say so", c.Name, why)
		case !silent && !strings.Contains(help.String(), "\n  --url "): // only Session.Connect defines this flag
			t.Errorf("recto %s does not call a node, so it leaves no line in the audit log: add it to unlogged", c.Name)
		}
	}
}
