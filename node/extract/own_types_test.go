package extract

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// ticketType has neither keywords, labels nor a list of needed fields.
var ticketType = doc.Type{Name: "ticket", Title: "Weighbridge tickets", Fields: []doc.FieldSpec{
	{Name: "number", Title: "Ticket number", Type: doc.Identifier}, {Name: "date", Type: doc.Date},
	{Name: "vehicle", Type: doc.Text}, {Name: "payload", Type: doc.Number},
}}

// ticketText returns the n-th ticket of a quarry. The material is not a field, and is the same on the first two.
func ticketText(n int) string {
	return fmt.Sprintf(`Harbour Aggregates Ltd
12 Quay Road, Bristol

Weighbridge ticket

Ticket no.                    WT-%d
Date                          %d March 2026
Vehicle                       %s
Material                      %s
Laden                         %d kg
Payload                       %d kg

Thank you for your custom`, 7711+27*n, 14+n, []string{"KX21 ABC", "LM70 RTE", "BD19 OPQ"}[n%3],
		[]string{"Crushed granite", "Washed sand"}[n/2%2], 27640+310*n, 13440+170*n)
}

// enlarged returns a born-digital page on which the given words are twice as high as the others.
func enlarged(text string, words ...string) doc.Reading {
	reading := printedFrom(doc.FromText, text)
	for i, w := range reading.Pages[0].Words {
		if slices.Contains(words, w.Text) {
			reading.Pages[0].Words[i].Box[1], reading.Pages[0].Words[i].Box[3] = w.Box[1]-10, w.Box[3]+10
		}
	}
	return reading
}

// office detects and reads documents with the built-in types and its own, and learns from their reviews.
type office struct {
	t         *testing.T
	types     []doc.Type
	knowledge Known
	requested string // the name of a type, or "" for detection
}

func newOffice(t *testing.T, own ...doc.Type) *office {
	all := slices.DeleteFunc(types.Shipped(), func(x doc.Type) bool { _, ok := lookup.Type(own, x.Name); return ok })
	return &office{t: t, types: append(all, own...), knowledge: Known{}}
}

func (o *office) read(reading doc.Reading) doc.Result {
	o.t.Helper()
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(reading), Question{Type: o.requested, Types: o.types, Knowledge: o.knowledge})
	if err != nil {
		o.t.Fatal(err)
	}
	out.Result.DescribeHolds(func(h *doc.ReviewHold) { // as a node does for a reviewer
		if h.FormerRef != "" {
			h.Former, _ = o.knowledge[out.Result.Type].Memory.ResolveReference(h.FormerRef)
		}
	})
	return out.Result
}

// approve confirms a document as it was read, apart from the corrections, which alternate between names and values.
// The reviewer types these values, and does not point at them.
func (o *office) approve(reading doc.Reading, corrections ...string) {
	o.t.Helper()
	result := o.read(reading)
	typ, _ := lookup.Type(o.types, result.Type)
	k := o.knowledge[typ.Name]
	if k.Memory == nil {
		k.Memory = &lesson.Memory{}
	}
	l := lesson.Lesson{ID: fmt.Sprint(k.Memory.Templates.Len()), Reading: reading, Labels: map[string]string{}, Read: map[string]string{}}
	l.Fields = slices.DeleteFunc(slices.Clone(result.Fields), func(f doc.Field) bool { return slices.Contains(corrections, f.Name) })
	for _, f := range result.Fields {
		if f.Type == doc.Table {
			l.ApprovedTables = append(l.ApprovedTables, f)
		} else {
			l.Labels[f.Name], l.Read[f.Name] = f.Value, f.Value
		}
	}
	for pair := range slices.Chunk(corrections, 2) {
		l.Labels[pair[0]] = pair[1]
	}
	k.Memory.Remember(typ, l)
	o.knowledge[typ.Name] = k
}

func (o *office) wantRoute(what string, reading doc.Reading, want doc.Route) doc.Result {
	o.t.Helper()
	got := o.read(reading)
	if got.Route != want {
		o.t.Errorf("%s: route %s, want %s; type %s, unverified %v, holds %v, fields %+v",
			what, got.Route, want, got.Type, got.UnverifiedFields(), got.Holds, got.Fields)
	}
	return got
}

