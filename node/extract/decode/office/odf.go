package office

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/decode/markup"
)

// readODF reads an OpenDocument text or spreadsheet, including its page headers and footers.
func readODF(p *officePackage) ([]Block, error) {
	content, err := p.parsePart("content.xml")
	if err != nil {
		if manifest, _ := p.parsePart("META-INF/manifest.xml"); manifest.First("manifest/file-entry/encryption-data") != nil {
			return nil, ErrLocked
		}
		return nil, err
	}
	body := content.First("document-content/body")
	if body == nil {
		return nil, fmt.Errorf("%w: it has no text", ErrDamaged)
	}
	styles, err := p.parsePart("styles.xml")
	var o odfReader
	var heads, feet []Block
	for page := range styles.At("document-styles/master-styles/*") {
		heads = o.appendBlocks(heads, page.First("header"))
		feet = o.appendBlocks(feet, page.First("footer"))
	}
	blocks := append(o.appendBlocks(heads, body), feet...)
	if o.repeated.exceeded() {
		return nil, ErrLarge
	}
	return blocks, err
}

// odfReader converts OpenDocument elements to blocks.
type odfReader struct {
	repeated expansion // of the spaces and rows that repeat counts have produced
}

// appendBlocks converts the paragraphs and tables in n to blocks and appends them to out.
func (o *odfReader) appendBlocks(out []Block, n *markup.Node) []Block {
	for k := range n.At("*") {
		switch k.Name {
		case "p", "h":
			var text strings.Builder
			o.appendText(k, &text, &out)
			out = append(out, Block{Text: text.String()})
		case "table":
			if k.Attr("display") != "false" {
				out = append(out, o.convertTable(k))
			}
		case "tracked-changes", "sequence-decls", "forms", "calculation-settings", "annotation":
		default:
			out = o.appendBlocks(out, k)
		}
	}
	return out
}

// appendText writes the text of the OpenDocument element n to text and appends its text boxes to boxes.
func (o *odfReader) appendText(n *markup.Node, text *strings.Builder, boxes *[]Block) {
	text.WriteString(odfSpaces.Replace(n.Text))
	for _, k := range n.Kids {
		switch k.Name {
		case "tab":
			text.WriteByte('\t')
		case "line-break":
			text.WriteByte('\n')
		case "s":
			if spaces := min(max(k.Int("c"), 1), 200); o.repeated.add(spaces) {
				text.WriteString(strings.Repeat(" ", spaces))
			}
		case "text-box":
			*boxes = o.appendBlocks(*boxes, k)
		case "annotation", "note", "title", "desc":
		default:
			o.appendText(k, text, boxes)
		}
		text.WriteString(odfSpaces.Replace(k.Tail))
	}
}

// odfSpaces replaces literal tabs and line feeds with spaces. OpenDocument encodes the significant ones as
// elements.
var odfSpaces = strings.NewReplacer("\n", " ", "\t", " ")

// convertTable converts an OpenDocument table to a table block. If the table is too large, it returns a placeholder
// block that makes Pages fail.
func (o *odfReader) convertTable(n *markup.Node) (t Block) {
	for _, r := range childrenNamed(n, "table-row", "table-header-rows|table-rows|table-row-group") {
		row, fits := o.convertRow(r)
		repeated := max(r.Int("number-rows-repeated"), 1)
		switch {
		case r.Attr("visibility") == "collapse", fits && len(row) == 0:
		case !fits:
			return overLimit(errColumns)
		case repeated > maxRows-len(t.Rows):
			return overLimit(errRows)
		case repeated > 1 && slices.ContainsFunc(row, hasNestedTable): // nested repetitions would multiply
			return overLimit(errNesting)
		case o.repeated.add(repeated * (1 + len(row)) * elementSize):
			t.Rows = append(t.Rows, slices.Repeat([]Row{row}, repeated)...)
		}
	}
	return t
}

func hasNestedTable(c Cell) bool {
	return slices.ContainsFunc(c.Blocks, func(b Block) bool { return len(b.Rows) > 0 })
}

// convertRow converts an OpenDocument table row, dropping trailing empty cells. fits is false if the row has content
// beyond maxColumns.
func (o *odfReader) convertRow(n *markup.Node) (row Row, fits bool) {
	used := 0
	for c := range n.At("table-cell") {
		cell := Cell{Blocks: o.appendBlocks(nil, c), Span: c.Int("number-columns-spanned")}
		if c.Attr("value-type") != "" && c.Attr("value-type") != "string" {
			for i := range cell.Blocks {
				cell.Blocks[i].Align = Right
			}
		}
		repeated, filled := max(c.Int("number-columns-repeated"), 1), !Empty(cell.Blocks)
		if repeated > maxColumns-len(row) && filled {
			return nil, false
		}
		for range min(repeated, maxColumns-len(row)) {
			row = append(row, cell)
			if filled {
				used = len(row)
			}
		}
	}
	return slices.Clone(row[:used]), true // the clone releases the trailing cells
}
