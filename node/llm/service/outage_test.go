package service

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// However a provider fails, a user who waits gets the document as it was read, with the reason. Its request is billed
// twice at most, and each time that a model may have worked is paid for.
func TestOutage_NoDocumentFails(t *testing.T) {
	t.Parallel()
	free := []llmtest.Fault{llmtest.Busy, llmtest.NoQuota, llmtest.NoKey, llmtest.Broken, llmtest.Overload}
	twice := []llmtest.Fault{llmtest.Broken, llmtest.Overload, llmtest.Reset, llmtest.Cut}
	for _, f := range llmtest.Faults() {
		t.Run(string(f), func(t *testing.T) {
			t.Parallel()
			s := newSite(t, llmtest.Config{Faults: map[llmtest.Fault]float64{f: 1}})
			s.change(func(c *doc.LLMSettings) { c.Providers[0].TimeoutSeconds = 12 }) // a provider that hangs takes all of it
			before := s.add(1, "10.50")
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			out := s.Complete(ctx, before, *before.Result, func(context.Context) (doc.Reading, error) { return s.words[before.ID], nil })
			if out.Route != doc.RouteReview || len(out.Fields) != len(before.Result.Fields) || !strings.Contains(strings.Join(out.Warnings, " "), "did not respond") {
				t.Errorf("%s, %q", out.Route, out.Warnings)
			}
			for i, x := range out.Fields {
				if x.Accepted != before.Result.Fields[i].Accepted || x.Value != before.Result.Fields[i].Value {
					t.Errorf("%s was %+v and is %+v", x.Name, before.Result.Fields[i], x)
				}
			}
			left, err := s.Entries(t.Context(), before.ID, 100)
			if err != nil {
				t.Fatal(err)
			}
			want := 1
			if slices.Contains(twice, f) {
				want = 2
			} else if f == llmtest.Busy { // a 429 costs nothing, and is repeated more often
				want = 10
			}
			if len(left) != want || len(s.standin.Requests()) != want+1 { // with the sample
				t.Errorf("%d questions stand in the ledger, %d arrived, want %d", len(left), len(s.standin.Requests()), want)
			}
			for _, d := range left {
				if d.Outcome == nil {
					t.Fatalf("%s has no outcome", d.ID)
				}
				if paid := d.Outcome.Cost.Micros+d.Outcome.PossibleMicros > 0; paid == slices.Contains(free, f) || d.Outcome.Cost.Micros > d.Most.Micros {
					t.Errorf("status %d, %q: it cost %d of %d", d.Outcome.Status, d.Outcome.Error, d.Outcome.Cost.Micros, d.Most.Micros)
				}
			}
		})
	}
}
