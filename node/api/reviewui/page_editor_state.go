package reviewui

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/reviewui/internal/arrangement"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// pageEditor is the state of the page editor during one request. Between requests, the form holds all of it.
type pageEditor struct {
	h Handlers
	r *api.Request

	anchor   doc.Record   // the file whose revision stores the edit
	revision uint64       // of anchor, as the user saw it
	opened   doc.ID       // the document to which Cancel returns
	sources  []doc.Record // the documents whose pages are shown
	pages    arrangement.List
	current  doc.PageRef // the selected page, if any
	filter   review.QueueFilter
	search   string // narrows the documents that can be added

	isQuestion bool                       // the editor asks about the open boundaries of anchor
	holdersOf  map[doc.ID][]review.Holder // the documents that have the pages of each source, also those that the user may not see
	holders    []review.Holder            // those of them that the user may see, and that saving may replace

	problems []ui.PageProblem
	failure  string // why saving failed
}

// hasPages reports whether rec has pages that can be shown. An archive of files that were uploaded as one document has none.
func hasPages(rec doc.Record) bool {
	return rec.Result != nil && rec.Result.Pages > 0 && rec.State != doc.StateErased && rec.Join == ""
}

// isArranged reports whether the children of rec were made from its pages.
func isArranged(rec doc.Record) bool {
	return hasPages(rec) && len(pageedit.Parts(rec)) > 0
}

// visibleDocument returns a document if it exists and is within the caller's access scope.
func (h Handlers) visibleDocument(r *api.Request, id doc.ID) (rec doc.Record, ok bool, err error) {
	if !id.Valid() {
		return rec, false, nil
	}
	rec, err = h.Desk.Records.Get(r.Context(), id)
	if doc.CodeOf(err) == doc.NotFound {
		return doc.Record{}, false, nil
	}
	return rec, err == nil, err
}

// anchorOf returns the file whose arrangement has the pages of rec: the file that replaced rec, or the file from which
// rec was made. It returns rec if there is no such file that the caller may see, or if one of its sources is erased.
func (h Handlers) anchorOf(r *api.Request, rec doc.Record) (doc.Record, error) {
	if isArranged(rec) && !lifecycle.IsReplaced(rec) {
		return rec, nil
	}
	file, ok, err := h.visibleDocument(r, cmp.Or(rec.ReplacedBy, rec.Parent))
	for _, id := range pageedit.Sources(file.ID, file.Cut) {
		if source, _, err := h.visibleDocument(r, id); err != nil || source.State == doc.StateErased && !lifecycle.IsReplaced(rec) {
			return rec, err
		}
	}
	if ok && hasPages(file) && (lifecycle.IsReplaced(rec) || isArranged(file) && slices.Contains(file.Children, rec.ID)) {
		return file, nil
	}
	return rec, err
}

// pagesInAnchor returns the pages of rec as the arrangement of the anchor refers to them.
func (e *pageEditor) pagesInAnchor(rec doc.Record) arrangement.List {
	holders := e.holdersOf[e.anchor.ID]
	i := slices.IndexFunc(holders, func(h review.Holder) bool { return h.ID == rec.ID })
	if i < 0 || !isArranged(e.anchor) {
		return arrangement.PagesOf(rec)
	}
	var pages arrangement.List
	for _, ref := range holders[i].Pages {
		pages = append(pages, arrangement.Page{Ref: ref})
	}
	return pages
}

// arrangedAnchor returns the anchor with the cuts within the parts that were split further, as if they were its own.
func (e *pageEditor) arrangedAnchor() doc.Record {
	anchor := e.anchor
	if isArranged(anchor) && anchor.State.Settled() {
		anchor.Cut = &doc.Cut{Documents: review.DocumentsOf(anchor.ID, e.holdersOf[anchor.ID])}
	}
	return anchor
}

// openEditor returns the editor with the stored arrangement that contains the pages of opened, and with the cuts that are
// proposed within opened.
func (h Handlers) openEditor(r *api.Request, opened doc.Record) (*pageEditor, error) {
	anchor, err := h.anchorOf(r, opened)
	if err != nil {
		return nil, err
	}
	return h.openEditorAt(r, anchor, opened)
}

// openEditorAt is like openEditor, with the arrangement of anchor.
func (h Handlers) openEditorAt(r *api.Request, anchor, opened doc.Record) (*pageEditor, error) {
	e := &pageEditor{h: h, r: r, anchor: anchor, revision: anchor.Revision, opened: opened.ID, filter: filterFromQuery(r)}
	if !hasPages(anchor) {
		e.report("no_pages", anchor.Name)
		return e, nil
	}
	if err := e.loadHolders(anchor); err != nil {
		return nil, err
	}
	e.pages = arrangement.Current(e.arrangedAnchor())
	if err := e.loadSources([]doc.ID{anchor.ID}); err != nil {
		return nil, err
	}
	if own := e.pagesInAnchor(opened); len(own) > 0 {
		e.current = own[0].Ref
	}
	e.presetCuts(opened.ID)
	return e, nil
}

// loadHolders loads the documents that have the pages of file, unless it has done so before.
func (e *pageEditor) loadHolders(file doc.Record) error {
	if _, done := e.holdersOf[file.ID]; done {
		return nil
	}
	holders, err := e.h.Desk.Holders(e.r.Context(), file)
	if err != nil {
		return err
	}
	if e.holdersOf == nil {
		e.holdersOf = map[doc.ID][]review.Holder{}
	}
	e.holdersOf[file.ID] = holders
	for _, holder := range holders {
		visible, ok, err := e.h.visibleDocument(e.r, holder.ID)
		if err != nil {
			return err
		}
		if holder.Record = visible; ok && hasPages(visible) && !lifecycle.IsReplaced(visible) {
			e.holders = append(e.holders, holder)
		}
	}
	return nil
}

