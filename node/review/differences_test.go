package review

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
)

// disputedSlip returns a waiting document on which another model differs in the amount, the note and three rows.
func disputedSlip() (doc.Record, doc.Reading) {
	rec, words := document("Papier GmbH", "Amount 12.50 EUR", "Other 11.50", "Ink 2.00", "Pen 3.00", "Glue 4.00")
	offer := func(value string) []doc.Alternative { return []doc.Alternative{{Value: value, Model: "small"}} }
	row := func(what, price string, offers ...[]doc.Alternative) []doc.Field {
		offers = append(offers, nil, nil)
		return []doc.Field{
			{Name: "what", Type: doc.Text, Value: what, Alternatives: offers[0]}, {Name: "price", Type: doc.Money, Value: price, Alternatives: offers[1]},
		}
	}
	r := rec.Result
	r.Field("amount").Alternatives = offer("11.50")
	r.Fields = append(without(r.Fields, "items"), doc.Field{Name: "items", Type: doc.Table, Source: doc.FromLLMCloud, Rows: [][]doc.Field{
		row("Ink", "2.00", nil, offer("")), row("Pen", "3.00", offer(""), offer("")),
	}})
	r.OtherValues = []doc.Field{
		{Name: "note", Type: doc.Text, Value: "Other", Model: "small"},
		{Name: "items", Type: doc.Table, Model: "small", Rows: [][]doc.Field{row("Glue", "4.00")}},
	}
	for _, name := range []string{"amount", "note", "items"} {
		r.AddHolds(doc.ReviewHold{Code: doc.HoldModelsDiffer, Field: name})
	}
	return rec, words
}

func describeDifferences(r doc.Record) string {
	var all []string
	for _, d := range Differences(*r.Result) {
		all = append(all, d.Field+":"+string(d.Kind))
	}
	return strings.Join(all, " ")
}

func heldFields(r doc.Record) string {
	var names []string
	for _, h := range r.OpenHolds() {
		names = append(names, h.Field)
	}
	return strings.Join(names, " ")
}

func TestOffersEndWithTheirDecision(t *testing.T) {
	t.Parallel()
	const all = "amount:value items:value items:surplus note:missing items:row"
	for name, c := range map[string]struct {
		correction   doc.Correction
		offers, held string
	}{
		"another field": {doc.Correction{Seen: []string{"company"}}, all, "amount note items"},
		"other value":   {doc.Correction{Fields: map[string]*string{"amount": new("11.50")}}, strings.TrimPrefix(all, "amount:value "), "note items"},
		"no value":      {doc.Correction{Fields: map[string]*string{"note": nil}}, "amount:value items:value items:surplus items:row", "amount items"},
		"rows":          {doc.Correction{Rows: map[string][]map[string]string{"items": {{"what": "Ink", "price": "2.00"}}}}, "amount:value note:missing", "amount note"},
		"approval":      {doc.Correction{Approve: true}, "", ""},
	} {
		rec, words := disputedSlip()
		next := correct(t, rec, words, c.correction)
		reprocessed, _ := disputedSlip()
		reprocessed.Review = next.Review
		keep(&reprocessed, slipType, words, next.Result.Fields)
		for when, r := range map[string]doc.Record{"corrected": next, "reprocessed": reprocessed} {
			if offers, held := describeDifferences(r), heldFields(r); offers != c.offers || held != c.held {
				t.Errorf("%s, %s: offers %q and holds %q, want %q and %q", name, when, offers, held, c.offers, c.held)
			}
		}
		if got := describeDifferences(rec); got != all {
			t.Errorf("%s: the earlier revision has the offers %q", name, got)
		}
	}
}

func TestOffersEndWithAnEditOfTheirField(t *testing.T) {
	t.Parallel()
	before, words := disputedSlip()
	before.Result.TypeRevision = slipType.Revision()
	edited := doc.Type{Name: slipType.Name, Fields: slices.Clone(slipType.Fields[:3])}
	edited.Fields[1].Type = doc.Text
	change := typechange.Between([]doc.TypeChange{{At: time.Now(), Digest: slipType.Revision(), Type: slipType}}, before, edited)
	if got := describeDifferences(updateToType(before, doc.Result{Type: edited.Name}, edited, *change, words)); got != "note:missing" {
		t.Errorf("the offers are %q, want only that of the unchanged field", got)
	}
}

type neverReviewed struct{}

func (neverReviewed) ReviewMode(doc.Type) doc.ReviewMode { return doc.ReviewNever }

// modelReadings lists the documents of a memory as if two models had read each.
type modelReadings struct{ *memory }

func (m modelReadings) List(ctx context.Context, q doc.Query) (doc.List, error) {
	list, err := m.memory.List(ctx, q)
	for i := range list.Documents {
		list.Documents[i].Pages, list.Documents[i].Questions = 1, 2
	}
	return list, err
}

func TestSamples_OfANeverReviewedTypeAreThoseOnWhichModelsAgreed(t *testing.T) {
	t.Parallel()
	d, m, _ := openDesk(0)
	d.Records, d.Decider.Modes = modelReadings{m}, neverReviewed{}
	var want, got []doc.ID
	for i := range 500 {
		id, outcome := doc.ID(fmt.Sprint("d", i)), []doc.StepOutcome{doc.StepAgreed, doc.StepInconclusive, doc.StepUsed}[i%3]
		result := doc.Result{Type: slipType.Name, Steps: []doc.ModelStep{{Outcome: doc.StepNotUsed}, {Outcome: outcome}}}
		if m.revisions[id] = []doc.Record{{Arrival: doc.Arrival{ID: id}, State: doc.StateDone, Result: &result}}; id.Sampled() && outcome == doc.StepAgreed {
			want = append(want, id)
		}
	}
	samples, err := d.Samples(t.Context())
	for _, s := range samples {
		got = append(got, s.ID)
	}
	if slices.Sort(want); err != nil || len(want) == 0 || !slices.Equal(slices.Sorted(slices.Values(got)), want) {
		t.Errorf("the spot checks are %v, %v; want %v", got, err, want)
	}
}
