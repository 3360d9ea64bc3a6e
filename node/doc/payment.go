package doc

import "slices"

// PaymentMethod is the way in which an invoice is settled.
type PaymentMethod string

// Payment methods.
const (
	PayByTransfer    PaymentMethod = "transfer"     // the buyer pays
	PayByDirectDebit PaymentMethod = "direct_debit" // the supplier collects the amount from an account or a card
	PayNothing       PaymentMethod = "none"         // nothing remains to be paid
)

// MethodBasis is the evidence for the method of a payment instruction.
type MethodBasis string

// Bases of a payment method.
const (
	MethodStated   MethodBasis = "stated"   // the invoice states the method, or a zero balance
	MethodReviewed MethodBasis = "reviewed" // a reviewer chose it, for this invoice or for the supplier's same words
	MethodAssumed  MethodBasis = "assumed"  // it is the default, or an unconfirmed inference
)

// TaxTreatment states who owes the tax on an invoice.
type TaxTreatment string

// Tax treatments.
const (
	TaxStandard      TaxTreatment = "standard"       // the supplier charges the tax, if there is any
	TaxReverseCharge TaxTreatment = "reverse_charge" // the buyer owes the tax
)

// PaymentInstruction states what to pay for an invoice. Every output copies it.
type PaymentInstruction struct {
	// Amount is what remains payable, without the balance of earlier invoices. It is canonical, negative for a credit
	// note, and empty if the document does not establish it.
	Amount   string        `json:"amount,omitempty"`
	Currency string        `json:"currency,omitempty"`
	DueDate  string        `json:"due_date,omitempty"`
	Method   PaymentMethod `json:"method"`
	// MethodBasis is empty in the responses of releases up to 0.14.0.
	MethodBasis MethodBasis `json:"method_basis,omitempty"`
	// Account is the payee's IBAN or domestic account.
	Account      string       `json:"account,omitempty"`
	TaxTreatment TaxTreatment `json:"tax_treatment"`
	// Unverified lists the JSON names of the members that are empty because their values are unverified.
	Unverified []string `json:"unverified,omitempty"`
}

// TransferAmount returns the amount that a payment run has to transfer. It is empty for a direct debit.
func (p PaymentInstruction) TransferAmount() string {
	if p.Method == PayByDirectDebit {
		return ""
	}
	return p.Amount
}

// withoutUnverified returns p without the members that it has copied from an unverified one of fs.
func (p PaymentInstruction) withoutUnverified(fs []Field) PaymentInstruction {
	omit := func(name string, member *string, fields ...string) {
		isSource := func(f Field) bool { return f.isUnverified() && f.Value == *member && slices.Contains(fields, f.Name) }
		if slices.ContainsFunc(fs, isSource) {
			*member, p.Unverified = "", append(slices.Clip(p.Unverified), name)
		}
	}
	omit("currency", &p.Currency, currencyNames...)
	omit("due_date", &p.DueDate, dueNames...)
	omit("account", &p.Account, "iban", "account_number")
	return p
}
