package learn

import (
	"context"
	"fmt"
	"slices"
	"sync"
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
	m := memoryOf(l)
	var got []doc.ID
	for _, x := range m.Teachers {
		if x.Contribution != nil {
			got = append(got, x.ID)
		}
	}
	if slices.Sort(got); !slices.Equal(got, want) || len(m.Memory.Vendors) != len(want) {
		t.Errorf("%s: memory holds %v from %d vendors, want %v", when, got, len(m.Memory.Vendors), want)
	}
}

func memoryOf(l *Learner) *remembered {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.stateOf(slipType.Name).memory
}

// hookedDocuments has no cache, and calls onReading before each document is read from its original.
type hookedDocuments struct {
	siteDocuments
	onReading func(doc.Record) error
}

func (hookedDocuments) CachedReading(doc.Record) (doc.Reading, bool) { return doc.Reading{}, false }

func (d hookedDocuments) Reading(ctx context.Context, r doc.Record) (doc.Reading, error) {
	if err := d.onReading(r); err != nil {
		return doc.Reading{}, err
	}
	return d.siteDocuments.Reading(ctx, r)
}

// newNode returns a loaded Learner with an empty data folder, as after a join or a restore.
func (s *site) newNode(documents Documents) *Learner {
	l := New(Config{State: s.state, Objects: siteObjects{s}, Own: siteObjects{newSite()}, Documents: documents, After: 1000, Quiet: time.Hour})
	l.Load(context.Background())
	return l
}

// approveSlips reviews the first documents of n vendors on another node.
func (s *site) approveSlips(t *testing.T, n int) (records []doc.Record) {
	t.Helper()
	for i := range n {
		records = append(records, s.approveSlip(t, nil, i))
	}
	return records
}

// isWaiting reports whether a document would have to wait for a catch-up.
func isWaiting(l *Learner) bool {
	ended, cancel := context.WithCancel(context.Background())
	cancel()
	_, err := l.For(ended, doc.Record{})
	return doc.CodeOf(err) == doc.Unavailable
}

func TestCatchUp_KeepsAReviewThatArrivesMeanwhile(t *testing.T) {
	t.Parallel()
	s := newSite()
	records := s.approveSlips(t, 1)
	var l *Learner
	var late sync.Once
	l = s.newNode(hookedDocuments{siteDocuments{s}, func(doc.Record) error {
		late.Do(func() { records = append(records, s.approveSlip(t, l, 2)) })
		return nil
	}})
	if catchUp(t, l); !isWaiting(l) {
		t.Error("documents are processed before the late review is part of the new memory")
	}
	catchUp(t, l)
	expectRemembered(t, l, "after the next catch-up", records...)
}

// A document that has waited for another of its layout is extracted as soon as the index shows the outcome.
func TestCatchUp_DocumentsWaitForARevisionThatIsVisibleButNotYetReported(t *testing.T) {
	t.Parallel()
	s := newSite()
	l := s.newNode(siteDocuments{s})
	catchUp(t, l)
	approved := s.approveSlip(t, nil, 0)
	l.cfg.WaitNotified = sync.OnceFunc(func() { l.Changed(doc.Record{}, approved) })
	if !isWaiting(l) {
		t.Error("a document is extracted without the layout of a visible revision")
	}
	catchUp(t, l)
	expectRemembered(t, l, "after the catch-up", approved)
}

func TestCatchUp_DocumentsWaitAndProgressIsReported(t *testing.T) {
	t.Parallel()
	s := newSite()
	records := s.approveSlips(t, maxQuickCatchUp+2)
	reached, proceed := make(chan struct{}), make(chan struct{})
	l := s.newNode(hookedDocuments{siteDocuments{s}, func(r doc.Record) error {
		if r.ID == records[5].ID {
			close(reached)
			<-proceed
		}
		return nil
	}})
	if !l.IsBehind() || !isWaiting(l) {
		t.Error("a node that has compared nothing is up to date")
	}
	l.Start()
	defer l.Close()
	<-reached
	if got, want := l.Progress(), (Progress{Behind: true, Done: 5, Total: len(records)}); got != want || !isWaiting(l) {
		t.Errorf("the progress is %+v, want %+v and waiting documents", got, want)
	}
	close(proceed)
	if known, err := l.For(t.Context(), doc.Record{}); err != nil || known[slipType.Name].Memory.Templates.Len() != len(records) {
		t.Errorf("a document is read without all layouts: %v", err)
	}
	if got := l.Progress(); got != (Progress{}) {
		t.Errorf("the progress afterwards is %+v", got)
	}
}

