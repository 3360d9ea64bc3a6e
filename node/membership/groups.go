package membership

import "github.com/recto-edge/recto/node/store/queue"

// archiveConsumer is the durable consumer through which package record archives revisions and finishes erasures.
const archiveConsumer = "archive"

// raftGroups describes the Raft groups that processing depends on: the log, its state stream and each consumer. The
// brokers replicate them one after the other, so the log alone does not show whether a node may fail.
type raftGroups struct {
	// streams and consumers hold each group by name, as its leader reports it. It is zero if it has no leader.
	streams, consumers map[string]queue.Group
	// unreplicated is true if no broker has a replica of the log, apart from those that are being copied from the
	// log's first and only replica.
	unreplicated bool
	// replicatedConsumers has the consumers of which any broker has a finished replica.
	replicatedConsumers map[string]bool
}

// surveyGroups collects the groups from the brokers' responses. A required group that no broker reports has no leader.
func surveyGroups(servers []queue.ServerState) raftGroups {
	g := raftGroups{
		streams:             map[string]queue.Group{queue.LogStream: {}, queue.StateStream: {}},
		consumers:           map[string]queue.Group{},
		unreplicated:        true,
		replicatedConsumers: map[string]bool{},
	}
	for _, name := range append(queue.RequiredConsumers(), archiveConsumer) {
		g.consumers[name] = queue.Group{}
	}
	for _, server := range servers {
		for _, r := range server.Streams {
			if r.Leads(server.Name) {
				g.streams[r.Stream] = r.Group
			}
			if r.Stream != queue.LogStream {
				continue
			}
			g.unreplicated = g.unreplicated && r.Group.Growing
			for name, consumer := range r.Consumers {
				g.replicatedConsumers[name] = g.replicatedConsumers[name] || !consumer.Changing
				if consumer.Leader == server.Name {
					g.consumers[name] = consumer
				}
			}
		}
	}
	return g
}

// hasLeaderlessConsumer reports whether a required consumer has no leader. That lasts if the node that held its
// position died before the position was replicated.
func (g raftGroups) hasLeaderlessConsumer() bool {
	for _, c := range g.consumers {
		if c.Leader == "" {
			return true
		}
	}
	return false
}

// hasUnreplicatedConsumer reports whether a required consumer has neither a leader nor a finished replica that could
// be elected.
func (g raftGroups) hasUnreplicatedConsumer() bool {
	for name, c := range g.consumers {
		if c.Leader == "" && !g.replicatedConsumers[name] {
			return true
		}
	}
	return false
}

// areComplete reports whether every group has a leader and the given number of voters, and is not being changed.
func (g raftGroups) areComplete(replicas int) bool {
	return g.all(func(x queue.Group) bool { return x.Leader != "" && x.Voters == replicas && !x.Changing })
}

// surviveOneFailure reports whether every group keeps a majority without any one of its voters.
func (g raftGroups) surviveOneFailure() bool {
	return g.all(func(x queue.Group) bool { return x.Voters >= 3 })
}

// all reports whether ok is true for every group.
func (g raftGroups) all(ok func(queue.Group) bool) bool {
	for _, groups := range []map[string]queue.Group{g.streams, g.consumers} {
		for _, x := range groups {
			if !ok(x) {
				return false
			}
		}
	}
	return true
}
