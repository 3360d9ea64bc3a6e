package e2e_test

import (
	"bytes"
	"encoding/json"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/internal/sourcetest"
)

// TestExcludedTestFilesCompile type-checks the test files that build constraints leave out of make test: benchmarks,
// and tests for which Go would compile and link most of the program again.
func TestExcludedTestFilesCompile(t *testing.T) {
	t.Parallel()
	core, all := build.Default, build.Default
	core.BuildTags, all.BuildTags = []string{"core"}, []string{"bench"}
	packages := map[string]*build.Package{}
	var imports []string
	for _, s := range sourcetest.Files(t) {
		dir, name := filepath.Join("..", "..", s.Package), filepath.Base(s.Path)
		if included, _ := core.MatchFile(dir, name); !s.IsTest || included {
			continue
		}
		p, err := all.ImportDir(dir, 0)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Contains(p.IgnoredGoFiles, name) {
			t.Errorf("%s is never checked: add its build tag to this test", s.Path)
		}
		packages[sourcetest.Module+s.Package], imports = p, slices.Concat(imports, p.Imports, p.TestImports, p.XTestImports)
	}
	fset, listed := token.NewFileSet(), listCompiled(t, imports)
	compiled := importer.ForCompiler(fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(listed[path].Export) })
	for path, p := range packages {
		c := &testChecker{t: t, fset: fset, listed: listed, compiled: compiled, tested: path, checked: map[string]*types.Package{}}
		c.check(path, p.Dir, slices.Concat(p.GoFiles, p.TestGoFiles))
		c.check(path+"_test", p.Dir, p.XTestGoFiles)
	}
}

// listedPackage is a package as go list describes it.
type listedPackage struct {
	ImportPath, Dir, Export string
	GoFiles, Deps           []string
}

// listCompiled returns the packages and their dependencies by import path. It compiles those that Go has not cached.
func listCompiled(t *testing.T, paths []string) map[string]listedPackage {
	t.Helper()
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), "go", append([]string{"list", "-export", "-deps", "-json=ImportPath,Dir,Export,GoFiles,Deps"}, paths...)...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go list: %v\n%s", err, &stderr)
	}
	listed := map[string]listedPackage{}
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var p listedPackage
		if err := decoder.Decode(&p); err != nil {
			t.Fatal(err)
		}
		listed[p.ImportPath] = p
	}
	return listed
}

// testChecker type-checks one package with its test files.
type testChecker struct {
	t        *testing.T
	fset     *token.FileSet
	listed   map[string]listedPackage
	compiled types.Importer
	tested   string                    // import path
	checked  map[string]*types.Package // from source, by import path
}

// Import implements types.Importer. A package that depends on the tested package is read from source, so that it
// shares that package's types with the tests.
func (c *testChecker) Import(path string) (*types.Package, error) {
	if p := c.checked[path]; p != nil {
		return p, nil
	}
	if p := c.listed[path]; slices.Contains(p.Deps, c.tested) {
		return c.check(path, p.Dir, p.GoFiles), nil
	}
	return c.compiled.Import(path)
}

// check type-checks the named files of dir as the package path, and reports each error.
func (c *testChecker) check(path, dir string, names []string) *types.Package {
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(c.fset, filepath.Join(dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			c.t.Fatal(err)
		}
		files = append(files, file)
	}
	config := types.Config{Importer: c, IgnoreFuncBodies: path != c.tested && path != c.tested+"_test", Error: func(err error) { c.t.Error(err) }}
	c.checked[path], _ = config.Check(path, c.fset, files, nil) // Error has received the errors
	return c.checked[path]
}
