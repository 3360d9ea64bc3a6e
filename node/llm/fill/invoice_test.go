package fill_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestInvoice_DueDateFollowsACorrectedDate(t *testing.T) {
	t.Parallel()
	d := extracted(t, doc.FromText, nil, []string{
		"Invoice", "Quillon Valves Ltd", "Invoice number: QV-270304", "Invoice date: 3/4/2027", "Payment terms: Net 30", "",
		"Gate valve | 2 | 60.00 | 120.00", "", "Total | | | EUR 120.00",
	})
	if due := d.Result.Values("due_date"); !slices.Equal(due, []string{"2027-05-03"}) {
		t.Fatalf("the rules give the due date %q", due)
	}
	model := &scripted{response: `{"kind":"invoice","fields":{"invoice_date":"2027-03-04","due_date":null}}`}
	got := readWith(t, model, doc.CloudPage, d)
	if date, due := got.Field("invoice_date"), got.Field("due_date"); date.Value != "2027-03-04" || date.Box == nil || due.Value != "2027-04-03" {
		t.Errorf("date %+v, due %+v", date, due)
	}
}

func TestInvoice_SecondaryFieldsAndLineItemsAreMerged(t *testing.T) {
	t.Parallel()
	d := extracted(t, doc.FromText, nil, append(slices.Clone(firstInvoice), "Account of the customer: 774/210/55"))
	model := answering(nil)
	if readWith(t, model, doc.CloudPage, inKnownLayout(t, func(*doc.Result) {})); slices.Contains(model.requests[0].Sending.Fields, "line_items") {
		t.Error("line items that add up are requested in a known layout")
	}
	d = misread(d, map[string]string{"line_items": "", "buyer_name": "Pier Road", "order_reference": ""})
	words, _ := d.Words(t.Context())
	last := words.Pages[0].Words[len(words.Pages[0].Words)-1]
	d.Result.Fields = append(d.Result.Fields, doc.Field{Name: "seller_tax_no", Type: doc.Identifier, Value: last.Text, Page: 1, Box: &last.Box, Source: doc.FromText})
	labels := llmtest.Labels{"a": {
		"seller_name": "Tarnwick Chandlery", "invoice_number": "47", "invoice_date": "2026-03-17", "currency": "GBP", "net_total": "100.00",
		"tax_total": "20.00", "gross_total": "120.00", "buyer_name": "Harbour Tours Ltd", "order_reference": "5512", "buyer_reference": last.Text,
		"line_items": `[["","","Mooring rope","2","","40.00","","80.00"],["","","Shackle","4","","5.00","","20.00"]]`,
	}}
	s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy}}
	got := s.asker(t, llmtest.Config{Labels: labels}).Complete(t.Context(), d)
	for name, want := range map[string]string{"buyer_name": "Harbour Tours Ltd", "order_reference": "5512", "seller_tax_no": ""} {
		if v := strings.Join(got.Values(name), ""); v != want {
			t.Errorf("%s is %q, want %q", name, v, want)
		}
	}
	if items := got.Field("line_items"); got.Route != doc.RouteLLMCloud || items == nil || len(items.Rows) != 2 || !items.Accepted {
		t.Errorf("route %s, line items %+v", got.Route, items)
	}
}

func TestInvoice_LineItemsOfANewLayoutAreRead(t *testing.T) {
	t.Parallel()
	lines := slices.Concat(firstInvoice[:12], []string{
		"Description | Quantity | Unit price | VAT | Amount", "Mooring rope | 2 | 40.00 | 1 | 80.00", "Shackle | 4 | 5.00 | 1 | 20.00",
		"| | | Subtotal | 100.00", "| | | VAT 20% | 20.00", "| | | Total | £120.00",
	})
	model := answering(nil)
	model.response = strings.Replace(model.response, `"fields":{`, `"fields":{"line_items":[
		{"description":"Mooring rope","quantity":2,"unit_price":40,"tax_rate":20,"line_total":80},
		{"description":"Shackle","quantity":4,"unit_price":5,"tax_rate":20,"line_total":20}],`, 1)
	got := readWith(t, model, doc.CloudPage, extracted(t, doc.FromText, nil, lines))
	cells := doc.Result{Fields: slices.Concat(got.Field("line_items").Rows...)}
	if rates := cells.Values("tax_rate"); !slices.Equal(rates, []string{"20", "20"}) || !got.Field("line_items").Accepted {
		t.Errorf("route %s with the rates %q, want the model's rates in place of the tax code", got.Route, rates)
	}
	if positions := cells.Values("pos"); len(positions) != 2 {
		t.Errorf("the derived positions are %q", positions)
	}
}

// inKnownLayout returns firstInvoice as a template has read it, after a change to its result.
func inKnownLayout(t *testing.T, change func(*doc.Result)) fill.Document {
	t.Helper()
	d := extracted(t, doc.FromText, nil, firstInvoice)
	d.Result.Models = []string{template.ModelPrefix + "sha256:1"}
	change(&d.Result)
	d.Result.Fields = accept.Decide(d.Type, d.Result.Fields)
	return d
}

