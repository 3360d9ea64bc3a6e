package postgres

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/sys/background"
)

// resolveDifferences handles the differences that a comparison found between Recto's documents and the PostgreSQL
// copy. It repairs the rows, unless the run only checks, and adds the differences to the run's result. diffs holds
// the differences and docs holds Recto's records. stored holds the row versions read during the comparison, which
// protect later writes from being overwritten.
func (c *comparison) resolveDifferences(ctx context.Context, docs []doc.Record, stored map[doc.ID]storedRow, diffs map[doc.ID]*doc.Difference) error {
	if !c.out.Check {
		docs = slices.DeleteFunc(docs, func(r doc.Record) bool { return diffs[r.ID] == nil })
		if err := c.repair(ctx, docs, stored, diffs); err != nil {
			return err
		}
	}
	for _, id := range slices.Sorted(maps.Keys(diffs)) {
		d := diffs[id]
		if c.out.Different++; d.Repaired {
			c.out.Repaired++
		}
		if len(c.out.List) < doc.MostDifferences {
			c.out.List = append(c.out.List, *d)
		}
	}
	return nil
}

// repair rewrites the rows of docs in PostgreSQL, and records the outcome for each document in diffs. If pruning
// was requested, it also deletes the rows of documents that Recto does not have. If the database rejects the
// batch, each document is retried separately. stored holds the row versions read during the comparison, which
// protect later writes from being overwritten.
func (c *comparison) repair(ctx context.Context, docs []doc.Record, stored map[doc.ID]storedRow, diffs map[doc.ID]*doc.Difference) error {
	if c.out.Prune {
		var unknown []doc.ID
		for id, d := range diffs {
			if d.Why == doc.CopyUnknown {
				unknown, d.Repaired = append(unknown, id), true
			}
		}
		if len(unknown) > 0 {
			if err := c.transactWithRetry(ctx, func(tx pgx.Tx) error { return deleteStoredRows(ctx, tx, stored, unknown) }); err != nil {
				return err
			}
		}
	}
	if len(docs) == 0 {
		return nil
	}
	err := c.rewrite(ctx, docs, stored)
	if k, known := errorKindOf(err); known && k == kindBadData && len(docs) > 1 { // one of the documents is at fault
		for _, r := range docs {
			if err := c.repair(ctx, []doc.Record{r}, stored, map[doc.ID]*doc.Difference{r.ID: diffs[r.ID]}); err != nil {
				return err
			}
		}
		return nil
	} else if known && k == kindBadData {
		diffs[docs[0].ID].Error = err.Error()
		return nil
	}
	if err != nil {
		return err
	}
	for _, r := range docs {
		diffs[r.ID].Repaired = true
	}
	return nil
}

// rewrite repairs the PostgreSQL copy of docs by deleting their rows and writing them again. stored holds the row
// versions read during the comparison. A row that has changed since then is not deleted, and is overwritten only
// by a later revision.
func (c *comparison) rewrite(ctx context.Context, docs []doc.Record, stored map[doc.ID]storedRow) error {
	content, err := c.p.buildRows(ctx, asRevisions(docs))
	if err != nil {
		return &dbError{kindBadData, err.Error()}
	}
	ids := make([]doc.ID, 0, len(docs))
	for _, r := range docs {
		ids = append(ids, r.ID)
	}
	return c.transactWithRetry(ctx, func(tx pgx.Tx) error {
		if err := c.p.claimTables(ctx, tx); err != nil {
			return err
		}
		if err := deleteStoredRows(ctx, tx, stored, ids); err != nil {
			return err
		}
		return content.write(ctx, tx)
	})
}

// deleteStoredRows deletes the documents listed in ids from the PostgreSQL headers table, together with the
// history row of their latest revision. stored holds each row's version as it was read earlier. A row whose
// version has changed since is not deleted.
func deleteStoredRows(ctx context.Context, tx pgx.Tx, stored map[doc.ID]storedRow, ids []doc.ID) error {
	var documents, versions []string
	for _, id := range ids {
		if r, ok := stored[id]; ok {
			documents, versions = append(documents, string(id)), append(versions, r.version)
		}
	}
	if len(documents) == 0 {
		return nil
	}
	_, err := tx.Exec(ctx, `WITH gone AS (
			DELETE FROM recto.headers h USING unnest($1::text[], $2::text[]) AS seen (document, version)
			WHERE h.document = seen.document AND h.xmin::text = seen.version RETURNING h.document, h.revision)
		DELETE FROM recto.revisions r USING gone WHERE r.document = gone.document AND r.revision >= gone.revision`, documents, versions)
	if err != nil {
		return fmt.Errorf("remove rows: %w", err)
	}
	return nil
}

// transactWithRetry runs fn in a transaction, retrying with backoff for up to stallTimeout while the database is
// unavailable. Permission errors are not retried.
func (c *comparison) transactWithRetry(ctx context.Context, fn func(pgx.Tx) error) error {
	delays := backoff.ExponentialBackOff{InitialInterval: minBackoff / 4, MaxInterval: maxBackoff / 4, Multiplier: 2}
	_, err := backoff.Retry(ctx, func() (any, error) {
		err := c.p.classifyError(c.p.transact(ctx, fn))
		if k, _ := errorKindOf(err); k == kindConfig || !errors.Is(err, record.ErrAway) {
			return nil, backoff.Permanent(err)
		}
		return nil, err
	}, backoff.WithBackOff(&delays), backoff.WithMaxElapsedTime(stallTimeout))
	return backoff.LastError(err)
}

// waitForCatchUp waits until this node's document index and the PostgreSQL copy have both reached the current end
// of the document log. It fails if the copy makes no progress for stallTimeout.
func (c *comparison) waitForCatchUp(ctx context.Context) error {
	end, err := c.log.End(ctx)
	if err == nil {
		err = c.log.Wait(ctx, end.Seq)
	}
	if err != nil {
		return err
	}
	var last record.Position
	for moved := time.Now(); ; {
		var at record.Position
		err := c.transactWithRetry(ctx, func(tx pgx.Tx) (err error) { at, _, err = readPosition(ctx, tx); return err })
		if err != nil || at.Log == end.Log && at.Seq >= end.Seq {
			return err
		}
		if lag, err := c.log.Lag(ctx, at); err == nil && at.Log == end.Log && lag.Revisions == 0 { // the remaining revisions were erased
			return nil
		}
		if at != last {
			last, moved = at, time.Now()
		}
		if time.Since(moved) > stallTimeout {
			return doc.Errorf(doc.Unavailable, "replication to Postgres is behind and making no progress: see recto connect postgres status")
		}
		if !background.Sleep(ctx, catchUpPollInterval) {
			return context.Cause(ctx)
		}
	}
}
