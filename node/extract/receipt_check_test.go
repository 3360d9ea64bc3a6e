package extract

import (
	"fmt"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
)

const shopAddress = "7 Orchard Row, York YO24 3BD"

func tillReceipt(head, settlement string) doc.Reading {
	return printedFrom(doc.FromText, fmt.Sprintf(`%s

RECEIPT
Date: 21 May 2025   12:41

Soup of the day             7.00
Rye sandwich                5.00

Net                        10.00
VAT 20%%                     2.00
TOTAL GBP                  12.00
%-27s12.00

Thank you`, head, settlement))
}

func TestReceiptsCompanyNeedsEvidence(t *testing.T) {
	t.Parallel()
	for head, want := range map[string]doc.Route{
		"Wren & Kettle\n" + shopAddress:        doc.RouteLocal,
		"Wren & Kettle Ltd":                    doc.RouteLocal,
		"Plover\n7 Orchard Row, York Y024 3BD": doc.RouteLocal,
		"Plover\nwww.plover.co.uk":             doc.RouteLocal,
		shopAddress:                            doc.RouteReview,
		"41 Quay Road, Hull HU1 2PN":           doc.RouteReview,
		"7 Orchard Row\nYork YO24 3BD":         doc.RouteReview,
		"Tel. 01904 496012\n" + shopAddress:    doc.RouteReview,
		shopAddress + "\nOpen every day":       doc.RouteReview,
	} {
		newOffice(t).wantRoute(head, tillReceipt(head, "Cash"), want)
	}
}

func TestSlantedWordIsNotAReceiptsCompany(t *testing.T) {
	t.Parallel()
	words := tillReceipt("\n\n\n\nPlover\n"+shopAddress, "Cash")
	newOffice(t).wantRoute("horizontal", words, doc.RouteLocal)
	box := &words.Pages[0].Words[0].Box
	box[1] = box[3] - box.W()
	newOffice(t).wantRoute("slanted", words, doc.RouteReview)
}

func TestReceiptsCompanyIsConfirmedOnce(t *testing.T) {
	t.Parallel()
	o, words := newOffice(t), tillReceipt(shopAddress+"\nWren & Kettle\nTel. 01904 496012", "Cash")
	o.wantRoute("first", words, doc.RouteReview)
	o.approve(words, "company", "Wren & Kettle")
	wantValues(t, o.wantRoute("second", words, doc.RouteLocal), "receipt", "company", "Wren & Kettle")
}

func TestUnknownLineThatRepeatsAReceiptsTotalHolds(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		"Cash": false, "Paid by Visa XXXX4417": false, "Card payment GBP": false, "Amount tendered": false,
		"Cash paid out": true, "Credited to your card": true, "Money back": true, "Auszahlung bar": true,
	} {
		got := newOffice(t).read(tillReceipt("Wren & Kettle\n"+shopAddress, line))
		isHeld := slices.ContainsFunc(got.Holds, func(h doc.ReviewHold) bool { return h.Warning == doc.WarnSettlementUnknown })
		if isHeld != want {
			t.Errorf("%s: the holds are %+v", line, got.Holds)
		}
	}
}

func TestReceiptWithASmallerPaymentWaits(t *testing.T) {
	t.Parallel()
	const settlement = "Coupon                      5.00\nCard                        7.00\nTotal                      "
	newOffice(t).wantRoute("coupon", tillReceipt("Wren & Kettle Ltd", settlement), doc.RouteReview)
}

func TestReceiptDoesNotFinishWithoutItsTip(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	const paid = "Tip                         2.00\nCard                       14.00\nTotal                      "
	got := newOffice(t).read(tillReceipt("Wren & Kettle Ltd", paid))
	record.Check(t, "paid tip", outcomes.Describe(slices.Contains(got.Values("total"), "14.00"), got.Route == doc.RouteReview))
	if got.Route != doc.RouteReview && !slices.Contains(got.Values("total"), "14.00") {
		t.Errorf("the receipt finishes with the total %v", got.Values("total"))
	}
	const suggested = "Suggested tip 10%           1.20\nCard                       "
	newOffice(t).wantRoute("suggested", tillReceipt("Wren & Kettle Ltd", suggested), doc.RouteLocal)
}

func TestSloganIsNotAReceiptsCompany(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenByName(t)
	got := newOffice(t).read(tillReceipt("Plover\nFresh every day\n"+shopAddress, "Cash"))
	record.Check(t, "slogan", outcomes.Describe(slices.Contains(got.Values("company"), "Plover"), got.Route == doc.RouteReview))
	if got.Route != doc.RouteReview && slices.Contains(got.Values("company"), "Fresh every day") {
		t.Error("the receipt finishes with its slogan as the company")
	}
}
