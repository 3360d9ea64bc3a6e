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

// Joins returns the distinct ways to combine the pages of a and b, which are all pages of l. Dropped pages stay dropped.
// Only appending keeps the boundaries between documents: those of a file of fronts or backs were found without every
// second page, so interleaving keeps those of the fronts only. Separator sheets separate in either file.
func (l List) Joins(a, b doc.ID) []Join {
	pagesOf := func(id doc.ID) List {
		pages := slices.DeleteFunc(slices.Clone(l), func(p Page) bool { return p.Ref.Document != id })
		slices.SortFunc(pages, func(x, y Page) int { return cmp.Compare(x.Ref.Page, y.Ref.Page) })
		if len(pages) > 0 {
			pages[0].Begins = false
		}
		return pages
	}
	var out []Join
	for _, ids := range [][2]doc.ID{{a, b}, {b, a}} {
		for _, order := range doc.JoinOrders {
			pages, err := doc.JoinPages(order, [][]Page{pagesOf(ids[0]), pagesOf(ids[1])})
			if err != nil || slices.ContainsFunc(out, func(j Join) bool { return j.Pages.HasOrderOf(pages) }) {
				continue
			}
			for i, p := range pages {
				pages[i].Begins = p.Begins && (order == doc.JoinAppend || p.Ref.Document == ids[0])
			}
			out = append(out, Join{First: ids[0], Order: order, Pages: List(pages).DividedAtSeparators()})
		}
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

// followsPrintedNumbers reports whether the printed numbers of the kept pages ascend. They may start again at 1 after the
// last page of a document, if the first document starts at 1 too.
func (l List) followsPrintedNumbers() bool {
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