func TestCatchUp_WaitsForTheIndexAndTheStore(t *testing.T) {
	t.Parallel()
	s := newSite()
	records := s.approveSlips(t, 2)
	s.rebuilding, s.away = true, true
	l := s.newNode(hookedDocuments{siteDocuments{s}, func(doc.Record) error {
		_, err := siteObjects{s}.Keys(t.Context(), "originals/")
		return err
	}})
	var steps []string
	l.cfg.Changed = func() {
		p := l.Progress()
		s.mu.Lock()
		defer s.mu.Unlock()
		switch {
		case p.Behind && s.rebuilding:
			s.rebuilding, steps = false, append(steps, "index")
		case p.Behind && s.away && p.StoreError != "":
			s.away, steps = false, append(steps, "store")
		}
	}
	if catchUp(t, l); !slices.Equal(steps, []string{"index", "store"}) {
		t.Errorf("waited for %v", steps)
	}
	expectRemembered(t, l, "once both are back", records...)
}

func TestCatchUp_LeavesOutAnUnreadableDocumentUntilItCanBeRead(t *testing.T) {
	t.Parallel()
	for _, code := range []doc.Code{doc.NotFound, doc.Unavailable, doc.Invalid} {
		s := newSite()
		records := s.approveSlips(t, 3)
		broken, attempts := true, 0
		l := s.newNode(hookedDocuments{siteDocuments{s}, func(r doc.Record) error {
			if broken && r.ID == records[1].ID {
				attempts++
				return doc.Errorf(code, "the original cannot be read")
			}
			return nil
		}})
		if catchUp(t, l); l.Progress() != (Progress{Unreadable: 1}) || isWaiting(l) {
			t.Errorf("%s: the progress is %+v", code, l.Progress())
		}
		expectRemembered(t, l, "with an unreadable document", records[0], records[2])
		attempts = 0
		s.removeReview(l, records[0], doc.StateReview)
		if catchUp(t, l); attempts > 0 {
			t.Errorf("%s: documents waited for %d further attempts", code, attempts)
		}
		if left := l.readUnreadable(t.Context()); left != 1 {
			t.Errorf("%s: %d documents are unreadable, want 1", code, left)
		}
		broken = false
		l.readUnreadable(t.Context())
		catchUp(t, l)
		expectRemembered(t, l, "once it can be read", records[1], records[2])
	}
}

func TestCatchUp_RelearnsOnlyWhatAnotherVersionLearned(t *testing.T) {
	t.Parallel()
	s := newSite()
	records := s.approveSlips(t, 3)
	first := s.learner()
	catchUp(t, first)
	first.storeAll(t.Context())
	s.loaded = 0
	restarted := s.learner()
	if catchUp(t, restarted); s.loaded != 0 {
		t.Errorf("a restart read %d documents", s.loaded)
	}
	for key := range s.objects {
		s.objects[key], _ = compress(map[string]any{"format": 4, "learner": 1, "memory": map[string]any{}})
	}
	upgraded := s.learner()
	if !upgraded.IsBehind() || len(s.objects) > 0 {
		t.Errorf("behind after an upgrade: %v; %d objects of the old format are left", upgraded.IsBehind(), len(s.objects))
	}
	catchUp(t, upgraded)
	expectRemembered(t, upgraded, "after an upgrade", records...)
}

func TestWords_AreKeptForOtherNodesUntilTheDocumentStopsTeaching(t *testing.T) {
	t.Parallel()
	s := newSite()
	records := s.approveSlips(t, 4)
	l := s.newNode(siteDocuments{s})
	expectStored := func(when string, l *Learner, want int) {
		t.Helper()
		catchUp(t, l)
		err := l.syncWords(t.Context())
		if keys, _ := (siteObjects{s}).Keys(t.Context(), wordsPrefix); err != nil || len(keys) != want {
			t.Fatalf("%s: the store has %v (%v), want %d objects", when, keys, err, want)
		}
	}
	expectStored("at first", l, 4)
	s.pages[records[3].ID] = reading("Papier D GmbH", "Tel +49 30 12345673", "Amount 12.50 EUR", "Read again")
	records[3].Revision++
	s.review(t, l, records[3], doc.Correction{Approve: true})
	expectStored("after another reading", l, 4)

	s.uncached, s.loaded = true, 0
	joined := s.newNode(siteDocuments{s})
	if catchUp(t, joined); s.loaded != 0 || memoryOf(joined).Memory.Fingerprint() != memoryOf(l).Memory.Fingerprint() {
		t.Errorf("a new node read %d originals, or learned something else", s.loaded)
	}
	s.removeReview(l, records[0], doc.StateErased)
	s.removeReview(l, records[1], doc.StateReview)
	expectStored("after an erasure and an undo", l, 2)
	s.removeReview(l, records[2], doc.StateErased)
	expectStored("after an erasure that all nodes missed", s.newNode(siteDocuments{s}), 1)
}
