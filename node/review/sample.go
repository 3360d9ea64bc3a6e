package review

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// Samples are drawn from the last two weeks of documents, and the list is cached for a minute.
const (
	sampleWindow = 14 * 24 * time.Hour
	sampleMaxAge = time.Minute
)

// Samples returns the documents of the random sample that were accepted without review and have not been reviewed
// since, oldest first.
func (d *Dispatcher) Samples(ctx context.Context) ([]doc.Summary, error) {
	find := func(ctx context.Context) ([]doc.Summary, error) {
		all, err := d.listMatching(ctx, doc.Query{State: doc.StateDone, Since: time.Now().Add(-sampleWindow), Limit: 500}, func(s doc.Summary) bool {
			return s.ID.Sampled() && !s.Reviewed && s.Type != "" && s.Pages > 0
		})
		slices.Reverse(all)
		return all, err
	}
	if sight.FromContext(ctx).IsRestricted() { // the cached list is only for unrestricted access scopes
		return find(ctx)
	}
	return d.samples.get(ctx, sampleMaxAge, nil, find)
}

// stillPending reports whether the document r still belongs in the review queue that the filter selects. With
// Sample set, r must be done and never reviewed. Otherwise r must be in review.
func (w QueueFilter) stillPending(r doc.Record) bool {
	if w.Sample {
		return r.State == doc.StateDone && r.Review == nil
	}
	return r.State == doc.StateReview
}
