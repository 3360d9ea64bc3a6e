package manual

import (
	"fmt"
	"html/template"
	"io/fs"
	"path"
	"strings"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/ast"
	"github.com/yuin/goldmark/extension"
	"github.com/yuin/goldmark/parser"
	"github.com/yuin/goldmark/text"

	"github.com/recto-edge/recto/ui"
)

// render converts the Markdown source of the named page to its view model. Raw HTML in the source is omitted.
func render(name string, source []byte) (ui.Manual, error) {
	markdown := goldmark.New(
		// The content security policy forbids the style attributes that align cells by default.
		goldmark.WithExtensions(extension.NewTable(extension.WithTableCellAlignMethod(extension.TableCellAlignAttribute))),
		goldmark.WithParserOptions(parser.WithAutoHeadingID()),
	)
	root := markdown.Parser().Parse(text.NewReader(source))
	var view ui.Manual
	var outside []*ast.Link
	err := ast.Walk(root, func(node ast.Node, entering bool) (ast.WalkStatus, error) {
		if !entering {
			return ast.WalkContinue, nil
		}
		switch node := node.(type) {
		case *ast.Heading:
			title := strings.ReplaceAll(string(node.Lines().Value(source)), "`", "")
			id, _ := node.AttributeString("id")
			if node.Level == 1 {
				view.Heading = title
			} else if node.Level == 2 {
				view.Contents = append(view.Contents, ui.Option{Value: fmt.Sprintf("%s", id), Text: title})
			}
		case *ast.Link:
			if !fs.ValidPath(path.Join(path.Dir(name), string(node.Destination))) {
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
	var body strings.Builder
	if err := markdown.Renderer().Render(&body, source, root); err != nil {
		return view, fmt.Errorf("render %s: %w", name, err)
	}
	// Code and tables scroll sideways, so the keyboard must be able to reach them.
	html := strings.NewReplacer("<pre>", `<pre tabindex="0" role="group" aria-label="Example">`, "<table>", `<table tabindex="0" aria-label="Table">`).Replace(body.String())
	view.Body = template.HTML(html) //nolint:gosec // goldmark escapes the embedded source
	return view, nil
}

// replaceWithText replaces a link with its text.
func replaceWithText(link *ast.Link) {
	parent := link.Parent()
	for link.HasChildren() {
		parent.InsertBefore(parent, link, link.FirstChild())
	}
	parent.RemoveChild(parent, link)
}
