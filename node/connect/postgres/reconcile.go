package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/store/record"
)

const (
	reconcileBatchSize    = 500                    // documents
	autoReconcileInterval = 24 * time.Hour         // between automatic reconciliations
	catchUpPollInterval   = 100 * time.Millisecond // while waiting for the copy to catch up with the log
	stallTimeout          = 2 * time.Minute        // limit for a stalled copy or an unreachable database
)

// Reconcile starts comparing the PostgreSQL copy with Recto's own documents, in the background. Recto's documents
// are first verified against the archive. Rows that differ are rewritten, unless opts.Check is set. Call
// Reconciled for the progress. Errors: Invalid if no database is configured; Conflict if a comparison is already
// running.
func (s *Sink) Reconcile(_ context.Context, opts doc.ReconcileSetting) (doc.ReconcileResult, error) {
	c, err := s.newComparison(opts)
	if err != nil {
		return doc.ReconcileResult{}, err
	}
	initial := c.out
	s.tasks.Go(func(ctx context.Context) { _ = s.runComparison(ctx, c) }) // Reconciled reports the error
	return initial, nil
}

// ReconcileStatus returns the state of the running or most recent comparison on this node.
func (s *Sink) ReconcileStatus() (doc.ReconcileResult, error) {
	if r := s.compared.Load(); r != nil {
		return *r, nil
	}
	return doc.ReconcileResult{}, doc.Errorf(doc.NotFound, "no reconciliation has run since this node started")
}

// newComparison prepares a comparison of the PostgreSQL copy with Recto's documents. It locks s.comparing, so that
// only one comparison runs at a time. The caller must pass the result to runComparison, which unlocks it.
func (s *Sink) newComparison(opts doc.ReconcileSetting) (*comparison, error) {
	p, log := s.db.Load(), s.log.Load()
	if p == nil || log == nil {
		return nil, doc.Errorf(doc.Invalid, "no database is configured: configure one with recto connect postgres set")
	}
	if !s.comparing.TryLock() {
		return nil, doc.Errorf(doc.Conflict, "a reconciliation is already running: see recto connect postgres status")
	}
	c := &comparison{p: p, log: *log, publish: func(r doc.ReconcileResult) { s.compared.Store(&r) }}
	c.out = doc.ReconcileResult{ReconcileSetting: opts, At: time.Now().UTC(), Running: true}
	c.publishProgress()
	return c, nil
}

// runComparison runs c, a comparison of the PostgreSQL copy with Recto's documents, to completion. It makes the
// result available to Reconciled, and unlocks s.comparing, which newComparison locked.
func (s *Sink) runComparison(ctx context.Context, c *comparison) error {
	defer s.comparing.Unlock()
	ctx, done := c.p.sessionContext(ctx)
	defer done()
	err := c.compareAll(ctx)
	if err == nil && !c.out.Check {
		err = c.transactWithRetry(ctx, func(tx pgx.Tx) error {
			_, err := tx.Exec(ctx, "UPDATE recto.position SET compared_at = now()")
			return err
		})
	}
	if errors.Is(err, context.Canceled) {
		err = doc.Errorf(doc.Unavailable, "the reconciliation was interrupted: start it again")
	}
	if c.out.Running = false; err != nil {
		err = unavailableError(c.p.classifyError(err))
		c.out.Error = err.Error()
	}
	c.publishProgress()
	return err
}

// autoReconcile compares the PostgreSQL copy with the documents and repairs it, once a day and whenever the copy
// may have diverged. It runs only if this node is the one that writes to the database and the copy has caught up.
func (s *Sink) autoReconcile(ctx context.Context) {
	p, status := s.db.Load(), s.lastStatus.Load()
	if p == nil || status == nil || status.Behind != int64(status.Refused) || status.State != doc.CopyWorks {
		return
	}
	p.mu.Lock()
	writer, mayHaveDiverged := p.isWriter, p.needsReconcile
	p.mu.Unlock()
	if !writer {
		return
	}
	var due bool
	queryCtx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	err := p.pool.QueryRow(queryCtx, "SELECT compared_at IS NULL OR compared_at < now() - $1::text::interval FROM recto.position", fmt.Sprint(autoReconcileInterval.Seconds(), "s")).Scan(&due)
	if err != nil || !due && !mayHaveDiverged {
		return
	}
	c, err := s.newComparison(doc.ReconcileSetting{})
	if err != nil {
		return // a comparison is already running
	}
	if err := s.runComparison(ctx, c); err != nil {
		s.cfg.Logger.Warn("reconciliation failed; retrying later", "error", err)
		return
	}
	p.mu.Lock()
	p.needsReconcile = false
	p.mu.Unlock()
	s.cfg.Logger.Info("reconciliation finished", "documents", c.out.Documents, "different", c.out.Different, "repaired", c.out.Repaired)
}

// comparison is one run of comparing the PostgreSQL copy with all of Recto's documents (a reconciliation).
type comparison struct {
	p   *targetDB
	log Log
	// publish makes the current progress available to Sink.Reconciled.
	publish func(doc.ReconcileResult)
	// out is the result so far.
	out doc.ReconcileResult
}

// publishProgress updates the elapsed time and makes the reconciliation's current state visible to
// Sink.Reconciled.
func (c *comparison) publishProgress() {
	c.out.TookMS = time.Since(c.out.At).Milliseconds()
	c.publish(c.out)
}

