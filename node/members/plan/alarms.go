package plan

import (
	"fmt"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Bounds of what is well.
const (
	diskFull  = 0.85 // share of the disk in use
	clockOff  = 5.0  // seconds
	certSoon  = 14 * 24 * time.Hour
	logBehind = 1000 // messages, of a member that is up
)

// Severities of an alarm.
const (
	warn     = "warn"
	critical = "critical"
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

// Alarms returns the problems in the cluster status v that an administrator should act on, such as a lost quorum
// or a nearly full disk. Critical alarms come before warnings.
func Alarms(v doc.ClusterView) []doc.Alarm {
	var bad, worth []doc.Alarm
	add := func(severity, code, member, text string, args ...any) {
		a := doc.Alarm{Severity: severity, Code: code, Member: member, Text: fmt.Sprintf(text, args...)}
		if severity == critical {
			bad = append(bad, a)
		} else {
			worth = append(worth, a)
		}
	}
	stay, up := 0, 0
	for _, m := range v.Members {
		if counts(m.State) || m.Role == "leader" || m.Role == "voter" {
			stay++
			if m.Up {
				up++
			}
		}
		if m.State != doc.MemberRemoved {
			memberAlarms(m, v, add)
		}
	}
	switch {
	case v.Leader == "" && up*2 > stay:
		add(warn, "no_leader", "", "The nodes are electing a leader. If this takes more than a minute, check that they can reach each other on their cluster ports.")
	case v.Leader == "" || up*2 <= stay:
		add(critical, "no_quorum", "", "%d of %s are reachable: settings cannot be changed and results are delayed. Start the others. Only if they are permanently lost, stop recto on the node with the newest documents and run recto recover there.", up, count(stay, "node"))
	case stay >= 3 && (up-1)*2 <= stay:
		add(critical, "no_margin", "", "%d of %s are reachable: one more failure stops the cluster. Start the missing one, or replace it.", up, count(stay, "node"))
	}
	if v.Leader != "" && up*2 > stay && up < stay && v.Log.Away > logElectionTimeout.Seconds() {
		add(critical, "no_log", "", "The reachable nodes do not have the document log. Documents are accepted and wait to be processed. Start the missing nodes; if they remain unreachable, the log is rebuilt from the files in a few minutes.")
	}
	if stay >= 3 && v.Log.Replicas > 0 && v.Log.Replicas < v.Log.Want {
		add(warn, "copies", "", "The document log has %d of %s.", v.Log.Replicas, copies(v.Log.Want))
	}
	if v.Copies.Damaged > 0 {
		add(critical, "damaged", "", "%d originals or records are damaged and no good copy was found: restore them from a backup, or upload the files again.", v.Copies.Damaged)
	}
	if v.Copies.Away != "" {
		add(warn, "bucket", "", "The bucket cannot be used (%s): %d objects are held on the nodes' disks until it is available.", v.Copies.Away, v.Copies.Waiting)
	}
	return append(append([]doc.Alarm{}, bad...), worth...)
}

// memberAlarms checks the node m for problems, such as being unreachable, a nearly full disk or a wrong clock. v
// is the status of the whole cluster. It calls add once for each problem, with the node's ID as member and a
// printf-style message as text and args.
func memberAlarms(m doc.Node, v doc.ClusterView, add func(severity, code, member, text string, args ...any)) {
	if !m.Up {
		switch {
		case m.State == doc.MemberJoining:
		case v.Leader == "": // nobody can remove it
			add(warn, "member_down", m.ID, "%s has been unreachable since %s: start it. It can be replaced once a majority of the nodes is reachable.", m.Name, m.SeenAt.UTC().Format("2006-01-02 15:04 UTC"))
		default:
			add(warn, "member_down", m.ID, "%s has been unreachable since %s: start it; if it is permanently lost, add a new node and remove this one.", m.Name, m.SeenAt.UTC().Format("2006-01-02 15:04 UTC"))
		}
		return
	}
	if all := m.DiskUsed + m.DiskFree; all > 0 && float64(m.DiskUsed) > diskFull*float64(all) {
		add(warn, "disk", m.ID, "The disk of %s is %.0f %% full: free some space, or install a larger disk.", m.Name, 100*float64(m.DiskUsed)/float64(all))
	}
	if m.ClockSkew > clockOff || m.ClockSkew < -clockOff {
		add(warn, "clock", m.ID, "The clock of %s is off by %.0f seconds: synchronise the nodes with the same time server (NTP).", m.Name, m.ClockSkew)
	}
	if !m.CertUntil.IsZero() && m.CertUntil.Sub(v.At) < certSoon {
		add(warn, "certificate", m.ID, "The certificate of %s expires on %s and should have been renewed automatically: check the node's log, or restart it.", m.Name, m.CertUntil.UTC().Format("2006-01-02"))
	}
	if m.LogCopy && m.LogBehind > logBehind {
		add(warn, "replica_behind", m.ID, "The replica of the document log on %s is %d messages behind.", m.Name, m.LogBehind)
	}
	if m.Levels[1] < v.Level || m.Levels[0] > v.Level {
		add(critical, "version", m.ID, "%s runs version %s, which is incompatible with this cluster: install the version that the other nodes run.", m.Name, m.Version)
	}
	if len(m.Missing) > 0 {
		add(warn, "not_ready", m.ID, "%s is not ready: %s", m.Name, m.Missing[0])
	}
}
