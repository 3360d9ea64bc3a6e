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

// splittableFileID returns the ID of the file whose pages can be split or joined for rec: its parent batch, or rec
// itself if it has several pages. Otherwise it returns "".
func splittableFileID(rec doc.Record) string {
	switch {
	case rec.Parent != "" && rec.Channel == batchChannel:
		return string(rec.Parent)
	case rec.Result != nil && rec.Result.Pages > 1:
		return string(rec.ID)
	}
	return ""
}

// visibleID returns the ID of a batch, or "" if the batch is outside the caller's scope, so that no page links to it.
func (w Handlers) visibleID(r *api.Request, id string) string {
	if id != "" && sight.Of(r.Context()).Limited() {
		if _, err := w.Desk.Records.Get(r.Context(), doc.ID(id)); err != nil {
			return ""
		}
	}
	return id
}

// splitFile splits the file in the path into the documents in the JSON body, or undoes the last split.
func (w Handlers) splitFile(r *api.Request) error {
	in := r.Input().(*Cutting)
	if in.Undo == (len(in.Documents) > 0) {
		return doc.Errorf(doc.Invalid, "send \"documents\", or \"undo\"")
	}
	return w.applyAndRespond(r, func() (doc.Record, error) {
		if in.Undo {
			return w.Desk.UndoSplit(r.Context(), r.Document(), in.toMove(r))
		}
		return w.Desk.Cut(r.Context(), r.Document(), in.toMove(r), in.Documents)
	})
}

// documentStartPages returns the set of page numbers on which a document starts, according to the file's current
// or proposed split.
func documentStartPages(r doc.Result) map[int]bool {
	out := map[int]bool{1: true}
	if r.Split == nil {
		return out
	}
	for _, d := range r.Split.Documents {
		out[d.Pages[0]] = true
	}
	for _, b := range r.Split.Proposed {
		out[b.Page] = true
	}
	return out
}

// splitPage renders all pages of a file and marks where each document starts.
func (w Handlers) splitPage(r *api.Request) error {
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	rec, err := w.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if rec.Result == nil || rec.Result.Pages < 2 {
		return r.Redirect("/documents/" + string(id))
	}
	begin := documentStartPages(*rec.Result)
	v := ui.Stack{Frame: r.Frame("review"), Way: filterView(filterFromQuery(r)), ID: string(id), Name: rec.Name, Revision: rec.Revision}
	v.Asked = rec.Result.Split != nil && len(rec.Result.Split.Proposed) > 0
	for n := 1; n <= rec.Result.Pages; n++ {
		sheet := rec.Result.Split != nil && slices.Contains(rec.Result.Split.Sheets, n)
		v.Pages = append(v.Pages, ui.StackPage{Number: n, Begins: begin[n] && !sheet, Sheet: sheet})
	}
	return r.Render(ui.PageStack, v)
}

// submitSplitForm applies or undoes the split in the form and redirects, usually to the next document.
func (w Handlers) submitSplitForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNoSuchDocument.Error()}
	}
	m := review.ActionRequest{Revision: formRevision(v), Once: v.Get("once"), By: r.Who().String()}
	switch v.Get("do") {
	case "stay":
		return r.Redirect("/review/" + string(id) + "/pages" + filterQueryString(filterFromForm(v), ""))
	case "undo":
		if _, err := w.Desk.UndoSplit(r.Context(), id, m); err != nil {
			return err
		}
		return r.Redirect("/review")
	}
	rec, err := w.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	whole := v.Get("do") == "whole"
	begin := v["begin"]
	if whole {
		begin = nil
	}
	now, err := w.Desk.Cut(r.Context(), id, m, splitAtPages(rec, begin))
	if err != nil {
		return err
	}
	if whole && now.State.Settled() { // its review continues
		return r.Redirect("/review/" + string(id) + filterQueryString(filterFromForm(v), ""))
	}
	w.Desk.Free(r.Context(), id, reviewerOf(r))
	return w.redirectToNextAfterSplit(r, filterFromForm(v, id), id)
}

// splitAtPages groups the pages of rec into documents that start on the page numbers in begin. Separator sheets
// are omitted.
func splitAtPages(rec doc.Record, begin []string) []doc.SplitDocument {
	var out []doc.SplitDocument
	if rec.Result == nil {
		return nil
	}
	for n := 1; n <= rec.Result.Pages; n++ {
		if rec.Result.Split != nil && slices.Contains(rec.Result.Split.Sheets, n) {
			continue
		}
		if len(out) == 0 || slices.Contains(begin, strconv.Itoa(n)) {
			out = append(out, doc.SplitDocument{Confidence: 1})
		}
		last := &out[len(out)-1]
		last.Pages = append(last.Pages, n)
	}
	return out
}
