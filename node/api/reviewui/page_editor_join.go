package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/reviewui/internal/arrangement"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// This file has the ways in which the page editor combines two files.

// scan is a file as it was delivered, and those of its documents that the user has selected.
type scan struct {
	file     doc.Record
	selected int // pages
}

// openJoin returns the editor with the pages of opened, and those of the documents joined.
func (h Handlers) openJoin(r *api.Request, opened doc.Record, joined []doc.ID) (*pageEditor, error) {
	sides, err := h.findFrontsAndBacks(r, append([]doc.ID{opened.ID}, joined...))
	if err != nil {
		return nil, err
	}
	if sides != nil {
		return h.openStackWithBacks(r, sides[0], sides[1], opened.ID)
	}
	e, err := h.openEditor(r, opened)
	if err != nil || len(joined) == 0 {
		return e, err
	}
	for _, id := range joined {
		if err := e.add(id, false); err != nil {
			return nil, err
		}
	}
	e.applyPrintedJoin(true)
	return e, nil
}

// scannedFileOf returns the outermost file that the caller may see and from whose pages rec was split, or else rec.
func (h Handlers) scannedFileOf(r *api.Request, rec doc.Record) (doc.Record, error) {
	for {
		file, ok, err := h.visibleDocument(r, rec.Parent)
		if !ok || !isArranged(file) || !slices.Contains(file.Children, rec.ID) || len(pageedit.Sources(file.ID, file.Cut)) > 0 {
			return rec, err
		}
		rec = file
	}
}

// findFrontsAndBacks returns the two files from which the documents ids come, if they can be the sides of a stack that was
// split: they have equally many pages, and all of one file is selected. Lists show the parts of a split file, and not the
// file itself. Otherwise findFrontsAndBacks returns nil.
func (h Handlers) findFrontsAndBacks(r *api.Request, ids []doc.ID) ([]doc.Record, error) {
	var scans []scan
	for _, id := range ids {
		rec, ok, err := h.visibleDocument(r, id)
		if !ok || !hasPages(rec) {
			return nil, err
		}
		file, err := h.scannedFileOf(r, rec)
		if err != nil {
			return nil, err
		}
		i := slices.IndexFunc(scans, func(s scan) bool { return s.file.ID == file.ID })
		if i < 0 {
			i, scans = len(scans), append(scans, scan{file: file})
		}
		if scans[i].selected += rec.Result.Pages; len(scans) > 2 {
			return nil, nil
		}
	}
	isWhole := func(s scan) bool { return s.selected >= s.file.Result.Pages-sheetsOf(s.file) }
	if len(scans) != 2 || scans[0].file.Result.Pages != scans[1].file.Result.Pages || !slices.ContainsFunc(scans, isWhole) {
		return nil, nil
	}
	isStack := func(file doc.Record) bool { return isArranged(file) || isAsking(file) }
	switch a, b := scans[0].file, scans[1].file; {
	case !isStack(a) && !isStack(b), len(pageedit.Sources(a.ID, a.Cut))+len(pageedit.Sources(b.ID, b.Cut)) > 0:
		return nil, nil
	case !isStack(a), isStack(b) && a.Cut == nil && (b.Cut != nil || b.ReceivedAt.Before(a.ReceivedAt)): // the fronts are scanned first
		return []doc.Record{b, a}, nil
	default:
		return []doc.Record{a, b}, nil
	}
}

// sheetsOf returns the number of separator sheets at which file was split.
func sheetsOf(file doc.Record) int {
	if file.Result.Split == nil {
		return 0
	}
	return len(file.Result.Split.Sheets)
}

// openStackWithBacks returns the editor in which each of backs follows its front, in the front's document. Unless the
// printed numbers show otherwise, the stack was turned over.
func (h Handlers) openStackWithBacks(r *api.Request, fronts, backs doc.Record, opened doc.ID) (*pageEditor, error) {
	e, err := h.openEditorAt(r, fronts, fronts)
	if err != nil {
		return nil, err
	}
	e.opened = opened
	e.presetCuts("")
	e.pages = append(e.pages, arrangement.PagesOf(backs)...)
	if err := e.loadSources([]doc.ID{fronts.ID, backs.ID}); err != nil {
		return nil, err
	}
	join, ok := arrangement.PrintedJoin(e.joins())
	if !ok {
		join = arrangement.Join{First: fronts.ID, Order: doc.JoinInterleaveReversed}
	}
	e.applyJoin(joinName(join))
	return e, nil
}

// joins returns the ways to combine the sources, if there are two.
func (e *pageEditor) joins() []arrangement.Join {
	if len(e.sources) != 2 {
		return nil
	}
	var stored [][]doc.PageRef
	for _, source := range e.sources {
		if isArranged(source) && len(pageedit.Sources(source.ID, source.Cut)) == 0 {
			for _, holder := range e.holdersOf[source.ID] {
				stored = append(stored, holder.Pages)
			}
		}
	}
	return e.pages.Joins(e.sources[0].ID, e.sources[1].ID, stored...)
}

func joinName(j arrangement.Join) string { return string(j.Order) + "." + string(j.First) }

// applyJoin arranges the pages in the named way. The document that comes first becomes the anchor, unless that would
// abandon a stored arrangement.
func (e *pageEditor) applyJoin(name string) {
	joins := e.joins()
	i := slices.IndexFunc(joins, func(j arrangement.Join) bool { return joinName(j) == name })
	if i < 0 {
		return
	}
	e.pages, e.current = joins[i].Pages, doc.PageRef{}
	first := e.sources[slices.Index(e.sourceIDs(), joins[i].First)]
	if first.ID != e.anchor.ID && !isArranged(e.anchor) && first.Channel != accessscope.BatchChannel {
		e.anchor, e.revision, e.isQuestion = first, first.Revision, false
	}
}

// applyPrintedJoin arranges the pages of two sources as their printed numbers show, if they show one way. It leaves a
// stored arrangement alone, and sorts single pages only if maySort is set.
func (e *pageEditor) applyPrintedJoin(maySort bool) {
	if join, ok := arrangement.PrintedJoin(e.joins()); ok && e.anchor.Cut == nil && (maySort || join.Order != arrangement.ByPrintedNumber) {
		e.applyJoin(joinName(join))
	}
}
