package review

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// This file handles the parts of a file that a person has split further, as by answering the question about their
// boundaries. Each has an edit of its own, and an edit of the file replaces and restores it together with its parts.

// isSplitFurther reports whether an edit has made documents from the pages of part, and from no others.
func isSplitFurther(part doc.Record) bool {
	return part.State.Settled() && pageedit.MakesParts(part) && !pageedit.AwaitsParts(part) && len(pageedit.Sources(part.ID, part.Cut)) == 0
}

// Holder is a document that has pages of a file.
type Holder struct {
	doc.Record
	// Pages has the document's pages, as the edit of the file refers to them.
	Pages []doc.PageRef
	// AskedType is the type that a separator sheet or a person has chosen for the pages, or "".
	AskedType string

	file doc.ID
	part int // the index of the part of the file from which the document comes
}

// Holders returns the documents that have the pages of file, in order: the file itself, or else its parts. A part that was
// split further gives way to its own parts. The result includes erased documents, and those outside the caller's access
// scope.
func (s *Service) Holders(ctx context.Context, file doc.Record) (holders []Holder, err error) {
	parts := pageedit.Parts(file)
	if len(parts) == 0 {
		return []Holder{{Record: file, Pages: pageedit.AllPages(file), file: file.ID}}, nil
	}
	for i, d := range parts {
		part, err := s.Records.Get(accessscope.Unrestricted(ctx), file.Children[i])
		if doc.CodeOf(err) == doc.NotFound {
			part, err = doc.Record{Arrival: doc.Arrival{ID: file.Children[i]}, State: doc.StateErased}, nil
		}
		if err != nil {
			return nil, err
		}
		pages := d.Refs(file.ID)
		if part.Parent != file.ID || !isSplitFurther(part) || part.Result.Pages != len(pages) {
			holders = append(holders, Holder{part, pages, d.Type, file.ID, i})
			continue
		}
		inner, err := s.Holders(ctx, part)
		if err != nil {
			return nil, err
		}
		for _, h := range inner {
			for n, p := range h.Pages {
				h.Pages[n] = pages[p.Page-1]
			}
			h.file, h.part = file.ID, i
			holders = append(holders, h)
		}
	}
	return holders, nil
}

// DocumentsOf returns the pages of holders as the documents of an edit of file.
func DocumentsOf(file doc.ID, holders []Holder) []doc.SplitDocument {
	documents := make([]doc.SplitDocument, len(holders))
	for i, h := range holders {
		documents[i] = doc.DocumentOfPages(file, h.Pages)
		documents[i].Type = h.AskedType
	}
	return documents
}

// keepSplitParts returns cut with each part of anchor that was split further in place of that part's documents, if cut
// leaves those documents as they are. They then keep their IDs and their reviews.
func (s *Service) keepSplitParts(ctx context.Context, anchor doc.Record, cut doc.Cut) (*doc.Cut, error) {
	holders, err := s.Holders(ctx, anchor)
	if err != nil {
		return nil, err
	}
	for i, part := range pageedit.Parts(anchor) {
		own := slices.DeleteFunc(slices.Clone(holders), func(h Holder) bool { return h.part != i })
		documents, pages := DocumentsOf(anchor.ID, own), part.Refs(anchor.ID)
		at := slices.IndexFunc(cut.Documents, func(d doc.SplitDocument) bool { return pageedit.SamePages(d, documents[0]) })
		end := min(at+len(documents), len(cut.Documents))
		if own[0].ID == anchor.Children[i] || at < 0 || !slices.EqualFunc(cut.Documents[at:end], documents, pageedit.SamePages) {
			continue
		}
		isInPart := func(p doc.PageRef) bool { return slices.Contains(pages, p) }
		usesPart := func(d doc.SplitDocument) bool { return slices.ContainsFunc(d.Refs(anchor.ID), isInPart) }
		if slices.ContainsFunc(slices.Concat(cut.Documents[:at], cut.Documents[end:]), usesPart) {
			continue // a page that was dropped from the part is now in another document
		}
		cut.Documents = slices.Concat(cut.Documents[:at], []doc.SplitDocument{part}, cut.Documents[end:])
		cut.Omit = slices.DeleteFunc(slices.Clone(cut.Omit), isInPart)
	}
	return &cut, nil
}

// planNestedChanges extends c, a change of a part of parent, to the documents into which that part was split further.
func (s *Service) planNestedChanges(ctx context.Context, parent doc.ID, c change, changes map[doc.ID]change) error {
	part, err := s.Records.Get(ctx, c.id)
	if doc.CodeOf(err) == doc.NotFound {
		return nil
	}
	if err != nil || part.Parent != parent || !isSplitFurther(part) {
		return err
	}
	c.includesParts = true
	changes[c.id] = c
	assemblies := pageedit.Assemblies(part, map[doc.ID]doc.Record{part.ID: part})
	for i, id := range part.Children {
		inner := change{kind: c.kind, id: id, parent: part.ID}
		if c.kind == restorePart {
			inner.assembly = &assemblies[i]
		} else if r, err := s.Records.Get(ctx, id); err != nil && doc.CodeOf(err) != doc.NotFound {
			return err
		} else if r.Parent != part.ID { // the edit has yielded the same bytes, and adopted the document
			continue
		}
		changes[id] = inner
		if err := s.planNestedChanges(ctx, part.ID, inner, changes); err != nil {
			return err
		}
	}
	return nil
}
