package postgres

import (
	"context"
	"encoding/json"
	"errors"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/review/deadline"
)

// deadlineRow is a row of the table recto.deadlines.
type deadlineRow struct {
	Kind    string  `json:"kind"`
	Name    string  `json:"name"`
	Seconds float64 `json:"seconds"`
}

// syncDeadlinesSQL makes recto.deadlines equal to the JSON list $1. It writes only the rows that differ.
const syncDeadlinesSQL = `WITH wanted AS (
	SELECT kind, name, make_interval(secs => seconds) AS due_within FROM jsonb_to_recordset($1::jsonb) AS w (kind text, name text, seconds float8)
), removed AS (DELETE FROM recto.deadlines WHERE (kind, name) NOT IN (SELECT kind, name FROM wanted))
INSERT INTO recto.deadlines (kind, name, due_within) SELECT * FROM wanted EXCEPT SELECT kind, name, due_within FROM recto.deadlines
	ON CONFLICT (kind, name) DO UPDATE SET due_within = excluded.due_within`

// syncDeadlines copies the review deadlines to the database. They are rows and not part of a view, so that a change
// needs no DBA. It acts only on the node that writes to the database.
func (s *Sink) syncDeadlines(ctx context.Context) {
	p := s.db.Load()
	if p == nil {
		return
	}
	p.mu.Lock()
	isWriter := p.isWriter
	p.mu.Unlock()
	policy, err := deadline.Settings{State: s.cfg.State, Types: s.cfg.Types, Selectors: s.cfg.Selectors}.Policy(ctx)
	if !isWriter || err != nil {
		return
	}
	rows := []deadlineRow{}
	for name, within := range policy.Types {
		rows = append(rows, deadlineRow{"type", name, within.Seconds()})
	}
	for name, within := range policy.Sources {
		rows = append(rows, deadlineRow{"source", name, within.Seconds()})
	}
	list, _ := json.Marshal(rows)
	err = p.classifyError(p.transact(ctx, func(tx pgx.Tx) error {
		var exists bool
		if err := tx.QueryRow(ctx, "SELECT to_regclass('recto.deadlines') IS NOT NULL").Scan(&exists); err != nil || !exists {
			return err // syncTypeViews creates the table, or reports that a DBA must
		}
		_, err := tx.Exec(ctx, syncDeadlinesSQL, string(withoutNUL(list)))
		return err
	}))
	if k, known := errorKindOf(err); known && k != kindConfig && k != kindBadData {
		return // unavailable: reported elsewhere and retried soon
	}
	if err != nil && !errors.Is(err, context.Canceled) && !policy.IsEmpty() {
		s.cfg.Logger.Warn("cannot copy the review deadlines to PostgreSQL", "error", err)
	}
}
