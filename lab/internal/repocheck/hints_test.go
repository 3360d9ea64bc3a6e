package repocheck_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// hintHomes lists the files and packages that may read FieldSpec.Hint.
var hintHomes = []string{
	"node/doc/hint.go",                   // maps hints to roles
	"node/llm/typedraft",                 // converts a type to the editor's rows
	"node/doctypes/typechange/rename.go", // copies the hint to a renamed field
	"node/api/doctypes",                  // the type editor displays and edits hints
}

// TestCodeUsesRolesInsteadOfHints fails if other code reads a field's hint, or sets it to a string literal.
func TestCodeUsesRolesInsteadOfHints(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || slices.ContainsFunc(hintHomes, func(home string) bool { return sourcetest.Within(s.Path, home) }) {
			continue
		}
		for _, use := range hintUses(s.Syntax) {
			t.Errorf("%s: use FieldSpec.Role and the doc.Role constants instead of the hint string", s.Fset.Position(use.Pos()))
		}
	}
}

// hintUses returns the uses of .Hint in file, other than copying a hint or setting it from Role.Hint.
func hintUses(file *ast.File) (uses []ast.Node) {
	isHint := func(e ast.Expr) bool { sel, ok := e.(*ast.SelectorExpr); return ok && sel.Sel.Name == "Hint" }
	isRoleHint := func(e ast.Expr) bool { call, ok := e.(*ast.CallExpr); return ok && isHint(call.Fun) }
	var visit func(ast.Node) bool
	visit = func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok && key.Name == "Hint" {
				if !isHint(n.Value) && !isRoleHint(n.Value) {
					uses = append(uses, n)
				}
				return false
			}
		case *ast.AssignStmt:
			if len(n.Lhs) != len(n.Rhs) {
				break
			}
			for i, left := range n.Lhs {
				if right := n.Rhs[i]; !isHint(left) || !isHint(right) && !isRoleHint(right) {
					ast.Inspect(left, visit)
					ast.Inspect(right, visit)
				}
			}
			return false
		case *ast.SelectorExpr:
			if isHint(n) {
				uses = append(uses, n)
			}
		}
		return true
	}
	ast.Inspect(file, visit)
	return uses
}

func TestHintRuleFindsUses(t *testing.T) {
	t.Parallel()
	for statement, want := range map[string]int{
		`_ = spec.Hint == "top"`:                     1,
		`switch spec.Hint {}`:                        1,
		`_ = strings.HasPrefix(spec.Hint, "seller")`: 1,
		`hint := spec.Hint`:                          1,
		`_ = spec.Role().Hint() == "top"`:            1,
		`spec.Hint = "top"`:                          1,
		`_ = doc.FieldSpec{Hint: "top"}`:             1,
		`_ = doc.FieldSpec{Hint: spec.Hint}`:         0,
		`spec.Hint = doc.RoleTotal.Hint()`:           0,
	} {
		file, err := parser.ParseFile(token.NewFileSet(), "", "package p; func f() {"+statement+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(hintUses(file)); got != want {
			t.Errorf("%s: %d uses, want %d", statement, got, want)
		}
	}
}
