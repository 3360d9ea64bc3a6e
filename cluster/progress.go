package cluster

import "context"

// Progress is a node's own report about the control plane. If a majority of a leader's voters report its term after
// some moment, no later leader existed at that moment, and its Applied includes every command acknowledged until then.
type Progress struct {
	Term    uint64
	Applied uint64   // 0 unless this node leads in Term
	Voters  []string // nil unless this node leads in Term
}

// Progress returns this node's report. It contacts no other node.
func (c *Cluster) Progress() Progress {
	term := c.raft.CurrentTerm()
	if !c.Leads() || c.led.Load() != term {
		return Progress{Term: term}
	}
	return Progress{Term: term, Applied: c.fsm.at(), Voters: c.Voters()}
}

// Applied returns the index of the last command that this node has applied.
func (c *Cluster) Applied() uint64 { return c.fsm.at() }

// WaitApplied blocks until this node has applied all commands up to index.
func (c *Cluster) WaitApplied(ctx context.Context, index uint64) error { return c.fsm.wait(ctx, index) }

// JoinVersion returns a number that changes whenever a node is admitted.
func (c *Cluster) JoinVersion() uint64 {
	joined, _ := c.Get(kindCluster, "joined")
	return joined.Version
}
