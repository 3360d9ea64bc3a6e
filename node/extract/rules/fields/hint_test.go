package fields_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// What the code compares a field's hint with is what a type may say, and nothing
// that a type may say is known to no code.
func TestHintsAreThoseThatTheCodeKnows(t *testing.T) {
	used := comparedWithHints(t)
	for _, hint := range used {
		if !slices.ContainsFunc(doc.Hints, func(h string) bool { return h == hint || strings.HasPrefix(h, hint+" ") }) {
			t.Errorf("the code looks for the hint %q, which no type may have", hint)
		}
	}
	for _, hint := range doc.Hints {
		role, part, party := strings.Cut(hint, " ")
		if party && (role == "seller" || role == "buyer") {
			hint = part // party.Reader.Part compares role and part by themselves
		}
		if !slices.Contains(used, hint) && !party {
			t.Errorf("no code knows the hint %q", hint)
		}
	}
}

// comparedWithHints gives the texts that the reader compares with a Hint.
func comparedWithHints(t *testing.T) []string {
	t.Helper()
	var used []string
	err := filepath.WalkDir("../..", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		if err != nil {
			return err
		}
		ast.Inspect(file, func(n ast.Node) bool {
			b, ok := n.(*ast.BinaryExpr)
			if !ok || b.Op != token.EQL && b.Op != token.NEQ {
				return true
			}
			field, ok := b.X.(*ast.SelectorExpr)
			text, isText := b.Y.(*ast.BasicLit)
			if ok && isText && field.Sel.Name == "Hint" && text.Value != `""` {
				s, _ := strconv.Unquote(text.Value)
				used = append(used, s)
			}
			return true
		})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return used
}
