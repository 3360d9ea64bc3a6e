// Package postgres maintains a copy of all documents in the organisation's PostgreSQL database, for reports and
// other systems.
//
// It guarantees that the stored log position is never ahead of the rows, that the latest revision of a document
// wins, that nothing blocks on an unreachable database, and that the password is never shown. Package node/store/record
// feeds the sink and ensures that every revision reaches it, even after an outage.
package postgres

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/selector"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Log is the part of the document log that the sink needs.
type Log interface {
	// Lag returns how far position at is behind the end of the log.
	Lag(ctx context.Context, at record.Position) (record.Lag, error)
	// Rejections returns the documents that could not be copied.
	Rejections() []record.Rejection
	// End returns the position after the last revision. Wait blocks until this node has applied the log up to seq.
	End(ctx context.Context) (record.Position, error)
	Wait(ctx context.Context, seq uint64) error
	// Get returns the latest revision of a document. After returns the latest revisions of the n documents that
	// follow id, in ID order.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	LatestAfter(id doc.ID, n int) ([]doc.Record, error)
	// Compare checks the records that Get and After return against the archive, and repairs them.
	Compare(ctx context.Context) error
}

// Config holds the dependencies of a Sink.
type Config struct {
	Cluster  string // cluster ID; tables of another cluster are never changed
	State    setting.Store
	Types    func(context.Context) ([]doc.Type, error)
	Payments doc.PaymentPolicy
	Logger   *slog.Logger

	Selectors selector.Catalogue // for the deadlines of inputs
}

// Name is the name of the sink. It must never change.
const Name = "postgres"

// Sink is a record.Sink that stores the latest revision of every document in PostgreSQL tables.
type Sink struct {
	cfg        Config
	db         atomic.Pointer[targetDB] // nil when switched off
	tasks      *background.Group
	log        atomic.Pointer[Log]          // nil before Start
	lastStatus atomic.Pointer[doc.Postgres] // most recent status of the copy

	applying sync.Mutex // held while db is replaced; guards the next two fields
	applied  uint64     // version of the setting that db belongs to
	running  bool       // true from Start until Stop

	comparing sync.Mutex                          // held while a comparison runs
	compared  atomic.Pointer[doc.ReconcileResult] // running or most recent comparison
}

var (
	_ record.PositionedSink = (*Sink)(nil)
	_ record.SwitchableSink = (*Sink)(nil)
)

// New returns a sink that is switched off until Start is called.
func New(cfg Config) *Sink { return &Sink{cfg: cfg, tasks: background.New()} }

var errOff = errors.New("no database is configured")

// Name implements record.Sink.
func (s *Sink) Name() string { return Name }

// Enabled reports, in its last result, whether a PostgreSQL database is configured. If so, it also returns a context
// for writing to that database, and a function that releases the context. The context is derived from ctx and is
// cancelled when the setting changes or copying must restart. It implements record.Switched.
func (s *Sink) Enabled(ctx context.Context) (context.Context, func(), bool) {
	p := s.db.Load()
	if p == nil {
		return ctx, func() {}, false
	}
	on, done := p.sessionContext(ctx)
	return on, done, true
}

// Position returns the log position up to which documents have been written to the database, creating the tables
// if they do not exist. It implements record.Positioned.
func (s *Sink) Position(ctx context.Context) (record.Position, error) {
	p := s.db.Load()
	if p == nil {
		return record.Position{}, errOff
	}
	if err := p.waitBackoff(ctx); err != nil {
		return record.Position{}, err
	}
	var at record.Position
	err := p.transact(ctx, func(tx pgx.Tx) error {
		if err := p.ensureSchema(ctx, tx); err != nil {
			return err
		}
		var err error
		at, _, err = readPosition(ctx, tx)
		return err
	})
	return at, p.recordAttempt(err, true)
}

// querier runs a single-row query. Both a connection pool and a transaction implement it.
type querier interface {
	QueryRow(ctx context.Context, sql string, args ...any) pgx.Row
}

// CopiedPosition returns the copy's log position and when it was written. The position is zero if the database is
// unreachable. on is false if no database is configured.
func (s *Sink) CopiedPosition(ctx context.Context) (at record.Position, since time.Time, on bool) {
	p := s.db.Load()
	if p == nil {
		return at, since, false
	}
	at, since, err := readPosition(ctx, p.pool)
	if err != nil {
		return record.Position{}, since, true
	}
	return at, since, true
}

