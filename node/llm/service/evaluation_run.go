package service

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/trust"
	"github.com/recto-edge/recto/node/llm/fill"
)

// evaluationRun is the in-memory state of a running test of an LLM on reviewed documents.
type evaluationRun struct {
	mu sync.Mutex
	// trial holds the progress and the results so far.
	trial    evaluation
	provider doc.Provider
	inFlight int // requests in progress, each reserved at the maximum price
	// usable holds, for each of trial.Answers, whether local extraction agreed and no check failed.
	usable    []bool
	lastSaved time.Time
}

// runEvaluation evaluates the model on each of the documents while the cost stays within the estimate, and saves
// the progress and the final result.
func (s *Service) runEvaluation(ctx context.Context, r *evaluationRun, documents []doc.Record) {
	var wg sync.WaitGroup
	slots := make(chan struct{}, evalConcurrency)
	for _, record := range documents {
		slots <- struct{}{}
		if ctx.Err() != nil || !r.reserveRequest() {
			break
		}
		wg.Go(func() {
			defer func() { <-slots }()
			results, cost, err := s.evaluateDocument(ctx, r.provider, record, false)
			r.recordResult(record, results, cost, err)
			r.mu.Lock()
			snapshot, due := r.trial, time.Since(r.lastSaved) > heartbeatInterval
			if due {
				r.lastSaved = time.Now()
			}
			r.mu.Unlock()
			if snapshot.Answers = nil; due {
				if err := s.saveEvaluation(ctx, snapshot, false); err != nil && ctx.Err() == nil {
					s.cfg.Logger.Warn("cannot save model evaluation progress", "model", snapshot.Provider, "error", err)
				}
			}
		})
	}
	wg.Wait()
	s.countAccepted(r)
	if ctx.Err() != nil {
		r.trial.Error = "the evaluation was cancelled before all documents were processed"
	}
	r.trial.Ended, r.trial.Seen = true, time.Now().UTC()
	saveCtx, cancel := context.WithTimeout(context.WithoutCancel(ctx), heartbeatInterval)
	defer cancel()
	if err := s.saveEvaluation(saveCtx, r.trial, false); err != nil && !errors.Is(err, errDropped) {
		s.cfg.Logger.Error("cannot save model evaluation result", "model", r.provider.Name, "error", err)
	}
}

// reserveRequest reports whether the model evaluation may send one more LLM request and, if so, reserves the
// request's cost. It returns false if the evaluation has failed, or if the request could take it over its maximum
// cost.
func (r *evaluationRun) reserveRequest() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	each := r.trial.Most / int64(r.trial.Documents)
	if r.trial.Error != "" || r.trial.Cost.Micros+int64(r.inFlight+1)*each > r.trial.Most {
		return false
	}
	r.inFlight++
	return true
}

// recordResult releases the reservation of a finished request and adds its cost and per-field results to the
// evaluation.
func (r *evaluationRun) recordResult(record doc.Record, results []fill.FieldEvaluation, cost doc.Cost, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.inFlight--
	t := &r.trial
	t.Asked, t.Seen = t.Asked+1, time.Now().UTC()
	t.Cost.TokensIn, t.Cost.TokensOut, t.Cost.Micros = t.Cost.TokensIn+cost.TokensIn, t.Cost.TokensOut+cost.TokensOut, t.Cost.Micros+cost.Micros
	if code := doc.CodeOf(err); code == doc.Forbidden || code == doc.Unavailable {
		t.Error = err.Error() // the next request would fail too
	}
	for _, a := range results {
		f := t.fieldStats(record.Review.Type, a.Field)
		switch {
		case !a.Said:
			f.None++
			continue
		case a.Right:
			f.Right++
		default:
			f.Wrong++
		}
		a.Group = record.Review.Vendor
		t.Answers, r.usable = append(t.Answers, evaluationSample{record.Review.Type, a.Sample}), append(r.usable, a.Usable)
	}
}

// fieldStats returns the counters for the named field of a document type, adding them if necessary.
func (t *evaluation) fieldStats(docType, name string) *doc.EvaluationField {
	i := slices.IndexFunc(t.Fields, func(f doc.EvaluationField) bool { return f.Type == docType && f.Field == name })
	if i < 0 {
		i = len(t.Fields)
		t.Fields = append(t.Fields, doc.EvaluationField{Type: docType, Field: name})
	}
	return &t.Fields[i]
}

// countAccepted counts, per field, the evaluated values that would have been accepted without review, and how many
// of those were wrong.
func (s *Service) countAccepted(r *evaluationRun) {
	t := &r.trial
	slices.SortFunc(t.Fields, func(a, b doc.EvaluationField) int {
		return cmp.Or(strings.Compare(a.Type, b.Type), strings.Compare(a.Field, b.Field))
	})
	types := map[string]bool{}
	for _, f := range t.Fields {
		types[f.Type] = true
	}
	for name := range types {
		reviewed, targets := s.cfg.Learner.ReviewSamples(name, t.Model)
		var samples []trust.Sample
		var at []int
		for i, a := range t.Answers {
			if a.Type == name {
				samples, at = append(samples, a.Sample), append(at, i)
			}
		}
		for i, accepted := range fill.WouldAccept(slices.Concat(samples, reviewed), targets)[:len(samples)] {
			if !accepted || !r.usable[at[i]] {
				continue
			}
			f := t.fieldStats(name, samples[i].Field)
			f.Accepted++
			if !samples[i].Right {
				f.Missed++
			}
		}
	}
}
