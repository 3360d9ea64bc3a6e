package fields_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestPlainLabel_ConfirmsHeaderFields(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ header, field, want string }{ // want is empty if no value may be accepted
		{"Invoice #: | 7", "invoice_number", "7"},
		{"Invoice # | Terms\n7 | Net 30", "invoice_number", "7"},
		{"Facture n° 14", "invoice_number", "14"},
		{"Rechnung Nr. 14 vom 18.03.2025", "invoice_number", "14"},
		{"No.: | 010949", "invoice_number", "010949"},
		{"Form 55\n| | No. 365\n\nINVOICE\nNo. 001", "invoice_number", ""},
		{"Bill #: 4411", "invoice_number", "4411"},
		{"Réf. : FA2503-0014", "invoice_number", "FA2503-0014"},
		{"Invoice No: 31909 RI", "invoice_number", "31909 RI"},
		{"Job Number: 069510\nInvoice Number: 7\nAccount Number: 88120", "invoice_number", "7"},
		{"Job Number: 069510", "invoice_number", ""},
		{"Ref: PO-88120", "invoice_number", ""},
		{"Invoice No: 1 of 3", "invoice_number", ""},
		{"Invoice No: 12\nInvoice No: 13", "invoice_number", ""},
		{"Invoice No:\n12 Mill Street", "invoice_number", ""},
		{"Due Date: 04/17/2025", "due_date", "2025-04-17"},
		{"Due Date | Terms\n04/17/2025 | Net 30", "due_date", "2025-04-17"},
		{"Due Date: 04/17/2025\nDue Date: 05/17/2025", "due_date", ""},
		{"Due Date | Share\n04/17/2025 | half\n05/17/2025 | half", "due_date", ""},
		{"Due Date: 04/17/2024", "due_date", ""},
		{"Pay by 03/28/2025 for a 2% discount", "due_date", ""},
		{"Delivery date: 03/14/2025", "delivery_date", "2025-03-14"},
		{"PO Number: 7712", "order_reference", "7712"},
		{"PO Number: 7712\nOrder No: 88120", "order_reference", ""},
		{"Reference number: 7712", "payment_reference", ""},
	} {
		head := strings.TrimSuffix(usHeader, "Invoice No: 48213\n") + c.header + "\n\n| | Date: 03/18/2025"
		got := fixturetest.Field(readText(t, "invoice", head+usBuyer+usItems+usTotal), c.field)
		if got.Accepted != (c.want != "") || got.Accepted && got.Value != c.want {
			t.Errorf("%q: %s is %q, accepted %t; want %q", c.header, c.field, got.Value, got.Accepted, c.want)
		}
	}
}

func TestPlainLabel_DoesNotSettleTheOrderOfDayAndMonth(t *testing.T) {
	t.Parallel()
	fs := readText(t, "invoice", "INVOICE\nInvoice No: 48213\nDate: 03/04/2025\nDue Date: 05/06/2025\nTotal: 840.00")
	for _, name := range []string{"invoice_date", "due_date"} {
		if got := fixturetest.Field(fs, name); got.Value == "" || got.Accepted {
			t.Errorf("%s is %q, accepted %t", name, got.Value, got.Accepted)
		}
	}
}
