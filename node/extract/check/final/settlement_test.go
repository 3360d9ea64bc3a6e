package final

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestSettlementOfEInvoices(t *testing.T) {
	for _, c := range []struct {
		means, paid, due, page string
		want                   doc.WarningCode
	}{
		{"58", "0.00", "120.00", "Invoice", ""},
		{"59", "0.00", "120.00", "Do not pay.", ""},
		{"58", "0.00", "120.00", "This invoice has been paid.", doc.WarnPaymentUnconfirmed},
		{"10", "0.00", "120.00", "Invoice", doc.WarnDebitUnconfirmed},
		{"10", "120.00", "0.00", "This invoice has been paid.", ""},
	} {
		res := doc.Result{Type: types.Invoice}
		for name, v := range map[string]string{grossField: "120.00", paidField: c.paid, dueField: c.due, payment.FieldMeansCode: c.means} {
			res.Fields = append(res.Fields, doc.Field{Name: name, Value: v, Source: doc.FromXML, Accepted: true})
		}
		if got, _ := UnansweredSettlement(fixturetest.Type(t, types.Invoice), res, fixturetest.Pages(c.page).Pages); got.Warning.Code != c.want {
			t.Errorf("%+v: got %q", c, got.Warning.Code)
		}
	}
}
