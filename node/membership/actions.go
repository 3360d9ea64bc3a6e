package membership

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/membership/plan"
	"github.com/recto-edge/recto/node/sys/background"
)

// actions carries out the steps of a cluster membership change, such as adding or removing a node. It acts on the
// control plane, the message brokers and the replicas of the log. It implements plan.Cluster.
type actions struct{ m *Members }

// Leads reports whether this node is the leader of the control plane and its state is current. It implements
// plan.Cluster.
func (a actions) Leads(ctx context.Context) bool {
	return a.m.control.Leads() && a.m.control.Barrier(ctx) == nil
}

// Facts returns a snapshot of the nodes, their votes and the log's replicas, from which the next membership change
// is planned. It implements plan.Cluster.
func (a actions) Facts(ctx context.Context) (plan.Facts, error) {
	m := a.m
	votes, log := m.votes(), m.replicationStatus(ctx)
	f := plan.Facts{Self: m.cfg.Node, Replicas: log.replicas, Settled: log.settled, Unled: log.leaderless, Unnoted: log.stateLeaderless, Unread: log.consumerLeaderless, Superseded: log.superseded}
	f.HolderPatience, f.ConsumerPatience = m.recreationTimeouts(log)
	f.Short, f.StateReplicas = log.short, log.stateReplicas
	for _, o := range m.control.Members() {
		x := plan.Fact{ID: o.ID, Name: o.Name, State: doc.NodeState(o.State), Up: m.isUp(o.ID), Vote: votes[o.ID], Safe: 1}
		if current, in := log.peers[o.ID]; in && current {
			x.Broker = plan.Current
		} else if in {
			x.Broker = plan.Behind
		}
		x.HoldsLog, x.Keeper, x.Bad = log.holds[o.ID], log.keeper == o.ID, log.bad[o.ID] != ""
		x.Out = o.Broker == cluster.BrokerOut
		if x.State == doc.MemberLeaving {
			if x.Safe, x.Why = m.drainProgress(ctx, o.ID); o.GivenUp && !x.Up {
				x.Safe = 1
			}
		}
		if x.State == doc.MemberRemoved && x.Vote == plan.NoVote && x.Broker == plan.NoBroker {
			continue
		}
		f.Members = append(f.Members, x)
	}
	return f, nil
}

// votes returns the role of each node in the control plane, voter or standby, keyed by node ID.
func (m *Members) votes() map[string]plan.Vote {
	out := map[string]plan.Vote{}
	for _, s := range m.control.Servers() {
		out[s.ID] = plan.Standby
		if s.Voter {
			out[s.ID] = plan.Voter
		}
	}
	return out
}

// leavingNodeIDs returns the IDs of the nodes that are leaving the cluster.
func (m *Members) leavingNodeIDs() []string {
	var out []string
	for _, o := range m.control.Members() {
		if doc.NodeState(o.State) == doc.MemberLeaving {
			out = append(out, o.ID)
		}
	}
	return out
}

// Do carries out one step of a membership change, such as adding a voter or resetting a replica. It implements
// plan.Cluster.
func (a actions) Do(ctx context.Context, next plan.Action) error {
	m := a.m
	defer m.copies.invalidate()                                                                // the next step is planned at once, and must see this one's effect
	if next.Kind == plan.Replicate || next.Kind == plan.Refill || next.Kind == plan.Evacuate { // these wait for the brokers
		var stop func()
		ctx, stop = m.untilNodeFails(ctx)
		defer stop()
	}
	switch next.Kind {
	case plan.AddStandby:
		return m.control.AddNonvoter(ctx, next.Member)
	case plan.AddVoter:
		return m.control.AddVoter(ctx, next.Member)
	case plan.Activate:
		return m.control.Update(ctx, next.Member, func(o *cluster.Member) error {
			if o.State == cluster.Joining {
				o.State = cluster.Active
			}
			return nil
		})
	case plan.Replicate:
		if next.N > 1 { // a broker with a smaller disk would reject its replica
			if err := m.appliance.Log.SetMaxBytes(ctx, m.minLogCapacity()); err != nil {
				return err
			}
		}
		return m.appliance.Log.SetReplicas(ctx, next.N, m.leavingNodeIDs())
	case plan.Refill:
		admin := m.admin.Load()
		if admin == nil {
			return errNotUp
		}
		if err := m.appliance.Log.SetMaxBytes(ctx, m.minLogCapacity()); err != nil {
			return err
		}
		return admin.Refill(ctx)
	case plan.Renew:
		return m.recreateLog(ctx)
	case plan.Readmit:
		return m.setBrokerState(ctx, next.Member, cluster.BrokerRenews)
	case plan.Reset:
		return m.resetReplica(ctx, next.Member)
	case plan.Evacuate, plan.DropBroker:
		admin := m.admin.Load()
		if admin == nil {
			return errNotUp
		}
		if next.Kind == plan.Evacuate {
			return admin.Evacuate(ctx, next.Member)
		}
		return admin.RemovePeer(ctx, next.Member)
	case plan.HandOver:
		return m.control.HandOver(ctx)
	case plan.DropVoter:
		return m.control.RemoveServer(ctx, next.Member)
	case plan.Forget:
		return m.markRemoved(ctx, next.Member)
	}
	return errors.New("unknown action " + string(next.Kind))
}

