package batches

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/sample"
)

// inUsePeriod is how long after its latest batch a document type counts as being exported in batches.
const inUsePeriod = 90 * 24 * time.Hour

// Awaits reports whether a later batch is expected to export r: r is finished, its type is being exported in batches,
// and no batch contains r or a correction of r.
func (s *Service) Awaits(ctx context.Context, r doc.Record) (bool, error) {
	if r.State != doc.StateDone || r.Result == nil || !lifecycle.IsCurrent(r) || r.Channel == sample.Channel {
		return false, nil
	}
	all, err := s.ledger.load(ctx)
	inUse := false
	for _, b := range all {
		if _, exported := b.member(r.ID); exported || b.replaces(r.ID) {
			return false, nil
		}
		inUse = inUse || TypeOf(b.Batch) == r.Kind() && time.Since(b.CreatedAt) < inUsePeriod
	}
	return inUse, err
}
