package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strings"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	"github.com/yuin/goldmark/v2/text"

	"github.com/recto-edge/recto/ui"
)

// render converts the Markdown source of the named page to its view model. Raw HTML in the source is omitted.
func render(name string, source []byte) (ui.Manual, error) {
	root := parser.New(parser.WithExtensions(extension.NewTableParser()), parser.WithAutoHeadingID()).Parse(source)
	var view ui.Manual
	var outside []*ast.Link
	err := ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Heading:
			title := strings.ReplaceAll(text.NewLinesFromSegments(node.Source()).Str(source), "`", "")
			id, _ := node.Attribute("id")
			if node.Level == 1 {
				view.Heading = title
			} else if node.Level == 2 {
				view.Contents = append(view.Contents, ui.Option{Value: id.Value(source), Text: title})
			}
		case *ast.Link:
			if !fs.ValidPath(path.Join(path.Dir(name), node.Destination.Value(source))) {
				outside = append(outside, node)
			}
		}
		return ast.WalkContinue, nil
	})
	if err != nil {
		return view, err
	}
	for _, link := range outside { // source files are not embedded
		replaceWithText(link)
	}
	// The content security policy forbids the style attributes that align cells by default.
	tables := extension.NewTableHTMLRenderer(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))
	var body strings.Builder
	if err := html.New(html.WithExtensions(tables)).Render(&body, source, root); err != nil {
		return view, fmt.Errorf("render %s: %w", name, err)
	}
	// Code and tables scroll sideways, so the keyboard must be able to reach them.
	page := strings.NewReplacer("<pre>", `<pre tabindex="0" role="group" aria-label="Example">`, "<table>", `<table tabindex="0" aria-label="Table">`).Replace(body.String())
	view.Body = template.HTML(page) //nolint:gosec // goldmark escapes the embedded source
	return view, nil
}

// replaceWithText replaces a link with its text.
func replaceWithText(link *ast.Link) {
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(link, link.FirstChild())
	}
	parent.RemoveChild(link)
}
