package settings

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/forms"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/deadline"
	"github.com/recto-edge/recto/ui"
)

const (
	deadlinesPage     = "/settings/deadlines"
	deadlinesPath     = api.Prefix + "/deadlines"
	actionSetDeadline = "deadline.set"
)

// Deadlines serves the page and the API routes of the review deadlines of inputs.
type Deadlines struct {
	Settings deadline.Settings
	// Sources lists the API keys, connections and users that deliver documents.
	Sources func() ([]ui.Option, error)
}

// DeadlineChange is the request body that sets or removes the deadline of an input.
type DeadlineChange struct {
	Source    string  `json:"source"`
	DueWithin *string `json:"due_within"`
}

// Routes returns the routes of the review deadlines.
func (h Deadlines) Routes() []api.Route {
	return []api.Route{
		{Method: "GET", Path: deadlinesPath, Perm: auth.Maintain, Summary: "List the review deadlines", Answer: doc.Deadlines{}, Handle: h.respond},
		{
			Method: "PUT", Path: deadlinesPath + "/source", Perm: auth.Maintain, Action: actionSetDeadline,
			Summary: "Set or remove the review deadline of an input", Body: DeadlineChange{}, Answer: doc.Deadlines{}, Handle: h.put,
		},
		{
			Method: "GET", Path: deadlinesPage, Perm: auth.Maintain, Page: true, Summary: "Show the review deadlines",
			Handle: func(r *api.Request) error { return h.render(r, nil, "") },
		},
		forms.Form{
			Path: deadlinesPage, Perm: auth.Maintain, Action: actionSetDeadline, Summary: "Save the review deadline of an input", Again: h.render,
			Do: func(r *api.Request, form url.Values) (string, error) {
				return deadlinesPage + "?saved=1", h.save(r, form.Get("source"), strings.TrimSpace(form.Get("due_within")))
			},
		}.Route(),
	}
}

// list returns the deadlines, followed by the inputs that have none.
func (h Deadlines) list(r *api.Request) (doc.Deadlines, error) {
	all, err := h.Settings.List(r.Context())
	if err != nil {
		return all, err
	}
	options, err := h.Sources()
	for _, o := range options {
		if i := slices.IndexFunc(all.Sources, func(d doc.SourceDeadline) bool { return d.Source == o.Value }); i >= 0 {
			all.Sources[i].Name = o.Text
		} else {
			all.Sources = append(all.Sources, doc.SourceDeadline{Source: o.Value, Name: o.Text})
		}
	}
	return all, err
}

// respond responds with the deadlines as JSON.
func (h Deadlines) respond(r *api.Request) error {
	all, err := h.list(r)
	if err != nil {
		return err
	}
	return r.JSON(all)
}

// put stores the deadline in the JSON body.
func (h Deadlines) put(r *api.Request) error {
	change := r.Input().(*DeadlineChange)
	if change.DueWithin == nil { // a forgotten property must not remove the deadline
		return doc.Errorf(doc.Invalid, `"due_within" is missing: send a deadline such as 4h, or "" to remove it`)
	}
	if err := h.save(r, change.Source, *change.DueWithin); err != nil {
		return err
	}
	return h.respond(r)
}

// save stores the deadline of an input that exists or already has a deadline, and adds it to the request's audit event.
func (h Deadlines) save(r *api.Request, source, dueWithin string) error {
	all, err := h.list(r)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(all.Sources, func(d doc.SourceDeadline) bool { return d.Source == source }) {
		return doc.Errorf(doc.Invalid, "there is no input %q: choose one from the list of deadlines", source)
	}
	r.SetAuditSubject(source)
	r.SetAuditDetail("due_within=" + cmp.Or(dueWithin, "none"))
	return h.Settings.SetSource(r.Context(), source, dueWithin)
}

// render renders the page. message, unless empty, is the error that the submitted form caused.
func (h Deadlines) render(r *api.Request, form url.Values, message string) error {
	all, err := h.list(r)
	if err != nil {
		return err
	}
	types, err := h.Settings.Types(r.Context())
	if err != nil {
		return err
	}
	view := ui.Deadlines{Frame: r.Frame("settings"), Error: message, Saved: r.Query("saved") != "", DueWithin: form.Get("due_within")}
	for _, t := range types {
		if t.DueWithin != "" {
			view.Types = append(view.Types, ui.Deadline{ID: t.Name, Name: cmp.Or(t.Title, t.Name), DueWithin: t.DueWithin})
		}
	}
	for _, d := range all.Sources {
		kind, name, _ := strings.Cut(d.Source, ":")
		view.Sources = append(view.Sources, ui.Deadline{
			ID: d.Source, Kind: kind, Name: cmp.Or(d.Name, name), DueWithin: d.DueWithin, Selected: d.Source == form.Get("source"),
		})
	}
	return r.Render(ui.PageDeadlines, view)
}
