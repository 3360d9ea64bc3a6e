package record

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
)

// memory is a sink with the last revision of each document, as a table would have it.
type memory struct {
	mu      sync.Mutex
	rows    map[doc.ID]doc.Record
	written int                    // revisions, repeated ones included
	refuse  func(doc.Record) error // nil: takes everything
	away    error
	slow    chan struct{} // a write waits until it is closed; nil: it does not
}

func newMemory() *memory { return &memory{rows: map[doc.ID]doc.Record{}} }

func (m *memory) set(change func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	change()
}

func (m *memory) Name() string { return "memory" }

func (m *memory) Check(context.Context) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.away
}

func (m *memory) Write(ctx context.Context, b Batch) error {
	m.mu.Lock()
	slow := m.slow
	m.mu.Unlock()
	if slow != nil {
		select {
		case <-slow:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := cmp.Or(m.away, ctx.Err()); err != nil { // like a database, it commits no cancelled write
		return err
	}
	for _, r := range b.Revisions {
		if m.refuse != nil {
			if err := m.refuse(r.Record); err != nil {
				return err
			}
		}
	}
	for _, r := range b.Revisions {
		m.written++
		if r.Record.Revision > m.rows[r.Record.ID].Revision {
			m.rows[r.Record.ID] = r.Record
		}
	}
	return nil
}

func (m *memory) Held(_ context.Context, id doc.ID) (StoredRevisions, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return StoredRevisions{ID: id, Last: m.rows[id].Revision}, m.away
}

func (m *memory) Each(_ context.Context, part string, fn func(StoredRevisions) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(m.rows)) {
		if err := fn(StoredRevisions{ID: id, Last: m.rows[id].Revision}); err != nil {
			return err
		}
	}
	return m.away
}

func (m *memory) Forget(context.Context, doc.Record) error { return nil }

// at says for how many documents the sink has revision number or a later one.
func (m *memory) at(number uint64) int {
	m.mu.Lock()
	defer m.mu.Unlock()
	n := 0
	for _, r := range m.rows {
		if r.Revision >= number {
			n++
		}
	}
	return n
}

// positioned is a memory that keeps its position with the rows.
type positioned struct {
	*memory
	position Position
	most     int // revisions that arrive before the line breaks; 0: it holds
}

func (p *positioned) Position(context.Context) (Position, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.position, p.away
}

func (p *positioned) Write(ctx context.Context, b Batch) error {
	p.mu.Lock()
	moves, there := b.To != Position{}, b.From == p.position
	p.mu.Unlock()
	if moves && !there {
		return ErrMoved
	}
	if p.most > 0 && len(b.Revisions) > p.most {
		return ErrAway
	}
	err := p.memory.Write(ctx, b)
	if err == nil && moves {
		p.set(func() {
			if err = ctx.Err(); err == nil {
				p.position = b.To
			}
		})
	}
	return err
}

// within waits for ok, which a sink comes to by itself.
func within(t *testing.T, what string, ok func() bool) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	for !ok() {
		if !background.Sleep(ctx, 10*time.Millisecond) {
			t.Fatalf("not within a minute: %s", what)
		}
	}
}

// appendAll appends the three revisions of documents from to to.
func appendAll(t *testing.T, l *Log, from, to byte) {
	t.Helper()
	var last uint64
	for i := from; i < to; i++ {
		for _, r := range history(t, i) {
			var err error
			if last, err = l.Append(t.Context(), r); err != nil {
				t.Fatal(err)
			}
		}
	}
	within(t, "the index has all revisions", func() bool { return l.Applied() >= last })
}

// archivedAll says whether the archive has everything of documents 0 to n.
func archivedAll(t *testing.T, l *Log, n byte) bool {
	t.Helper()
	whole := 0
	err := l.archive.Each(t.Context(), "", func(h StoredRevisions) error {
		if h.Last == 3 && len(h.Missing) == 0 {
			whole++
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return whole == int(n)
}

// One revision that a sink does not take stops neither the others nor other sinks. It is
// named with its reason, also after a restart, and tried again.
func TestSink_RefusesOneRevision(t *testing.T) {
	t.Parallel()
	for name, sink := range map[string]Sink{"position with the broker": newMemory(), "position of its own": &positioned{memory: newMemory()}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t)
			m, ok := sink.(*memory)
			if !ok {
				m = sink.(*positioned).memory
			}
			bad := history(t, 4)[0].ID
			m.refuse = func(r doc.Record) error {
				if r.ID == bad && r.Revision == 3 {
					return errors.New("22P05: a character that this table cannot hold")
				}
				return nil
			}
			l, stop := s.start(sink)
			appendAll(t, l, 0, 10)
			within(t, "the others are there", func() bool { return m.at(3) == 9 && archivedAll(t, l, 10) })
			within(t, "the bad one is named", func() bool { return len(l.Rejections()) == 1 })
			appendAll(t, l, 10, 12)
			within(t, "it goes on", func() bool { return m.at(3) == 11 })
			stop()

			l, _ = s.start(sink)
			got := l.Rejections()
			if len(got) != 1 || got[0].ID != bad || got[0].Revision != 3 || got[0].Sink != "memory" || !strings.Contains(got[0].Reason, "22P05") {
				t.Fatalf("after a restart: %+v", got)
			}
			if text := l.refused.summary("memory"); !strings.Contains(text, string(bad)) || !strings.Contains(text, "22P05") {
				t.Errorf("the status says %q", text)
			}
			m.set(func() { m.refuse = nil })
			l.feeds[1].retryRefused(t.Context()) // it may have been tried at the start and refused
			l.refused.mu.Lock()
			for i := range l.refused.list {
				l.refused.list[i].next = time.Time{}
			}
			l.refused.mu.Unlock()
			l.feeds[1].retryRefused(t.Context())
			if got := l.Rejections(); len(got) != 0 || m.at(3) != 12 {
				t.Errorf("taken by now, and still refused: %+v; %d documents are there", got, m.at(3))
			}
		})
	}
}

