package arrangement

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// Join is one way to combine the pages of two documents.
type Join struct {
	First doc.ID // the document that comes first, or has the fronts
	Order doc.JoinOrder
	Pages List
}

// ByPrintedNumber is the order of a join in which the pages follow their printed numbers.
const ByPrintedNumber doc.JoinOrder = "printed"

// Joins returns the distinct ways to combine the pages of a and b, which are all pages of l. Dropped pages stay dropped.
// stored has the documents into which a or b was split before.
//
// Appending keeps the boundaries of both files. Interleaving keeps those of the fronts, and each back goes to the
// document of its front. Separator sheets separate in either file.
func (l List) Joins(a, b doc.ID, stored ...[]doc.PageRef) []Join {
	var out []Join
	for _, ids := range [][2]doc.ID{{a, b}, {b, a}} {
		first, second := l.pagesOfFile(ids[0]), l.pagesOfFile(ids[1])
		for _, order := range doc.JoinOrders {
			sheets, err := doc.JoinPages(order, [][]Page{first, second})
			if err != nil {
				continue
			}
			pages := first.arrangedAs(stored)
			if order == doc.JoinAppend {
				pages = append(pages, second.arrangedAs(stored)...)
			} else {
				pages = pages.withBacks(sheets)
			}
			if !slices.ContainsFunc(out, func(j Join) bool { return j.Pages.HasOrderOf(pages) }) {
				out = append(out, Join{First: ids[0], Order: order, Pages: pages.DividedAtSeparators()})
			}
		}
	}
	if len(out) == 0 || slices.ContainsFunc(out, func(j Join) bool { return j.Pages.followsPrintedNumbers() }) {
		return out
	}
	if sorted, unclear := out[0].Pages.SortByPrintedNumber(); unclear == 0 {
		out = append(out, Join{First: sorted[0].Ref.Document, Order: ByPrintedNumber, Pages: sorted})
	}
	return out
}

// pagesOfFile returns the pages of l that belong to a file, in the order of that file.
func (l List) pagesOfFile(id doc.ID) List {
	pages := slices.DeleteFunc(slices.Clone(l), func(p Page) bool { return p.Ref.Document != id })
	slices.SortFunc(pages, func(x, y Page) int { return cmp.Compare(x.Ref.Page, y.Ref.Page) })
	return pages
}

// arrangedAs returns l, the pages of one file, in the order and with the boundaries of documents. A page that is in none
// of documents follows the page before it.
func (l List) arrangedAs(documents [][]doc.PageRef) List {
	l = slices.Clone(l)
	stored, ranks, rank := slices.Concat(documents...), map[doc.PageRef]int{}, -1
	for i, p := range l {
		if at := slices.Index(stored, p.Ref); at >= 0 {
			rank = at
		}
		ranks[p.Ref] = rank
		l[i].Begins = p.Begins || slices.ContainsFunc(documents, func(d []doc.PageRef) bool { return d[0] == p.Ref })
	}
	slices.SortStableFunc(l, func(x, y Page) int { return cmp.Compare(ranks[x.Ref], ranks[y.Ref]) })
	if len(l) > 0 {
		l[0].Begins = false
	}
	return l
}

// withBacks returns the fronts l with each back behind its front. sheets has each front, followed by its back.
func (l List) withBacks(sheets List) (out List) {
	for _, front := range l {
		back := sheets[sheets.Index(front.Ref)+1]
		back.Begins = false
		out = append(out, front, back)
	}
	return out
}

// DividedAtSeparators returns l with a new document after each separator sheet.
func (l List) DividedAtSeparators() List {
	l = slices.Clone(l)
	entries := make([]doc.PageEntry, len(l))
	for i, p := range l {
		entries[i] = p.Entry
	}
	for _, start := range pageedit.FindStarts(entries) {
		for i := start - 1; !pageedit.HasContent(entries[i].Role); i-- {
			l[i].Begins = false // the blank pages before start would become a document
		}
		l[start].Begins = true
	}
	return l
}

// HasOrderOf reports whether l and other have the same pages in the same order.
func (l List) HasOrderOf(other List) bool {
	return slices.EqualFunc(l, other, func(x, y Page) bool { return x.Ref == y.Ref })
}

// PrintedJoin returns the only one of joins that agrees with the printed page numbers, if exactly one does.
func PrintedJoin(joins []Join) (Join, bool) {
	fitting := slices.DeleteFunc(slices.Clone(joins), func(j Join) bool { return !j.Pages.followsPrintedNumbers() })
	if len(fitting) != 1 {
		return Join{}, false
	}
	return fitting[0], true
}

// followsPrintedNumbers reports whether the printed numbers of the kept pages ascend within each document.
func (l List) followsPrintedNumbers() bool {
	return !slices.ContainsFunc(l.sections(), func(section List) bool { return !section.hasAscendingNumbers() })
}

// hasAscendingNumbers reports whether the printed numbers of the kept pages ascend. They may start again at 1 after the
// last page of a document, if the first document starts at 1 too.
func (l List) hasAscendingNumbers() bool {
	numbered := slices.DeleteFunc(slices.Clone(l), func(p Page) bool { return p.Dropped || p.Entry.Printed == 0 })
	for i := 1; i < len(numbered); i++ {
		before, now := numbered[i-1].Entry, numbered[i].Entry
		restarts := now.Printed == 1 && before.Printed == before.Of && numbered[0].Entry.Printed == 1
		if now.Printed <= before.Printed && !restarts {
			return false
		}
	}
	return true
}

// SortByPrintedNumber returns l with the pages of each document in the order of their printed numbers. A document whose
// numbers give no clear order stays as it is, and is counted in unclear.
func (l List) SortByPrintedNumber() (sorted List, unclear int) {
	for _, section := range l.sections() {
		begins := section[0].Begins
		section[0].Begins = false
		if ordered, ok := section.sortSection(); ok {
			section = ordered
		} else {
			unclear++
		}
		section[0].Begins = begins
		sorted = append(sorted, section...)
	}
	return sorted, unclear
}

// sortSection sorts the pages of one document. Dropped pages, and pages without content or number, move with the page
// before them. It fails if two pages have the same number, or if a page with content has none. One such page counts as
// page 1, because many documents print numbers only from page 2.
func (l List) sortSection() (List, bool) {
	groups := []List{nil} // the first has the pages before the first page with content
	for _, p := range l {
		if !p.Dropped && (p.Entry.Role == doc.PageContent || p.Entry.Printed > 0) {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], p)
	}
	number := func(group List) int { return max(group[0].Entry.Printed, 1) }
	sheets := groups[1:]
	slices.SortStableFunc(sheets, func(a, b List) int { return cmp.Compare(number(a), number(b)) })
	for i := 1; i < len(sheets); i++ {
		if number(sheets[i-1]) == number(sheets[i]) {
			return nil, false
		}
	}
	return slices.Concat(groups...), true
}
