package review

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// joinBacks returns the edit that puts each back behind its front, in the document that has the front. files holds stack,
// a file of fronts that has been split, and the file of backs. sheets has each front of the file, followed by its back.
func (s *Service) joinBacks(ctx context.Context, stack doc.Record, sheets []doc.PageRef, files map[doc.ID]doc.Record) (*doc.Cut, error) {
	holders, err := s.Holders(ctx, stack)
	if err != nil {
		return nil, err
	}
	isKept := map[doc.PageRef]bool{}
	for _, h := range holders {
		for _, front := range h.Pages {
			isKept[front] = true
		}
	}
	// The back of a front that is in no document follows the sheet before it, or else precedes the first sheet.
	cut, last := &doc.Cut{}, doc.PageRef{}
	following := map[doc.PageRef][]doc.PageRef{}
	for sheet := range slices.Chunk(sheets, 2) {
		if front := sheet[0]; isKept[front] {
			last = front
		} else if pageedit.HasContent(stack.Result.EntryOfPage(front.Page).Role) {
			cut.Omit = append(cut.Omit, front)
		}
		following[last] = append(following[last], sheet[1])
	}
	pages := following[doc.PageRef{}]
	for _, h := range holders {
		for _, front := range h.Pages {
			pages = slices.Concat(pages, []doc.PageRef{front}, following[front])
		}
		documents := pageedit.DivideAtSeparators(stack.ID, pages, files)
		documents[0].Type = cmp.Or(h.AskedType, documents[0].Type)
		cut.Documents, pages = append(cut.Documents, documents...), nil
	}
	return cut, nil
}
