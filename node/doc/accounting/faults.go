package accounting

// FaultKind is the way in which the stored amounts of a document are wrong.
type FaultKind string

// The kinds of faults.
const (
	// StaleValue is a derived value that did not follow a correction. Exports contain the right value.
	StaleValue FaultKind = "stale_value"
	// SupersededDue is a printed amount due that repeats a total which a reviewer has corrected. Exports pay the total.
	SupersededDue FaultKind = "superseded_due"
	// NegativeTax is a discount or another deduction that is stored as tax. Accounting exports leave the invoice out.
	NegativeTax FaultKind = "negative_tax"
	// FinalCheck is a value that fails the final check of an invoice against its pages. Exports contain the stored value.
	FinalCheck FaultKind = "final_check"
	// WithdrawnPayment is an exported invoice whose payment was withdrawn afterwards, as for fraud or a block.
	WithdrawnPayment FaultKind = "withdrawn_payment"
	// UnconfirmedAccount is a finished invoice whose bank account neither a person nor a supplier list has confirmed.
	UnconfirmedAccount FaultKind = "unconfirmed_account"
	// Unchecked means that the pages could not be read for the final check. It has no field.
	Unchecked FaultKind = "unchecked"
)

// Fault is a stored value that is wrong.
type Fault struct {
	Kind   FaultKind `json:"kind"`
	Field  string    `json:"field"`
	Stored string    `json:"stored"`
	// Expected is the right value, or "" if the field should be empty. For NegativeTax it assumes an untaxed discount.
	Expected string `json:"expected"`
	// Reason explains a fault for which the right value is unknown.
	Reason string `json:"reason,omitempty"`
}

// FaultyDocument is a document with wrong stored values.
type FaultyDocument struct {
	Invoice
	// State is the document's state. A document that is done may have been paid.
	State  string  `json:"state"`
	Faults []Fault `json:"faults"`
	// Exports lists the export batches that contain the document. Other exports leave no record.
	Exports []ExportMark `json:"exports"`
}

// JoinedSupplier is a supplier that was joined with an unrelated company on an unverified number.
type JoinedSupplier struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// OtherName is the name of the unrelated company.
	OtherName string `json:"other_name"`
	// Steps describes how to separate the two.
	Steps string `json:"steps"`
}

// FaultPage is the result of checking a range of the stored documents.
type FaultPage struct {
	Documents []FaultyDocument `json:"documents"`
	// Suppliers is set only on the first page, and only for callers who may see all invoices.
	Suppliers []JoinedSupplier `json:"suppliers,omitempty"`
	// Next is the ID after which the check continues, or "" at the end. A page may be empty and still have a Next.
	Next string `json:"next,omitempty"`
}
