package page

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// maxRounding is the largest rounding on a till receipt, in hundredths.
const maxRounding = 50

// Roundings returns amount, in hundredths, followed by amount minus and plus each cash rounding printed on the
// document. Both are returned because a rounding may be printed without its sign.
func (r *Page) Roundings(amount int64) []int64 {
	out := []int64{amount}
	for _, rounding := range r.RoundedBy {
		out = append(out, amount-rounding, amount+rounding)
	}
	return out
}

// findRoundedAmounts returns the amounts that equal another amount plus a printed rounding, and sets r.RoundedBy.
// If a receipt prints both amounts, the rounded one was paid.
func (r *Page) findRoundedAmounts(all []printedAmount) map[int64]bool {
	out := map[int64]bool{}
	amounts := map[int64]bool{}
	for _, a := range all {
		amounts[a.n] = true
		rw := r.Layout.Rows[a.row]
		if a.n != 0 && value.Abs(a.n) <= maxRounding && !slices.Contains(r.RoundedBy, a.n) && locale.Has("rounding", rw.Text+"\t"+r.Layout.TextOver(rw, rw.CellOf(a.at))) {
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
