package desk

import (
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// fromBatch is the channel of documents that were cut out of a file of several.
const fromBatch = "batch"

// stackOf names the file whose pages a document's belong to, when there is anything to cut or join.
func stackOf(rec doc.Record) string {
	switch {
	case rec.Parent != "" && rec.Channel == fromBatch:
		return string(rec.Parent)
	case rec.Result != nil && rec.Result.Pages > 1:
		return string(rec.ID)
	}
	return ""
}

// visibleID returns the ID of a batch, or "" if the batch is outside the caller's scope, so that no page links to it.
func (w Workplace) visibleID(r *api.Request, id string) string {
	if id != "" && sight.Of(r.Context()).Limited() {
		if _, err := w.Desk.Records.Get(r.Context(), doc.ID(id)); err != nil {
			return ""
		}
	}
	return id
}

func (w Workplace) cut(r *api.Request) error {
	in := r.Input().(*Cutting)
	if in.Undo == (len(in.Documents) > 0) {
		return doc.Errorf(doc.Invalid, "send \"documents\", or \"undo\"")
	}
	return w.answer(r, func() (doc.Record, error) {
		if in.Undo {
			return w.Desk.Uncut(r.Context(), r.Document(), in.move(r))
		}
		return w.Desk.Cut(r.Context(), r.Document(), in.move(r), in.Documents)
	})
}

// begins gives the first pages of the documents of a file, as it is cut or, where it is whole, as was
// proposed.
func begins(r doc.Result) map[int]bool {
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

// stack shows all pages of a file, with the places where documents begin.
func (w Workplace) stack(r *api.Request) error {
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNowhere.Error()}
	}
	rec, err := w.Desk.Records.Get(r.Context(), id)
	if err != nil {
		return err
	}
	if rec.Result == nil || rec.Result.Pages < 2 {
		return r.Redirect("/documents/" + string(id))
	}
	begin := begins(*rec.Result)
	v := ui.Stack{Frame: r.Frame("review"), Way: wayOf(wish(r)), ID: string(id), Name: rec.Name, Revision: rec.Revision}
	v.Asked = rec.Result.Split != nil && len(rec.Result.Split.Proposed) > 0
	for n := 1; n <= rec.Result.Pages; n++ {
		sheet := rec.Result.Split != nil && slices.Contains(rec.Result.Split.Sheets, n)
		v.Pages = append(v.Pages, ui.StackPage{Number: n, Begins: begin[n] && !sheet, Sheet: sheet})
	}
	return r.Render(ui.PageStack, v)
}

// cutForm takes what a person said of the pages of a file, and shows the next document.
func (w Workplace) cutForm(r *api.Request) error {
	v, err := r.Form()
	if err != nil {
		return err
	}
	id := r.Document()
	if !id.Valid() {
		return &doc.Error{Code: doc.NotFound, Message: errNowhere.Error()}
	}
	m := review.Move{Revision: revisionOf(v), Once: v.Get("once"), By: r.Who().String()}
	switch v.Get("do") {
	case "stay":
		return r.Redirect("/review/" + string(id) + "/pages" + asked(wishIn(v), ""))
	case "undo":
		if _, err := w.Desk.Uncut(r.Context(), id, m); err != nil {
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
	now, err := w.Desk.Cut(r.Context(), id, m, documentsOf(rec, begin))
	if err != nil {
		return err
	}
	if whole && now.State.Settled() { // it goes on where it was
		return r.Redirect("/review/" + string(id) + asked(wishIn(v), ""))
	}
	w.Desk.Free(r.Context(), id, who(r))
	return w.nextAfterCut(r, wishIn(v, id), id)
}

// documentsOf gives the documents that begin on the named pages. Separator sheets stay out.
func documentsOf(rec doc.Record, begin []string) []doc.SplitDocument {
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
