package decision

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// removedValue stands for the entry of a reviewer who has emptied a field.
const removedValue = "—"

// IsContradiction reports whether a warning concerns a correction that the page or the settings contradict.
func IsContradiction(code doc.WarningCode) bool {
	return code == doc.WarnCorrectionContradicted || code == doc.WarnCorrectionOwnCompany
}

// IsPaymentField reports whether the named field of an invoice holds an amount, the currency or the payee's account.
func IsPaymentField(name string) bool {
	return totals.IsAmountField(name) || slices.Contains([]string{"currency", payment.FieldIBAN, payment.FieldAccount}, name)
}

// contradictedEntries returns a finding for each entered amount, currency or account of the invoice r that the page or the
// settings contradict. The finding has the entered value, so that its acknowledgement does not cover a later entry.
func contradictedEntries(r *doc.Result) (findings []doc.ReviewReason) {
	if r.Type != doc.TypeBooked {
		return nil
	}
	for _, w := range r.WarningDetails {
		name := w.Params["field"]
		if !IsContradiction(w.Code) || !IsPaymentField(name) {
			continue
		}
		isBalance := name == totals.FieldDue || name == totals.FieldPaid
		if isBalance && payment.Proposed(r).Method == doc.PayNothing { // this answers the question about settlement
			continue
		}
		f := doc.ReviewReason{Code: doc.ReasonContradictedEntry, Field: name, Value: cmp.Or(cmp.Or(r.Values(name)...), removedValue)}
		if !containsFinding(findings, f) {
			findings = append(findings, f)
		}
	}
	return findings
}

// replacesShownEntry reports whether f concerns a new entry, while prev shows the finding for another. An acknowledgement
// that comes with the new entry then refers to the former one.
func replacesShownEntry(prev doc.Record, f doc.ReviewReason) bool {
	return f.Code == doc.ReasonContradictedEntry && prev.HasReason(f.Code) && !containsFinding(prev.ReviewReasons, f)
}
