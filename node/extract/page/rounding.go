package page

import (
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

var roundingWord = locale.NewPattern(`(?i){rounding}`)

// maxRounding is the most that a till rounds by, in hundredths.
const maxRounding = 50

// roundings finds the amounts that are the sum of another amount and of what a
// line of the page says was rounded: where a till prints both, the rounded one
// is what was paid.
func (r *Page) roundings() map[int64]bool {
	out := map[int64]bool{}
	amounts := map[int64]bool{}
	for _, c := range r.Candidates {
		n, ok := c.withCents()
		if !ok {
			continue
		}
		amounts[n] = true
		rw := r.Layout.Rows[c.Row]
		if n != 0 && value.Abs(n) <= maxRounding && (roundingWord.MatchString(rw.Text) || roundingWord.MatchString(r.Layout.TextOver(rw, cellOf(rw, c.At.From)))) {
			r.RoundedBy = append(r.RoundedBy, n)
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
