package extract

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// joineryInvoice returns an invoice over £2,400.00 with a text "above" its items, "below" its total or "overleaf".
func joineryInvoice(where, text string) doc.Reading {
	at := map[string]string{where: text}
	pages := []string{`
Dunstead Joinery Ltd                        Invoice
73 Kiln Road                                Invoice no.       77120
Derby DE21 4AW                              Invoice date      14.03.2026
VAT No. GB487842002

Bill to:
Harbour Works Ltd

` + at["above"] + `

Description        Qty     Unit price          Amount
Wall unit           5       320.00           1,600.00
Worktop             5        80.00             400.00
                           Subtotal         £2,000.00
                           VAT 20%            £400.00
                           Total            £2,400.00

` + at["below"]}
	if where == "overleaf" {
		pages = append(pages, "Page 2 of 2\n\n"+text)
	}
	reading := fixturetest.Pages(pages...)
	for i := range reading.Pages {
		reading.Pages[i].Source = doc.FromText
	}
	return reading
}

func TestDeductionAnywhereHoldsTheInvoice(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	record := outcomes.OpenByName(t)
	invoice, copied := fixturetest.Type(t, "invoice"), fixturetest.Type(t, "invoice")
	copied.Name = "bill"
	for _, text := range []string{
		"Please deduct your £500 retainer when paying.",
		"Knock off the £350 that Sam handed us.",
		"Knock off the 350.00 that Sam handed us.",
		"Knock off the 350,- that Sam handed us.",
		"We hold GBP 1,200 of yours.",
		"We have set off £45.00 as we agreed last week.",
		"Your deposit of £400.00 is not shown here.",
		"We received your deposit of £50.00 on 2 March.",
		"Your booking fee of £60.00 was received last month.",
		"Late payment bears interest. Take £75.00 off for the broken door.",
		"CIS tax of £80.00 is to be deducted, so please send £2,320.00.",
		"Credit memo 118 for £140.00 including tax has been applied.",
		"As we agreed on the phone you only need to send us £2,000.00 now.",
		"Ihre Anzahlung von 500 £ ziehen Sie bitte ab.",
		"Goodwill     £45.00",
		"Your payment of £2,400.00 was received on 10 March 2026.",
		"Der Betrag wird mit Ihrem Guthaben von 3.000,00 £ verrechnet.",
		"We received your prepayment of £2,500.00.",
		"Goodwill for late delivery     -£150.00",
		"Interest correction     150.00-",
		"Booking fee refund -£300.00",
		"A goodwill allowance of £150.00 is granted for the late delivery.",
		"We have received your late payment of £500.00 towards this invoice.",
		"Davon übernimmt Ihre Versicherung 900,00 £.",
		"Dont 900,00 £ pris en charge par votre assurance.",
		"Your account is £3,000.00 in credit, which we will set against this invoice.",
		"Total includes £600.00 which your insurer pays directly.",
		"Your booking fee of £300.00 has been taken off, please send the rest.",
		"Goodwill     £-400.00",
		"Bereits gezahlt: 200,00 £. Rest zahlbar ohne Skonto.",
		"Token        £700.00\nLeaves     £1,700.00",
		"Payments\nCheque 11     £100.00\nCheque 12     £150.00\nCheque 13     £210.00",
	} {
		for _, where := range []string{"above", "below", "overleaf"} {
			for _, typ := range []doc.Type{invoice, copied} {
				got := answerWithMemory(t, typ, nil, joineryInvoice(where, text))
				record.Check(t, fmt.Sprintf("%q %s on the %s", text, where, typ.Name), fmt.Sprint("due ", got.Values("due_total"), ", ", outcomes.Route(got.Route == doc.RouteReview)))
				if len(got.Values("due_total")) == 0 && got.Route != doc.RouteReview {
					t.Errorf("%s with %q %s finishes without an amount due", typ.Name, text, where)
				}
				if due := fixturetest.Field(got.Fields, "due_total"); due.Value == "2400.00" && (due.Accepted || !got.HasHold(doc.HoldLooseAmount)) {
					t.Errorf("%s with %q %s: accepted %t, holds %v", typ.Name, text, where, due.Accepted, got.Holds)
				}
			}
		}
	}
}

func TestAdditionAnywhereHoldsTheInvoice(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"Please add £2,600 for customs duty.",
		"Please add £260 for customs duty.",
		"Please add a tip of £50.00 for the fitters.",
		"Bitte überweisen Sie zusätzlich 2.600,00 £ für den Zoll.",
	} {
		for _, where := range []string{"above", "below", "overleaf"} {
			got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice(where, text))
			if !got.HasHold(doc.HoldLooseAmount) {
				t.Errorf("%q %s: the holds are %v", text, where, got.Holds)
			}
		}
	}
}

func TestNegativeAmountBelowTotalIsNotTheTax(t *testing.T) {
	t.Parallel()
	bill := storageBill("Subtotal=2000.00", "VAT 20%=400.00", "Total=2400.00", "Goodwill=€-400.00")
	got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill)
	if due := fixturetest.Field(got.Fields, "due_total"); due.Value != "2000.00" && !got.HasHold(doc.HoldLooseAmount) {
		t.Errorf("got %+v with the holds %v", due, got.Holds)
	}
}

