package loose

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// A second amount to pay may look like a reference, a conversion or a credit limit. If it stands where the supplier's
// confirmed invoices had theirs, only arithmetic explains it, whatever its size, form and wording.

// findRivals returns the amounts of f.Payable that are neither a part of the calculation nor a line item. An item
// exceeds the total only beside a discount, so the net total and the tax must then confirm the total.
func (f *finder) findRivals() []int64 {
	return slices.DeleteFunc(slices.Clone(f.Payable), func(n int64) bool {
		return n <= unit || isNearAny(n, f.Known) || isNearAny(n, f.Deducted) || f.cells[n] && (n < f.Total || f.IsTaxed)
	})
}

// markRivals sets the position of the last mention in all of each rival, unless the rival is a part of a printed sum.
func (f *finder) markRivals(all []*amount) {
	for _, rival := range f.rivals {
		mentions := slices.DeleteFunc(slices.Clone(all), func(a *amount) bool { return value.Abs(a.value-rival) >= unit })
		isExplained := func(a *amount) bool { return a.position != Elsewhere || a.value < f.Total && (a.isPart || a.isInTable) }
		if len(mentions) > 0 && !slices.ContainsFunc(mentions, isExplained) {
			mentions[len(mentions)-1].position = Rival
		}
	}
}

// isNearAny reports whether n differs from one of the amounts, with either sign, by no more than rounding.
func isNearAny(n int64, amounts []int64) bool {
	return slices.ContainsFunc(amounts, func(other int64) bool { return value.Abs(value.Abs(other)-n) < unit })
}
