package learn

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// approveSlip reviews the first document of vendor n.
func (s *site) approveSlip(t *testing.T, l *Learner, n int) doc.Record {
	t.Helper()
	r, _ := s.document(n, fmt.Sprintf("Papier %c GmbH", 'A'+n), fmt.Sprint("Tel +49 30 1234567", n), "Amount 12.50 EUR")
	return s.review(t, l, r, doc.Correction{Approve: true})
}

// removeReview stores a revision of r without its review, in the given state.
func (s *site) removeReview(l *Learner, r doc.Record, state doc.State) {
	next := r
	next.State, next.Review = state, nil
	s.put(next)
	l.Changed(r, next)
}

func expectRemembered(t *testing.T, l *Learner, when string, records ...doc.Record) {
	t.Helper()
	var want []doc.ID
	for _, r := range records {
		want = append(want, r.ID)
	}
	slices.Sort(want)
	m := l.memories()[slipType.Name]
	if got := slices.Sorted(maps.Keys(m.Documents)); !slices.Equal(got, want) || len(m.Memory.Vendors) != len(want) {
		t.Errorf("%s: memory holds %v from %d vendors, want %v", when, got, len(m.Memory.Vendors), want)
	}
}

// hookedDocuments calls onReading before the next reading is loaded.
type hookedDocuments struct {
	siteDocuments
	onReading func()
}

func (d *hookedDocuments) Reading(ctx context.Context, r doc.Record) (doc.Reading, error) {
	if hook := d.onReading; hook != nil {
		d.onReading = nil
		hook()
	}
	return d.siteDocuments.Reading(ctx, r)
}

func TestRebuild_KeepsAReviewThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.learner()
	erased, kept := s.approveSlip(t, l, 0), s.approveSlip(t, l, 1)
	var late doc.Record
	l.cfg.Documents = &hookedDocuments{siteDocuments{s}, func() { late = s.approveSlip(t, l, 2) }}
	s.removeReview(l, erased, doc.StateErased)
	catchUp(t, l)
	expectRemembered(t, l, "after one rebuild", kept, late)
}

func TestRebuild_AnErasureEndsThePause(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.learner()
	first, second, third := s.approveSlip(t, l, 0), s.approveSlip(t, l, 1), s.approveSlip(t, l, 2)
	step := func(now time.Time, wantPostponed bool) {
		t.Helper()
		if postponed, err := l.catchUpIfDue(t.Context(), now); err != nil || (postponed > 0) != wantPostponed {
			t.Fatalf("postponed by %v, error %v; want postponed: %v", postponed, err, wantPostponed)
		}
	}
	start := time.Now()
	s.removeReview(l, s.approveSlip(t, l, 3), doc.StateReview)
	step(start, false)
	s.removeReview(l, first, doc.StateReview)
	step(start, true)
	expectRemembered(t, l, "during the pause", first, second, third)
	step(l.pausedUntil, false)
	expectRemembered(t, l, "after the pause", second, third)
	s.removeReview(l, second, doc.StateErased)
	step(start, false)
	expectRemembered(t, l, "after an erasure", third)
}

func TestRebuild_ReplacesWhatAnEarlierVersionLearned(t *testing.T) {
	t.Parallel()
	s := newSite()
	before := s.learner()
	first := s.approveSlip(t, before, 0)
	before.memories()[slipType.Name].Learner = 0
	before.storeAll(t.Context())

	l := s.learner()
	expectRemembered(t, l, "before the rebuild", first)
	second := s.approveSlip(t, l, 1)
	if got := l.memories()[slipType.Name].Learner; got != 0 {
		t.Errorf("a further review changed the version to %d without a rebuild", got)
	}
	catchUp(t, l)
	expectRemembered(t, l, "after the rebuild", first, second)
	if got := l.memories()[slipType.Name].Learner; got != learnerVersion {
		t.Errorf("version %d after the rebuild, want %d", got, learnerVersion)
	}
}
