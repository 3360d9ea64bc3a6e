package flow

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// Plain gives a text whose lines stand as they were written: columns are made of
// blanks there.
func Plain(s string) []Block {
	if len(s) > maxText {
		return []Block{overLimit(errText)}
	}
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\u00a0", " ")
	var out []Block
	for line := range strings.SplitSeq(s, "\n") {
		line = strings.TrimRight(line, " \t\r")
		out = append(out, Block{Text: expand(line), Fixed: true, Size: 9})
	}
	return out
}

// expand puts blanks in the place of tabs, which lead to every eighth column.
func expand(line string) string {
	pieces := strings.Split(line, "\t")
	for i, p := range pieces[:len(pieces)-1] {
		pieces[i] += strings.Repeat(" ", 8-utf8.RuneCountInString(p)%8)
	}
	return strings.Join(pieces, "")
}

// HTML reads a web page as e-mails have them: nested tables, and little else.
func HTML(s string) ([]Block, error) {
	if len(s) > maxText {
		return nil, errText
	}
	root, err := html.Parse(strings.NewReader(s))
	if err != nil {
		return nil, err
	}
	return webBlocks(root, 0), nil
}

// webBlocks reads the paragraphs and tables in n.
func webBlocks(n *html.Node, depth int) []Block {
	w := &webPage{}
	w.inside(n, depth)
	w.end()
	return w.out
}

// webPage gathers text into paragraphs.
type webPage struct {
	out  []Block
	line strings.Builder
}

// end ends the paragraph.
func (w *webPage) end() {
	var lines []string
	for l := range strings.SplitSeq(w.line.String(), "\n") {
		if l = strings.Join(strings.Fields(l), " "); l != "" {
			lines = append(lines, l)
		}
	}
	w.line.Reset()
	if len(lines) > 0 {
		w.out = append(w.out, Block{Text: strings.Join(lines, "\n")})
	}
}

func (w *webPage) inside(n *html.Node, depth int) {
	if depth > maxNesting {
		w.out = append(w.out, overLimit(errNesting))
		return
	}
	for k := range n.ChildNodes() {
		switch {
		case k.Type == html.TextNode:
			w.line.WriteString(asBlanks.Replace(k.Data))
		case k.Type != html.ElementNode || unseen(k):
		case k.Data == "br":
			w.line.WriteByte('\n')
		case k.Data == "table":
			w.end()
			if t := webTable(k, depth+1); len(t.Rows) > 0 || t.exceeded != nil {
				w.out = append(w.out, t)
			}
		case breaks[k.Data]:
			w.end()
			w.inside(k, depth+1)
			w.end()
		default:
			w.inside(k, depth+1)
		}
	}
}

// asBlanks makes blanks of what a browser shows as one, or not at all.
var asBlanks = strings.NewReplacer("\n", " ", "\r", " ", "\t", " ", "\u200c", " ", "\u034f", " ", "\u00ad", " ")

// breaks are the elements that begin a paragraph.
var breaks = map[string]bool{
	"p": true, "div": true, "h1": true, "h2": true, "h3": true, "h4": true, "h5": true, "h6": true, "li": true, "ul": true, "ol": true, "hr": true,
	"blockquote": true, "section": true, "article": true, "header": true, "footer": true, "main": true, "address": true, "center": true, "pre": true,
	"dl": true, "dt": true, "dd": true, "form": true, "fieldset": true, "aside": true, "nav": true, "figure": true,
}

// unseen says whether a reader of the page does not see n.
func unseen(n *html.Node) bool {
	switch n.Data {
	case "head", "script", "style", "title", "noscript", "template", "svg":
		return true
	}
	style := attr(n, "style")
	return strings.Contains(style, "display:none") || strings.Contains(style, "visibility:hidden") ||
		slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "hidden" })
}

// attr gives an attribute in lower case and without blanks, "" when there is none.
func attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return strings.ReplaceAll(strings.ToLower(a.Val), " ", "")
		}
	}
	return ""
}

// webTable reads a table. One that only frames its content is that content's place.
func webTable(n *html.Node, depth int) (t Block) {
	var rows func(*html.Node)
	rows = func(n *html.Node) {
		for k := range n.ChildNodes() {
			switch {
			case k.Type != html.ElementNode || unseen(k):
			case k.Data == "thead" || k.Data == "tbody" || k.Data == "tfoot":
				rows(k)
			case k.Data == "tr":
				var row Row
				for c := range k.ChildNodes() {
					if c.Type != html.ElementNode || c.Data != "td" && c.Data != "th" || unseen(c) {
						continue
					}
					span, _ := strconv.Atoi(attr(c, "colspan"))
					row = append(row, Cell{Blocks: aligned(webBlocks(c, depth+1), c), Span: min(span, maxColumns)})
				}
				if !emptyRow(row) {
					t.Rows = append(t.Rows, row)
				}
			}
		}
	}
	if rows(n); len(t.Rows) > maxRows {
		return overLimit(errRows)
	}
	return t
}

func emptyRow(row Row) bool { return Empty([]Block{{Rows: []Row{row}}}) }

// aligned puts the paragraphs of a cell where the cell wants them.
func aligned(blocks []Block, cell *html.Node) []Block {
	to := map[string]Align{"right": Right, "center": Centre}[attr(cell, "align")]
	switch style := attr(cell, "style"); {
	case strings.Contains(style, "text-align:right"):
		to = Right
	case strings.Contains(style, "text-align:center"):
		to = Centre
	}
	for i := range blocks {
		if len(blocks[i].Rows) == 0 {
			blocks[i].Align = to
		}
	}
	return blocks
}
