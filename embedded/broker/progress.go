package broker

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nats-io/nats-server/v2/server"
)

// applyPollInterval is how often StreamProgress checks whether a leader has stored its committed entries.
const applyPollInterval = time.Millisecond

// StreamProgress is a server's own report about its replica of a stream. The zero value means that it has none.
type StreamProgress struct {
	Group string // name of the Raft group; empty for a stream with one replica
	Term  uint64

	// The other fields are set only if the server considers itself the leader, which a former leader may still do.
	Last   uint64   // last sequence number, or 0 if the stream is empty
	Voters []string // server names, including this server's
	Quorum int
}

// StreamProgress returns this server's report about a stream. It contacts no other server. A leader first stores what
// it has committed, because a follower may already show those messages.
func (b *Broker) StreamProgress(ctx context.Context, stream string) (StreamProgress, error) {
	run, err := b.current()
	if err != nil {
		return StreamProgress{}, err
	}
	acc, err := run.server.LookupAccount(account)
	if err != nil {
		return StreamProgress{}, fmt.Errorf("look up account: %w", err)
	}
	replica, found := run.findReplica(stream)
	if !found {
		return StreamProgress{}, nil
	}
	p := StreamProgress{Group: replica.Cluster.RaftGroup}
	if p.Group == "" {
		if replica.Config.Replicas == 1 && acc.JetStreamIsStreamLeader(stream) { // a replica has no group while it starts
			p.Last, p.Voters, p.Quorum = lastSequence(replica), []string{b.cfg.ServerName}, 1
		}
		return p, nil
	}
	group := run.raftGroup(p.Group)
	if p.Term = group.Term; group.State != server.Leader.String() || !acc.JetStreamIsStreamLeader(stream) {
		return p, nil
	}
	for applied := group.Applied; applied < group.Committed; applied = run.raftGroup(p.Group).Applied {
		select {
		case <-ctx.Done():
			return p, context.Cause(ctx)
		case <-time.After(applyPollInterval):
		}
	}
	if replica, found = run.findReplica(stream); !found || replica.Cluster.RaftGroup != p.Group {
		return p, nil
	}
	p.Last, p.Voters, p.Quorum = lastSequence(replica), []string{b.cfg.ServerName}, group.QuorumNeeded
	for _, peer := range group.Peers {
		p.Voters = append(p.Voters, peer.Name)
	}
	return p, nil
}

// findReplica returns this server's replica of a stream.
func (r *running) findReplica(stream string) (server.StreamDetail, bool) {
	detail, err := r.server.JszAccount(&server.JSzOptions{Account: account, Streams: true, Config: true})
	if err != nil { // JetStream is starting or disabled
		return server.StreamDetail{}, false
	}
	i := slices.IndexFunc(detail.Streams, func(s server.StreamDetail) bool { return s.Name == stream })
	if i < 0 {
		return server.StreamDetail{}, false
	}
	return detail.Streams[i], true
}

// raftGroup returns the state of a Raft group on this server, or the zero value.
func (r *running) raftGroup(name string) server.RaftzGroup {
	return (*r.server.Raftz(&server.RaftzOptions{AccountFilter: account, GroupFilter: name}))[account][name]
}

// lastSequence returns 0 for an empty stream, whose numbering may continue that of an older one.
func lastSequence(s server.StreamDetail) uint64 {
	if s.State.Msgs == 0 {
		return 0
	}
	return s.State.LastSeq
}

// awaitAssignments waits briefly until the server has stopped receiving new streams and consumers. A shutdown leaves the
// store of a Raft group open if the group is just being created.
func (r *running) awaitAssignments() {
	const system, quiet, limit = "$SYS", 100 * time.Millisecond, 5 * time.Second
	meta := func() server.RaftzGroup {
		return (*r.server.Raftz(&server.RaftzOptions{AccountFilter: system, GroupFilter: metaGroup}))[system][metaGroup]
	}
	for deadline := time.Now().Add(limit); time.Now().Before(deadline); {
		before := meta()
		time.Sleep(quiet)
		if after := meta(); before.Applied >= after.Committed && before.PIndex == after.PIndex {
			return
		}
	}
}