// editorFromForm returns the editor with the arrangement in a submitted form. A form without the field "page" has the
// pages of the file in the path, in their order.
func (h Handlers) editorFromForm(r *api.Request, form url.Values) (*pageEditor, error) {
	anchor, err := h.requestedDocument(r)
	if err != nil {
		return nil, err
	}
	e := &pageEditor{h: h, r: r, anchor: anchor, revision: formRevision(form), opened: anchor.ID, filter: filterFromForm(form)}
	e.current, e.search = e.parseKey(form.Get("current")), form.Get("q")
	e.isQuestion = form.Has("question")
	if id := doc.ID(form.Get("opened")); id.Valid() {
		e.opened = id
	}
	if !form.Has("page") {
		e.pages = arrangement.PagesOf(anchor)
	}
	seen := map[doc.PageRef]bool{}
	for _, key := range form["page"] {
		if ref := e.parseKey(key); !seen[ref] {
			seen[ref], e.pages = true, append(e.pages, arrangement.Page{Ref: ref, Dropped: slices.Contains(form["drop"], key)})
		}
	}
	for i, page := range e.pages {
		e.pages[i].Begins, e.pages[i].Type = slices.Contains(form["begin"], e.key(page.Ref)), form.Get("type."+e.key(page.Ref))
	}
	var ids []doc.ID
	for _, id := range form["source"] {
		ids = append(ids, doc.ID(id))
	}
	return e, e.loadSources(ids)
}

// key returns the name of a page in the form: its number for a page of the anchor, and otherwise "ID.number".
func (e *pageEditor) key(ref doc.PageRef) string {
	if ref.Document == e.anchor.ID {
		return strconv.Itoa(ref.Page)
	}
	return string(ref.Document) + "." + strconv.Itoa(ref.Page)
}

// parseKey is the inverse of key. A malformed key yields a page that does not exist.
func (e *pageEditor) parseKey(key string) doc.PageRef {
	id, number, ok := strings.Cut(key, ".")
	if !ok {
		id, number = string(e.anchor.ID), key
	}
	page, _ := strconv.Atoi(number)
	return doc.PageRef{Document: doc.ID(id), Page: page}
}

// loadSources loads the documents in ids and those of all pages, and completes the pages. It removes and reports the pages
// that the caller cannot see.
func (e *pageEditor) loadSources(ids []doc.ID) error {
	for _, page := range e.pages {
		ids = append(ids, page.Ref.Document)
	}
	counts := map[doc.ID]int{}
	e.sources = nil
	for _, id := range ids {
		if _, done := counts[id]; done {
			continue
		}
		if len(counts) > pageedit.MaxSources {
			return doc.Errorf(doc.TooLarge, "a document can be joined with at most %d others: join them in several steps", pageedit.MaxSources)
		}
		source, ok, err := e.loadDocument(id)
		if err != nil {
			return err
		}
		if counts[id] = 0; ok && hasPages(source) {
			counts[id], e.sources, e.pages = source.Result.Pages, append(e.sources, source), e.pages.WithAllPagesOf(source)
			if err := e.loadHolders(source); err != nil {
				return err
			}
		}
	}
	before := len(e.pages)
	e.pages = e.pages.Without(func(ref doc.PageRef) bool { return ref.Page < 1 || ref.Page > counts[ref.Document] })
	if len(e.pages) < before {
		e.report("unavailable", "")
	}
	return nil
}

// loadDocument is like visibleDocument, but also finds a document that another node has only just acknowledged.
func (e *pageEditor) loadDocument(id doc.ID) (doc.Record, bool, error) {
	if id.Valid() {
		if err := e.r.ResolveDocuments(id); err != nil {
			return doc.Record{}, false, err
		}
	}
	return e.h.visibleDocument(e.r, id)
}

func (e *pageEditor) report(key, name string) {
	if problem := (ui.PageProblem{Key: key, Name: name}); !slices.Contains(e.problems, problem) {
		e.problems = append(e.problems, problem)
	}
}

func (e *pageEditor) sourceIDs() []doc.ID {
	var ids []doc.ID
	for _, source := range e.sources {
		ids = append(ids, source.ID)
	}
	return ids
}

// add inserts the pages of a document in place of the selected page, or else at the end of the selected page's document.
func (e *pageEditor) add(id doc.ID, replaces bool) error {
	rec, ok, err := e.loadDocument(id)
	switch {
	case err != nil:
		return err
	case !ok:
		e.report("unavailable", "")
		return nil
	case !hasPages(rec):
		e.report("no_pages", rec.Name)
		return nil
	case slices.Contains(e.sourceIDs(), id):
		e.report("added_before", rec.Name)
		return nil
	}
	pages := e.pagesInAnchor(rec)
	if replaces {
		e.pages = e.pages.Replace(e.current, pages)
	} else {
		e.pages = e.pages.Append(pages.DividedAtSeparators(), e.current)
	}
	e.current, e.search = pages[0].Ref, ""
	return e.loadSources(e.sourceIDs())
}

// remove takes a document other than the anchor out of the arrangement. Unlike dropping its pages, this leaves the
// document as it is.
func (e *pageEditor) remove(id doc.ID) {
	if id != e.anchor.ID {
		e.pages = e.pages.Without(func(ref doc.PageRef) bool { return ref.Document == id })
		e.sources = slices.DeleteFunc(e.sources, func(source doc.Record) bool { return source.ID == id })
	}
}

func (e *pageEditor) sortByPrintedNumber() {
	var unclear int
	if e.pages, unclear = e.pages.SortByPrintedNumber(); unclear > 0 {
		e.report("unclear_numbers", "")
	}
}
