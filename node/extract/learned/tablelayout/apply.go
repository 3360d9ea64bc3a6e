package tablelayout

import (
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Apply returns the table with the corrections of l, and whether any of them changed it. The rows' sum limits the
// corrections: rows are not removed from a table that only adds up with them.
func (r *Reader) Apply(l *Lesson, extracted doc.Field) (doc.Field, bool) {
	all, g := r.collectRows(l, extracted.Rows)
	rows, _ := r.collectRows(&Lesson{Columns: l.Columns}, extracted.Rows)
	corrected := g.correctColumns(l, all)
	variants := [][][]doc.Field{
		cellsOf(r.applyRowActions(l, corrected, allKeys)),
		cellsOf(r.applyRowActions(l, corrected, shapeKey)),
		cellsOf(corrected),
		cellsOf(g.correctColumns(l, rows)),
	}
	if l.AddsUp {
		variants = append(variants, extracted.Rows)
	}
	best := variants[max(slices.IndexFunc(variants, r.addsUp), 0)]
	isUnchanged := slices.EqualFunc(best, extracted.Rows, func(a, b []doc.Field) bool {
		return slices.EqualFunc(a, b, func(x, y doc.Field) bool { return x.Name == y.Name && x.Value == y.Value })
	})
	if table, ok := validate.Table(r.spec, best, method, validate.CellSure); ok && !isUnchanged {
		return table, true
	}
	return extracted, false
}

// correctColumns returns rows with the columns that l reassigns or clears.
func (g *grid) correctColumns(l *Lesson, rows []placedRow) []placedRow {
	out := slices.Clone(rows)
	for i, row := range rows {
		if row.anchor < 0 {
			continue
		}
		cells := slices.DeleteFunc(slices.Clone(row.cells), func(cell doc.Field) bool {
			return slices.Contains(l.Cleared, cell.Name) || slices.Contains(l.Reassigned, cell.Name)
		})
		for _, name := range l.Reassigned {
			if k := g.index(name); k >= 0 && validate.Column(g.r.spec, name) >= 0 {
				if cell := g.read(row.anchor, k, g.r.specOf(name)); cell.Value != "" {
					cells = append(cells, cell)
				}
			}
		}
		if cells = withoutStaleFigures(row.cells, cells); len(cells) > 0 {
			out[i].cells = validate.SortCells(g.r.spec, cells)
		}
	}
	return out
}

// withoutStaleFigures removes a derived quantity or unit price from row if a figure has changed since before.
func withoutStaleFigures(before, row []doc.Field) []doc.Field {
	figures := []string{"quantity", "unit_price", "line_total"}
	isChanged := slices.ContainsFunc(figures, func(name string) bool {
		old, now := validate.Cell(before, name), validate.Cell(row, name)
		return old != nil && now != nil && !isSame(doc.Number, old.Value, now.Value)
	})
	return slices.DeleteFunc(row, func(cell doc.Field) bool { return isChanged && !isPrinted(cell) && slices.Contains(figures, cell.Name) })
}

// applyRowActions returns rows without those that l drops or merges into others. Only the first n keys of a row count.
func (r *Reader) applyRowActions(l *Lesson, rows []placedRow, n int) (out []placedRow) {
	var above []placedRow // rows that join the next one
	for _, row := range rows {
		a := keep
		if k := slices.IndexFunc(row.keys[:n], func(key string) bool { return l.Rows[key] != "" && l.Rows[key] != keep }); k >= 0 {
			a = l.Rows[row.keys[k]]
		}
		switch {
		case a == drop:
		case a == joinNext:
			above = append(above, row)
		case a == joinPrevious && len(out) > 0:
			last := &out[len(out)-1]
			last.cells = r.merge(last.cells, row.cells, false, l.AddsAmounts)
		default:
			for _, part := range slices.Backward(above) {
				row.cells = r.merge(row.cells, part.cells, true, l.AddsAmounts)
			}
			out, above = append(out, row), nil
		}
	}
	return append(out, above...)
}

// merge returns row with the cells of part, which is printed above or below it. Texts are joined, and amounts are added if
// addsAmounts is set. Otherwise the cells of row win.
func (r *Reader) merge(row, part []doc.Field, isAbove, addsAmounts bool) []doc.Field {
	row = slices.Clone(row)
	for _, cell := range part {
		own := validate.Cell(row, cell.Name)
		switch {
		case !isPrinted(cell):
		case own == nil:
			row = append(row, cell)
		case isText(cell.Type) && !isUnit(r.specOf(cell.Name)):
			first, second := *own, cell
			if isAbove {
				first, second = cell, *own
			}
			own.Value, own.Raw = first.Value+" "+second.Value, first.Raw+" "+second.Raw
			if own.Page == cell.Page && own.Box != nil && cell.Box != nil {
				own.Box = new(own.Box.Union(*cell.Box))
			}
		case cell.Type == doc.Money && addsAmounts:
			a, okA := new(big.Rat).SetString(own.Value)
			b, okB := new(big.Rat).SetString(cell.Value)
			if _, decimals, _ := strings.Cut(own.Value, "."); okA && okB {
				own.Value, own.Method, own.Confidence = a.Add(a, b).FloatString(len(decimals)), page.Derived, validate.CellDerived
			}
		}
	}
	return validate.SortCells(r.spec, row)
}

// amountColumn returns the name of the table's last column of amounts, or "".
func (r *Reader) amountColumn() string {
	for _, c := range slices.Backward(r.spec.Columns) {
		if c.Type == doc.Money {
			return c.Name
		}
	}
	return ""
}

// addsUp reports whether the amounts of rows add up to an amount that is labelled as a total.
func (r *Reader) addsUp(rows [][]doc.Field) bool {
	name, sum := r.amountColumn(), int64(0)
	for _, row := range rows {
		if cell := validate.Cell(row, name); cell != nil {
			amount, _ := value.Minor(cell.Value)
			sum += amount
		}
	}
	return sum != 0 && r.page.LabelledAmounts()[sum]
}
