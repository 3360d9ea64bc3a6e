package derive

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// IsUnasked reports whether the warning w of r is a payment question that was left out of the decision about r.
func IsUnasked(r doc.Record, w doc.Warning) bool {
	return r.PaymentUnchecked && w.Code.IsPaymentQuestion()
}

// withoutUnasked returns r without the warnings of its unasked payment questions, and without the amounts that only an
// answer could have confirmed: a calculated amount due, and the payment from which it follows. It does not modify r.
func withoutUnasked(r doc.Record) doc.Record {
	r = withoutWarnings(r, func(w doc.Warning) bool { return IsUnasked(r, w) })
	if r.IsApproved() || !r.Result.IsCovered(totals.FieldDue, nil) {
		return r
	}
	result := *r.Result
	result.Fields = slices.DeleteFunc(slices.Clone(result.Fields), func(f doc.Field) bool {
		return (f.Name == totals.FieldDue || f.Name == totals.FieldPaid) && IsDerived(f)
	})
	r.Result = &result
	return r
}
