package flow

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/markup"
)

// docx reads a letter of Word: its heads first, then the text, then its feet.
func docx(p *pack) ([]Block, error) {
	body, links, err := p.open("word/document.xml")
	if err != nil {
		return nil, err
	}
	heads, err := wordParts(p, links, "header")
	if err != nil {
		return nil, err
	}
	feet, err := wordParts(p, links, "footer")
	return slices.Concat(heads, wordBlocks(body.First("document/body")), feet), err
}

// wordParts reads heads or feet. A document has one for the first page and one for the
// others, which often say the same.
func wordParts(p *pack, links []relation, kind string) (out []Block, err error) {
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
	if len(names) > mostParts {
		return nil, errHeaders
	}
	seen := map[string]bool{}
	for _, name := range names {
		t, err := p.tree(name)
		if err != nil {
			return nil, err
		}
		blocks := wordBlocks(t.First("*"))
		var all strings.Builder
		text(blocks, func(s string) { all.WriteString(s) })
		if said := strings.TrimSpace(all.String()); said != "" && !seen[said] {
			seen[said] = true
			out = append(out, blocks...)
		}
	}
	return out, nil
}

// wordBlocks reads the paragraphs and tables in n.
func wordBlocks(n *markup.Node) (out []Block) {
	for k := range n.At("*") {
		switch k.Name {
		case "p":
			p := &wordParagraph{}
			p.properties(k.First("pPr"))
			p.runs(k)
			p.Text = p.said.String()
			out = append(append(out, p.boxes...), p.Block)
		case "tbl":
			out = append(out, wordTable(k))
		case "sdt", "sdtContent", "customXml", "ins", "moveTo", "smartTag":
			out = append(out, wordBlocks(k)...)
		}
	}
	return out
}

func wordTable(n *markup.Node) (t Block) {
	for c := range n.At("tblGrid/gridCol") {
		if w, err := strconv.ParseFloat(c.Attr("w"), 64); err == nil && w > 0 {
			t.Widths = append(t.Widths, w)
		}
	}
	for _, r := range within(n, "tr", "sdt|sdtContent|ins") {
		var row Row
		for _, c := range within(r, "tc", "sdt|sdtContent") {
			row = append(row, Cell{Blocks: wordBlocks(c), Span: c.First("tcPr/gridSpan").Int("val")})
		}
		t.Rows = append(t.Rows, row)
	}
	return t
}

// within gives the elements of a name in n, also those inside wrappers, whose names stand between bars.
func within(n *markup.Node, name, wrappers string) (out []*markup.Node) {
	for k := range n.At(name + "|" + wrappers) {
		if k.Name == name {
			out = append(out, k)
		} else {
			out = append(out, within(k, name, wrappers)...)
		}
	}
	return out
}

// wordParagraph is a paragraph while it is read.
type wordParagraph struct {
	Block
	said  strings.Builder
	boxes []Block // text boxes that hang on it
}

// twip is the twentieth of a point in which Word measures.
const twip = 1. / 20

func (p *wordParagraph) properties(n *markup.Node) {
	switch n.First("jc").Attr("val") {
	case "center":
		p.Align = Centre
	case "right", "end":
		p.Align = Right
	}
	for t := range n.At("tabs/*") {
		if at, err := strconv.ParseFloat(t.Attr("pos"), 64); err == nil && t.Attr("val") != "clear" {
			p.Stops = append(p.Stops, Stop{At: at * twip, Right: slices.Contains([]string{"right", "decimal", "end"}, t.Attr("val"))})
		}
	}
}

func (p *wordParagraph) runs(n *markup.Node) {
	for _, k := range n.Kids {
		switch k.Name {
		case "t":
			p.said.WriteString(k.Text)
		case "tab", "ptab":
			p.said.WriteByte('\t')
		case "br", "cr":
			p.said.WriteByte('\n')
		case "noBreakHyphen":
			p.said.WriteByte('-')
		case "sz":
			if half, err := strconv.ParseFloat(k.Attr("val"), 64); err == nil {
				p.Size = max(p.Size, half/2)
			}
		case "txbxContent":
			p.boxes = append(p.boxes, wordBlocks(k)...)
		case "pPr", "del", "moveFrom", "instrText", "delText", "Fallback": // what is not seen, or comes again
		default:
			if hidden := k.First("rPr/vanish"); hidden == nil || hidden.Attr("val") != "" && !on(hidden.Attr("val")) {
				p.runs(k)
			}
		}
	}
}
