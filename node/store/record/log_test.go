package record

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"

	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
	"github.com/recto-edge/recto/node/store/queue"
)

// alone is a node without other members.
type alone struct{}

func (alone) IsSingleNode() bool { return true }
func (alone) LeaderContext(ctx context.Context) (context.Context, func(), bool) {
	return ctx, func() {}, true
}
func (alone) ProcessingSnapshot() func(doc.ID) bool { return func(doc.ID) bool { return false } }

// deaf listens to nothing.
type deaf struct{}

func (deaf) Waiting(doc.Record)             {}
func (deaf) Changed(doc.Record, doc.Record) {}
func (deaf) Erased(doc.Record)              {}

// site is what outlives a Log: a broker and folders.
type site struct {
	t      *testing.T
	dir    string
	broker *broker.Broker
	store  blob.Store

	completed atomic.Int64 // erasures
}

func newSite(t *testing.T) *site {
	t.Helper()
	s := &site{t: t, dir: t.TempDir()}
	var err error
	if s.store, err = blob.OpenFiles(t.TempDir()); err != nil {
		t.Fatal(err)
	}
	if s.broker, err = broker.Open(t.Context(), broker.Config{Dir: t.TempDir(), ServerName: "n1", ClusterName: "test"}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.broker.Close() })
	return s
}

// open gives a log that is not started, and the queue for it.
func (s *site) open(sinks ...Sink) (*Log, *queue.Queue) {
	s.t.Helper()
	db, err := index.Open(s.dir+"/cache.db", cache.Options{})
	if err != nil {
		s.t.Fatal(err)
	}
	l := New(Config{
		Dir: s.dir, Cache: db, Store: s.store, Sinks: sinks, Members: alone{}, Listener: deaf{},
		ErasureCompleted: func(context.Context, doc.ID) error { s.completed.Add(1); return nil },
		Report:           func(Component, State, string) {}, Logger: slog.New(slog.DiscardHandler),
	})
	q, err := queue.Open(s.t.Context(), queue.Config{Broker: s.broker, Name: "n1", Logger: l.log})
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { l.Stop(); q.Close(); db.Close() })
	return l, q
}

// start gives a log that is up. stop ends it, so that another can be started.
func (s *site) start(sinks ...Sink) (l *Log, stop func()) {
	s.t.Helper()
	l, q := s.open(sinks...)
	if err := l.Start(s.t.Context(), q); err != nil {
		s.t.Fatal(err)
	}
	return l, func() {
		if err := l.Stop(); err != nil {
			s.t.Error(err)
		}
		if err := l.cfg.Cache.Close(); err != nil {
			s.t.Error(err)
		}
	}
}

func newLog(t *testing.T) (*Log, *queue.Queue) { return newSite(t).open() }
