package office

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// appendTable appends the table n to out. A sheet is preceded by its name.
func (o *odfReader) appendTable(out []Block, n *markup.Node, in odfContext) []Block {
	isSheet := o.isSpreadsheet && !in.inCell
	if o.isHiddenTable(n) {
		o.HiddenSheets = append(o.HiddenSheets, n.Attr("name"))
		return out
	}
	outer := o.ground
	o.ground = cmp.Or(o.styles.resolve("table", n.Attr("style-name"), 0).format.ground, in.format.ground, outer)
	t := o.convertTable(n)
	o.ground = outer
	if isSheet && t.exceeded != nil {
		t.exceeded = t.exceeded.inSheet(n.Attr("name"))
	}
	if isSheet && len(t.Rows) > 0 {
		out = append(out, pageBreak(), sheetHeading(n.Attr("name")))
	}
	var separator []Block
	for _, form := range splitForms(t) {
		out, separator = append(append(out, separator...), form), []Block{pageBreak()}
	}
	return o.appendBlocks(out, n.First("shapes"), odfContext{inCell: true})
}

// isHiddenTable reports whether the table or sheet n is not displayed.
func (o *odfReader) isHiddenTable(n *markup.Node) bool {
	return n.Attr("display") == "false" || o.styles.resolve("table", n.Attr("style-name"), 0).format.hidden
}

// odfColumns is a range of columns with the same properties.
type odfColumns struct {
	end    int // the 0-based column after the range
	hidden bool
	style  string // of cells that name no style
}

// listODFColumns returns the columns of the table n.
func listODFColumns(n *markup.Node) (columns []odfColumns) {
	end := 0
	for _, c := range childrenNamed(n, "table-column", "table-header-columns|table-columns|table-column-group") {
		end += repeatCount(c, "number-columns-repeated")
		columns = append(columns, odfColumns{end, isCollapsed(c), c.Attr("default-cell-style-name")})
	}
	return columns
}

// findODFColumn returns the range that has the 0-based column, or the zero value.
func findODFColumn(columns []odfColumns, column int) odfColumns {
	if i, _ := slices.BinarySearchFunc(columns, column+1, func(c odfColumns, end int) int { return c.end - end }); i < len(columns) {
		return columns[i]
	}
	return odfColumns{}
}

// repeatCount returns the named attribute of n as a number of repetitions.
func repeatCount(n *markup.Node, name string) int { return min(max(n.Int(name), 1), 1<<24) }

// isCollapsed reports whether the row or column n is hidden or filtered out.
func isCollapsed(n *markup.Node) bool {
	return n.Attr("visibility") == "collapse" || n.Attr("visibility") == "filter"
}

// convertTable converts an OpenDocument table to a table block. If the table is too large, it returns a placeholder
// block that makes Pages fail.
func (o *odfReader) convertTable(n *markup.Node) (t Block) {
	columns, number, headers := listODFColumns(n), 0, len(n.All("table-header-rows/table-row"))
	for _, r := range childrenNamed(n, "table-row", "table-header-rows|table-rows|table-row-group") {
		repeated := repeatCount(r, "number-rows-repeated")
		if o.isSpreadsheet && o.styles.resolve("table-row", r.Attr("style-name"), 0).breakBefore == "page" {
			t.breaksAfter = append(t.breaksAfter, number-1)
		}
		if number += repeated; isCollapsed(r) {
			o.countHidden(r)
			continue
		}
		switch row, fits := o.convertRow(r, number, columns); {
		case fits && len(row) == 0:
		case !fits:
			return overLimit(errColumns)
		case repeated > maxRows-len(t.Rows):
			return overLimit(errRows)
		case repeated > 1 && slices.ContainsFunc(row, hasNestedTable): // nested repetitions would multiply
			return overLimit(errRepeated)
		case o.repeated.add(repeated * (1 + len(row)) * elementSize):
			for i := range repeated {
				t.Rows, t.rowNumbers = append(t.Rows, row), append(t.rowNumbers, number-repeated+i)
			}
			if number <= headers {
				t.HeaderRows = len(t.Rows)
			}
		}
	}
	return t
}

func hasNestedTable(c Cell) bool {
	return slices.ContainsFunc(c.Blocks, func(b Block) bool { return len(b.Rows) > 0 })
}

