package readcheck

import "slices"

// Report is a node's own view of one Raft group.
type Report struct {
	Group string `json:"group,omitempty"`
	Term  uint64 `json:"term,omitempty"`

	// The other fields are set only by a node that considers itself the leader.
	Index  uint64   `json:"index,omitempty"`
	Voters []string `json:"voters,omitempty"`
	Quorum int      `json:"quorum,omitempty"`
}

// Confirmation is the read index of a group, with the nodes whose reports prove it.
type Confirmation struct {
	Index uint64
	Nodes []string // the leader first
}

// Confirm applies Raft's read-index rule to reports, by node ID, which must all have been made after the check started.
// If a quorum is still in a leader's term, no later leader can have acknowledged anything before the check, so the
// leader's index includes every such change. Confirm prefers the node self as a witness, because its report costs no
// request.
func Confirm(reports map[string]Report, self string) (Confirmation, bool) {
	for leader, claim := range reports {
		if !slices.Contains(claim.Voters, leader) || claim.Quorum < 1 {
			continue
		}
		nodes := []string{leader}
		for _, id := range append([]string{self}, claim.Voters...) {
			r, responded := reports[id]
			agrees := responded && r.Group == claim.Group && r.Term == claim.Term
			if agrees && len(nodes) < claim.Quorum && slices.Contains(claim.Voters, id) && !slices.Contains(nodes, id) {
				nodes = append(nodes, id)
			}
		}
		if len(nodes) >= claim.Quorum {
			return Confirmation{Index: claim.Index, Nodes: nodes}, true
		}
	}
	return Confirmation{}, false
}
