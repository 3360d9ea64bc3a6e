package doc

import (
	"strconv"
	"strings"
	"time"
)

// AuditEvent is an action that a user or API key performed or attempted.
type AuditEvent struct {
	At       time.Time `json:"at"`
	By       string    `json:"by"`     // the actor, in the format of Record.By
	Name     string    `json:"name"`   // the actor's display name at the time
	Action   string    `json:"action"` // such as document.review
	Document ID        `json:"document,omitempty"`
	About    string    `json:"about,omitempty"`  // the target, if not a document: a user, a type
	Detail   string    `json:"detail,omitempty"` // what was set, or which documents a search found
	Status   int       `json:"status"`           // HTTP status; 400 or above: refused or failed; 102: started, outcome unknown
	From     string    `json:"from,omitempty"`   // client address
}

// maxAuditedResults is the number of document IDs listed in the audit event of a search.
const maxAuditedResults = 10

// SearchAuditDetail summarises the search results in list for the audit log. The text holds the number of matches, a
// colon and the IDs of the first few documents. It is stored in the Detail field of the search's audit event.
func SearchAuditDetail(list List) string {
	out := strconv.Itoa(list.Matched)
	for i, d := range list.Documents[:min(len(list.Documents), maxAuditedResults)] {
		if i == 0 {
			out += ":"
		}
		out += " " + string(d.ID)
	}
	return out
}

// AuditQuery is a filter for audit events, which are returned newest first.
type AuditQuery struct {
	Name     string // the actor's name; empty for any
	Document ID
	About    string    // matches Deed.About
	Action   string    // an action, or its part before the dot; empty for any
	From, To time.Time // To is exclusive; zero means unbounded
	Limit    int       // maximum number of events
}

// Matches reports whether an audit event passes the filter q.
func (q AuditQuery) Matches(event AuditEvent) bool {
	hasActionPrefix := len(event.Action) > len(q.Action) && event.Action[:len(q.Action)] == q.Action && event.Action[len(q.Action)] == '.'
	return (q.Name == "" || q.Name == event.Name) && (q.Document == "" || q.Document == event.Document || strings.Contains(event.Detail, string(q.Document))) && (q.About == "" || q.About == event.About) && (q.Action == "" || q.Action == event.Action || hasActionPrefix) &&
		!event.At.Before(q.From) && (q.To.IsZero() || event.At.Before(q.To))
}

// AuditLogCheck is the result of verifying the integrity of the audit log.
type AuditLogCheck struct {
	// Members is the number of nodes whose entries were verified.
	Members int `json:"members"`
	Entries int `json:"entries"` // each holds one or more events written together
	// Deeds is the number of audit events that were verified.
	Deeds     int      `json:"deeds"`
	Unchained int      `json:"unchained,omitempty"` // events without a hash link, which cannot be verified
	Problems  []string `json:"problems,omitempty"`  // empty if the audit log is intact
}
