package node

import (
	"context"
	"path/filepath"

	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/blob/copies"
	"github.com/recto-edge/recto/node/books"
	"github.com/recto-edge/recto/node/cache"
	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/intake/bucket"
	"github.com/recto-edge/recto/node/postgres"
	"github.com/recto-edge/recto/node/queue"
	"github.com/recto-edge/recto/node/record"
	"github.com/recto-edge/recto/node/search/pages"
)

// recordParts is the log of documents, and where bytes are kept.
type recordParts struct {
	store  blob.Store     // of everything that must last
	local  *blob.Files    // of what this member keeps for itself
	copies *copies.Copies // of this and the other machines
	db     *cache.DB
	pages  *pages.Store // the words of documents, to be searched
	record *record.Log

	postgres *postgres.Sink
	buckets  *bucket.Buckets
}

// startRecord opens the index and lets documents be taken in: the log follows when
// the broker is up.
func (n *Node) startRecord(context.Context) error {
	var err error
	if n.pages, err = pages.Open(filepath.Join(n.cfg.Data, "pages.db"), n.log.With("component", "search")); err != nil {
		return err
	}
	n.onStop("words of pages", func(context.Context) error { return n.pages.Close() })
	db, err := cache.Open(filepath.Join(n.cfg.Data, "cache.db"), cache.Options{MaxBytes: n.cfg.Cache.MaxBytes, Pages: n.pages, Log: n.log.With("component", "cache")})
	if err != nil {
		return err
	}
	n.onStop("cache", func(context.Context) error { return db.Close() })
	n.db = db
	copies := n.copies
	if n.cfg.Blob.Kind != "files" {
		copies = nil
	}
	settings, err := n.openSettings()
	if err != nil {
		return err
	}
	n.secrets, n.buckets = settings, n.newBuckets(settings)
	n.auth.Seal(settings)
	n.postgres = postgres.New(postgres.Config{Cluster: n.id.Cluster, State: settings, Types: n.types.List, Report: func(doc.Postgres) {}, Logger: n.log.With("component", "postgres")})
	n.record = record.New(record.Config{
		Sinks: []record.Sink{n.postgres}, Dir: n.cfg.Data, Cache: db, Store: n.store, Copies: copies,
		Intake: intake.Config{
			MaxBytes: n.cfg.Limits.MaxBytes, MinFree: n.cfg.Limits.MinFree, KnownType: n.types.Has,
			Logger: n.log.With("component", "intake"),
		},
		Applying:  func(r doc.Record) { n.books.Changed(r) },
		OpenAside: n.members.OpenAside, Members: n.members, Listener: logListener{n}, Report: n.reportLog, Logger: n.log.With("component", "record"),
	})
	n.openKinds()
	return n.openBooks()
}

// startLog opens the document log and hands it over.
func (n *Node) startLog(ctx context.Context) error {
	q, err := n.openLog(ctx)
	if err != nil {
		return err
	}
	n.onStop(partLog, func(context.Context) error { return n.record.Stop() })
	return n.record.Start(ctx, q)
}

func (n *Node) openLog(ctx context.Context) (*queue.Queue, error) {
	return n.members.OpenLog(ctx, queue.Config{Bulk: n.worker.ManyWaiting, Logger: n.log.With("component", "queue")})
}

// reportLog shows how the log is, and what is made from it.
func (n *Node) reportLog(part record.Part, s record.State, detail string) {
	if part == postgres.Name {
		return // it says more of itself: see lookPostgres
	}
	n.parts.set(string(part), string(s), detail)
}

// logListener tells learning, and the order of work, what becomes of documents.
type logListener struct{ n *Node }

// Waiting implements record.Listener.
func (l logListener) Waiting(r doc.Record) { l.n.worker.Heard(r) }

// Changed implements record.Listener.
func (l logListener) Changed(before, now doc.Record) {
	l.n.worker.Heard(now)
	l.n.learner.Changed(before, now)
	l.n.buckets.Changed(now)
	l.n.pages.Changed(now)
}

// Erased implements record.Listener.
func (l logListener) Erased(before doc.Record) {
	l.n.learner.Forget(before)
	l.n.gate.Erased(before.ID)
	l.n.books.Erased(before)
}

// openBooks makes what knows which invoices there are, and whose.
func (n *Node) openBooks() (err error) {
	n.decider = &decision.Decider{Types: n.types, Records: n.record}
	n.books, err = books.New(books.Config{
		Records: n.record, List: n.record, Slots: n.record, Decider: n.decider, State: n.members.State(), Objects: blob.Whole{Store: n.store},
		Ours: n.cfg.Site.Companies(), Logger: n.log.With("component", "books"),
		Latest: n.record.Latest, OnLoaded: func() { n.parts.set(partSuppliers, partOK, "") },
	})
	if err == nil {
		n.decider.Ledger = n.books
		n.onStop("suppliers", func(context.Context) error { n.books.Close(); return nil })
	}
	return err
}
