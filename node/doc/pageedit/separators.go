package pageedit

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// FindStarts returns the indexes of the joined pages at which a separator sheet starts another document. Blank pages
// after a sheet, such as its back, stay with the document before it, so that every document has content. A page whose
// printed number continues that before the sheet starts no document.
func FindStarts(pages []doc.PageEntry) (starts []int) {
	var last *doc.PageEntry // the latest page with content
	isSeparated, start := false, -1
	for i, p := range pages {
		switch {
		case p.Role == doc.PageSeparator:
			isSeparated, start = true, -1
			continue
		case p.Role == doc.PageBlank:
			continue
		case start < 0:
			start = i
		}
		if p.Role == doc.PageBack {
			continue
		}
		if isSeparated && last != nil && !continuesNumbers(*last, p) {
			starts = append(starts, start)
		}
		last, isSeparated = &pages[i], false
	}
	return starts
}

func continuesNumbers(before, next doc.PageEntry) bool {
	return before.Printed > 0 && next.Printed == before.Printed+1 && next.Of == before.Of
}

// DivideAtSeparators returns the documents of refs, which are pages of files, for an edit of anchor. It leaves out the
// separator sheets. A document keeps the type that its sheet has asked for.
func DivideAtSeparators(anchor doc.ID, refs []doc.PageRef, files map[doc.ID]doc.Record) (documents []doc.SplitDocument) {
	entryOf := func(p doc.PageRef) doc.PageEntry { return files[p.Document].Result.EntryOfPage(p.Page) }
	entries := make([]doc.PageEntry, len(refs))
	for i, p := range refs {
		entries[i] = entryOf(p)
	}
	types := map[doc.PageRef]string{}
	for id, file := range files {
		for _, d := range Parts(file) {
			if i := slices.IndexFunc(d.Pages, func(n int) bool { return HasContent(file.Result.EntryOfPage(n).Role) }); i >= 0 {
				types[d.Refs(id)[i]] = d.Type
			}
		}
	}
	from := 0
	for _, end := range append(FindStarts(entries), len(refs)) {
		pages := slices.DeleteFunc(slices.Clone(refs[from:end]), func(p doc.PageRef) bool { return entryOf(p).Role == doc.PageSeparator })
		d := doc.DocumentOfPages(anchor, pages)
		if i := slices.IndexFunc(pages, func(p doc.PageRef) bool { return types[p] != "" }); i >= 0 {
			d.Type = types[pages[i]]
		}
		documents, from = append(documents, d), end
	}
	return documents
}
