package fill_test

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/llm/egress"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/provider"
)

// These tests replay responses of a real model: Granite 3.3 2B in llama-server, as `recto llm install` sets it up.
// A recording belongs to the exact request, so a changed prompt fails until it has been tried on the real model:
//
//	RECTO_RECORD=http://127.0.0.1:PORT/v1 go test -parallel 1 -timeout 1h -run Recorded ./node/llm/fill

// recordedModel replays, or records, the response to the one request of a test.
type recordedModel struct{ t *testing.T }

type recording struct {
	RequestSHA256 string `json:"request_sha256"`
	Response      string `json:"response"`
}

func (m recordedModel) Send(ctx context.Context, p doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	sum := sha256.Sum256([]byte(q.System + q.User + string(q.Schema)))
	file, digest := filepath.Join("testdata", "recorded", strings.TrimPrefix(m.t.Name(), "TestRecorded")+".json"), hex.EncodeToString(sum[:])
	var r recording
	if b, err := os.ReadFile(file); err == nil && json.Unmarshal(b, &r) == nil && r.RequestSHA256 == digest {
		return doc.LLMResponse{Text: r.Response}, nil
	}
	if p.URL = os.Getenv("RECTO_RECORD"); p.URL == "" {
		m.t.Fatalf("%s has no response to this request; record it with RECTO_RECORD:\n%s", file, q.User)
	}
	p.Model, p.LAN, p.Abilities = lan.Model, true, lan.Abilities
	response, err := provider.New(&site{}, nil, slog.New(slog.DiscardHandler)).Send(context.WithoutCancel(ctx), p, q)
	if err != nil {
		m.t.Fatal(err)
	}
	m.t.Logf("%s\n%s", q.User, response.Text)
	b, err := json.MarshalIndent(recording{digest, response.Text}, "", "  ")
	if err != nil {
		return response, err
	}
	return response, os.WriteFile(file, append(b, '\n'), 0o600)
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

func TestRecordedConnectionTest(t *testing.T) {
	t.Parallel()
	response, err := recordedModel{t}.Send(t.Context(), lan, egress.ConnectionTestRequest())
	if err != nil || !egress.IsCorrectTestResponse(response.Text) {
		t.Errorf("got %q, %v", response.Text, err)
	}
}

func TestRecordedCrossCheck(t *testing.T) {
	t.Parallel()
	d := acceptedInvoice(t)
	d.Result.Field("invoice_number").Value = "2026-171"
	got := fillerWith(&site{}, lan, recordedModel{t}).Complete(t.Context(), d)
	number := got.Field("invoice_number")
	if got.Route != doc.RouteReview || number.Accepted || number.Value != "2026-171" || number.Alternatives[0].Value != "2026-117" || number.Alternatives[0].Source != doc.FromLLMLocal {
		t.Errorf("route %s, number %+v; want review with a suggestion beside the number", got.Route, number)
	}
	for _, name := range []string{"seller_name", "gross_total"} {
		if f := got.Field(name); !f.Accepted || slices.Contains(f.Checks, doc.CheckModelAgrees) != (name == "gross_total") {
			t.Errorf("%s: %+v, want it accepted, and only the total confirmed", name, f)
		}
	}
}

func TestRecordedRedactedExcerpt(t *testing.T) {
	t.Parallel()
	got := fillerWith(&site{samples: reviewed(100)}, cloud, recordedModel{t}).Complete(t.Context(), paper(t, receiptLines...))
	if got.Route != doc.RouteLLMCloud || got.Field("total").Value != "12.50" {
		t.Errorf("route %s, answers %+v", got.Route, got.Asked)
	}
}

func TestRecordedPagesWithTable(t *testing.T) {
	t.Parallel()
	got := fillerWith(&site{}, lan, recordedModel{t}).Complete(t.Context(), slip(t, payslipLines...))
	for name, want := range map[string]string{"employee": "Anna Berger", "month": "November 2026", "net": "2450.00"} {
		if f := got.Field(name); f == nil || f.Value != want || f.Box == nil || f.Accepted {
			t.Errorf("%s: %+v, want %s as an unverified value", name, f, want)
		}
	}
	if f := got.Field("deductions"); f == nil || len(f.Rows) != 2 || len(f.Rows[1]) != 2 || f.Rows[1][1].Value != "20.15" || f.Rows[1][1].Box == nil {
		t.Errorf("deductions: %+v", f)
	}
}

// untyped returns a document that no type fits.
func untyped(t *testing.T, lines ...string) fill.Document {
	t.Helper()
	d := paper(t, lines...)
	d.Result = doc.Result{Type: "generic", Route: doc.RouteReview, Warnings: []string{"no document type fits this document"}}
	return d
}

// recordedTypes returns the document types as the recorded requests list them.
func recordedTypes() []doc.Type {
	all := slices.DeleteFunc(types.Shipped(), types.IsPlainBuiltIn)
	all[slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == "order" })].Title = "Advertising order or contract"
	return append(all, payslip)
}

func TestRecordedKnownType(t *testing.T) {
	t.Parallel()
	d := untyped(t, "Kontor Nord GmbH", "Gehaltsabrechnung November 2026", "Mitarbeiter Anna Berger", "Krankenversicherung 251,85", "Auszahlung 2.450,00")
	got := fillerWith(&site{}, lan, recordedModel{t}).Classify(t.Context(), d, recordedTypes())
	if got.Guess == nil || got.Guess.Type != "payslip" {
		t.Errorf("got %+v, want payslip", got.Guess)
	}
}

func TestRecordedUnknownType(t *testing.T) {
	t.Parallel()
	d := untyped(t, "Kieswerk Oberau", "Wiegeschein", "Kennzeichen KI-AB 123", "Material Kies", "Brutto 24.300 kg", "Tara 11.100 kg", "Netto 13.200 kg")
	got := fillerWith(&site{}, lan, recordedModel{t}).Classify(t.Context(), d, recordedTypes())
	if got.Guess == nil || got.Guess.Type != "" || !strings.HasPrefix(got.Guess.About, "Wiegeschein: ") || !strings.Contains(got.Guess.About, "Tara") {
		t.Errorf("got %+v, want a description with labels", got.Guess)
	}
}
