package extract

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

const invoiceForSchema = `Anker Tools Ltd
1 Quay Street

Invoice

Invoice number: 4711
Invoice date: 2026-03-14
Due date: 2026-04-13
Project: Harbour wall
Extras: none

Description              Quantity     Unit price       Amount
Hammer                          2          31.50        63.00
Saw                             4          11.00        44.00

                                      Subtotal         107.00
                                      VAT 20 %          21.40
                                      Total EUR        128.40

Please pay this invoice within 30 days by bank transfer.`

const purchaseSchema = `{"title":"Purchase","properties":{"vendor":{"properties":{"name":{"type":"string"}}},"total":{"type":"number"},
	"project":{"type":"string"},"extras":{"type":"object"},
	"items":{"items":{"properties":{"name":{"type":"string"},"amount":{"type":"number"},"unitPrice":{"type":"array"}}}}}}`

// readAsSchema extracts a page as the type of a schema.
func readAsSchema(t *testing.T, schema string, page doc.Reading) (doc.Result, jsonschema.Shaped) {
	t.Helper()
	typ, err := jsonschema.Convert([]byte(schema), "own")
	if err != nil {
		t.Fatal(err)
	}
	out, err := New(Config{OCR: noOCR{}}).Answer(WordsFromPages(page), Question{Type: typ.Name, Types: []doc.Type{typ}})
	if err != nil {
		t.Fatal(err)
	}
	shaped, err := jsonschema.Shape(typ, out.Result)
	if err != nil {
		t.Fatal(err)
	}
	return out.Result, shaped
}

func TestSchemaGetsTheValuesOfAnInvoice(t *testing.T) {
	t.Parallel()
	r, got := readAsSchema(t, purchaseSchema, enlarged(invoiceForSchema, "Invoice"))
	const want = `{"vendor":{"name":"Anker Tools Ltd"},"total":128.4,"project":"Harbour wall","items":[{"name":"Hammer","amount":63},{"name":"Saw","amount":44}]}`
	if string(got.Data) != want {
		t.Errorf("got %s, want %s", got.Data, want)
	}
	for pointer, isAccepted := range map[string]bool{"/total": true, "/items/1/amount": true, "/project": false} {
		if v := got.Values[pointer]; v.Accepted != isAccepted || v.Box == nil || v.Evidence == "" {
			t.Errorf("%s: %+v", pointer, v)
		}
	}
	if !accept.Has(*r.Field("total"), accept.TotalConfirmed) || r.Field("extras") != nil {
		t.Errorf("fields %+v", r.Fields)
	}
}

func TestSchemaKeepsTheHoldsOfAnInvoice(t *testing.T) {
	t.Parallel()
	const schema = `{"properties":{"total":{"type":"number"}}}`
	if r, _ := readAsSchema(t, schema, enlarged(invoiceForSchema, "Invoice")); r.Route != doc.RouteLocal {
		t.Errorf("a confirmed total has the route %s: %v", r.Route, r.Holds)
	}
	r, _ := readAsSchema(t, schema, enlarged(invoiceForSchema+"\n\nThis invoice has been cancelled. Please do not pay.", "Invoice"))
	if !r.HasHold(doc.HoldCancelled) {
		t.Errorf("a cancelled invoice has the holds %v", r.Holds)
	}
}

func TestInvoiceRulesAcceptNothingElse(t *testing.T) {
	t.Parallel()
	headed := func(heading string) doc.Reading {
		text := strings.NewReplacer("Invoice number", "Reference", "Invoice date", "Date", "Invoice", heading).Replace(invoiceForSchema)
		return enlarged(text, strings.Fields(heading)...)
	}
	const properties = `"properties":{"total":{"type":"number"},"items":{"items":{"properties":{"amount":{"type":"number"}}}}}}`
	for _, c := range []struct {
		schema string
		page   doc.Reading
	}{
		{`{"title":"Lease",` + properties, headed("Lease agreement")},
		{`{"title":"LeaseAgreement",` + properties, headed("Lease agreement")},
		{`{` + properties, headed("Lease agreement")},
		{`{"title":"Invoice",` + properties, headed("Quotation")},
		{`{"title":"Invoice",` + properties, headed("Credit note")},
		{`{"properties":{"total":{"type":"number","description":"The total before tax"}}}`, enlarged(invoiceForSchema, "Invoice")},
	} {
		r, got := readAsSchema(t, c.schema, c.page)
		if r.Field("total") == nil || slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Accepted }) || got.Values["/items/0/amount"].Accepted {
			t.Errorf("%.40s on %q: %+v", c.schema, c.page.Pages[0].Words[6].Text, got.Values)
		}
	}
}