// A sink that is away gets everything when it comes back, nothing is put aside
// meanwhile, and other sinks do not wait for it.
func TestSink_ComesBack(t *testing.T) {
	t.Parallel()
	for name, sink := range map[string]Sink{"position with the broker": newMemory(), "position of its own": &positioned{memory: newMemory()}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m, ok := sink.(*memory)
			if !ok {
				m = sink.(*positioned).memory
			}
			m.away = errors.New("connection refused")
			l, _ := newSite(t).start(sink)
			appendAll(t, l, 0, 10)
			within(t, "the archive has all", func() bool { return archivedAll(t, l, 10) })
			if m.at(1) != 0 || len(l.Rejections()) != 0 {
				t.Errorf("while it was away: %d documents written, refused %+v", m.at(1), l.Rejections())
			}
			m.set(func() { m.away = nil })
			within(t, "it caught up", func() bool { return m.at(3) == 10 })
		})
	}
}

func TestSink_SlowOneKeepsNoOtherWaiting(t *testing.T) {
	t.Parallel()
	m := newMemory()
	m.slow = make(chan struct{})
	l, _ := newSite(t).start(m)
	appendAll(t, l, 0, 10)
	within(t, "the archive has all", func() bool { return archivedAll(t, l, 10) })
	if m.at(1) != 0 {
		t.Error("the slow sink was not slow, so this proves nothing")
	}
	close(m.slow)
	within(t, "the slow one has all", func() bool { return m.at(3) == 10 })
}

// A new sink begins with the archive and goes on with the log; one that was there goes on
// where it was.
func TestSink_KeepsItsPosition(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	appendAll(t, l, 0, 10)
	within(t, "the archive has all", func() bool { return archivedAll(t, l, 10) })
	stop()
	sink := &positioned{memory: newMemory()}
	l, stop = s.start(sink)
	within(t, "what the archive has is there", func() bool { return sink.at(3) == 10 })
	if sink.written != 10 {
		t.Errorf("%d revisions were written, want the last one of each", sink.written)
	}
	appendAll(t, l, 10, 12)
	within(t, "it goes on with the log", func() bool { return sink.at(3) == 12 })
	stop()
	before := sink.written
	l, _ = s.start(sink)
	appendAll(t, l, 12, 13)
	within(t, "it goes on where it was", func() bool { return sink.at(3) == 13 })
	within(t, "the position is stored", func() bool {
		at, err := sink.Position(t.Context())
		return err == nil && at.Seq >= 39
	})
	if sink.written != before+3 {
		t.Errorf("%d revisions were written after a restart, want the three new ones", sink.written-before)
	}
	at, err := sink.Position(t.Context())
	if err != nil || at.Seq != 39 || at.Log == "" {
		t.Errorf("position %+v, %v", at, err)
	}
}

// Over a line that breaks before much has arrived, a sink gets everything in small parts.
func TestSink_BehindALineThatBreaks(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	appendAll(t, l, 0, 20)
	within(t, "the archive has all", func() bool { return archivedAll(t, l, 20) })
	stop()
	sink := &positioned{memory: newMemory(), most: 3}
	l, stop = s.start(sink)
	within(t, "what the archive has is there", func() bool { return sink.at(3) == 20 })
	stop()
	l, stop = s.start()
	appendAll(t, l, 20, 40)
	stop()
	_, _ = s.start(sink)
	within(t, "what the log has is there", func() bool { return sink.at(3) == 40 })
}

// pickyStore does not take the records of one document.
type pickyStore struct {
	blob.Store
	mu  sync.Mutex
	bad string // part of the key; "": takes everything
}

func (s *pickyStore) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.bad != "" && strings.Contains(key, s.bad) {
		return errors.New("this name is not allowed")
	}
	return s.Store.Put(ctx, key, r, size)
}

// The archive is a sink like others: one record that cannot be archived is put aside, and
// its document can still be erased.
func TestArchive_RefusesOneDocument(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	bad := history(t, 4)[0].ID
	store := &pickyStore{Store: s.store, bad: "records/" + string(bad)}
	s.store = store
	l, _ := s.start()
	appendAll(t, l, 0, 10)
	within(t, "the others are archived", func() bool { return archivedAll(t, l, 9) })
	within(t, "the bad one is named", func() bool {
		got := l.Rejections()
		return len(got) == 1 && got[0].ID == bad && got[0].Sink == "archive"
	})
	if err := l.archiveFeed.reconcile(t.Context(), ""); err != nil {
		t.Errorf("comparing ends with %v", err)
	}
	if _, err := l.Erase(t.Context(), bad, "somebody"); err != nil {
		t.Fatal(err)
	}
	within(t, "the tombstone is rejected", func() bool {
		got := l.Rejections()
		return len(got) == 1 && got[0].Revision == 4
	})
	store.mu.Lock()
	store.bad = ""
	store.mu.Unlock()
	if err := l.archiveFeed.backfill(t.Context(), bad); err != nil {
		t.Fatal(err)
	}
	held, err := l.archive.Held(t.Context(), bad)
	if err != nil || held.Last != 4 || len(held.Missing) != 3 || len(l.Rejections()) != 0 {
		t.Errorf("archived %+v (%v), want the tombstone alone; refused %+v", held, err, l.Rejections())
	}
}
