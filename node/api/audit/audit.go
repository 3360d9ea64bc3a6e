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

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/ui"
)

// Log provides read access to the audit log.
type Log interface {
	Read(ctx context.Context, q doc.DeedQuery) (deeds []doc.Deed, more bool, err error)
	// All is Read without a limit.
	All(ctx context.Context, q doc.DeedQuery) iter.Seq2[doc.Deed, error]
	// Check reads the whole log and verifies that nothing is missing or altered.
	Check(ctx context.Context) (doc.JournalCheck, error)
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
var actionGroups = []string{"document", "session", "user", "key", "type", "model", "targets", "member", "cluster", "cloud", "bucket", "postgres", "backup", "restore", "suppliers", "site", "datev", "keeping", "audit"}

// handlers holds the dependencies of the audit log's HTTP handlers.
type handlers struct {
	auditLog  Log
	people    UserLister
	documents Documents
}

// Answer is the JSON response that lists audit events.
type Answer struct {
	Deeds []doc.Deed `json:"deeds"`          // newest first
	More  bool       `json:"more,omitempty"` // older events exist
}

// Routes returns the page, CSV and API routes of the audit log.
func Routes(j Log, people UserLister, documents Documents) []api.Route {
	p := handlers{j, people, documents}
	query := []api.Query{
		{Name: "name", About: "Only events by the user or API key with this name."}, {Name: "document", About: "Only events about the document with this ID."},
		{Name: "about", About: "Only events with this target, such as a document type or a user."},
		{Name: "action", About: "Only this action, such as document.review, or all actions with this prefix, such as document."},
		{Name: "from", About: "First date to include (YYYY-MM-DD)."}, {Name: "to", About: "Last date to include (YYYY-MM-DD)."},
		{Name: "limit", About: "Maximum number of events. Default: 200.", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(10_000)},
	}
	return []api.Route{
		{Method: "GET", Path: "/audit", Perm: auth.Audit, Sees: "audit.view", Page: true, Summary: "who did what and when", Handle: p.listPage},
		{Method: "GET", Path: "/audit.csv", Perm: auth.Audit, Sees: "audit.view", Page: true, Long: true, Summary: "who did what and when, as CSV", Handle: p.exportCSV},
		{Method: "GET", Path: "/api/v1/audit", Perm: auth.Users, Sees: "audit.view", Query: query, Summary: "List audit events as an administrator", Answer: Answer{}, Handle: p.listJSON},
		{Method: "GET", Path: "/api/v1/audit/entries", Perm: auth.Audit, Sees: "audit.view", Query: query, Summary: "List audit events", Answer: Answer{}, Handle: p.listJSON},
		{Method: "GET", Path: "/api/v1/audit/check", Perm: auth.Audit, Long: true, Summary: "Verify the audit log", Answer: doc.JournalCheck{}, Handle: p.checkJSON},
		{Method: "GET", Path: "/audit/check", Perm: auth.Audit, Page: true, Long: true, Summary: "say whether the journal of who did what is whole", Handle: p.checkPage},
	}
}

// parseQuery parses the request's filters into an audit log query. Dates are in UTC.
func parseQuery(r *api.Request, limit int) (doc.DeedQuery, error) {
	q := doc.DeedQuery{Name: strings.TrimSpace(r.Query("name")), Document: doc.ID(strings.TrimSpace(r.Query("document"))), About: strings.TrimSpace(r.Query("about")), Action: r.Query("action"), Limit: limit}
	if id := doc.ID(q.About); id.Valid() && q.Document == "" { // the page has one input for both
		q.Document, q.About = id, ""
	}
	if q.Document != "" && !q.Document.Valid() {
		return q, doc.Errorf(doc.Invalid, "%q is not a valid document ID", string(q.Document))
	}
	for _, day := range []struct {
		name string
		into *time.Time
		add  int
	}{{"from", &q.From, 0}, {"to", &q.To, 1}} {
		text := r.Query(day.name)
		if text == "" {
			continue
		}
		at, err := time.Parse(time.DateOnly, text)
		if err != nil {
			return q, doc.Errorf(doc.Invalid, "%q is not a valid date: use the format 2026-11-23", text)
		}
		*day.into = at.AddDate(0, 0, day.add)
	}
	return q, nil
}

// visibleEvents returns the events that the caller may see. Hidden events count neither towards the limit nor as
// older ones.
func (p handlers) visibleEvents(r *api.Request, q doc.DeedQuery) (deeds []doc.Deed, more bool, err error) {
	if !sight.Of(r.Context()).Limited() {
		return p.auditLog.Read(r.Context(), q)
	}
	hidden := p.hidden(r.Context(), r.Who().String())
	for d, err := range p.auditLog.All(r.Context(), q) {
		switch {
		case err != nil:
			return nil, false, err
		case hidden(d):
		case len(deeds) == q.Limit:
			return deeds, true, nil
		default:
			deeds = append(deeds, d)
		}
	}
	return deeds, false, nil
}

// hidden returns a function that reports whether an event is outside the caller's scope. An event without a document,
// such as a search or a change of settings, is hidden unless it is the caller's own or kindInScope allows it.
func (p handlers) hidden(ctx context.Context, who string) func(doc.Deed) bool {
	scope, seen := sight.Of(ctx), map[doc.ID]bool{}
	return func(d doc.Deed) bool {
		if !scope.Limited() {
			return false
		}
		if d.Document == "" {
			return d.By != who && !kindInScope(scope, d)
		}
		if _, known := seen[d.Document]; !known {
			_, err := p.documents.Get(ctx, d.Document)
			seen[d.Document] = err == nil
		}
		return !seen[d.Document]
	}
}

// kindInScope reports whether a limited scope includes an event that names no document.
func kindInScope(scope sight.Sight, d doc.Deed) bool {
	switch kind, _, _ := strings.Cut(d.Action, "."); kind {
	case "session", "user", "key":
		return true
	case "suppliers", "datev", "site":
		return scope.Covers(doc.TypeBooked)
	case "type", "model", "targets":
		return scope.Covers(d.About)
	}
	return false
}

// listJSON responds with the matching audit events as JSON.
func (p handlers) listJSON(r *api.Request) error {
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
	out := Answer{}
	if out.Deeds, out.More, err = p.visibleEvents(r, q); err != nil {
		return err
	}
	if out.Deeds == nil {
		out.Deeds = []doc.Deed{}
	}
	return r.JSON(out)
}

// checkJSON verifies the audit log's integrity and responds with the result as JSON.
func (p handlers) checkJSON(r *api.Request) error {
	found, err := p.auditLog.Check(r.Context())
	if err != nil {
		return err
	}
	return r.JSON(found)
}

// checkPage verifies the audit log's integrity and renders the page with the result.
func (p handlers) checkPage(r *api.Request) error {
	found, err := p.auditLog.Check(r.Context())
	if err != nil {
		return err
	}
	return p.renderPage(r, &ui.Check{Deeds: found.Deeds, Problems: found.Problems[:min(len(found.Problems), maxProblemsShown)]})
}

// maxProblemsShown limits the integrity problems listed on the page. The API returns all of them.
const maxProblemsShown = 20

// listPage renders the audit log page.
func (p handlers) listPage(r *api.Request) error { return p.renderPage(r, nil) }

// renderPage renders the audit events that match the request and, if found is non-nil, the result of an integrity
// check.
func (p handlers) renderPage(r *api.Request, found *ui.Check) error {
	q, err := parseQuery(r, defaultPageSize)
	if err != nil {
		return err
	}
	view := ui.Audit{Frame: r.Frame("people"), Name: q.Name, Document: string(q.Document), About: q.About, Action: q.Action, From: r.Query("from"), To: r.Query("to"), Check: found}
	deeds, more, err := p.visibleEvents(r, q)
	if err != nil {
		return err
	}
	view.More = more
	names := map[doc.ID]string{}
	for _, d := range deeds {
		if _, known := names[d.Document]; !known && d.Document != "" {
			rec, err := p.documents.Get(r.Context(), d.Document)
			if names[d.Document] = rec.Name; err != nil || rec.Name == "" { // erased, or never existed
				names[d.Document] = string(d.Document)
			}
		}
		line := ui.Deed{At: d.At, Name: d.Name, Action: d.Action, About: d.About, Detail: d.Detail, ID: string(d.Document), Document: names[d.Document], Refused: d.Status >= 400, Unfinished: d.Status == http.StatusProcessing, From: d.From}
		if d.Action == "document.search" {
			count, ids, _ := strings.Cut(d.Detail, ":")
			line.Detail, line.Found = count, strings.Fields(ids)
		}
		view.Deeds = append(view.Deeds, line)
	}
	all := slices.Clone(actionGroups)
	for _, s := range r.Sections() {
		all = append(all, s.Name)
	}
	for _, k := range all {
		view.Kinds = append(view.Kinds, ui.Option{Value: k, Selected: k == q.Action})
	}
	users, err := p.people.ListUsers()
	if err != nil {
		return err
	}
	for _, u := range users {
		view.People = append(view.People, u.Name)
	}
	for _, d := range view.Deeds { // API keys and deleted users
		if !slices.Contains(view.People, d.Name) {
			view.People = append(view.People, d.Name)
		}
	}
	return r.Render(ui.PageAudit, view)
}

// exportCSV streams all matching audit events that the caller may see as a CSV download.
func (p handlers) exportCSV(r *api.Request) error {
	q, err := parseQuery(r, 0)
	if err != nil {
		return err
	}
	who := r.Who().String()
	return r.Stream("text/csv; charset=utf-8", "recto-audit.csv", func(ctx context.Context, out io.Writer) error {
		w, hidden := csv.NewWriter(out), p.hidden(ctx, who)
		if err := w.Write([]string{"time", "person", "action", "document", "about", "status", "from", "detail"}); err != nil {
			return err
		}
		for d, err := range p.auditLog.All(ctx, q) {
			if err == nil && !hidden(d) {
				err = w.Write([]string{d.At.Format(time.RFC3339), api.EscapeFormula(d.Name), d.Action, string(d.Document), api.EscapeFormula(d.About), strconv.Itoa(normaliseStatus(d.Status)), d.From, api.EscapeFormula(d.Detail)})
			}
			if err != nil {
				return err
			}
		}
		w.Flush()
		return w.Error()
	})
}

// normaliseStatus maps every 2xx and 3xx status to 200, so that a form's redirect appears as a success.
func normaliseStatus(status int) int {
	if status >= 200 && status < 400 {
		return 200
	}
	return status
}
