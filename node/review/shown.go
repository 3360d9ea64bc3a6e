package review

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/node/doc"
)

// confirmsShownValues reports whether the correction c, which produced the revision next, confirms the required
// values that it does not name. Every approval does, unless a program states exactly which fields were checked.
func confirmsShownValues(c doc.Correction, next doc.Record) bool {
	return c.Approve && (c.Seen == nil || next.IsByPerson())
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
