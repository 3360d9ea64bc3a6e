package review

import (
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

// confirmsShownValues reports whether the correction c, which produced the revision next, confirms the required
// values that it does not name. Every approval does, unless a program states exactly which fields were checked.
func confirmsShownValues(c doc.Correction, next doc.Record) bool {
	return c.Approve && (c.Seen == nil || next.IsByPerson())
}

// shownValues returns the values of next, of type t, that e verifies by approving them. These are the payment instruction
// and, unless a program states what was checked, the values about which the approver was asked. A bulk approval verifies
// none; for the grid, see markSeenInGrid.
func (e edit) shownValues(t doc.Type, next doc.Record, scope reviewScope) map[string]string {
	if !e.Approve || e.isBulk {
		return nil
	}
	shown := payment.Shown(e.seen.Result, next.Result)
	for _, f := range next.Result.Fields {
		isAsked := f.Passed && confirmsShownValues(e.Correction, next) && slices.Contains(scope.asked, f.Name)
		if isAsked && (f.Type != doc.Table || types.ShowsRows(t, f)) {
			shown[f.Name] = doc.JoinValues(next.Result.Values(f.Name))
		}
	}
	maps.DeleteFunc(shown, func(name, _ string) bool { return slices.Contains(scope.unseen, name) })
	return shown
}

// confirmShownValues marks the values that are required for automatic approval as confirmed, in the approved
// revision r. The review screen always shows these values, whereas absent and optional ones may be folded away.
// They do not become labels: a glance must not count as evidence that extraction is accurate.
func confirmShownValues(r *doc.Record, t doc.Type, reading doc.Reading) {
	review := r.Review
	review.Confirmed = nil
	for _, spec := range t.Fields {
		if review.Approved[spec.Name] != "" && t.RequiresVerified(spec.Name) {
			review.Confirmed = append(review.Confirmed, spec.Name)
		}
	}
	slices.Sort(review.Confirmed)
	describeConfirmed(review, *r.Result, t, reading)
}

// describeConfirmed sets the parts of review that follow from its confirmed values: the issuer's key, and the values
// that are not on the pages. It treats the values as if the reviewer had typed them.
func describeConfirmed(review *doc.Review, result doc.Result, t doc.Type, reading doc.Reading) {
	values := review.ConfirmedValues()
	if len(review.Confirmed) > 0 {
		result = Confirm(result, t, values, fields.NewFinder(reading, t))
		applyLocations(result.Fields, reading, review.Places)
	}
	review.Unfound, review.Vendor = unfound(result.Fields, values), vendorOf(t, values, reading)
}
