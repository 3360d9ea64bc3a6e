package forms

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// column is a printed table column, and the column of the document type that it maps to.
type column struct {
	structure.Column
	spec  int          // index in the type's columns, or -1
	unit  string       // unit named in the heading
	hints *value.Hints // nil if those of the page apply

	isExcluded bool // the heading is a negative label
	isGuessed  bool // mapped because it was left over, and not by its heading
}

// newColumn returns the printed column, not yet mapped.
func newColumn(printed structure.Column) column {
	c := column{Column: printed, spec: -1}
	for _, text := range c.Headings {
		c.unit = cmp.Or(c.unit, value.UnitFromLabel(text))
	}
	return c
}

// countMapped returns how many of columns are mapped to a column of the document type.
func countMapped(columns []column) int {
	return count(columns, func(c column) bool { return c.spec >= 0 })
}

// hasColumn reports whether one of columns is mapped to the column at specIndex of the table's definition.
func hasColumn(columns []column, specIndex int) bool {
	return slices.ContainsFunc(columns, func(c column) bool { return c.spec == specIndex })
}

const maxRowChars = 400 // a row with more characters is running text

// startsWithTotalWord reports whether the first cell of row is just a word for "total" or "subtotal".
func startsWithTotalWord(row *layout.Row) bool {
	return locale.Is("sums", row.TextOf(row.Cells[0])) || locale.Is("subtotals", row.TextOf(row.Cells[0]))
}

// qualifiedTotal matches a cell such as "Total materials". An item's name can start in the same way, but an item's
// row has all its cells.
var qualifiedTotal = locale.NewPattern(`(?i)^\W*(?:{sums}|{subtotals})\b[^0-9]{0,30}$`)

func isTextType(t doc.FieldType) bool { return t == doc.Text || t == doc.Name || t == doc.Address }

func holdsFigures(column doc.FieldSpec) bool {
	return column.Type == doc.Money || column.Type == doc.Number || column.Type == doc.Percent
}

// cellsUnder returns the cells of row that overlap box horizontally.
func cellsUnder(row *layout.Row, box doc.Box) []layout.Span {
	return slices.DeleteFunc(slices.Clone(row.Cells), func(c layout.Span) bool { return !layout.InColumn(row.BoxOf(c), box) })
}

// count returns the number of elements of list for which match returns true.
func count[T any](list []T, match func(T) bool) (n int) {
	for _, x := range list {
		if match(x) {
			n++
		}
	}
	return n
}

// parseCell parses the text in parts as one table cell of the column col. unit is the default for a number without
// one. It returns a slice with that cell, or nil if the text is not a valid value.
func (r Reader) parseCell(col doc.FieldSpec, unit string, parts ...line) []doc.Field {
	c, l := candidateFromLines(col.Type, parts...), parts[0]
	if hasCheckbox(l.row, l.at) {
		c.Raw = tickedText(l)
	}
	f, ok := r.parseCandidate(col, unit, c, r.Page.Hints)
	if !ok && col.Type == doc.YesNo && isCheckbox(l.row, l.at.From) {
		c.Value = yesOrNo(isChecked(l.row, l.at.From))
		f, ok = r.Page.NewCell(col, c, validate.CellSure, "table"), true
	}
	if !ok {
		return nil
	}
	return []doc.Field{f}
}

// containsValue reports whether text has a value of type t that is not part of a word, a code or a date.
func (r Reader) containsValue(t doc.FieldType, text string) bool {
	return len(value.Find(t, text, r.Page.Hints)) > 0
}
