package final

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

var (
	// leadingGroups and trailingGroups match the two lines of an amount that wraps at a thousands separator.
	leadingGroups  = pattern.New(`^(?:\p{Sc}|[A-Z]{3})? ?-?[1-9]\d{0,2}(?:[\p{Zs}.,'’]\d{3})*[.,'’]?$`)
	trailingGroups = pattern.New(`^\d{3}(?:[\p{Zs}.,'’]\d{3})*(?:[.,](?:\d\d|-))?(?: ?\D{1,3})?$`)
)

// checkAmountsAreWhole fails for a total whose cell has further digits directly above or below it.
func (v *invoice) checkAmountsAreWhole() []Failure {
	for _, name := range []string{grossField, dueField, netField} {
		if f := v.field(name); !isExact(f) && slices.ContainsFunc(v.rowsAt(f), func(row *layout.Row) bool {
			return v.wrapsAfter(row.Index-1, *f.Box) || v.wrapsAfter(row.Index, *f.Box)
		}) {
			return []Failure{newFailure(f, doc.WarnAmountNotPrinted, f.Value)}
		}
	}
	return nil
}

// wrapsAfter reports whether a number in the given column may begin in the row at index i, and end in the next row. Two
// numbers that each have a label are separate.
func (v *invoice) wrapsAfter(i int, column doc.Box) bool {
	if i < 0 || i+1 >= len(v.text.Rows) {
		return false
	}
	find := func(row *layout.Row, part *pattern.Pattern) int {
		return slices.IndexFunc(row.Cells, func(cell layout.Span) bool {
			return layout.InColumn(row.BoxOf(cell), column) && part.MatchString(row.TextOf(cell))
		})
	}
	upper, lower := v.text.Rows[i], v.text.Rows[i+1]
	first, second := find(upper, leadingGroups), find(lower, trailingGroups)
	return upper.Page == lower.Page && min(first, second) == 0 &&
		lower.BoxOf(lower.Cells[second])[1]-upper.BoxOf(upper.Cells[first])[3] < column.H()
}
