package repocheck_test

import (
	"go/ast"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// TestOnlyTheDecisionFinishesDocuments fails if another package assigns, returns or moves to the state done.
func TestOnlyTheDecisionFinishesDocuments(t *testing.T) {
	t.Parallel()
	exempt := []string{"node/review/decision", "lab", "node/result/booking", "node/export/datev", "node/export/templates"} // exports only query by state
	exempt = append(exempt, "node/result")                                                                                 // judges a copy for the decision, and stores nothing
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || slices.ContainsFunc(exempt, func(folder string) bool { return sourcetest.Within(s.Package, folder) }) {
			continue
		}
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			var values []ast.Expr
			switch n := n.(type) {
			case *ast.AssignStmt:
				values = n.Rhs
			case *ast.ReturnStmt:
				values = n.Results
			case *ast.CallExpr:
				if fn, ok := n.Fun.(*ast.SelectorExpr); ok && fn.Sel.Name == "Next" {
					values = n.Args
				}
			}
			for _, v := range values {
				if name, ok := v.(*ast.SelectorExpr); ok && name.Sel.Name == "StateDone" {
					t.Errorf("%s: propose doc.StateReview and call Decider.Decide instead of setting the state done", s.Fset.Position(v.Pos()))
				}
			}
			return true
		})
	}
}
