package postgres

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
)

// The setting is a single entry in the control state.
const (
	settingKind = "postgres"
	settingKey  = "setting"

	statusPeriod    = 10 * time.Second // between status checks of the copy
	statusTimeout   = 3 * time.Second
	reconcilePeriod = time.Minute    // between checks whether reconciliation is due
	failureTTL      = 2 * maxBackoff // a persisting failure recurs within this time
)

// storedSetting is the stored database configuration, with who set it and when.
type storedSetting struct {
	DSN string    `json:"dsn"` // includes the password; never shown or logged
	By  string    `json:"by"`
	At  time.Time `json:"at"`
	// Tested is when a connection test last succeeded.
	Tested time.Time `json:"tested,omitzero"`
}

// stored returns the database setting's entry in the replicated state.
func (s *Sink) stored() setting.Setting[storedSetting] {
	return setting.New[storedSetting](s.cfg.State, settingKind, settingKey)
}

// Start begins copying documents to the configured PostgreSQL database, and follows later changes to that setting.
// It also starts periodic tasks that check the status, reconcile the copy and update the SQL views. They run until
// Stop is called. log is the document log from which the documents come.
func (s *Sink) Start(log Log) {
	s.log.Store(&log)
	s.setRunning(true)
	changed, cancel := s.cfg.State.Watch(settingKind)
	s.tasks.Go(func(ctx context.Context) {
		defer cancel()
		for {
			s.applySetting()
			select {
			case <-changed:
			case <-ctx.Done():
				s.setRunning(false)
				if p := s.db.Swap(nil); p != nil {
					p.close()
				}
				return
			}
		}
	})
	s.tasks.Every(statusPeriod, func(ctx context.Context) {
		status, before := s.Status(ctx), s.lastStatus.Load()
		stillOff := !status.On && (before == nil || !before.On)
		early := status.On && status.Behind < 0 && status.State == doc.CopyWorks // the log is not up yet
		if !stillOff && !early {
			s.lastStatus.Store(&status)
		}
	})
	s.tasks.Every(reconcilePeriod, s.autoReconcile)
	s.tasks.Every(statusPeriod, s.syncTypeViews)
	s.tasks.Every(statusPeriod, s.syncDeadlines)
}

// Gauges returns two metrics for how far the PostgreSQL copy lagged behind at the last status check. "revisions"
// is the number of revisions not yet copied, and "seconds" is the age of the oldest of them. It returns nil if
// copying is off.
func (s *Sink) Gauges() map[string]float64 {
	p := s.lastStatus.Load()
	if p == nil || !p.On {
		return nil
	}
	out := map[string]float64{"revisions": float64(p.Behind), "seconds": 0}
	if p.Behind < 0 {
		out["revisions"] = math.NaN() // unknown
	}
	if p.Oldest != nil {
		out["seconds"] = time.Since(*p.Oldest).Seconds()
	}
	return out
}

// Stop stops the background tasks that Start began. The document log must already have stopped writing to the
// sink.
func (s *Sink) Stop() { s.tasks.Stop() }

// setRunning records whether the sink may open connections.
func (s *Sink) setRunning(running bool) {
	s.applying.Lock()
	defer s.applying.Unlock()
	s.running = running
}

// applySetting switches a running sink to the currently configured database, or to none. Set and Disable call it
// as well as the watcher, so that the status shows a change as soon as it is confirmed.
func (s *Sink) applySetting() {
	s.applying.Lock()
	defer s.applying.Unlock()
	current, version, err := s.stored().Get()
	if err != nil {
		s.cfg.Logger.Error("cannot decode the database setting", "error", err)
		return
	}
	if !s.running {
		return
	}
	rewritten := version != s.applied
	s.applied = version
	on, old := version != 0, s.db.Load()
	if on && old != nil && old.dsn == current.DSN {
		if rewritten { // the setting was saved again, or passed a test
			old.guard.reset()
		}
		return
	}
	var next *targetDB
	if on {
		if next, err = newTargetDB(current.DSN, s.cfg.Cluster); err != nil {
			s.cfg.Logger.Error("cannot use the configured database on this node", "error", err)
		} else {
			next.types, next.payments = s.cfg.Types, s.cfg.Payments
			s.cfg.Logger.Info("replication to Postgres started", "to", next.name, "set_by", current.By)
		}
	}
	s.db.Store(next)
	if old != nil {
		old.close()
		if !on {
			s.cfg.Logger.Info("replication to Postgres stopped", "was", old.name)
			s.lastStatus.Store(&doc.Postgres{})
		}
	}
}

