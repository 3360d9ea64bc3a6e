// Package audit shows who did what and when: a page, its CSV, and a route for programs.
//
// It names people as others know them, and never the keys they came with.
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

// Journal is the way to what was done.
type Journal interface {
	Read(ctx context.Context, q doc.DeedQuery) (deeds []doc.Deed, more bool, err error)
	// All is Read without a limit.
	All(ctx context.Context, q doc.DeedQuery) iter.Seq2[doc.Deed, error]
	// Check reads all of it and says whether it is whole.
	Check(ctx context.Context) (doc.JournalCheck, error)
}

// People names those who sign in.
type People interface {
	ListUsers() ([]auth.User, error)
}

// Documents is the way to the names of documents.
type Documents interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
}

// shown is how many deeds a page has.
const shown = 200

// kinds are the groups of actions that can be asked for: the part before the dot.
var kinds = []string{"document", "session", "user", "key", "type", "model", "targets", "member", "cluster", "cloud", "bucket", "postgres", "backup", "restore", "suppliers", "site", "datev", "keeping", "audit"}

type pages struct {
	journal   Journal
	people    People
	documents Documents
}

// Answer is what programs get.
type Answer struct {
	Deeds []doc.Deed `json:"deeds"`          // the latest first
	More  bool       `json:"more,omitempty"` // there are older ones
}

// Routes gives the page and routes over a journal.
func Routes(j Journal, people People, documents Documents) []api.Route {
	p := pages{j, people, documents}
	query := []api.Query{
		{Name: "name", About: "only what this person did"}, {Name: "document", About: "only what was done to this document"},
		{Name: "about", About: "only what was done to this, such as a type or a user"},
		{Name: "action", About: "only this action, such as document.review, or all that begin so: document"},
		{Name: "from", About: "first day: 2026-12-01"}, {Name: "to", About: "last day"},
		{Name: "limit", About: "at most this many; 200 when left out", Schema: openapi3.NewIntegerSchema().WithMin(1).WithMax(10_000)},
	}
	return []api.Route{
		{Method: "GET", Path: "/audit", Perm: auth.Audit, Sees: "audit.view", Page: true, Summary: "who did what and when", Handle: p.page},
		{Method: "GET", Path: "/audit.csv", Perm: auth.Audit, Sees: "audit.view", Page: true, Long: true, Summary: "who did what and when, as CSV", Handle: p.csv},
		{Method: "GET", Path: "/api/v1/audit", Perm: auth.Users, Sees: "audit.view", Query: query, Summary: "who did what and when, the latest first", Answer: Answer{}, Handle: p.json},
		{Method: "GET", Path: "/api/v1/audit/entries", Perm: auth.Audit, Sees: "audit.view", Query: query, Summary: "who did what and when, the latest first; also for auditors", Answer: Answer{}, Handle: p.json},
		{Method: "GET", Path: "/api/v1/audit/check", Perm: auth.Audit, Long: true, Summary: "read the whole journal of who did what, and say whether any of it is missing or was changed", Answer: doc.JournalCheck{}, Handle: p.check},
		{Method: "GET", Path: "/audit/check", Perm: auth.Audit, Page: true, Long: true, Summary: "say whether the journal of who did what is whole", Handle: p.checked},
	}
}

// asked gives what a request asks for. Days are those of UTC.
func asked(r *api.Request, limit int) (doc.DeedQuery, error) {
	q := doc.DeedQuery{Name: strings.TrimSpace(r.Query("name")), Document: doc.ID(strings.TrimSpace(r.Query("document"))), About: strings.TrimSpace(r.Query("about")), Action: r.Query("action"), Limit: limit}
	if id := doc.ID(q.About); id.Valid() && q.Document == "" { // one field of the page is for both
		q.Document, q.About = id, ""
	}
	if q.Document != "" && !q.Document.Valid() {
		return q, doc.Errorf(doc.Invalid, "%q is no id of a document", string(q.Document))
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
			return q, doc.Errorf(doc.Invalid, "%q is no day: write it as 2026-11-23", text)
		}
		*day.into = at.AddDate(0, 0, day.add)
	}
	return q, nil
}

