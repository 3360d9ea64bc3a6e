package membership

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/embedded/broker"
	"github.com/recto-edge/recto/node/store/queue"
)

// If only unreachable nodes hold the log, it is replaced by a new log (see package plan). The old replicas must
// not join the new log: their broker would deliver the old log and then delete it, including data that no other
// node has. So the remaining nodes exclude those brokers until each has moved its files aside and restarted empty.

// A short log is rebuilt, and read again by new consumers, in seconds. Long waits would cost more than they can save.
const (
	shortLogMessages = 50_000 // messages
	// shortLogHolderTimeout allows for several failed elections among the remaining replicas.
	shortLogHolderTimeout = time.Minute
	// soleHolderTimeout applies until the log's first replication has finished. It allows for a restart of the process.
	soleHolderTimeout = 15 * time.Second
	// soleConsumerTimeout applies until a consumer's first replication has finished.
	soleConsumerTimeout = 10 * time.Second
)

// recreationTimeouts returns how long the log, and how long a consumer, may have no leader before it is recreated.
// Zero selects the plan's default.
func (m *Members) recreationTimeouts(log logReplication) (holder, consumer time.Duration) {
	if m.highestAppliedSeq()%queue.RecreationGap > shortLogMessages {
		return m.cfg.HolderPatience, 0
	}
	holder = log.holderTimeout(m.control.Members())
	if log.consumerUnreplicated {
		consumer = soleConsumerTimeout
	}
	return cmp.Or(m.cfg.HolderPatience, holder), consumer
}

// holderTimeout returns how long a short log may have no leader. The founder has the log until its first replication
// has finished. If the founder's broker responds, as after a restart, an election needs the full time: recreating the
// log would delete the founder's replica instead of moving it aside.
func (s logReplication) holderTimeout(nodes []cluster.Member) time.Duration {
	founderResponds := slices.ContainsFunc(nodes, func(o cluster.Member) bool { _, ok := s.copies[o.ID]; return ok && o.Founder })
	if s.unreplicated && !founderResponds {
		return soleHolderTimeout
	}
	return shortLogHolderTimeout
}

// highestAppliedSeq returns the highest log sequence number that any node has reported as applied, including nodes
// that are now unreachable.
func (m *Members) highestAppliedSeq() uint64 {
	highest := m.appliance.Log.Applied()
	for _, o := range m.otherNodes() {
		h, _ := m.peerStatuses.get(o.ID)
		highest = max(highest, h.IndexSeq)
	}
	return highest
}

// isBrokerExcluded reports whether the other brokers refuse connections with the broker of node id.
func (m *Members) isBrokerExcluded(id string) bool {
	o, ok := m.control.Member(id)
	return ok && o.Broker != cluster.BrokerMeets
}

func (m *Members) setBrokerState(ctx context.Context, id string, state cluster.BrokerState) error {
	return m.control.Update(ctx, id, func(o *cluster.Member) error { o.Broker = state; return nil })
}

// recreateLog repairs the cluster's document log after a loss. If the log still has a leader, only the consumers'
// state or positions are lost, and recreateLog recreates just those. Otherwise it excludes the message brokers of
// unreachable nodes from the cluster and creates a new log.
func (m *Members) recreateLog(ctx context.Context) error {
	if m.replicationStatus(ctx).leader != "" {
		return m.createLogStreams(ctx, 0)
	}
	for _, o := range m.otherNodes() {
		if _, up := m.peerStatuses.get(o.ID); up || o.Broker != cluster.BrokerMeets {
			continue
		}
		if err := m.setBrokerState(ctx, o.ID, cluster.BrokerOut); err != nil {
			return fmt.Errorf("exclude the broker of %s: %w", o.Name, err)
		}
	}
	m.propagateMembership()
	lastSeq := m.highestAppliedSeq()
	m.log.Warn("no reachable node has the document log; rebuilding it from the files", "heard", lastSeq)
	return m.createLogStreams(ctx, lastSeq)
}

// createLogStreams recreates the document log's lost streams and consumers on the local broker. lastSeq is the
// highest sequence number known from a lost log, or 0.
func (m *Members) createLogStreams(ctx context.Context, lastSeq uint64) error {
	defer m.copies.restartConsumerTimeout()
	return queue.Recreate(ctx, queue.RecreateConfig{Broker: m.currentBroker(), Heard: lastSeq, MaxBytes: m.minLogCapacity(), Logger: m.cfg.Logger.With("component", "queue")})
}

// rejoinBrokers resets the local broker and reconnects it to the other brokers if it was excluded while the log
// was recreated.
func (m *Members) rejoinBrokers(ctx context.Context) {
	self, ok := m.control.Member(m.cfg.Node)
	if !ok || self.Broker != cluster.BrokerRenews {
		return
	}
	m.log.Warn("document log was recreated while this node was unreachable; moving the old log aside and adding the records that only this node has")
	err := m.runOrExit(func() error { _, err := m.currentBroker().Reset(ctx, m.brokerNames()); return err })
	if err == nil {
		err = m.setBrokerState(ctx, m.cfg.Node, cluster.BrokerMeets)
	}
	if err != nil {
		m.log.Warn("broker reset failed; retrying", "error", err)
	}
}

// OpenOldLog starts a broker on the files of an old log that were moved aside to dir. Calling done stops it.
func (m *Members) OpenOldLog(ctx context.Context, dir string) (b queue.Broker, done func() error, err error) {
	files, err := broker.OpenStandalone(ctx, dir, m.cfg.Logger.With("component", "old log"))
	if err != nil {
		return nil, nil, err
	}
	return files, files.Close, nil
}

// isFirstLog reports whether this node can be sure that no other node has created a document log. That is true for
// a single node. It is also true for the node that founded the cluster, as long as that node has never had a log,
// because other nodes may join before the first log exists.
func (m *Members) isFirstLog() bool {
	self, _ := m.control.Member(m.cfg.Node)
	return m.IsSingleNode() || self.Founder && !m.appliance.Log.Known()
}
