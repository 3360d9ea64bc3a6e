package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// wantOneHold checks that a result waits for exactly one hold, and that no other field than the hold's is in question.
// want.Box is ignored, but the hold must have a box.
func wantOneHold(t *testing.T, name string, got doc.Result, want doc.ReviewHold) {
	t.Helper()
	if len(got.Holds) != 1 || got.Route != doc.RouteReview {
		t.Errorf("%s: route %s, holds %+v, want %+v", name, got.Route, got.Holds, want)
		return
	}
	h := got.Holds[0]
	if h.Code != want.Code || h.Field != want.Field || h.Quote != want.Quote || h.Former != want.Former || h.Page != 1 || h.Box == nil {
		t.Errorf("%s: hold %+v, want %+v", name, h, want)
	}
	for _, f := range got.Fields {
		if f.Accepted == (f.Name == h.Field) {
			t.Errorf("%s: %s is accepted: %v; evidence %+v", name, f.Name, f.Accepted, f.Evidence)
		}
	}
}

func TestOneChangeIsOneHoldWhateverTheThreshold(t *testing.T) {
	t.Parallel()
	const laden, payload = "Laden                         28260 kg\n", "Payload                       13780 kg\n"
	for _, threshold := range []map[string]float64{nil, {"": 0.1}} {
		o := officeWithTwoTickets(t, doc.FromText)
		o.knowledge["ticket"] = lesson.Knowledge{Memory: o.knowledge["ticket"].Memory, Accept: threshold, AcceptKnown: threshold}
		for name, c := range map[string]struct {
			old, edited string
			want        doc.ReviewHold
		}{
			"heading": {"Weighbridge ticket\n", "Weighbridge ticket\nCANCELLED\n", doc.ReviewHold{Code: doc.HoldNewHeading, Quote: "CANCELLED"}},
			"two new lines": {"your custom", "your custom\nThe load was rejected\nat the gate",
				doc.ReviewHold{Code: doc.HoldNewText, Quote: "The load was rejected at the gate"}},
			"other sentence": {"Thank you for your custom", "Sorry about the delay",
				doc.ReviewHold{Code: doc.HoldChangedText, Quote: "Sorry about the delay", Former: "Thank you for your custom"}},
			"missing row":   {laden, "", doc.ReviewHold{Code: doc.HoldMissingText, Former: "Laden"}},
			"missing value": {"16 March 2026", "", doc.ReviewHold{Code: doc.HoldMissingValue, Field: "date"}},
			"other label": {"Payload", "Unladen",
				doc.ReviewHold{Code: doc.HoldChangedValue, Field: "payload", Quote: "Unladen 13780 kg", Former: "Payload"}},
			"other unit": {payload, strings.Replace(payload, "kg", "lb", 1),
				doc.ReviewHold{Code: doc.HoldChangedValue, Field: "payload", Quote: "13780 lb", Former: "kg"}},
		} {
			got := o.read(printedFrom(doc.FromText, strings.Replace(ticketText(2), c.old, c.edited, 1)))
			wantOneHold(t, fmt.Sprint(name, ", threshold ", threshold), got, c.want)
		}
	}
}

func TestThresholdAcceptsNothingInAnUnconfirmedLayout(t *testing.T) {
	t.Parallel()
	threshold := map[string]float64{"": 0.1}
	o := newOffice(t, ticketType)
	for n := range 2 {
		o.knowledge["ticket"] = lesson.Knowledge{Memory: o.knowledge["ticket"].Memory, Accept: threshold, AcceptKnown: threshold}
		got := o.wantRoute(fmt.Sprint("after ", n, " approvals"), printedFrom(doc.FromText, ticketText(n)), doc.RouteReview)
		if f := got.Field("number"); f.Accepted || !accept.Has(*f, accept.Threshold) {
			t.Errorf("after %d approvals: %+v", n, f)
		}
		o.approve(printedFrom(doc.FromText, ticketText(n)))
	}
	o.wantRoute("confirmed layout", printedFrom(doc.FromText, ticketText(2)), doc.RouteLocal)
	const other = "Cliff Quarry\n\nWeighbridge ticket\n\nTicket number: Q-1041\nDate: 9 May 2026\nVehicle: AB12 CDE\nPayload: 900 kg"
	wantValues(t, o.wantRoute("unknown layout", printedFrom(doc.FromText, other), doc.RouteReview), "ticket", "number", "Q-1041")
}

