package repocheck_test

import (
	"go/ast"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// forbidden calls (the two pack commands and embedded/precompile are programs of the build): selector, where it is allowed, and why it is forbidden.
var forbidden = []struct {
	pkg, name string
	homes     []string
	tests     bool // also in tests
	why       string
}{
	{"os", "WriteFile", []string{"embedded/durable", "embedded/heic/build/pack", "embedded/onnx/pack", "embedded/precompile", "lab/sourcetest", "lab/data", "lab/testrun", "node/e2e/nodetest/outcomes", "node/e2e/nodetest/promise"}, false, "data files are written by embedded/durable alone"},
	{"os", "Exit", []string{"cmd", "lab/chaos/cmd", "lab/data", "lab/demo", "lab/floors/check", "lab/growth", "lab/internal/idle", "lab/models", "lab/rules", "lab/series", "lab/standin", "lab/testrun", "embedded/heic/build/pack", "embedded/onnx/pack", "embedded/precompile"}, false, "only main ends the process"},
	{"log", "Fatal", nil, false, "only main ends the process"},
	{"time", "Sleep", []string{"embedded", "cluster", "lab/internal/idle", "node/client"}, false, "wait for events or a timer with a context"},
	{"http", "DefaultClient", nil, false, "it has no timeout"},
}

func TestForbiddenCalls(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			x, ok := sel.X.(*ast.Ident)
			if !ok {
				return true
			}
			for _, f := range forbidden {
				if x.Name != f.pkg || sel.Sel.Name != f.name || (s.IsTest && !f.tests) {
					continue
				}
				if !slices.ContainsFunc(f.homes, func(h string) bool { return sourcetest.Within(s.Package, h) }) {
					t.Errorf("%s:%d: %s.%s: %s", s.Path, s.Fset.Position(n.Pos()).Line, f.pkg, f.name, f.why)
				}
			}
			return true
		})
	}
}

// ownContexts are the places in which the API leaves the sight of who asks behind, with why that is right.
var ownContexts = map[string]string{
	"node/api/api.go":                 "the server's own context, which sees nothing",
	"node/api/openapi/openapi.go":     "checks the description",
	"node/api/audit_events.go":        "writes down who saw what",
	"node/api/documents/documents.go": "whoever names a delivery had its bytes, and hears how it stands",
	"node/api/request.go":             "puts the sight of who asks into the context",
}

// What a route gives out is looked up with the request's context, which carries what who asks may see. A context of its own
// would see everything.
func TestRoutesKeepTheSightOfWhoAsks(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		face := sourcetest.Within(s.Package, "node/connect") && slices.Contains([]string{"routes.go", "page.go", "named_routes.go"}, filepath.Base(s.Path))
		if s.IsTest || !face && !sourcetest.Within(s.Package, "node/api") || ownContexts[s.Path] != "" {
			continue
		}
		ast.Inspect(s.Syntax, func(n ast.Node) bool {
			sel, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			if x, ok := sel.X.(*ast.Ident); ok && slices.Contains([]string{"context.Background", "context.TODO", "sight.With", "sight.Whole"}, x.Name+"."+sel.Sel.Name) {
				t.Errorf("%s:%d: %s.%s: a route passes on the request's context", s.Path, s.Fset.Position(n.Pos()).Line, x.Name, sel.Sel.Name)
			}
			return true
		})
	}
}
