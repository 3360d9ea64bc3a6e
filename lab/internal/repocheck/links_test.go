package repocheck_test

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/text"

	"github.com/recto-edge/recto/lab/sourcetest"
)

var (
	// manualMention matches a page of the manual, named by its file, by its URL in the web interface, or as a help topic.
	manualMention = regexp.MustCompile(`(?:\bdocs/|/manual/|\bManual: +")([\w/-]+\.md(?:#[\w-]+)?)`)
	// mentioningFile matches the files, other than Markdown, whose comments and texts can name a page of the manual.
	mentioningFile = regexp.MustCompile(`(\.(go|html|js|mk|py|sh|toml|ya?ml)|Makefile|Dockerfile|\b(en|de|fr)(\.\w+)?\.json)$`)
	// notInAnchor matches the characters of a heading that GitHub omits from its anchor.
	notInAnchor = regexp.MustCompile(`[^\pL\pN_ -]`)
)

// link is a reference from a file to a path below the repository's root, with an optional anchor.
type link struct{ from, target string }

// parseMarkdown returns the anchors that GitHub gives the headings of a page, and the page's relative links.
func parseMarkdown(name string, source []byte) (anchors []string, links []link) {
	add := func(destination text.SingleLineValue) {
		switch target := destination.Value(source); {
		case strings.HasPrefix(target, "#"):
			links = append(links, link{name, name + target})
		case !strings.Contains(target, ":"):
			links = append(links, link{name, path.Join(path.Dir(name), target)})
		}
	}
	repeats := map[string]int{}
	root := parser.New(parser.WithExtensions(extension.NewTableParser())).Parse(source)
	_ = ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) { // the callback returns no error
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Heading:
			title := notInAnchor.ReplaceAllString(strings.ToLower(text.NewLinesFromSegments(node.Source()).Str(source)), "")
			anchor := strings.ReplaceAll(title, " ", "-")
			if repeats[title] > 0 {
				anchor = fmt.Sprintf("%s-%d", anchor, repeats[title])
			}
			repeats[title]++
			anchors = append(anchors, anchor)
		case *ast.Link:
			add(node.Destination)
		case *ast.Image:
			add(node.Destination)
		}
		return ast.WalkContinue, nil
	})
	return anchors, links
}

// isSkippedFolder reports whether a folder holds fixtures, build output or a tool's files.
func isSkippedFolder(folder string) bool {
	base := path.Base(folder)
	hidden := strings.HasPrefix(base, ".") && !slices.Contains([]string{".", ".ci", ".github"}, folder)
	return hidden || base == "testdata" || base == "node_modules" || folder == "bin" || folder == "dist"
}

// findBrokenLinks returns the links of Markdown files, and other files' mentions of the manual, that lack their target.
func findBrokenLinks(files fs.FS) ([]link, error) {
	anchors := map[string][]string{}
	var links []link
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		isMarkdown := path.Ext(name) == ".md"
		switch {
		case err != nil:
			return err
		case entry.IsDir() && isSkippedFolder(name):
			return fs.SkipDir
		case entry.IsDir(), strings.HasSuffix(name, "_test.go"), !isMarkdown && !mentioningFile.MatchString(name):
			return nil
		}
		source, err := fs.ReadFile(files, name)
		if isMarkdown {
			var found []link
			anchors[name], found = parseMarkdown(name, source)
			links = append(links, found...)
		} else if bytes.Contains(source, []byte(".md")) {
			for _, match := range manualMention.FindAllSubmatch(source, -1) {
				links = append(links, link{name, "docs/" + string(match[1])})
			}
		}
		return err
	})
	return slices.DeleteFunc(links, func(l link) bool {
		file, anchor, _ := strings.Cut(l.target, "#")
		_, statErr := fs.Stat(files, file)
		return statErr == nil && (anchor == "" || slices.Contains(anchors[file], anchor))
	}), err
}

// TestLinksResolve checks the links as GitHub shows them. Package node/api/manual checks the manual as a node serves it.
func TestLinksResolve(t *testing.T) {
	t.Parallel()
	broken, err := findBrokenLinks(os.DirFS(sourcetest.Root(t)))
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range broken {
		t.Errorf("%s refers to %s, which does not exist", l.from, l.target)
	}
}

func TestFindBrokenLinks(t *testing.T) {
	t.Parallel()
	files := fstest.MapFS{
		"README.md": {Data: []byte("# Top\n[a](docs/a.md#a-types-max_size) [b](docs/a.md#fixed-1) [c](#top) [d](ui) [e](https://example.com/x.md)\n" +
			"[f](#gone) ![g](gone.png) `[h](code.md)`\n\n| x |\n|---|\n| [i](docs/a.md#comment) |\n")},
		"docs/a.md":        {Data: []byte("## A type's `max_size`\n## Fixed\n## Fixed\n```sh\n# comment\n```\n[a](../README.md) [b](../gone.go)\n")},
		"ui/page.html":     {Data: []byte(`<a href="/manual/a.md#fixed"></a> <a href="/manual/a.md#gone"></a>`)},
		"ui/page.go":       {Data: []byte("// See docs/a.md and docs/gone.md.")},
		"ui/de.json":       {Data: []byte(`{"hint": "Siehe docs/a.md#weg."}`)},
		"ui/section.go":    {Data: []byte(`Listing{Manual: "a.md#fixed"}, Listing{Manual: "a.md#moved"}`)},
		"ui/testdata/x.md": {Data: []byte("[a](fixture.md)")},
	}
	want := []link{
		{"README.md", "README.md#gone"},
		{"README.md", "gone.png"},
		{"README.md", "docs/a.md#comment"},
		{"docs/a.md", "gone.go"},
		{"ui/de.json", "docs/a.md#weg"},
		{"ui/page.go", "docs/gone.md"},
		{"ui/page.html", "docs/a.md#gone"},
		{"ui/section.go", "docs/a.md#moved"},
	}
	if got, err := findBrokenLinks(files); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