// Set tests the PostgreSQL database with the connection string dsn and makes all nodes copy documents to it. If
// force is true, the setting is saved even if the database is unavailable. by identifies the user who makes the
// change.
func (s *Sink) Set(ctx context.Context, dsn string, force bool, by string) (doc.Postgres, error) {
	dsn, err := s.completeDSN(dsn)
	if err != nil {
		return doc.Postgres{}, err
	}
	out, testErr := s.Test(ctx, dsn)
	if doc.CodeOf(testErr) == doc.Invalid || testErr != nil && !force {
		return out, testErr
	}
	if err := s.stored().Set(ctx, storedSetting{DSN: dsn, By: by, At: time.Now().UTC()}); err != nil {
		return out, err
	}
	out.On = true
	if testErr == nil {
		s.createTables(ctx, dsn)
	}
	s.applySetting()
	return out, nil
}

// completeDSN applies withVerifiedTLS to a connection string that an admin has entered. It leaves "" unchanged.
func (s *Sink) completeDSN(dsn string) (string, error) {
	if dsn == "" {
		return "", nil
	}
	current, _ := s.stored().Lookup()
	return withVerifiedTLS(dsn, current.DSN)
}

// createTables creates Recto's tables in the database with the connection string dsn, so that they exist as soon
// as a user has configured it. A failure is only logged, because copying also creates the tables when it starts.
func (s *Sink) createTables(ctx context.Context, dsn string) {
	p, err := newTargetDB(dsn, s.cfg.Cluster)
	if err != nil {
		return
	}
	defer p.close()
	if err := p.transact(ctx, func(tx pgx.Tx) error { return p.ensureSchema(ctx, tx) }); err != nil {
		s.cfg.Logger.Warn("creating tables failed; retrying", "at", p.name, "error", p.classifyError(err))
	}
}

// Disable stops copying on all nodes. It deletes nothing from the database.
func (s *Sink) Disable(ctx context.Context) error {
	if err := s.stored().Delete(ctx); err != nil {
		return err
	}
	s.applySetting()
	return nil
}

var errRollback = errors.New("connection test rolled back")

// Test checks a database by creating the tables and writing a document in a transaction that it rolls back. With
// an empty dsn it tests the configured database.
func (s *Sink) Test(ctx context.Context, dsn string) (doc.Postgres, error) {
	dsn, err := s.completeDSN(dsn)
	if err != nil {
		return doc.Postgres{}, err
	}
	if dsn == "" {
		p := s.db.Load()
		if p == nil {
			return doc.Postgres{}, doc.Errorf(doc.Invalid, "no database is configured: configure one with recto connect postgres set")
		}
		dsn = p.dsn
	}
	p, err := newTargetDB(dsn, s.cfg.Cluster)
	if err != nil {
		return doc.Postgres{}, err
	}
	defer p.close()
	probe := doc.First(doc.Arrival{ID: "00000000000000000000000000", Channel: "test", ReceivedAt: time.Now()})
	probe.Result = &doc.Result{Type: "invoice", Fields: []doc.Field{{Name: "seller_name", Value: "Test", Type: doc.Name}}}
	c, err := buildBatchRows([]record.Revision{{Record: probe}})
	if err != nil {
		return doc.Postgres{}, err
	}
	err = p.transact(ctx, func(tx pgx.Tx) error {
		if err := p.ensureSchema(ctx, tx); err != nil {
			return err
		}
		if err := c.write(ctx, tx); err != nil {
			return err
		}
		return errRollback
	})
	out := doc.Postgres{Place: p.name, State: doc.CopyWorks}
	if !errors.Is(err, errRollback) {
		return out, unavailableError(p.classifyError(err))
	}
	s.announcePassedTest(ctx, dsn)
	return out, nil
}