// read returns the events that the caller may see. Hidden events count neither towards the limit nor as older ones.
func (p pages) read(r *api.Request, q doc.DeedQuery) (deeds []doc.Deed, more bool, err error) {
	if !sight.Of(r.Context()).Limited() {
		return p.journal.Read(r.Context(), q)
	}
	hidden := p.hidden(r.Context(), r.Who().String())
	for d, err := range p.journal.All(r.Context(), q) {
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
func (p pages) hidden(ctx context.Context, who string) func(doc.Deed) bool {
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

func (p pages) json(r *api.Request) error {
	limit := shown
	if text := r.Query("limit"); text != "" {
		var err error
		if limit, err = strconv.Atoi(text); err != nil {
			return doc.Errorf(doc.Invalid, "limit: %q is no number", text)
		}
	}
	q, err := asked(r, limit)
	if err != nil {
		return err
	}
	out := Answer{}
	if out.Deeds, out.More, err = p.read(r, q); err != nil {
		return err
	}
	if out.Deeds == nil {
		out.Deeds = []doc.Deed{}
	}
	return r.JSON(out)
}

func (p pages) check(r *api.Request) error {
	found, err := p.journal.Check(r.Context())
	if err != nil {
		return err
	}
	return r.JSON(found)
}

// checked is the page with what a check found.
func (p pages) checked(r *api.Request) error {
	found, err := p.journal.Check(r.Context())
	if err != nil {
		return err
	}
	return p.show(r, &ui.Check{Deeds: found.Deeds, Problems: found.Problems[:min(len(found.Problems), mostProblems)]})
}

// mostProblems are shown on the page; programs get all.
const mostProblems = 20

func (p pages) page(r *api.Request) error { return p.show(r, nil) }

func (p pages) show(r *api.Request, found *ui.Check) error {
	q, err := asked(r, shown)
	if err != nil {
		return err
	}
	view := ui.Audit{Frame: r.Frame("people"), Name: q.Name, Document: string(q.Document), About: q.About, Action: q.Action, From: r.Query("from"), To: r.Query("to"), Check: found}
	deeds, more, err := p.read(r, q)
	if err != nil {
		return err
	}
	view.More = more
	names := map[doc.ID]string{}
	for _, d := range deeds {
		if _, known := names[d.Document]; !known && d.Document != "" {
			rec, err := p.documents.Get(r.Context(), d.Document)
			if names[d.Document] = rec.Name; err != nil || rec.Name == "" { // erased since, or never there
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
	all := slices.Clone(kinds)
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
	for _, d := range view.Deeds { // who came with a key, or is not there any more
		if !slices.Contains(view.People, d.Name) {
			view.People = append(view.People, d.Name)
		}
	}
	return r.Render(ui.PageAudit, view)
}

func (p pages) csv(r *api.Request) error {
	q, err := asked(r, 0)
	if err != nil {
		return err
	}
	who := r.Who().String()
	return r.Stream("text/csv; charset=utf-8", "recto-audit.csv", func(ctx context.Context, out io.Writer) error {
		w, hidden := csv.NewWriter(out), p.hidden(ctx, who)
		if err := w.Write([]string{"time", "person", "action", "document", "about", "status", "from", "detail"}); err != nil {
			return err
		}
		for d, err := range p.journal.All(ctx, q) {
			if err == nil && !hidden(d) {
				err = w.Write([]string{d.At.Format(time.RFC3339), api.Harmless(d.Name), d.Action, string(d.Document), api.Harmless(d.About), strconv.Itoa(outcome(d.Status)), d.From, api.Harmless(d.Detail)})
			}
			if err != nil {
				return err
			}
		}
		w.Flush()
		return w.Error()
	})
}

// outcome gives the status that people look for: 200 where a page went on to another one.
func outcome(status int) int {
	if status >= 200 && status < 400 {
		return 200
	}
	return status
}
