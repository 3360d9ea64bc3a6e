package derive_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/node/review/decision"
)

// invoice returns the lines of an invoice with the given totals, which prints no amount due unless they include one.
func invoice(heading string, totals ...string) []string {
	return append([]string{
		"Rookhope Bearings Ltd", "4 Quay Street", "Whitby YO21 1DN", "VAT ID: DE129273398", "Bill to:", "Harbour Tours Ltd", "9 Pier Road", "Filey YO14 9LA",
		heading, heading + " number: MF-2041", heading + " date: 17 March 2026", "Payment terms: Net 30", "",
	}, totals...)
}

// taxed returns an invoice, or a credit note, with 400.00 plus 20 % tax and the given total.
func taxed(heading, total string, more ...string) []string {
	return invoice(heading, append([]string{"| | Subtotal | 400.00 EUR", "| | VAT 20% | 80.00 EUR", "| | Total | " + total + " EUR"}, more...)...)
}

// withOwnDue returns an invoice with 400.00 plus 20 % tax, whose total and amount due are equal, and read from different places.
func withOwnDue(total string) []string {
	return taxed("Invoice", total, "", "", "", "Please pay | "+total+" EUR")
}

// shipped provides the built-in types.
type shipped struct{}

func (shipped) List(context.Context) ([]doc.Type, error) { return types.Shipped(), nil }
func (shipped) Get(_ context.Context, name string) (doc.Type, error) {
	return types.Find(types.Shipped(), name)
}

// fixture is one document with its revisions, which the real rules extract and the real review service changes.
type fixture struct {
	review.Reader
	review.Learner
	t         *testing.T
	words     doc.Reading
	extracted doc.Result
	revisions []doc.Record
	service   *review.Service
}

func newFixture(t *testing.T, typeName string, lines []string) *fixture {
	t.Helper()
	f := &fixture{t: t, words: fixturetest.Lines(lines...)}
	f.words.Pages[0].Number, f.words.Pages[0].Source = 1, doc.FromText
	var err error
	if f.extracted, err = f.Answer(t.Context(), doc.Record{Arrival: doc.Arrival{Type: typeName}}); err != nil {
		t.Fatal(err)
	}
	return f.restart(t)
}

// restart returns a fixture with the same document as it was extracted.
func (f *fixture) restart(t *testing.T) *fixture {
	n := &fixture{t: t, words: f.words, extracted: f.extracted}
	n.service = &review.Service{Records: n, Reader: n, Types: shipped{}, Learner: n, Decider: &decision.Decider{Types: shipped{}}}
	n.revisions = []doc.Record{{Arrival: doc.Arrival{ID: "00000000000000000000000001"}, Revision: 1, State: doc.StateReview, Result: new(f.extracted)}}
	return n
}

func (f *fixture) latest() doc.Record { return f.revisions[len(f.revisions)-1] }

// value returns the value of a field in the latest revision, or "".
func (f *fixture) value(name string) string { return strings.Join(f.latest().Result.Values(name), "") }

// correct applies c with values such as "gross_total=480.00". An empty value clears its field. The page need not show them.
func (f *fixture) correct(c doc.Correction, values string) {
	f.t.Helper()
	c.Fields, c.Acknowledge = map[string]*string{}, append(c.Acknowledge, doc.ReasonContradictedEntry)
	for pair := range strings.FieldsSeq(values) {
		name, v, _ := strings.Cut(pair, "=")
		if c.Fields[name] = nil; v != "" {
			c.Fields[name] = &v
		}
	}
	if _, err := f.service.Review(f.t.Context(), f.latest().ID, c, "key:test"); err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) undo() {
	f.t.Helper()
	if _, err := f.service.UndoLastDecision(f.t.Context(), f.latest().ID, review.ActionRequest{By: "key:test", Revision: f.latest().Revision}); err != nil {
		if doc.CodeOf(err) == doc.Conflict && strings.Contains(err.Error(), "no decision to undo") { // a random sequence may begin with an undo
			return
		}
		f.t.Fatal(err)
	}
}

// reprocess appends the revisions that a worker writes when it extracts the document again.
func (f *fixture) reprocess() {
	f.t.Helper()
	before := f.latest()
	queued, next := before, before
	queued.Revision, queued.State = before.Revision+1, doc.StateQueued
	next.Revision, next.State, next.Result = before.Revision+2, doc.StateReview, new(f.extracted)
	if err := f.service.PreserveReview(f.t.Context(), before, &next); err != nil {
		f.t.Fatal(err)
	}
	if err := f.service.Decider.Decide(f.t.Context(), before, &next, decision.Request{}); err != nil {
		f.t.Fatal(err)
	}
	f.revisions = append(f.revisions, queued, next)
}

// reprocessAsReceiptAndBack extracts the document with the given lines as a receipt, and then as its own type again.
func (f *fixture) reprocessAsReceiptAndBack(lines []string) {
	f.t.Helper()
	own := f.extracted
	f.extracted = newFixture(f.t, "receipt", lines).extracted
	f.reprocess()
	f.extracted = own
	f.reprocess()
}

// expect checks values such as "due_total=480.00" in the latest revision.
func (f *fixture) expect(when, values string) {
	f.t.Helper()
	for pair := range strings.FieldsSeq(values) {
		if name, want, _ := strings.Cut(pair, "="); f.value(name) != want {
			f.t.Errorf("%s: %s is %q, want %q", when, name, f.value(name), want)
		}
	}
}

// The methods below implement the ports of the review service and of the exports.

func (f *fixture) Get(context.Context, doc.ID) (doc.Record, error) { return f.latest(), nil }
func (f *fixture) Revisions(context.Context, doc.ID) ([]doc.Record, error) {
	return slices.Clone(f.revisions), nil
}

func (f *fixture) Latest(context.Context, doc.ID) (doc.Record, uint64, error) {
	return f.latest(), f.latest().Revision, nil
}

func (f *fixture) List(context.Context, doc.Query) (doc.List, error) {
	return doc.List{Documents: []doc.Summary{{ID: f.latest().ID, Reviewed: true}}}, nil
}

func (f *fixture) Select(context.Context, doc.Query, doc.ID, int) ([]doc.Record, doc.ID, error) {
	return []doc.Record{f.latest()}, "", nil
}

func (f *fixture) Append(_ context.Context, r doc.Record) (uint64, error) {
	f.revisions = append(f.revisions, r)
	return r.Revision, nil
}

func (f *fixture) Answer(_ context.Context, r doc.Record) (doc.Result, error) {
	out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(f.words), extract.Question{Types: types.Shipped(), Type: r.Type})
	return out.Result, err
}

func (f *fixture) Wait(context.Context, uint64) error                        { return nil }
func (f *fixture) Applied() uint64                                           { return 0 }
func (f *fixture) PageText(context.Context, doc.Record) (doc.Reading, error) { return f.words, nil }
func (f *fixture) Reviewing(doc.ID) func()                                   { return func() {} }
func (f *fixture) TakenBack(doc.Record)                                      {}
func (f *fixture) Reviewed(context.Context, doc.Record, doc.Record, doc.Type, doc.Reading) lesson.Learned {
	return lesson.Learned{}
}
