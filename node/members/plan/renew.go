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

// planLogRecreation plans a new log when the nodes that hold the old log stay unreachable or are leaving. Once
// begun, recreation is completed even if a node returns. It reports whether the plan ends with this step.
func (m *maker) planLogRecreation() bool {
	var away, out []string
	leaving := true // every unreachable node is leaving
	for _, x := range m.f.Members {
		if x.Out {
			out = append(out, x.ID)
		}
		if !x.Up && x.State != doc.MemberRemoved {
			away = append(away, x.Name)
			leaving = leaving && x.State == doc.MemberLeaving
		}
	}
	if m.f.Unled == 0 && m.f.Replicas > 0 && m.f.Unnoted >= logElectionTimeout {
		return m.say(&Action{Kind: Renew}, unknown, "", "the notes of the document log's readers are made anew")
	}
	if m.f.Unled == 0 && m.f.Replicas > 0 && m.f.Unread >= logElectionTimeout {
		return m.say(&Action{Kind: Renew}, unknown, "", "the positions of the document log's readers are made anew")
	}
	if m.f.Unled == 0 {
		if len(out) == 0 || m.f.Replicas == 0 {
			return false
		}
		return m.say(&Action{Kind: Readmit, Member: out[0]}, unknown, "", "the new document log is there: members that were away may use it")
	}
	if len(out) > 0 {
		return m.say(&Action{Kind: Renew}, unknown, "", "the document log is made anew from the files")
	}
	return m.awaitHolders(away, leaving)
}

// awaitHolders plans a wait for the unreachable nodes that hold the log, and plans a new log once the wait times
// out. It reports whether the plan ends with this step.
func (m *maker) awaitHolders(away []string, leaving bool) bool {
	patience := cmp.Or(m.f.HolderPatience, defaultHolderTimeout)
	for _, x := range m.f.Members {
		if x.Up && x.HoldsLog && len(away) == 0 {
			return false // all nodes are up: the log elects a leader or needs a different fix
		}
	}
	if leaving {
		patience = min(patience, logElectionTimeout)
	}
	names := cmp.Or(strings.Join(away, ", "), "a member that has it")
	if old := m.outdatedNode(); old != "" {
		m.say(nil, unknown, old+" has a version that cannot go on with a new one", "the document log waits for %s", names)
		return false
	}
	if m.f.Unled < patience {
		done := float64(m.f.Unled) / float64(patience)
		m.say(nil, done, "", "the document log waits for %s; without it, a new one is made from the files in %s", names, approxDuration(patience-m.f.Unled))
		return true // a leaving node keeps its broker until then
	}
	return m.say(&Action{Kind: Renew}, unknown, "", "the document log is made anew from the files")
}

// outdatedNode returns the name of a node whose version cannot continue with a recreated log, or "".
func (m *maker) outdatedNode() string {
	for _, x := range m.f.Members {
		if !x.Renews && x.State != doc.MemberRemoved {
			return x.Name
		}
	}
	return ""
}

// approxDuration formats d in rounded minutes, such as "about 3 minutes".
func approxDuration(d time.Duration) string {
	if d <= 90*time.Second {
		return "about a minute"
	}
	return fmt.Sprintf("about %d minutes", int((d + 30*time.Second).Minutes()))
}
