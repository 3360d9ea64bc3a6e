package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/grid"
	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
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

// isExcludingTitle reports whether row is a short title with a negative label, so that the rows below it do not belong
// to the table that spec defines. A title begins at the left edge of the table t, unlike a remark about an entry.
func (r Reader) isExcludingTitle(spec doc.FieldSpec, t table, row *layout.Row) bool {
	const maxTitleWords = 10
	return len(row.Cells) == 1 && len(row.Tokens) <= maxTitleWords && !value.HasDigit(row.Text) && hasExcludingPhrase(spec, row.Text) &&
		len(t.columns) > 0 && row.Box[0] < t.columns[0].Box[2]
}

// isExcluded reports whether the header t, which begins at the row i, has an excluding title above it.
func (r Reader) isExcluded(spec doc.FieldSpec, t table, i int) bool {
	rows := r.Page.Layout.Rows
	return i > 0 && rows[i-1].Page == rows[i].Page && r.isExcludingTitle(spec, t, rows[i-1])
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
	read := 0
	_, headers := r.readTables(spec)
	isConfirmed = len(headers) > 0 && f.Confidence >= validate.CellSure
	for i, t := range headers {
		c := slices.IndexFunc(t.columns, func(c column) bool { return c.spec == k })
		if c < 0 {
			return false, hasRival
		}
		end := len(r.Page.Layout.Rows)
		if i+1 < len(headers) {
			end = headers[i+1].Last
		}
		lines := r.linesWithFigure(spec, t, c, r.Page.Layout.Rows[t.Last+1:end])
		isClear, isRivalled := t.compareColumns(spec, c, lines)
		read, isConfirmed, hasRival = read+len(lines), isConfirmed && isClear, hasRival || isRivalled
	}
	isComplete := read == len(f.Rows) && !slices.ContainsFunc(f.Rows, func(row []doc.Field) bool {
		cell := validate.Cell(row, QuantityColumn)
		return cell == nil || cell.Value == "" || len(row) < 2
	})
	return isConfirmed && isComplete && !r.hasRemark(spec, headers), hasRival
}

// linesWithFigure returns the rows that have a figure in the column c of t, apart from totals and up to an excluding title.
func (r Reader) linesWithFigure(spec doc.FieldSpec, t table, c int, rows []*layout.Row) (out []grid.Line) {
	for _, row := range rows {
		if r.isExcludingTitle(spec, t, row) {
			break
		}
		line := t.Split(row)
		isTotal := slices.ContainsFunc(row.Cells, func(cell layout.Span) bool { return qualifiedTotal.MatchString(row.TextOf(cell)) })
		if pieces := line.Cells[c]; len(pieces) > 0 && !isTotal && grid.IsFigure(row.Tokens[pieces[0].At.From].Text) &&
			(row.CellOf(pieces[0].At.From).From == pieces[0].At.From || t.IsSpacedEntry(row)) {
			out = append(out, line)
		}
	}
	return out
}

// compareColumns compares the figures in the column c of lines with those in the columns that the type does not define.
// isClear is true if the heading of c is a label, and every other column of figures has a negative label.
func (t table) compareColumns(spec doc.FieldSpec, c int, lines []grid.Line) (isClear, hasRival bool) {
	isClear = slices.ContainsFunc(spec.Columns[t.columns[c].spec].Labels, func(label string) bool {
		return !strings.HasPrefix(label, "!") && value.Squash(label) == value.Squash(t.columns[c].Heading())
	})
	for k, other := range t.columns {
		if other.spec >= 0 || other.Excluded {
			continue
		}
		same := count(lines, func(l grid.Line) bool { return len(l.Cells[k]) > 0 && l.Cells[k][0].Text == l.Cells[c][0].Text })
		hasFigures := slices.ContainsFunc(lines, func(l grid.Line) bool { return len(l.Cells[k]) > 0 && grid.IsFigure(l.Cells[k][0].Text) })
		isClear = isClear && (!hasFigures || same == len(lines))
		hasRival = hasRival || same < len(lines) && 2*same >= len(lines) && other.Names[QuantityColumn] == 0
	}
	return isClear && !slices.ContainsFunc(lines, func(l grid.Line) bool { return len(l.Cells[c]) > 1 }), hasRival
}

// hasRemark reports whether a negative label of the table occurs below its first header, other than in a header or as
// the title of another table.
func (r Reader) hasRemark(spec doc.FieldSpec, headers []table) bool {
	finder, rows := grid.NewFinder(r.Page.Layout, r.Page.Hints, spec.Columns), r.Page.Layout.Rows
	return slices.ContainsFunc(rows[headers[0].Last+1:], func(row *layout.Row) bool {
		isTitle := row.Index+1 < len(rows) && r.isExcludingTitle(spec, headers[0], row) && finder.NamesSeveralColumns(rows[row.Index+1])
		return hasExcludingPhrase(spec, row.Text) && !isTitle && !finder.NamesSeveralColumns(row)
	})
}
