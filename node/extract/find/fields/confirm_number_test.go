package fields_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// readText extracts a document of the named type from lines that are separated by "\n", as a text layer.
func readText(t *testing.T, typeName, text string) []doc.Field {
	t.Helper()
	reading := fixturetest.Lines(strings.Split(text, "\n")...)
	reading.Pages[0].Source = doc.FromText
	documentType := fixturetest.Type(t, typeName)
	return accept.Decide(documentType, fields.Pick(reading, documentType))
}

const (
	letterhead = "Quellmoor Tools Ltd\n4 Mill Lane, Leeds LS1 4AP\n"
	itemLines  = "\nDate: 14 March 2026\nBill To: Harbour Foods Ltd\nDescription | Qty | Amount\nClamps | 2 | £60.00\nBolts | 4 | £40.00\n"
	totalLines = "| Subtotal | £100.00\n| VAT 20% | £20.00\n| Total | £120.00\n"
)

func TestNumber_IsConfirmedByThePageWithoutAModel(t *testing.T) {
	t.Parallel()
	numberOf := map[string]string{"invoice": "invoice_number", "purchase_order": "order_number", "delivery_note": "delivery_note_number"}
	for _, c := range []struct {
		typeName, header, want string
		accepted               bool
	}{
		{"invoice", "INVOICE\nInvoice No: 2026-0042", "2026-0042", true},
		{"invoice", "INVOICE\nInvoice No: 42", "42", true},
		{"invoice", "Invoice #7", "7", true},
		{"invoice", "INVOICE\n# 10457", "10457", true},
		{"invoice", "INVOICE\nNo. 10457", "10457", true},
		{"invoice", "INVOICE\nNumber: INV-204", "INV-204", true},
		{"invoice", "INVOICE | # 1045", "1045", true},
		{"invoice", "INVOICE INV-0042", "INV-0042", true},
		{"invoice", "FACTURE\nNUMÉRO: | CLIENT:\n# 5179 | C1029", "5179", true},
		{"invoice", "Facture n° 2022074519\nNuméro de dossier : 418273 - ORVA", "2022074519", true},
		{"invoice", "FAKTURA\nČíslo dokladu | 1064297\nZákazník číslo | 1348912.00.4", "1064297", true},
		{"invoice", "INVOICE\nInvoice Id: 88213-A", "88213-A", true},
		{"invoice", "INVOICE\nInvoice No: 2026 - 015", "2026-015", true},
		{"invoice", "INVOICE\nInvoice No: FA 26 001", "FA26001", true},
		{"invoice", "INVOICE\nInvoice No: 12 / 2026", "12/2026", true},
		{"invoice", "INVOICE\nInvoice No | Customer No\n77120 | 5531", "77120", true},
		{"invoice", "INVOICE\nCustomer number: 5531\nInvoice number: 77120", "77120", true},
		{"invoice", "INVOICE\nAccount number: 553100", "", false},
		{"invoice", "INVOICE\nCustomer No. 553100", "", false},
		{"invoice", "INVOICE\nNo. 12 Harbour Road", "", false},
		{"invoice", "INVOICE\nNo. 214, Harbour Road", "", false},
		{"invoice", "INVOICE\nSC123456", "", false},
		{"invoice", "Invoice 1 of 3", "", false},
		{"invoice", "Invoice 2026", "", false},
		{"invoice", "Invoice\n120 Harbour Road", "", false},
		{"invoice", "Invoice\n10115 Berlin", "", false},
		{"invoice", "Invoice\n0113 496 0000", "", false},
		{"invoice", "Invoice 03/2026", "", false},
		{"invoice", "INVOICE\nInvoice No: 4410\nInvoice No: 4411", "", false},
		{"invoice", "INVOICE\nBank account\nNumber: 31926819", "", false},
		{"purchase_order", "PURCHASE ORDER\nPO Number: 4500012", "4500012", true},
		{"purchase_order", "PURCHASE ORDER\nP.O. #: 1023", "1023", true},
		{"purchase_order", "PURCHASE ORDER #PO-5512", "PO-5512", true},
		{"purchase_order", "PURCHASE ORDER\nNo: PO-55120", "PO-55120", true},
		{"purchase_order", "PURCHASE ORDER\nVendor number: 55120", "", false},
		{"delivery_note", "DELIVERY NOTE\nDelivery note no: DN-3301", "DN-3301", true},
		{"delivery_note", "DELIVERY NOTE\nNo. 33010", "33010", true},
		{"delivery_note", "DELIVERY DOCKET\nAccount number: 88120\nDocket: 55012", "55012", true},
		{"delivery_note", "DELIVERY NOTE\nOrder number: 88120", "", false},
		{"delivery_note", "PACKING SLIP\nTracking number: 1Z8812044", "", false},
		{"delivery_note", "Lieferschein\nKunden Nr. 88120", "", false},
	} {
		got := fixturetest.Field(readText(t, c.typeName, letterhead+c.header+itemLines+totalLines), numberOf[c.typeName])
		if got.Accepted != c.accepted || c.accepted && got.Value != c.want {
			t.Errorf("%q: got %q, accepted %t; want %q, accepted %t", c.header, got.Value, got.Accepted, c.want, c.accepted)
		}
	}
}

func TestNumber_IsNoPartOfAnotherValue(t *testing.T) {
	t.Parallel()
	for _, header := range []string{
		"INVOICE\nGB29 NWBK 6016 1331 9268 19",
		"INVOICE\nIBAN number: GB29 NWBK 6016 1331 9268 19",
		"Invoice: GB29 NWBK 6016 1331 9268 19",
		"Invoice 14 March 2026",
		"INVOICE\nAccount number: 553100",
		"INVOICE\nPhone number: 0113 496 0000",
	} {
		if got := fixturetest.Field(readText(t, "invoice", letterhead+header+itemLines+totalLines), "invoice_number"); got.Value != "" {
			t.Errorf("%q: got the invoice number %q", header, got.Value)
		}
	}
}
