package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestPaymentCodeDoesNotShowThatAnInvoiceIsUnpaid(t *testing.T) {
	t.Parallel()
	for _, code := range []string{
		"BCD\n002\n1\nSCT\n\nFenwick Self Storage Ltd\nDE89370400440532013000\nEUR120.00",
		"SPD*1.0*ACC:DE89370400440532013000*AM:120.00*CC:EUR",
	} {
		for last, isDue := range map[string]bool{"Amount due=120.00": true, "Paid by Visa=120.00": false, "Balance due=0.00": false} {
			bill := storageBill("Net total=100.00", "VAT 20%=20.00", "Total=120.00", last)
			bill.Pages[0].Symbols = []doc.Symbol{{Text: code, Box: doc.Box{10, 900, 110, 1000}}}
			due := fixturetest.Field(answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill).Fields, "due_total")
			if (due.Accepted && due.Value == "120.00") != isDue {
				t.Errorf("%.3s with %s: got %+v", code, last, due)
			}
		}
	}
}

func TestAccountInBuyersAddressNeedsReview(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]bool{"Bill to:\nNorvale Foods Ltd": true, "Supplier:\nFenwick Ltd": false} {
		bill := fixturetest.Pages("Fenwick Ltd\n\nInvoice 4711\n\n" + heading + "\nBank account: 70012288\n\nTotal     120.00")
		if res := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill); res.HasWarning(doc.WarnPayeeUnconfirmed) != want {
			t.Errorf("%q: got %v", heading, res.Warnings)
		}
	}
}
