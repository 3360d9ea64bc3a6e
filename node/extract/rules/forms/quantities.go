package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file handles tables that list more than one kind of quantity, as delivery notes do.

// QuantityColumn is the name of the column that CheckQuantities examines.
const QuantityColumn = "quantity"

// hasQuantities reports whether the table that spec defines has the column QuantityColumn.
func hasQuantities(spec doc.FieldSpec) bool { return validate.Column(spec, QuantityColumn) >= 0 }

// quantityBonus returns what lets a header whose columns include the quantities outrank every other header. A box of
// references also has headings such as "No." and "Reference".
func quantityBonus(spec doc.FieldSpec, columns []column) int {
	if hasQuantities(spec) && hasColumn(columns, validate.Column(spec, QuantityColumn)) {
		return len(spec.Columns)
	}
	return 0
}

// isUnitOfQuantity reports whether column k of spec is the unit of its quantities. Most documents omit that column, so
// a column with an unknown heading is something else.
func isUnitOfQuantity(spec doc.FieldSpec, k int) bool {
	return spec.Columns[k].Name == "unit" && hasQuantities(spec)
}

// hasExcludingPhrase reports whether text contains a negative label of the table that spec defines, such as "to follow".
func hasExcludingPhrase(spec doc.FieldSpec, text string) bool {
	return slices.ContainsFunc(spec.Labels, func(label string) bool {
		return strings.HasPrefix(label, "!") && value.Squash(label) != "" && strings.Contains(value.Squash(text), value.Squash(label))
	})
}

// mapOnlyQuantity maps QuantityColumn to a column such as "Qty ordered" despite its negative label, if no other heading
// names a quantity. The page never confirms such a column.
func mapOnlyQuantity(spec doc.FieldSpec, columns []column) {
	k := validate.Column(spec, QuantityColumn)
	namesQuantity := func(c column) bool {
		return slices.ContainsFunc(strings.Fields(c.Heading()), func(word string) bool {
			return slices.Contains(spec.Columns[k].Labels, value.Squash(word))
		})
	}
	if k < 0 || hasColumn(columns, k) || count(columns, namesQuantity) != 1 {
		return
	}
	if c := &columns[slices.IndexFunc(columns, namesQuantity)]; c.spec < 0 && !hasExcludingPhrase(spec, c.Heading()) {
		c.spec = k
	}
}

// CheckQuantities examines the column QuantityColumn of f, the extracted table that spec defines.
//
// isConfirmed is true if the page leaves no doubt: every row has a quantity below a known heading, no other column may
// hold the quantities, no figure below that heading was left unread, and no remark mentions missing goods. hasRival is
// true if an unknown column has the same numbers in most rows, but not in all.
func (r Reader) CheckQuantities(spec doc.FieldSpec, f doc.Field) (isConfirmed, hasRival bool) {
	k := validate.Column(spec, QuantityColumn)
	if k < 0 {
		return false, false
	}
	reader := r.readByHeadings(spec, nil)
	isConfirmed = len(reader.tables) > 0 && f.Confidence >= validate.CellSure && reader.lost.count == 0
	for _, t := range reader.tables {
		c := slices.IndexFunc(t.columns, func(c column) bool { return c.spec == k })
		if c < 0 {
			return false, hasRival
		}
		isClear, isRivalled := t.compareColumns(spec, c)
		isClear = isClear && !r.hasDetachedRow(t.source)
		isConfirmed, hasRival = isConfirmed && isClear, hasRival || isRivalled
	}
	isComplete := len(reader.rows) == len(f.Rows) && !slices.ContainsFunc(f.Rows, func(row []doc.Field) bool {
		cell := validate.Cell(row, QuantityColumn)
		return cell == nil || cell.Value == "" || len(row) < 2
	})
	return isConfirmed && isComplete && !reader.hasUnreadQuantity(k), hasRival
}