func TestKnownLayout_IsReadOnlyIfThatCanFinishTheDocument(t *testing.T) {
	t.Parallel()
	changed := func(field string, reason *accept.Reason, code doc.HoldCode) func(*doc.Result) {
		return func(r *doc.Result) {
			accept.Record(r.Field(field), reason)
			r.AddHolds(doc.ReviewHold{Code: code, Field: field})
		}
	}
	heading, phrase := changed("type_code", accept.NewHeading, doc.HoldNewHeading), changed("gross_total", accept.NewPaymentPhrase, doc.HoldChangedAmounts)
	for name, c := range map[string]struct {
		change   func(*doc.Result)
		answers  map[string]string
		requests int
		want     doc.Route
	}{
		"unverified values":              {func(*doc.Result) {}, nil, 1, doc.RouteLLMCloud},
		"a new heading":                  {heading, nil, 1, doc.RouteLLMCloud},
		"a new heading of a credit note": {heading, map[string]string{"kind": "credit_note"}, 1, doc.RouteReview},
		"a new heading of a reminder":    {heading, map[string]string{"kind": "notice"}, 1, doc.RouteReview},
		"a new heading with its warning": {func(r *doc.Result) { heading(r); r.AddWarnings(doc.NewWarning(doc.WarnKindUnclear)) }, nil, 1, doc.RouteLLMCloud},
		"a phrase that means paid":       {phrase, map[string]string{"payment": "paid"}, 1, doc.RouteReview},
		"a phrase, and no statement":     {phrase, map[string]string{"payment": ""}, 1, doc.RouteReview},
		"a new payment phrase":           {phrase, nil, 1, doc.RouteLLMCloud},
		"a phrase about a deposit":       {phrase, map[string]string{"prepaid_total": "80.00|80.00"}, 1, doc.RouteReview},
		"a new bank account":             {func(r *doc.Result) { r.AddHolds(doc.ReviewHold{Code: doc.HoldNewAccount}) }, nil, 0, doc.RouteReview},
		"another issuer":                 {func(r *doc.Result) { accept.Record(r.Field("seller_name"), accept.OtherIssuer) }, nil, 0, doc.RouteReview},
	} {
		model := answering(c.answers)
		if got := readWith(t, model, doc.CloudPage, inKnownLayout(t, c.change)); got.Route != c.want || len(model.requests) != c.requests {
			t.Errorf("%s: route %s after %d requests, unverified %q, holds %v", name, got.Route, len(model.requests), got.UnverifiedFields(), got.Holds)
		}
	}
}

func TestInvoice_AmountDueFollowsTheModelsTotal(t *testing.T) {
	t.Parallel()
	d := misread(extracted(t, doc.FromText, nil, firstInvoice), map[string]string{"gross_total": "80.00", "due_total": "80.00"})
	d.Result.Field("due_total").Method = accept.Derived
	for answer, want := range map[string]string{"|": "120.00", "80.00|80.00": "80.00"} {
		got := readWith(t, answering(map[string]string{"due_total": answer}), doc.CloudPage, d)
		if total, due := got.Values("gross_total"), got.Values("due_total"); answer == "|" && total[0] != "120.00" || !slices.Equal(due, []string{want}) {
			t.Errorf("answer %q: total %q, amount due %q, want %s", answer, total, due, want)
		}
	}
}

func TestInvoice_LogoIsSentOnlyForARequiredValue(t *testing.T) {
	t.Parallel()
	for word, images := range map[string]int{"Tarnwick": 1, "Whitby": 0} {
		d, model := extracted(t, doc.FromText, nil, firstInvoice), answering(nil)
		words, _ := d.Words(t.Context())
		page := &words.Pages[0]
		page.Ticks = []doc.Tick{{}}
		for i, w := range page.Words {
			if page.Words[i].Confidence = 1; w.Text == word {
				page.Words[i].Confidence = 0.9 // as read from a picture
			}
		}
		if readWith(t, model, doc.CloudImage, d); len(model.requests[0].Pictures) != images {
			t.Errorf("%s in a picture: %d images, want %d", word, len(model.requests[0].Pictures), images)
		}
	}
}

func TestInvoice_RequestIsCheapAndKeepsIdentifiers(t *testing.T) {
	t.Parallel()
	const maxBytes = 9000 // with the answer, about one cent at the prices of gpt-4o
	identifiers := []string{"https://parcel.example/t?id=AB12&lang=en", "3C:A9:F4:1B:7E:02", "urn:orvenna:asset:77"}
	model := answering(nil)
	readWith(t, model, doc.CloudPage, extracted(t, doc.FromText, nil, slices.Concat(firstInvoice, identifiers)))
	q := model.requests[0]
	if size := len(q.System) + len(q.User) + len(q.Schema); len(model.requests) > 1 || len(q.Pictures) > 0 || size > maxBytes {
		t.Errorf("%d requests, of which the first has %d bytes and %d images", len(model.requests), size, len(q.Pictures))
	}
	for _, identifier := range identifiers {
		if !strings.Contains(q.User, identifier) {
			t.Errorf("the request lacks %s", identifier)
		}
	}
}