func TestSchemaWithOnlyAStructuredField(t *testing.T) {
	t.Parallel()
	r, got := readAsSchema(t, `{"additionalProperties":{"type":"string"}}`, enlarged(invoiceForSchema))
	if string(got.Data) != `{}` || r.Route != doc.RouteReview {
		t.Errorf("got %s, route %s", got.Data, r.Route)
	}
}

func TestSchemaGetsTheTimeAfterADate(t *testing.T) {
	t.Parallel()
	for printed, want := range map[string]string{
		"11 November 2026 14:35":         "2026-11-11T14:35:00Z",
		"11 November 2026 at 12:05 a.m.": "2026-11-11T00:05:00Z",
		"2026-11-11 2:35:10 PM":          "2026-11-11T14:35:10Z",
		"2026-11-11T10:00:00.5+01:00":    "2026-11-11T10:00:00.5+01:00",
		"2026-11-11T10:00:00Z":           "2026-11-11T10:00:00Z",
		"2026-11-11 10:00-11:00":         "2026-11-11T10:00:00Z",
		"2026-11-11              09:00":  "2026-11-11T00:00:00Z",
	} {
		_, got := readAsSchema(t, `{"properties":{"receivedAt":{"type":"string","format":"date-time"}}}`, enlarged("Repair ticket\n\nReceived at: "+printed))
		if string(got.Data) != `{"receivedAt":"`+want+`"}` || (len(got.Assumptions) == 0) != (printed == want) {
			t.Errorf("%s: got %s with the assumptions %q, want %s", printed, got.Data, got.Assumptions, want)
		}
	}
}

// Reviewers may mean something else by "total" than the name suggests.
func TestReviewsOutrankTheBuiltInReader(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"title":"Invoice","properties":{"invoice_number":{"type":"string"},"total":{"type":"number"}}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	page := func(number string) doc.Reading {
		return enlarged(strings.Replace(invoiceForSchema, "4711", number, 1), "Invoice")
	}
	memory := &lesson.Memory{}
	for _, number := range []string{"4711", "4712"} {
		memory.Remember(typ, lesson.Lesson{ID: number, Reading: page(number),
			Labels: map[string]string{"invoice_number": number, "total": "107"}, Read: map[string]string{"invoice_number": number, "total": "128.4"}})
	}
	wantValues(t, answerWithMemory(t, typ, memory, page("4713")), "own", "invoice_number", "4713", "total", "107")
}

func TestOnlyASchemaForInvoicesAsksForTheKindOfInvoice(t *testing.T) {
	t.Parallel()
	page := enlarged(strings.Replace(invoiceForSchema, "Invoice", "Zorblat", 1), "Zorblat")
	for title, want := range map[string]bool{"Invoice": true, "Form1040": false} {
		r, _ := readAsSchema(t, `{"title":"`+title+`","properties":{"total":{"type":"number"}}}`, page)
		if r.HasWarning(doc.WarnKindUnclear) != want || r.Field("total").Accepted || r.Route != doc.RouteReview {
			t.Errorf("%s: route %s, warnings %v, %+v", title, r.Route, r.Warnings, r.Field("total"))
		}
	}
}

func TestLearnedAmountHasTheCurrencyOfItsDocument(t *testing.T) {
	t.Parallel()
	typ, err := jsonschema.Convert([]byte(`{"properties":{"invoice_number":{"type":"string"},"total":{"type":"number"}}}`), "own")
	if err != nil {
		t.Fatal(err)
	}
	first := enlarged(invoiceForSchema, "Invoice")
	for _, total := range []string{"128.4", "107"} { // approved, or corrected to the subtotal
		example := lesson.Lesson{ID: "first", Reading: first, Labels: map[string]string{"invoice_number": "4711", "total": total}}
		memory := lesson.NewMemory(typ, []lesson.Lesson{example})
		for printed, want := range map[string]string{"EUR": "EUR", "USD": "USD", "due": ""} {
			res := answerWithMemory(t, typ, memory, withText(first, "4711", "4712", "EUR", printed))
			if f := res.Field("total"); f == nil || f.Currency != want || printed == "EUR" && f.Method != accept.MethodTemplate {
				t.Errorf("example %s, Total %s: got %+v", total, printed, f)
			}
		}
	}
}
