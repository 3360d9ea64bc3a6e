package doc

import (
	"cmp"
	"slices"
)

// PaymentMethod is the way in which an invoice is settled.
type PaymentMethod string

// Payment methods.
const (
	PayByTransfer    PaymentMethod = "transfer"     // the buyer pays
	PayByDirectDebit PaymentMethod = "direct_debit" // the supplier collects the amount from an account or a card
	PayNothing       PaymentMethod = "none"         // nothing remains to be paid
)

// asksForMethod reports whether h, a hold of r, asks how an invoice is settled. A copy of the invoice type has no method
// to choose, and an inferred hold has never offered the choice.
func (r Result) asksForMethod(h ReviewHold) bool {
	return r.Type == TypeBooked && !r.Inferred.Holds && (h.Warning == WarnPaymentUnconfirmed || h.Warning == WarnDebitUnconfirmed)
}

// clearanceOfSettlement returns what has cleared the question about settlement, or "". Only a chosen method does.
func (r Review) clearanceOfSettlement() Clearance {
	if slices.Contains([]PaymentMethod{PayByTransfer, PayByDirectDebit, PayNothing}, PaymentMethod(r.Labels["payment_method"])) {
		return ClearedByCorrection
	}
	return ""
}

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
	// note, and empty if the document does not establish it. Outputs leave it empty until the invoice is done.
	Amount   string        `json:"amount,omitempty"`
	Currency string        `json:"currency,omitempty"`
	DueDate  string        `json:"due_date,omitempty"`
	Method   PaymentMethod `json:"method"`
	// MethodBasis is the evidence for Method.
	MethodBasis MethodBasis `json:"method_basis,omitempty"`
	// Account is the payee's IBAN or domestic account.
	Account      string       `json:"account,omitempty"`
	TaxTreatment TaxTreatment `json:"tax_treatment"`
	// SplitPayment reports that a Polish e-invoice requires a split payment, by which the bank credits the tax to the
	// supplier's VAT account. Amount includes that tax.
	SplitPayment bool `json:"split_payment,omitempty"`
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

// SourceField returns the name of the field of r from which p has a member, or "" if there is none. member is a JSON
// name: amount, currency, due_date or account.
func (p PaymentInstruction) SourceField(r *Result, member string) string {
	var names []string
	switch member {
	case "amount":
		names = slices.Concat([]string{"due_total", "prepaid_total"}, grossNames)
	case "currency":
		names = currencyNames
	case "due_date":
		names = dueNames
	case "account":
		names = slices.DeleteFunc([]string{"iban", "account_number"}, func(name string) bool {
			return !slices.Contains(r.Values(name), p.Account)
		})
	}
	return cmp.Or(r.firstValue(names), &Field{}).Name
}

// WithoutUnverified returns p, the instruction of r, without the members whose source fields are unverified. It adds
// their names to Unverified.
func (p PaymentInstruction) WithoutUnverified(r *Result) PaymentInstruction {
	omit := func(member string, value *string) {
		if f := r.Field(p.SourceField(r, member)); *value != "" && f != nil && f.isUnverified() {
			*value, p.Unverified = "", append(slices.Clip(p.Unverified), member)
		}
	}
	omit("amount", &p.Amount)
	omit("currency", &p.Currency)
	omit("due_date", &p.DueDate)
	omit("account", &p.Account)
	return p
}
