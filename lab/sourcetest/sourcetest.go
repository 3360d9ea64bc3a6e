// Package sourcetest parses the repository's Go files for tests that check the source code itself.
package sourcetest

import (
	"bytes"
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"
)

// Module is the prefix of the import paths of Recto's packages.
const Module = "github.com/recto-edge/recto/"

// File is a parsed Go file.
type File struct {
	Path    string // relative to the repository's root
	Package string // the file's folder
	Syntax  *ast.File
	Fset    *token.FileSet
	Lines   int
	IsTest  bool
}

// Imports returns the import paths of f.
func (f File) Imports() []string {
	paths := make([]string, len(f.Syntax.Imports))
	for i, spec := range f.Syntax.Imports {
		paths[i] = strings.Trim(spec.Path.Value, "\"`")
	}
	return paths
}

// Within reports whether the slash-separated name is folder or lies below folder.
func Within(name, folder string) bool {
	return name == folder || strings.HasPrefix(name, folder+"/")
}

// Root returns the repository's root folder.
func Root(t testing.TB) string {
	t.Helper()
	root, err := findRoot()
	if err != nil {
		t.Fatal(err)
	}
	return root
}

// Files returns the Go files of the repository, whatever their build constraints. All tests share the result, so no
// test may change it.
func Files(t testing.TB) []File {
	t.Helper()
	files, err := parseFiles()
	if err != nil {
		t.Fatal(err)
	}
	if len(files) < 20 {
		t.Fatalf("found only %d Go files below %s", len(files), Root(t))
	}
	return files
}

var findRoot = sync.OnceValues(func() (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir, nil
		}
	}
	return "", errors.New("no go.mod is above the working directory: run the test in its package's folder")
})

var parseFiles = sync.OnceValues(func() ([]File, error) {
	root, err := findRoot()
	if err != nil {
		return nil, err
	}
	tree, fset := os.DirFS(root), token.NewFileSet()
	var files []File
	err = fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if base := entry.Name(); entry.IsDir() && name != "." && (base[0] == '.' || base == "testdata" || base == "bin") {
			return fs.SkipDir
		}
		if entry.IsDir() || path.Ext(name) != ".go" {
			return nil
		}
		body, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		syntax, err := parser.ParseFile(fset, name, body, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		files = append(files, File{
			Path: name, Package: path.Dir(name), Syntax: syntax, Fset: fset,
			Lines: bytes.Count(body, []byte("\n")), IsTest: strings.HasSuffix(name, "_test.go"),
		})
		return nil
	})
	return files, err
})
