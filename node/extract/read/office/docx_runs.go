package office

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// wordParagraph accumulates a Word paragraph during parsing.
type wordParagraph struct {
	Block
	reader    *wordReader
	format    textFormat // of the paragraph's style
	text      styledText
	before    []Block // the preceding blocks, including the text boxes anchored to the paragraph
	pieces    []int   // indexes in before of the parts into which page breaks divide the paragraph
	isLowered bool    // the last run is a subscript
	field     string  // the instruction of the field that is being read
}

// endPiece moves the collected text to p.before.
func (p *wordParagraph) endPiece() {
	p.pieces, p.before = append(p.pieces, len(p.before)), append(p.before, p.text.paragraph(p.Block))
	p.reader.HiddenWords += p.text.hiddenWords()
	p.text = styledText{}
}

// undisplayedWordElements are the elements other than properties whose content Word does not display.
var undisplayedWordElements = setOf(`del moveFrom delText delInstrText fldData rt bookmarkStart bookmarkEnd proofErr
	permStart permEnd commentRangeStart commentRangeEnd commentReference softHyphen moveFromRangeStart moveFromRangeEnd
	moveToRangeStart moveToRangeEnd`)

// isWordMetadata reports whether an element holds properties or other content that takes no room on the page.
func isWordMetadata(name string) bool {
	return strings.HasSuffix(name, "Pr") || undisplayedWordElements[name]
}

// isPlaceholder reports whether n is a content control that displays a prompt instead of a value. Templates also use
// such controls for their labels and headings, but mark these as temporary or hide their frames.
func isPlaceholder(n *markup.Node) bool {
	properties := n.First("sdtPr")
	if !isOn(properties.First("showingPlcHdr")) || properties.First("checkbox") != nil {
		return false
	}
	isLabel := isOn(properties.First("temporary")) || properties.First("appearance").Attr("val") == "hidden"
	content := n.First("sdtContent")
	isBracketed := strings.HasPrefix(findDescendant(content, "t").Value(), "[")
	return !isLabel || isBracketed || findDescendant(content, "rStyle").Attr("val") == "PlaceholderText"
}

// clearPlaceholderCells removes the paragraphs of the cells of a row that display a prompt.
func clearPlaceholderCells(row *markup.Node) {
	for control := range row.At("sdt") {
		if cell := control.First("sdtContent/tc"); cell != nil && isPlaceholder(control) {
			cell.Kids = cell.All("tcPr")
		}
	}
}

// wordSymbol returns the character that a sym element displays.
func wordSymbol(n *markup.Node) string {
	code, err := strconv.ParseUint(n.Attr("char"), 16, 16)
	if err != nil {
		return string(unknownSymbol)
	}
	return mapSymbols(string(rune(code)), n.Attr("font"))
}

// wordRunGroups are the elements that only enclose runs.
var wordRunGroups = setOf("hyperlink ins moveTo smartTag customXml sdt sdtContent dir bdo ruby rubyBase")

// appendOther appends an element that appendRuns has no case for. The runs in an unknown element are read, but their
// digits are kept apart, and any other text in the element is reported.
func (p *wordParagraph) appendOther(n *markup.Node, format textFormat) {
	switch {
	case isWordMetadata(n.Name):
	case isPlaceholder(n):
		p.text.separateDigits()
	case wordRunGroups[n.Name]:
		p.appendRuns(n, format)
	default:
		if n.Value() != "" || n.Name == "subDoc" {
			p.reader.omit(omittedContent)
		}
		p.text.separateDigits()
		p.appendRuns(n, format)
		p.text.separateDigits()
	}
}

// fieldResult returns the text that is displayed for stored text, which differs in a page number field.
func (p *wordParagraph) fieldResult(stored string) string {
	if name, _, _ := strings.Cut(strings.TrimSpace(p.field), " "); strings.EqualFold(name, "PAGE") {
		return p.reader.framer.pageNumber(stored)
	}
	return stored
}

// beginField records a field's instruction, and reports the fields that Word draws without storing a result.
func (p *wordParagraph) beginField(instruction string) {
	p.field = cmp.Or(p.field, strings.TrimSpace(instruction))
	if name, _, _ := strings.Cut(p.field, " "); strings.EqualFold(name, "EQ") || strings.EqualFold(name, "SYMBOL") {
		p.reader.omit(omittedEquation)
		p.text.separateDigits()
	}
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
	for k := range n.At("*") {
		if format.hidden && n.Name == "r" {
			p.text.writeFormatted(k.Text, format)
			continue
		}
		switch k.Name {
		case "t":
			p.text.writeFormatted(p.fieldResult(k.Text), format)
		case "sym":
			mapped := format
			mapped.font = ""
			p.text.writeFormatted(wordSymbol(k), mapped)
		case "oMath", "oMathPara":
			p.text.writeEquation(p.reader.formatWordMath(k), format)
		case "noBreakHyphen":
			p.text.writeFormatted("-", format)
		case "tab", "ptab", "br", "cr":
			if k.Attr("type") != "page" {
				p.text.write(wordCharacters[k.Name], 0)
				continue
			}
			if len(p.text.text) > 0 {
				p.endPiece()
			}
			p.before = append(p.before, pageBreak())
		case "footnoteReference", "endnoteReference":
			p.text.writeNoteMark(p.reader.notes[k.Name].cite(k), format.style)
		case "ffData":
			p.text.write(wordFormValue(k), format.style)
		case "drawing", "pict", "object", "contentPart", "txbxContent":
			if p.before = p.reader.appendDrawing(p.before, k, wordShape{}); k.First("anchor") == nil {
				p.text.separateDigits()
			}
		case "AlternateContent":
			p.appendRuns(chooseAlternative(k), format)
		case "lastRenderedPageBreak":
			p.overflows = true
		case "instrText":
			p.beginField(k.Text)
		case "fldSimple", "fldChar":
			p.beginField(k.Attr("instr"))
			if p.appendRuns(k, format); k.Attr("fldCharType") != "separate" {
				p.field = ""
			}
		case "r":
			own := k.First("rPr")
			run := p.format.with(p.reader.styles.resolve(own.First("rStyle").Attr("val"), 0).format).with(wordRunFormat(own))
			if half, ok := parseLength(own.First("sz").Attr("val")); ok && !run.hidden {
				p.Size = max(p.Size, half/2)
			}
			if isLowered := own.First("vertAlign").Attr("val") == "subscript"; isLowered != p.isLowered {
				p.isLowered = isLowered
				p.text.separateDigits()
			}
			p.appendRuns(k, run)
		default:
			p.appendOther(k, format)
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
