package main

import (
	"context"
	"fmt"
	"math/rand/v2"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/reader"
)

// weeksPerMonth is the number of weeks in a simulated month.
const weeksPerMonth = 4

// weekStats holds the results of one simulated week.
type weekStats struct {
	documents, questions, people int // people: documents that needed review
	accepted, wrong              int // values
}

// simulateMonth simulates the first month of a new installation and returns the results by week. Documents arrive
// in random order, and each is extracted with what has been learned about suppliers so far. If useLLM is set, a
// fake LLM with the given error rate is used where it helps. Only documents routed to review are confirmed, so
// nothing is learned from the others.
func simulateMonth(ctx context.Context, l *corpus, documents []labelledDoc, errorRate float64, useLLM bool) [weeksPerMonth]weekStats {
	labels := llmtest.Labels{}
	for _, p := range documents {
		labels[p.ID] = p.Labels
	}
	s := newSimulation(llmtest.Config{Labels: labels, Wrong: errorRate, Seed: 1})
	defer s.server.Close()
	s.teach, s.countOwnVendor = 2, true
	learned := extract.Known{}
	var out [weeksPerMonth]weekStats
	for n, i := range rand.New(rand.NewPCG(3, 4)).Perm(len(documents)) {
		w := &out[n*weeksPerMonth/len(documents)]
		p := documents[i]
		t, ok := builtinType(p.Result.Type)
		if !ok {
			continue
		}
		k, ok := learned[t.Name]
		if !ok {
			k = l.input.Knowledge.Of(t.Name)
			k.Memory = &lesson.Memory{}
			learned[t.Name] = k
		}
		p.Result = extractWithKnowledge(ctx, l, p, learned)
		before, after := len(s.standin.Requests()), p.Result
		if useLLM {
			after = s.complete(ctx, p)
		}
		w.documents++
		w.questions += len(s.standin.Requests()) - before
		a, missed := countAccepted(p, after)
		w.accepted, w.wrong = w.accepted+a, w.wrong+missed
		if after.Route != doc.RouteReview {
			continue
		}
		w.people++
		s.recordReview(p, after)
		s.seen[p.Vendor]++
		k.Memory.Remember(t, lesson.Lesson{ID: p.ID, Vendor: p.Vendor, Reading: p.Reading, Labels: p.Labels})
	}
	return out
}

// extractWithKnowledge extracts p again from its recognised words, using the learned knowledge k. It returns p's
// previous result if extraction fails.
func extractWithKnowledge(ctx context.Context, l *corpus, p labelledDoc, k extract.Knowledge) doc.Result {
	in := l.input
	in.Reading, in.Type, in.Knowledge = &p.Reading, p.Result.Type, k
	res := l.plain.File(ctx, in, p.Path, reader.FileOptions{})[0]
	if res.Error != nil {
		return p.Result
	}
	res.Result.TypeConfidence = p.Result.TypeConfidence
	reroute(res.Result)
	return *res.Result
}

// printMonth simulates a month with a fake LLM that has the given error rate and without any LLM, and prints both
// results.
func printMonth(ctx context.Context, l *corpus, documents []labelledDoc, errorRate float64) {
	for _, useLLM := range []bool{true, false} {
		fmt.Printf("one month, LLM enabled %v: per 100 documents of a week\n  %4s %9s %9s %9s   accepted values, wrong\n", useLLM, "week", "documents", "requests", "reviewed")
		var all weekStats
		for i, w := range simulateMonth(ctx, l, documents, errorRate, useLLM) {
			of100 := func(n int) float64 { return 100 * float64(n) / float64(max(1, w.documents)) }
			fmt.Printf("  %4d %9d %9.0f %9.0f   %d, %d\n", i+1, w.documents, of100(w.questions), of100(w.people), w.accepted, w.wrong)
			all.documents, all.questions, all.people = all.documents+w.documents, all.questions+w.questions, all.people+w.people
			all.accepted, all.wrong = all.accepted+w.accepted, all.wrong+w.wrong
		}
		fmt.Printf("  all: %d documents, %d LLM requests, %d reviewed; %d values accepted, %d of them wrong\n\n", all.documents, all.questions, all.people, all.accepted, all.wrong)
	}
}