func TestUnitInItsOwnColumnIsCompared(t *testing.T) {
	t.Parallel()
	o := newOffice(t, ticketType)
	ticket := func(n int, unit string) doc.Reading {
		return printedFrom(doc.FromText, strings.Replace(ticketText(n), " kg\n\n", "            "+unit+"\n\n", 1))
	}
	o.approve(ticket(0, "kg"))
	o.approve(ticket(1, "kg"))
	o.wantRoute("same unit", ticket(2, "kg"), doc.RouteLocal)
	wantOneHold(t, "other unit", o.read(ticket(2, "lb")), doc.ReviewHold{Code: doc.HoldChangedValue, Field: "payload", Quote: "13780 lb", Former: "kg"})
}

func TestRevisedValueAndOtherCurrencyAreChanges(t *testing.T) {
	t.Parallel()
	o := newOffice(t, doc.Type{Name: "return", Title: "Return note", Fields: []doc.FieldSpec{
		{Name: "quantity", Type: doc.Number}, {Name: "fee", Title: "Handling fee", Type: doc.Money},
	}})
	note := func(n int, row, currency, remark string) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Avon Cooling Limited\n\nReturn note\n\n%-30sQuantity\n%-30s%d\n%s\n"+
			"Returns are accepted within thirty days\nHandling fee          %s%d.50\nSigned by the storekeeper\n%s\nKeep this note",
			"Article", []string{"Filter drier", "Fan motor", "Door seal"}[n], 20+n, row, currency, 30+n, remark))
	}
	o.approve(note(0, "", "£", "Bay 4"))
	o.approve(note(1, "", "£", "Gate 7"))
	wantValues(t, o.wantRoute("unchanged", note(2, "", "£", "Dock 2"), doc.RouteLocal), "return", "quantity", "22", "fee", "32.50")
	wantOneHold(t, "currency", o.read(note(2, "", "$", "Dock 2")), doc.ReviewHold{Code: doc.HoldChangedValue, Field: "fee", Quote: "$32.50", Former: "£"})
	for name, reading := range map[string]doc.Reading{
		"second row":     note(2, fmt.Sprintf("%-30s3\n", "Corrected"), "£", "Dock 2"),
		"repeated title": note(2, "", "£", "Final handling fee 9.00"),
	} {
		want := map[string]doc.HoldCode{"second row": doc.HoldChangedValue, "repeated title": doc.HoldNewText}[name]
		if got := o.read(reading); len(got.Holds) != 1 || got.Holds[0].Code != want {
			t.Errorf("%s: holds %+v", name, got.Holds)
		}
	}
}

func TestApprovalTeachesThePlaceThatWasShown(t *testing.T) {
	t.Parallel()
	o := newOffice(t, doc.Type{Name: "return", Title: "Return note", Fields: []doc.FieldSpec{{Name: "quantity", Type: doc.Number}}})
	note := func(quantity int) doc.Reading {
		return printedFrom(doc.FromText, fmt.Sprintf("Avon Cooling Limited\n\nReturn note\n\nArticle          Filter drier\nQuantity         %d\n\n"+
			"Returns are accepted within thirty days\n\nSheet 1          Copy 1", quantity))
	}
	o.approve(note(1))
	wantValues(t, o.read(note(7)), "return", "quantity", "7")
	o.approve(note(1))
	wantValues(t, o.wantRoute("third", note(12), doc.RouteLocal), "return", "quantity", "12")
}

