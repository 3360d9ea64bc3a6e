package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// unlogged are the commands that ask no running node, so that no node can write down who gave them. They work on files that
// only the owner of the data folder can read. docs/security.md has this list, too.
var unlogged = map[string]string{
	"up": "starts a node", "extract": "reads files without a node", "eval": "measures on files", "train": "learns on files", "separator": "prints a sheet",
	"smb": "prints a script", "recover": "on a stopped node", "doctor": "looks from outside", "rebuild": "on a stopped node", "version": "says its version",
	"bundle": "checks or signs a file", "worker": "reads for a node, with a key whose making left a line",
}

// Every command goes through a node's API, where each route leaves a line in the audit log, or is named above.
func TestCommandsAreLogged(t *testing.T) {
	t.Parallel()
	calls := map[string][]string{} // by function: the functions that it calls
	files, err := os.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		if !strings.HasSuffix(f.Name(), ".go") || strings.HasSuffix(f.Name(), "_test.go") {
			continue
		}
		parsed, err := parser.ParseFile(token.NewFileSet(), f.Name(), nil, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, d := range parsed.Decls {
			fn, ok := d.(*ast.FuncDecl)
			if !ok {
				continue
			}
			ast.Inspect(fn, func(n ast.Node) bool {
				if id, ok := n.(*ast.Ident); ok {
					calls[fn.Name.Name] = append(calls[fn.Name.Name], id.Name)
				}
				return true
			})
		}
	}
	talks := func(name string) bool {
		seen := map[string]bool{}
		for next := []string{name}; len(next) > 0; next = next[1:] {
			if next[0] == "talk" {
				return true
			}
			if !seen[next[0]] {
				seen[next[0]] = true
				next = append(next, calls[next[0]]...)
			}
		}
		return false
	}
	manual, err := os.ReadFile("../../docs/security.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range commands() {
		// The function that runs it, or the one in which that is written: path/to/package.connections.func1.
		run := strings.Split(path.Base(runtime.FuncForPC(reflect.ValueOf(c.run).Pointer()).Name()), ".")[1]
		if slices.ContainsFunc(connections(), func(o command) bool { return o.name == c.name }) {
			run = "connections" // the compiler may have moved it into its caller
		}
		why, silent := unlogged[c.name]
		switch {
		case silent && !strings.Contains(string(manual), "`"+c.name+"`"):
			t.Errorf("recto %s leaves no line in the audit log (%s), and docs/security.md does not say so", c.name, why)
		case !silent && !talks(run):
			t.Errorf("recto %s asks no node, so that nothing writes down who gave it: name it in unlogged", c.name)
		}
	}
}