// compareAll checks the documents against the archive, waits for the copy to catch up, and then compares all
// documents in batches.
func (c *comparison) compareAll(ctx context.Context) error {
	if err := c.log.Compare(ctx); err != nil {
		return fmt.Errorf("compare with the archive: %w", err)
	}
	if err := c.waitForCatchUp(ctx); err != nil {
		return err
	}
	for after, end := doc.ID(""), false; !end; {
		docs, err := c.log.LatestAfter(after, reconcileBatchSize)
		if err != nil {
			return err
		}
		upto := doc.ID("~") // sorts after every ID
		if end = len(docs) < reconcileBatchSize; !end {
			upto = docs[len(docs)-1].ID
		}
		docs = slices.DeleteFunc(docs, func(r doc.Record) bool { return r.Channel == sample.Channel }) // never copied
		if err := c.compareRange(ctx, docs, after, upto); err != nil {
			return err
		}
		c.out.Documents += len(docs)
		c.publishProgress()
		after = upto
	}
	return nil
}

// compareRange compares one batch of documents with their rows in PostgreSQL, and repairs the rows unless the run
// only checks. The batch covers the IDs greater than after, up to and including upto. docs holds Recto's records
// for those IDs.
func (c *comparison) compareRange(ctx context.Context, docs []doc.Record, after, upto doc.ID) error {
	stored, err := c.loadStoredRows(ctx, "document > $1::text AND document <= $2::text", string(after), string(upto))
	if err != nil {
		return err
	}
	diffs, err := c.findDifferences(ctx, docs, stored)
	if err != nil || len(diffs) == 0 {
		return err
	}
	// A recent change also looks like a difference, so compare again once the copy has caught up.
	if err := c.waitForCatchUp(ctx); err != nil {
		return err
	}
	docs = docs[:0]
	var ids []string
	for _, id := range slices.Sorted(maps.Keys(diffs)) {
		ids = append(ids, string(id))
		rec, err := c.log.Get(ctx, id)
		if err == nil {
			docs = append(docs, rec)
		} else if doc.CodeOf(err) != doc.NotFound {
			return err
		}
	}
	stored, err = c.loadStoredRows(ctx, "document = ANY($1::text[])", ids)
	if err != nil {
		return err
	}
	if diffs, err = c.findDifferences(ctx, docs, stored); err != nil {
		return err
	}
	return c.resolveDifferences(ctx, docs, stored, diffs)
}

// storedRow holds the version information of a document's main row in PostgreSQL, the one in the headers table.
type storedRow struct {
	// revision is the document's revision number in the row.
	revision uint64
	// version is PostgreSQL's row version (xmin). It prevents a repair from overwriting a later write.
	version string
}

// loadStoredRows reads the revision number and row version of documents from the PostgreSQL headers table, keyed
// by document ID. where is the SQL condition that selects the rows, and args holds its parameters.
func (c *comparison) loadStoredRows(ctx context.Context, where string, args ...any) (map[doc.ID]storedRow, error) {
	out := map[doc.ID]storedRow{}
	err := c.transactWithRetry(ctx, func(tx pgx.Tx) error {
		clear(out)
		found, err := tx.Query(ctx, "SELECT document, revision, xmin::text FROM recto.headers WHERE "+where, args...)
		if err != nil {
			return err
		}
		var id, version string
		var revision int64
		_, err = pgx.ForEachRow(found, []any{&id, &revision, &version}, func() error {
			out[doc.ID(id)] = storedRow{uint64(revision), version}
			return nil
		})
		return err
	})
	return out, err
}

// findDifferences compares Recto's records in docs with their rows in PostgreSQL, and returns the differences by
// document ID. stored holds the revision numbers and row versions that PostgreSQL has for the same range of IDs.
func (c *comparison) findDifferences(ctx context.Context, docs []doc.Record, stored map[doc.ID]storedRow) (map[doc.ID]*doc.Difference, error) {
	out := map[doc.ID]*doc.Difference{}
	known := map[doc.ID]bool{}
	var same []doc.Record // documents whose revision number matches
	var ids []string
	for _, r := range docs {
		known[r.ID] = true
		switch row, ok := stored[r.ID]; {
		case !ok:
			out[r.ID] = &doc.Difference{Document: r.ID, Why: doc.CopyMissing}
		case row.revision < r.Revision:
			out[r.ID] = &doc.Difference{Document: r.ID, Why: doc.CopyOlder}
		case row.revision > r.Revision:
			out[r.ID] = &doc.Difference{Document: r.ID, Why: doc.CopyNewer}
		default:
			same, ids = append(same, r), append(ids, string(r.ID))
		}
	}
	for id := range stored {
		if !known[id] {
			out[id] = &doc.Difference{Document: id, Why: doc.CopyUnknown}
		}
	}
	if len(same) == 0 {
		return out, nil
	}
	content, err := c.p.buildRows(ctx, asRevisions(same))
	if err != nil {
		return nil, err
	}
	for _, t := range []*tableRows{content.headers, content.records, content.fields, content.items, content.revisions} {
		var differing []string
		err := c.transactWithRetry(ctx, func(tx pgx.Tx) error {
			found, err := tx.Query(ctx, t.table.diffSQL(), append(t.args(), ids)...)
			if err != nil {
				return err
			}
			differing, err = pgx.CollectRows(found, pgx.RowTo[string])
			return err
		})
		if err != nil {
			return nil, err
		}
		for _, id := range differing {
			d := out[doc.ID(id)]
			if d == nil {
				d = &doc.Difference{Document: doc.ID(id), Why: doc.CopyChanged}
				out[d.Document] = d
			}
			d.Tables = append(d.Tables, t.table.name)
		}
	}
	return out, nil
}

// asRevisions wraps each record in a record.Revision that has no log position.
func asRevisions(docs []doc.Record) []record.Revision {
	out := make([]record.Revision, 0, len(docs))
	for _, r := range docs {
		out = append(out, record.Revision{Record: r})
	}
	return out
}
