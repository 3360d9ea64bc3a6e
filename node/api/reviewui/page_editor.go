package reviewui

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/getkin/kin-openapi/openapi3"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/review"
)

// editResultTimeout limits how long saving waits for the new documents. After that, the user sees the file's progress.
const editResultTimeout = 8 * time.Second

// pageEditorRoutes returns the routes of the page editor.
func (h Handlers) pageEditorRoutes() []api.Route {
	const base = "/review/:id/pages"
	query := append(filterParameters(), api.Query{
		Name: "join", About: "The IDs of documents whose pages are added, separated by commas.", Schema: openapi3.NewStringSchema(),
	})
	return []api.Route{
		{Method: "GET", Path: base, Perm: auth.Review, Sees: "document.view", Page: true, Summary: "Show the page editor", Query: query, Handle: h.showPageEditor},
		{Method: "POST", Path: base + "/preview", Perm: auth.Review, Sees: "document.view", Page: true, Summary: "Rearrange pages in the editor without saving", Handle: h.previewPageEdit},
		{Method: "POST", Path: base, Perm: auth.Review, Page: true, Action: "document.cut", Summary: "Save an edit of pages, or undo it", Handle: h.submitPageEdit},
		{Method: "POST", Path: "/many/join", Perm: auth.Review, Page: true, Action: "document.ask", Summary: "Open the selected documents in the page editor", Handle: h.joinSelected},
	}
}

// joinSelected opens the page editor with the pages of the selected documents.
func (h Handlers) joinSelected(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	ids := slices.DeleteFunc(slices.Clone(form["id"]), func(id string) bool { return !doc.ID(id).Valid() })
	if len(ids) == 0 {
		return r.Redirect("/documents")
	}
	return r.Redirect("/review/" + ids[0] + "/pages?join=" + strings.Join(ids[1:], ","))
}

// showPageEditor renders the arrangement that contains the pages of the document in the path, with those of the documents
// in the query parameter "join".
func (h Handlers) showPageEditor(r *api.Request) error {
	opened, err := h.requestedDocument(r)
	if err != nil {
		return err
	}
	if !hasPages(opened) && r.Query("join") == "" {
		return r.Redirect("/documents/" + string(opened.ID))
	}
	var joined []doc.ID
	for id := range strings.FieldsFuncSeq(r.Query("join"), func(c rune) bool { return c == ',' }) {
		joined = append(joined, doc.ID(id))
	}
	e, err := h.openJoin(r, opened, joined)
	if err != nil {
		return err
	}
	return e.render()
}

// previewPageEdit applies one change to the arrangement in the form, and renders the editor again. It stores nothing.
func (h Handlers) previewPageEdit(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	e, err := h.editorFromForm(r, form)
	if err != nil {
		return err
	}
	switch {
	case form.Has("add"):
		replaces := form.Get("replace") != ""
		if err := e.add(doc.ID(form.Get("add")), replaces); err != nil {
			return err
		}
		if !replaces {
			e.applyPrintedJoin(false) // the user may have moved pages
		}
	case form.Has("remove"):
		e.remove(doc.ID(form.Get("remove")))
	case form.Has("order"):
		e.applyJoin(form.Get("order"))
	case form.Get("do") == "sort":
		e.sortByPrintedNumber()
	}
	return e.render()
}

// undoPageEdit undoes the last edit of pages that concerned the document in the path.
func (h Handlers) undoPageEdit(r *api.Request, form url.Values) error {
	rec, err := h.requestedDocument(r)
	if err != nil {
		return err
	}
	revision := formRevision(form)
	if n := r.QueryInt("revision"); n > 0 { // the buttons of the document page share one form
		revision = uint64(n)
	}
	action := review.ActionRequest{Revision: revision, Once: form.Get("once"), By: r.Principal().String()}
	anchor, err := auditPageEdit(r)(h.Desk.UndoPageEdit(r.Context(), rec.ID, action))
	switch {
	case err != nil:
		return err
	case !staysOnDocument(form):
		return r.Redirect("/review")
	case rec.ReplacedBy != "":
		return r.Redirect("/documents/" + string(rec.ID))
	}
	return h.redirectToEditResult(r, anchor.ID)
}

// redirectToEditResult redirects to the one document that an edit of the file id has made. If there are several, or they
// are not ready in time, it redirects to the file, whose page lists them.
func (h Handlers) redirectToEditResult(r *api.Request, id doc.ID) error {
	ctx, cancel := context.WithTimeout(r.Context(), editResultTimeout)
	defer cancel()
	tick := time.NewTicker(100 * time.Millisecond)
	defer tick.Stop()
	for ctx.Err() == nil {
		if result, ok := h.editResult(ctx, id); ok {
			return r.Redirect("/documents/" + string(result))
		}
		select {
		case <-ctx.Done():
		case <-tick.C:
		}
	}
	if h.visibleID(r, string(id)) == "" {
		return r.Redirect("/documents")
	}
	return r.Redirect("/documents/" + string(id))
}

// editResult returns the document that shows the outcome of an edit of the file id, once the caller can see it. An edited
// file has no type, so it may have left the caller's access scope; a new document enters the scope when it is classified.
func (h Handlers) editResult(ctx context.Context, id doc.ID) (doc.ID, bool) {
	file, err := h.Desk.Records.Get(accessscope.Unrestricted(ctx), id)
	if err != nil || !file.State.Settled() {
		return "", false
	}
	candidates := []doc.ID{id}
	switch {
	case !isArranged(file) || file.Result.HasWarning(doc.WarnPageEditFailed):
	case len(file.Children) == 1:
		candidates = file.Children
	default:
		candidates = append(candidates, file.Children[0])
	}
	for _, candidate := range candidates {
		if rec, err := h.Desk.Records.Get(ctx, candidate); err == nil && !lifecycle.IsReplaced(rec) {
			return candidate, true
		}
	}
	return "", false
}
