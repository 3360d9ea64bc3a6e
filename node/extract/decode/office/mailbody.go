package office

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"golang.org/x/net/html"
)

// Plain converts plain text to monospaced blocks, one per line, which preserves columns aligned with spaces.
func Plain(s string) []Block {
	if len(s) > maxText {
		return []Block{overLimit(errText)}
	}
	s = strings.ReplaceAll(strings.ReplaceAll(s, "\r\n", "\n"), "\u00a0", " ")
	var out []Block
	for line := range strings.SplitSeq(s, "\n") {
		line = strings.TrimRight(line, " \t\r")
		out = append(out, Block{Text: expandTabs(line), Fixed: true, Size: 9})
	}
	return out
}

// expandTabs replaces tabs with spaces, with a tab stop every eight columns.
func expandTabs(line string) string {
	pieces := strings.Split(line, "\t")
	for i, p := range pieces[:len(pieces)-1] {
		pieces[i] += strings.Repeat(" ", 8-utf8.RuneCountInString(p)%8)
	}
	return strings.Join(pieces, "")
}

// HTML converts the HTML body of an e-mail to blocks. It supports paragraphs and nested tables, and little else.
func HTML(s string) ([]Block, error) {
	if len(s) > maxText {
		return nil, errText
	}
	if reopensTooMuch(s) {
		return nil, errNesting
	}
	root, err := html.Parse(strings.NewReader(s))
	if err != nil {
		return nil, err
	}
	return htmlBlocks(root, 0), nil
}

// htmlBlocks converts the HTML paragraphs and tables in n to layout blocks. depth is the current nesting depth.
func htmlBlocks(n *html.Node, depth int) []Block {
	w := &htmlConverter{}
	w.convertChildren(n, depth)
	w.endParagraph()
	return w.out
}

// htmlConverter collects HTML text into paragraphs.
type htmlConverter struct {
	out  []Block
	line strings.Builder
}

// endParagraph appends the collected text, if any, as a paragraph with normalised white space.
func (w *htmlConverter) endParagraph() {
	var lines []string
	for l := range strings.SplitSeq(w.line.String(), "\n") {
		if l = strings.Join(strings.Fields(paddingJoiner.ReplaceAllString(l, "$1 $2")), " "); l != "" {
			lines = append(lines, l)
		}
	}
	w.line.Reset()
	if len(lines) > 0 {
		w.out = append(w.out, Block{Text: strings.Join(lines, "\n")})
	}
}

// convertChildren recursively converts the visible children of n to paragraphs and tables.
func (w *htmlConverter) convertChildren(n *html.Node, depth int) {
	if depth > maxNesting {
		w.out = append(w.out, overLimit(errNesting))
		return
	}
	for k := range n.ChildNodes() {
		switch {
		case k.Type == html.TextNode:
			w.line.WriteString(htmlSpaces.Replace(k.Data))
		case k.Type != html.ElementNode || isHiddenElement(k):
		case k.Data == "br":
			w.line.WriteByte('\n')
		case k.Data == "input":
			w.line.WriteString(inputText(k))
		case k.Data == "pre":
			w.endParagraph()
			w.out = append(w.out, Plain(preformattedText(k))...)
		case k.Data == "table":
			w.endParagraph()
			w.out = append(w.out, htmlCaptions(k, depth+1)...)
			if t := htmlTable(k, depth+1); len(t.Rows) > 0 || t.exceeded != nil {
				w.out = append(w.out, t)
			}
		case blockElements[k.Data]:
			w.endParagraph()
			w.convertChildren(k, depth+1)
			w.endParagraph()
		default:
			w.convertChildren(k, depth+1)
		}
	}
}

// htmlSpaces replaces with spaces the characters that a browser shows as a space or not at all.
var htmlSpaces = strings.NewReplacer("\n", " ", "\r", " ", "\t", " ", "\u034f", " ", "\u00ad", "")

// paddingJoiner matches zero-width non-joiners that are not part of a word in Persian or an Indian language.
var paddingJoiner = regexp.MustCompile(`(^|[\x00-\x{5ff}])\x{200c}+|\x{200c}+([\x00-\x{5ff}]|$)`)

// htmlCaptions converts the captions of the table n.
func htmlCaptions(n *html.Node, depth int) (out []Block) {
	for k := range n.ChildNodes() {
		if k.Type == html.ElementNode && k.Data == "caption" && !isHiddenElement(k) {
			out = append(out, htmlBlocks(k, depth+1)...)
		}
	}
	return out
}

