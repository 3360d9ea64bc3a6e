package flow

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/markup"
)

// odf reads a text or sheets of LibreOffice, with the heads and feet of its pages.
func odf(p *pack) ([]Block, error) {
	content, err := p.tree("content.xml")
	if err != nil {
		if manifest, _ := p.tree("META-INF/manifest.xml"); manifest.First("manifest/file-entry/encryption-data") != nil {
			return nil, ErrLocked
		}
		return nil, err
	}
	body := content.First("document-content/body")
	if body == nil {
		return nil, fmt.Errorf("%w: it has no text", ErrDamaged)
	}
	styles, err := p.tree("styles.xml")
	var heads, feet []Block
	for page := range styles.At("document-styles/master-styles/*") {
		heads = append(heads, openBlocks(page.First("header"))...)
		feet = append(feet, openBlocks(page.First("footer"))...)
	}
	return slices.Concat(heads, openBlocks(body), feet), err
}

// openBlocks reads the paragraphs and tables in n.
func openBlocks(n *markup.Node) (out []Block) {
	for k := range n.At("*") {
		switch k.Name {
		case "p", "h":
			var said strings.Builder
			var boxes []Block
			openText(k, &said, &boxes)
			out = append(append(out, boxes...), Block{Text: said.String()})
		case "table":
			if k.Attr("display") != "false" {
				out = append(out, openTable(k))
			}
		case "tracked-changes", "sequence-decls", "forms", "calculation-settings", "annotation":
		default:
			out = append(out, openBlocks(k)...)
		}
	}
	return out
}

func openText(n *markup.Node, said *strings.Builder, boxes *[]Block) {
	said.WriteString(onOneLine.Replace(n.Text))
	for _, k := range n.Kids {
		switch k.Name {
		case "tab":
			said.WriteByte('\t')
		case "line-break":
			said.WriteByte('\n')
		case "s":
			said.WriteString(strings.Repeat(" ", min(max(k.Int("c"), 1), 200)))
		case "text-box":
			*boxes = append(*boxes, openBlocks(k)...)
		case "annotation", "note", "title", "desc":
		default:
			openText(k, said, boxes)
		}
		said.WriteString(onOneLine.Replace(k.Tail))
	}
}

// onOneLine makes blanks of tabs and line ends: those that count are elements.
var onOneLine = strings.NewReplacer("\n", " ", "\t", " ")

func openTable(n *markup.Node) (t Block) {
	for _, r := range within(n, "table-row", "table-header-rows|table-rows|table-row-group") {
		row, fits := openRow(r)
		repeated := max(r.Int("number-rows-repeated"), 1)
		switch {
		case r.Attr("visibility") == "collapse", fits && len(row) == 0:
		case !fits:
			return overLimit(errColumns)
		case repeated > maxRows-len(t.Rows):
			return overLimit(errRows)
		case repeated > 1 && slices.ContainsFunc(row, hasTable): // nested repetitions would multiply
			return overLimit(errNesting)
		default:
			t.Rows = append(t.Rows, slices.Repeat([]Row{row}, repeated)...)
		}
	}
	return t
}

func hasTable(c Cell) bool {
	return slices.ContainsFunc(c.Blocks, func(b Block) bool { return len(b.Rows) > 0 })
}

// openRow reads a row without the empty cells at its end. fits is false if the row has content beyond maxColumns.
func openRow(n *markup.Node) (row Row, fits bool) {
	used := 0
	for c := range n.At("table-cell") {
		cell := Cell{Blocks: openBlocks(c), Span: c.Int("number-columns-spanned")}
		if c.Attr("value-type") != "" && c.Attr("value-type") != "string" {
			for i := range cell.Blocks {
				cell.Blocks[i].Align = Right
			}
		}
		repeated := max(c.Int("number-columns-repeated"), 1)
		if repeated > maxColumns-len(row) && !Empty(cell.Blocks) {
			return nil, false
		}
		for range min(repeated, maxColumns-len(row)) {
			row = append(row, cell)
			if !Empty(cell.Blocks) {
				used = len(row)
			}
		}
	}
	return row[:used], true
}
