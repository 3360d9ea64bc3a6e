package ui

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// PageAudit is the name of the audit log page.
const PageAudit = "audit"

// Audit is the data of the audit log page, newest event first.
type Audit struct {
	Frame
	Name, Document, About, Action, From, To string // filters from the request: user, document ID, other target, action, and first and last date
	Zone                                    string // time zone of From and To; empty: UTC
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
	// Refused reports that the request was not allowed or not valid, and Failed that the node could not serve it.
	Refused, Failed bool
	Unfinished      bool // started, and no outcome is recorded
	// network address of the client
	From string
}

// auditDetail returns an audit event's detail in words, such as "Reviewer" for the role "reviewer". Details of an
// unknown form are returned unchanged.
func (m messages) auditDetail(event AuditEvent) string {
	group, _, _ := strings.Cut(event.Action, ".")
	switch group {
	case "user", "key":
		parts := strings.Split(event.Detail, "; ")
		for i, part := range parts {
			parts[i] = cmp.Or(m.first("people.is_"+part, "people.demand_"+part, "audit.detail_"+part), part)
			if name, ok := strings.CutPrefix(part, "display_name="); ok {
				parts[i] = m["names.full"] + m["waiting.colon"] + name
			}
		}
		return strings.Join(parts, "; ")
	case "export":
		fileName, _, _ := strings.Cut(event.Detail, " sha256:")
		return fileName
	case "keeping":
		rules := strings.Fields(event.Detail)
		for i, rule := range rules {
			rules[i] = m.retentionRuleText(rule)
		}
		return strings.Join(rules, " · ")
	}
	if threshold, ok := strings.CutPrefix(event.Detail, "two_people_from="); ok {
		byType := strings.Split(threshold, "; ") // in the order of the types in the event's subject
		for i, limits := range byType {
			byType[i] = m.approvalLimits(limits)
		}
		return fmt.Sprintf(m["audit.detail_approval"], strings.Join(byType, "; "))
	}
	if area, ok := strings.CutPrefix(event.Detail, "area="); ok {
		return fmt.Sprintf(m["audit.detail_area"], area)
	}
	if mode, ok := strings.CutPrefix(event.Detail, "review="); ok {
		return cmp.Or(m["review_mode."+mode], mode)
	}
	if enabled, ok := strings.CutPrefix(event.Detail, "pays="); ok {
		return m["menu.payments"] + m["waiting.colon"] + m["audit.detail_"+enabled]
	}
	if enabled, ok := strings.CutPrefix(event.Detail, "review_first_invoice="); ok {
		return m["suppliers.review_first"] + m["waiting.colon"] + m["audit.detail_"+enabled]
	}
	return event.Detail
}

// retentionRuleText returns one item of an audited retention policy in words. The item is "none", "two", or a rule
// such as "invoice=8" or "invoice=7d,erase".
func (m messages) retentionRuleText(rule string) string {
	name, period, ok := strings.Cut(rule, "=")
	if !ok {
		return cmp.Or(m["audit.detail_"+rule], rule)
	}
	period, erase := strings.CutSuffix(period, ",erase")
	number, inDays := strings.CutSuffix(period, "d")
	unit := "audit.detail_years"
	if inDays {
		unit = "audit.detail_days"
	}
	title := m.title(m.known("", name))
	if name == "*" {
		title = m["retention.others"]
	}
	text, err := m.count(unit, number)
	if err != nil {
		return rule
	}
	if erase {
		text += ", " + m["audit.detail_erase"]
	}
	return title + m["waiting.colon"] + text
}
