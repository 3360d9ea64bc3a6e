// Package audit serves the audit log as a page, as CSV and through the JSON API.
//
// It identifies people by their display names and never shows the keys that they used.
package audit

import (
	"context"
	"encoding/csv"
	"io"
	"iter"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // a container may have no time zones

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/ui"
)

// Log provides read access to the audit log.
type Log interface {
	Read(ctx context.Context, q doc.AuditQuery) (deeds []doc.AuditEvent, more bool, err error)
	// All is Read without a limit.
	All(ctx context.Context, q doc.AuditQuery) iter.Seq2[doc.AuditEvent, error]
	// Check reads the whole log and verifies that nothing is missing or altered.
	Check(ctx context.Context) (doc.AuditLogCheck, error)
}

// UserLister lists the user accounts, for the page's name filter.
type UserLister interface {
	ListUsers() ([]auth.User, error)
}

// Documents looks up documents, to show their names and check the caller's access scope.
type Documents interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// defaultPageSize is the number of audit events on a page.
const defaultPageSize = 200

// actionGroups are the groups of actions that the page can filter by. A group is the part of an action before the
// dot.
var actionGroups = []string{"document", "session", "user", "key", "type", "model", "targets", "member", "cluster", "cloud", "bucket", "postgres", "backup", "restore", "suppliers", "site", "datev", "export", "keeping", "audit"}

// handlers holds the dependencies of the audit log's HTTP handlers.
type handlers struct {
	auditLog  Log
	people    UserLister
	documents Documents
}

// Answer is the JSON response that lists audit events.
type Answer struct {
	Deeds []doc.AuditEvent `json:"deeds"`          // newest first
	More  bool             `json:"more,omitempty"` // older events exist
	// Limited reports that the caller has a limited access scope, so events outside it are left out.
	Limited bool `json:"limited,omitempty"`
}

// Routes returns the page, CSV and API routes of the audit log.
func Routes(auditLog Log, users UserLister, documents Documents) []api.Route {
	h := handlers{auditLog, users, documents}
	query := []api.Query{
		{Name: "name", About: "Only events by the user or API key with this name."}, {Name: "document", About: "Only events about the document with this ID."},
		{Name: "about", About: "Only events with this target, such as a document type or a user."},
		{Name: "action", About: "Only this action, such as document.review, or all actions with this prefix, such as document."},
		{Name: "from", About: "First date to include (YYYY-MM-DD), or the first time (RFC 3339)."},
		{Name: "to", About: "Last date to include (YYYY-MM-DD), or the first time to leave out (RFC 3339)."},
		{Name: "zone", About: "Time zone of the dates in from and to, such as Europe/Berlin. Default: UTC."},
		{Name: "limit", About: "Maximum number of events. Default: 200.", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(10_000)},
	}
	return []api.Route{
		{Method: "GET", Path: "/audit", Perm: auth.Audit, Sees: "audit.view", Page: true, Summary: "Show the audit log", Handle: h.listPage},
		{Method: "GET", Path: "/audit.csv", Perm: auth.Audit, Sees: "audit.view", Page: true, Long: true, Summary: "Download the audit log as CSV", Handle: h.exportCSV},
		{Method: "GET", Path: "/api/v1/audit", Perm: auth.Users, Sees: "audit.view", Query: query, Summary: "List audit events as an administrator", Answer: Answer{}, Handle: h.listJSON},
		{Method: "GET", Path: "/api/v1/audit/entries", Perm: auth.Audit, Sees: "audit.view", Query: query, Summary: "List audit events", Answer: Answer{}, Handle: h.listJSON},
		{Method: "GET", Path: "/api/v1/audit/check", Perm: auth.Audit, Long: true, Summary: "Verify the audit log", Answer: doc.AuditLogCheck{}, Handle: h.checkJSON},
		{Method: "GET", Path: "/audit/check", Perm: auth.Audit, Page: true, Long: true, Summary: "Verify the audit log", Handle: h.checkPage},
	}
}

// parseZone returns the time zone in which the request's dates are meant. The page sends the browser's zone, in which it
// shows all times.
func parseZone(r *api.Request) (*time.Location, error) {
	zone, err := time.LoadLocation(r.Query("zone"))
	if err != nil {
		return nil, doc.Errorf(doc.Invalid, "%q is not a known time zone: use a name such as Europe/Berlin", r.Query("zone"))
	}
	return zone, nil
}

