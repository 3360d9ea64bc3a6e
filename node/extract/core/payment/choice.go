package payment

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Choice is a reviewer's decision about a part of the instruction. It holds for the supplier's later invoices, as long
// as they state the same about that part. Layout samples store it.
type Choice struct {
	Supplier string `json:"supplier"`
	VATID    string `json:"vat_id,omitempty"`
	// Field is FieldMethod, FieldTaxTreatment, or FieldAccount for an account in any notation.
	Field string `json:"field"`
	// Value is empty if none of Accounts is to be paid.
	Value string `json:"value,omitempty"`
	// Context summarises what the reviewed invoice stated.
	Context string `json:"context,omitempty"`
	// Words summarises the words about settlement, for a choice of the method. A choice without it answers nothing.
	Words string `json:"words,omitempty"`
	// Values summarises the values beside and below these words, and the signs that the invoice is unpaid.
	Values string `json:"values,omitempty"`
	// Accounts lists the accounts of the reviewed invoice. Replaced is the IBAN among them that the reviewer removed.
	Accounts []string `json:"accounts,omitempty"`
	Replaced string   `json:"replaced,omitempty"`
}

// IsPayeeRemembered reports whether a Choice has set or removed the account of r.
func IsPayeeRemembered(r *doc.Result) bool {
	return slices.ContainsFunc(r.DismissedHolds, func(d doc.DismissedHold) bool {
		return d.Hold.Warning == doc.WarnPayeeUnconfirmed
	})
}
