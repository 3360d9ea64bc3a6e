package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// The parts of an invoice that is dated 18 March 2025.
const (
	usHeader   = "Harrowgate Signal LLC\n410 Larch Avenue\nDayton, OH 45402\nINVOICE\nInvoice No: 48213\n"
	usBuyer    = "\n\nBill To:\nPellwick County Library\n12 Mill Street\nAkron, OH 44308\n\n"
	usItems    = "Description | Qty | Unit Price | Amount\nAntenna survey | 4 | $150.00 | $600.00\nCable tray | 6 | $40.00 | $240.00\n"
	usTotal    = "\n| | Total | $840.00\n\n"
	usIssuedOn = "2025-03-18"
)

func TestDate_OutsideTheHeaderIsNeverAccepted(t *testing.T) {
	t.Parallel()
	for name, body := range map[string]string{
		"the only row":         "Date | Description | | Amount\n03/14/2025 | Consulting | | $840.00\n" + usTotal,
		"a wrapped row":        "Date | Description | | Amount\n03/14/2025 | Consulting on the\n| antenna | | $840.00\n" + usTotal,
		"a row without a head": "03/14/2025 | Consulting | | $840.00\n" + usTotal,
		"a payment":            usItems + usTotal + "Payments received\nDate | Method | Amount\n03/27/2025 | Visa | $840.00",
		"an approval":          usItems + usTotal + "Approved by: R. Okon | Date: 03/27/2025",
		"a digital signature":  usItems + usTotal + "Digitally signed by R OKON\nDate: 2025.03.27 14:41:00",
		"a time stamp":         usItems + usTotal + "03/27/2025 2:41 PM",
		"a sentence":           usItems + usTotal + "Your previous invoice issued on February 20, 2025 is still unpaid.",
		"a cited invoice":      "Replaces invoice 47990 dated February 20, 2025\n" + usItems + usTotal,
	} {
		if got := fixturetest.Field(readText(t, "invoice", usHeader+usBuyer+body), "invoice_date"); got.Accepted {
			t.Errorf("%s: %s is accepted", name, got.Value)
		}
		if got := fixturetest.Field(readText(t, "invoice", usHeader+"| | March 18, 2025"+usBuyer+body), "invoice_date"); got.Value != usIssuedOn {
			t.Errorf("%s: %q outranks the date in the header", name, got.Value)
		}
		got := fixturetest.Field(readText(t, "invoice", usHeader+"Date: 03/18/2025"+usBuyer+body), "invoice_date")
		if got.Value != usIssuedOn || !got.Accepted {
			t.Errorf("%s: got %q, accepted %t; want the labelled date, accepted", name, got.Value, got.Accepted)
		}
	}
}

func TestDate_OwnLabelOutranksOtherDatesInTheHeader(t *testing.T) {
	t.Parallel()
	for header, accepted := range map[string]bool{
		"Bill Dt: 18 Mar 2025": true,
		"Bill Date 2 | Account Number | Amount Due\n03/18/2025 | 0123456789 | $840.00": true,
		"Terms | Invoice Date | Due Date\nOn receipt | 03/18/2025 | 03/28/2025":        true,
		"Date (MM/DD/YYYY): 03/18/2025":                                                true,
		"Invoice Date: 03/18/2025\nPO No: 7712 Date: 03/14/2025":                       true,
		"Date of issue: March 18, 2025\nDate paid: March 20, 2025":                     true,
		"Date: 03/18/2025\nJob Date: 03/14/2025\nAck Date: 03/19/2025":                 true,
		"March 18, 2025":                                     true,
		"Date: 03/18/2025\nDate: 03/19/2025":                 false,
		"Invoice Date: 03/18/2025\nInvoice Date: 03/19/2025": false,
		"| | 03/18/2025\n| | Net 30\n| | 04/17/2025":         false,
		"3/27/2025, 2:41 PM\n\nMarch 18, 2025":               false,
	} {
		got := fixturetest.Field(readText(t, "invoice", usHeader+header+usBuyer+usItems+usTotal), "invoice_date")
		if got.Accepted != accepted || accepted && got.Value != usIssuedOn {
			t.Errorf("%q: got %q, accepted %t; want accepted %t", header, got.Value, got.Accepted, accepted)
		}
	}
}

func TestDate_OfReceiptIsItsTimeStamp(t *testing.T) {
	t.Parallel()
	fs := readText(t, "receipt", "BRAMLEY HARDWARE LTD\nWood glue | 14.40\nTOTAL | £14.40\nSignature verified\n18/04/2026 14:32")
	if got := fixturetest.Field(fs, "date"); got.Value != "2026-04-18" || !got.Accepted {
		t.Errorf("got %q, accepted %t", got.Value, got.Accepted)
	}
}
