package office

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// readODF reads an OpenDocument text or spreadsheet, including its notes, page headers and footers.
func readODF(p *officePackage) (Document, error) {
	content, err := p.parsePart("content.xml")
	if err != nil {
		return Document{}, explainODFError(p, err)
	}
	body := content.First("document-content/body")
	if body == nil {
		return Document{}, fmt.Errorf("%w: it has no text", ErrDamaged)
	}
	styles, err := p.parsePart("styles.xml")
	o := odfReader{styles: newODFStyles(styles, content), isSpreadsheet: body.First("spreadsheet") != nil, lists: map[string]*listCounter{}}
	o.ground = odfPageBackground(styles, content)
	o.pkg, o.controls = p, map[string]*markup.Node{}
	o.framer.convert = func(n *markup.Node) []Block { return o.appendBlocks(nil, n, odfContext{inMargin: true}) }
	for _, forms := range body.All("*/forms", "*/table/forms") {
		o.collectControls(forms)
	}
	o.Blocks = o.appendBlocks(nil, body, odfContext{})
	for _, note := range o.notes {
		first := len(o.Blocks)
		o.Blocks = o.appendBlocks(o.Blocks, note.First("note-body"), odfContext{})
		markNote(o.Blocks[first:], note.Str("note-citation"))
	}
	framed, frameErr := o.framer.frame(o.Blocks, o.styles.newSection("", 0))
	if o.Blocks = framed; o.repeated.exceeded() {
		return Document{}, errExpansion
	}
	return o.Document, cmp.Or(err, frameErr)
}

// explainODFError returns ErrLocked if the parts of p are encrypted, and otherwise err, the error of reading its content.
func explainODFError(p *officePackage, err error) error {
	if manifest, _ := p.parsePart("META-INF/manifest.xml"); hasDescendant(manifest, "encryption-data") {
		return ErrLocked
	}
	return err
}

// odfReader converts OpenDocument elements to blocks.
type odfReader struct {
	Document
	pkg           *officePackage
	framer        pageFramer
	controls      map[string]*markup.Node // of forms, by ID
	styles        *odfStyles
	isSpreadsheet bool
	ground        colour.Colour // behind the content that is being read
	repeated      expansion     // of the spaces and rows that repeat counts have produced
	notes         []*markup.Node
	outline       listCounter
	lists         map[string]*listCounter // by a list's ID, and by "style " and the name of its style
}

// odfContext is what an element inherits from the elements around it.
type odfContext struct {
	format   textFormat
	inMargin bool // in a page header or footer
	inCell   bool
	list     string // the name of the list's style
	depth    int    // number of enclosing lists
	counter  *listCounter

	inFontwork bool // the text has the size and the colour of its shape
}

// appendBlocks converts the paragraphs and tables in n to blocks and appends them to out.
func (o *odfReader) appendBlocks(out []Block, n *markup.Node, in odfContext) []Block {
	for k := range n.At("*") {
		switch k.Name {
		case "p", "h", "table":
			out = o.appendPaged(out, k, in)
		case "list":
			out = o.appendList(out, k, in)
		case "tracked-changes", "sequence-decls", "forms", "calculation-settings", "annotation", "content-validations":
		default:
			switch {
			case k.Name == "section" && (k.Attr("display") == "none" || isTrue(k.Attr("is-hidden"))):
				o.countHidden(k)
			case odfShapes[k.Name]:
				out = o.appendShape(out, k, in)
			default:
				out = o.appendBlocks(out, k, in)
			}
		}
	}
	return out
}

// countHidden adds the words in n to the number of hidden words.
func (o *odfReader) countHidden(n *markup.Node) {
	o.HiddenWords += len(strings.Fields(n.Text))
	for _, k := range n.Kids {
		o.countHidden(k)
		o.HiddenWords += len(strings.Fields(k.Tail))
	}
}

// appendParagraph appends the paragraph or heading n to out, after the text boxes that are anchored to it.
func (o *odfReader) appendParagraph(out []Block, n *markup.Node, in odfContext) []Block {
	if isTrue(n.First("hidden-paragraph").Attr("is-hidden")) {
		o.countHidden(n)
		return out
	}
	style, b := o.styles.resolve("paragraph", n.Attr("style-name"), 0), Block{Kind: doc.BlockParagraph}
	if n.Name == "h" || style.isTitle {
		b.Kind, b.Level = doc.BlockHeading, min(max(n.Int("outline-level"), 1), maxListLevels)
	}
	if n.Name == "h" && in.depth == 0 && !isTrue(n.Attr("is-list-header")) && !style.unnumbered {
		if isTrue(n.Attr("restart-numbering")) {
			o.outline.numbers[b.Level-1], o.outline.started[b.Level-1] = max(n.Int("start-value"), 1)-1, true
		}
		b.Marker = o.styles.outline.next(&o.outline, b.Level-1)
	}
	var text styledText
	in.format = in.format.with(style.format)
	in.format.ground = cmp.Or(in.format.ground, o.ground)
	o.appendText(n, in, &text, &out)
	b = text.paragraph(b)
	o.HiddenWords += text.hiddenWords()
	return append(out, b)
}

