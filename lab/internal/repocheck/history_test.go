package repocheck_test

import (
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

// migrations is the only package of the product that knows what earlier releases stored.
const migrations = "node/store/migrate"

var (
	// releaseHistory matches a release number of Recto, which is no part of an address or of a module's version, and
	// the words that stand in for one.
	releaseHistory = regexp.MustCompile(`(?i)(^|[^\w.@/])0\.[1-9]\d?\.\d\b($|[^.]|\.($|\D))|` +
		`\b(earlier|early|older|old|former|previous) (releases?|versions? of Recto)\b|\breleases (before|up to)\b`)
	deprecation = regexp.MustCompile(`(?m)^Deprecated:`)
)

func TestCommentsTellNoHistory(t *testing.T) {
	t.Parallel()
	all := readLayers(t, layersHeading)
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || all.of(s.Package) == &all[0] {
			continue
		}
		fset := token.NewFileSet()
		file, err := parser.ParseFile(fset, filepath.Join(sourcetest.Root(t), s.Path), nil, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		for _, comment := range file.Comments {
			text, line := comment.Text(), fset.Position(comment.Pos()).Line
			if deprecation.MatchString(text) {
				t.Errorf("%s:%d: delete the declaration instead of deprecating it", s.Path, line)
			}
			if found := releaseHistory.FindString(strings.Join(strings.Fields(text), " ")); found != "" && !sourcetest.Within(s.Package, migrations) {
				t.Errorf("%s:%d: %q: move the reader of old data to %s, or state the rule without its history", s.Path, line, found, migrations)
			}
		}
	}
}

func TestReleaseHistory(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]bool{
		"It is nil in the batches of 0.9.0.": true,
		"0.14.0 stored only the hash":        true,
		"An Older Release wrote it":          true,
		"results of earlier releases":        true,
		"such as 10.0.0.5 or 0.0.0.0":        false,
		"the network 10.0.1.0/24":            false,
		"a confidence of 0.95":               false,
		"x/image v0.30.0 cannot read it":     false,
		"an earlier version of the invoice":  false,
		"a code of a later release":          false,
	} {
		if got := releaseHistory.MatchString(text); got != want {
			t.Errorf("%q: got %t", text, got)
		}
	}
}
