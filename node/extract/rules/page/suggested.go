package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// dropSuggestedTips removes the amounts that a receipt only suggests: rows below the total with a tip rate, the
// tip and the resulting total. These amounts were not paid.
func dropSuggestedTips(all []Candidate) []Candidate {
	on, printed := map[int][]int64{}, map[int64]int{} // amounts by row; first row of each amount
	for _, a := range amountsWithCents(all) {
		on[a.row] = append(on[a.row], a.n)
		if _, before := printed[a.n]; !before {
			printed[a.n] = a.row
		}
	}
	offers := map[int64][]Candidate{} // tip rates, by the total that they apply to
	for _, c := range all {
		if ns := on[c.Row]; c.Type == doc.Percent && len(ns) == 2 && ns[0] > 0 && ns[1] > 2*ns[0] {
			offers[ns[1]-ns[0]] = append(offers[ns[1]-ns[0]], c)
		}
	}
	for total, rates := range offers {
		if row, found := printed[total]; found && row < rates[0].Row && rates[0].Value != rates[len(rates)-1].Value {
			all = slices.DeleteFunc(all, func(c Candidate) bool {
				return c.Type == doc.Money && slices.ContainsFunc(rates, func(rate Candidate) bool { return rate.Row == c.Row })
			})
		}
	}
	return all
}
