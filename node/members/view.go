package members

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/members/plan"
)

// View gives the cluster as this member sees it. It asks the brokers of the others, and
// does not wait for one that does not answer.
func (m *Members) View(ctx context.Context) (doc.ClusterView, error) {
	status, log := m.control.Status(), m.logCopies(ctx)
	v := doc.ClusterView{
		ID: m.ClusterID(), Self: m.cfg.Node, Leader: status.Leader, Epoch: status.Epoch,
		Level: m.control.Level(), At: time.Now().UTC(), Steps: []doc.ClusterStep{}, Members: []doc.Member{},
		Log: doc.LogView{Replicas: log.replicas, Leader: log.leader, LastSeq: log.last, Works: m.has.Ready.Works(PartLog), Away: log.unled.Seconds()},
	}
	votes := m.votes()
	stay := 0
	for _, o := range m.control.Members() {
		x := m.memberView(o, log)
		x.Role = role(o.ID, status.Leader, votes[o.ID])
		v.Members = append(v.Members, x)
		if x.State == doc.MemberActive || x.State == doc.MemberDraining {
			stay++
		}
		if x.State != doc.MemberRemoved {
			if v.LevelUp == 0 || o.Levels[1] < v.LevelUp {
				v.LevelUp = o.Levels[1]
			}
		}
	}
	slices.SortFunc(v.Members, func(a, b doc.Member) int { return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.ID, b.ID)) })
	v.Workers = m.workers()
	m.addCopies(&v.Copies)
	m.addExtents(&v)
	v.Log.Want = plan.WantReplicas(stay)
	v.Goal, v.Steps = m.goal(status.Leader)
	m.markNeeded(v, log)
	now := time.Now()
	files := m.spreading.Rest(now, int(v.Copies.Bytes-v.Copies.Copied))
	v.Steps = append(slices.Clip(v.Steps), plan.Files(v, files)...) // the others go on using what they said
	v.Advice = plan.Advice(v, max(files, m.copying.Rest(now, log.lacking(v.Log.Want))))
	v.Alarms = plan.Alarms(v)
	return v, nil
}

// workers gives the machines that only read, whichever members they ask.
func (m *Members) workers() []doc.WorkerMachine {
	all := m.has.Workers()
	for _, o := range m.others() {
		if h, up := m.known.of(o.ID); up {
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

// addCopies says how the copies of all members are.
func (m *Members) addCopies(v *doc.CopiesView) {
	*v = m.copiesView()
	for _, o := range m.others() {
		if h, up := m.known.of(o.ID); up {
			v.Checked += h.Copies.Checked
			v.Healed += h.Copies.Healed
			v.Damaged += h.Copies.Damaged
			v.Waiting += h.Copies.Waiting
		}
	}
}

// markNeeded says of which members the document log is still being copied.
func (m *Members) markNeeded(v doc.ClusterView, log logCopies) {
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

func role(id, leader string, vote plan.Vote) string {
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

// goal gives what the leading member is doing.
func (m *Members) goal(leader string) (string, []doc.ClusterStep) {
	goal, steps := m.reconciler.View()
	if leader != m.cfg.Node {
		h, _ := m.known.of(leader)
		goal, steps = h.Goal, h.Steps
	}
	if steps == nil {
		steps = []doc.ClusterStep{}
	}
	return goal, steps
}

func (m *Members) memberView(o cluster.Member, log logCopies) doc.Member {
	x := doc.Member{
		ID: o.ID, Name: o.Name, State: doc.MemberState(o.State), Since: o.Since, URL: o.API, Peer: o.Peer,
		Version: o.Version, Levels: o.Levels, Workers: o.Workers, Missing: []string{},
		Skills: slices.DeleteFunc(slices.Clone(o.Skills), func(s string) bool { return s == skillRenew || s == skillSight }),
	}
	h, up := m.known.of(o.ID)
	if o.ID == m.cfg.Node {
		h, up = heard{vitals: m.vitals(), at: time.Now()}, true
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

// alarmPeriod is how often a member looks for what an admin should know.
const alarmPeriod = 5 * time.Second

func (m *Members) lookForAlarms(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, alarmPeriod)
	defer cancel()
	v, err := m.View(ctx)
	if err != nil {
		return
	}
	if len(v.Members) < 2 {
		v.Alarms = nil // a node on its own has its own status page
	}
	m.alarms.Store(&v.Alarms)
}

// Alarms are those that this member knows of.
func (m *Members) Alarms() []doc.Alarm {
	if a := m.alarms.Load(); a != nil {
		return *a
	}
	return nil
}

// Position is how far this member knows the log and the shared state.
func (m *Members) Position() doc.Position {
	return doc.Position{Log: m.has.Log.Applied(), Control: m.control.Status().Applied}
}

// Reach returns when this member is at least at p, or as far as there is anything.
func (m *Members) Reach(ctx context.Context, p doc.Position) error {
	if p.Control > m.control.Status().Applied {
		if err := m.control.Barrier(ctx); err != nil {
			return Coded("catch up with the settings", err)
		}
	}
	return m.has.Log.Reach(ctx, p.Log)
}
