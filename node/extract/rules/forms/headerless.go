package forms

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// minHeaderlessRows is the minimum number of similar rows in a table without a header. Two rows can match by
// chance.
const minHeaderlessRows = 3

// readWithoutHeadings reads the longest of tables in which most rows have the types of the defined columns, in order.
func (r *tableReader) readWithoutHeadings(tables []*structure.Table) {
	fits := func(row *layout.Row) bool {
		_, ok := r.matchColumns(r.spec, row)
		return ok && !r.hasFieldLabel(row)
	}
	var best []*layout.Row
	for _, t := range tables {
		var lines []*layout.Row
		var lost, skipped Omissions
		for _, row := range t.Rows {
			printed := row.Printed(r.Page.Layout)
			switch i := slices.IndexFunc(printed, fits); {
			case i >= 0 && row.Kind != structure.RowTotal:
				lines = append(lines, printed[i])
			case row.Kind == structure.RowHeader:
			case row.Kind == structure.RowData && !slices.ContainsFunc(printed, r.hasFieldLabel):
				lost.Add(r.Page.PageNumber(row.Page), row.Text())
			default:
				skipped.Add(r.Page.PageNumber(row.Page), row.Text())
			}
		}
		if len(lines) >= minHeaderlessRows && len(lines) > max(len(best), lost.count) {
			best, r.lost, r.skipped = lines, lost, skipped
		}
	}
	r.rows = r.readByTypes(r.spec, best)
}

func (r Reader) hasFieldLabel(row *layout.Row) bool { return len(r.Page.LabelsOnRow(row)) > 0 }

// readByTypes returns the cells of lines, whose columns are guessed by matchColumns.
func (r Reader) readByTypes(spec doc.FieldSpec, lines []*layout.Row) (rows [][]doc.Field) {
	x := page.IndexFields(spec.Columns)
	for _, row := range lines {
		columns, _ := r.matchColumns(spec, row)
		var cells []doc.Field
		for c, k := range columns {
			at := row.Cells[c]
			if n, word := leadingValue(spec, x, line{row, at}, k); n >= 0 && !slices.Contains(columns, n) {
				if own := r.parseCell(spec.Columns[n], "", lineOf(row, word, word+1)); own != nil {
					if cells = append(cells, own...); word+1 < at.To {
						at.From = word + 1
					}
				}
			}
			cells = append(cells, r.parseCell(spec.Columns[k], "", line{row, at})...)
		}
		for i := range cells {
			cells[i].Confidence = validate.CellDerived
			recordGuess(spec.Columns[validate.Column(spec, cells[i].Name)], &cells[i])
		}
		rows = append(rows, validate.SortCells(spec, cells))
	}
	return rows
}

// leadingValue detects a text cell of a table that starts with the value of a different column. Examples are the
// number in "Bill No. 3 Concrete works" and the quantity in "2 Large Fry". l is the cell's text, and textColumn is
// the index of the cell's column in spec.Columns. It returns the index of the other column and the value's token
// index, or -1 and 0 if there is no such value.
func leadingValue(spec doc.FieldSpec, labels *page.LabelIndex, l line, textColumn int) (column, word int) {
	if !isTextType(spec.Columns[textColumn].Type) || l.at.To-l.at.From < 2 {
		return -1, 0
	}
	for _, m := range labels.InCells(l.row) {
		if m.At.From == l.at.From && m.At.To < l.at.To && m.Field != textColumn {
			return m.Field, m.At.To
		}
	}
	if d, letters := value.Counts(l.row.Tokens[l.at.From].Text); textColumn > 0 && spec.Columns[textColumn-1].Type == doc.Number && letters == 0 && d > 0 && d <= maxQuantityDigits {
		return textColumn - 1, l.at.From
	}
	return -1, 0
}

const maxQuantityDigits = 3 // digits of a quantity

// maxUnitLetters is the maximum length of a unit after a number: "12 Stück".
const maxUnitLetters = 5

// matchColumns assigns each cell of row to a table column by its data type. It returns one index into spec.Columns
// per cell. Cells are matched from right to left, because amounts come last. The bool is false unless every cell
// fits a column and the row has both text and figures.
func (r Reader) matchColumns(spec doc.FieldSpec, row *layout.Row) ([]int, bool) {
	if len(row.Cells) < 2 || len(row.Cells) > len(spec.Columns) {
		return nil, false
	}
	out := make([]int, len(row.Cells))
	next, figures, words := len(spec.Columns)-1, false, false
	for c := len(row.Cells) - 1; c >= 0; c-- {
		text := row.TextOf(row.Cells[c])
		for next >= 0 && !r.fitsColumnType(spec.Columns[next].Type, text) {
			next--
		}
		if next < 0 {
			return nil, false
		}
		isWords := isTextType(spec.Columns[next].Type)
		figures, words = figures || !isWords, words || isWords
		out[c] = next
		next--
	}
	return out, figures && words
}

// fitsColumnType reports whether text is valid in a column of type t: words for a text column, and otherwise a
// parsable value with digits.
func (r Reader) fitsColumnType(t doc.FieldType, text string) bool {
	if isTextType(t) {
		return value.HasLetters(text, 2)
	}
	if t == doc.Number && value.HasLetters(text, maxUnitLetters+1) {
		return false // "1 Cheeseburger" is not a quantity
	}
	v, ok := value.Canonical(t, text, r.Page.Hints)
	return ok && v != "" && value.HasDigit(text)
}
