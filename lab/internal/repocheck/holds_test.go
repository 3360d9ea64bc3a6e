package repocheck_test

import (
	"go/ast"
	"go/parser"
	"go/types"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// routeMembers are the members of doc.Result that the files node/doc/hold*.go derive from the holds, and the holds.
var routeMembers = []string{"Route", "Flags", "Holds"}

// otherRouteWrites lists the assignments to members of other types that have one of these names, by file.
var otherRouteWrites = map[string][]string{
	"cluster/port.go":                 {"cfg.Route"},
	"embedded/broker/broker.go":       {"b.cfg.Route"},
	"node/api/reviewui/summary.go":    {"info.Route"},
	"node/api/reviewui/holds.go":      {"value.Holds", "view.Holds"},
	"node/api/reviewui/totals.go":     {"c.Holds", "view.Holds"},
	"node/api/procedure/procedure.go": {"data.Holds"},
	"node/api/retention/retention.go": {"view.Holds"},
	"node/learn/curve.go":             {"step.Holds"},
	"node/llm/service/confirms.go":    {"v.Holds"},
}

func TestOnlyHoldsDecideTheRoute(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || strings.HasSuffix(s.Package, "/ledgertest") || strings.HasPrefix(s.Path, "node/doc/hold") ||
			s.Package == migrations {
			continue
		}
		handlesResults := s.Package == "node/doc" ||
			slices.ContainsFunc(s.Syntax.Imports, func(i *ast.ImportSpec) bool { return strings.HasSuffix(i.Path.Value, `/node/doc"`) })
		for _, write := range routeWrites(s.Syntax) {
			if (handlesResults || strings.HasSuffix(write, ".Route")) && !slices.Contains(otherRouteWrites[s.Path], write) {
				t.Errorf("%s writes %s; call AddHolds or DeriveRoute of doc.Result instead", s.Path, write)
			}
		}
	}
}

func TestRouteWrites(t *testing.T) {
	t.Parallel()
	for code, want := range map[string]int{
		`r.Route = doc.RouteLocal`:                 1,
		`r.Company, r.Flags = "", nil`:             1,
		`r.Holds[0].Deferred = true`:               1,
		`clear(&r.Holds)`:                          1,
		`r = doc.Result{Route: "", Holds: nil}`:    2,
		`r = doc.Result{Type: string(r.Route)}`:    0,
		`r.DeriveRoute(t, nil, doc.RouteLLMLocal)`: 0,
	} {
		body, err := parser.ParseExpr("func() {" + code + "}")
		if err != nil {
			t.Fatal(err)
		}
		if got := routeWrites(body); len(got) != want {
			t.Errorf("%s: found %q, want %d writes", code, got, want)
		}
	}
}

// routeWrites returns the routeMembers that the code below root assigns, initialises in a result or takes the address of.
func routeWrites(root ast.Node) (writes []string) {
	ast.Inspect(root, func(n ast.Node) bool {
		var targets []ast.Expr
		switch n := n.(type) {
		case *ast.AssignStmt:
			targets = n.Lhs
		case *ast.UnaryExpr:
			if n.Op.String() == "&" {
				targets = []ast.Expr{n.X}
			}
		case *ast.CompositeLit:
			for _, element := range n.Elts {
				pair, ok := element.(*ast.KeyValueExpr)
				if ok && n.Type != nil && types.ExprString(n.Type) == "doc.Result" && slices.Contains(routeMembers, types.ExprString(pair.Key)) {
					writes = append(writes, "doc.Result."+types.ExprString(pair.Key))
				}
			}
		}
		for _, target := range targets {
			text := types.ExprString(target)
			if slices.ContainsFunc(routeMembers, func(m string) bool { return strings.HasSuffix(text, "."+m) || strings.Contains(text, "."+m+"[") }) {
				writes = append(writes, text)
			}
		}
		return true
	})
	return writes
}
