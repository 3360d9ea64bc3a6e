// Package health defines the health checks of a Recto cluster. The web interface, the commands, alerts and metrics
// all present the same Report, so they cannot disagree.
//
// Facts are collected in the background. Getting a report never waits for a disk, another node or a quorum.
package health

import (
	"cmp"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Check is the name of a health check. Scripts and alert rules use the names, so they never change.
type Check string

// The checks.
const (
	Nodes        Check = "nodes"        // every node is reachable and ready, with a correct clock and version
	Quorum       Check = "quorum"       // a majority of the nodes is reachable, with one to spare
	Copies       Check = "copies"       // files and the document log have all their copies
	Integrity    Check = "integrity"    // all nodes use one store, and no stored file is missing or damaged
	Disk         Check = "disk"         // every node has free disk space
	Certificates Check = "certificates" // no certificate has expired or is about to
	Backups      Check = "backups"      // documents have a backup, and scheduled backups succeed and are recent
	Connections  Check = "connections"  // connections to external systems work
	AuditLog     Check = "audit_log"    // every node can write the audit log
	Queue        Check = "queue"        // queued documents are being processed, and no review is overdue
	Languages    Check = "languages"    // every node and remote worker can read the configured languages
)

// Checks lists all checks, in the order in which they are shown.
var Checks = []Check{Nodes, Quorum, Copies, Integrity, Disk, Certificates, Backups, Connections, AuditLog, Queue, Languages}

// Status is the result of a check, or the severity of a problem.
type Status string

// The statuses.
const (
	OK       Status = "ok"
	Warning  Status = "warning"  // an administrator should act soon
	Critical Status = "critical" // work has stopped or data is at risk
	Unknown  Status = "unknown"  // the check has no recent facts
)

// Code returns the status as an exit code of a monitoring plug-in: 0 for OK, 1 for Warning, 2 for Critical and 3
// otherwise.
func (s Status) Code() int {
	if code := slices.Index([]Status{OK, Warning, Critical}, s); code >= 0 {
		return code
	}
	return 3
}

// rank orders statuses from best to worst. A known problem is worse than a missing result.
func (s Status) rank() int { return slices.Index([]Status{OK, Unknown, Warning, Critical}, s) }

// worse returns the worse of two statuses.
func worse(a, b Status) Status {
	if b.rank() > a.rank() {
		return b
	}
	return a
}

// Problem is a fault that a check found.
type Problem struct {
	ID       string    `json:"id"` // unique, and stable for as long as the problem lasts
	Check    Check     `json:"check"`
	Code     string    `json:"code"`           // the cause, for programs, such as member_down
	Severity Status    `json:"severity"`       // Warning or Critical
	Node     string    `json:"node,omitempty"` // name of the node concerned, if any
	NodeID   string    `json:"node_id,omitempty"`
	Message  string    `json:"message"` // cause and remedy, in English
	Since    time.Time `json:"since,omitzero"`
	// Connection is the failing connection, if the problem concerns one.
	Connection *doc.Connection `json:"connection,omitempty"`

	grace time.Duration // how long the condition must last before it is reported
}

// Result is the status of one check.
type Result struct {
	Name   Check  `json:"name"`
	Status Status `json:"status"`
	// NotSetUp means that no backup is scheduled, and that no document needs one. Status is then OK.
	NotSetUp bool `json:"not_set_up,omitempty"`
}

// Report is the health of the cluster as one node sees it.
type Report struct {
	Status    Status    `json:"status"`              // the worst status of any check
	CheckedAt time.Time `json:"checked_at,omitzero"` // when the facts about the nodes were collected
	Checks    []Result  `json:"checks"`              // in the order of Checks
	Problems  []Problem `json:"problems"`            // critical problems first
	Notes     []string  `json:"notes,omitempty"`     // facts that need no action and affect no status

	Encryption []Encryption `json:"encryption,omitempty"`
}

// maxFactAge is the age beyond which facts no longer show that a check passes.
const maxFactAge = time.Minute

// NewReport returns the report on problems that were found at checkedAt. If that was too long before now, checks
// without a problem are Unknown.
func NewReport(problems []Problem, checkedAt, now time.Time) Report {
	r := Report{Status: OK, CheckedAt: checkedAt.UTC(), Problems: append([]Problem{}, problems...)}
	slices.SortStableFunc(r.Problems, func(a, b Problem) int {
		return cmp.Or(b.Severity.rank()-a.Severity.rank(), slices.Index(Checks, a.Check)-slices.Index(Checks, b.Check))
	})
	for _, check := range Checks {
		status := OK
		if now.Sub(checkedAt) > maxFactAge {
			status = Unknown
		}
		for _, p := range problems {
			if p.Check == check {
				status = worse(status, p.Severity)
			}
		}
		r.Checks, r.Status = append(r.Checks, Result{Name: check, Status: status}), worse(r.Status, status)
	}
	return r
}

// ProblemsOf returns the problems that the given check found.
func (r Report) ProblemsOf(check Check) []Problem {
	return slices.DeleteFunc(slices.Clone(r.Problems), func(p Problem) bool { return p.Check != check })
}

// Alarms returns the problems that concern no connection, in the form that the cluster status uses.
func (r Report) Alarms() []doc.Alarm {
	alarms := []doc.Alarm{}
	for _, p := range r.Problems {
		if p.Connection != nil {
			continue
		}
		severity := "warn"
		if p.Severity == Critical {
			severity = "critical"
		}
		alarms = append(alarms, doc.Alarm{Severity: severity, Code: p.Code, Member: p.NodeID, Text: p.Message})
	}
	return alarms
}
