package main

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
)

func TestMCPRequiresExplicitAccess(t *testing.T) {
	t.Setenv("RECTO_KEY", "")
	t.Setenv("RECTO_URL", "")
	t.Setenv("RECTO_HOME", t.TempDir())
	for args, want := range map[string]string{
		"tools mcp":                                              "needs its own API key",
		"tools mcp --url 127.0.0.1:0":                            "needs its own API key",
		"tools mcp --key rk_x":                                   "address of the node is missing",
		"tools mcp --data folder":                                "unknown flag --data",
		"tools mcp --url 127.0.0.1:0 --key rk_x --folder=":       "the name is empty",
		"tools mcp --url 127.0.0.1:0 --key rk_x --folder mcp.go": "not a directory",
	} {
		if code, stdout, stderr := runWithInput("", strings.Fields(args)...); code == cli.ExitOK || stdout != "" || !strings.Contains(stderr, want) {
			t.Errorf("recto %s: exit code %d, stdout %q, stderr %q, want %q", args, code, stdout, stderr, want)
		}
	}
}