// readPosition returns the log position stored in the database and when it was written.
func readPosition(ctx context.Context, q querier) (at record.Position, written time.Time, err error) {
	var seq int64
	err = q.QueryRow(ctx, "SELECT log, sequence, written_at FROM recto.position").Scan(&at.Log, &seq, &written)
	if err != nil {
		return at, written, fmt.Errorf("query log position: %w", err)
	}
	at.Seq = uint64(seq)
	return at, written, nil
}

// Write stores a batch of revisions in the database and advances the stored log position. It implements
// record.Sink.
func (s *Sink) Write(ctx context.Context, b record.Batch) error {
	p := s.db.Load()
	if p == nil {
		return errOff
	}
	err := p.recordAttempt(p.writeBatch(ctx, b), false)
	if err == nil && b.To != (record.Position{}) {
		p.mu.Lock()
		p.written, p.seen = b.To, b.To
		p.needsReconcile = p.needsReconcile || b.From.Log != b.To.Log
		p.mu.Unlock()
	}
	return err
}

// Check returns an error if the PostgreSQL database cannot be written to. It makes a test write, unless the last
// real write failed, in which case it returns that error. A write that failed only because of a document's data
// does not count. It implements record.Sink.
func (s *Sink) Check(ctx context.Context) error {
	p := s.db.Load()
	if p == nil {
		return errOff
	}
	p.mu.Lock()
	last := p.last.err
	p.mu.Unlock()
	if k, known := errorKindOf(last); last != nil && (!known || k != kindBadData) {
		return last
	}
	return p.classifyError(p.transact(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, "UPDATE recto.position SET one = one")
		return err
	}))
}

// Held returns the latest revision number that the database has for a document, or 0 if it has none. It implements
// record.Sink.
func (s *Sink) Held(ctx context.Context, id doc.ID) (record.StoredRevisions, error) {
	p := s.db.Load()
	if p == nil {
		return record.StoredRevisions{}, errOff
	}
	ctx, cancel := context.WithTimeout(ctx, txTimeout)
	defer cancel()
	var last int64
	err := p.pool.QueryRow(ctx, "SELECT coalesce(max(revision), 0) FROM recto.headers WHERE document = $1::text", string(id)).Scan(&last)
	return record.StoredRevisions{ID: id, Last: uint64(last)}, p.classifyError(err)
}

// eachPageSize is the number of documents that Each fetches per query, so that no query stays open while the
// callback runs.
const eachPageSize = 5000

// Each calls fn, in ID order, with the ID and latest revision number of every document in the database whose ID
// begins with prefix. It implements record.Sink.
func (s *Sink) Each(ctx context.Context, prefix string, fn func(record.StoredRevisions) error) error {
	p := s.db.Load()
	if p == nil {
		return errOff
	}
	for last := ""; ; {
		var page []record.StoredRevisions
		err := p.transact(ctx, func(tx pgx.Tx) error {
			found, err := tx.Query(ctx, "SELECT document, revision FROM recto.headers WHERE document > $1::text AND starts_with(document, $2::text) ORDER BY document LIMIT $3::int", last, prefix, eachPageSize)
			if err != nil {
				return fmt.Errorf("list stored documents: %w", err)
			}
			page, err = pgx.CollectRows(found, func(r pgx.CollectableRow) (h record.StoredRevisions, err error) {
				var revision int64
				err = r.Scan((*string)(&h.ID), &revision)
				h.Last = uint64(revision)
				return h, err
			})
			return err
		})
		if err != nil {
			return p.classifyError(err)
		}
		for _, h := range page {
			if err := fn(h); err != nil {
				return err
			}
			last = string(h.ID)
		}
		if len(page) < eachPageSize {
			return nil
		}
	}
}

// Forget deletes the earlier revisions of an erased document from PostgreSQL. tombstone is the record that remains
// of the document; writing it has already removed the document's other rows. It implements record.Sink.
func (s *Sink) Forget(ctx context.Context, tombstone doc.Record) error {
	p := s.db.Load()
	if p == nil {
		return errOff
	}
	return p.classifyError(p.transact(ctx, func(tx pgx.Tx) error {
		_, err := tx.Exec(ctx, "DELETE FROM recto.revisions WHERE document = $1::text AND revision < $2::bigint", string(tombstone.ID), int64(tombstone.Revision))
		return err
	}))
}
