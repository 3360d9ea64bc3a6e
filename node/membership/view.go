package membership

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/membership/plan"
)

// View returns the cluster's status as seen from this node. It queries the other nodes' brokers but does not wait
// for unresponsive ones.
func (m *Members) View(ctx context.Context) (doc.ClusterView, error) {
	status, log := m.control.Status(), m.replicationStatus(ctx)
	v := doc.ClusterView{
		ID: m.ClusterID(), Self: m.cfg.Node, Leader: status.Leader, Epoch: status.Epoch,
		Level: m.control.Level(), At: time.Now().UTC(), Steps: []doc.ClusterStep{}, Members: []doc.Node{},
		Log: doc.LogView{Replicas: log.replicas, Leader: log.leader, LastSeq: log.last, Works: m.appliance.Ready.Works(PartLog), Away: log.leaderless.Seconds()},
	}
	votes := m.votes()
	activeNodes := 0
	for _, o := range m.control.Members() {
		x := m.memberView(o, log)
		x.Role = roleName(o.ID, status.Leader, votes[o.ID])
		v.Members = append(v.Members, x)
		if x.State == doc.MemberActive || x.State == doc.MemberDraining {
			activeNodes++
		}
		if x.State != doc.MemberRemoved {
			if v.LevelUp == 0 || o.Levels[1] < v.LevelUp {
				v.LevelUp = o.Levels[1]
			}
		}
	}
	slices.SortFunc(v.Members, func(a, b doc.Node) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	v.Workers = m.remoteWorkers()
	m.sumCopiesViews(&v.Copies)
	m.addFileReplication(&v)
	v.Log.Want = plan.WantReplicas(activeNodes)
	v.Goal, v.Steps = m.leaderGoal(status.Leader)
	if len(v.Steps) == 0 && v.Log.Want > 1 && !log.complete { // the leader's steps may be a second old
		v.Steps = []doc.ClusterStep{plan.CatchingUp}
	}
	m.markLogSources(v, log)
	now := time.Now()
	files := m.fileProgress.Remaining(now, int(v.Copies.Bytes-v.Copies.Copied))
	v.Steps = append(slices.Clip(v.Steps), plan.FileReplicationSteps(v, files)...) // clipped because the slice is shared
	v.Advice = plan.Advice(v, max(files, m.logProgress.Remaining(now, log.messagesToReplicate(v.Log.Want))))
	v.Alarms = m.Alarms()
	return v, nil
}

// remoteWorkers returns the remote workers of all reachable nodes, merged and sorted by name.
func (m *Members) remoteWorkers() []doc.WorkerMachine {
	all := m.appliance.Workers()
	for _, o := range m.otherNodes() {
		if h, up := m.peerStatuses.get(o.ID); up {
			all = append(all, h.Machines...)
		}
	}
	slices.SortStableFunc(all, func(a, b doc.WorkerMachine) int { return cmp.Compare(a.Name, b.Name) })
	var out []doc.WorkerMachine
	for _, w := range all {
		if last := len(out) - 1; last >= 0 && out[last].Name == w.Name {
			out[last].Busy += w.Busy
			continue
		}
		out = append(out, w)
	}
	return out
}

// sumCopiesViews overwrites v with the file replication status of the whole cluster. It starts from this node's
// status, and adds the numbers of checked, healed, damaged and waiting files that the other reachable nodes
// report.
func (m *Members) sumCopiesViews(v *doc.CopiesView) {
	*v = m.copiesView()
	for _, o := range m.otherNodes() {
		if h, up := m.peerStatuses.get(o.ID); up {
			v.Checked += h.Copies.Checked
			v.Healed += h.Copies.Healed
			v.Damaged += h.Copies.Damaged
			v.Waiting += h.Copies.Waiting
		}
	}
}

// markLogSources marks the nodes that must not fail yet because the document log is still being copied from them.
// It sets the Needed field of those nodes in v.Members. log is the current replication status of the document log.
func (m *Members) markLogSources(v doc.ClusterView, log logReplication) {
	if v.Log.Want < 2 || log.leader == "" || log.spare {
		return
	}
	for i := range v.Members {
		x := &v.Members[i]
		if x.State != doc.MemberRemoved && x.LogCopy && log.copies[x.ID].Messages >= log.copies[log.leader].Messages {
			x.Needed = "the document log is"
		}
	}
}

// roleName returns a node's role in the control plane: "leader", "voter", "standby" or "".
func roleName(id, leader string, vote plan.Vote) string {
	switch {
	case id == leader:
		return "leader"
	case vote == plan.Voter:
		return "voter"
	case vote == plan.Standby:
		return "standby"
	}
	return ""
}

// leaderGoal returns what the cluster leader is currently doing to bring the cluster to its desired state: a
// description of the goal, and the steps towards that goal. leader is the leader's node ID.
func (m *Members) leaderGoal(leader string) (string, []doc.ClusterStep) {
	goal, steps := m.reconciler.View()
	if leader != m.cfg.Node {
		h, _ := m.peerStatuses.get(leader)
		goal, steps = h.Goal, h.Steps
	}
	if steps == nil {
		steps = []doc.ClusterStep{}
	}
	return goal, steps
}

// memberView returns the description of one cluster node for the API. It combines the node's membership record o,
// the status that the node last reported, and the state of the node's replica of the document log, taken from log.
func (m *Members) memberView(o cluster.Member, log logReplication) doc.Node {
	x := doc.Node{
		ID: o.ID, Name: o.Name, State: doc.NodeState(o.State), Since: o.Since, URL: o.API, Peer: o.Peer,
		Version: o.Version, Levels: o.Levels, Workers: o.Workers, Missing: []string{},
		Skills: slices.DeleteFunc(slices.Clone(o.Skills), func(s string) bool { return slices.Contains(protocolSkills, s) }),
	}
	h, up := m.peerStatuses.get(o.ID)
	if o.ID == m.cfg.Node {
		h, up = peerStatus{vitals: m.localVitals(), at: time.Now()}, true
	}
	x.Up, x.SeenAt = up, h.at
	if h.at.IsZero() {
		x.SeenAt = m.started
	}
	x.Ready, x.DiskUsed, x.DiskFree, x.CertUntil = up && h.Ready, h.DiskUsed, h.DiskFree, h.CertUntil
	x.IndexSeq, x.CopiesDue, x.ClockSkew = h.IndexSeq, h.Copies.Due, h.skew.Seconds()
	if up {
		x.Busy, x.Missing, x.Behind, x.Version = h.Busy, h.Missing, h.Behind, h.Version
	}
	if c, ok := log.copies[o.ID]; ok {
		x.LogCopy, x.LogSeq = true, c.Last
		x.LogBehind = log.last - min(log.last, c.Last)
	}
	if x.Behind != "" {
		x.Note = "it is catching up: " + x.Behind
	}
	if log.bad[o.ID] != "" {
		x.Note = "its copy of the document log is damaged: " + log.bad[o.ID]
	}
	return x
}

// Alarms returns the problems that the health checks last found, except those of connections.
func (m *Members) Alarms() []doc.Alarm { return m.appliance.Health().Alarms() }

// NodeFacts returns the health facts that this node and each reachable node last reported, by node ID.
func (m *Members) NodeFacts() map[string]health.NodeFacts {
	facts := map[string]health.NodeFacts{m.cfg.Node: m.appliance.Facts()}
	for _, o := range m.otherNodes() {
		if status, up := m.peerStatuses.get(o.ID); up {
			facts[o.ID] = status.Facts
		}
	}
	return facts
}
