package membership

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership/internal/readcheck"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	readCheckTimeout = 2 * time.Second
	readRetryDelay   = 50 * time.Millisecond
	// lagPollsToUnready is the number of consecutive polls in which another node must be current while this one is not.
	// After an election, the nodes do not recover at the same moment.
	lagPollsToUnready = 3
	lagDescription    = "replication: this node lags behind the others"
)

var errOldLog = doc.Errorf(doc.Unavailable, "the document log is being replaced: try again in a few seconds")

// readState holds what the checks of reads have found.
type readState struct {
	checker   *readcheck.Checker
	work      *background.Group
	aloneAt   atomic.Pointer[uint64] // the cluster's JoinVersion at the last successful check of a single node
	lagPolls  atomic.Int64           // see lagPollsToUnready
	hasPassed atomic.Bool            // a check has succeeded since the start

	// Only checkReads uses the other fields.
	witnesses []string // the nodes whose reports sufficed last time
	logLeader string   // whose report gave the end of the log
	refreshed uint64   // index of the control state at the last call of Appliance.Refresh
}

// newReadChecker returns the checker behind CatchUp and AwaitCurrent. Their callers wait until startReadChecks runs it.
func (m *Members) newReadChecker() *readcheck.Checker {
	return readcheck.New(readcheck.Config{
		Check: m.checkReads, Changed: m.logReadState, Timeout: readCheckTimeout, RetryDelay: readRetryDelay, IdlePeriod: pollPeriod,
	})
}

// startReadChecks checks in the background, and for requests, whether this node is current, until stop is called.
func (m *Members) startReadChecks() (stop func()) {
	m.reads.work = background.New()
	m.reads.work.Go(m.reads.checker.Run)
	m.reads.work.Every(pollPeriod, m.countLagPolls) // not part of the check, which a disk that hangs would block
	return m.reads.work.Stop
}

func (m *Members) logReadState(cause error) {
	switch {
	case !m.reads.hasPassed.Load() || errors.Is(cause, context.Canceled): // the node is starting or stopping
	case cause != nil:
		m.log.Warn("cannot confirm that this node has the latest changes; responses are marked as behind", "error", cause)
	default:
		m.log.Info("this node has the latest changes")
	}
}

// CatchUp reports whether this node has applied every change to the log and the shared state that was acknowledged
// before the call. Concurrent calls share one check. While checks fail, CatchUp returns false at once.
func (m *Members) CatchUp(ctx context.Context) bool {
	return m.isCurrentSingleNode() || m.reads.checker.CatchUp(ctx)
}

// AwaitCurrent is like CatchUp, but repeats failed checks until ctx is done. Errors: Unavailable.
func (m *Members) AwaitCurrent(ctx context.Context) error {
	for !m.isCurrentSingleNode() && m.reads.checker.Await(ctx) != nil {
		if !background.Sleep(ctx, readRetryDelay) {
			return errNoReadIndex
		}
	}
	return nil
}

// isCurrentSingleNode reports whether this node is the only source of changes, and has applied all of its own. The
// node must have passed a check as a single node, because a node that joins or is left alone starts out behind.
func (m *Members) isCurrentSingleNode() bool {
	joins := m.reads.aloneAt.Load()
	return joins != nil && *joins == m.control.JoinVersion() && m.appliance.Log.HasOwnAppends()
}

// checkReads returns nil once this node has applied every change that was acknowledged before the call.
func (m *Members) checkReads(ctx context.Context) error {
	if m.isCurrentSingleNode() {
		return nil
	}
	joins := m.control.JoinVersion()
	target, err := m.readIndex(ctx)
	if err == nil {
		err = m.reach(ctx, target)
	}
	if err != nil {
		return err
	}
	m.reads.hasPassed.Store(true)
	if len(m.control.Servers()) == 1 && m.IsSingleNode() { // the first test is cheaper
		m.reads.aloneAt.Store(&joins)
	}
	return nil
}

// reach blocks until this node has applied the log and the shared state up to target.
func (m *Members) reach(ctx context.Context, target doc.Position) error {
	if err := m.control.WaitApplied(ctx, target.Control); err != nil {
		return err
	}
	if m.isBrokerExcluded(m.reads.logLeader) { // it still holds the log that the others have replaced
		m.reads.witnesses = nil
		return errOldLog
	}
	if err := m.appliance.Log.Reach(ctx, target.Log); err != nil {
		return err
	}
	if m.reads.refreshed != target.Control {
		m.reads.refreshed = target.Control
		m.appliance.Refresh(ctx)
	}
	return nil
}

// isCurrent reports whether the last check succeeded.
func (m *Members) isCurrent() bool { return m.reads.hasPassed.Load() && !m.reads.checker.HasFailed() }

// countLagPolls counts for how long this node has been behind while another has been ready and current, which proves
// that a quorum works. Without such a node, all stay ready.
func (m *Members) countLagPolls(context.Context) {
	isServing := func(o cluster.Member, s peerStatus) bool { return o.State == cluster.Active && s.Ready && s.IsCurrent }
	if m.reads.checker.HasFailed() && len(m.reachableNodes(isServing)) > 0 {
		m.reads.lagPolls.Add(1)
	} else {
		m.reads.lagPolls.Store(0)
	}
}

// Missing lists what keeps this node from being ready. It does not block.
func (m *Members) Missing() []string {
	missing := m.appliance.Ready.Missing()
	if m.reads.lagPolls.Load() >= lagPollsToUnready && !m.isCurrent() {
		missing = append(missing, lagDescription)
	}
	return missing
}