func wantValues(t *testing.T, r doc.Result, typeName string, values ...string) {
	t.Helper()
	if r.Type != typeName || r.IsTypeUncertain() {
		t.Errorf("type %s (%v), want %s", r.Type, r.TypeConfidence, typeName)
	}
	for pair := range slices.Chunk(values, 2) {
		if got := fixturetest.Field(r.Fields, pair[0]).Value; got != pair[1] {
			t.Errorf("%s: %s is %q, want %q", typeName, pair[0], got, pair[1])
		}
	}
}

func TestThirdDocumentOfALayoutGoesStraightThrough(t *testing.T) {
	t.Parallel()
	withIssuer := ticketType
	withIssuer.Fields = append(slices.Clone(ticketType.Fields), doc.FieldSpec{Name: "quarry", Type: doc.Name, Hint: "top"})
	withIssuer.Needed = []string{"quarry", "number", "payload"}
	for _, typ := range []doc.Type{ticketType, withIssuer} {
		for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
			o := newOffice(t, typ)
			for n := range 2 {
				got := o.wantRoute(fmt.Sprint(source, " ticket ", n), printedFrom(source, ticketText(n)), doc.RouteReview)
				wantValues(t, got, "ticket", "number", fmt.Sprint("WT-", 7711+27*n), "payload", fmt.Sprint(13440+170*n))
				o.approve(printedFrom(source, ticketText(n)))
			}
			got := o.wantRoute(fmt.Sprint(source, " third ticket"), printedFrom(source, ticketText(2)), doc.RouteLocal)
			wantValues(t, got, "ticket", "number", "WT-7765", "date", "2026-03-16", "vehicle", "BD19 OPQ", "payload", "13780")
			if templates := strings.Count(strings.Join(got.Models, " "), "template@"); templates != 2 {
				t.Errorf("the result names %d confirmed documents, so undoing the other would not reopen it", templates)
			}
		}
	}
}

func TestLayoutWithShiftingColumnsOrLabelsAbove(t *testing.T) {
	t.Parallel()
	shifted := func(n int) string {
		return strings.ReplaceAll(ticketText(n), strings.Repeat(" ", 18), strings.Repeat(" ", 18-3*n))
	}
	labelsAbove := func(n int) string {
		return fmt.Sprintf("Weighbridge ticket\n\n%-24s%-24s%s\nWT-%-21d%-24s%d March 2026\n\nPayload\n%d kg", "Ticket number", "Vehicle", "Date",
			7711+27*n, []string{"Tipper north", "Flatbed south", "Mixer east"}[n], 14+n, 13440+170*n)
	}
	for name, text := range map[string]func(int) string{"shifting columns": shifted, "labels above": labelsAbove} {
		o := newOffice(t, ticketType)
		o.approve(printedFrom(doc.FromText, text(0)))
		o.approve(printedFrom(doc.FromText, text(1)))
		got := o.wantRoute(name, printedFrom(doc.FromText, text(2)), doc.RouteLocal)
		wantValues(t, got, "ticket", "number", "WT-7765", "date", "2026-03-16", "payload", "13780")
	}
}

func officeWithTwoTickets(t *testing.T, source doc.Source) *office {
	o := newOffice(t, ticketType)
	o.approve(printedFrom(source, ticketText(0)))
	o.approve(printedFrom(source, ticketText(1)))
	return o
}

