package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/budget"
	"github.com/recto-edge/recto/node/llm/fill"
)

const (
	forecastDays       = 30
	forecastSample     = 1000
	stageAsking        = "asking" // key in the timings of a result
	forecastPreviews   = 5        // documents previewed to estimate the price of a request
	assumedConcurrency = 2        // minimum number of requests answered concurrently
)

// Forecast estimates the number of LLM requests, their cost and the time needed to process the given number of
// documents of type docType. It extrapolates from a sample of recent documents, taken in ID order, which is
// effectively random. A sampled document also counts as one request if it needed a request but got none, because
// no model was enabled or a spending limit was reached.
func (s *Service) Forecast(ctx context.Context, docType string, documents int) (doc.ModelForecast, error) {
	out := doc.ModelForecast{Type: docType, Documents: documents}
	if documents < 1 || documents > 100_000_000 {
		return out, doc.Errorf(doc.Invalid, "a forecast covers 1 to 100,000,000 documents, not %d", documents)
	}
	st, err := s.Gate.Status()
	if err != nil {
		return out, err
	}
	out.Currency = st.Settings.Currency
	var l recentUsage
	comparisons := 0 // second readings that the sampled documents lack
	err = s.scan(ctx, doc.Query{Type: docType, Since: time.Now().AddDate(0, 0, -forecastDays)}, func(r doc.Record) bool {
		if r.Result != nil {
			out.Seen++
			needsRequest := s.wouldRequest(ctx, st.Settings, r)
			if l.add(r, needsRequest); needsRequest && r.Result.Usage.Questions < 2 && isCompared(st.Settings, r) {
				comparisons++
			}
		}
		return out.Seen < forecastSample
	})
	if err != nil || out.Seen == 0 {
		return out, err
	}
	all := int64(documents)
	out.Questions = int(all * int64(l.questions+len(l.wanted)+comparisons) / int64(out.Seen))
	out.Micros = int64(float64(out.Questions) * s.costPerRequest(ctx, l))
	if len(l.took) > 0 {
		slices.Sort(l.took)
		out.Minutes = float64(l.took[len(l.took)/2]) * float64(out.Questions) / assumedConcurrency / float64(time.Minute/time.Millisecond)
	}
	for _, c := range st.Caps {
		if left := max(0, c.Micros-c.Drawn); (budget.Scope{Type: docType}).IsUnder(c.SpendingLimit) && (out.Left == nil || left < *out.Left) {
			out.Left = &left
		}
	}
	if out.Left != nil && out.Micros > *out.Left {
		out.Enough = int(cmp.Or(all**out.Left/out.Micros, 1))
	}
	applyModelLimits(&out, st.Caps, l)
	return out, ctx.Err()
}

func isCompared(settings doc.LLMSettings, r doc.Record) bool {
	route, _ := settings.RouteFor(r.Result.Type)
	return route.Compare
}

// applyModelLimits lowers f.Enough to what the spending limit of a single model allows, given its share of the recent cost.
func applyModelLimits(f *doc.ModelForecast, caps []doc.SpendingLimitUsage, l recentUsage) {
	for _, c := range caps {
		if l.byModel[c.Provider] == 0 || c.Source != "" || c.Type != "" && c.Type != f.Type {
			continue
		}
		left, needed := max(0, c.Micros-c.Drawn), float64(f.Micros)*float64(l.byModel[c.Provider])/float64(l.micros)
		if float64(left) >= needed {
			continue
		}
		if enough := max(1, int(float64(f.Documents)*float64(left)/needed)); f.Enough == 0 || enough < f.Enough {
			f.Left, f.Enough = &left, enough
		}
	}
}

// recentUsage accumulates the LLM usage of the sampled recent documents.
type recentUsage struct {
	// questions is the number of LLM requests made.
	questions int
	// micros is their total cost, in millionths of the currency unit.
	micros  int64
	byModel map[string]int64 // the parts of micros, by provider
	took    []int            // response time per document, in milliseconds
	wanted  []doc.ID         // documents that needed a request but got none
}

// add adds the LLM usage of the document r to the totals. needsRequest states whether r would cause an LLM request
// under the current settings.
func (l *recentUsage) add(r doc.Record, needsRequest bool) {
	u := r.Result.Usage
	l.questions, l.micros = l.questions+u.Questions, l.micros+u.Micros
	if l.byModel == nil {
		l.byModel = map[string]int64{}
	}
	for _, step := range r.Result.Steps {
		l.byModel[step.Provider] += step.Micros
	}
	if ms := r.Result.TimingsMS[stageAsking]; ms > 0 && u.Questions > 0 {
		l.took = append(l.took, ms)
	}
	if needsRequest && u.Questions == 0 {
		l.wanted = append(l.wanted, r.ID)
	}
}

// wouldRequest reports whether the extraction result of r would cause a request to an enabled model under the
// settings c.
func (s *Service) wouldRequest(ctx context.Context, c doc.LLMSettings, r doc.Record) bool {
	t, err := s.cfg.Types.Get(ctx, r.Result.Type)
	if err != nil {
		return false // the type has been deleted
	}
	asNew := fill.Document{Record: doc.Record{Arrival: r.Arrival}, Type: t, Result: *r.Result, Sources: s.sourcesOf(c, r)}
	return fill.MayRequest(c, asNew)
}

// costPerRequest estimates the cost of one LLM request, in millionths of the currency unit. It is the average cost
// of the recent requests in l. If there were none, it builds a few requests without sending them and uses the
// highest of their maximum costs.
func (s *Service) costPerRequest(ctx context.Context, l recentUsage) float64 {
	if l.questions > 0 {
		return float64(l.micros) / float64(l.questions)
	}
	var maxCost int64
	for _, id := range l.wanted[:min(len(l.wanted), forecastPreviews)] {
		p, err := s.Preview(ctx, id)
		if err != nil {
			continue // its words are no longer available; use the others
		}
		for _, q := range p.Sendings {
			maxCost = max(maxCost, q.Most.Micros)
		}
	}
	return float64(maxCost)
}
