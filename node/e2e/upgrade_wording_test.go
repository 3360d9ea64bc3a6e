package e2e_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// TestUpgrade_ApprovalsCountAsReading sends invoices of a supplier that was approved before the upgrade.
func TestUpgrade_ApprovalsCountAsReading(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	forEachRelease(t, func(t *testing.T, n upgradedNode) {
		if _, recorded := n.Documents["done-after-payment-answers.pdf"]; !recorded {
			t.Skip("the folders before 0.14.0 lack this supplier")
		}
		n.start()
		n.ready()
		if n.hasWordingSetting() {
			n.command("", "suppliers", "payments", "on")
		}
		same := n.archived("next-payment-answers.pdf")
		r := n.deliver("same.pdf", "invoice", same)
		if w := r.Result.Wording; r.State != doc.StateDone || w == nil || w.ReadBy != doc.ReadOnEarlierInvoice {
			t.Errorf("an invoice with approved wording is %s for %v with %+v, want done", r.State, r.ReviewReasons, w)
		}
		// The replacements have the same lengths, which keeps the PDF valid.
		other := strings.NewReplacer("WE-8217", "WE-8227", "17 October", "27 October", "Pallet pool EUR 25.00", "Squared up by contra.").Replace(string(same))
		r = n.deliver("other.pdf", "invoice", []byte(other))
		if !hasWordingOutcome(r, string(doc.WordingNewWords)) {
			t.Errorf("an invoice with a new sentence is %s for %v with %+v, want new words", r.State, r.ReviewReasons, r.Result.Wording)
		}
	})
}
