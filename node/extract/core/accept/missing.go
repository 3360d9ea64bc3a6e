package accept

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// MissingEvidence names the evidence that an unverified value lacks, and what a reviewer should check instead.
type MissingEvidence struct {
	// Key is the key of Text in Sentences.
	Key  string `json:"code"`
	Text string `json:"text"`
}

// missingSentences describes the evidence that would accept each kind of value. The cross-checks that they summarise are
// in package find/fields.
var missingSentences = map[string]string{
	"missing_layout": "Missing: agreement with the approved documents in this layout, too few of which show the value in this place and format. " +
		"Check the value against the page, and approve the document.",
	"missing_optional": "Missing: a reviewer's check, because approved documents confirm only the fields that are required for automatic approval. " +
		"Check the value against the page.",
	"missing_total": "Missing: amounts that add up to this total, or its repetition as the amount to pay, without a competing total. " +
		"Check that this is the final amount, including tax.",
	"missing_amount": "Missing: a sum that links this amount to a confirmed total. " +
		"Check that the amount belongs to this field, and covers all items.",
	"missing_amount_due": "Missing: a confirmed total that, less the printed payments, gives this amount. " +
		"Check whether the invoice has been paid, in full or in part.",
	"missing_number": "Missing: a clearly legible number with its own label, in the heading or in the payment reference, without a competing number. " +
		"Check that this is the document's own number, and not an order or customer number.",
	"missing_date": "Missing: a clear position or label as the document's date, without a competing date. " +
		"Check that this is the date of issue, and not a delivery or due date.",
	"missing_reading": "Missing: anything on the page that settles how this text is meant. " +
		"Check the separators, and characters that look alike.",
	"missing_date_reading": "Missing: anything on the page that settles how this date is meant. " +
		"Check the order of day and month, and digits that look alike.",
	"missing_currency": "Missing: an unambiguous currency beside the amounts, without a competing currency. " +
		"Check in which currency the total is stated.",
	"missing_account": "Missing: an entry of this account in the supplier list, or a page that names it as the only account to pay to. " +
		"Check that this is the supplier's account.",
	"missing_supplier": "Missing: a second mention of this name, for example in the footer or the bank details, or a match in the supplier list. " +
		"Check that this is the complete name of the issuer, and not of the recipient.",
	"missing_table": "Missing: a column that adds up to an accepted amount. Check that no row is missing or surplus.",
	"missing_other": "Missing: a second source for this value, or enough reviews to accept it by its confidence. " +
		"Check that the page shows this value for this field.",
}

// ExplainMissing returns the evidence that f, a field of a document of type t, lacks. It returns nil unless f is
// unverified merely because nothing confirms it: a failed check or an objection explains itself. byLayout reports
// whether documents of type t are accepted by their confirmed layout.
func ExplainMissing(t doc.Type, f doc.Field, byLayout bool) *MissingEvidence {
	if Explain(f).Rule.Code != "unconfirmed" {
		return nil
	}
	spec, _ := t.Field(f.Name)
	key := "missing_" + missingKind(spec, f, byLayout)
	if key == "missing_layout" && !t.RequiresVerified(f.Name) {
		key = "missing_optional"
	}
	return &MissingEvidence{Key: key, Text: missingSentences[key]}
}

func missingKind(spec doc.FieldSpec, f doc.Field, byLayout bool) string {
	switch role := spec.Role(); {
	case Has(f, Ambiguous) && f.Type == doc.Currency:
		return "currency"
	case Has(f, Ambiguous) && (f.Type == doc.Date || value.IsAmbiguousDate(f.Raw)):
		return "date_reading"
	case Has(f, Ambiguous):
		return "reading"
	case byLayout:
		return "layout"
	case f.Type == doc.Table:
		return "table"
	case role == doc.RoleTotal:
		return "total"
	case Has(f, PaymentHinted) || f.Name == "due_total":
		return "amount_due"
	case f.Type == doc.Money:
		return "amount"
	case f.Type == doc.Identifier && spec.Required:
		return "number"
	case role == doc.RoleIssueDate:
		return "date"
	case f.Type == doc.Currency:
		return "currency"
	case f.Type == doc.IBAN:
		return "account"
	case role == doc.RoleSellerName:
		return "supplier"
	}
	return "other"
}
