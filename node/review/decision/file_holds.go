package decision

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// keepFileHolds adds to next the open holds of prev that concern the file, and that extraction does not find for every
// type: a copy and a possible split. Damage and missing pages are found again whatever the type.
func keepFileHolds(prev doc.Record, next *doc.Record) {
	if prev.Result == nil || isContainer(*next) {
		return
	}
	result := *next.Result
	lostSplit := prev.Result.Type != result.Type && next.Cut == nil && !result.HasHold(doc.HoldPossibleSplit)
	for _, h := range prev.OpenHolds() {
		isCopy := h.Warning == doc.WarnInvoiceCopy || h.Warning == doc.WarnEInvoiceSpecial
		switch {
		case isCopy && result.Type != doc.TypeBooked && !result.HasWarning(h.Warning):
		case h.Code == doc.HoldPossibleSplit && lostSplit:
			result.Split = prev.Result.Split
		default:
			continue
		}
		result.AddWarnings(slices.DeleteFunc(prev.Result.AllWarnings(), func(w doc.Warning) bool {
			return w.Code != h.Warning || slices.ContainsFunc(result.AllWarnings(), w.Equal)
		})...)
		result.DescribeHolds(func(added *doc.ReviewHold) {
			if added.Code == h.Code && added.Text == h.Text {
				*added = h // with its place on the page
			}
		})
		next.Result = &result
	}
}
