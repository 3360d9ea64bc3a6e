package postgres

import (
	"errors"
	"fmt"
	"net/url"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

const (
	templateName        = "postgres"
	pagePath            = connect.Base + "/postgres"
	maxDifferencesShown = 20 // documents listed after a reconciliation
)

var panelListing = connect.Listing{Group: connect.Outputs, Icon: "database", Manual: "outputs.md#postgres"}

// pageView is the data of the panel that configures the PostgreSQL copy and shows its status.
type pageView struct {
	ui.Frame
	Selected bool // the user is working on this panel
	// On is true if a database is configured.
	On    bool
	Place string // database address; never includes a password
	// Works is true if copying is healthy.
	Works  bool
	Detail string // the cause of a failure, and the remedy
	Behind int64  // pending revisions; -1: unknown
	Age    string // age of the oldest pending revision
	// CopiedAt is when documents were last written to the database.
	CopiedAt time.Time
	// Refused is the number of documents that the database rejected.
	Refused int

	Compared *reconciliationView // nil: no reconciliation has run yet
	Tried    string              // address of a successful connection test
	Error    string
	Anyway   bool // the last address was unreachable, and can be saved anyway
}

// reconciliationView is the result of reconciling the PostgreSQL copy with the documents.
type reconciliationView struct {
	// Running is true while the reconciliation is in progress. Check is true if it only compares and repairs
	// nothing.
	Running, Check bool
	At             time.Time
	// Documents, Different and Repaired count the documents that were compared, that differed and that were
	// repaired.
	Documents, Different, Repaired int
	Error                          string
	List                           []differenceRow // the first differences
}

// differenceRow is a document whose rows in the PostgreSQL copy were wrong or missing.
type differenceRow struct {
	// Document is the document's ID, and Why the kind of difference. Tables lists the affected tables. Error is
	// why the repair failed, if it did.
	Document, Why, Tables, Error string
	Repaired                     bool
}

// pageRoutes adds the Postgres panel to the outputs, and returns the routes of its forms.
func (c connection) pageRoutes() []api.Route {
	form := func(path, action, about string, do func(*api.Request, url.Values) (pageView, error)) api.Route {
		return api.Route{Method: "POST", Path: pagePath + path, Perm: auth.Maintain, Page: true, Action: action, Summary: about, Handle: func(r *api.Request) error {
			v, err := r.Form()
			if err != nil {
				return err
			}
			view, err := do(r, v)
			var known *doc.Error
			switch {
			case errors.As(r.Audit(err), &known):
				view.Error = r.ShowError(err)
			case err != nil:
				return err
			case view.Tried == "":
				return r.Redirect(pagePath)
			}
			return c.pages.Render(r, panelListing.Group, doc.KindPostgres, c.buildPanel(r, view))
		}}
	}
	return []api.Route{
		c.pages.Add(doc.KindPostgres, pagePath, panelListing, c.loadPanel),
		form("", "postgres.set", "copy documents to a database", func(r *api.Request, v url.Values) (pageView, error) {
			_, err := c.Set(r.Context(), strings.TrimSpace(v.Get("dsn")), v.Get("anyway") != "", r.Principal().String())
			return pageView{Anyway: doc.CodeOf(err) == doc.Unavailable}, err
		}),
		form("/test", "postgres.test", "try the database that is set", func(r *api.Request, _ url.Values) (pageView, error) {
			p, err := c.Test(r.Context(), "")
			return pageView{Tried: p.Place}, err
		}),
		form("/reconcile", "postgres.reconcile", "compare the copy with the documents", func(r *api.Request, v url.Values) (pageView, error) {
			_, err := c.Reconcile(r.Context(), doc.ReconcileSetting{Check: v.Get("check") != ""})
			return pageView{}, err
		}),
		form("/off", "postgres.off", "copy documents no more", func(r *api.Request, _ url.Values) (pageView, error) {
			return pageView{}, c.Disable(r.Context())
		}),
	}
}

// loadPanel is the connect.PanelLoader. Only the selected panel queries the database, so that an unreachable database
// does not delay the other outputs.
func (c connection) loadPanel(r *api.Request, selected bool) (ui.Panel, error) {
	if selected {
		return c.buildPanel(r, pageView{}), nil
	}
	statuses := connect.StatusRows(r, doc.KindPostgres)
	return ui.Panel{Template: templateName, Data: pageView{}, InUse: len(statuses) > 0, Statuses: statuses, Single: true}, nil
}

// buildPanel returns the selected panel. view carries a form's result or error; buildPanel adds the replica's status.
func (c connection) buildPanel(r *api.Request, view pageView) ui.Panel {
	p := c.Status(r.Context())
	view.Frame, view.Selected = r.Frame(connect.Menu), true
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
	if result, err := c.ReconcileStatus(); err == nil {
		view.Compared = newReconciliationView(result)
	}
	return ui.Panel{Template: templateName, Data: view, Single: true, Live: p.On}
}

// newReconciliationView converts the result of a reconciliation to its view model.
func newReconciliationView(c doc.ReconcileResult) *reconciliationView {
	out := &reconciliationView{Running: c.Running, Check: c.Check, At: c.At, Documents: c.Documents, Different: c.Different, Repaired: c.Repaired, Error: c.Error}
	for _, d := range c.List[:min(len(c.List), maxDifferencesShown)] {
		out.List = append(out.List, differenceRow{Document: string(d.Document), Why: string(d.Why), Tables: strings.Join(d.Tables, ", "), Error: d.Error, Repaired: d.Repaired})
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
