package page

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Bounds of the search for what was handed over.
const (
	changeRows   = 4 // rows from it down to the change
	changeAfter  = 2 // amounts from it to the change
	tenderWithin = 8 // amounts from what was to be paid down to the change
)

// tendered finds what was to be paid (1) and what was handed over for it (-1): of three
// amounts near each other the last, the change, is what is left of the second when the
// first is taken off; where the second is taken off the first it is a discount. The last
// such three on the document count. It asks for no label, so it holds in any language and
// where a crooked page has torn amounts from their labels.
//
// What was to be paid may be off by so many cents. By more than none, three amounts meet
// by chance often enough that only a scorer that learned may use it.
func (r *Page) tendered(all []printedAmount, off int64) map[int64]int {
	var ps []printedAmount
	for _, a := range all {
		if a.n = value.Abs(a.n); a.n > 0 { // change is often printed with a minus
			ps = append(ps, a)
		}
	}
	// On one row with what is due the change is a basis or its tax, and a zero before it is the change itself.
	noChange := func(given, change printedAmount) bool {
		return slices.ContainsFunc(all, func(a printedAmount) bool {
			return a.n == 0 && a.row > given.row && a.row < change.row || a.row == change.row && a.at != change.at && value.Abs(a.n) == given.n-change.n
		})
	}
	most := int64(0) // of the amounts under the change: nobody hands over less than what is to be paid
	for k := len(ps) - 1; k > 1; k-- {
		change := ps[k]
		if len(r.CandidatesOnRow(change.row, doc.Percent)) > 0 {
			continue // the basis of a tax
		}
		if k+1 < len(ps) {
			most = max(most, ps[k+1].n)
		}
		for i := k - 1; i >= max(0, k-changeAfter); i-- {
			given := ps[i]
			due := given.n - change.n
			if due <= 0 || most > given.n || given.row == change.row || change.row-given.row > changeRows || noChange(given, change) || !r.mayBeHanded(given) {
				continue
			}
			for j := i - 1; j >= max(0, k-tenderWithin); j-- {
				if value.Abs(ps[j].n-due) <= off && ps[j].row != given.row && ps[j].n != given.n {
					return map[int64]int{ps[j].n: 1, given.n: -1}
				}
				if ps[j].n == change.n {
					break // what is added to a balance stands between that before and after
				}
			}
		}
	}
	return nil
}

// mayBeHanded says whether an amount may have been handed over. On an invoice a way to pay must say so: its sums stand over their parts
// as often as cash does over the change.
func (r *Page) mayBeHanded(a printedAmount) bool {
	return !r.Type.IsInvoice() || locale.Has("payment methods", r.Layout.Rows[a.row].Text)
}