// parseQuery parses the request's filters into an audit log query.
func parseQuery(r *api.Request, limit int) (doc.AuditQuery, error) {
	q := doc.AuditQuery{Name: strings.TrimSpace(r.Query("name")), Document: doc.ID(strings.TrimSpace(r.Query("document"))), About: strings.TrimSpace(r.Query("about")), Action: r.Query("action"), Limit: limit}
	if id := doc.ID(q.About); id.Valid() && q.Document == "" { // the page has one input for both
		q.Document, q.About = id, ""
	}
	if q.Document != "" && !q.Document.Valid() {
		return q, doc.Errorf(doc.Invalid, "%q is not a valid document ID", string(q.Document))
	}
	zone, err := parseZone(r)
	if err != nil {
		return q, err
	}
	for _, bound := range []struct {
		name string
		into *time.Time
		add  int
	}{{"from", &q.From, 0}, {"to", &q.To, 1}} {
		text := r.Query(bound.name)
		if text == "" {
			continue
		}
		if *bound.into, err = time.Parse(time.RFC3339, text); err == nil {
			continue
		}
		at, err := time.ParseInLocation(time.DateOnly, text, zone)
		if err != nil {
			return q, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", text)
		}
		*bound.into = at.AddDate(0, 0, bound.add)
	}
	return q, nil
}

// visibleEvents returns up to q.Limit audit events that match q and that the caller may see. more reports whether
// older visible events exist.
func (h handlers) visibleEvents(r *api.Request, q doc.AuditQuery) (events []doc.AuditEvent, more bool, err error) {
	if !accessscope.FromContext(r.Context()).IsRestricted() {
		return h.auditLog.Read(r.Context(), q)
	}
	hidden := h.hidden(r.Context(), r.Principal().String())
	for event, err := range h.auditLog.All(r.Context(), q) {
		switch {
		case err != nil:
			return nil, false, err
		case hidden(event):
		case len(events) == q.Limit:
			return events, true, nil
		default:
			events = append(events, event)
		}
	}
	return events, false, nil
}

// hidden returns a function that reports whether an audit event must be hidden from caller. An event about a
// document is hidden if the caller may not see that document. Other events, such as searches, are hidden unless
// the caller caused them or kindInScope allows them. Nothing is hidden from a caller with unlimited access.
func (h handlers) hidden(ctx context.Context, caller string) func(doc.AuditEvent) bool {
	scope, visible := accessscope.FromContext(ctx), map[doc.ID]bool{}
	return func(event doc.AuditEvent) bool {
		if !scope.IsRestricted() {
			return false
		}
		if event.Document == "" {
			return event.By != caller && !kindInScope(scope, event)
		}
		if _, known := visible[event.Document]; !known {
			_, err := h.documents.Get(ctx, event.Document)
			visible[event.Document] = err == nil
		}
		return !visible[event.Document]
	}
}

// kindInScope reports whether a user with a restricted access scope may see an audit event that is not about a
// document. Events about sessions, users and API keys are always visible. Events about settings are visible if
// scope covers the document type that they affect.
func kindInScope(scope accessscope.Scope, event doc.AuditEvent) bool {
	switch kind, _, _ := strings.Cut(event.Action, "."); kind {
	case "session", "user", "key":
		return true
	case "suppliers", "datev", "export", "site":
		return scope.CoversType(doc.TypeBooked)
	case "type", "model", "targets":
		return scope.CoversType(event.About)
	}
	return false
}

// listJSON responds with the matching audit events as JSON.
func (h handlers) listJSON(r *api.Request) error {
	limit := defaultPageSize
	if text := r.Query("limit"); text != "" {
		var err error
		if limit, err = strconv.Atoi(text); err != nil {
			return doc.Errorf(doc.Invalid, "limit: %q is not a number", text)
		}
	}
	q, err := parseQuery(r, limit)
	if err != nil {
		return err
	}
	out := Answer{Limited: accessscope.FromContext(r.Context()).IsRestricted()}
	if out.Deeds, out.More, err = h.visibleEvents(r, q); err != nil {
		return err
	}
	if out.Deeds == nil {
		out.Deeds = []doc.AuditEvent{}
	}
	return r.JSON(out)
}

// checkJSON verifies the audit log's integrity and responds with the result as JSON.
func (h handlers) checkJSON(r *api.Request) error {
	check, err := h.auditLog.Check(r.Context())
	if err != nil {
		return err
	}
	return r.JSON(check)
}

