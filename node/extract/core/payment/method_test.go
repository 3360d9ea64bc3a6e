package payment

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

func TestBasisOfAStoredInstruction(t *testing.T) {
	for _, c := range []struct {
		fields   string
		evidence *accept.Reason // for the last field
		want     doc.MethodBasis
	}{
		{"due_total=100.00", accept.Reviewed, doc.MethodAssumed},
		{"payment_means_code=58", nil, doc.MethodStated},
		{"payment_means_code=59", nil, doc.MethodStated},
		{"prepaid_total=100.00 due_total=0.00", nil, doc.MethodStated},
		{"due_total=0.00!", nil, doc.MethodAssumed},
		{"payment_method=none!", nil, doc.MethodReviewed},
		{"payment_method=direct_debit", accept.PaymentTerms, doc.MethodStated},
		{"payment_method=direct_debit", accept.Reviewed, doc.MethodReviewed},
		{"payment_method=direct_debit", accept.Approved, doc.MethodAssumed},      // a preset of 0.14.0
		{"payment_method=direct_debit", accept.PaymentChoice, doc.MethodAssumed}, // which that release also remembered
	} {
		stored := resultOf("gross_total=100.00 " + c.fields)
		if c.evidence != nil {
			accept.Record(&stored.Fields[len(stored.Fields)-1], c.evidence)
		}
		if got := BasisOf(stored, Proposed(stored).Method); got != c.want {
			t.Errorf("%s: got the basis %s, want %s", c.fields, got, c.want)
		}
	}
}
