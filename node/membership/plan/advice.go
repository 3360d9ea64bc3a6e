package plan

import (
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Advice returns a sentence or two that tell an administrator how many node failures the cluster can survive now,
// such as "One more node may fail. Unreachable: node2." remaining is the estimated time until replication
// finishes, or 0 if unknown.
func Advice(v doc.ClusterView, remaining time.Duration) string {
	n, away, needed := 0, []string{}, false
	for _, m := range v.Members {
		if counts(m.State) {
			n++
			needed = needed || m.Up && m.Needed != ""
			if !m.Up {
				away = append(away, m.Name)
			}
		}
	}
	if n > 1 && len(away) == 0 {
		if text := replicationWarning(v.Members, remaining); text != "" {
			return text
		}
	}
	switch {
	case n > 1 && len(away) > (n-1)/2:
		return "Too few nodes are up: see the alarms."
	case n > 1 && len(away) > 0 && (len(away) == (n-1)/2 || needed):
		return fmt.Sprintf("No other node may fail. Unreachable: %s.", strings.Join(away, ", "))
	case len(away) > 0:
		return fmt.Sprintf("One more node may fail. Unreachable: %s.", strings.Join(away, ", "))
	case n <= 1:
		return "One node: documents survive a restart and a crash, but not the loss of this node's disk. Add two more nodes and any one of them may fail."
	case n == 2:
		return "Two nodes: every document is on two disks, but neither node accepts documents without the other. Add a third and any one of them may fail."
	case v.Log.Replicas < v.Log.Want:
		return "No node may fail until the document log is fully replicated."
	case n == 4:
		return "Four nodes: any one may fail, as with three. A fifth would let any two fail."
	case n < 5:
		return "Three nodes: any one of them may fail without downtime or data loss."
	case !v.Copies.Whole:
		return fmt.Sprintf("%d nodes: any one of them may fail, and any two once all files are replicated.", n)
	}
	return fmt.Sprintf("%d nodes: any two of them may fail, one after the other, without data loss.", n)
}

// replicationWarning returns a sentence that names the nodes that must not fail yet because their data is still
// being copied to other nodes. It returns "" if there are no such nodes. remaining is the estimated time until
// copying finishes, or 0 if unknown.
func replicationWarning(nodes []doc.Node, remaining time.Duration) string {
	var names []string
	what := ""
	for _, m := range nodes {
		if m.Needed != "" {
			names, what = append(names, m.Name), m.Needed
		}
	}
	if len(names) == 0 {
		return ""
	}
	text := fmt.Sprintf("%s must not fail yet: %s still being copied to the other nodes.", strings.Join(names, " and "), what)
	if remaining > 0 {
		text += " That takes about " + approxDuration(remaining) + " more."
	}
	return text
}
