// Package many does to many documents of the list at once what their pages do to one: it gives them as a file,
// has them read again, approves them, hands them on, or erases them.
//
// It guarantees that erasing is asked about first, that one document which refuses
// keeps no other back, and that the person hears which one did and why.
package many

import (
	"context"
	"io"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// most is how many documents one form may name.
const most = 500

// Ports are what the pages need of a node.
type Ports struct {
	Documents api.Documents
	Reviews   api.Reviews
	Types     api.Types
	People    func() ([]auth.User, error)
	Desk      *review.Service
	// Export prepares a file; write makes it.
	Export func(ctx context.Context, ask doc.Export, say func(group, word string) string) (f doc.File, write func(context.Context, io.Writer) error, err error)
}

type pages struct{ Ports }

// Routes gives the pages.
func Routes(ports Ports) []api.Route {
	p := pages{ports}
	routes := []api.Route{
		{Method: "POST", Path: "/many/excel", Perm: auth.Read, Sees: "document.export", Page: true, Long: true, Summary: "several documents as an Excel file for people", Handle: p.excel},
		{Method: "POST", Path: "/many/read", Perm: auth.Retry, Page: true, Long: true, Action: "document.retry", Summary: "read several documents again, as another type if one is named", Handle: p.read},
		{Method: "POST", Path: "/many/approve", Perm: auth.Review, Page: true, Long: true, Action: "document.review", Summary: "approve several documents in which nothing is open", Handle: p.approve},
		{Method: "POST", Path: "/many/assign", Perm: auth.Review, Page: true, Long: true, Action: "document.assign", Summary: "hand several documents on to somebody", Handle: p.assign},
		{Method: "POST", Path: "/many/as", Perm: auth.Retry, Page: true, Action: "document.ask", Summary: "ask as which type several documents are to be read", Handle: p.askType},
		{Method: "POST", Path: "/many/to", Perm: auth.Review, Page: true, Action: "document.ask", Summary: "ask to whom several documents go", Handle: p.askPerson},
		{Method: "POST", Path: "/many/mark", Perm: auth.Review, Page: true, Action: "document.ask", Summary: "ask for the tags of several documents", Handle: p.askTag},
		{Method: "POST", Path: "/many/tag", Perm: auth.Review, Page: true, Long: true, Action: "document.tag", Summary: "give several documents tags", Handle: p.tag},
		{Method: "POST", Path: "/many/examples", Perm: auth.TypesWrite, Page: true, Action: "document.ask", Summary: "make a document type of several documents", Handle: p.newType},
		{Method: "POST", Path: "/many/ask", Perm: auth.Erase, Page: true, Action: "document.ask", Summary: "ask whether several documents may go", Handle: p.askErase},
		{Method: "POST", Path: "/many/erase", Perm: auth.Erase, Page: true, Long: true, Action: "document.erase", Summary: "erase several documents", Handle: p.erase},
	}
	for i := range routes {
		routes[i].Bulk = true // every change goes through each
	}
	return routes
}

// chosen gives the documents that a form names, each once, and its other values.
func chosen(r *api.Request) (ids []doc.ID, value func(name string) string, err error) {
	v, err := r.Form()
	if err != nil {
		return nil, nil, err
	}
	seen := map[string]bool{}
	for _, s := range v["id"] {
		if !doc.ID(s).Valid() {
			return nil, nil, doc.Errorf(doc.Invalid, "%q is no id of a document", s)
		}
		if !seen[s] {
			seen[s] = true
			ids = append(ids, doc.ID(s))
		}
	}
	switch {
	case len(ids) == 0:
		return nil, nil, doc.Errorf(doc.Invalid, "tick the documents first")
	case len(ids) > most:
		return nil, nil, doc.Errorf(doc.Invalid, "choose %d documents at most", most)
	}
	return ids, v.Get, nil
}

// each does something to every document and tells how it went. do gets the form's other values.
func (p pages) each(r *api.Request, done string, do func(ctx context.Context, id doc.ID, value func(string) string) error) error {
	view, err := p.apply(r, done, do)
	if err != nil {
		return err
	}
	return r.Render(ui.PageMany, view)
}

// apply calls do for every selected document and returns the page that reports the outcome.
func (p pages) apply(r *api.Request, done string, do func(ctx context.Context, id doc.ID, value func(string) string) error) (ui.Many, error) {
	ids, value, err := chosen(r)
	if err != nil {
		return ui.Many{}, err
	}
	view := ui.Many{Frame: r.Frame("documents"), Done: done}
	for _, id := range ids {
		name := p.name(r.Context(), id)
		if err := r.ChangeDocument(id, func() error { return do(r.Context(), id, value) }); err != nil {
			view.Refused = append(view.Refused, ui.Refused{ID: string(id), Name: name, Why: r.Reason(err)})
			continue
		}
		view.Count++
	}
	return view, nil
}

func (p pages) name(ctx context.Context, id doc.ID) string {
	if rec, err := p.Documents.Get(ctx, id); err == nil && rec.Name != "" {
		return rec.Name
	}
	return string(id)
}

// excel gives the documents in the order in which the list shows them.
func (p pages) excel(r *api.Request) error {
	ids, _, err := chosen(r)
	if err != nil {
		return err
	}
	for _, id := range ids {
		if _, err := p.Documents.Get(r.Context(), id); err != nil { // the file leaves it out
			r.Refused(id, err)
		}
	}
	ask := doc.Export{Format: doc.ExportXLSX, Readable: true, IDs: ids}
	if rec, err := p.Documents.Get(r.Context(), ids[0]); err == nil && rec.Result != nil && p.alike(r.Context(), ids, rec.Result.Type) {
		ask.Query.Type = rec.Result.Type
	}
	f, write, err := p.Export(r.Context(), ask, r.Words(""))
	if err != nil {
		return err
	}
	return r.Stream(f.Media, f.Name, write)
}

// alike says whether all documents are of a type that is known: their file has a column for each of its fields then.
func (p pages) alike(ctx context.Context, ids []doc.ID, typ string) bool {
	if _, err := p.Types.Get(ctx, typ); err != nil {
		return false
	}
	for _, id := range ids {
		if rec, err := p.Documents.Get(ctx, id); err != nil || rec.Result == nil || rec.Result.Type != typ {
			return false
		}
	}
	return true
}

func (p pages) read(r *api.Request) error {
	return p.each(r, "read", func(ctx context.Context, id doc.ID, value func(string) string) error {
		_, err := p.Documents.Retry(ctx, id, api.RetryOptions{Type: value("type"), By: r.Who().String()})
		return err
	})
}

// approve approves the documents that need no review of their values. It counts separately those that then
// wait for a second approval.
func (p pages) approve(r *api.Request) error {
	pending := 0
	view, err := p.apply(r, "approved", func(ctx context.Context, id doc.ID, _ func(string) string) error {
		rec, err := p.Desk.ApproveUnopened(ctx, id, r.Who().String())
		if err == nil && rec.State == doc.StateReview {
			pending++
		}
		return err
	})
	if err != nil {
		return err
	}
	view.Pending = pending
	return r.Render(ui.PageMany, view)
}

func (p pages) assign(r *api.Request) error {
	return p.each(r, "assigned", func(ctx context.Context, id doc.ID, value func(string) string) error {
		_, err := p.Desk.Assign(ctx, id, review.Move{By: r.Who().String()}, value("to"), "")
		return err
	})
}

func (p pages) tag(r *api.Request) error {
	return p.each(r, "tagged", func(ctx context.Context, id doc.ID, value func(string) string) error {
		_, err := p.Desk.Tag(ctx, id, review.Move{By: r.Who().String()}, strings.Split(value("tag"), ","), nil)
		return err
	})
}

func (p pages) erase(r *api.Request) error {
	return p.each(r, "erased", func(ctx context.Context, id doc.ID, _ func(string) string) error {
		_, err := p.Reviews.Erase(ctx, id, r.Who().String())
		return err
	})
}
