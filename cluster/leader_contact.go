package cluster

import (
	"math"
	"time"
)

// TimeSinceLeaderContact returns how long ago this node last had contact with the leader; decisions made since
// then may be unknown here. It returns the maximum duration if there has been no contact, and 0 on the leader,
// which the other nodes confirm several times a second.
func (c *Cluster) TimeSinceLeaderContact() time.Duration {
	if c.Leads() {
		return 0
	}
	lastContact := c.raft.LastContact()
	if lastContact.IsZero() {
		return math.MaxInt64
	}
	return time.Since(lastContact)
}
