package repocheck_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/internal/sourcetest"
)

// harnessCalls are the functions that, in tests and in lab, only nodetest may call.
var harnessCalls = []string{
	sourcetest.Module + "node.New", sourcetest.Module + "internal/testmode.Enable", "github.com/chromedp/chromedp.NewExecAllocator",
}

func TestOnlyNodetestStartsNodesAndBrowsers(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		isTesting := s.IsTest || sourcetest.Within(s.Package, "lab") || testHelper.MatchString(s.Package)
		// The tests of the command up call it in their own process, with flags that it refuses.
		if !isTesting || sourcetest.Within(s.Package, "node/e2e/nodetest") || s.Package == "cmd/recto/cluster" {
			continue
		}
		for _, at := range findLaunchers(s.Syntax) {
			t.Errorf("%s: start nodes and browsers through node/e2e/nodetest; see docs/develop/tests.md", s.Fset.Position(at))
		}
	}
}

func TestFindLaunchers(t *testing.T) {
	t.Parallel()
	for expression, want := range map[string]int{
		`exec.Command(bin, "up")`:       1,
		`[]string{"up", "--data", dir}`: 1,
		`run(ctx, "up", "--listen", a)`: 1,
		`recto.New(cfg, build, log)`:    1,
		`recto.LocalAccess(dir)`:        0,
		`[]string{"help", "up"}`:        0,
	} {
		source := `package p; import recto "` + sourcetest.Module + `node"; var _ = ` + expression
		file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(findLaunchers(file)); got != want {
			t.Errorf("%s has %d launchers, want %d", expression, got, want)
		}
	}
}

// findLaunchers returns the places where file uses one of harnessCalls, or lists the arguments of recto up.
func findLaunchers(file *ast.File) (found []token.Pos) {
	imported := map[string]string{}
	for _, spec := range file.Imports {
		from := strings.Trim(spec.Path.Value, `"`)
		if imported[path.Base(from)] = from; spec.Name != nil {
			imported[spec.Name.Name] = from
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		launches := false
		switch n := n.(type) {
		case *ast.SelectorExpr:
			x, ok := n.X.(*ast.Ident)
			launches = ok && slices.Contains(harnessCalls, imported[x.Name]+"."+n.Sel.Name)
		case *ast.CompositeLit:
			launches = hasUpCommand(n.Elts, false)
		case *ast.CallExpr:
			fn, ok := n.Fun.(*ast.SelectorExpr)
			launches = hasUpCommand(n.Args, ok && strings.HasPrefix(fn.Sel.Name, "Command"))
		}
		if launches {
			found = append(found, n.Pos())
		}
		return true
	})
	return found
}

// hasUpCommand reports whether args has "up" before a flag, or, in a command, as its first literal.
func hasUpCommand(args []ast.Expr, isCommand bool) bool {
	var literals string
	for _, arg := range args {
		if literal, ok := arg.(*ast.BasicLit); ok && literal.Value[0] == '"' {
			literals += literal.Value
		}
	}
	return strings.Contains(literals, `"up""--`) || isCommand && strings.HasPrefix(literals, `"up"`)
}
