package review

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/store/lineage"
)

// This file checks that an edit of pages is well-formed, and loses no page.

var errTooManySources = doc.Errorf(doc.TooLarge, "a document can be joined with at most %d others: join them in several steps", pageedit.MaxSources)

// newCut returns the edit of the anchor id in canonical form, so that equal edits compare as equal.
func newCut(id doc.ID, by string, documents []doc.SplitDocument, omit []doc.PageRef) (*doc.Cut, error) {
	if len(documents) == 0 {
		return nil, doc.Errorf(doc.Invalid, "no page is left: reject the document instead")
	}
	cut := &doc.Cut{By: by, Omit: slices.Clone(omit)}
	for i, d := range documents {
		if len(d.Pages) == 0 || len(d.From) > 0 && len(d.From) != len(d.Pages) {
			return nil, doc.Errorf(doc.Invalid, "document %d: list at least one page, and in \"from\" one document for each page", i+1)
		}
		d.From = doc.DocumentOfPages(id, d.Refs(id)).From
		cut.Documents = append(cut.Documents, d)
	}
	for i, p := range cut.Omit {
		if p.Document == "" {
			cut.Omit[i].Document = id
		}
	}
	if len(pageedit.Sources(id, cut)) > pageedit.MaxSources {
		return nil, errTooManySources
	}
	return cut, nil
}

// loadSources returns anchor and the documents ids by ID, each with at least one page. A document outside the caller's
// access scope is NotFound.
func (s *Service) loadSources(ctx context.Context, anchor doc.Record, ids []doc.ID) (map[doc.ID]doc.Record, error) {
	files, pages := map[doc.ID]doc.Record{}, 0
	for _, id := range append([]doc.ID{anchor.ID}, ids...) {
		file := anchor
		if id != anchor.ID {
			var err error
			if file, err = s.Records.Get(ctx, id); err != nil {
				return nil, err
			}
		}
		switch {
		case file.State == doc.StateErased:
			return nil, doc.Errorf(doc.Conflict, "document %s was erased, so its pages cannot be used", id)
		case file.Result == nil && !file.State.Settled():
			return nil, notProcessedError(file)
		case file.Result == nil || file.Result.Pages == 0 || file.Join != "":
			return nil, doc.Errorf(doc.Conflict, "document %s has no pages that could be edited", id)
		}
		if files[id], pages = file, pages+file.Result.Pages; len(ids) > 0 && pages > pageedit.MaxPages {
			return nil, doc.Errorf(doc.TooLarge, "the documents have more than %d pages together: join fewer documents", pageedit.MaxPages)
		}
	}
	return files, nil
}

// validateCut returns an error unless cut uses each page of anchor and of its sources at most once, and leaves out only
// blank pages, separator sheets and erased pages. It removes the pages of erased parts from cut.Omit, so that they are not
// shown as dropped.
func (s *Service) validateCut(ctx context.Context, anchor doc.Record, cut *doc.Cut) error {
	files, err := s.loadSources(ctx, anchor, pageedit.Sources(anchor.ID, cut))
	if err != nil {
		return err
	}
	if len(files) == 1 && anchor.Result.Pages < 2 && !lifecycle.HasParts(anchor) {
		return doc.Errorf(doc.Conflict, "document %s has no pages that could be split", anchor.ID)
	}
	used := map[doc.PageRef]bool{}
	use := func(p doc.PageRef) bool {
		file, ok := files[p.Document]
		ok = ok && p.Page >= 1 && p.Page <= file.Result.Pages && !used[p]
		used[p] = true
		return ok
	}
	for i, d := range cut.Documents {
		for _, p := range d.Refs(anchor.ID) {
			if !use(p) {
				return doc.Errorf(doc.Invalid, "document %d: page %d is in another document, or not in the file", i+1, p.Page)
			}
		}
	}
	for _, p := range cut.Omit {
		if _, ok := files[p.Document]; !ok {
			return doc.Errorf(doc.Invalid, "no page of document %s is left: leave that document out of the edit", p.Document)
		}
		if !use(p) {
			return doc.Errorf(doc.Invalid, "page %d of document %s cannot be dropped: it is listed twice, or is not in the file", p.Page, p.Document)
		}
	}
	var missing []doc.PageRef
	for _, id := range slices.Sorted(maps.Keys(files)) {
		for _, p := range pageedit.AllPages(files[id]) {
			if !used[p] && pageedit.HasContent(files[id].Result.EntryOfPage(p.Page).Role) {
				missing = append(missing, p)
			}
		}
	}
	gone, err := s.gonePages(ctx, files, slices.Concat(missing, cut.Omit))
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(missing, func(p doc.PageRef) bool { return !gone[p] }); i >= 0 {
		return doc.Errorf(doc.Invalid, "page %d of document %s is in no new document: add it to one, or drop it", missing[i].Page, missing[i].Document)
	}
	cut.Omit = slices.DeleteFunc(cut.Omit, func(p doc.PageRef) bool { return gone[p] })
	return nil
}

// erasedPages returns those of pages that an erased document had, each with the ID of that document.
func (s *Service) erasedPages(ctx context.Context, pages []doc.PageRef) (map[doc.PageRef]doc.ID, error) {
	if s.Lineage == nil || len(pages) == 0 {
		return nil, nil
	}
	return lineage.ErasedPages(ctx, s.Lineage, pages)
}

// gonePages returns those of pages, which belong to files, that were erased and are in no remaining document.
func (s *Service) gonePages(ctx context.Context, files map[doc.ID]doc.Record, pages []doc.PageRef) (map[doc.PageRef]bool, error) {
	erased, err := s.erasedPages(ctx, pages)
	if err != nil || len(erased) == 0 {
		return nil, err
	}
	gone := map[doc.PageRef]bool{}
	for p := range erased {
		gone[p] = true
	}
	holders, err := s.currentDocuments(ctx, files)
	for _, h := range holders {
		for _, p := range h.Pages {
			delete(gone, p)
		}
	}
	return gone, err
}