// inputText returns what a browser shows in the form control n.
func inputText(n *html.Node) string {
	find := func(key string) int {
		return slices.IndexFunc(n.Attr, func(a html.Attribute) bool { return a.Key == key })
	}
	switch kind := attr(n, "type"); {
	case kind == "checkbox" || kind == "radio":
		return map[bool]string{true: " ☒ ", false: " ☐ "}[find("checked") >= 0]
	case kind == "hidden" || kind == "password" || find("value") < 0:
		return ""
	}
	return " " + n.Attr[find("value")].Val + " "
}

// preformattedText returns the visible text in n with its white space.
func preformattedText(n *html.Node) string {
	var text strings.Builder
	for k := range n.ChildNodes() {
		switch {
		case k.Type == html.TextNode:
			text.WriteString(k.Data)
		case k.Type != html.ElementNode || isHiddenElement(k):
		case k.Data == "br" || k.Data == "tr" || blockElements[k.Data]:
			text.WriteString("\n" + preformattedText(k))
		default:
			text.WriteString(preformattedText(k))
		}
	}
	return text.String()
}

// blockElements are the HTML elements that start a new paragraph.
var blockElements = map[string]bool{
	"p": true, "div": true, "h1": true, "h2": true, "h3": true, "h4": true, "h5": true, "h6": true, "li": true, "ul": true, "ol": true, "hr": true,
	"blockquote": true, "section": true, "article": true, "header": true, "footer": true, "main": true, "address": true, "center": true, "pre": true,
	"dl": true, "dt": true, "dd": true, "form": true, "fieldset": true, "aside": true, "nav": true, "figure": true,
}

// isHiddenElement reports whether a browser would not display n.
func isHiddenElement(n *html.Node) bool {
	switch n.Data {
	case "head", "script", "style", "title", "noscript", "template", "svg":
		return true
	}
	style := attr(n, "style")
	return strings.Contains(style, "display:none") || strings.Contains(style, "visibility:hidden") ||
		slices.ContainsFunc(n.Attr, func(a html.Attribute) bool { return a.Key == "hidden" })
}

// attr returns the value of an attribute in lower case and without spaces, or "" if n lacks the attribute.
func attr(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return strings.ReplaceAll(strings.ToLower(a.Val), " ", "")
		}
	}
	return ""
}

// htmlTable converts an HTML table to a table block, omitting empty and hidden rows.
func htmlTable(n *html.Node, depth int) (t Block) {
	spanned := map[int]int{}
	var rows func(*html.Node)
	rows = func(n *html.Node) {
		for k := range n.ChildNodes() {
			switch {
			case k.Type != html.ElementNode || isHiddenElement(k):
			case k.Data == "thead" || k.Data == "tbody" || k.Data == "tfoot":
				rows(k)
			case k.Data == "tr":
				if row := htmlRow(k, depth, spanned); hasText(row) {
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

// htmlRow converts the table row n. spanned holds, by column, the number of rows that cells above still cover.
func htmlRow(n *html.Node, depth int, spanned map[int]int) (row Row) {
	column := 0
	for c := range n.ChildNodes() {
		if c.Type != html.ElementNode || c.Data != "td" && c.Data != "th" || isHiddenElement(c) {
			continue
		}
		for ; spanned[column] > 0; column++ {
			row = append(row, Cell{})
		}
		columns, _ := strconv.Atoi(attr(c, "colspan"))
		rows, _ := strconv.Atoi(attr(c, "rowspan"))
		row = append(row, Cell{Blocks: applyCellAlignment(htmlBlocks(c, depth+1), c), Span: min(columns, maxColumns)})
		for end := column + min(max(columns, 1), maxColumns); column < end; column++ {
			if rows > 1 && column < maxColumns {
				spanned[column] = rows
			}
		}
	}
	for column := range spanned {
		spanned[column]--
	}
	return row
}

// applyCellAlignment sets the alignment of the paragraphs in blocks to that of the HTML cell, and returns blocks.
func applyCellAlignment(blocks []Block, cell *html.Node) []Block {
	align := map[string]Align{"right": Right, "center": Centre}[attr(cell, "align")]
	switch style := attr(cell, "style"); {
	case strings.Contains(style, "text-align:right"):
		align = Right
	case strings.Contains(style, "text-align:center"):
		align = Centre
	}
	for i := range blocks {
		if len(blocks[i].Rows) == 0 {
			blocks[i].Align = align
		}
	}
	return blocks
}