// checkPage verifies the audit log's integrity and renders the page with the result.
func (h handlers) checkPage(r *api.Request) error {
	check, err := h.auditLog.Check(r.Context())
	if err != nil {
		return err
	}
	return h.renderPage(r, &ui.AuditLogCheck{Deeds: check.Deeds, Problems: check.Problems[:min(len(check.Problems), maxProblemsShown)]})
}

// maxProblemsShown limits the integrity problems listed on the page. The API returns all of them.
const maxProblemsShown = 20

// listPage renders the audit log page.
func (h handlers) listPage(r *api.Request) error { return h.renderPage(r, nil) }

// renderPage renders the audit events that match the request and, if check is non-nil, the result of an integrity
// check.
func (h handlers) renderPage(r *api.Request, check *ui.AuditLogCheck) error {
	q, err := parseQuery(r, defaultPageSize)
	if err != nil {
		return err
	}
	view := ui.Audit{Frame: r.Frame("people"), Name: q.Name, Document: string(q.Document), About: q.About, Action: q.Action, From: r.Query("from"), To: r.Query("to"), Zone: r.Query("zone"), Check: check}
	events, more, err := h.visibleEvents(r, q)
	if err != nil {
		return err
	}
	view.More = more
	names := map[doc.ID]string{}
	for _, event := range events {
		if _, known := names[event.Document]; !known && event.Document != "" {
			rec, err := h.documents.Get(r.Context(), event.Document)
			if names[event.Document] = rec.Name; err != nil || rec.Name == "" { // erased, or never existed
				names[event.Document] = string(event.Document)
			}
		}
		line := ui.AuditEvent{At: event.At, Name: event.Name, Action: event.Action, About: event.About, Detail: event.Detail, ID: string(event.Document), Document: names[event.Document], From: event.From}
		line.Unfinished, line.Failed = event.Status == http.StatusProcessing, event.Status >= http.StatusInternalServerError
		line.Refused = event.Status >= http.StatusBadRequest && !line.Failed
		if event.Action == "document.search" {
			count, ids, _ := strings.Cut(event.Detail, ":")
			line.Detail, line.Found = count, strings.Fields(ids)
		}
		view.Deeds = append(view.Deeds, line)
	}
	groups := slices.Clone(actionGroups)
	for _, s := range r.Sections() {
		if !slices.Contains(groups, s.Name) {
			groups = append(groups, s.Name)
		}
	}
	for _, k := range groups {
		view.Kinds = append(view.Kinds, ui.Option{Value: k, Selected: k == q.Action})
	}
	users, err := h.people.ListUsers()
	if err != nil {
		return err
	}
	for _, u := range users {
		view.People = append(view.People, u.Name)
	}
	for _, event := range view.Deeds { // API keys and deleted users
		if !slices.Contains(view.People, event.Name) {
			view.People = append(view.People, event.Name)
		}
	}
	return r.Render(ui.PageAudit, view)
}

// exportCSV streams all matching audit events that the caller may see as a CSV download.
func (h handlers) exportCSV(r *api.Request) error {
	q, err := parseQuery(r, 0)
	if err != nil {
		return err
	}
	zone, err := parseZone(r)
	if err != nil {
		return err
	}
	caller, name := r.Principal().String(), "recto-audit.csv"
	if accessscope.FromContext(r.Context()).IsRestricted() {
		name = "recto-audit-limited.csv"
	}
	return r.Stream("text/csv; charset=utf-8", name, func(ctx context.Context, out io.Writer) error {
		w, hidden := csv.NewWriter(out), h.hidden(ctx, caller)
		if err := w.Write([]string{"time", "person", "action", "document", "about", "status", "from", "detail"}); err != nil {
			return err
		}
		for event, err := range h.auditLog.All(ctx, q) {
			if err == nil && !hidden(event) {
				err = w.Write([]string{event.At.In(zone).Format(time.RFC3339), api.EscapeFormula(event.Name), event.Action, string(event.Document), api.EscapeFormula(event.About), strconv.Itoa(normaliseStatus(event.Status)), event.From, api.EscapeFormula(event.Detail)})
			}
			if err != nil {
				return err
			}
		}
		w.Flush()
		return w.Error()
	})
}

// normaliseStatus maps every 2xx and 3xx status to 200, because a stored event, which cannot be rewritten, may have
// the status of a form's redirect.
func normaliseStatus(status int) int {
	if status >= 200 && status < 400 {
		return 200
	}
	return status
}