// untilNodeFails returns a context that is cancelled when a node that is reachable now becomes unreachable. An action
// that waits for all replicas would otherwise keep the plan from dealing with the failure. The caller must call stop.
func (m *Members) untilNodeFails(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	up, done := m.Up(), make(chan struct{})
	go func() {
		defer close(done)
		for background.Sleep(ctx, pollPeriod) {
			if i := slices.IndexFunc(up, func(id string) bool { return !m.isUp(id) }); i >= 0 {
				cancel(fmt.Errorf("node %s has become unreachable", up[i]))
			}
		}
	}()
	return ctx, func() { cancel(nil); <-done }
}

// markRemoved marks the node id as removed from the cluster. If only one node remains, that node is marked as the
// cluster's founder. The mark shows that a node may hold data that no other node has.
func (m *Members) markRemoved(ctx context.Context, id string) error {
	remaining := slices.DeleteFunc(m.control.Members(), func(o cluster.Member) bool { return o.State == cluster.Removed || o.ID == id })
	if len(remaining) == 1 {
		if err := m.control.Update(ctx, remaining[0].ID, func(o *cluster.Member) error { o.Founder = true; return nil }); err != nil {
			return err
		}
	}
	return m.control.Update(ctx, id, func(o *cluster.Member) error { o.State = cluster.Removed; return nil })
}

// resetReplica makes the node id discard its replica of the log and replicate the log again.
func (m *Members) resetReplica(ctx context.Context, id string) error {
	from, err := m.checkReplicaReset(ctx, id)
	if err != nil {
		return err
	}
	if !m.appliance.Log.Up() {
		return errNotUp
	}
	if id == m.cfg.Node {
		err = m.resetOwnReplica(ctx)
	} else {
		err = m.Post(ctx, id, "/reset", struct{}{}, 1<<16, nil)
	}
	if err != nil || from == 0 {
		return err
	}
	return m.appliance.Log.Recall(ctx, from) // as leader it may have skipped work that its replica lacked
}

// serveReset handles the leader's request to reset this node's replica of the log.
func (m *Members) serveReset(w http.ResponseWriter, r *http.Request) {
	if leader := m.control.Status().Leader; cluster.Caller(r) != leader {
		WriteError(w, doc.Errorf(doc.Conflict, "only the leader may request a replica reset"))
		return
	}
	if err := m.resetOwnReplica(r.Context()); err != nil {
		WriteError(w, err)
		return
	}
	w.WriteHeader(http.StatusNoContent)
}

// resetOwnReplica discards this node's damaged replica of the log, so that the log is replicated again.
func (m *Members) resetOwnReplica(ctx context.Context) error {
	b := m.currentBroker()
	if b == nil {
		return errNotUp
	}
	m.log.Warn("local replica of the document log is damaged; replacing it")
	var oldDir string
	if err := m.runOrExit(func() (err error) { oldDir, err = b.Reset(ctx, m.brokerNames()); return err }); err != nil {
		return err
	}
	return os.RemoveAll(oldDir)
}
