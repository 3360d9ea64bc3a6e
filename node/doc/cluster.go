package doc

import (
	"fmt"
	"strconv"
	"time"
)

// ClusterView is the cluster as one member sees it: who belongs to it, what is
// being done to bring it to its goal, and what an admin should know.
type ClusterView struct {
	ID      string        `json:"id"`
	Self    string        `json:"self"`   // node ID of the member that answers
	Leader  string        `json:"leader"` // of the control plane, node ID; empty: none known
	Epoch   uint64        `json:"epoch"`
	Level   int           `json:"level"`    // of features in use: what every member can read
	LevelUp int           `json:"level_up"` // level that all members could use; above Level: an upgrade waits to be finalised
	Members []Node        `json:"members"`  // by name
	Log     LogView       `json:"log"`      // the document log
	Copies  CopiesView    `json:"copies"`   // originals and records
	Goal    string        `json:"goal"`     // what the reconciler wants, in a sentence
	Steps   []ClusterStep `json:"steps"`    // what it is doing, or what keeps it from it; empty: goal reached
	Advice  string        `json:"advice"`   // what this number of members protects, in a sentence
	Alarms  []Alarm       `json:"alarms"`
	At      time.Time     `json:"at"`
	// Workers are machines that only read documents, and have no part in the cluster.
	Workers []WorkerMachine `json:"workers,omitempty"`
}

// WorkerMachine is a machine that only reads documents.
type WorkerMachine struct {
	Name    string `json:"name"`
	Version string `json:"version"`
	Slots   int    `json:"slots"` // documents that it reads at once
	Busy    int    `json:"busy"`  // of these, working
	// MissingPackages lists, separated by spaces, the Debian packages that the worker lacks for the configured languages.
	MissingPackages string `json:"missing_packages,omitempty"`
}

// Unsettled says what is not as it should be yet; empty: all members are there and
// ready, nobody comes or goes, and everything has its copies.
func (v ClusterView) Unsettled() string {
	switch {
	case v.Leader == "":
		return "the nodes are electing a leader"
	case len(v.Steps) > 0:
		return v.Steps[0].Text
	}
	for _, m := range v.Members {
		if why := m.unsettled(); why != "" {
			return m.Name + " " + why
		}
	}
	switch {
	case !v.Log.Works:
		return "the document log cannot be written"
	case v.Log.Replicas < v.Log.Want:
		return fmt.Sprintf("the document log has %d of %d replicas", v.Log.Replicas, v.Log.Want)
	case !v.Copies.Whole:
		return v.Copies.Progress()
	}
	return ""
}

// Active counts the members that have joined and stay.
func (v ClusterView) Active() int {
	n := 0
	for _, m := range v.Members {
		if m.State == MemberActive || m.State == MemberDraining {
			n++
		}
	}
	return n
}

func (m Node) unsettled() string {
	switch {
	case m.State == MemberRemoved:
		return ""
	case m.State == MemberJoining:
		return "joins"
	case m.State == MemberLeaving:
		return "leaves"
	case !m.Up:
		return "is unreachable: start it, or remove it"
	case !m.Ready:
		return "is not ready yet"
	case m.Behind != "":
		return "is catching up: " + m.Behind
	}
	return ""
}

// NodeState is the stage of a node between joining and leaving the cluster.
type NodeState string

// The states of a member. joining → active is the reconciler's, active → draining
// and back an admin's, → leaving an admin's, leaving → removed the reconciler's.
const (
	MemberJoining  NodeState = "joining"
	MemberActive   NodeState = "active"
	MemberDraining NodeState = "draining" // takes no new work, keeps its vote and its copies
	MemberLeaving  NodeState = "leaving"  // its copies and votes are being moved to others
	MemberRemoved  NodeState = "removed"  // kept out
)

// MemberStates lists all states, in the order in which a member goes through them.
var MemberStates = []NodeState{MemberJoining, MemberActive, MemberDraining, MemberLeaving, MemberRemoved}

