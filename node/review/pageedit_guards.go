package review

import (
	"context"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// This file refuses the edits of pages that would evade a legal hold, an access scope or an erasure, or that would put a
// page into two documents.

var errPartsOutOfScope = doc.Errorf(doc.Forbidden, "the file contains documents outside your access scope: ask a colleague who has access to all of them")

// checkPageEdit returns an error unless the caller may change the anchor from the revision current to the edit in next.
func (s *Service) checkPageEdit(ctx context.Context, current, next doc.Record) error {
	all := accessscope.Unrestricted(ctx)
	if err := s.checkHold(ctx, next.ID); err != nil {
		return err
	}
	files, err := s.loadSources(all, next, pageedit.Sources(next.ID, next.Cut))
	if err != nil {
		return err
	}
	if err := s.checkFormats(all, next, files); err != nil {
		return err
	}
	changes, err := s.planChanges(all, next)
	if err != nil {
		return err
	}
	for _, c := range changes {
		if err := s.checkChange(ctx, next, c); err != nil {
			return err
		}
	}
	return s.checkErasures(all, current, next, changes)
}

// checkChange returns an error unless the caller may make one of the changes that the edit of anchor requires.
func (s *Service) checkChange(ctx context.Context, anchor doc.Record, c change) error {
	r, err := s.Records.Get(accessscope.Unrestricted(ctx), c.id)
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	}
	if err != nil || !c.isDue(anchor, r) {
		return err
	}
	if _, err := s.Records.Get(ctx, c.id); doc.CodeOf(err) == doc.NotFound {
		return errPartsOutOfScope
	}
	return s.checkConflicts(ctx, anchor, c, r)
}

// checkConflicts returns Conflict unless r, a document for which c is due, can be changed now.
func (s *Service) checkConflicts(ctx context.Context, anchor doc.Record, c change, r doc.Record) error {
	switch {
	case c.kind == restorePart || c.kind == releaseSource:
		return nil
	case lifecycle.IsReplaced(r) && r.ReplacedBy == "":
		return pageedit.CheckNotReplaced(r)
	case lifecycle.IsReplaced(r):
		return s.editedFurtherError(ctx, r)
	case c.kind == takeSource && !r.State.Settled() && (!pageedit.MakesParts(r) || anchor.ID < r.ID):
		return pageedit.ErrBusy // of two edits that need each other's anchor, only one may wait
	case c.includesParts:
	case pageedit.MakesParts(r), c.kind == replacePart && len(pageedit.Parts(r)) > 0:
		return s.editedFurtherError(ctx, r)
	}
	return s.checkHold(ctx, r.ID)
}

// editedFurtherError returns the Conflict for a document whose pages another edit has taken. It names the documents that
// have the pages now, if the caller may see them.
func (s *Service) editedFurtherError(ctx context.Context, r doc.Record) error {
	anchor := r
	if r.ReplacedBy != "" {
		anchor, _ = s.Records.Get(accessscope.Unrestricted(ctx), r.ReplacedBy) // without it, the message names no document
	}
	for _, id := range anchor.Children {
		if _, err := s.Records.Get(ctx, id); err == nil {
			return doc.Errorf(doc.Conflict, "pages of document %s are now in document %s: use that document, or undo its edit first", r.ID, id)
		}
	}
	return doc.Errorf(doc.Conflict, "another edit has taken some of the pages: undo that edit first")
}

// IsUnderHold reports whether a legal hold prevents edits of the pages of the document id.
func (s *Service) IsUnderHold(ctx context.Context, id doc.ID) bool {
	return doc.CodeOf(s.checkHold(ctx, id)) == doc.Conflict
}

// checkHold refuses to replace a document under legal hold. A retention period does not stop a reviewer from repairing
// pages: the replaced document stays stored, and cannot be erased before its period ends.
func (s *Service) checkHold(ctx context.Context, id doc.ID) error {
	if s.CheckHold == nil {
		return nil
	}
	err := s.CheckHold(ctx, id)
	switch {
	case doc.CodeOf(err) != doc.Conflict:
		return err
	case accessscope.FromContext(ctx).Equal(accessscope.Nobody): // the document may be outside the reader's access scope
		return doc.Errorf(doc.Conflict, "one of the documents is under legal hold")
	}
	return doc.Errorf(doc.Conflict, "the pages of document %s cannot be edited, because it is under legal hold: have the hold released first", id)
}

// checkFormats returns Conflict if the edit of anchor would take the password or the XML from one of files. An e-invoice
// may still be split, because it may enclose other documents; its parts then wait for review.
func (s *Service) checkFormats(ctx context.Context, anchor doc.Record, files map[doc.ID]doc.Record) error {
	if !pageedit.MakesParts(anchor) {
		return nil
	}
	for _, id := range slices.Sorted(maps.Keys(files)) {
		revisions, err := s.Records.Revisions(ctx, id)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(revisions, func(r doc.Record) bool { return r.Reason != nil && r.Reason.Detail == doc.DetailPassword }) {
			return doc.Errorf(doc.Conflict, "document %s has a password, which the new document would lack: upload it without a password", id)
		}
		isEInvoice := slices.ContainsFunc(revisions, func(r doc.Record) bool { return r.Result != nil && hasXML(*r.Result) })
		if isEInvoice && pageedit.Rearranges(anchor.ID, anchor.Cut) {
			return doc.Errorf(doc.Conflict, "document %s is an e-invoice, whose XML the new document would lack: keep it as it is", id)
		}
	}
	return nil
}

// hasXML reports whether r was read from an e-invoice.
func hasXML(r doc.Result) bool {
	return slices.ContainsFunc(r.Fields, func(f doc.Field) bool { return f.Source == doc.FromXML })
}

// checkErasures returns Conflict if the edit in next would make or restore a document with a page of an erased one.
// current is the anchor before the edit. A part that the edit leaves as it is does not count, even if it is erased.
func (s *Service) checkErasures(ctx context.Context, current, next doc.Record, changes []change) error {
	var pages []doc.PageRef
	switch {
	case pageedit.MakesParts(next):
		for _, d := range next.Cut.Documents {
			if !slices.ContainsFunc(pageedit.Parts(current), func(kept doc.SplitDocument) bool { return pageedit.SamePages(kept, d) }) {
				pages = append(pages, d.Refs(next.ID)...)
			}
		}
	case len(pageedit.Parts(current)) > 0:
		pages = pageedit.AllPages(next)
	}
	for _, c := range changes {
		if c.kind != releaseSource {
			continue
		}
		r, err := s.Records.Get(ctx, c.id)
		if err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		}
		if c.isDue(next, r) && len(pageedit.Parts(r)) == 0 { // the parts of a batch are changes of their own
			pages = append(pages, pageedit.AllPages(r)...)
		}
	}
	erased, err := s.erasedPages(ctx, pages)
	if i := slices.IndexFunc(pages, func(p doc.PageRef) bool { return erased[p] != "" }); i >= 0 {
		return doc.Errorf(doc.Conflict, "page %d of document %s was erased and cannot return: edit the pages without it", pages[i].Page, pages[i].Document)
	}
	return err
}
