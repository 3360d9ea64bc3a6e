package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// A copy of a member's data folder has the member's ID and key, so TLS cannot tell the two apart. Each process
// therefore has a random instance ID, and claims its identity: it asks the members whether another process responds
// under that identity. A process is refused only on such a response, never on silence, so a member that has restarted
// or moved, or whose peers are down, always starts.

const (
	// duplicateMemory is how long a member reports a process that it has refused.
	duplicateMemory = 15 * time.Minute
	// pulsesWithoutLeader is how many pulses a running member may lack a leader before it claims its identity again.
	pulsesWithoutLeader = 3
)

// claim is the body of a request by which a process claims its node's identity.
type claim struct {
	Instance string `json:"instance"`
	// Running is set after the start. Only the leader then decides, so that two processes cannot displace each other.
	Running bool `json:"running,omitempty"`
}

// Duplicate describes a second process with a member's identity that was refused.
type Duplicate struct {
	ID   string // of the member
	Host string // from which the process connected
	at   time.Time
}

// duplicates holds the latest refusal of each member's duplicate.
type duplicates struct {
	mu   sync.Mutex
	byID map[string]Duplicate
}

// Duplicates returns the processes that this member has recently refused, by member ID.
func (c *Cluster) Duplicates() []Duplicate {
	c.duplicates.mu.Lock()
	defer c.duplicates.mu.Unlock()
	maps.DeleteFunc(c.duplicates.byID, func(_ string, d Duplicate) bool { return c.now().Sub(d.at) > duplicateMemory })
	return slices.SortedFunc(maps.Values(c.duplicates.byID), func(a, b Duplicate) int { return cmp.Compare(a.ID, b.ID) })
}

// duplicateError returns the refusal of a second process with the identity of the member id.
func (c *Cluster) duplicateError(id string) error {
	m, _ := c.Member(id)
	return &Refusal{
		Err:    ErrDuplicate,
		Reason: fmt.Sprintf("node %s (%s) is already running at %s, so this data folder is a copy of that node's", m.Name, id, c.addresses.of(m)),
		Remedy: "to add a node, start with an empty data folder and a join token; to move the node, stop it first",
	}
}

// serveClaim responds to a claim with ErrDuplicate if another process responds under the caller's identity.
func (c *Cluster) serveClaim(w http.ResponseWriter, r *http.Request) {
	answerJSON(func(ctx context.Context, q claim) (struct{}, error) {
		id := callerOf(ctx)
		if q.Running && !c.Leads() || !c.reachesOtherInstance(ctx, id, q.Instance) {
			return struct{}{}, nil
		}
		host, _, _ := net.SplitHostPort(r.RemoteAddr)
		c.log.Error("refused a second process with a node's identity", "node", id, "host", host)
		c.duplicates.mu.Lock()
		defer c.duplicates.mu.Unlock()
		c.duplicates.byID[id] = Duplicate{ID: id, Host: host, at: c.now()}
		return struct{}{}, c.duplicateError(id)
	}).ServeHTTP(w, r)
}

// reachesOtherInstance reports whether the process that responds as the member id is another than instance.
func (c *Cluster) reachesOtherInstance(ctx context.Context, id, instance string) bool {
	if id == c.id {
		return instance != c.instance
	}
	var b beat
	return c.call(ctx, id, pulsePath, pulseRequest{Peer: c.advertise}, &b) == nil && b.Instance != instance
}

// claimIdentity returns ErrDuplicate if a member reaches another process under this member's identity. Before the
// start, a process at this member's own recorded address receives the claim too.
func (c *Cluster) claimIdentity(ctx context.Context, running bool) error {
	members := slices.DeleteFunc(c.Members(), func(m Member) bool { return m.State == Removed })
	if len(members) < 2 { // the copy of a single node is a cluster of its own
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, c.cfg.timing.settle)
	defer cancel()
	errs := make([]error, len(members))
	var requests sync.WaitGroup
	for i, m := range members {
		requests.Go(func() {
			errs[i] = c.call(ctx, m.ID, claimPath, claim{Instance: c.instance, Running: running}, &struct{}{})
		})
	}
	requests.Wait()
	if i := slices.IndexFunc(errs, func(err error) bool { return errors.Is(err, ErrDuplicate) }); i >= 0 {
		return errs[i]
	}
	return nil
}

// claimAtStart claims this member's identity, and checks the other members' versions. It must be called before the peer
// port is opened and Raft is started, so that whatever responds is another process, and a refused member takes part in nothing.
func (c *Cluster) claimAtStart(ctx context.Context) error {
	snapshots, err := raft.NewFileSnapshotStore(c.cfg.Dir, 2, io.Discard)
	if err != nil {
		return fmt.Errorf("open snapshots: %w", err)
	}
	if c.fsm.early, c.fsm.earlyAt, err = recall(c.store, snapshots, c.store.noted.Load()); err != nil {
		return err
	}
	var probes sync.WaitGroup
	probes.Go(func() { c.probeVersions(ctx) })
	err = c.claimIdentity(ctx, false)
	probes.Wait()
	return cmp.Or(err, c.checkIsolation())
}

// watchIdentity claims this member's identity again whenever it has no leader. That finds a copy that was started
// while this process was paused or cut off, and a copy's original that could not be reached at the start.
func (c *Cluster) watchIdentity() {
	patience := pulsesWithoutLeader * c.cfg.timing.pulse
	tick := time.NewTicker(c.cfg.timing.pulse)
	defer tick.Stop()
	for {
		select {
		case <-c.life.Done():
			return
		case <-tick.C:
		}
		if c.TimeSinceLeaderContact() < patience {
			continue
		}
		if err := c.claimIdentity(c.life, true); err != nil {
			c.displace(err)
			return
		}
	}
}

// displace passes the first reason for which this process must stop to Displaced.
func (c *Cluster) displace(reason error) {
	select {
	case c.displaced <- reason:
	default:
	}
}

// Displaced returns a channel that receives the reason for which this process must stop: ErrDuplicate if the leader
// reaches another process under this member's identity, or ErrLevel if a member with an unsupported version takes part
// in the cluster.
func (c *Cluster) Displaced() <-chan error { return c.displaced }
