package repocheck_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// harnessCalls are the functions that, in tests and in lab, only nodetest may call.
var harnessCalls = []string{
	sourcetest.Module + "node.New", sourcetest.Module + "node/sys/testmode.Enable", "github.com/chromedp/chromedp.NewExecAllocator",
}

const launchPackage = sourcetest.Module + "node/e2e/nodetest/launch"

func TestOnlyNodetestStartsNodesAndBrowsers(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		isTesting := s.IsTest || sourcetest.Within(s.Package, "lab") || testHelper.MatchString(s.Package)
		// The tests of the command up call it in their own process, with flags that it refuses.
		if !isTesting || sourcetest.Within(s.Package, "node/e2e/nodetest") || s.Package == "cmd/recto/cluster" {
			continue
		}
		// The user's demo leaves its nodes running, and chaos passes the command to launch.StartCommand.
		mayTakeCommand := s.Package == "lab/demo" || s.Package == "lab/chaos"
		for _, at := range findLaunchers(s.Syntax, mayTakeCommand) {
			t.Errorf("%s: start nodes and browsers through node/e2e/nodetest; see docs/develop/tests.md", s.Fset.Position(at))
		}
	}
}

// launchingScripts are the scripts that may run recto up: the launcher of the scripts in lab/llm, the recorder of old
// releases, the user's demo, the test of a package, and the packet count in a network namespace.
var launchingScripts = []string{
	"lab/llm/launch.py", "node/e2e/testdata/releases/harness.py", "packaging/demo.sh", "packaging/package/bare.sh", "packaging/quiet.sh",
}

func TestOnlyListedScriptsStartNodes(t *testing.T) {
	t.Parallel()
	runsUp := regexp.MustCompile(`(?m)^[^#\n]*(, "up"[,\]]| up --(data|listen|config))`)
	root := os.DirFS(sourcetest.Root(t))
	var found []string
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case !slices.Contains([]string{".sh", ".py", ".mk", ".mjs"}, path.Ext(name)):
			return nil
		}
		content, err := fs.ReadFile(root, name)
		if runsUp.Match(content) {
			found = append(found, name)
		}
		return err
	})
	if err != nil || !slices.Equal(found, launchingScripts) {
		t.Errorf("the scripts %q run recto up, want %q; see launchingScripts (%v)", found, launchingScripts, err)
	}
}

func TestFindLaunchers(t *testing.T) {
	t.Parallel()
	for expression, want := range map[string]int{
		`exec.Command(bin, "up")`:       1,
		`[]string{"up", "--data", dir}`: 1,
		`run(ctx, "up", "--listen", a)`: 1,
		`recto.New(cfg, build, log)`:    1,
		`launch.Node{}.Command()`:       1,
		`launch.Node{}.Start(log)`:      0,
		`recto.LocalAccess(dir)`:        0,
		`[]string{"help", "up"}`:        0,
	} {
		source := `package p; import recto "` + sourcetest.Module + `node"; import "` + launchPackage + `"; var _ = ` + expression
		file, err := parser.ParseFile(token.NewFileSet(), "", source, 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(findLaunchers(file, false)); got != want {
			t.Errorf("%s has %d launchers, want %d", expression, got, want)
		}
	}
}

// findLaunchers returns the places where file uses one of harnessCalls, lists the arguments of recto up, or takes a
// node's command from package launch.
func findLaunchers(file *ast.File, mayTakeCommand bool) (found []token.Pos) {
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
			takesCommand := ok && fn.Sel.Name == "Command" && len(n.Args) == 0 && imported["launch"] == launchPackage
			launches = takesCommand && !mayTakeCommand || hasUpCommand(n.Args, ok && strings.HasPrefix(fn.Sel.Name, "Command"))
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
