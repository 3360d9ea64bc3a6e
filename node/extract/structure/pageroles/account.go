// Package pageroles makes the account of a file's pages: which of them are content, blank, separator sheets or backs, and
// which is the head of the document. Splitting, detection and the readers take these decisions from here.
//
// A user may drop a page that is no content without a review, so a page counts as content in case of doubt.
package pageroles

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
)

// Account holds the pages of a file and their roles. Its methods take the index of a page. The zero value has no pages.
type Account struct {
	pages []doc.Page
	roles []doc.PageRole
}

// Of returns the account of pages, which are in the order of their file. A role depends only on its page, so a page has
// the same role in a batch and in the document that is split from it.
func Of(pages []doc.Page) Account {
	a := Account{pages: pages, roles: make([]doc.PageRole, len(pages))}
	for i, p := range pages {
		a.roles[i] = roleOf(p)
	}
	return a
}

// Pages returns all pages, in the order of the file.
func (a Account) Pages() []doc.Page { return a.pages }

// Role returns the role of a page.
func (a Account) Role(i int) doc.PageRole { return a.roles[i] }

// Slice returns the account of the pages from the index from up to, but not including, the index to.
func (a Account) Slice(from, to int) Account { return Account{a.pages[from:to], a.roles[from:to]} }

// Entries returns the entries of [doc.Result.PageAccount] for the pages that are no content.
func (a Account) Entries() (entries []doc.PageEntry) {
	for i, role := range a.roles {
		if role != doc.PageContent {
			entries = append(entries, doc.PageEntry{Page: i + 1, Role: role})
		}
	}
	return entries
}

// SeparatorCode reports whether a page has the code that begins a new document, and which type the code asks for. The
// page is a separator sheet, or else the first page of that document.
func (a Account) SeparatorCode(i int) (typ string, ok bool) { return patchcode.Separator(a.pages[i]) }

// MayBeBack reports whether a page is a scan with so little on it that it may be the back of the page with the index
// front. Unlike the role back, that is no reason to drop the page.
func (a Account) MayBeBack(i, front int) bool {
	return a.pages[i].Source == doc.FromOCR && isSparse(a.pages[i], a.pages[front].Words)
}

// Head returns the index of the document's first page. It is 0 if no page has content with text.
//
// A page with little text or with a separator code may be a short cover, or a first page with a patch code. It therefore
// gives way only to a page with a title.
func (a Account) Head() int {
	if len(a.pages) < 2 {
		return 0
	}
	first := -1
	for i, p := range a.pages {
		if a.roles[i] != doc.PageContent || !hasText(p) {
			continue
		}
		_, hasCode := a.SeparatorCode(i)
		isFull := !hasCode && !isSparse(p, nil)
		switch {
		case isFull && first < 0, hasTitle(p):
			return i
		case isFull:
			return first
		case first < 0:
			first = i
		}
	}
	return max(0, first)
}

// HeadFirst returns the pages that readers work on, beginning with the head. The pages before the head and the separator
// sheets move to the end if they have anything to read, and are otherwise omitted. The stamps on the pages before the head
// apply to it. Every page keeps its number, which then does not follow from its index.
func (a Account) HeadFirst() []doc.Page {
	head := a.Head()
	if head == 0 && (len(a.pages) == 0 || !slices.Contains(a.roles[1:], doc.PageSeparator)) {
		return a.pages
	}
	out := []doc.Page{a.pages[head]}
	var moved []doc.Page
	for i, p := range a.pages {
		if i < head {
			out[0].Overlays = slices.Concat(out[0].Overlays, p.Overlays)
		}
		switch isSheet := a.roles[i] == doc.PageSeparator; {
		case i == head:
		case i > head && !isSheet:
			out = append(out, p)
		case len(p.Marks)+len(p.Warnings)+p.OverlayObjects > 0, !isSheet && len(p.Words)+len(p.Symbols)+len(p.Ticks) > 0,
			i > head && len(p.Overlays) > 0:
			moved = append(moved, p)
		}
	}
	return append(out, moved...)
}

// FirstContentPage returns the number of the first page of res that is content, or 1 if it has none.
func FirstContentPage(res doc.Result) int {
	for page := 1; page <= res.Pages; page++ {
		if res.EntryOfPage(page).Role == doc.PageContent {
			return page
		}
	}
	return 1
}

// HeadFirst returns [Account.HeadFirst] for a caller that has only the stored pages of a file.
func HeadFirst(pages []doc.Page) []doc.Page { return Of(pages).HeadFirst() }
