package page

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxRounding is the largest rounding, in hundredths: up or down to a whole currency unit.
const maxRounding = 99

// IsRounding reports whether rounded differs from exact only by rounding. Either the difference is printed on a
// rounding line, or totals in the document's currency are customarily rounded in this way. Both amounts are in
// hundredths.
func (r *Page) IsRounding(exact, rounded int64) bool {
	off := value.Abs(exact - rounded)
	if off == 0 || off > maxRounding {
		return false
	}
	step := locale.RoundingStep(r.Hints.Currency)
	return slices.Contains(r.RoundedBy, off) || slices.Contains(r.RoundedBy, -off) || off < step && rounded%step == 0
}

// Roundings returns the values that amount could have after cash rounding. The first element is amount itself. For
// each rounding printed on the document, amount minus and amount plus that rounding follow, because a rounding may
// be printed without its sign. All values are in hundredths.
func (r *Page) Roundings(amount int64) []int64 {
	out := []int64{amount}
	for _, rounding := range r.RoundedBy {
		out = append(out, amount-rounding, amount+rounding)
	}
	return out
}

// findRoundedAmounts returns the set of amounts that result from cash rounding, in hundredths. Such an amount
// equals another amount in all plus a rounding printed on the document. If a receipt prints both amounts, the
// rounded one was paid. It also stores the roundings in r.RoundedBy.
func (r *Page) findRoundedAmounts(all []printedAmount) map[int64]bool {
	out := map[int64]bool{}
	amounts := map[int64]bool{}
	for _, a := range all {
		amounts[a.n] = true
		rw := r.Layout.Rows[a.row]
		if a.n != 0 && value.Abs(a.n) <= maxRounding && !slices.Contains(r.RoundedBy, a.n) && locale.Has("rounding", rw.Text+"\t"+r.Layout.TextAbove(rw, rw.CellOf(a.at))) {
			r.RoundedBy = append(r.RoundedBy, a.n)
		}
	}
	for _, d := range r.RoundedBy {
		for n := range amounts {
			if n > maxRounding && amounts[n+d] {
				out[n+d] = true
			}
			// Many tills print a rounding without its sign.
			if n > maxRounding && amounts[n-d] && (n-d)%5 == 0 && n%5 != 0 {
				out[n-d] = true
			}
		}
	}
	for _, d := range r.RoundedBy { // drop amounts that are rounded again
		for n := range out {
			if n%5 != 0 && out[n+d] {
				delete(out, n)
			}
		}
	}
	return out
}
