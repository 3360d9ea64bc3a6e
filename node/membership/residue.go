package membership

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/recto-edge/recto/node/store/queue"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	residueDelay    = 3 * time.Minute  // after the start, so that the replica has caught up
	residueMaxRetry = time.Hour        // the pause doubles up to this limit while residue may remain
	residuePeriod   = 24 * time.Hour   // a running node also misses erasures while it is unreachable
	restartSlot     = 30 * time.Second // nodes take turns, so that their brokers do not restart together
)

// watchResidue overwrites the revisions that were erased while this node was down or unreachable, until ctx is done.
func (m *Members) watchResidue(ctx context.Context) {
	delays := backoff.ExponentialBackOff{InitialInterval: residueDelay, MaxInterval: residueMaxRetry, Multiplier: 2}
	for pause := residueDelay; background.Sleep(ctx, pause); {
		isClean, err := m.eraseResidue(ctx)
		if isClean {
			pause = residuePeriod
			delays.Reset()
			continue
		}
		pause = delays.NextBackOff()
		if err != nil && ctx.Err() == nil {
			m.log.Warn("erased revisions may remain in this node's log files; retrying", "error", err, "retry_in", pause)
		}
	}
}

// eraseResidue reports whether this node's replica of the log was free of deleted revisions. If not, it overwrites
// the revisions, which restarts the broker, provided that the other nodes keep a quorum.
func (m *Members) eraseResidue(ctx context.Context) (isClean bool, err error) {
	b := m.currentBroker()
	residue, err := b.FindResidue(ctx, queue.LogStream)
	if err != nil || residue.IsEmpty() {
		return err == nil, err
	}
	if !background.Sleep(ctx, untilRestartSlot(time.Now(), m.brokerNames(), m.cfg.Node)) {
		return false, context.Cause(ctx)
	}
	if m.DiskLow() {
		return false, errors.New("the disk is nearly full")
	}
	if err := m.checkQuorumOfOthers(ctx); err != nil {
		return false, err
	}
	m.log.Info("restarting the broker to overwrite erased revisions")
	restart, cancel := context.WithTimeout(context.WithoutCancel(ctx), brokerRestartTimeout)
	defer cancel()
	return false, m.runOrExit(func() error { return b.EraseResidue(restart, residue) })
}

// checkQuorumOfOthers returns an error unless the other nodes have a majority of up-to-date replicas. It retries for a
// few seconds, because a replica lags briefly after each write.
func (m *Members) checkQuorumOfOthers(ctx context.Context) error {
	for deadline := time.Now().Add(5 * time.Second); ; {
		servers, err := m.admin.Load().Replicas(ctx)
		if err == nil {
			err = queue.SafeToReset(servers, m.cfg.Node, nil)
		}
		if err == nil || time.Now().After(deadline) || !background.Sleep(ctx, 200*time.Millisecond) {
			return err
		}
	}
}

// untilRestartSlot returns the time from now until the next turn of node, which is one of nodes.
func untilRestartSlot(now time.Time, nodes []string, node string) time.Duration {
	rank, _ := slices.BinarySearch(slices.Sorted(slices.Values(nodes)), node)
	round := time.Duration(max(len(nodes), 1)) * restartSlot
	return now.Truncate(round).Add(round+time.Duration(rank)*restartSlot).Sub(now) % round
}
