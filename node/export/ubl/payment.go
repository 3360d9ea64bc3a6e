package ubl

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

// Payment means (UNTDID 4461).
const (
	meansTransfer     = "30"
	meansDirectDebit  = "49"
	meansSEPATransfer = "58"
)

// paymentMeansElement returns the cac:PaymentMeans element, which is empty for a transfer without an account. A direct
// debit has no payee's account, so that nobody transfers the amount.
func (b *invoiceBuilder) paymentMeansElement() xmlElement {
	p, code, bic := b.booked.Payment, meansTransfer, ""
	switch {
	case p.Method == doc.PayByDirectDebit:
		code, p.Account = meansDirectDebit, ""
	case p.Account == "":
		return xmlElement{}
	case b.currency == "EUR" && masterdata.LooksLikeIBAN(p.Account):
		code = meansSEPATransfer
	}
	if p.Account != "" && p.Account == b.Value(payment.FieldIBAN) {
		bic = b.Value("bic")
	}
	if !b.Facts.Credit { // an invoice has an element of its own for the due date
		p.DueDate = ""
	}
	return parentElement("cac:PaymentMeans",
		textElement("cbc:PaymentMeansCode", code), textElement("cbc:PaymentDueDate", p.DueDate),
		textElement("cbc:PaymentID", b.Value("payment_reference")),
		parentElement("cac:PayeeFinancialAccount", textElement("cbc:ID", p.Account),
			parentElement("cac:FinancialInstitutionBranch", textElement("cbc:ID", bic))))
}

// The words of the note on the payment method. EN 16931 has no element for its basis, and excludes cbc:InstructionNote.
var (
	methodNames = map[doc.PaymentMethod]string{
		doc.PayByTransfer: "transfer", doc.PayByDirectDebit: "direct debit", doc.PayNothing: "nothing to pay",
	}
	basisNames = map[doc.MethodBasis]string{
		doc.MethodStated: "stated on the invoice", doc.MethodReviewed: "chosen by a reviewer", doc.MethodAssumed: "assumed",
	}
)

// paymentTerms returns the note on how to pay, or "". EN 16931 requires a payable amount, even if it is unverified.
func (b *invoiceBuilder) paymentTerms() string {
	var notes []string
	p := b.booked.Payment
	if p.Method == doc.PayByDirectDebit {
		notes = append(notes, "The supplier collects the amount by direct debit: do not transfer it.")
	}
	if slices.Contains(p.Unverified, payment.MemberAmount) {
		notes = append(notes, "The payable amount is unverified.")
	}
	if slices.Contains(p.Unverified, payment.MemberAccount) {
		notes = append(notes, "The payee's account is unverified, and was left out.")
	}
	if p.DueDate == "" && b.orient(b.booked.Due()) > 0 {
		notes = append(notes, "No due date was found on the invoice.")
	}
	if basis := b.booked.MethodBasis(); basis != "" {
		notes = append(notes, "Payment method: "+methodNames[p.Method]+" ("+basisNames[basis]+").")
	}
	return strings.Join(notes, " ")
}

// WithBuyerVATID returns r, or for a reverse charge that prints no VAT ID of the buyer, a copy with the only VAT ID of
// the company to which r is addressed. EN 16931 requires that ID, but domestic invoices need not print it.
func WithBuyerVATID(r doc.Record, companies []masterdata.Company) doc.Record {
	const name = "buyer_vat_id"
	if payment.Of(r.Result).TaxTreatment != doc.TaxReverseCharge || doc.JoinValues(r.Result.Values(name)) != "" {
		return r
	}
	for _, c := range companies {
		if c.Name == r.Result.Company && len(c.VAT) == 1 {
			r.Result = new(*r.Result)
			r.Result.Fields = slices.Concat([]doc.Field{{Name: name, Value: c.VAT[0]}}, r.Result.Fields)
		}
	}
	return r
}
