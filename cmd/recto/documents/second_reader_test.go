package documents

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/prompt"
	"github.com/recto-edge/recto/node/llm/standalone"
	"github.com/recto-edge/recto/node/reader"
)

// minFinishedSamples is the number of the sample invoices that finish if the second reader answers with their labels.
// The key is the size of the set: make data lacks the two samples that were printed from HTML, which both finish.
var minFinishedSamples = map[int]int{39: 21, 37: 19}

// sampleInvoice is a record of labels.jsonl. As a fill.Model, it answers with its labels.
type sampleInvoice struct {
	ID, File    string
	Fields      map[string]string
	Also        map[string][]string // other values that are right
	Paid        bool
	InvalidIBAN bool                `json:"invalid_iban"`
	LineItems   []map[string]string `json:"line_items"`

	document fill.Document
	text     string
	cells    []string // of the first page
}

// paidWord finds the passage that a model would cite, which the labels lack.
var paidWord = regexp.MustCompile(`(?i)\bpaid\b|zapłacono|領収`)

func (s sampleInvoice) Send(_ context.Context, _ doc.Provider, q doc.LLMRequest) (doc.LLMResponse, error) {
	fields, payment := map[string]any{}, prompt.Payment{Status: prompt.Unpaid}
	for _, name := range q.Sending.Fields {
		fields[name] = s.Fields[name]
	}
	var rows []map[string]string
	for _, item := range s.LineItems {
		row := maps.Clone(item)
		row["line_total"] = item["amount"]
		rows = append(rows, row)
	}
	if fields["line_items"] = rows; s.Paid {
		payment = prompt.Payment{Status: prompt.Paid, Passage: paidWord.FindString(s.text)}
	}
	text, err := json.Marshal(map[string]any{"kind": types.Invoice, "fields": fields, "payment": payment})
	return doc.LLMResponse{Text: string(text)}, err
}

// read returns the result of a second reading that has the labels, apart from changes.
func (s sampleInvoice) read(ctx context.Context, changes map[string]string) doc.Result {
	s.Fields = maps.Clone(s.Fields)
	maps.Copy(s.Fields, changes)
	settings := doc.LLMSettings{
		Providers: []doc.Provider{{Name: "labels", Model: "gpt-4o", On: true, Confirms: true}},
		Policy:    doc.EgressPolicy{Rules: []doc.EgressRule{{Allow: doc.CloudPage}}}, MaxPages: doc.AllPages,
	}
	config := fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: s, Audit: -1}
	return fill.New(config).Complete(ctx, s.document)
}

func (s sampleInvoice) isRight(field, got string) bool {
	spec, _ := s.document.Type.Field(field)
	return slices.ContainsFunc(append([]string{s.Fields[field]}, s.Also[field]...), func(want string) bool {
		hasTitle := strings.HasSuffix(got, ". "+want) // "M. Jean Roux" is the same person
		return value.Equal(spec.Type, got, want) || spec.Type == doc.Name && (masterdata.SameName(got, want) || hasTitle)
	})
}

// wrongValues returns, by field, invented values and the other numbers and texts of the first page.
func (s sampleInvoice) wrongValues() map[string][]string {
	numbers, names := []string{"ZX-90417", s.Fields["invoice_number"] + "7"}, []string{"Invented Rope Company Ltd"}
	names = append(names, s.document.Result.Values("buyer_name")...)
	for _, cell := range s.cells {
		for word := range strings.FieldsSeq(cell) {
			if value.HasDigit(word) {
				numbers = append(numbers, strings.Trim(word, "#,:()"))
			}
		}
		if text := strings.TrimSpace(cell[strings.IndexByte(cell, ':')+1:]); value.HasLetters(text, 3) {
			names = append(names, text)
		}
	}
	all := map[string][]string{"invoice_number": numbers, "seller_name": names}
	for field, values := range all {
		slices.Sort(values)
		all[field] = slices.DeleteFunc(slices.Compact(values), func(v string) bool { return s.isRight(field, v) })
	}
	return all
}

// extractSamples returns the sample invoices with what the rules read. A file that they split has no document.
func extractSamples(t *testing.T) (samples []sampleInvoice) {
	t.Helper()
	folder := testenv.Data(t, "sample_invoices", "misc")
	labels, err := os.ReadFile(filepath.Join(folder, "labels.jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	var files []string
	for line := range bytes.Lines(labels) {
		var s sampleInvoice
		if err := json.Unmarshal(line, &s); err != nil {
			t.Fatal(err)
		}
		samples, files = append(samples, s), append(files, filepath.Join(folder, s.File))
	}
	err = reader.Extract(t.Context(), reader.FileOptions{Words: true}, files, func(r reader.FileResult) error {
		i := slices.Index(files, r.File)
		if i < 0 || r.Result == nil || r.Type != types.Invoice {
			return nil
		}
		s := &samples[i]
		s.document = standalone.Unstored(reader.Document{
			SHA256: r.SHA256, Result: *r.Result, Reading: *r.Reading, Type: typeOf(types.Shipped(), r),
		}, doc.Arrival{Channel: "cli"})
		for _, row := range layout.Arrange(*r.Reading).Rows {
			if s.text += row.Text + "\n"; row.Page == 0 {
				s.cells = append(s.cells, strings.Split(row.Text, "\t")...)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return samples
}

// The labels stand for a faultless model, so this test measures Recto's policy and no model.
func TestSecondReaderOnSampleInvoices(t *testing.T) {
	testenv.Slow(t)
	record := outcomes.OpenByName(t)
	samples, finished, planted := extractSamples(t), 0, 0
	for _, s := range samples {
		if s.document.Words == nil {
			record.Check(t, s.ID, "not read as one invoice")
			t.Logf("%s is not read as one invoice", s.ID)
			continue
		}
		got := s.read(t.Context(), nil)
		record.Check(t, s.ID, outcomes.Route(got.Route == doc.RouteReview))
		if got.Route == doc.RouteReview {
			t.Logf("%s waits (invalid IBAN: %t): %v %q", s.ID, s.InvalidIBAN, got.ReviewReasons(s.document.Type), got.Warnings)
			continue
		}
		finished++
		for field := range s.Fields {
			if f := got.Field(field); f != nil && !s.isRight(field, f.Value) {
				t.Errorf("%s finishes with the wrong %s %q", s.ID, field, f.Value)
			}
		}
		if due := got.Field("due_total"); s.Paid && (due == nil || !value.IsZeroAmount(due.Value)) {
			t.Errorf("%s is paid, but finishes as payable", s.ID)
		}
		for field, values := range s.wrongValues() {
			for _, wrong := range values {
				planted++
				got := s.read(t.Context(), map[string]string{field: wrong})
				if got.Route != doc.RouteReview && !s.isRight(field, got.Field(field).Value) {
					t.Errorf("%s finishes with the planted %s %q", s.ID, field, wrong)
				}
			}
		}
	}
	t.Logf("%d of %d invoices finish; %d wrong values were planted in them", finished, len(samples), planted)
	if floor, ok := minFinishedSamples[len(samples)]; !ok {
		t.Errorf("no floor was measured for %d invoices", len(samples))
	} else if finished < floor {
		t.Errorf("%d invoices finish, want at least %d", finished, floor)
	}
}
