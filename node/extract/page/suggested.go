package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// withoutSuggested leaves out the amounts that a receipt only proposes: under the total, rows with a rate for the tip,
// the tip, and what the total would be with it. Nobody paid these.
func withoutSuggested(all []Candidate) []Candidate {
	on, printed := map[int][]int64{}, map[int64]int{} // the amounts by row, and the row where each stands first
	for _, a := range withCents(all) {
		on[a.row] = append(on[a.row], a.n)
		if _, before := printed[a.n]; !before {
			printed[a.n] = a.row
		}
	}
	offers := map[int64][]Candidate{} // the rates, by the total that they add a tip to
	for _, c := range all {
		if ns := on[c.Row]; c.Type == doc.Percent && len(ns) == 2 && ns[0] > 0 && ns[1] > 2*ns[0] {
			offers[ns[1]-ns[0]] = append(offers[ns[1]-ns[0]], c)
		}
	}
	for total, rates := range offers {
		if row, there := printed[total]; there && row < rates[0].Row && rates[0].Value != rates[len(rates)-1].Value {
			all = slices.DeleteFunc(all, func(c Candidate) bool {
				return c.Type == doc.Money && slices.ContainsFunc(rates, func(rate Candidate) bool { return rate.Row == c.Row })
			})
		}
	}
	return all
}