func TestAnythingNewOnThePageHoldsTheDocument(t *testing.T) {
	t.Parallel()
	const laden, payload = "Laden                         28260 kg\n", "Payload                       13780 kg\n"
	for _, source := range []doc.Source{doc.FromText, doc.FromOCR} {
		o := officeWithTwoTickets(t, source)
		for name, change := range map[string][2]string{
			"another heading":      {"Weighbridge ticket\n", "Weighbridge ticket\nCANCELLED\n"},
			"note beside a value":  {"WT-7765", "WT-7765                 Duplicate"},
			"new row":              {payload, payload + "Deduction                     400 kg\n"},
			"new sentence":         {"your custom", "your custom\nThe load was rejected"},
			"missing label":        {laden, ""},
			"missing value":        {"BD19 OPQ", ""},
			"text that goes on":    {"BD19 OPQ", "BD19 OPQ   c/o"},
			"another label":        {"Payload", "Unladen"},
			"rows in other order":  {laden + payload, payload + laden},
			"another unit":         {"13780 kg", "13780 lb"},
			"another number shape": {"WT-7765", "7765/B"},
		} {
			text := strings.Replace(ticketText(2), change[0], change[1], 1)
			if text == ticketText(2) {
				t.Fatalf("%s: nothing was altered", name)
			}
			o.wantRoute(fmt.Sprint(source, ", ", name), printedFrom(source, text), doc.RouteReview)
		}
		stamped := printedFrom(source, ticketText(2))
		stamped.Pages[0].Overlays = []string{"REFUSED"}
		o.wantRoute("stamp", stamped, doc.RouteReview)
		longer := fixturetest.Pages(ticketText(2), "Notes from the driver")
		longer.Pages[0].Source = source
		o.wantRoute("further page", longer, doc.RouteReview)
	}
	moved := strings.Replace(ticketText(2), "13780 kg", strings.Repeat(" ", 30)+"13780 kg", 1)
	officeWithTwoTickets(t, doc.FromText).wantRoute("moved value", printedFrom(doc.FromText, moved), doc.RouteReview)
	blurred := printedFrom(doc.FromOCR, ticketText(2))
	blurred.Pages[0].Words[slices.IndexFunc(blurred.Pages[0].Words, func(w doc.Word) bool { return w.Text == "13780" })].Confidence = 0.8
	officeWithTwoTickets(t, doc.FromOCR).wantRoute("blurred value", blurred, doc.RouteReview)
}

func TestCorrectionWithdrawsTheTrustInALayout(t *testing.T) {
	t.Parallel()
	o, ticket := officeWithTwoTickets(t, doc.FromText), func(n int) doc.Reading { return printedFrom(doc.FromText, ticketText(n)) }
	o.approve(ticket(2), "payload", "28260")
	o.wantRoute("after the correction", ticket(3), doc.RouteReview)
	o.approve(ticket(3), "payload", "28570")
	o.approve(ticket(4), "payload", "28880")
	wantValues(t, o.wantRoute("after further approvals", ticket(5), doc.RouteLocal), "ticket", "payload", "29190")
}

func TestTableInAConfirmedLayout(t *testing.T) {
	t.Parallel()
	o := newOffice(t, doc.Type{Name: "picking", Title: "Picking list", Fields: []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier}, {Name: "urgent", Type: doc.YesNo},
		{Name: "goods", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "article", Type: doc.Text}, {Name: "quantity", Type: doc.Number}}},
	}})
	list := func(reference, urgent string, rows ...string) doc.Reading {
		head := []string{"Northway Timber Yard", "", "Picking list", "", "Reference|" + reference, "Urgent|" + urgent, "", "Article|Quantity"}
		reading := fixturetest.Lines(slices.Concat(head, rows, []string{"", "", "", "Checked by the warehouse"})...)
		reading.Pages[0].Source = doc.FromText
		return reading
	}
	o.approve(list("P-1041", "yes", "Pine batten|40", "Oak board|12"))
	o.approve(list("P-1077", "no", "Wood glue|3"))
	got := o.wantRoute("three rows", list("P-1102", "no", "Screws|400", "Hinges|18", "Dowels|90"), doc.RouteLocal)
	if rows := fixturetest.Field(got.Fields, "goods").Rows; len(rows) != 3 || len(got.UnverifiedFields()) > 0 {
		t.Errorf("rows %+v, unverified %v", rows, got.UnverifiedFields())
	}
	o.wantRoute("row without quantity", list("P-1103", "no", "Screws|400", "Hinges|", "Dowels|90"), doc.RouteReview)
}

