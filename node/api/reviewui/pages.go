package reviewui

import (
	"cmp"
	"context"
	"net/url"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// filterFromQuery returns the review queue filter in the request's query.
func filterFromQuery(r *api.Request) review.QueueFilter {
	return review.QueueFilter{Type: r.Query("type"), Mine: r.Query("mine") != "", Sample: r.Query("sample") != ""}
}

// filterFromForm reads the review queue filter from a submitted form. The filter also records which documents the
// reviewer postponed. finishedIDs lists documents that the filter must exclude.
func filterFromForm(form url.Values, finishedIDs ...doc.ID) review.QueueFilter {
	filter := review.QueueFilter{Type: form.Get("only"), Mine: form.Get("mine") != "", Sample: form.Get("sample") != "", Skip: finishedIDs}
	for _, id := range form["skip"] {
		filter.Later = append(filter.Later, doc.ID(id))
	}
	return filter
}

// filterView converts a review queue filter to its view model.
func filterView(filter review.QueueFilter) ui.Way {
	return ui.Way{Only: filter.Type, Mine: filter.Mine, Sample: filter.Sample}
}

// startReview redirects to the first waiting document that matches the form's filter.
func (h Handlers) startReview(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	filter := filterFromForm(form)
	filter.Type = form.Get("type")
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

// filterQueryString encodes a queue filter and the ID of a file that was just split as a query string with a
// leading "?". It returns "" if both are empty.
func filterQueryString(filter review.QueueFilter, splitID doc.ID) string {
	v := url.Values{}
	if splitID != "" {
		v.Set("cut", string(splitID))
	}
	if filter.Type != "" {
		v.Set("type", filter.Type)
	}
	if filter.Mine {
		v.Set("mine", "true")
	}
	if filter.Sample {
		v.Set("sample", "true")
	}
	if len(v) == 0 {
		return ""
	}
	return "?" + v.Encode()
}

// reviewPage renders the review screen for the document in the path, or redirects to the document's page if it
// cannot be reviewed.
func (h Handlers) reviewPage(r *api.Request) error {
	id := r.DocumentID()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	rec, err := h.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if rec.Result == nil || rec.State != doc.StateReview && rec.State != doc.StateDone && !rec.Reason.Answering() {
		return r.Redirect("/documents/" + string(id))
	}
	docType, err := h.Desk.Types.Get(r.Context(), rec.Result.Type)
	if err != nil {
		docType = doc.Type{Name: rec.Result.Type, OpenKeys: true} // the type was deleted; still show the extracted values
	}
	remaining, err := h.Desk.Left(r.Context(), reviewerOf(r), filterFromQuery(r))
	if err != nil {
		return err
	}
	pages := h.loadPages(r.Context(), rec)
	view := reviewView(rec, docType, pages)
	view.Frame, view.Left, view.Way, view.Cut, view.Stack = r.Frame("review"), remaining, filterView(filterFromQuery(r)), h.visibleID(r, justSplitID(r)), h.visibleID(r, splittableFileID(rec))
	if view.Sample = view.Sample && rec.State == doc.StateDone; view.Sample {
		prepareSampleReview(&view, *rec.Result, pages)
	}
	for _, n := range rec.Result.Notices() {
		if n.Question {
			continue // shown as a question instead
		}
		if message := r.Translate(n.Text); n.Asks && rec.State == doc.StateReview {
			view.Warnings = append(view.Warnings, message)
		} else {
			view.Notes = append(view.Notes, message)
		}
	}
	if rec.State == doc.StateReview {
		for _, approval := range rec.Looks {
			view.Looks, view.LookedAt = append(view.Looks, principalName(approval.By)), view.LookedAt || approval.By == r.Principal().String()
		}
	}
	h.showFindings(&view, rec)
	if claim := h.Desk.Holder(id); claim.By != "" && claim.By != r.Principal().String() {
		view.Holder, view.Until = principalName(claim.By), claim.Until
	}
	if err := h.addTypeAndAssigneeOptions(r, &view); err != nil {
		return err
	}
	if err := h.addSupplierChecks(r.Context(), &view, rec); err != nil {
		return err
	}
	use := h.templateUse(r, rec)
	view.TemplateID, view.TemplateNumber = string(use.Document), use.Number
	useDisplayNames(r, &view)
	return r.Render(ui.PageReview, view)
}

// addTypeAndAssigneeOptions adds to view the selectable document types and the users to whom the document can be
// assigned.
func (h Handlers) addTypeAndAssigneeOptions(r *api.Request, view *ui.Review) error {
	types, err := h.Desk.Types.List(r.Context())
	if err != nil {
		return err
	}
	known := false
	for _, t := range types {
		known = known || t.Name == view.Type
		view.Types = append(view.Types, ui.Option{Value: t.Name, Text: cmp.Or(t.Title, titleFromName(t.Name)), Selected: t.Name == view.Type})
	}
	if !known { // the type was deleted
		view.Types = append(view.Types, ui.Option{Value: view.Type, Text: view.TypeTitle, Selected: true})
	}
	if h.People == nil {
		return nil
	}
	users, err := h.People.ListUsers()
	for _, u := range users {
		if u.Name != r.Principal().Name {
			view.People = append(view.People, u.Name)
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

// maxPages limits the pages whose words are loaded before the review screen is rendered.
const maxPages = 20

// loadPages returns a document's pages. Pages beyond maxPages, and pages that fail to load, have only their
// number.
func (h Handlers) loadPages(ctx context.Context, rec doc.Record) []doc.Page {
	out := make([]doc.Page, rec.Result.Pages)
	for i := range out {
		out[i].Number = i + 1
		if i >= maxPages {
			continue
		}
		if p, err := h.Content.Page(ctx, rec.ID, i+1); err == nil { // otherwise shown without boxes
			out[i] = p
			out[i].Number = i + 1
		}
	}
	return out
}

// formRevision returns the form's revision number, or 0 if it is missing or invalid.
func formRevision(form url.Values) uint64 {
	n, err := strconv.ParseUint(form.Get("revision"), 10, 64)
	if err != nil {
		return 0
	}
	return n
}
