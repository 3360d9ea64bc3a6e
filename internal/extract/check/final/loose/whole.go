package loose

import (
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

// isMoney reports whether a, a whole number without a currency, is an amount rather than a count or a reference: it has
// thousands separators, continues the column of the total, or is the subject of a deduction.
func (f *finder) isMoney(a *amount) bool {
	next, _, _ := strings.Cut(strings.TrimSpace(a.after), " ")
	if value.IsUnit(strings.TrimRight(next, ".,;")) {
		return false
	}
	if a.isGrouped {
		return true
	}
	if total := f.WholeTotal; a.before+a.after == "" || a.isNegative && a.words == 0 {
		below := a.box[1] - total.Box[1]
		if a.page == total.Page && below > 0 && below <= 2*maxRowGap*total.Box.H() && layout.InColumn(a.box, total.Box) {
			return true
		}
	}
	const maxDay = 31
	text := f.describe(a)
	return a.value > maxDay*unit && a.value <= f.Due && (MentionsDeduction(text) || statesPayment(text) || f.hasRemainder(a))
}
