package export

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/result/booking"
)

// paymentColumns hold the payment instruction. They follow the other columns, whose positions are fixed.
var paymentColumns = []column{
	{"payment_method", kindText}, {"transfer_amount", kindMoney}, {"payment_amount", kindMoney},
	{"payment_currency", kindText}, {"payment_due_date", kindDate}, {"payment_account", kindText},
	{"tax_treatment", kindText}, {"payment_unverified", kindNameList},
}

// methodBasisColumn comes last, so that the other columns keep their places.
var methodBasisColumn = column{"payment_method_basis", kindText}

func methodBasis(r doc.Record) string {
	return string(cmp.Or(r.Payment, &doc.PaymentInstruction{}).MethodBasis)
}

// withPaymentColumns returns columns followed by added. A name that a field of t has gets a prefix.
func withPaymentColumns(columns []column, t doc.Type, added ...column) []column {
	for _, c := range added {
		for slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Name == c.name }) {
			c.name = "document_" + c.name
		}
		columns = append(columns, c)
	}
	return columns
}

// addPayment adds the values of paymentColumns to out, the finished row of r.
func (f *File) addPayment(out *row, r doc.Record, unverified map[string]bool) {
	p := cmp.Or(r.Payment, &doc.PaymentInstruction{})
	add := func(value, member string) {
		out.add(value, value != "" && unverified[booking.PaymentField(r.Result, member)])
	}
	out.add(string(p.Method), false)
	add(p.TransferAmount(), payment.MemberAmount)
	add(p.Amount, payment.MemberAmount)
	add(p.Currency, "currency")
	add(p.DueDate, "due_date")
	add(p.Account, payment.MemberAccount)
	out.add(string(p.TaxTreatment), false)
	out.add(strings.Join(p.Unverified, nameSeparator), false)
}
