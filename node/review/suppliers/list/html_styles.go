package list

import (
	"slices"
	"strings"

	"golang.org/x/net/html"
	"golang.org/x/net/html/atom"

	"github.com/recto-edge/recto/node/extract/read/office/cascade"
)

// maxOpenElements limits the depth to which htmlStyles follows unclosed elements.
const maxOpenElements = 512

// htmlStyles follows the open elements of an HTML file, to find the text that is struck out. It keeps no tree, which
// would be many times as large as the file.
type htmlStyles struct {
	sheet *cascade.Sheet
	open  []styledElement // the first is the document
}

type styledElement struct {
	node  *html.Node
	style cascade.Style
}

// newHTMLStyles reads those style sheets of an HTML file that can strike out text.
func newHTMLStyles(text string) *htmlStyles {
	root := &html.Node{Type: html.DocumentNode}
	for z, inStyle := html.NewTokenizer(strings.NewReader(text)), false; z.Next() != html.ErrorToken; {
		token := z.Token()
		if inStyle && strings.Contains(strings.ToLower(token.Data), "line-through") {
			style := &html.Node{Type: html.ElementNode, Data: "style"}
			style.AppendChild(&html.Node{Type: html.TextNode, Data: token.Data})
			root.AppendChild(style)
		}
		inStyle = token.Type == html.StartTagToken && token.DataAtom == atom.Style
	}
	return &htmlStyles{sheet: cascade.New(root), open: []styledElement{{node: root}}}
}

// isStruck reports whether text at the current position is struck out.
func (s *htmlStyles) isStruck() bool { return s.open[len(s.open)-1].style.Struck }

// voidElements have no content and no end tag.
var voidElements = []atom.Atom{atom.Br, atom.Col, atom.Hr, atom.Img, atom.Input, atom.Link, atom.Meta, atom.Wbr}

// pass processes a token.
func (s *htmlStyles) pass(token html.Token) {
	switch {
	case token.Type == html.EndTagToken:
		s.closeElement(token.Data)
	case token.Type != html.StartTagToken, slices.Contains(voidElements, token.DataAtom):
	default:
		switch token.DataAtom { // these end tags are optional
		case atom.Td, atom.Th:
			s.closeElement("td", "th")
		case atom.Tr:
			s.closeElement("td", "th")
			s.closeElement("tr")
		default:
		}
		parent := s.open[len(s.open)-1]
		if len(s.open) == maxOpenElements {
			s.open = s.open[:len(s.open)-1]
		}
		n := &html.Node{Type: html.ElementNode, Data: token.Data, DataAtom: token.DataAtom, Attr: token.Attr, Parent: s.open[len(s.open)-1].node}
		s.open = append(s.open, styledElement{n, s.sheet.Compute(n, parent.style)})
	}
}

// closeElement closes the innermost open element with one of the names, unless it is outside the innermost table.
func (s *htmlStyles) closeElement(names ...string) {
	for i := len(s.open) - 1; i > 0; i-- {
		if slices.Contains(names, s.open[i].node.Data) {
			s.open = s.open[:i]
			return
		}
		if s.open[i].node.DataAtom == atom.Table {
			return
		}
	}
}
