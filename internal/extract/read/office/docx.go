package office

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/read/markup"
	"github.com/recto-edge/recto/internal/extract/read/office/colour"
	"github.com/recto-edge/recto/node/doc"
)

// wordReader converts the parts of a Word document to blocks.
type wordReader struct {
	styles    wordStyles
	numbering wordNumbering
	notes     map[string]*wordNotes // by the name of the element that refers to a note
	hidden    int                   // the number of hidden words
	ground    colour.Colour         // behind the content that is being read
}

// readDocx reads a Word document: first the headers, then the body, its footnotes and endnotes, and the footers.
func readDocx(p *officePackage) (Document, error) {
	body, links, err := p.readMainPart("word/document.xml")
	if err != nil {
		return Document{}, err
	}
	parts := map[string]*markup.Node{}
	for _, kind := range []string{"styles", "numbering", "settings", "footnotes", "endnotes"} {
		if parts[kind], err = p.parsePart(relatedPart(links, kind, "word/"+kind+".xml")); err != nil {
			return Document{}, err
		}
	}
	r := &wordReader{styles: newWordStyles(parts["styles"]), notes: map[string]*wordNotes{}}
	if r.ground = colour.ParseBackground(body.First("document/background").Attr("color")); r.ground != 0 && r.ground != colour.White {
		r.ground = colour.Unknown // Word displays the colour, but does not print it
	}
	body = body.First("document/body")
	r.noteDrawings(body)
	r.numbering = newWordNumbering(parts["numbering"], r.styles)
	for kind, first := range map[string]string{"footnote": "1", "endnote": "i"} {
		r.notes[kind+"Reference"] = newWordNotes(parts[kind+"s"], first, body.First("sectPr/"+kind+"Pr"), parts["settings"].First("settings/"+kind+"Pr"))
	}
	heads, err := r.readHeaderFooterParts(p, links, "header")
	if err != nil {
		return Document{}, err
	}
	blocks := r.appendBlocks(heads, body)
	blocks = r.appendNotes(r.appendNotes(blocks, r.notes["footnoteReference"]), r.notes["endnoteReference"])
	feet, err := r.readHeaderFooterParts(p, links, "footer")
	return Document{Blocks: append(blocks, feet...), HiddenWords: r.hidden}, err
}

// readHeaderFooterParts reads the page headers or page footers of a Word document. kind is "header" or "footer",
// and links are the document's references to its XML parts. Duplicates are skipped, because the first page often
// has its own header or footer with the same text.
func (r *wordReader) readHeaderFooterParts(p *officePackage, links []relation, kind string) (out []Block, err error) {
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
		r.noteDrawings(t)
		blocks := r.appendBlocks(nil, t.First("*"))
		var all strings.Builder
		walkText(blocks, func(s string) { all.WriteString(s) })
		if text := strings.TrimSpace(all.String()); text != "" && !seen[text] {
			seen[text] = true
			if !size.addBlocks(blocks) {
				return nil, errExpansion
			}
			out = append(out, blocks...)
		}
	}
	return out, nil
}

// appendBlocks converts the Word paragraphs and tables in n to blocks and appends them to out.
func (r *wordReader) appendBlocks(out []Block, n *markup.Node) []Block {
	for k := range n.At("*") {
		switch k.Name {
		case "p":
			out = r.appendParagraph(out, k)
		case "tbl":
			out = append(out, r.convertTable(k))
		case "sdt", "sdtContent", "customXml", "ins", "moveTo", "smartTag":
			out = r.appendBlocks(out, k)
		}
	}
	return out
}

// appendParagraph appends the paragraph n to out, after the text boxes that are anchored to it.
func (r *wordReader) appendParagraph(out []Block, n *markup.Node) []Block {
	properties := n.First("pPr")
	style := r.styles.resolve(properties.First("pStyle").Attr("val"), 0).withProperties(properties)
	p := &wordParagraph{reader: r, before: out, format: style.format, Block: Block{Kind: doc.BlockParagraph}}
	p.format.ground = cmp.Or(p.format.ground, r.ground)
	p.applyProperties(properties)
	p.appendRuns(n, p.format)
	isRemoved := properties.First("rPr/del|moveFrom") != nil || p.format.with(wordFormat(properties.First("rPr"))).hidden
	if !isRemoved || len(p.text.text) > 0 {
		p.Marker, p.Level = r.numbering.next(style)
	}
	if style.heading > 0 {
		p.Kind, p.Level = doc.BlockHeading, style.heading
	} else if p.Marker != "" {
		p.Kind = doc.BlockListItem
	}
	b := p.text.paragraph(p.Block)
	r.hidden += p.text.hiddenWords()
	return append(p.before, b)
}

