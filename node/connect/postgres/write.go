package postgres

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/store/record"
)

// txTimeout is the client-side limit for any operation. The server's own timeouts are shorter, so it applies only
// if the server is silent. That matters because an expired context closes its connection.
const (
	txTimeout         = 2 * time.Minute
	parallelThreshold = 100 // revisions from which a batch is written in parallel
	parallelWriters   = maxConns - 2
	txSettingsSQL     = "SET LOCAL statement_timeout = '100s'; SET LOCAL lock_timeout = '30s'; SET LOCAL idle_in_transaction_session_timeout = '60s'; SET LOCAL synchronous_commit = off; SET LOCAL TimeZone = 'UTC'"
)

// transact runs fn in a transaction that commits without waiting for the database's disk (asynchronous commit).
// That is safe because the copy's log position is stored in the same database. If a commit is lost, the position
// is lost with it, and the rows are copied again.
func (p *targetDB) transact(ctx context.Context, fn func(pgx.Tx) error) error {
	ctx, cancel := context.WithTimeout(ctx, txTimeout)
	defer cancel()
	return pgx.BeginFunc(ctx, p.pool, func(tx pgx.Tx) error {
		if _, err := tx.Exec(ctx, txSettingsSQL, pgx.QueryExecModeSimpleProtocol); err != nil {
			return fmt.Errorf("begin: %w", err)
		}
		return fn(tx)
	})
}

// writeBatch writes a batch of document revisions to PostgreSQL, and advances the log position stored there to the
// end of the batch. A large batch is written in parts over several connections, and the position advances only
// after all parts. An interrupted batch can safely be written again.
func (p *targetDB) writeBatch(ctx context.Context, b record.Batch) error {
	if len(b.Revisions) < parallelThreshold {
		return p.writePart(ctx, b.Revisions, func(tx pgx.Tx) error { return p.advancePosition(ctx, tx, b) })
	}
	var wg sync.WaitGroup
	errs := make([]error, parallelWriters)
	for i, part := range partitionByDocument(b.Revisions, parallelWriters) {
		wg.Go(func() {
			errs[i] = p.writePart(ctx, part, func(tx pgx.Tx) error { return p.lockPosition(ctx, tx, b) })
		})
	}
	wg.Wait()
	for _, err := range errs {
		if err != nil {
			return err
		}
	}
	return p.transact(ctx, func(tx pgx.Tx) error { return p.advancePosition(ctx, tx, b) })
}

// writePart writes revs in one transaction. It first calls prepare in that transaction, to lock or advance the
// stored log position.
func (p *targetDB) writePart(ctx context.Context, revs []record.Revision, prepare func(pgx.Tx) error) error {
	c, err := p.buildRows(ctx, revs)
	if err != nil {
		return &dbError{kindBadData, err.Error()}
	}
	return p.transact(ctx, func(tx pgx.Tx) error {
		if err := prepare(tx); err != nil {
			return err
		}
		return c.write(ctx, tx)
	})
}

// partitionByDocument splits revs into n parts of similar size, keeping all revisions of a document in the same
// part.
func partitionByDocument(revs []record.Revision, n int) [][]record.Revision {
	revs = slices.Clone(revs)
	slices.SortStableFunc(revs, func(a, b record.Revision) int { return cmp.Compare(a.Record.ID, b.Record.ID) })
	out := make([][]record.Revision, 0, n)
	for ; n > 0; n-- {
		end := len(revs) / n
		for end > 0 && end < len(revs) && revs[end].Record.ID == revs[end-1].Record.ID {
			end++
		}
		out, revs = append(out, revs[:end]), revs[end:]
	}
	return out
}

// lockPosition checks that the log position stored in PostgreSQL equals b.From, the start of the batch, and locks
// it until tx ends. This stops a node that is no longer the writer from writing outdated rows. It returns
// record.ErrMoved if the stored position differs.
func (p *targetDB) lockPosition(ctx context.Context, tx pgx.Tx, b record.Batch) error {
	if b.To == (record.Position{}) {
		return p.claimTables(ctx, tx)
	}
	tag, err := tx.Exec(ctx, "SELECT FROM recto.position WHERE cluster = $1::text AND log = $2::text AND sequence = $3::bigint FOR SHARE", p.cluster, b.From.Log, int64(b.From.Seq))
	if err != nil {
		return fmt.Errorf("lock log position: %w", err)
	}
	if tag.RowsAffected() == 0 {
		return record.ErrMoved
	}
	return nil
}

// advancePosition records in PostgreSQL that the batch b has been copied, by changing the stored log position from
// b.From to b.To. It returns record.ErrMoved if the stored position is not b.From.
func (p *targetDB) advancePosition(ctx context.Context, tx pgx.Tx, b record.Batch) error {
	if b.To == (record.Position{}) { // a backfill of missing rows: only ownership matters
		return p.claimTables(ctx, tx)
	}
	var revised *string
	if n := len(b.Revisions); n > 0 {
		revised = sqlTimestamp(b.Revisions[n-1].Record.UpdatedAt)
	}
	tag, err := tx.Exec(ctx, `UPDATE recto.position SET log = $1::text, sequence = $2::bigint, revised_at = coalesce($3::text::timestamptz, revised_at, (SELECT max(updated_at) FROM recto.headers)), written_at = now()
		WHERE cluster = $4::text AND log = $5::text AND sequence = $6::bigint`, b.To.Log, int64(b.To.Seq), revised, p.cluster, b.From.Log, int64(b.From.Seq))
	if err != nil {
		return fmt.Errorf("advance log position: %w", err)
	}
	if tag.RowsAffected() == 0 {
		return record.ErrMoved
	}
	return nil
}

// write stores the batch's rows in PostgreSQL within tx. A document's current rows are replaced only if the batch
// has a newer revision of it. A history row is added for every revision in the batch.
func (c batchRows) write(ctx context.Context, tx pgx.Tx) error {
	if c.headers.len() == 0 {
		return nil
	}
	found, err := tx.Query(ctx, headers.insertSQL(), c.headers.args()...)
	if err != nil {
		return fmt.Errorf("write headers: %w", err)
	}
	newer, err := pgx.CollectRows(found, pgx.RowTo[string])
	if err != nil {
		return fmt.Errorf("write headers: %w", err)
	}
	var batch pgx.Batch
	if len(newer) > 0 {
		for _, t := range []table{records, fields, items} {
			batch.Queue("DELETE FROM recto."+t.name+" WHERE document = ANY($1::text[])", newer)
		}
	}
	for _, r := range []*tableRows{c.records.filterDocuments(newer), c.fields.filterDocuments(newer), c.items.filterDocuments(newer), c.revisions} {
		if r.len() > 0 {
			batch.Queue(r.table.insertSQL(), r.args()...)
		}
	}
	if err := tx.SendBatch(ctx, &batch).Close(); err != nil {
		return fmt.Errorf("write fields: %w", err)
	}
	return nil
}

// filterDocuments returns the rows that belong to the given documents.
func (r *tableRows) filterDocuments(documents []string) *tableRows {
	wanted := make(map[string]bool, len(documents))
	for _, d := range documents {
		wanted[d] = true
	}
	out := r.table.newRows()
	for i, id := range r.cells[0] {
		if !wanted[*id] {
			continue
		}
		for c := range r.cells {
			out.cells[c] = append(out.cells[c], r.cells[c][i])
		}
	}
	return out
}