// Node is one node of a cluster.
type Node struct {
	ID        string    `json:"id"`
	Name      string    `json:"name"` // as people call the machine
	State     NodeState `json:"state"`
	Role      string    `json:"role"` // leader, voter, standby
	Up        bool      `json:"up"`   // answered a moment ago
	Since     time.Time `json:"since"`
	SeenAt    time.Time `json:"seen_at"` // last answer
	URL       string    `json:"url"`     // of its API and UI
	Peer      string    `json:"peer"`    // host:port for other members
	Version   string    `json:"version"`
	Levels    [2]int    `json:"levels"` // lowest and highest feature level it can use
	Ready     bool      `json:"ready"`
	Missing   []string  `json:"missing"` // parts that do not work, with why
	Behind    string    `json:"behind"`  // in what its broker's copies are behind; empty: in nothing. Stop no other member meanwhile.
	Skills    []string  `json:"skills"`  // what it can do: "ocr", "gpu"
	Workers   int       `json:"workers"` // documents it reads at once
	Busy      int       `json:"busy"`    // of these, working
	DiskUsed  int64     `json:"disk_used"`
	DiskFree  int64     `json:"disk_free"`  // bytes
	ClockSkew float64   `json:"clock_skew"` // seconds, against the member that answers
	CertUntil time.Time `json:"cert_until"` // end of its certificate
	LogCopy   bool      `json:"log_copy"`   // it holds a replica of the log
	LogSeq    uint64    `json:"log_seq"`    // last message its replica holds
	LogBehind uint64    `json:"log_behind"` // messages behind the leader of the log
	IndexSeq  uint64    `json:"index_seq"`  // how far its index is
	CopiesDue int       `json:"copies_due"` // objects it still has to fetch or send
	Needed    string    `json:"needed"`     // what is still being copied from it to others, in words; empty: nothing. It must not fail meanwhile.
	Note      string    `json:"note,omitempty"`
}

// LogView is how the document log is kept.
type LogView struct {
	Replicas int    `json:"replicas"` // that it has
	Want     int    `json:"want"`     // that it should have
	Leader   string `json:"leader"`   // node ID
	LastSeq  uint64 `json:"last_seq"`
	Works    bool   `json:"works"` // a probe was written a moment ago
	// Away is for how many seconds no member that answers has been able to lead it.
	Away float64 `json:"away"`
}

// CopiesView is how originals and records are kept.
type CopiesView struct {
	Kind    string    `json:"kind"`    // files or s3
	Want    int       `json:"want"`    // copies of each object
	Whole   bool      `json:"whole"`   // every object has all its copies on the members of today; false as long as that is not known
	Due     int       `json:"due"`     // objects that lack copies or were not compared yet; above 0 unless whole
	Bytes   int64     `json:"bytes"`   // of all objects, on the member that has most left to copy; 0: not counted yet
	Copied  int64     `json:"copied"`  // of these, bytes of objects that have all their copies
	Checked int64     `json:"checked"` // objects whose bytes were compared with their hash since start
	Healed  int64     `json:"healed"`  // of these, damaged and replaced
	Round   time.Time `json:"round"`   // when all objects were last looked at
	Damaged int64     `json:"damaged"` // objects put aside because no good copy was found
	Waiting int       `json:"waiting"` // objects that wait on disks for the bucket
	Away    string    `json:"away"`    // why the bucket cannot be used; empty: it can, or there is none
}

// Progress says how far the copies are that are not whole.
func (v CopiesView) Progress() string {
	switch {
	case v.Copied < v.Bytes:
		return fmt.Sprintf("files are being copied to the other nodes: %s", share(v.Copied, v.Bytes))
	case v.Due > 1 && v.Bytes > 0:
		return fmt.Sprintf("files are being copied to the other nodes: %d to go", v.Due)
	}
	return "files are being compared with those on the other nodes"
}

// share says how many of all bytes, in a unit that suits them.
func share(part, all int64) string {
	unit, names := int64(1000), []string{"kB", "MB", "GB", "TB"}
	for len(names) > 1 && all >= 1000*unit {
		unit, names = 1000*unit, names[1:]
	}
	places := 0
	if all < 10*unit {
		places = 1
	}
	in := func(n int64) string { return strconv.FormatFloat(float64(n)/float64(unit), 'f', places, 64) }
	return in(part) + " of " + in(all) + " " + names[0]
}

// ClusterStep is one thing that the reconciler is doing.
type ClusterStep struct {
	Text  string  `json:"text"`            // what, with the member's name
	Done  float64 `json:"done"`            // 0..1; -1: not known
	Error string  `json:"error,omitempty"` // why it does not get on
}

// Alarm is what an admin should do something about.
type Alarm struct {
	Severity string `json:"severity"` // warn or critical
	Code     string `json:"code"`     // no_margin, no_quorum, replica_behind, replica_bad, disk, clock, certificate, member_down, version, copies
	Member   string `json:"member,omitempty"`
	Text     string `json:"text"` // what it means and what to do
}

// JoinToken is what a new machine shows to be let in. It is shown once.
type JoinToken struct {
	Token   string    `json:"token"`
	Expires time.Time `json:"expires"`
	Command string    `json:"command"`        // to run on the new machine
	Note    string    `json:"note,omitempty"` // what keeps other machines from using it
}

// Position is how far a node has applied the document log and the shared state.
type Position struct {
	Log, Control uint64
}
