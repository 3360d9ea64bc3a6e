package retention

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/setting"
)

// A period in days can end while a document is still on its way. This file decides whether automatic erasure must wait
// for a document, and records the reasons.

// isStillNeeded reports whether the expired document r is unfinished or undelivered, and counts the reason. r is also
// needed until the time fetchedBy.
func (s *sweep) isStillNeeded(ctx context.Context, r doc.Record, fetchedBy time.Time) (bool, error) {
	if s.holdError(r.ID) != nil {
		return false, nil // not a delay: its protection keeps it, and legal holds are listed by themselves
	}
	reason, err := s.unfinishedReason(ctx, r, maxNesting)
	if err != nil {
		return true, err
	}
	if reason != "" {
		s.delays.add(delayKey{reason: reason}, r)
		return true, nil
	}
	if s.now.Before(fetchedBy) {
		return true, nil // a program that polls gets the whole period to fetch a late result
	}
	destination := s.unreachable
	if destination == "" {
		if destination, err = s.cfg.Undelivered(ctx, r); err != nil {
			s.unreachable = destination // each further query could wait for a timeout
		}
	}
	if destination != "" {
		s.delays.add(delayKey{doc.DelayDelivery, destination}, r)
	}
	return destination != "" || err != nil, err
}

// maxNesting is the number of levels of contained documents that are examined, such as a scan in an archive in an e-mail.
const maxNesting = 5

// unfinishedReason returns why the document r or a document within it is not finished, or "" if all are. A container
// stays with its parts, because splitting it differently needs its file.
func (s *sweep) unfinishedReason(ctx context.Context, r doc.Record, depth int) (doc.DelayReason, error) {
	switch progress := lifecycle.ProgressOf(r); {
	case lifecycle.IsErased(r), lifecycle.IsReplaced(r), s.preview.isErased(r.ID):
		return "", nil
	case progress == lifecycle.Processing:
		return doc.DelayProcessing, nil
	case progress == lifecycle.Review, r.IsReviewDeferred():
		return doc.DelayReview, nil
	case progress == lifecycle.Failed && r.Result == nil:
		return doc.DelayFailed, nil
	case depth == 0:
		return "", nil
	}
	for _, id := range r.Children {
		child, err := s.cfg.Documents.Get(ctx, id)
		if doc.CodeOf(err) == doc.NotFound { // not indexed yet
			return doc.DelayProcessing, nil
		}
		if err != nil {
			return "", err
		}
		if reason, err := s.unfinishedReason(ctx, child, depth-1); reason != "" || err != nil {
			return reason, err
		}
	}
	return "", nil
}

// delayKey is a reason for a delay, with the destination that it concerns, if any.
type delayKey struct {
	reason      doc.DelayReason
	destination string
}

// delayCount counts the documents that are delayed for one reason.
type delayCount struct {
	documents int
	oldest    doc.ID
	received  time.Time // of oldest
}

// delayCounts counts the delayed documents of one sweep.
type delayCounts map[delayKey]delayCount

func (all delayCounts) add(key delayKey, r doc.Record) {
	c := all[key]
	if c.documents++; c.oldest == "" || r.ReceivedAt.Before(c.received) {
		c.oldest, c.received = r.ID, r.ReceivedAt
	}
	all[key] = c
}

// list returns the delays by reason and destination.
func (all delayCounts) list() (out []doc.ErasureDelay) {
	for key, c := range all {
		out = append(out, doc.ErasureDelay{Reason: key.reason, Destination: key.destination, Documents: c.documents, Oldest: c.oldest})
	}
	slices.SortFunc(out, func(a, b doc.ErasureDelay) int {
		return cmp.Or(cmp.Compare(a.Reason, b.Reason), cmp.Compare(a.Destination, b.Destination))
	})
	return out
}

// storedDelays returns the delays that the last complete sweep found.
func (k *Manager) storedDelays() setting.Setting[[]doc.ErasureDelay] {
	return setting.New[[]doc.ErasureDelay](k.cfg.State, kindStatus, keyDelays)
}

// storeDelays publishes the result of a sweep to all nodes, if it has changed.
func (k *Manager) storeDelays(ctx context.Context, delays []doc.ErasureDelay) error {
	if old, _, err := k.storedDelays().Get(); err == nil && slices.Equal(old, delays) {
		return nil
	}
	return k.storedDelays().Set(ctx, delays)
}

// Delays returns why the last sweep kept documents whose period in days had ended. The result covers all documents, so
// it is empty for a caller with an access scope.
func (k *Manager) Delays(ctx context.Context) ([]doc.ErasureDelay, error) {
	if accessscope.FromContext(ctx).IsRestricted() {
		return nil, nil
	}
	delays, _, err := k.storedDelays().Get()
	return delays, err
}
