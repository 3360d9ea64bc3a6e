package split

import (
	"sync"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// minDistinctive is the length from which a number is unlikely to be part of another.
const minDistinctive = 5

// maxInserts is the number of consecutive pages, such as specimens or advertisements, that a document may enclose.
const maxInserts = 3

// printedPage is a page that has words.
type printedPage struct {
	number int // in the file; 1 for the first
	side   *side
	id     identity

	letterhead func() letterhead // reads the page's letterhead on first use
}

// continuesCount reports whether the page's number follows that of the page before.
func (p printedPage) continuesCount(before printedPage) bool {
	return before.id.position > 0 && p.id.position == before.id.position+1 && p.id.of == before.id.of
}

// atBoundaries splits a file where a page is an invoice of its own, or where the learned model is sure that a
// document ends. Blank pages and back pages stay with the page before them.
func atBoundaries(pages []doc.Page) Plan {
	var printed []printedPage
	for i, p := range pages {
		if len(p.Words) > 0 {
			readOnce := sync.OnceValue(func() letterhead { return readLetterhead(p) })
			page := printedPage{i + 1, newSide(p), identify(p), readOnce}
			if len(printed) == 0 || !page.isBackOf(printed[len(printed)-1], p) {
				printed = append(printed, page)
			}
		}
	}
	var plan Plan
	starts := plan.findStarts(printed)
	for n := 1; n <= len(pages); n++ {
		if sure, ok := starts[n]; ok {
			plan.Documents = append(plan.Documents, Document{Confidence: sure})
		}
		last := &plan.Documents[len(plan.Documents)-1]
		last.Pages = append(last.Pages, n)
	}
	return plan
}

// findStarts returns the confidence that a document starts, for each page number at which the file is split. It adds
// the uncertain boundaries and the inserts to the plan.
func (plan *Plan) findStarts(pages []printedPage) map[int]float64 {
	starts := map[int]float64{1: 1}
	if len(pages) == 0 {
		return starts
	}
	current := pages[0].id          // of the pages since the last boundary
	first, ended := pages[0], false // ended: one of these pages has completed a page count
	for i := 1; i < len(pages); i++ {
		ended = ended || pages[i-1].id.isLast
		if next := current.findContinuation(pages, i); next >= i {
			for _, p := range pages[i:next] {
				if current.compare(p.id).number && p.id.isComplete() {
					plan.Inserts = append(plan.Inserts, p.number)
				}
			}
			i = next
			current.extend(pages[i].id)
			continue
		}
		before, here := pages[i-1].side, pages[i]
		sure := current.weigh(here.id, shippedBoundaries().between(before, here.side))
		if sure < ProposeAt && ended && !here.continuesCount(pages[i-1]) && current.isOfOtherOrganisation(here, first.letterhead()) {
			sure = unsure
		}
		if before.number < before.of && here.side.number != before.number+1 { // pages are missing or out of order
			sure = min(sure, unsure)
		}
		switch {
		case sure >= SplitAt:
			starts[here.number] = sure
		case sure >= ProposeAt:
			plan.Proposed = append(plan.Proposed, doc.Boundary{Page: here.number, Confidence: sure})
		}
		if sure >= ProposeAt {
			if current.isOtherInvoice(here.id) {
				plan.Invoices = append(plan.Invoices, here.number)
			}
			first, ended = here, false
		}
		if sure >= SplitAt || sure >= ProposeAt && here.id.number != "" {
			current = here.id
		} else {
			current.extend(here.id)
		}
	}
	return starts
}

// findContinuation returns the index of the first page from pages[from] on that certainly continues the document id,
// which ends at pages[from-1], or -1. The pages before it belong to the document too, because its page number counts them.
func (id identity) findContinuation(pages []printedPage, from int) int {
	last := pages[from-1]
	for i := from; i < min(len(pages), from+maxInserts+1); i++ {
		page := pages[i].id
		position := max(last.id.position, 1) // a first page may be unnumbered
		isCounted := page.position > 1 && (last.id.of == 0 || last.id.of == page.of) &&
			(page.position == position+i-from+1 || page.position == position+pages[i].number-last.number)
		carries := len(id.number) >= minDistinctive && page.prints(id.number) || id.labelled && page.labelled && page.number == id.number
		switch {
		case id.isContradictedBy(page):
		case carries && (isCounted || i == from && page.appendix), isCounted && i == from && page.appendix:
			return i
		}
	}
	return -1
}

// isContradictedBy reports whether page is another document, although it may cite id or continue its page numbers: it
// is of the opposite kind, requests a payment, or has a number or a date and a total of its own.
func (id identity) isContradictedBy(page identity) bool {
	own := id.compare(page)
	digits, _ := value.Counts(page.number)
	isFragment := digits < minNumberDigits && len(id.number) >= minDistinctive // such as the number of an annex
	return own.kind || page.notice != "" && page.notice != id.notice || own.number && !isFragment || own.date && !page.appendix && own.total()
}
