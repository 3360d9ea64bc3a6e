package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// withoutSuggested leaves out the amounts that a receipt only proposes: under the total, rows with a rate for the tip,
// the tip, and what the total would be with it. Nobody paid these.
func withoutSuggested(all []Candidate) []Candidate {
	on := map[int][]int64{}      // amounts by row, in hundredths
	printed := map[int64]int{}   // row where an amount stands first
	offers := map[int64][]rate{} // by the total that they add a tip to
	for _, c := range all {
		if n, ok := c.withCents(); ok {
			on[c.Row] = append(on[c.Row], n)
			if _, before := printed[n]; !before {
				printed[n] = c.Row
			}
		}
	}
	for _, c := range all {
		if ns := on[c.Row]; c.Type == doc.Percent && len(ns) == 2 && ns[0] > 0 && ns[1] > 2*ns[0] {
			offers[ns[1]-ns[0]] = append(offers[ns[1]-ns[0]], rate{c.Value, c.Row})
		}
	}
	rows := map[int]bool{}
	for total, rates := range offers {
		row, there := printed[total]
		if !there || row >= rates[0].row || rates[0].of == rates[len(rates)-1].of {
			continue
		}
		for _, r := range rates {
			rows[r.row] = true
		}
	}
	return slices.DeleteFunc(all, func(c Candidate) bool { return c.Type == doc.Money && rows[c.Row] })
}

// rate is a percentage and the row on which it stands.
type rate struct {
	of  string
	row int
}