// announcePassedTest rewrites the setting if it is dsn, so that all nodes try a refused password again at once.
func (s *Sink) announcePassedTest(ctx context.Context, dsn string) {
	current, version, err := s.stored().Get()
	if err != nil || current.DSN != dsn {
		return
	}
	current.Tested = time.Now().UTC()
	if err := s.stored().Put(ctx, current, version); err != nil {
		s.cfg.Logger.Warn("cannot record the connection test; a refused password is tried again later", "error", err)
	}
}

// Status returns the health of the PostgreSQL copy and how far it lags behind. It also restarts copying if the
// tables were dropped, or if the log position stored in the database has moved backwards.
func (s *Sink) Status(ctx context.Context) doc.Postgres {
	p := s.db.Load()
	if p == nil {
		if s.stored().Exists() && s.log.Load() != nil {
			return doc.Postgres{On: true, State: doc.CopyAway, Behind: -1, Detail: "this node cannot use the configured address: check that any files it refers to exist on this node too; after restoring a backup, set the address again"}
		}
		return doc.Postgres{}
	}
	out := doc.Postgres{On: true, Place: p.name, State: doc.CopyWorks, Behind: -1}
	if r, err := s.ReconcileStatus(); err == nil {
		r.List = nil
		out.Reconciled = &r
	}
	log := s.log.Load()
	if log == nil {
		return out
	}
	var refused record.Rejection
	for _, r := range (*log).Rejections() {
		if r.Sink != Name {
			continue
		}
		if out.Refused++; out.Refused == 1 || r.Since.Before(refused.Since) {
			refused = r
		}
	}
	if out.Refused > 0 {
		out.Detail = fmt.Sprintf("document %s: %s", refused.ID, refused.Reason)
	}
	p.mu.Lock()
	at, written, last := p.seen, p.written, p.last
	if p.views.err != nil {
		out.Detail = "the views of document types are out of date: ask a DBA to run recto connect postgres sql | psql"
	}
	p.mu.Unlock()
	queryCtx, cancel := context.WithTimeout(ctx, statusTimeout)
	defer cancel()
	stored, copied, err := readPosition(queryCtx, p.pool)
	if err != nil && p.lacksTables(queryCtx) {
		if written != (record.Position{}) {
			p.restartSession() // the tables were dropped: recreate them and copy everything
		}
		return out
	}
	if err == nil {
		at, out.CopiedAt = stored, &copied
		p.mu.Lock()
		p.seen = stored
		p.mu.Unlock()
		if written != (record.Position{}) && (stored.Log != written.Log || stored.Seq < written.Seq) {
			p.restartSession() // restored from a backup, or restarted without its last commits
			p.mu.Lock()
			p.needsReconcile = true
			p.mu.Unlock()
		}
	}
	if k, known := errorKindOf(last.err); known && k != kindBadData && time.Since(last.at) < failureTTL {
		err = last.err // more informative than the status query
	}
	if err = p.diagnoseLock(ctx, err); err != nil {
		out.State, out.Detail = doc.CopyAway, p.classifyError(err).Error()
	}
	if at == (record.Position{}) && err != nil {
		return out // the position has not been read since this node started
	}
	lag, err := (*log).Lag(ctx, at)
	if err != nil {
		return out
	}
	out.Behind = int64(lag.Revisions) + int64(out.Refused)
	if lag.Revisions > 0 {
		out.Oldest = &lag.Oldest
	}
	if out.Refused > 0 && (out.Oldest == nil || refused.Since.Before(*out.Oldest)) {
		out.Oldest = &refused.Since
	}
	return out
}

// lacksTables reports whether the database is reachable but has no Recto tables. That state is temporary: copying
// creates the tables shortly, or reports why it cannot.
func (p *targetDB) lacksTables(ctx context.Context) bool {
	p.mu.Lock()
	k, failed := errorKindOf(p.last.err)
	failed = failed && k != kindBadData
	p.mu.Unlock()
	var none bool
	err := p.pool.QueryRow(ctx, "SELECT to_regclass('recto.versions') IS NULL").Scan(&none)
	return err == nil && none && !failed
}
