package page

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// maxRounding is the most that a till rounds by, in hundredths.
const maxRounding = 50

// Roundings gives an amount, and then what it comes to with each rounding that a line of the page has, whose sign may not be printed.
func (r *Page) Roundings(n int64) []int64 {
	out := []int64{n}
	for _, by := range r.RoundedBy {
		out = append(out, n-by, n+by)
	}
	return out
}

// roundings finds the amounts that are the sum of another amount and of what a
// line of the page says was rounded: where a till prints both, the rounded one
// is what was paid.
func (r *Page) roundings(all []amount) map[int64]bool {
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
			// many tills print the amount of a rounding without its sign
			if n > maxRounding && amounts[n-d] && (n-d)%5 == 0 && n%5 != 0 {
				out[n-d] = true
			}
		}
	}
	for _, d := range r.RoundedBy { // what is rounded again is not the end
		for n := range out {
			if n%5 != 0 && out[n+d] {
				delete(out, n)
			}
		}
	}
	return out
}
