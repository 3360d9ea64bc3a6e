package repocheck_test

import (
	"go/ast"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

func TestNamesAreNouns(t *testing.T) {
	t.Parallel()
	for _, s := range sourcetest.Files(t) {
		name := strings.TrimSuffix(s.Syntax.Name.Name, "_test")
		if slices.Contains([]string{"util", "utils", "common", "helper", "helpers", "manager", "models", "misc", "base"}, name) {
			t.Errorf("%s: package name %q says nothing", s.Path, name)
		}
	}
}

func TestPackagesSayWhatTheyOwn(t *testing.T) {
	t.Parallel()
	documented := map[string]bool{}
	for _, s := range sourcetest.Files(t) {
		if !s.IsTest {
			documented[s.Package] = documented[s.Package] || s.Syntax.Doc != nil
		}
	}
	for pkg, ok := range documented {
		if !ok {
			t.Errorf("package %s has no package comment", pkg)
		}
	}
}

func TestFilesAndFunctionsStaySmall(t *testing.T) {
	t.Parallel()
	const maxFile, maxFunc = 700, 80
	for _, s := range sourcetest.Files(t) {
		if s.IsTest {
			continue
		}
		if s.Lines > maxFile {
			t.Errorf("%s has %d lines, over %d", s.Path, s.Lines, maxFile)
		}
		for _, decl := range s.Syntax.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}
			n := s.Fset.Position(fn.End()).Line - s.Fset.Position(fn.Pos()).Line + 1
			if n > maxFunc && !strings.Contains(fn.Doc.Text(), "One piece") {
				t.Errorf("%s: %s has %d lines, over %d (say \"One piece: why\" in its comment if it must)", s.Path, fn.Name.Name, n, maxFunc)
			}
		}
	}
}
