package postgres

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	menuSection         = "destinations" // the menu entry that the page belongs to
	pagePath            = "/destinations/postgres"
	maxDifferencesShown = 20 // documents listed after a reconciliation
)

// pageRoutes returns the routes of the Postgres page and its forms.
func (h handlers) pageRoutes() []api.Route {
	form := func(path, action, summary string, do func(*api.Request, url.Values) (ui.Postgres, error)) api.Route {
		return api.Route{Method: "POST", Path: pagePath + path, Perm: auth.Maintain, Page: true, Action: action, Summary: summary, Handle: func(r *api.Request) error {
			v, err := r.Form()
			if err != nil {
				return err
			}
			view, err := do(r, v)
			var docErr *doc.Error
			switch {
			case errors.As(err, &docErr):
				view.Error = docErr.Message
			case err != nil:
				return err
			case view.Tried == "":
				return r.Redirect(pagePath)
			}
			return h.renderPage(r, view)
		}}
	}
	return []api.Route{
		{Method: "GET", Path: pagePath, Perm: auth.Maintain, Page: true, Summary: "the copy of documents in Postgres", Handle: func(r *api.Request) error { return h.renderPage(r, ui.Postgres{}) }},
		form("", "postgres.set", "copy documents to a database", func(r *api.Request, v url.Values) (ui.Postgres, error) {
			_, err := h.replica.Set(r.Context(), strings.TrimSpace(v.Get("dsn")), v.Get("anyway") != "", r.Who().String())
			return ui.Postgres{Anyway: doc.CodeOf(err) == doc.Unavailable}, err
		}),
		form("/test", "postgres.test", "try the database that is set", func(r *api.Request, _ url.Values) (ui.Postgres, error) {
			p, err := h.replica.Test(r.Context(), "")
			return ui.Postgres{Tried: p.Place}, err
		}),
		form("/reconcile", "postgres.reconcile", "compare the copy with the documents", func(r *api.Request, v url.Values) (ui.Postgres, error) {
			_, err := h.replica.Reconcile(r.Context(), doc.ReconcileSetting{Check: v.Get("check") != ""})
			return ui.Postgres{}, err
		}),
		form("/off", "postgres.off", "copy documents no more", func(r *api.Request, _ url.Values) (ui.Postgres, error) {
			return ui.Postgres{}, h.replica.Off(r.Context())
		}),
	}
}

// renderPage renders the Postgres page. view carries a form's result or error; renderPage adds the replica's
// status.
func (h handlers) renderPage(r *api.Request, view ui.Postgres) error {
	p := h.replica.Status(r.Context())
	view.Frame = r.Frame(menuSection)
	view.On, view.Place, view.Works, view.Detail, view.Behind, view.Refused = p.On, p.Place, p.State == doc.CopyWorks, p.Detail, p.Behind, p.Refused
	if view.Error != "" {
		view.Tried = ""
	}
	if p.Oldest != nil {
		view.Age = formatAge(time.Since(*p.Oldest))
	}
	if p.CopiedAt != nil {
		view.CopiedAt = *p.CopiedAt
	}
	if c, err := h.replica.Reconciled(); err == nil {
		view.Compared = reconciliationView(c)
	}
	return r.Render(ui.PagePostgres, view)
}

// reconciliationView converts the result of a reconciliation to its view model.
func reconciliationView(c doc.Reconciled) *ui.Comparison {
	out := &ui.Comparison{Running: c.Running, Check: c.Check, At: c.At, Documents: c.Documents, Different: c.Different, Repaired: c.Repaired, Error: c.Error}
	for _, d := range c.List[:min(len(c.List), maxDifferencesShown)] {
		out.List = append(out.List, ui.CopyDifference{Document: string(d.Document), Why: string(d.Why), Tables: strings.Join(d.Tables, ", "), Error: d.Error, Repaired: d.Repaired})
	}
	return out
}

// formatAge formats a duration with a language-neutral unit: d, h, min or s.
func formatAge(d time.Duration) string {
	switch {
	case d >= 48*time.Hour:
		return fmt.Sprintf("%d d", d/(24*time.Hour))
	case d >= 2*time.Hour:
		return fmt.Sprintf("%d h", d/time.Hour)
	case d >= 2*time.Minute:
		return fmt.Sprintf("%d min", d/time.Minute)
	}
	return fmt.Sprintf("%d s", max(d, 0)/time.Second)
}
