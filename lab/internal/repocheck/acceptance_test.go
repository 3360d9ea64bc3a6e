package repocheck_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// derivedMembers are the members of doc.Field that package accept derives from evidence, and the evidence itself.
var derivedMembers = []string{"Accepted", "Passed", "Checks", "FailedChecks", "Evidence", "DecidedBy"}

// otherWrites lists the assignments to such a name that do not decide about a field, by file.
var otherWrites = map[string][]string{
	"node/doc/table.go":                     {"fs[i].Accepted", "row[k].Accepted"}, // the deprecated AcceptTables, which Recto does not call
	"node/api/reviewui/view.go":             {"f.FailedChecks"},                    // hides a harmless mismatch in a copy for display
	"node/store/migrate/revision_quotes.go": {"r.Result.Fields[i].Evidence"},       // removes a quote from another document
	// These are members of other types.
	"node/api/doctypes/form.go":          {"t.Checks"},
	"node/api/health.go":                 {"view.Checks"},
	"node/extract/jsonschema/doubts.go":  {"v.Evidence", "v.Accepted"},
	"node/extract/jsonschema/import.go":  {"out.Checks"},
	"node/extract/detect/evidence.go":    {"x.Evidence"},
	"node/health/health.go":              {"r.Checks"},
	"node/health/monitor.go":             {"report.Checks"},
	"node/doctypes/typechange/rename.go": {"after.Checks"},
	"node/learn/curve.go":                {"step.Accepted"},
	"node/learn/eval/score.go":           {"m.Accepted"},
}

func TestOnlyPackageAcceptDecidesAboutValues(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || strings.HasSuffix(s.Package, "/ledgertest") || s.Package == "node/extract/core/accept" {
			continue
		}
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			for _, write := range derivedWrites(n) {
				if !slices.Contains(otherWrites[s.Path], write) {
					t.Errorf("%s writes %s; record evidence and call accept.Decide instead", s.Fset.Position(n.Pos()), write)
				}
			}
			return true
		})
	}
}

// derivedWrites returns the derived members that n assigns, initialises in a field or takes the address of.
func derivedWrites(n ast.Node) (writes []string) {
	var targets []ast.Expr
	switch n := n.(type) {
	case *ast.AssignStmt:
		targets = n.Lhs
	case *ast.UnaryExpr:
		if n.Op.String() == "&" {
			targets = []ast.Expr{n.X}
		}
	case *ast.CallExpr:
		if strings.HasSuffix(types.ExprString(n.Fun), ".AcceptTables") {
			return []string{"Accepted through AcceptTables"}
		}
	case *ast.CompositeLit:
		if n.Type == nil || strings.TrimLeft(types.ExprString(n.Type), "[]") != "doc.Field" {
			return nil
		}
		ast.Inspect(n, func(inner ast.Node) bool {
			if pair, ok := inner.(*ast.KeyValueExpr); ok && slices.Contains(derivedMembers, types.ExprString(pair.Key)) {
				writes = append(writes, "doc.Field."+types.ExprString(pair.Key))
			}
			return true
		})
	}
	for _, target := range targets {
		if element, ok := target.(*ast.IndexExpr); ok {
			target = element.X
		}
		if member, ok := target.(*ast.SelectorExpr); ok && slices.Contains(derivedMembers, member.Sel.Name) {
			writes = append(writes, types.ExprString(member))
		}
	}
	return writes
}
