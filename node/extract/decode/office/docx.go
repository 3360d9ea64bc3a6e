package office

import (
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/decode/markup"
)

// readDocx reads a Word document: first the headers, then the body, then the footers.
func readDocx(p *officePackage) ([]Block, error) {
	body, links, err := p.readMainPart("word/document.xml")
	if err != nil {
		return nil, err
	}
	heads, err := readHeaderFooterParts(p, links, "header")
	if err != nil {
		return nil, err
	}
	feet, err := readHeaderFooterParts(p, links, "footer")
	return slices.Concat(heads, appendWordBlocks(nil, body.First("document/body")), feet), err
}

// readHeaderFooterParts reads the page headers or page footers of a Word document. kind is "header" or "footer",
// and links are the document's references to its XML parts. Duplicates are skipped, because the first page often
// has its own header or footer with the same text.
func readHeaderFooterParts(p *officePackage, links []relation, kind string) (out []Block, err error) {
	var names []string
	for _, l := range links {
		if l.kind == kind {
			names = append(names, l.target)
		}
	}
	for _, f := range p.z.File {
		if usual, _ := path.Match("word/"+kind+"*.xml", partName(f)); usual && len(links) == 0 {
			names = append(names, partName(f))
		}
	}
	if len(names) > maxHeaderParts {
		return nil, errHeaders
	}
	seen := map[string]bool{}
	var size expansion
	for _, name := range names {
		t, err := p.parsePart(name)
		if err != nil {
			return nil, err
		}
		blocks := appendWordBlocks(nil, t.First("*"))
		var all strings.Builder
		walkText(blocks, func(s string) { all.WriteString(s) })
		if text := strings.TrimSpace(all.String()); text != "" && !seen[text] {
			seen[text] = true
			if !size.addBlocks(blocks) {
				return nil, ErrLarge
			}
			out = append(out, blocks...)
		}
	}
	return out, nil
}

// appendWordBlocks converts the Word paragraphs and tables in n to blocks and appends them to out.
func appendWordBlocks(out []Block, n *markup.Node) []Block {
	for k := range n.At("*") {
		switch k.Name {
		case "p":
			p := &wordParagraph{before: out}
			p.applyProperties(k.First("pPr"))
			p.appendRuns(k)
			p.Text = p.buf.String()
			out = append(p.before, p.Block)
		case "tbl":
			out = append(out, wordTable(k))
		case "sdt", "sdtContent", "customXml", "ins", "moveTo", "smartTag":
			out = appendWordBlocks(out, k)
		}
	}
	return out
}

// wordTable converts a Word table element to a table block.
func wordTable(n *markup.Node) (t Block) {
	for c := range n.At("tblGrid/gridCol") {
		if w, ok := parseLength(c.Attr("w")); ok && w > 0 {
			t.Widths = append(t.Widths, w)
		}
	}
	for _, r := range childrenNamed(n, "tr", "sdt|sdtContent|ins") {
		var row Row
		for _, c := range childrenNamed(r, "tc", "sdt|sdtContent") {
			row = append(row, Cell{Blocks: appendWordBlocks(nil, c), Span: c.First("tcPr/gridSpan").Int("val")})
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// childrenNamed returns the children of n with the given name, including those nested in wrapper elements.
// wrappers is a "|"-separated list of element names.
func childrenNamed(n *markup.Node, name, wrappers string) (out []*markup.Node) {
	for k := range n.At(name + "|" + wrappers) {
		if k.Name == name {
			out = append(out, k)
		} else {
			out = append(out, childrenNamed(k, name, wrappers)...)
		}
	}
	return out
}

// wordParagraph accumulates a Word paragraph during parsing.
type wordParagraph struct {
	Block
	buf    strings.Builder
	before []Block // the preceding blocks, including the text boxes anchored to the paragraph
}

// twip is Word's unit of length, in points.
const twip = 1. / 20

// applyProperties sets the alignment and tab stops from a pPr element.
func (p *wordParagraph) applyProperties(n *markup.Node) {
	switch n.First("jc").Attr("val") {
	case "center":
		p.Align = Centre
	case "right", "end":
		p.Align = Right
	}
	for t := range n.At("tabs/*") {
		if at, ok := parseLength(t.Attr("pos")); ok && t.Attr("val") != "clear" {
			p.Stops = append(p.Stops, Stop{At: at * twip, Right: slices.Contains([]string{"right", "decimal", "end"}, t.Attr("val"))})
		}
	}
}

// appendRuns appends the visible text of the runs in n to the paragraph, and collects their font size and text
// boxes.
func (p *wordParagraph) appendRuns(n *markup.Node) {
	for _, k := range n.Kids {
		switch k.Name {
		case "t":
			p.buf.WriteString(k.Text)
		case "tab", "ptab":
			p.buf.WriteByte('\t')
		case "br", "cr":
			p.buf.WriteByte('\n')
		case "noBreakHyphen":
			p.buf.WriteByte('-')
		case "sz":
			if half, ok := parseLength(k.Attr("val")); ok {
				p.Size = max(p.Size, half/2)
			}
		case "txbxContent":
			p.before = appendWordBlocks(p.before, k)
		case "pPr", "del", "moveFrom", "instrText", "delText", "Fallback": // invisible or duplicated content
		default:
			if hidden := k.First("rPr/vanish"); hidden == nil || hidden.Attr("val") != "" && !isTrue(hidden.Attr("val")) {
				p.appendRuns(k)
			}
		}
	}
}
