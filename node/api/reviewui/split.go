package reviewui

import (
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// batchChannel is the channel of documents that were split out of a multi-document file.
const batchChannel = "batch"

// splittableFileID returns the ID of the file to open when a reviewer wants to change where rec's pages are split
// into documents. If rec was split from a scanned batch, that is the batch's ID. Otherwise it is rec's own ID if
// rec has several pages, or else "".
func splittableFileID(rec doc.Record) string {
	switch {
	case rec.Parent != "" && rec.Channel == batchChannel:
		return string(rec.Parent)
	case rec.Result != nil && rec.Result.Pages > 1:
		return string(rec.ID)
	}
	return ""
}

// visibleID returns id if the caller may see the document with that ID, and "" otherwise. This keeps pages from
// linking to a scanned batch outside the caller's access scope.
func (h Handlers) visibleID(r *api.Request, id string) string {
	if id != "" && sight.FromContext(r.Context()).IsRestricted() {
		if _, err := h.Desk.Records.Get(r.Context(), doc.ID(id)); err != nil {
			return ""
		}
	}
	return id
}

// documentStartPages returns the set of page numbers on which a document starts, according to the file's current
// or proposed split.
func documentStartPages(result doc.Result) map[int]bool {
	out := map[int]bool{1: true}
	if result.Split == nil {
		return out
	}
	for _, d := range result.Split.Documents {
		out[d.Pages[0]] = true
	}
	for _, b := range result.Split.Proposed {
		out[b.Page] = true
	}
	return out
}

// splitPage renders all pages of a file and marks where each document starts.
func (h Handlers) splitPage(r *api.Request) error {
	id := r.DocumentID()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	rec, err := h.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if rec.Result == nil || rec.Result.Pages < 2 {
		return r.Redirect("/documents/" + string(id))
	}
	startPages := documentStartPages(*rec.Result)
	view := ui.SplitForm{Frame: r.Frame("review"), Way: filterView(filterFromQuery(r)), ID: string(id), Name: rec.Name, Revision: rec.Revision}
	view.Asked = rec.Result.Split != nil && len(rec.Result.Split.Proposed) > 0
	for n := 1; n <= rec.Result.Pages; n++ {
		sheet := rec.Result.Split != nil && slices.Contains(rec.Result.Split.Sheets, n)
		view.Pages = append(view.Pages, ui.SplitPage{Number: n, Begins: startPages[n] && !sheet, Sheet: sheet})
	}
	return r.Render(ui.PageStack, view)
}

// submitSplitForm applies or undoes the split in the form and redirects, usually to the next document.
func (h Handlers) submitSplitForm(r *api.Request) error {
	form, err := r.Form()
	if err != nil {
		return err
	}
	id := r.DocumentID()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	action := review.ActionRequest{Revision: formRevision(form), Once: form.Get("once"), By: r.Principal().String()}
	switch form.Get("do") {
	case "stay":
		return r.Redirect("/review/" + string(id) + "/pages" + filterQueryString(filterFromForm(form), ""))
	case "undo":
		if _, err := h.Desk.UndoPageEdit(r.Context(), id, action); err != nil {
			return err
		}
		return r.Redirect("/review")
	}
	rec, err := h.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	whole := form.Get("do") == "whole"
	startPages := form["begin"]
	if whole {
		startPages = nil
	}
	updated, err := h.Desk.EditPages(r.Context(), id, action, splitAtPages(rec, startPages))
	if err != nil {
		return err
	}
	if whole && updated.State.Settled() { // its review continues
		return r.Redirect("/review/" + string(id) + filterQueryString(filterFromForm(form), ""))
	}
	h.Desk.Release(r.Context(), id, reviewerOf(r))
	return h.redirectToNextAfterSplit(r, filterFromForm(form, id), id)
}

// splitAtPages groups the pages of rec into documents that start on the page numbers in startPages. Separator sheets
// are omitted.
func splitAtPages(rec doc.Record, startPages []string) []doc.SplitDocument {
	var out []doc.SplitDocument
	if rec.Result == nil {
		return nil
	}
	for n := 1; n <= rec.Result.Pages; n++ {
		if rec.Result.Split != nil && slices.Contains(rec.Result.Split.Sheets, n) {
			continue
		}
		if len(out) == 0 || slices.Contains(startPages, strconv.Itoa(n)) {
			out = append(out, doc.SplitDocument{Confidence: 1})
		}
		last := &out[len(out)-1]
		last.Pages = append(last.Pages, n)
	}
	return out
}
