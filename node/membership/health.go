package membership

import (
	"context"
	"errors"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// brokerHealth holds the counters that decide when to restart the local broker. Only Check uses it.
type brokerHealth struct {
	failures int // consecutive failed checks that a restart might fix
	behind   int // consecutive checks in which the broker lagged although the log worked
	restarts int // unsuccessful restarts because of lag
}

// Check runs the health checks of the broker, the log and the control plane, updates readiness, and restarts the
// broker if necessary. It is called every few seconds from a single goroutine.
func (m *Members) Check(ctx context.Context) {
	if m.control.Hangs() {
		m.cfg.End(errors.New("leadership handover is stuck: this node accepts no changes"))
	}
	b := m.currentBroker()
	health := b.Health()
	if !m.appliance.Log.Up() {
		m.setPartHealth(ctx, PartBroker, health)
		return
	}
	logErr := m.appliance.Log.Healthy(ctx)
	m.setPartHealth(ctx, PartLog, logErr)
	if health != nil && logErr == nil && b.Enabled() {
		// A successful write shows that this node works, regardless of what the broker reports about its replicas.
		text := "some of its replicas are still being updated"
		m.behind.Store(&text)
		if m.appliance.Ready.Set(PartBroker, partBehind, text) {
			m.log.Info("node component is catching up", "part", PartBroker)
			m.log.Debug("broker lag", "detail", health)
		}
	} else {
		m.setPartHealth(ctx, PartBroker, health)
	}
	m.restartIfFailed(ctx, logErr)
	m.restartIfBehind(ctx, health, logErr)
}

// setPartHealth records whether the component of this node named part is healthy, and logs any change. A non-nil
// err marks the component as down.
func (m *Members) setPartHealth(ctx context.Context, part string, err error) {
	if isShuttingDown(ctx) {
		return
	}
	state, detail := partOK, ""
	if err != nil {
		state, detail = partDown, userMessage(err)
	}
	if part == PartBroker {
		m.behind.Store(nil)
	}
	switch changed := m.appliance.Ready.Set(part, state, detail); {
	case changed && err == nil:
		m.log.Info("node component is healthy", "part", part)
	case changed:
		m.log.Warn("node component health changed", "part", part, "state", state, "error", err)
	}
}

// userMessage returns the user-facing message of err. The underlying error appears only in the node's log.
func userMessage(err error) string {
	var coded *doc.Error
	if errors.As(err, &coded) {
		return coded.Message
	}
	return err.Error()
}

// isShuttingDown reports whether ctx was cancelled because the node is stopping, in which case failures can be
// ignored.
func isShuttingDown(ctx context.Context) bool { return errors.Is(context.Cause(ctx), context.Canceled) }

// failuresToRestart is the number of consecutive failed log checks after which the broker is restarted. JetStream
// disables itself when a write fails and stays disabled after disk space is freed. In a cluster the log continues
// without this node, so only the local broker shows the failure.
const failuresToRestart = 3

// restartIfFailed restarts this node's embedded message broker after repeated failed health checks. logErr is the
// result of the latest check of the document log. It does not restart the broker if the disk is full or other
// nodes are unreachable. In the latter case a restart would not help, and would only disrupt leader election.
func (m *Members) restartIfFailed(ctx context.Context, logErr error) {
	restartMayHelp := !m.currentBroker().Enabled() || errors.Is(logErr, queue.ErrRestart) || logErr != nil && m.IsSingleNode()
	if !restartMayHelp || isShuttingDown(ctx) {
		m.health.failures = 0
		return
	}
	if m.health.failures++; m.health.failures < failuresToRestart || m.DiskLow() {
		return
	}
	m.health.failures = 0
	m.log.Warn("broker failed; restarting", "error", logErr)
	m.restartBroker(ctx)
}

// behindToRestart is the number of consecutive checks in which the broker may report lag while the log works and
// the local replica is complete. Replicas of idle consumer positions have been seen to stay in that state after a
// crash. The number doubles with each unsuccessful restart.
const behindToRestart = 12

// replicaLagTolerance is the number of messages that a replica may lack and still count as complete, since new
// messages arrive continuously.
const replicaLagTolerance = 1000

// restartIfBehind restarts this node's message broker if it is stuck reporting that it lags behind the others. The
// broker counts as stuck if its replica of the document log is in fact up to date and the log works. This matters
// because no other node may be stopped while a broker reports lag. brokerErr and logErr are the results of the
// latest health checks of the broker and the log.
func (m *Members) restartIfBehind(ctx context.Context, brokerErr, logErr error) {
	if brokerErr == nil {
		m.health.behind, m.health.restarts = 0, 0
		return
	}
	s := m.replicationStatus(ctx)
	if own, holds := s.copies[m.cfg.Node]; logErr != nil || !holds || own.Last+replicaLagTolerance < s.last {
		m.health.behind = 0
		return
	}
	if m.health.behind++; m.health.behind < behindToRestart<<min(m.health.restarts, 6) {
		return
	}
	m.health.behind = 0
	m.health.restarts++
	m.log.Warn("broker keeps lagging although the log is healthy; restarting", "error", brokerErr)
	m.restartBroker(ctx)
}

func (m *Members) restartBroker(ctx context.Context) {
	restart, cancel := context.WithTimeout(context.WithoutCancel(ctx), 30*time.Second)
	defer cancel()
	err := m.runOrExit(func() error { return m.currentBroker().Restart(restart) })
	if err != nil && !errors.Is(err, errBrokerHangs) { // a hang ends the process and is logged there
		m.log.Error("broker restart failed; retrying", "error", err)
	}
}

// brokerRestartTimeout limits how long the broker may take to stop and start. It has been seen to deadlock after a
// failed write on a full disk.
const brokerRestartTimeout = time.Minute

var errBrokerHangs = errors.New("the broker hangs and cannot be restarted")

// runOrExit calls restart, a function that restarts the message broker, and returns its error. If restart takes
// longer than brokerRestartTimeout, runOrExit ends the process through Config.End, so that a new process can start
// afresh.
func (m *Members) runOrExit(restart func() error) error {
	done := make(chan error, 1)
	go func() { done <- restart() }()
	select {
	case err := <-done:
		return err
	case <-time.After(brokerRestartTimeout):
	}
	m.cfg.End(errBrokerHangs)
	return errBrokerHangs
}
