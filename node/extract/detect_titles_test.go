package extract_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract"
)

func TestDetect_TitlesOfOrdersAndDeliveryNotes(t *testing.T) {
	t.Parallel()
	items := []string{"Description | Quantity | Unit price | Amount", "Mooring rope | 1 | 500.00 | 500.00", "| | VAT 20% | 100.00", "| | Total | £600.00"}
	for _, c := range []struct {
		head []string
		want string
	}{
		{[]string{"^SURAT JALAN"}, "delivery_note"},
		{[]string{"DELIVERY ORDER - PHIẾU GIAO HÀNG", "Invoice No: 1220"}, "delivery_note"},
		{[]string{"Lieferschein / Delivery note"}, "delivery_note"},
		{[]string{"Albarán de cliente número: 318", "Cliente: Talleres Roca"}, "delivery_note"},
		{[]string{"Tipo documento | Numero | Data", "Documento di trasporto | 4 | 17/03/2026"}, "delivery_note"},
		{[]string{"Purchase order: 48213 | Date: 17 March 2026", "Supplier: Calder Fixings Ltd"}, "purchase_order"},
		{[]string{"^Invoice", "Delivery note: 4711 | Purchase order: 48213"}, "invoice"},
		{[]string{"Invoice No: 1220 | Delivery note no: 4711"}, "invoice"},
		{[]string{"^Invoice / Delivery note", "Invoice No: 1220"}, "invoice"},
		{[]string{"Number: 1220 | Delivery note: 4711", "Bill to: Wexcombe Ltd", "Due date: 16 April 2026"}, "invoice"},
	} {
		page := headedPage(slices.Concat([]string{"Tarnwick Chandlery Ltd", "4 Quay Street, Whitby YO21 1DN"}, c.head, items)...)
		if r := answerKind(t, page, extract.Question{}); r.Type != c.want {
			t.Errorf("%q: %s, want %s, from %+v", c.head, r.Type, c.want, r.TypeEvidence)
		}
	}
}
