package office

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// wordReader converts the parts of a Word document to blocks.
type wordReader struct {
	Document
	styles    wordStyles
	numbering wordNumbering
	notes     map[string]*wordNotes // by the name of the element that refers to a note
	ground    colour.Colour         // behind the content that is being read

	pkg          *officePackage
	parts        map[string]*markup.Node            // see loadPart
	linksOf      map[*markup.Node]map[string]string // by the root of each of parts
	links        map[string]string                  // targets of the part that is being read, by ID
	loaded       expansion                          // of parts and inserted documents
	sectionAfter map[*markup.Node][]Block           // the blocks that begin the next section, by sectPr element
	framer       pageFramer
	inMargin     bool  // a header or footer is being read
	err          error // the first failure to read a part
}

// readDocx reads a Word document: its body, footnotes and endnotes, with the headers and footers in use.
func readDocx(p *officePackage) (Document, error) {
	body, links, err := p.readMainPart("word/document.xml")
	if err != nil {
		return Document{}, err
	}
	parts := map[string]*markup.Node{}
	for _, kind := range []string{"styles", "numbering", "settings"} {
		if parts[kind], err = p.parsePart(relatedPart(links, kind, "word/"+kind+".xml")); err != nil {
			return Document{}, err
		}
	}
	r := &wordReader{
		styles: newWordStyles(parts["styles"]), notes: map[string]*wordNotes{}, pkg: p, links: targetsByID(links),
		parts: map[string]*markup.Node{}, linksOf: map[*markup.Node]map[string]string{},
		sectionAfter: map[*markup.Node][]Block{},
	}
	r.framer.convert = r.convertMargin
	if r.ground = colour.ParseBackground(body.First("document/background").Attr("color")); r.ground != 0 && r.ground != colour.White {
		r.ground = colour.Unknown // Word displays the colour, but does not print it
	}
	body = body.First("document/body")
	dropInstructionContent(body)
	r.noteDrawings(body)
	r.numbering = newWordNumbering(parts["numbering"], r.styles)
	for kind, first := range map[string]string{"footnote": "1", "endnote": "i"} {
		part := r.loadPart(relatedPart(links, kind+"s", "word/"+kind+"s.xml"))
		r.notes[kind+"Reference"] = newWordNotes(part, first,
			body.First("sectPr/"+kind+"Pr"), parts["settings"].First("settings/"+kind+"Pr"))
	}
	first := r.readSections(body, parts["settings"], links)
	blocks := r.appendBlocks(nil, body)
	blocks = r.appendNotes(r.appendNotes(blocks, r.notes["footnoteReference"]), r.notes["endnoteReference"])
	r.Blocks, err = r.framer.frame(blocks, first)
	return r.Document, cmp.Or(r.err, err)
}

// appendBlocks converts the Word paragraphs and tables in n to blocks and appends them to out.
func (r *wordReader) appendBlocks(out []Block, n *markup.Node) []Block {
	for k := range n.At("*") {
		switch k.Name {
		case "p":
			out = r.appendParagraph(out, k)
		case "tbl":
			if isOn(k.First("tr").First("tc/p/pPr/pageBreakBefore")) {
				out = append(out, pageBreak())
			}
			out = append(out, r.convertTable(k))
			out[len(out)-1].overflows = hasDescendant(k, "lastRenderedPageBreak")
		case "altChunk":
			out = r.appendInserted(out, r.links[k.Attr("id")])
		case "AlternateContent":
			out = r.appendBlocks(out, chooseAlternative(k))
		default:
			switch {
			case isWordMetadata(k.Name), isPlaceholder(k):
			case k.First("p|tbl|sdt|sdtContent|customXml|altChunk") != nil:
				out = r.appendBlocks(out, k)
			case len(k.Kids) > 0 || k.Value() != "" || k.Name == "br": // runs outside a paragraph
				out = r.appendParagraph(out, &markup.Node{Kids: []*markup.Node{k}})
			}
		}
	}
	return out
}

// appendParagraph appends the paragraph n to out, after the text boxes that are anchored to it.
func (r *wordReader) appendParagraph(out []Block, n *markup.Node) []Block {
	properties := n.First("pPr")
	style := r.styles.resolve(properties.First("pStyle").Attr("val"), 0).withProperties(properties)
	if style.breaksPage {
		out = append(out, pageBreak())
	}
	p := &wordParagraph{reader: r, before: out, format: style.format, Block: Block{Kind: doc.BlockParagraph}}
	p.format.ground = cmp.Or(p.format.ground, r.ground)
	p.applyProperties(properties)
	p.appendRuns(n, p.format)
	isRemoved := properties.First("rPr/del|moveFrom") != nil || p.format.with(wordFormat(properties.First("rPr"))).hidden
	if !isRemoved || len(p.text.text)+len(p.pieces) > 0 {
		p.Marker, p.Level = r.numbering.next(style)
	}
	if style.heading > 0 {
		p.Kind, p.Level = doc.BlockHeading, style.heading
	} else if p.Marker != "" {
		p.Kind = doc.BlockListItem
	}
	if len(p.text.text) > 0 || len(p.pieces) == 0 {
		p.endPiece()
	}
	for _, i := range p.pieces {
		b := &p.before[i]
		b.Kind, b.Level, b.Marker, p.Marker = p.Kind, p.Level, p.Marker, ""
	}
	return append(p.before, r.sectionAfter[properties.First("sectPr")]...)
}

// appendNotes appends the notes to which the text has referred.
func (r *wordReader) appendNotes(out []Block, notes *wordNotes) []Block {
	r.links = r.linksOf[notes.part]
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
		if b := &blocks[i]; b.Text != "" && b.Marker == "" {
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
	for _, tr := range childrenNamed(n, "tr", "sdt|sdtContent|ins|moveTo|customXml") {
		if tr.First("trPr/del") != nil {
			continue
		}
		if isOn(tr.First("trPr/tblHeader")) && t.HeaderRows == len(t.Rows) {
			t.HeaderRows++
		}
		cells := childrenNamed(tr, "tc", "sdt|sdtContent|customXml")
		clearPlaceholderCells(tr)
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
