package membership

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/copies"
)

// ReplicaNodes returns the nodes that store replicas of originals and records.
func (m *Members) ReplicaNodes() []copies.Member {
	var out []copies.Member
	all := m.control.Members()
	lost := slices.ContainsFunc(all, wasForceRemoved)
	for _, o := range all {
		if o.State == cluster.Active || o.State == cluster.Draining || o.State == cluster.Leaving {
			out = append(out, copies.Member{ID: o.ID, Name: o.Name, Up: m.isUp(o.ID), Leaving: o.State == cluster.Leaving, Came: !o.Founder && !lost})
		}
	}
	return out
}

// wasForceRemoved reports whether the node o was removed from the cluster without its data being copied first.
// Files that were replicated to that node may then have only one replica left.
func wasForceRemoved(o cluster.Member) bool { return o.State == cluster.Removed && o.GivenUp }

// fileReplicationOf returns the file replication progress that a node last reported, or the zero value if the node
// is unreachable.
func (m *Members) fileReplicationOf(id string) copies.ReplicationStatus {
	if id == m.cfg.Node {
		return m.appliance.Copies.ReplicationStatus()
	}
	h, up := m.peerStatuses.get(id)
	if !up {
		return copies.ReplicationStatus{}
	}
	return h.Extent
}

// addFileReplication fills in the cluster status v with the progress of copying files between nodes. The byte
// counts are those of the node with the most left to copy. A node that is unreachable, or has a different view of
// the membership, is assumed to lack files. Replication is complete only once every node has also recorded that
// all other nodes are complete.
func (m *Members) addFileReplication(v *doc.ClusterView) {
	var activeIDs []string
	for _, x := range v.Members {
		if x.State == doc.MemberActive || x.State == doc.MemberDraining {
			activeIDs = append(activeIDs, x.ID)
		}
	}
	set, all := copies.SetOf(activeIDs), &v.Copies
	all.Whole, all.Due = true, 0
	counted := true
	var unconfirmed []string
	for i := range v.Members {
		x := &v.Members[i]
		if x.State == doc.MemberJoining || x.State == doc.MemberRemoved {
			continue
		}
		e := m.fileReplicationOf(x.ID)
		x.CopiesDue = e.Due
		all.Due += e.Due
		all.Whole = all.Whole && e.Whole && e.Set == set && len(e.Unconfirmed) == 0
		unconfirmed = append(unconfirmed, e.Unconfirmed...)
		counted = counted && (e.Whole || e.Bytes > 0)
		if left, maxLeft := e.Bytes-e.Copied, all.Bytes-all.Copied; left > maxLeft || left == maxLeft && e.Bytes > all.Bytes {
			all.Bytes, all.Copied = e.Bytes, e.Copied
		}
		if o, _ := m.control.Member(x.ID); len(activeIDs) > 1 && m.appliance.Bucket == nil && !m.filesReplicated(o, e) {
			x.Needed = "files are"
		}
	}
	for i := range v.Members {
		if x := &v.Members[i]; len(activeIDs) > 1 && m.appliance.Bucket == nil && slices.Contains(unconfirmed, x.ID) {
			x.Needed = "files are"
		}
	}
	if !all.Whole {
		all.Due = max(1, all.Due)
	}
	if !counted {
		all.Bytes, all.Copied = 0, 0
	}
}

// filesReplicated reports whether every file on node is known to be on another node too. progress is the
// replication progress that the node last reported.
func (m *Members) filesReplicated(node cluster.Member, progress copies.ReplicationStatus) bool {
	return progress.Spare || m.appliance.Copies.Placed(node.ID) && (!node.Founder || progress.Set == "")
}

// maxFileReplicas is the number of replicas of an object, given enough nodes.
const maxFileReplicas = 3

// copiesView returns this node's file replication status.
func (m *Members) copiesView() doc.CopiesView {
	s, e := m.appliance.Copies.Status(), m.appliance.Copies.ReplicationStatus()
	v := doc.CopiesView{
		Kind: "files", Damaged: s.Damaged, Want: min(maxFileReplicas, len(m.ReplicaNodes())), Whole: e.Whole, Due: e.Due, Bytes: e.Bytes, Copied: e.Copied, Checked: s.Checked, Healed: s.Healed, Round: s.Finished,
	}
	if m.appliance.Bucket != nil {
		v.Kind = "s3"
		v.Waiting, v.Away = m.appliance.Bucket()
	}
	return v
}

// drainProgress reports how far the files of node id have been copied to other nodes. fraction runs from 0 to 1.
// While it is below 1, missing describes what is left to copy.
func (m *Members) drainProgress(ctx context.Context, id string) (fraction float64, missing string) {
	d, err := m.appliance.Copies.Drained(ctx, id)
	switch {
	case err != nil:
		return 0, err.Error()
	case d.Safe:
		return 1, ""
	}
	return min(max(d.Done, 0), 0.99), d.Why
}
