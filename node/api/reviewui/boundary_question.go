package reviewui

import (
	"cmp"
	"net/url"
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/reviewui/internal/arrangement"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// This file has the question about a document's open boundaries: the page editor, with the pages of that document only.
// The answer is an edit of the document itself, so it needs no access to the stack, and does not wait for other parts.

// showsBoundaryQuestion reports whether the page of rec is the question about its boundaries. The query parameter
// "values" asks for the review screen instead, on which the document can be rejected or assigned.
func showsBoundaryQuestion(r *api.Request, rec doc.Record) bool {
	return r.Principal().May(auth.Review) && r.Query("values") == "" && isAsking(rec)
}

func isAsking(rec doc.Record) bool {
	return awaitsReview(rec) && hasPages(rec) && review.AsksAboutBoundaries(rec)
}

// askAboutBoundaries renders the question about the open boundaries of rec.
func (h Handlers) askAboutBoundaries(r *api.Request, rec doc.Record) error {
	e, err := h.openQuestion(r, rec)
	if err != nil {
		return err
	}
	return e.render()
}

// openQuestion returns the editor with the pages of rec, cut as proposed.
func (h Handlers) openQuestion(r *api.Request, rec doc.Record) (*pageEditor, error) {
	e := &pageEditor{h: h, r: r, anchor: rec, revision: rec.Revision, opened: rec.ID, filter: filterFromQuery(r), isQuestion: true}
	e.pages = arrangement.PagesOf(rec)
	if err := e.loadSources([]doc.ID{rec.ID}); err != nil {
		return nil, err
	}
	e.presetCuts(rec.ID)
	e.current = doc.PageRef{Document: rec.ID, Page: rec.Result.OpenBoundaries()[0].Page} // so that one key changes the cut
	return e, nil
}

// proposals returns the open boundaries within the documents that have the editor's pages, by the page that follows.
func (e *pageEditor) proposals(only doc.ID) map[doc.PageRef]doc.Boundary {
	found := map[doc.PageRef]doc.Boundary{}
	for _, holder := range e.holders {
		if only != "" && holder.ID != only || !review.AsksAboutBoundaries(holder.Record) {
			continue
		}
		for _, b := range holder.Result.OpenBoundaries() {
			if b.Page > 1 && b.Page <= len(holder.Pages) {
				found[holder.Pages[b.Page-1]] = b
			}
		}
	}
	return found
}

// presetCuts makes the cuts that are proposed within the document only, or within all documents if only is empty.
func (e *pageEditor) presetCuts(only doc.ID) {
	for ref, b := range e.proposals(only) {
		if at := e.pages.Index(ref); at >= 0 && !b.Keep {
			e.pages[at].Begins = true
		}
	}
}

// addQuestion adds the choice of a type to each page of view at which a document may begin.
func (e *pageEditor) addQuestion(view *ui.PageEditor) error {
	types, err := e.h.Desk.Types.List(e.r.Context())
	if err != nil {
		return err
	}
	question, titles := &ui.BoundaryQuestion{Cut: e.h.visibleID(e.r, justSplitID(e.r))}, map[string]string{}
	for _, t := range doc.EnabledTypes(types) {
		titles[t.Name] = cmp.Or(t.Title, titleFromName(t.Name))
		question.Types = append(question.Types, ui.Option{Value: t.Name, Text: titles[t.Name]})
	}
	isDisabled := func(name string) bool { return name != "" && titles[name] == "" }
	proposals := e.proposals("")
	proposals[doc.PageRef{Document: e.anchor.ID, Page: 1}] = doc.Boundary{Type: typeOfFirstPages(e.anchor.Result)}
	for i, p := range e.pages {
		name := cmp.Or(e.anchor.Type, proposals[p.Ref].Type) // the parts of a file for which a type was requested have that type
		if isDisabled(name) || isDisabled(proposals[p.Ref].Type) {
			name = classify.Generic
		}
		view.Pages[i].ProposedType, view.Pages[i].Type = titles[name], p.Type
	}
	view.Question = question
	return nil
}

// typeOfFirstPages returns the type of result, unless all of its values lie beyond its first open boundary. The type is
// then that of a later document.
func typeOfFirstPages(result *doc.Result) string {
	open := result.OpenBoundaries()
	if len(open) == 0 {
		return ""
	}
	found := slices.DeleteFunc(slices.Clone(result.Fields), func(f doc.Field) bool { return f.Page == 0 })
	if len(found) > 0 && !slices.ContainsFunc(found, func(f doc.Field) bool { return f.Page < open[0].Page }) {
		return ""
	}
	return result.Type
}

// continueAfterAnswer redirects to the next question about the same stack, or else into the review queue. answered is the
// document as the answer has left it.
func (h Handlers) continueAfterAnswer(r *api.Request, form url.Values, answered doc.Record) error {
	filter, splitID := filterFromForm(form, answered.ID), doc.ID("")
	if pageedit.MakesParts(answered) {
		splitID = answered.ID
	}
	next, err := h.Desk.NextInStack(r.Context(), reviewerOf(r), filter, answered)
	if err != nil {
		return err
	}
	if next == "" && awaitsReview(answered) && !isAsking(answered) { // its review continues
		return r.Redirect("/review/" + string(answered.ID) + filterQueryString(filter, ""))
	}
	h.Desk.Release(r.Context(), answered.ID, reviewerOf(r))
	if next == "" {
		return h.redirectToNextAfterSplit(r, filter, splitID)
	}
	return r.Redirect("/review/" + string(next) + filterQueryString(filter, splitID))
}