const orderBody = `
Supplier:                               Order no.        PO-2026-0412
Kranich Office Supplies Ltd             Order date       14 March 2026
4 Kiln Lane                             Delivery date    28 March 2026
Leeds LS1 4AB

Description                   Qty       Unit price       Amount
Copy paper                    40        4.00             160.00
Binders                       20        2.00             40.00

                                        Subtotal         200.00
                                        VAT 20%          40.00
                                        Total            240.00 GBP
Payment terms: 30 days. Please quote the order number on your invoice.`

func TestHeadingIdentifiesTheType(t *testing.T) {
	t.Parallel()
	own := func(name, title string, keywords ...string) []doc.Type {
		return []doc.Type{{Name: name, Title: title, Keywords: keywords, Fields: []doc.FieldSpec{{Name: "total", Type: doc.Money}}}}
	}
	for _, c := range []struct {
		heading, large, want string
		own                  []doc.Type
	}{
		{"PURCHASE ORDER", "", "purchase_order", nil},
		{"Purchase Order No. 4711", "Purchase Order No. 4711", "purchase_order", nil},
		{"Bestellung", "Bestellung", "purchase_order", nil},
		{"Bon de commande", "", "purchase_order", nil},
		{"Delivery note", "", "delivery_note", nil},
		{"Lieferschein Nr. 881", "Lieferschein Nr. 881", "delivery_note", nil},
		{"Följesedel", "", "delivery_note", nil},
		{"Invoice\n\nPurchase order 4711", "Invoice", "invoice", nil},
		{"Invoice 88\n\nPurchase order\n4711", "", "invoice", nil},
		{"Invoice\n\nDelivery note 881", "Invoice", "invoice", nil},
		{"Invoice / Delivery note", "Invoice / Delivery note", "invoice", nil},
		{"Order confirmation\n\nPurchase order 4711", "", "notice", nil},
		{"Freight invoice", "Freight invoice", "freight", own("freight", "Carriage", "freight invoice")},
		{"Monthly Service Report", "Monthly Service Report", "report", own("report", "Service reports")},
		{"Lieferschein", "", "goods_in", own("goods_in", "Goods in", "Lieferschein")},
		{"Wareneingang", "", "delivery_note", own("delivery_note", "Ours", "Wareneingang")},
		{"Invoice", "Invoice", "invoice", own("power", "Power", "invoice", "kWh")},
		{"Invoice", "Harbour Works Invoice", "invoice", own("harbour", "Ticket", "Harbour Works")},
	} {
		got := newOffice(t, c.own...).read(enlarged("Harbour Works\n\n"+c.heading+"\n"+orderBody, strings.Fields(c.large)...))
		if got.Type != c.want || c.want != "invoice" && got.IsTypeUncertain() {
			t.Errorf("%q: type %s (%v), want %s", c.heading, got.Type, got.TypeConfidence, c.want)
		}
	}
}

func TestPurchaseOrderAndDeliveryNote(t *testing.T) {
	t.Parallel()
	o := newOffice(t)
	wantValues(t, o.read(printedFrom(doc.FromText, "Harbour Works Ltd\n\nPURCHASE ORDER\n"+orderBody)), "purchase_order", "order_number", "PO-2026-0412",
		"order_date", "2026-03-14", "delivery_date", "2026-03-28", "total", "240.00", "supplier_name", "Kranich Office Supplies Ltd")
	note := fixturetest.Lines("Kranich GmbH", "Hafenstraße 12, 20457 Hamburg", "", "Lieferschein", "", "Lieferschein-Nr.|LS-40117", "Lieferdatum|14.03.2026",
		"Ihre Bestellung|B-7781", "", "Bezeichnung|Menge|Einheit", "Kopierpapier|40|Pack", "Ordner|20|Stück")
	got := o.read(note)
	wantValues(t, got, "delivery_note", "delivery_note_number", "LS-40117", "delivery_date", "2026-03-14", "order_reference", "B-7781")
	if rows := fixturetest.Field(got.Fields, "line_items").Rows; len(rows) != 2 {
		t.Errorf("rows %+v", rows)
	}
}
