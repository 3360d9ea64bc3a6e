package health

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
	"github.com/recto-edge/recto/node/sys/testmode"
)

const (
	pollPeriod     = 4 * time.Second
	fastPollPeriod = time.Second // while a node starts or a leader is elected, so that the end is seen promptly
	pollTimeout    = 5 * time.Second
)

// Monitor runs the checks periodically and keeps their results. It is safe for concurrent use.
type Monitor struct {
	connections func() []doc.Connection
	log         *slog.Logger
	now         func() time.Time

	checking sync.Mutex // held while facts are collected and stored, so that older facts never replace newer ones

	mu        sync.Mutex
	facts     Facts
	checkedAt time.Time
	firstSeen map[string]time.Time // when each current condition began, by problem ID
	problems  []Problem            // the conditions that have outlasted their grace period
}

// NewMonitor returns a Monitor whose checks are Unknown until Run has collected facts. connections returns the status
// of all connections, and must not block.
func NewMonitor(connections func() []doc.Connection, log *slog.Logger) *Monitor {
	return &Monitor{connections: connections, log: log, now: time.Now}
}

// Run collects facts and evaluates them every few seconds until ctx ends. It logs the start and end of each problem.
func (m *Monitor) Run(ctx context.Context, collect func(context.Context) (Facts, error)) {
	for period := time.Duration(0); background.Sleep(ctx, period); {
		facts, err := m.check(ctx, collect)
		if period = testmode.Interval(pollPeriod); ctx.Err() != nil {
			return
		}
		if err != nil {
			m.log.Warn("cannot collect the facts for the health checks; retrying", "error", err)
			continue
		}
		if facts.Cluster.Leader == "" || slices.ContainsFunc(facts.Cluster.Members, func(n doc.Node) bool { return n.Up && !n.Ready }) {
			period = fastPollPeriod
		}
	}
}

// check collects facts and stores their evaluation.
func (m *Monitor) check(ctx context.Context, collect func(context.Context) (Facts, error)) (Facts, error) {
	m.checking.Lock()
	defer m.checking.Unlock()
	limited, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	facts, err := collect(limited)
	if err == nil && ctx.Err() == nil {
		m.update(facts)
	}
	return facts, err
}

// ConfirmReady tells the monitor that this node is ready. If the last facts say otherwise, it runs the checks at once,
// so that the next report does not contradict the node's readiness.
func (m *Monitor) ConfirmReady(ctx context.Context, collect func(context.Context) (Facts, error)) {
	view := m.Facts().Cluster
	if slices.ContainsFunc(view.Members, func(n doc.Node) bool { return n.ID == view.Self && !n.Ready }) {
		_, _ = m.check(ctx, collect) // Run retries, and logs the error
	}
}

// ConfirmBackup runs the checks at once if the last facts about backups differ from current, so that a report reflects
// an upload or a decision that was just made.
func (m *Monitor) ConfirmBackup(ctx context.Context, current BackupFacts, collect func(context.Context) (Facts, error)) {
	if m.Facts().Backup != current {
		_, _ = m.check(ctx, collect) // Run retries, and logs the error
	}
}

// update evaluates facts and stores the result.
func (m *Monitor) update(facts Facts) {
	now := m.now()
	m.mu.Lock()
	progressed := countFinished(facts.Documents) != countFinished(m.facts.Documents)
	firstSeen, before := map[string]time.Time{}, m.problems
	var problems []Problem
	for _, p := range evaluate(facts) {
		since, known := m.firstSeen[p.ID]
		if !known || p.Check == Queue && progressed {
			since = now
		}
		firstSeen[p.ID], p.Since = since, since.UTC().Truncate(time.Second)
		if now.Sub(since) >= p.grace {
			problems = append(problems, p)
		}
	}
	m.facts, m.checkedAt, m.firstSeen, m.problems = facts, now, firstSeen, problems
	m.mu.Unlock()

	for _, p := range missingFrom(before, problems) {
		m.log.Warn("health check failed", "check", p.Check, "severity", p.Severity, "problem", p.Message)
	}
	for _, p := range missingFrom(problems, before) {
		m.log.Info("health problem resolved", "check", p.Check, "code", p.Code, "node", p.Node)
	}
}

// missingFrom returns the problems that list lacks. It omits readiness and elections, which are part of every start
// and are logged where they happen.
func missingFrom(list, problems []Problem) []Problem {
	return slices.DeleteFunc(slices.Clone(problems), func(p Problem) bool {
		return p.Code == "not_ready" || p.Code == "no_leader" || slices.ContainsFunc(list, func(other Problem) bool { return other.ID == p.ID })
	})
}

// countFinished returns the number of documents whose processing has ended.
func countFinished(documents map[doc.State]int) (n int) {
	for state, count := range documents {
		if state.Settled() {
			n += count
		}
	}
	return n
}

// Report returns the current results of all checks.
func (m *Monitor) Report() Report {
	m.mu.Lock()
	problems, facts, checkedAt := m.problems, m.facts, m.checkedAt
	m.mu.Unlock()
	if len(problems) == 0 || problems[0].Code != codeRemoved {
		problems = slices.Concat(problems, CheckConnections(m.connections(), facts.BackupAges))
	}
	report := NewReport(problems, checkedAt, m.now())
	report.Notes, report.Encryption = notes(facts), listEncryption(facts)
	if !facts.Removed {
		report.Notes = append(report.Notes, connectionNotes(m.connections())...)
	}
	backups := &report.Checks[slices.Index(Checks, Backups)]
	backups.NotSetUp = backups.Status == OK && len(facts.BackupAges) == 0
	return report
}

// Facts returns the facts that were collected last. The caller must not modify them.
func (m *Monitor) Facts() Facts {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.facts
}
