package fill_test

import (
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/store/migrate"
)

func TestUnvalidatedModelNeverReplacesAValue(t *testing.T) {
	t.Parallel()
	for _, p := range []doc.Provider{lan, cloud} {
		d := paper(t, receiptLines...)
		d.Result.Field("total").Confidence = 0.01
		got := fillerWith(&site{}, p, fixed(`{"date":"","total":"20,00","currency":""}`)).Complete(t.Context(), d)
		if f := got.Field("total"); f.Value != "12.50" || f.Alternatives[0].Value != "20.00" || f.Alternatives[0].Source == "" {
			t.Errorf("%s: %+v, want 12.50 with the suggestion 20.00", p.Name, f)
		}
	}
}

func TestCrossCheck(t *testing.T) {
	t.Parallel()
	const otherTotal = `{"gross_total":"150,00"}`
	for _, c := range []struct {
		name, response string
		confirmed      int // documents of the supplier
		age            time.Duration
		want           doc.Route
	}{
		{"another amount on the page", otherTotal, 0, 0, doc.RouteReview},
		{"another date on the page", `{"invoice_date":"20.02.2026"}`, 0, 0, doc.RouteReview},
		{"agreement", `{"gross_total":"238.00","seller_name":"NORDLICHT SOFTWARE GMBH"}`, 0, 0, doc.RouteLocal},
		{"a name without its legal form", `{"seller_name":"Nordlicht Software"}`, 0, 0, doc.RouteLocal},
		{"the value of another field", `{"gross_total":"200,00"}`, 0, 0, doc.RouteLocal},
		{"a heading", `{"invoice_number":"Wartung"}`, 0, 0, doc.RouteLocal},
		{"a value with its label", `{"invoice_number":"Rechnung Nr. 2026-117"}`, 0, 0, doc.RouteLocal},
		{"the own company", `{"seller_name":"Tischlerei Beispiel GmbH"}`, 0, 0, doc.RouteLocal},
		{"an invented value", `{"gross_total":"999,00"}`, 0, 0, doc.RouteLocal},
		{"a field that is not checked", `{"net_total":"150,00"}`, 0, 0, doc.RouteLocal},
		{"a confirmed supplier", otherTotal, 1, 0, doc.RouteLocal},
		{"an old document", otherTotal, 0, 2 * fill.CrossCheckWindow, doc.RouteLocal},
	} {
		d := acceptedInvoice(t)
		d.Record.ReceivedAt = time.Now().Add(-c.age)
		got := fillerWith(&site{seen: c.confirmed}, lan, fixed(c.response)).Complete(t.Context(), d)
		if got.Route != c.want || got.Field("gross_total").Value != "238.00" {
			t.Errorf("%s: route %s and total %s, want %s and 238.00", c.name, got.Route, got.Field("gross_total").Value, c.want)
		}
	}
}

func TestAgreementKeepsAWarningOpen(t *testing.T) {
	t.Parallel()
	for _, open := range []bool{false, true} {
		d := acceptedInvoice(t)
		d.Result.Route, d.Result.Warnings = doc.RouteReview, []string{"this document may not be an invoice"}
		migrate.Result(&d.Result)
		d.Result.Field("gross_total").Accepted = !open
		got := fillerWith(&site{samples: reviewed(100)}, lan, fixed(`{"gross_total":"238,00"}`)).Complete(t.Context(), d)
		if got.Route != doc.RouteReview || !got.Field("gross_total").Accepted {
			t.Errorf("route %s, total %+v; want review with an accepted total", got.Route, got.Field("gross_total"))
		}
	}
}

func TestExternalModelGetsOnlyTheDisputedField(t *testing.T) {
	t.Parallel()
	s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{cloud, lan}, Policy: all}}
	d := acceptedInvoice(t)
	d.Result.Fields = slices.DeleteFunc(d.Result.Fields, func(f doc.Field) bool { return f.Name == "iban" })
	s.asker(t, llmtest.Config{Labels: llmtest.Labels{"a": {"gross_total": "150.00", "seller_name": "", "invoice_number": "", "invoice_date": ""}}}).Complete(t.Context(), d)
	if len(s.sent) != 2 || slices.Contains(s.sent[0].Fields, "iban") || s.sent[1].Provider != "cloud" || !slices.Equal(s.sent[1].Fields, []string{"gross_total"}) {
		t.Errorf("sent %+v", s.sent)
	}
}

func TestBackgroundSendsNothingBeforeTheLocalModel(t *testing.T) {
	t.Parallel()
	s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{cloud, lan}, Policy: all}}
	d := paper(t, receiptLines...)
	d.Background = true
	if got := s.asker(t, llmtest.Config{}).Complete(t.Context(), d); got.Pending != "lan" || len(s.sent) > 0 {
		t.Errorf("pending %q, sent %+v", got.Pending, s.sent)
	}
}

func TestLocalExcerptConfirmsNoName(t *testing.T) {
	t.Parallel()
	for _, accepted := range []bool{true, false} {
		d := acceptedInvoice(t)
		if !accepted {
			d.Result.Route, d.Result.Field("seller_name").Accepted = doc.RouteReview, false
		}
		model := fixed(`{"seller_name":"Nordlicht Software GmbH"}`)
		got := fillerWith(&site{samples: reviewed(100)}, lan, model).Complete(t.Context(), d)
		if f := got.Field("seller_name"); f.Accepted != accepted || slices.Contains(f.Checks, doc.CheckModelAgrees) || len(got.Asked) != 1 {
			t.Errorf("%+v, asked %v", f, got.Asked)
		}
	}
}

// fillerWith returns a Filler whose only provider p is answered by model.
func fillerWith(s *site, p doc.Provider, model fill.Model) *fill.Filler {
	s.settings.Providers, s.settings.Policy, s.kept = []doc.Provider{p}, all, map[string][]byte{}
	return fill.New(fill.Config{
		Settings: func() (doc.LLMSettings, error) { return s.settings, nil }, Model: model, Answers: s, Reviews: s, Audit: -1, Logger: slog.New(slog.DiscardHandler),
	})
}

// acceptedInvoice returns a new invoice that would be processed without review.
func acceptedInvoice(t *testing.T) fill.Document {
	t.Helper()
	d := paper(t, "Nordlicht Software GmbH", "Tischlerei Beispiel GmbH", "Rechnung Nr. 2026-117", "Rechnungsdatum 05.03.2026", "Zahlbar bis 19.03.2026",
		"Ihr Auftrag vom 20.02.2026", "Wartung 150,00 EUR", "Anfahrt 50,00 EUR",
		"Netto 200,00 EUR", "MwSt 19 % 38,00 EUR", "Gesamtbetrag 238,00 EUR")
	shipped := types.Shipped()
	d.Type = shipped[slices.IndexFunc(shipped, func(x doc.Type) bool { return x.Name == "invoice" })]
	words, err := d.Words(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	d.Record.ReceivedAt = time.Now()
	d.Result = doc.Result{Type: "invoice", TypeConfidence: 1, Route: doc.RouteLocal, Company: "Tischlerei Beispiel GmbH", Fields: fields.Pick(words, d.Type)}
	for i := range d.Result.Fields {
		d.Result.Fields[i].Accepted = true
	}
	return d
}
