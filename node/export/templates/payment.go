package templates

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/result/booking"
)

const (
	amountDueSource = documentPrefix + "amount_due"
	accountSource   = documentPrefix + "bank_account"
	methodSource    = documentPrefix + "payment_method"
	basisSource     = documentPrefix + "payment_method_basis"
)

// instructionSources complete the amount to pay and the account in the readable workbook.
var instructionSources = prefixed(documentPrefix, "payment_method", "debit_amount", "tax_treatment", "payment_unverified")

// payment returns the payment instruction. It is zero unless d is an invoice that is neither rejected nor replaced.
func (d *documentData) payment() doc.PaymentInstruction {
	if d.superseded {
		return doc.PaymentInstruction{}
	}
	return *cmp.Or(booking.PaymentOf(d.Record, false), &doc.PaymentInstruction{})
}

// withholds reports whether the instruction leaves the named source empty on purpose, so that no fallback may fill it.
func (d *documentData) withholds(source string) bool {
	switch source {
	case amountDueSource:
		isVoid := d.Kind() == doc.TypeBooked && d.payment().Method == ""
		return isVoid || d.payment().Method == doc.PayByDirectDebit || slices.Contains(d.payment().Unverified, payment.MemberAmount)
	case accountSource:
		return slices.Contains(d.payment().Unverified, payment.MemberAccount)
	}
	return false
}

// addInstruction adds the sources that copy the payment instruction.
func (c *catalogue) addInstruction() {
	add := func(name string, kind export.CellKind, member string, read func(doc.PaymentInstruction) string) {
		c.addDerived(documentPrefix+name, kind, func(r *rowData) (string, string) {
			return read(r.payment()), booking.PaymentField(r.Result, member)
		})
	}
	names := func(codes ...string) string {
		var out []string
		for _, code := range codes {
			if code != "" {
				out = append(out, c.translate("template_payment", code))
			}
		}
		return strings.Join(out, ", ")
	}
	add("amount_due", export.Money, payment.MemberAmount, doc.PaymentInstruction.TransferAmount)
	add("debit_amount", export.Money, payment.MemberAmount, func(p doc.PaymentInstruction) string {
		if p.Method != doc.PayByDirectDebit {
			return ""
		}
		return p.Amount
	})
	add("bank_account", export.Text, payment.MemberAccount, func(p doc.PaymentInstruction) string { return p.Account })
	add("due_date", export.Date, "due_date", func(p doc.PaymentInstruction) string { return p.DueDate })
	add("payment_method", export.Text, "", func(p doc.PaymentInstruction) string { return names(string(p.Method)) })
	add("payment_method_basis", export.Text, "", func(p doc.PaymentInstruction) string { return names(string(p.MethodBasis)) })
	add("tax_treatment", export.Text, "", func(p doc.PaymentInstruction) string { return names(string(p.TaxTreatment)) })
	add("payment_unverified", export.Text, "", func(p doc.PaymentInstruction) string { return names(p.Unverified...) })
}

// needsBasisRemark reports whether only a remark can carry the basis of the payment method, because the importing
// system of t has no column for it.
func needsBasisRemark(t accounting.ExportTemplate) bool {
	return t.Destination != "" && !slices.ContainsFunc(t.Columns, func(c accounting.TemplateColumn) bool { return c.Source == basisSource })
}

// describePayment returns a remark on whatever differs from a transfer of the bill's total, or "". A bill has no other
// place for deductions: as rows, they would reduce the expense. With withBasis, the remark begins with the basis of the
// payment method.
func describePayment(b booking.Booking, withBasis bool, translate export.Translator) string {
	var parts []string
	add := func(key, amount string) {
		parts = append(parts, strings.TrimSpace(translate("template_line", key)+" "+amount))
	}
	for _, d := range []struct {
		key   string
		cents int64
	}{{"withheld", b.Withheld}, {"retained", b.Retained}, {"credit", b.Credit}, {"prepaid", b.Prepaid}} {
		if d.cents != 0 {
			add(d.key, booking.FormatCents(d.cents))
		}
	}
	switch p := b.Payment; {
	case p.Method == doc.PayByDirectDebit:
		add("direct_debit", p.Amount)
	case len(parts) > 0:
		add("payable", cmp.Or(p.Amount, translate("template_line", "unverified")))
	}
	if b.Payment.TaxTreatment == doc.TaxReverseCharge {
		add("reverse_charge", "")
	}
	if basis := b.MethodBasis(); withBasis && basis != "" {
		parts = slices.Insert(parts, 0, translate("template_line", "method_"+string(basis)))
	}
	if len(parts) == 0 {
		return ""
	}
	return " (" + strings.Join(parts, ", ") + ")"
}
