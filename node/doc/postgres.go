package doc

import (
	"fmt"
	"time"
)

// CopyState is the state of the replication of documents to Postgres.
type CopyState string

// The replication states.
const (
	CopyWorks CopyState = "ok"   // up to date or catching up
	CopyAway  CopyState = "away" // cannot be written now; catches up later without loss
)

// Postgres is the status of the replication of documents to your organisation's Postgres database.
type Postgres struct {
	// On is true if replication to Postgres is configured.
	On       bool       `json:"on"`
	Place    string     `json:"place,omitempty"` // user, host and name of the database
	State    CopyState  `json:"state,omitempty"`
	Detail   string     `json:"detail,omitempty"`    // the error and its remedy
	Behind   int64      `json:"behind"`              // revisions not yet copied; -1 if unknown
	Oldest   *time.Time `json:"oldest,omitempty"`    // time of the oldest revision not yet copied
	CopiedAt *time.Time `json:"copied_at,omitempty"` // time of the last write
	Refused  int        `json:"refused,omitempty"`   // documents that the database rejects

	Reconciled *ReconcileResult `json:"reconciled,omitempty"` // this node's last reconciliation, without List
}

// ReconcileSetting holds the options for reconciling the Postgres copy with Recto's documents.
type ReconcileSetting struct {
	Check bool `json:"check,omitempty"` // report differences without repairing them
	Prune bool `json:"prune,omitempty"` // remove documents that only the copy has
}

// ReconcileResult is the result of comparing the Postgres copy with Recto's documents, value by value.
type ReconcileResult struct {
	ReconcileSetting
	At        time.Time    `json:"at"` // start time
	TookMS    int64        `json:"took_ms"`
	Running   bool         `json:"running,omitempty"`
	Documents int          `json:"documents"` // documents compared
	Different int          `json:"different"`
	Repaired  int          `json:"repaired"`
	Error     string       `json:"error,omitempty"` // why it ended early
	List      []Difference `json:"list,omitempty"`  // what differed; at most MostDifferences
}

// MostDifferences is the maximum length of Reconciled.List. The counts include all differences.
const MostDifferences = 10000

// Difference describes a document whose Postgres copy differed from Recto's record.
type Difference struct {
	Document ID             `json:"document"`
	Why      DifferenceKind `json:"why"`
	Tables   []string       `json:"tables,omitempty"` // in which rows differed
	Repaired bool           `json:"repaired,omitempty"`
	Error    string         `json:"error,omitempty"` // why it could not be repaired
}

// DifferenceKind is the way in which a document's Postgres copy differed.
type DifferenceKind string

// The kinds of difference.
const (
	CopyMissing DifferenceKind = "missing" // not in the database
	CopyOlder   DifferenceKind = "older"   // the database had an earlier revision
	CopyNewer   DifferenceKind = "newer"   // the database had a later revision: Recto's log was restored
	CopyChanged DifferenceKind = "changed" // same revision, but values edited in the database
	CopyUnknown DifferenceKind = "unknown" // Recto has no such document
)

// IsInSync reports whether the reconciliation finished without error and repaired all differences, if there were any.
func (r ReconcileResult) IsInSync() bool {
	return r.Error == "" && !r.Running && r.Different == r.Repaired
}

// PostgresSetting configures the database that documents are copied to.
type PostgresSetting struct {
	DSN    string `json:"dsn,omitempty"`    // postgres://user:password@host:5432/database
	Anyway bool   `json:"anyway,omitempty"` // save even if the database is unusable now
}

// String summarises the replication lag and any errors.
func (p Postgres) String() string {
	out := "up to date"
	switch {
	case !p.On:
		return "not set"
	case p.Behind < 0:
		out = "replication lag unknown"
	case p.Behind > 0:
		out = fmt.Sprintf("%d revisions behind", p.Behind)
		if p.Behind == 1 {
			out = "1 revision behind"
		}
		if p.Oldest != nil {
			out += fmt.Sprintf(", the oldest for %s", formatAge(time.Since(*p.Oldest)))
		}
	}
	if p.Refused > 0 {
		out += fmt.Sprintf("; rejected and being retried: %d", p.Refused)
	}
	if p.Detail != "" {
		out += "; " + p.Detail
	}
	return out
}

// formatAge formats a duration in whole days, hours, minutes or seconds.
func formatAge(d time.Duration) string {
	switch {
	case d >= 48*time.Hour:
		return fmt.Sprintf("%d days", d/(24*time.Hour))
	case d >= 2*time.Hour:
		return fmt.Sprintf("%d hours", d/time.Hour)
	case d >= 2*time.Minute:
		return fmt.Sprintf("%d minutes", d/time.Minute)
	}
	return fmt.Sprintf("%d seconds", max(d, 0)/time.Second)
}
