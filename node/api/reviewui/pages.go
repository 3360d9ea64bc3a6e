package reviewui

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// startReview redirects to the first waiting document that matches the form's filter.
func (h Handlers) startReview(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	filter := filterFromForm(form)
	filter.Type = cmp.Or(form.Get("type"), filter.Type)
	return h.redirectToNext(r, filter)
}

// redirectToNext claims the next document and redirects to it, or to the queue if no document is waiting.
func (h Handlers) redirectToNext(r *api.Request, filter review.QueueFilter) error {
	return h.redirectToNextAfterSplit(r, filter, "")
}

// redirectToNextAfterSplit is like redirectToNext, but passes on the ID of the file that was just split, so that
// the next page can offer to undo the split.
func (h Handlers) redirectToNextAfterSplit(r *api.Request, filter review.QueueFilter, splitID doc.ID) error {
	claims, err := h.Desk.Next(r.Context(), reviewerOf(r), filter, 1)
	if err != nil {
		return err
	}
	if len(claims) == 0 {
		return r.Redirect("/review" + filterQueryString(review.QueueFilter{}, splitID))
	}
	return r.Redirect("/review/" + string(claims[0].ID) + filterQueryString(filter, splitID))
}

// addTypeAndAssigneeOptions adds to view the selectable document types and the users to whom the document can be
// assigned.
func (h Handlers) addTypeAndAssigneeOptions(r *api.Request, view *ui.Review) error {
	types, err := h.Desk.Types.List(r.Context())
	if err != nil {
		return err
	}
	known := false
	for _, t := range doc.EnabledTypes(types, view.Type) {
		known = known || t.Name == view.Type
		view.Types = append(view.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, titleFromName(t.Name)), Selected: t.Name == view.Type})
	}
	if !known && view.Editable { // the type was deleted
		view.Types = append(view.Types, ui.Option{Value: view.Type, Text: view.TypeTitle, Selected: true})
	}
	if h.People == nil || !view.Editable {
		return nil
	}
	users, err := h.People.ListUsers()
	for _, u := range users {
		if u.Name != r.Principal().Name && slices.Contains(u.Role.Permissions(), auth.Review) {
			view.People = append(view.People, ui.Option{Value: u.Name, Text: cmp.Or(u.DisplayName, u.Name)})
		}
	}
	return err
}

// justSplitID returns the ID of the file that the reviewer has just split, from the query, or "".
func justSplitID(r *api.Request) string {
	if id := doc.ID(r.Query("cut")); id.Valid() {
		return string(id)
	}
	return ""
}

// visibleID returns id if the caller may see the document with that ID, and "" otherwise. This keeps pages from
// linking to a scanned batch outside the caller's access scope.
func (h Handlers) visibleID(r *api.Request, id string) string {
	if id != "" && accessscope.FromContext(r.Context()).IsRestricted() {
		if _, err := h.Desk.Records.Get(r.Context(), doc.ID(id)); err != nil {
			return ""
		}
	}
	return id
}

// maxPages limits the pages that are searched for a reference to a pro forma invoice.
const maxPages = 20

// loadPages returns a document's pages. Pages beyond limit, and pages that fail to load, have only their number.
func (h Handlers) loadPages(ctx context.Context, rec doc.Record, limit int) []doc.Page {
	out := make([]doc.Page, rec.Result.Pages)
	if reading, err := h.Desk.Reader.PageText(ctx, rec); err == nil { // otherwise shown without boxes
		copy(out[:min(limit, len(out))], reading.Pages)
	}
	for i := range out {
		out[i].Number = i + 1
	}
	return out
}

// staysOnDocument reports whether a form was submitted from a document that was opened outside the review queue.
// The user then returns to that document instead of continuing with the next one.
func staysOnDocument(form url.Values) bool { return form.Get("stay") != "" }

// redirectBack redirects to the page from which form was submitted for the document in the path.
func redirectBack(r *api.Request, form url.Values) error {
	if staysOnDocument(form) {
		return r.Redirect("/documents/" + string(r.DocumentID()))
	}
	return r.Redirect("/review/" + string(r.DocumentID()) + filterQueryString(filterFromForm(form), ""))
}

// formRevision returns the form's revision number, or 0 if it is missing or invalid.
func formRevision(form url.Values) uint64 {
	n, err := strconv.ParseUint(form.Get("revision"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}