// convertRow converts an OpenDocument table row, dropping hidden columns and trailing empty cells. fits is false if the
// row has content beyond maxColumns. number counts the rows from 1.
func (o *odfReader) convertRow(n *markup.Node, number int, columns []odfColumns) (row Row, fits bool) {
	propertiesOf := func(column int) odfColumns { return findODFColumn(columns, column) }
	ground := o.styles.resolve("table-row", n.Attr("style-name"), 0).format.ground
	used, next, spannedTo := 0, 0, 0
	for c := range n.At("table-cell|covered-table-cell") {
		from, cell := next, Cell{}
		if next += repeatCount(c, "number-columns-repeated"); c.Name == "table-cell" {
			cell = o.convertCell(c, propertiesOf(from).style, ground)
		}
		filled := !Empty(cell.Blocks)
		if c.HasAttr("formula") && !filled && c.First("p") == nil && !c.HasAttr("string-value") && !propertiesOf(from).hidden {
			o.addUncalculated(cellPosition{number, from})
		}
		if filled && next > maxColumns && (next-from > maxColumns || !propertiesOf(next-1).hidden) {
			return nil, false
		}
		for column := from; column < next && (filled || column < maxColumns); column++ {
			switch hidden := propertiesOf(column).hidden; {
			case c.Name != "table-cell" && column < spannedTo:
				if hidden {
					row[len(row)-1].Span--
					row[len(row)-1].mergedColumns--
				}
			case hidden:
				o.HiddenWords += countWords(cell.Blocks)
			default:
				if row, spannedTo = append(row, cell), column+cell.Span; filled {
					used = len(row)
				}
			}
		}
	}
	return slices.Clone(row[:used]), true // the clone releases the trailing cells
}

// convertCell converts the table cell n. style is the name of its column's default style, and ground is its row's
// background.
func (o *odfReader) convertCell(n *markup.Node, style string, ground colour.Colour) Cell {
	in := odfContext{inCell: true, format: o.styles.resolve("table-cell", cmp.Or(n.Attr("style-name"), style), 0).format}
	in.format.ground = cmp.Or(in.format.ground, ground)
	span := repeatCount(n, "number-columns-spanned")
	cell := Cell{Blocks: o.appendBlocks(nil, n, in), Span: span, mergedColumns: span, mergedRows: n.Int("number-rows-spanned")}
	if n.Attr("value-type") != "" && n.Attr("value-type") != "string" {
		if x, err := strconv.ParseFloat(n.Attr("value"), 64); err == nil && o.isSpreadsheet {
			if n.First("p") == nil && x != 0 { // some programs store no displayed text
				cell.Blocks = append(cell.Blocks, Block{Kind: doc.BlockParagraph, Text: formatODFValue(n, x)})
			}
			if len(cell.Blocks) == 1 {
				cell.Blocks[0].setNumber(x)
			}
		}
		for i := range cell.Blocks {
			cell.Blocks[i].Align = Right
		}
	}
	return cell
}

// negativeMark matches a sign, a bracket or an abbreviation for debit or credit.
var negativeMark = regexp.MustCompile(`[\p{Pd}−(<▲△▼]|(?:\b|\d)(?:[CD][Rr]?|[SH])\.?\s*$`)

// setNumber records that b displays x, the number of its cell, and writes that number as for an Excel cell.
func (b *Block) setNumber(x float64) {
	style, end := b.styleFrom(0)
	if end < len(b.Text) {
		return
	}
	b.number, b.Text = findNumber(b.Text, x)
	if strings.HasPrefix(b.number, "-") && !negativeMark.MatchString(b.Text) { // only a colour shows the sign
		b.Text = "-" + strings.TrimSpace(b.Text)
	}
	if style != 0 {
		b.styles = []styledRange{{0, len(b.Text), style}}
	}
}

// formatODFValue returns x, the number of the table cell n, in the default format of its type.
func formatODFValue(n *markup.Node, x float64) string {
	if n.Attr("value-type") == "percentage" {
		return formatGeneral(100*x) + "%"
	}
	return strings.TrimSpace(formatGeneral(x) + " " + n.Attr("currency"))
}
