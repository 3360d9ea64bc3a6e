package ui

import "time"

// PageAudit is the name of the audit log page.
const PageAudit = "audit"

// Audit is the data of the audit log page, newest event first.
type Audit struct {
	Frame
	Name, Document, About, Action, From, To string // filters from the request: user, document ID, other target, action, and first and last date
	// options of the action filter
	Kinds []Option
	// user names suggested for the filter
	People []string
	// the audit events
	Deeds []AuditEvent
	More  bool           // there are older events
	Check *AuditLogCheck // nil: no integrity check was requested
}

// AuditLogCheck is the result of verifying the integrity of the whole audit log.
type AuditLogCheck struct {
	// number of events verified
	Deeds    int
	Problems []string // empty if the log is intact
}

// AuditEvent is an audit event: an action that a user performed or attempted.
type AuditEvent struct {
	At time.Time
	// Name is the user who acted.
	Name, Action string
	About        string   // the target, if it is not a document
	Detail       string   // what was set; for a search, the number of documents found
	Found        []string // the first documents found
	ID, Document string   // document ID and name; empty if the target is not a document
	// the request was refused or failed
	Refused    bool
	Unfinished bool // started, and no outcome is recorded
	// network address of the client
	From string
}
