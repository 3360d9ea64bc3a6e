package split

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

// minDistinctive is the length from which a number is unlikely to be part of another.
const minDistinctive = 5

// maxInserts is the number of consecutive pages, such as specimens or advertisements, that a document may enclose.
const maxInserts = 3

// printedPage is a page that has words.
type printedPage struct {
	number int // in the file; 1 for the first
	id     identity
	look   *appearance
	// isHeadedAsType reports that a heading names one of the site's types.
	isHeadedAsType bool
	title          string // see findTitleAtTop
	isEnclosure    bool   // see isHeadedAsEnclosure

	continuesList, isWithinList bool // see the methods of run

	known      func() knownPage  // compares the page with the reviewed documents on first use
	letterhead func() letterhead // reads the page's letterhead on first use
}

// continuesCount reports whether the page's number follows that of the page before.
func (p printedPage) continuesCount(before printedPage) bool {
	return before.id.position > 0 && p.id.position == before.id.position+1 && p.id.of == before.id.of
}

// mayContinueCount reports whether the page's number belongs to the count of the page before, even if pages are missing,
// repeated or swapped between them. A first page may be unnumbered.
func (p printedPage) mayContinueCount(before printedPage) bool {
	if before.id.position == 0 {
		return p.id.position == 2 && !before.id.isLast
	}
	isNear := p.id.of > 0 || p.id.position <= before.id.position+maxInserts+1 // without a count, any figure may pass for a page number
	return p.continuesCount(before) || p.id.position > 1 && isNear && !before.id.isLast && p.id.of == before.id.of
}

// needsQuestion reports whether only a person may split p from the page before: p is numbered as a continuation, begins with
// an amount that is carried over or within a list, or follows an unfinished page count.
func (p printedPage) needsQuestion(before printedPage) bool {
	return p.continuesList || p.id.position > 1 && p.id.of > 0 || p.mayContinueCount(before) || p.id.carriesOver && !p.id.isInvoice() ||
		before.id.position < before.id.of && p.id.position != before.id.position+1
}

// showsOtherDocument reports whether p, which has little text, has a page number, or a heading, a number, a total or a
// letterhead that front lacks. It may then be a short document.
func (p printedPage) showsOtherDocument(front printedPage) bool {
	hasOwnNumber := p.id.isInvoice() && p.id.number != "" && !front.id.prints(p.id.number)
	return p.id.position > 0 || p.id.notice != "" || hasOwnNumber || front.id.compare(p.id).kind ||
		p.id.total() > 0 && !front.id.printsAmount(p.id.total()) || front.id.isOfOtherOrganisation(p, front.letterhead())
}

// addDocuments adds the documents of r to the plan. Blank pages and backs stay with the page before them.
//
// It reports whether it has ignored boundaries, because r is one bank statement.
func (plan *Plan) addDocuments(r run) (isStatement bool) {
	var found Plan
	var starts map[int]float64
	if len(r.textPages()) > 1 {
		starts = found.findStarts(r.printedPages(), r.site)
	}
	if isStatement = len(starts)+len(found.Proposed) > 0 && r.isOneStatement(); isStatement {
		found, starts = Plan{}, nil
	}
	plan.Proposed, plan.Invoices = append(plan.Proposed, found.Proposed...), append(plan.Invoices, found.Invoices...)
	plan.Inserts = append(plan.Inserts, found.Inserts...)
	plan.Documents = append(plan.Documents, Document{Type: r.Type, Confidence: r.Confidence})
	for _, n := range r.Pages {
		if sure, ok := starts[n]; ok {
			plan.Documents = append(plan.Documents, Document{Confidence: sure})
		}
		last := &plan.Documents[len(plan.Documents)-1]
		last.Pages = append(last.Pages, n)
	}
	return isStatement
}

// isOneStatement reports whether r is one bank statement, each page of which repeats the letterhead.
func (r run) isOneStatement() bool {
	var pages []doc.Page
	for _, n := range r.textPages() {
		pages = append(pages, r.account.Pages()[n-1])
	}
	return statement.Read(pages, false).SpansAllPages()
}

// findStarts returns the confidence that a document starts, for each page number at which the file is split. It adds
// the uncertain boundaries and the inserts to the plan.
func (plan *Plan) findStarts(pages []printedPage, site Site) map[int]float64 {
	starts := map[int]float64{}
	if len(pages) == 0 {
		return starts
	}
	current := newDraft(pages[0])
	for i := 1; i < len(pages); i++ {
		if pages[i].isWithinList {
			current.add(pages[i])
			continue
		}
		if next := current.id.findContinuation(pages, i); next >= i {
			for _, p := range pages[i:next] {
				if current.id.compare(p.id).number && p.id.isComplete() {
					plan.Inserts = append(plan.Inserts, p.number)
				}
			}
			i = next
			current.add(pages[i])
			continue
		}
		before, here := pages[i-1], pages[i]
		d := decide(current.signsAt(here, site), here.needsQuestion(before), func() bool {
			return site.IsOneProgram != nil && site.IsOneProgram(before.number, here.number)
		})
		switch {
		case d.confidence >= SplitAt:
			starts[here.number] = d.confidence
		case d.confidence > 0:
			plan.Proposed = append(plan.Proposed, doc.Boundary{Page: here.number, Confidence: d.confidence})
		}
		if d.confidence > 0 && (current.hasOtherReceipt(here) || current.id.isOtherInvoice(here.id)) {
			plan.Invoices = append(plan.Invoices, here.number)
		}
		if d.isFirstPage {
			current = newDraft(here)
		} else {
			current.add(here)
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
		switch {
		case id.isContradictedBy(page):
		case id.isCarriedBy(page) && (isCounted || i == from && page.appendix), isCounted && i == from && page.appendix:
			return i
		}
	}
	return -1
}

// isCarriedBy reports whether page repeats the number of the document id.
func (id identity) isCarriedBy(page identity) bool {
	return len(id.number) >= minDistinctive && page.prints(id.number) || id.labelled && page.labelled && page.number == id.number
}

// isContradictedBy reports whether page is another document, although it may cite id or continue its page numbers: it
// is of the opposite kind, requests a payment, or has a number or a date and a total of its own.
func (id identity) isContradictedBy(page identity) bool {
	own := id.compare(page)
	digits, _ := value.Counts(page.number)
	isFragment := digits < minNumberDigits && len(id.number) >= minDistinctive // such as the number of an annex
	return own.kind || page.notice != "" && page.notice != id.notice || own.number && !isFragment || own.date && !page.appendix && own.total()
}
