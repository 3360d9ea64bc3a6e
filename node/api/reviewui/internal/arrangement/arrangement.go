// Package arrangement models the list of pages that the page editor shows, and the changes that the editor offers.
//
// It only builds lists. Package review decides whether an arrangement may be saved.
package arrangement

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Page is one page of an arrangement.
type Page struct {
	Ref     doc.PageRef
	Entry   doc.PageEntry
	Begins  bool // a document begins here or, if the page is dropped, at the next page that is kept
	Dropped bool
	Type    string // the type that the user has chosen for the document that begins here
}

// List is an arrangement: the pages of one or more documents in order, with the dropped pages in between.
type List []Page

// PagesOf returns the pages of rec in the order of its file. Separator sheets are dropped.
func PagesOf(rec doc.Record) List {
	if rec.Result == nil {
		return nil
	}
	var list List
	for n := 1; n <= rec.Result.Pages; n++ {
		entry := rec.Result.EntryOfPage(n)
		list = append(list, Page{Ref: doc.PageRef{Document: rec.ID, Page: n}, Entry: entry, Dropped: entry.Role == doc.PageSeparator})
	}
	return list
}

// storedDocuments returns the documents into which a person, or else Recto, arranged the pages of anchor.
func storedDocuments(anchor doc.Record) []doc.SplitDocument {
	switch {
	case anchor.Cut != nil:
		return anchor.Cut.Documents
	case anchor.Result != nil && anchor.Result.Split != nil:
		return anchor.Result.Split.Documents
	}
	return nil
}

// Current returns the stored arrangement of anchor, without the entries of the pages.
func Current(anchor doc.Record) List {
	documents := storedDocuments(anchor)
	if len(documents) == 0 {
		return PagesOf(anchor)
	}
	var list List
	for _, d := range documents {
		for i, ref := range d.Refs(anchor.ID) {
			list = append(list, Page{Ref: ref, Begins: i == 0})
		}
	}
	return list
}

// Index returns the position of a page, or -1.
func (l List) Index(ref doc.PageRef) int {
	return slices.IndexFunc(l, func(p Page) bool { return p.Ref == ref })
}

// WithAllPagesOf returns l with the entries of the pages of source. A page of source that l lacks is inserted as dropped,
// after the page that precedes it in source.
func (l List) WithAllPagesOf(source doc.Record) List {
	l = slices.Clone(l)
	next := max(0, slices.IndexFunc(l, func(p Page) bool { return p.Ref.Document == source.ID }))
	for _, page := range PagesOf(source) {
		at := l.Index(page.Ref)
		if at < 0 {
			at, page.Dropped = next, true
			l = slices.Insert(l, at, page)
		}
		l[at].Entry, next = page.Entry, at+1
	}
	return l
}

// Without returns l without the pages that match. The boundaries between the remaining pages stay.
func (l List) Without(matches func(doc.PageRef) bool) List {
	var out List
	begins := false
	for _, p := range l {
		if begins = begins || p.Begins; !matches(p.Ref) {
			p.Begins, begins = begins, false
			out = append(out, p)
		}
	}
	return out
}

// Append returns l with pages at the end of the document that contains the page in, or of the last document if there is
// no such page. Pages that l has already are moved.
func (l List) Append(pages List, in doc.PageRef) List {
	l = l.Without(func(ref doc.PageRef) bool { return pages.Index(ref) >= 0 })
	end := len(l)
	if at := l.Index(in); at >= 0 {
		if n := slices.IndexFunc(l[at+1:], func(p Page) bool { return p.Begins }); n >= 0 {
			end = at + 1 + n
		}
	}
	return slices.Insert(l, end, pages...)
}

// Replace returns l with pages after the page old, which is dropped. Pages that l has already are moved.
func (l List) Replace(old doc.PageRef, pages List) List {
	l = l.Without(func(ref doc.PageRef) bool { return pages.Index(ref) >= 0 })
	at := l.Index(old)
	if at < 0 {
		return append(l, pages...)
	}
	l[at].Dropped = true
	return slices.Insert(l, at+1, pages...)
}

// sections splits l at each page that begins a document. A section may consist of dropped pages only.
func (l List) sections() []List {
	var out []List
	for i, p := range l {
		if i == 0 || p.Begins {
			out = append(out, nil)
		}
		out[len(out)-1] = append(out[len(out)-1], p)
	}
	return out
}

// Edit returns the documents and the dropped pages of l, as an edit of anchor. A document has the type that was chosen
// at its beginning. Otherwise, if there are several documents, one that begins where it did before keeps its requested type.
func (l List) Edit(anchor doc.Record) (documents []doc.SplitDocument, omit []doc.PageRef) {
	for _, section := range l.sections() {
		var kept []doc.PageRef
		for _, p := range section {
			if p.Dropped {
				omit = append(omit, p.Ref)
			} else {
				kept = append(kept, p.Ref)
			}
		}
		if len(kept) > 0 {
			d := doc.DocumentOfPages(anchor.ID, kept)
			d.Type = section[0].Type
			documents = append(documents, d)
		}
	}
	types := map[doc.PageRef]string{}
	for _, d := range storedDocuments(anchor) {
		if len(d.Pages) > 0 && len(documents) > 1 {
			types[d.Refs(anchor.ID)[0]] = d.Type
		}
	}
	for i, d := range documents {
		documents[i].Type = cmp.Or(d.Type, types[d.Refs(anchor.ID)[0]])
	}
	return documents, omit
}