func TestChangesToAnInvoiceAreHolds(t *testing.T) {
	t.Parallel()
	m := reviewMillInvoice(t, doc.FromText, 1, nil)
	got := answerAtBakery(t, m, printedFrom(doc.FromText, strings.Replace(laterMillInvoice, "...", "Betrag dankend erhalten\n...", 1)), mill)
	if !slices.ContainsFunc(got.Holds, func(h doc.ReviewHold) bool {
		return h.Code == doc.HoldChangedAmounts && h.Field == "gross_total" && h.Quote == "Betrag dankend erhalten" && h.Box != nil
	}) {
		t.Errorf("holds %+v", got.Holds)
	}
	got = answerAtBakery(t, m, printedFrom(doc.FromText, strings.Replace(laterMillInvoice, "...", "Neu im Sortiment: Dinkel\n...", 1)), mill)
	if got.Route != doc.RouteLocal {
		t.Errorf("new text holds an invoice: %+v", got.Holds)
	}
}

// hotelInvoice returns an invoice with the given address blocks on the right and, a little lower, on the left.
func hotelInvoice(number string, issuer, addressee []string, footer string) doc.Reading {
	left := slices.Concat([]string{"TAX INVOICE", ""}, addressee, make([]string, len(issuer)))
	var text strings.Builder
	for i, line := range left {
		fmt.Fprintf(&text, "%-48s%s\n", line, slices.Concat(issuer, make([]string, len(left)))[i])
	}
	return printedFrom(doc.FromText, text.String()+"Invoice number    "+number+`
Invoice date      14 May 2026

Description               Quantity       Amount
Oil seal                  15             100.00 GBP

                          Subtotal       100.00 GBP
                          VAT 20%         20.00 GBP
                          Total          120.00 GBP
...`+strings.Repeat("\n", 15)+footer)
}

func TestOwnInvoiceToASupplierWaitsIfTheCompanyHasOnlyAName(t *testing.T) {
	t.Parallel()
	const caterer, hotel = "Thornleigh Catering Ltd", "Ostlers Hotel Ltd"
	contacts := []string{"Tel: 01632 960310", "accounts@thornleigh.example", "VAT No: GB 999 0310 87"}
	theirs := append([]string{caterer, "5 Maltings Way", "Norwich", "NR3 2RU"}, contacts...)
	ours := []string{hotel, "Market Hill", "Ely", "CB7 4NP", "Tel: 01632 960555", "accounts@ostlers.example"}
	incoming, memory := hotelInvoice("INV-3401", theirs, ours[:4], caterer), &lesson.Memory{}
	memory.Remember(fixturetest.Type(t, "invoice"), lesson.Lesson{ID: "1", Reading: incoming, Labels: map[string]string{
		"seller_name": caterer, "invoice_number": "INV-3401", "invoice_date": "2026-05-14", "gross_total": "120.00",
	}})
	listed := masterdata.Supplier{Identity: masterdata.Identity{Name: caterer, VAT: []string{"GB999031087"}}}
	for _, m := range []*lesson.Memory{nil, memory} {
		for _, suppliers := range [][]masterdata.Supplier{nil, {listed}} {
			isDebt := func(reading doc.Reading) bool {
				masterData := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: hotel, Country: "GB"}}}, suppliers)
				q := Question{Type: "invoice", Types: types.Shipped(), Knowledge: Known{"invoice": {Memory: m}}, Site: masterData}
				out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), q)
				if err != nil {
					t.Fatal(err)
				}
				seller := fixturetest.Field(out.Result.Fields, "seller_name")
				return seller.Accepted && seller.Value == caterer
			}
			if !isDebt(hotelInvoice("INV-3402", theirs, ours[:4], caterer)) {
				t.Errorf("learned %v, listed %v: the supplier's own invoice is in doubt", m != nil, suppliers != nil)
			}
			for name, addressee := range map[string][]string{
				"full address": theirs,
				"no postcode":  append([]string{caterer, "5 Maltings Way, Norwich"}, contacts...),
				"labelled":     append([]string{"Bill to:", caterer}, contacts...),
			} {
				for _, footer := range []string{hotel, ""} {
					if isDebt(hotelInvoice("INV-3412", ours, addressee, footer)) {
						t.Errorf("%s, footer %q, learned %v, listed %v: the customer is accepted as the seller", name, footer, m != nil, suppliers != nil)
					}
				}
			}
		}
	}
}