func TestExplainedAmountsAreNotLoose(t *testing.T) {
	t.Parallel()
	for _, text := range []string{
		"Registered in England, share capital £100.00",
		"Late payments incur a fee of £40.00.",
		"A handling fee of £15.00 applies to all small orders.",
		"Free delivery on orders over £250",
		"Free delivery on orders over £5,000",
		"Your payment of £2,400.00 must be received within 30 days.",
		"The total of £2,400.00 will be deducted from your bank account.",
		"Im Rechnungsbetrag sind Lohnkosten von 1.475,60 £ enthalten.",
		"Indemnité forfaitaire pour frais de recouvrement : 40 £.",
		"Vielen Dank. Mit Skonto zahlen Sie 2.350,00 £.",
		"Further work costs £45.00 per hour, travel £1.20/km.",
		"Fitting took 7.50 hours on 12.03.2026",
		"Open 9.00 - 17.30, telephone 01.42.68.53.00",
		"12.10 The goods remain our property.",
		"1 GBP = 1.17 EUR",
		"Delivered at 10.30 am",
		"Total hours:     12.50",
		"Zone B       £14.20       £19.90",
		"2% discount (£48.00) if paid within 10 days: £2,352.00",
		"We are insured up to £5,000,000.",
		"Labour        £1,250.00\nMaterial        £750.00",
		"14.04.2026     £1,000.00\n14.05.2026     £1,400.00",
		"Monday       12.10\nTuesday      17.35\nFriday       44.00",
		"Hinges     3     4.50     13.50",
	} {
		for _, where := range []string{"above", "below", "overleaf"} {
			if got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice(where, text)); len(got.LooseAmounts) > 0 {
				t.Errorf("%q %s: got %+v", text, where, got.LooseAmounts)
			}
		}
	}
}

func TestLooseAmountIsAskedOnce(t *testing.T) {
	t.Parallel()
	const note = "In March we gave £75.00 to the lifeboats."
	invoice, first := fixturetest.Type(t, "invoice"), joineryInvoice("below", note)
	lessons := []lesson.Lesson{approveUnchanged(t, first)}
	for i := range 6 { // more than a template holds
		lessons = append(lessons, approveUnchanged(t, joineryInvoice("", "")))
		lessons[i+1].ID = fmt.Sprint("later", i)
	}
	stored, err := json.Marshal(lesson.NewMemory(invoice, lessons))
	memory := &lesson.Memory{}
	if err != nil || json.Unmarshal(stored, memory) != nil || strings.Contains(string(stored), "lifeboats") {
		t.Fatalf("the memory cannot be stored without its text: %v", err)
	}
	for name, c := range map[string]struct {
		next  doc.Reading
		holds bool
	}{
		"another month":    {withText(first, "March", "April"), false},
		"another place":    {joineryInvoice("overleaf", note+"\nLate payments incur a fee of £40.00."), false},
		"a new sentence":   {joineryInvoice("below", note+"\nKeep that back."), true},
		"another amount":   {withText(first, "75.00", "85.00"), true},
		"other words":      {withText(first, "lifeboats", "buyer"), true},
		"another supplier": {withText(first, "Dunstead", "Elmcombe", "GB487842002", "GB540026982"), true},
	} {
		if got := answerWithMemory(t, invoice, memory, c.next); got.HasHold(doc.HoldLooseAmount) != c.holds || len(got.LooseAmounts) != 1 {
			t.Errorf("%s: got %+v", name, got.LooseAmounts)
		}
	}
	corrected := approveUnchanged(t, first)
	corrected.ID, corrected.Labels["due_total"] = "second", "2325.00"
	if got := answerWithMemory(t, invoice, lesson.NewMemory(invoice, append(lessons, corrected)), first); !got.HasHold(doc.HoldLooseAmount) {
		t.Errorf("after a later correction: got %+v", got.LooseAmounts)
	}
}

func TestCreditIncludingTaxIsNotTheTax(t *testing.T) {
	t.Parallel()
	bill := storageBill("Subtotal=2000.00", "Total=2000.00", "Credit memo 118 for 140.00 EUR including tax has been applied. Please remit 1860.00")
	if tax := fixturetest.Field(answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, bill).Fields, "tax_total"); tax.Value == "140.00" {
		t.Errorf("got %+v", tax)
	}
}

func TestRequestedWholeNumberHoldsTheInvoice(t *testing.T) {
	t.Parallel()
	for text, held := range map[string]bool{
		"Please pay only 450.": true, "Thank you for your order. Please pay only 450.": true,
		"Please transfer just 1,950 by Friday.": true, "As agreed, please remit 450.": true,
		"Bitte überweisen Sie nur 450.": true, "Bitte nur noch 450 überweisen.": true, "Ne payez que 450.": true,
		"Please pay 2400.": false, "Please pay within 60 days.": false, "Please pay 60 days after delivery.": false,
		"Please pay to account 1234.": false, "Only 120 left in stock.": false, "Please pay quoting 450.": false,
	} {
		for _, where := range []string{"above", "below", "overleaf"} {
			got := answerWithMemory(t, fixturetest.Type(t, "invoice"), nil, joineryInvoice(where, text))
			if due := fixturetest.Field(got.Fields, "due_total"); held && due.Accepted || !held && hasOpenAmount(got) {
				t.Errorf("%q %s: got %s due and %+v, want held: %v", text, where, due.Value, got.LooseAmounts, held)
			}
		}
	}
}
