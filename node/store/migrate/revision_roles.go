package migrate

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Releases up to 0.14.0 asked about the role of an amount, and about a total among the items, with a hold for
// doc.WarnAmountUnexplained. Its habit was the amount's label, a colon, and what the amount was taken for.

// rolesByHabit maps the end of such a habit to the role.
var rolesByHabit = map[string]doc.TotalRole{
	"previous balance": doc.TotalArrears, "part of the total": doc.TotalDiscount, "tax": doc.TotalTax,
}

// roleOfHold returns the confirmed amount that h stands for, without its value, if h asks about a role.
func roleOfHold(h doc.ReviewHold) (doc.LooseAmount, bool) {
	i := strings.LastIndex(h.Habit, ": ")
	if h.Warning != doc.WarnAmountUnexplained || i < 0 {
		return doc.LooseAmount{}, false
	}
	a := doc.LooseAmount{Text: h.Habit[:i], Page: h.Page, Role: doc.TotalNote, AmongTotals: true, AssumedRole: rolesByHabit[h.Habit[i+2:]]}
	if h.Box != nil {
		a.Box = *h.Box
	}
	return a, a.AssumedRole != ""
}

// ApprovedAnswers returns the holds that the approval of r, of type t, has cleared, and the loose amounts with their
// roles, for learning. An approval that corrected the totals confirms no role.
func ApprovedAnswers(t doc.Type, r doc.Record) (cleared []doc.ReviewHold, amounts []doc.LooseAmount) {
	sums, amounts := validate.SumsOf(t), slices.Clone(r.Result.LooseAmounts)
	valueAt := func(i int) string {
		if i < 0 {
			return ""
		}
		return doc.JoinValues(r.Result.Values(t.Fields[i].Name))
	}
	isCorrected := slices.ContainsFunc([]int{sums.Net, sums.Tax, sums.Gross, sums.Due}, func(i int) bool {
		first := slices.IndexFunc(r.Review.Read, func(p doc.Pick) bool { return i >= 0 && p.Field == t.Fields[i].Name })
		return first >= 0 && value.Hundredths(r.Review.Read[first].Value) != value.Hundredths(valueAt(i))
	})
	for _, h := range r.Result.Holds {
		a, isRole := roleOfHold(h)
		switch {
		case !isRole:
			if h.Warning == doc.WarnAmountUnexplained && h.Habit != "" {
				h.Warning = doc.WarnTotalAmongItems
			}
			cleared = append(cleared, h)
		case !isCorrected:
			if i, ok := map[doc.TotalRole]int{doc.TotalTax: sums.Tax, doc.TotalArrears: sums.Balance}[a.AssumedRole]; ok {
				a.Amount = strings.TrimPrefix(valueAt(i), "-")
			}
			a.Source = doc.FromPerson
			amounts = append(amounts, a)
		}
	}
	return cleared, amounts
}

// WithDismissedRoles returns r with a loose amount for each role that an earlier approval has confirmed, if r has only
// the dismissed hold. Call it before r goes through the final check again.
func WithDismissedRoles(r doc.Result) doc.Result {
	for _, d := range r.DismissedHolds {
		a, isRole := roleOfHold(d.Hold)
		isKnown := slices.ContainsFunc(r.LooseAmounts, func(o doc.LooseAmount) bool { return o.AssumedRole != "" && o.IsAt(a.Page, a.Box) })
		if !isRole || d.Hold.Box == nil || isKnown {
			continue
		}
		if found := value.Find(doc.Money, d.Hold.Quote, value.Hints{}); len(found) > 0 {
			a.Amount, a.Negative = strings.CutPrefix(found[0].Value, "-")
		}
		r.LooseAmounts = append(slices.Clip(r.LooseAmounts), a)
	}
	return r
}
