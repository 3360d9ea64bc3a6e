package review

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// Samples are drawn from the last two weeks of documents, and the list is cached for a minute.
const (
	sampleWindow = 14 * 24 * time.Hour
	sampleMaxAge = time.Minute
)

// Samples returns the spot checks: first the documents that were delivered before their review, then the documents of
// the random sample that were accepted without review and have not been reviewed since. Each part is oldest first.
func (d *Dispatcher) Samples(ctx context.Context) ([]doc.Summary, error) {
	deferred, err := d.listMatching(ctx, doc.Query{ReviewDeferred: true, Limit: 500}, func(doc.Summary) bool { return true })
	if err != nil {
		return nil, err
	}
	slices.Reverse(deferred)
	random, err := d.randomSample(ctx)
	return append(deferred, random...), err
}

// randomSample returns the documents of the random sample that await their spot check, oldest first. Of the types
// that are never reviewed, it has only the documents on which two models agreed: nothing else shows whether both are wrong.
func (d *Dispatcher) randomSample(ctx context.Context) ([]doc.Summary, error) {
	find := func(ctx context.Context) ([]doc.Summary, error) {
		isChecked := func(s doc.Summary) bool {
			never, err := d.Decider.IsNeverReviewed(ctx, s.Type)
			return err != nil || !never || d.hasAgreeingModels(ctx, s)
		}
		all, err := d.listMatching(ctx, doc.Query{State: doc.StateDone, Since: time.Now().Add(-sampleWindow), Limit: 500}, func(s doc.Summary) bool {
			return s.ID.Sampled() && !s.Reviewed && !s.ReviewDeferred && s.Type != "" && s.Pages > 0 && isChecked(s)
		})
		slices.Reverse(all)
		return all, err
	}
	if accessscope.FromContext(ctx).IsRestricted() { // the cached list is only for unrestricted access scopes
		return find(ctx)
	}
	return d.samples.get(ctx, sampleMaxAge, nil, find)
}

// hasAgreeingModels reports whether the route of the document s ended with the agreement of two models.
func (d *Dispatcher) hasAgreeingModels(ctx context.Context, s doc.Summary) bool {
	if s.Questions < 2 {
		return false
	}
	r, err := d.Records.Get(ctx, s.ID)
	return err == nil && r.Result != nil && EndedInAgreement(*r.Result)
}

// EndedInAgreement reports whether r contains an answer whose doubts were withdrawn because two models gave it.
func EndedInAgreement(r doc.Result) bool {
	step, _ := r.FinalStep()
	return step.Outcome == doc.StepAgreed
}

// stillPending reports whether the document r still belongs in the review queue that the filter selects. With
// Sample set, r must be done, and never reviewed or not yet approved. Otherwise r must be in review.
func (w QueueFilter) stillPending(r doc.Record) bool {
	if w.Sample {
		return r.State == doc.StateDone && r.Review == nil || r.IsReviewDeferred()
	}
	return r.State == doc.StateReview
}
