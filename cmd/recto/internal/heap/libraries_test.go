package heap

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// tuningNames lists, by import path, the names that change the garbage collector's behaviour for the whole process.
var tuningNames = map[string][]string{
	"runtime":       {"GC", "MemProfileRate"},
	"runtime/debug": {"SetGCPercent", "SetMemoryLimit", "FreeOSMemory"},
}

// findTuning returns the uses of tuningNames in the packages and in all that they import, apart from the standard library.
func findTuning(t *testing.T, packages ...string) (uses []string) {
	t.Helper()
	const format = `{{if not .Standard}}{{range .GoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{range .CgoFiles}}{{$.Dir}}/{{.}}{{"\n"}}{{end}}{{end}}`
	out, err := exec.Command("go", append([]string{"list", "-deps", "-f", format}, packages...)...).Output()
	if err != nil {
		t.Fatalf("list the files of %v: %v", packages, err)
	}
	files := token.NewFileSet()
	for name := range strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == '\n' }) {
		file, err := parser.ParseFile(files, name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		forbidden := map[string][]string{} // by the name under which the file imports the package
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			local := path.Base(imported)
			if spec.Name != nil {
				local = spec.Name.Name
			}
			forbidden[local] = tuningNames[imported]
		}
		for node := range ast.Preorder(file) {
			if selector, ok := node.(*ast.SelectorExpr); ok {
				if pkg, ok := selector.X.(*ast.Ident); ok && slices.Contains(forbidden[pkg.Name], selector.Sel.Name) {
					uses = append(uses, files.Position(node.Pos()).String()+": "+pkg.Name+"."+selector.Sel.Name)
				}
			}
		}
	}
	return uses
}

func TestSupportedPackagesLeaveTheCollectorAlone(t *testing.T) {
	t.Parallel()
	if len(findTuning(t, ".")) == 0 {
		t.Fatal("the search does not find the tuning in this package")
	}
	const node = "github.com/recto-edge/recto/node/"
	for _, use := range findTuning(t, node+"client", node+"doc", node+"config", node+"reader", node+"extract") {
		t.Errorf("%s affects every program that imports a supported package: move it to this package", use)
	}
}
