package postgres

import (
	"context"
	"errors"
	"fmt"
	"time"
)

const lockProbeTimeout = time.Second // for the query that finds waiting sessions

// diagnoseLock checks whether a failed query was blocked by another program's lock on Recto's tables. err is the
// query's error. If a lock is the cause, it returns an error that explains this; otherwise it returns err. The
// check is needed because a blocked query only times out and gives no reason.
func (p *targetDB) diagnoseLock(ctx context.Context, err error) error {
	ctx, cancel := context.WithTimeout(ctx, lockProbeTimeout)
	defer cancel()
	var waiting int
	responsive := p.pool.QueryRow(ctx, `SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND usename = current_user
		AND wait_event_type = 'Lock' AND clock_timestamp() - query_start > interval '2 seconds'`).Scan(&waiting) == nil
	if responsive && (waiting > 0 || errors.Is(err, context.DeadlineExceeded)) {
		return &dbError{kindUnavailable, fmt.Sprintf("another program holds a lock on Recto's tables in Postgres at %s: end it there, or wait", p.name)}
	}
	return err
}
