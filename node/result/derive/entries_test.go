package derive_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestTypingErrorContradictsThePage(t *testing.T) {
	t.Parallel()
	extracted := newFixture(t, doc.TypeBooked, append(afterTax("Total | 480.00"), "IBAN: DE41370400440000000001", "Our other account: DE14370400440000000002"))
	for entry, want := range map[string]bool{
		"due_total=430.00": true, "due_total=48.00": true, "due_total=400.00": true, "currency=USD": true, "iban=DE36370400440000000091": true,
		"due_total=480.20": false, "iban=DE14370400440000000002": false,
	} {
		f := extracted.restart(t)
		if f.correct(approval, entry); f.latest().Result.HasWarning(doc.WarnCorrectionContradicted) != want {
			t.Errorf("%s: the warnings are %q, and the account was read as %+v", entry, f.latest().Result.Warnings, f.extracted.Field("iban"))
		}
	}
}
