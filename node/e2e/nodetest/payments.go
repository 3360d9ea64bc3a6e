package nodetest

import (
	"bytes"
	"context"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

// Reviewer is a node, or a client of one, that takes reviews.
type Reviewer interface {
	Review(ctx context.Context, id doc.ID, c doc.Correction) (doc.Record, error)
}

// SwitchPaymentsOn restores the default of a node, under which payment questions are asked and results have amounts to pay.
func SwitchPaymentsOn(t testing.TB, node interface {
	SetPaymentSettings(context.Context, doc.PaymentSettings) error
},
) {
	t.Helper()
	if err := node.SetPaymentSettings(t.Context(), doc.PaymentSettings{Pays: true}); err != nil {
		t.Fatal(err)
	}
}

// IsRoutineQuestion reports whether reason is one that every new supplier or new wording gives, and that a plain approval ends.
func IsRoutineQuestion(reason doc.ReviewReason) bool {
	return reason.Code.IsPaymentQuestion() && reason.Code.Hold().IsClearedBy(doc.ClearedByApproval)
}

// ApproveFirstInvoice approves r if it waits only for routine questions, and returns its latest revision.
func ApproveFirstInvoice(t testing.TB, node Reviewer, r doc.Record) doc.Record {
	t.Helper()
	isOther := func(reason doc.ReviewReason) bool { return !IsRoutineQuestion(reason) }
	if r.State != doc.StateReview || slices.ContainsFunc(r.ReviewReasons, isOther) {
		return r
	}
	approved, err := node.Review(t.Context(), r.ID, doc.Correction{Approve: true})
	if err != nil {
		t.Fatalf("approve %s: %v", r.Name, err)
	}
	return approved
}

// ImportSupplierList applies a supplier list in CSV, such as "Name,IBAN\nPapier GmbH,DE02…". It confirms the accounts.
func ImportSupplierList(t testing.TB, c *client.Client, csv string) {
	t.Helper()
	preview, err := c.ImportSuppliers(t.Context(), "suppliers.csv", bytes.NewReader([]byte(csv)), int64(len(csv)))
	if err == nil {
		err = c.ActivateSupplierList(t.Context(), preview.Digest, preview.Name)
	}
	if err != nil {
		t.Fatalf("import the supplier list: %v", err)
	}
}