// hasDetachedRow reports whether an unusual gap separates a row without a position or code from the entry above it. Such
// a row may describe the shipment, as "Gross weight | 12 | kg" does.
func (r Reader) hasDetachedRow(t *structure.Table) bool {
	widest := 0 // of the gaps so far
	for i := 1; i < len(t.Rows); i++ {
		above, row := t.Rows[i-1], t.Rows[i]
		if above.Page != row.Page || row.Kind != structure.RowData {
			continue
		}
		gap := row.Box[1] - above.Box[3]
		isApart := above.Kind == structure.RowData && gap > widest+r.Page.Layout.Heights[row.Page]
		if isApart && !t.Stated && !value.HasDigit(row.Cells[0].Text) {
			return true
		}
		widest = max(widest, gap)
	}
	return false
}

// compareColumns compares the figures in the column c of t with those in the columns that the type does not define.
// isClear is true if the heading of c is a label, and every other column of figures has a negative label.
func (t mappedTable) compareColumns(spec doc.FieldSpec, c int) (isClear, hasRival bool) {
	labels := spec.Columns[t.columns[c].spec].Labels
	isLabel := func(heading string) bool {
		return slices.ContainsFunc(labels, func(label string) bool {
			return !strings.HasPrefix(label, "!") && value.Squash(label) == value.Squash(heading)
		})
	}
	figures := func(cell structure.TableCell) int { return count(strings.Fields(cell.Value()), grid.IsFigure) }
	rows := slices.DeleteFunc(slices.Clone(t.body), func(row structure.Row) bool { return row.Kind != structure.RowData })
	isClear = isLabel(t.columns[c].Heading()) &&
		!slices.ContainsFunc(rows, func(row structure.Row) bool { return figures(row.Cells[c]) != 1 })
	for k, other := range t.columns {
		if other.spec >= 0 || other.isExcluded {
			continue
		}
		same := count(rows, func(row structure.Row) bool { return row.Cells[k].Value() == row.Cells[c].Value() })
		hasFigures := slices.ContainsFunc(rows, func(row structure.Row) bool { return grid.IsFigure(row.Cells[k].Value()) })
		isClear = isClear && (!hasFigures || same == len(rows))
		hasRival = hasRival || same < len(rows) && 2*same >= len(rows) && !isLabel(other.Heading())
	}
	return isClear, hasRival
}

// hasUnreadQuantity reports whether, below the first header, a remark has a negative label of the table, or an unread
// figure stands in the defined column k. Totals and a separate table of goods to follow do not count.
func (r *tableReader) hasUnreadQuantity(k int) bool {
	text, boxes := r.Page.Layout, map[int][]doc.Box{}
	var extent doc.Box // of the column
	for _, t := range r.tables {
		c := slices.IndexFunc(t.columns, func(c column) bool { return c.spec == k })
		for _, row := range t.source.Rows {
			if row.Kind == structure.RowData || row.Kind == structure.RowHeader {
				extent, boxes[row.Page] = extent.Union(row.Cells[c].Box), append(boxes[row.Page], row.Cells[c].Box)
			}
		}
	}
	finder, first := grid.NewFinder(text, r.Page.Hints, r.spec.Columns), r.tables[0].source.Rows[0]
	isToFollow := false
	for _, row := range text.Rows {
		isTotal := func(cell layout.Span) bool { return qualifiedTotal.MatchString(row.TextOf(cell)) }
		isUnread := func(cell layout.Span) bool {
			t := row.Tokens[cell.From]
			return grid.IsFigure(t.Text) && layout.InColumn(t.Box, extent) &&
				!slices.ContainsFunc(boxes[row.Page], t.Box.Overlaps)
		}
		switch {
		case row.Page < first.Page || row.Page == first.Page && row.Box[1] < first.Box[3]:
		case hasExcludingPhrase(r.spec, row.Text) && !finder.NamesSeveralColumns(row):
			isToFollow = len(row.Cells) == 1 && !value.HasDigit(row.Text) &&
				slices.ContainsFunc(text.Below(row, 1), finder.NamesSeveralColumns)
			if !isToFollow {
				return true
			}
		case !isToFollow && slices.ContainsFunc(row.Cells, isUnread) && !slices.ContainsFunc(row.Cells, isTotal):
			return true
		}
	}
	return false
}
