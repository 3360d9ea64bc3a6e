package queue

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/nats-io/nats.go"
)

// A leader that was frozen or cut off answers from its outdated replica until it notices its successor. A read that
// must include every acknowledged append therefore follows Raft's read-index protocol: a majority of the replicas
// first confirms the leader, and the state is then accepted only from that leader. No clock is involved.

// errUnconfirmed is the cause of Unavailable when no majority of the replicas follows one leader.
var errUnconfirmed = errors.New("no majority of the log's replicas confirms its leader")

// ConfirmedEnd returns a sequence number that no append acknowledged before the call exceeds, or 0 if the log is
// empty. Unlike Bounds, it never returns the view of a former leader. Errors: Unavailable.
func (q *Queue) ConfirmedEnd(ctx context.Context) (uint64, error) {
	s, err := q.confirmedState(ctx, q.state)
	if err != nil {
		return 0, fmt.Errorf("confirm the end of the log: %w", err)
	}
	if s.State.Messages == 0 { // its numbering may continue that of an older log
		return 0, nil
	}
	return s.State.Last, nil
}

// confirmedState returns the result of read, if it comes from the log's only replica or from a leader that a majority
// confirmed during the call.
func (q *Queue) confirmedState(ctx context.Context, read func(context.Context) (streamAnswer, error)) (streamAnswer, error) {
	s, err := read(ctx)
	if err != nil || len(s.Cluster.Replicas) == 0 {
		return s, err
	}
	leader, err := q.confirmLeader(ctx)
	if err != nil {
		return streamAnswer{}, err
	}
	// A new leader is named before it has applied all entries, but it responds to this request only afterwards.
	s, err = read(ctx)
	if err == nil && (s.Cluster.Leader != leader.Cluster.Leader || s.State.Last < leader.State.Last) {
		err = unavailable(errStale)
	}
	return s, err
}

// confirmLeader asks every server for its replica of the log, and returns that of the leader whom a majority follows.
func (q *Queue) confirmLeader(ctx context.Context) (streamAnswer, error) {
	nc, err := q.system.get(q.cfg)
	if err != nil {
		return streamAnswer{}, unavailable(err)
	}
	ctx, cancel := context.WithTimeout(ctx, answerWait)
	defer cancel()
	var leader streamAnswer
	replicas, responses, confirmed := map[string]streamAnswer{}, 0, false
	err = askAll(ctx, nc, pingJSZ, map[string]bool{"streams": true}, func(body []byte) bool {
		var response serverAnswer
		if json.Unmarshal(body, &response) != nil {
			return false
		}
		for _, account := range response.Data.Accounts {
			if i := slices.IndexFunc(account.Streams, func(s streamAnswer) bool { return s.Name == logStream }); i >= 0 {
				replicas[response.Server.Name] = account.Streams[i]
			}
		}
		responses++
		leader, confirmed = majorityLeader(replicas)
		return confirmed || response.Data.Meta != nil && responses >= response.Data.Meta.Size
	})
	if err == nil && !confirmed {
		err = unavailable(errUnconfirmed)
	}
	return leader, err
}

// majorityLeader returns the replica that claims to lead and that a majority of its group names as the leader.
// replicas holds each server's own report, by server name.
func majorityLeader(replicas map[string]streamAnswer) (streamAnswer, bool) {
	for name, candidate := range replicas {
		if candidate.Cluster.Leader != name {
			continue
		}
		voters, votes := 1, 1
		for _, peer := range candidate.Cluster.Replicas {
			if peer.Pending { // not part of the group yet
				continue
			}
			voters++
			if replicas[peer.Name].Cluster.Leader == name {
				votes++
			}
		}
		if votes > voters/2 {
			return candidate, true
		}
	}
	return streamAnswer{}, false
}

// systemConn is a connection to the broker's system account. It is opened on first use, which a single node never
// makes.
type systemConn struct {
	mu     sync.Mutex
	nc     *nats.Conn
	closed bool
}

// get returns the connection, and opens it if necessary.
func (c *systemConn) get(cfg Config) (nc *nats.Conn, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return nil, ErrStopped
	}
	if c.nc == nil {
		user, password := cfg.Broker.SystemCredentials()
		c.nc, err = connect(cfg.Broker, user, password, cfg.Name, cfg.Logger)
	}
	return c.nc, err
}

// close closes the connection for good.
func (c *systemConn) close() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed = true; c.nc != nil {
		c.nc.Close()
	}
}