// appendNotes appends the notes to which the text has referred.
func (r *wordReader) appendNotes(out []Block, notes *wordNotes) []Block {
	for _, note := range notes.cited {
		first := len(out)
		out = r.appendBlocks(out, note.content)
		markNote(out[first:], note.mark)
	}
	return out
}

// markNote makes blocks the content of the footnote or endnote with the given mark.
func markNote(blocks []Block, mark string) {
	for i := range blocks {
		if b := &blocks[i]; len(b.Rows) == 0 && b.Marker == "" {
			b.Kind, b.Level, b.Marker, mark = doc.BlockFootnote, 0, cleanMarker(mark), ""
		}
	}
}

// convertTable converts a Word table element to a table block, without its deleted rows.
func (r *wordReader) convertTable(n *markup.Node) (t Block) {
	for c := range n.At("tblGrid/gridCol") {
		if w, ok := parseLength(c.Attr("w")); ok && w > 0 {
			t.Widths = append(t.Widths, w)
		}
	}
	shading := r.styles.tableShading(n.First("tblPr"))
	merged := map[int]*Cell{} // by column, the cell that a vertical merge began with
	for _, tr := range childrenNamed(n, "tr", "sdt|sdtContent|ins") {
		if tr.First("trPr/del") != nil {
			continue
		}
		if isOn(tr.First("trPr/tblHeader")) && t.HeaderRows == len(t.Rows) {
			t.HeaderRows++
		}
		cells := childrenNamed(tr, "tc", "sdt|sdtContent")
		row, column := make(Row, 0, len(cells)+1), 0
		if skipped := tr.First("trPr/gridBefore").Int("val"); skipped > 0 {
			row = append(row, Cell{Span: skipped})
			column = row[0].columnSpan(0)
		}
		rowShading := cmp.Or(wordShading(tr.First("tblPrEx")), shading)
		for _, c := range cells {
			blocks := r.appendBlocksOn(cmp.Or(wordShading(c.First("tcPr")), rowShading), nil, c)
			span := c.First("tcPr/gridSpan").Int("val")
			row = append(row, Cell{Blocks: blocks, Span: span, mergedColumns: span, mergedRows: 1})
			cell := &row[len(row)-1]
			if merge := c.First("tcPr/vMerge"); merge != nil && merge.Attr("val") != "restart" && merged[column] != nil && Empty(cell.Blocks) {
				merged[column].mergedRows++
			} else {
				merged[column] = cell
			}
			column += cell.columnSpan(column)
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
	reader *wordReader
	format textFormat // of the paragraph's style
	text   styledText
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

// wordCharacters maps the elements that stand for a character to that character.
var wordCharacters = map[string]string{"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n"}

// appendRuns appends the visible text of the runs in n to the paragraph, and collects their font size and text
// boxes. format is the formatting of n.
func (p *wordParagraph) appendRuns(n *markup.Node, format textFormat) {
	for _, k := range n.Kids {
		if format.hidden && n.Name == "r" {
			p.text.writeFormatted(k.Text, format)
			continue
		}
		switch k.Name {
		case "t":
			p.text.writeFormatted(k.Text, format)
		case "noBreakHyphen":
			p.text.writeFormatted("-", format)
		case "tab", "ptab", "br", "cr":
			p.text.write(wordCharacters[k.Name], 0)
		case "footnoteReference", "endnoteReference":
			p.text.writeNoteMark(p.reader.notes[k.Name].cite(k), format.style)
		case "ffData":
			p.text.write(wordFormValue(k), format.style)
		case "sz":
			if half, ok := parseLength(k.Attr("val")); ok {
				p.Size = max(p.Size, half/2)
			}
		case "txbxContent":
			p.before = p.reader.appendBlocksOn(colour.Unknown, p.before, k)
		case "pPr", "del", "moveFrom", "instrText", "delText", "Fallback": // invisible or duplicated content
		case "r":
			own := k.First("rPr")
			run := p.format.with(p.reader.styles.resolve(own.First("rStyle").Attr("val"), 0).format).with(wordRunFormat(own))
			p.appendRuns(k, run)
		default:
			p.appendRuns(k, format)
		}
	}
}

// wordFormValue returns what a tick box or a drop-down list shows. The value of a text field is ordinary text.
func wordFormValue(field *markup.Node) string {
	if box := field.First("checkBox"); box != nil {
		return tickBox(isOn(cmp.Or(box.First("checked"), box.First("default"))))
	}
	entries, chosen := field.All("ddList/listEntry"), cmp.Or(field.First("ddList/result"), field.First("ddList/default")).Int("val")
	if chosen < 0 || chosen >= len(entries) {
		return ""
	}
	return entries[chosen].Attr("val")
}

// tickBox returns the text of a tick box.
func tickBox(ticked bool) string {
	if ticked {
		return " ☒ "
	}
	return " ☐ "
}