// appendList appends the items of the list n to out.
func (o *odfReader) appendList(out []Block, n *markup.Node, in odfContext) []Block {
	level := min(in.depth, maxListLevels-1)
	if in.list, in.depth = cmp.Or(n.Attr("style-name"), in.list), in.depth+1; level == 0 {
		if in.counter = o.lists[n.Attr("continue-list")]; in.counter == nil && isTrue(n.Attr("continue-numbering")) {
			in.counter = o.lists["style "+in.list]
		}
		in.counter = cmp.Or(in.counter, &listCounter{})
		o.lists["style "+in.list], o.lists[cmp.Or(n.Attr("id"), " ")] = in.counter, in.counter
	}
	for item := range n.At("list-item|list-header") {
		marker, first := "", len(out)
		if item.Name == "list-item" && item.First("*") != item.First("list") {
			if item.Attr("start-value") != "" {
				in.counter.numbers[level], in.counter.started[level] = item.Int("start-value")-1, true
			}
			marker = o.styles.lists[in.list].next(in.counter, level)
		}
		if out = o.appendBlocks(out, item, in); marker == "" || first == len(out) {
			continue
		}
		if b := &out[first]; b.Kind == doc.BlockParagraph {
			b.Kind, b.Level, b.Marker = doc.BlockListItem, level+1, marker
		} else if b.Kind == doc.BlockHeading {
			b.Marker = marker
		}
	}
	return out
}

// appendText writes the text of the OpenDocument element n to text and appends its text boxes to boxes.
func (o *odfReader) appendText(n *markup.Node, in odfContext, text *styledText, boxes *[]Block) {
	if in.inFontwork {
		in.format = textFormat{}
	}
	write := func(s string) { text.writeFormatted(s, in.format) }
	write(odfSpaces.Replace(n.Text))
	for _, k := range n.Kids {
		switch k.Name {
		case "tab":
			write("\t")
		case "line-break":
			write("\n")
		case "s":
			if spaces := min(max(k.Int("c"), 1), 200); o.repeated.add(spaces) {
				write(strings.Repeat(" ", spaces))
			}
		case "page-number":
			write(o.framer.pageNumber(k.Text))
		case "control":
			write(" " + o.formatControl(k) + " ")
		case "note":
			if !in.format.hidden {
				text.writeNoteMark(k.Str("note-citation"), in.format.style)
				o.notes = append(o.notes, k)
			}
		case "annotation", "title", "desc", "number", "ruby-text", "script":
		default:
			o.appendInline(k, in, text, boxes)
		}
		write(odfSpaces.Replace(k.Tail))
	}
}

// appendInline is like appendText, for a span, a field or a drawing within a paragraph.
func (o *odfReader) appendInline(n *markup.Node, in odfContext, text *styledText, boxes *[]Block) {
	switch {
	case n.Name == "placeholder", isTrue(n.Attr("showing-place-holder")), in.inMargin && o.isPrintField(n):
		text.separateDigits()
	case n.First("object") != nil:
		text.writeEquation(o.formatObject(n), in.format)
	case odfShapes[n.Name]:
		if *boxes = o.appendShape(*boxes, n, in); n.Attr("anchor-type") == "as-char" {
			text.separateDigits()
		}
	default:
		in.format = in.format.with(o.styles.resolve("text", n.Attr("style-name"), 0).format)
		in.format.hidden = in.format.hidden || n.Name == "hidden-text" && isTrue(n.Attr("is-hidden"))
		o.appendText(n, in, text, boxes)
	}
}

// isPrintField reports whether n is a field of a page header for which a spreadsheet stores only a placeholder.
func (o *odfReader) isPrintField(n *markup.Node) bool {
	return o.isSpreadsheet && slices.Contains([]string{"sheet-name", "page-count", "date", "time", "file-name"}, n.Name)
}

// odfSpaces replaces literal tabs and line feeds with spaces. OpenDocument encodes the significant ones as
// elements.
var odfSpaces = strings.NewReplacer("\n", " ", "\t", " ")
