package plan

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Until the log is replicated, only one node holds it. If that node becomes unreachable, the other nodes can
// accept documents but not process them. They wait in case the node is only restarting, and then rebuild the log
// from the files.
const (
	// defaultHolderTimeout is how long the nodes that hold the log may be unreachable.
	defaultHolderTimeout = 3 * time.Minute
	// logElectionTimeout is how long a log may take to elect a leader among reachable nodes. Nine seconds have
	// been measured.
	logElectionTimeout = 30 * time.Second
)

// planLogRecreation adds the step that repairs a lost document log to the cluster's plan. A new log is planned
// when the nodes that hold the old log stay unreachable or are leaving. Once begun, recreation is completed even
// if a node returns. The result is true if no further steps should be planned.
func (m *maker) planLogRecreation() bool {
	var unreachable, excluded []string
	leaving := true // every unreachable node is leaving
	for _, x := range m.f.Members {
		if x.Out {
			excluded = append(excluded, x.ID)
		}
		if !x.Up && x.State != doc.MemberRemoved {
			unreachable = append(unreachable, x.Name)
			leaving = leaving && x.State == doc.MemberLeaving
		}
	}
	if m.f.Unled == 0 && m.f.Replicas > 0 && m.f.Unnoted >= logElectionTimeout {
		return m.say(&Action{Kind: Renew}, unknown, "", "recreating the state of the document log's consumers")
	}
	if m.f.Unled == 0 && m.f.Replicas > 0 && m.f.Unread >= cmp.Or(m.f.ConsumerPatience, logElectionTimeout) {
		return m.say(&Action{Kind: Renew}, unknown, "", "recreating the positions of the document log's consumers")
	}
	if m.f.Unled == 0 {
		if len(excluded) == 0 || m.f.Replicas == 0 {
			return false
		}
		return m.say(&Action{Kind: Readmit, Member: excluded[0]}, unknown, "", "the new document log is ready: readmitting the nodes that were unreachable")
	}
	if len(excluded) > 0 {
		return m.say(&Action{Kind: Renew}, unknown, "", "rebuilding the document log from the files")
	}
	return m.awaitHolders(unreachable, leaving)
}

// awaitHolders adds a step to the cluster's plan that waits for the nodes that hold the document log. Once the
// wait times out, it plans a new log instead. unreachable has the names of the unreachable nodes. allLeaving is
// true if all of them are leaving the cluster, which shortens the wait. The result is true if no further steps
// should be planned.
func (m *maker) awaitHolders(unreachable []string, allLeaving bool) bool {
	timeout := cmp.Or(m.f.HolderPatience, defaultHolderTimeout)
	for _, x := range m.f.Members {
		if x.Up && x.HoldsLog && len(unreachable) == 0 {
			return false // all nodes are up: the log elects a leader or needs a different fix
		}
	}
	if allLeaving {
		timeout = min(timeout, logElectionTimeout)
	}
	names := cmp.Or(strings.Join(unreachable, ", "), "a node that holds it")
	if m.f.Unled < timeout {
		done := float64(m.f.Unled) / float64(timeout)
		m.say(nil, done, "", "the document log is waiting for %s; otherwise it will be rebuilt from the files in about %s", names, approxDuration(timeout-m.f.Unled))
		return true // a leaving node keeps its broker until then
	}
	return m.say(&Action{Kind: Renew}, unknown, "", "rebuilding the document log from the files")
}

// approxDuration formats d in rounded minutes, such as "3 minutes".
func approxDuration(d time.Duration) string {
	if d <= 90*time.Second {
		return "a minute"
	}
	return fmt.Sprintf("%d minutes", int((d + 30*time.Second).Minutes()))
}
