package derive_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result"
)

// withLastTotal returns printedInvoice with a further line among its totals.
func withLastTotal(label, amount string) string {
	return printedInvoice(1, "429.00\n"+strings.Repeat(" ", 33)+label+strings.Repeat(" ", 23-len(label+amount))+amount, "")
}

func TestApprovalDoesNotCombineTwoCurrencies(t *testing.T) {
	t.Parallel()
	n := startNode(t, nil)
	n.submit("", withLastTotal("Amount due", "USD 550.00"))
	r := n.review(anna, true, "")
	warnings := strings.Join(result.Short(types.Shipped(), r).Warnings, "\n")
	if r.State != doc.StateReview || r.Payment.Amount != "" || r.Verdict == doc.VerdictAccepted || !strings.Contains(warnings, "another currency") {
		t.Errorf("after an approval: %s, %+v, warnings %q", r.Verdict, r.Payment, warnings)
	}
	if r = n.review(anna, true, "due_total=429.00"); r.Payment.Amount != "429.00" || r.Payment.Currency != "GBP" || r.Verdict != doc.VerdictAccepted {
		t.Errorf("after the amount due was entered: %s, %+v", r.Verdict, r.Payment)
	}
}

func TestApprovalDoesNotAnswerTheSettlement(t *testing.T) {
	t.Parallel()
	n := startNode(t, nil)
	n.submit("", printedInvoice(1, "429.00", "Paid by card"))
	r := n.review(program, true, "")
	namesMethod := func(p doc.ExtractionProblem) bool { return strings.Contains(p.Message, "payment_method") }
	if r.State != doc.StateReview || r.Payment.Amount != "" || !slices.ContainsFunc(r.DataDoubts, namesMethod) ||
		!slices.Contains(r.ReviewReasons, doc.ReviewReason{Code: doc.ReasonMissingField, Field: "payment_method"}) {
		t.Errorf("approved without a method: %s for %v, %+v", r.State, r.ReviewReasons, r.Derived())
	}
	if r = n.review(program, true, "payment_method="); r.State != doc.StateReview {
		t.Errorf("approved with an empty method: %s", r.State)
	}
	r = n.review(program, true, "payment_method=none")
	if short := result.Short(types.Shipped(), r); short.Verdict != doc.VerdictAccepted || len(short.Warnings) > 0 {
		t.Errorf("approved with a method: %s, warnings %q", short.Verdict, short.Warnings)
	}
}

func TestNegativeWholeNumberBelowTheTotalIsAskedAbout(t *testing.T) {
	t.Parallel()
	for _, amount := range []string{"-50", "-5"} {
		r := startNode(t, nil).submit("", withLastTotal("Goodwill", amount))
		isAmount := func(a doc.LooseAmount) bool { return a.Amount == amount[1:]+".00" }
		if r.State != doc.StateReview || !slices.ContainsFunc(r.Result.LooseAmounts, isAmount) {
			t.Errorf("%s: %s, loose amounts %+v", amount, r.State, r.Result.LooseAmounts)
		}
	}
}
