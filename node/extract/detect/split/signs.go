package split

import (
	"maps"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// This file collects the evidence on whether a page continues the document before it.

// sign names one piece of evidence. points.json has its weight.
type sign string

// Signs that a page continues the document.
const (
	countGoesOn     sign = "count_goes_on"
	numberedAsLater sign = "numbered_as_later"
	countUnfinished sign = "count_unfinished"
	citesDocument   sign = "cites_document" // the page prints the document's number
	sharesNumbers   sign = "shares_numbers"
	sharesAmount    sign = "shares_amount"  // with an invoice, which may pass it on
	runningHeader   sign = "running_header" // on a page that does not resemble the first
	copiesFirstPage sign = "copies_first_page"
	repeatsPage     sign = "repeats_page" // word for word
	sentenceGoesOn  sign = "sentence_goes_on"
	clauseGoesOn    sign = "clause_goes_on"
	tableGoesOn     sign = "table_goes_on"
	headedEnclosure sign = "headed_as_enclosure"
	namesIssuer     sign = "names_issuer"
	sharesWords     sign = "shares_words"
	sameMargin      sign = "same_margin"
	fewWords        sign = "few_words"
	knownLaterPage  sign = "known_later_page"
	knownText       sign = "known_text" // a known later page, nearly word for word
)

// Signs that a page begins a document.
const (
	numberedAsFirst sign = "numbered_as_first"
	ownNumber       sign = "own_number"
	ownDate         sign = "own_date"
	hasOpening      sign = "has_opening"
	hasTitle        sign = "has_title" // a heading in large type at the top, other than the issuer's name
	hasAddress      sign = "has_address"
	headedAsType    sign = "headed_as_type"
	otherIssuer     sign = "other_issuer"
	otherPrintSize  sign = "other_print_size"
	previousEnded   sign = "previous_ended"
	countComplete   sign = "count_complete" // on any page of the document
	afterInvoice    sign = "after_invoice"
	sameLayout      sign = "same_layout"   // as the document's first page, but no copy
	otherFigures    sign = "other_figures" // in the first page's layout
	knownFirstPage  sign = "known_first_page"
	otherInvoice    sign = "other_invoice"     // complete, with a number of its own
	mayBeOtherBill  sign = "may_be_other_bill" // an invoice, a receipt or a request for payment
)

// sharesHeader means that the page repeats a header or footer of the page before, which a next document may do too.
const sharesHeader sign = "shares_header"

// disputedPage means that a reviewer has kept such a page with its document, but that this one may not belong to it.
const disputedPage sign = "disputed_page"

// signs holds the strength of each sign, from 0 to 1.
type signs map[sign]float64

func (s signs) set(name sign, isPresent bool) {
	if isPresent {
		s[name] = 1
	}
}

// has reports whether any of the signs is present.
func (s signs) has(names ...sign) bool {
	return slices.ContainsFunc(names, func(name sign) bool { return s[name] > 0 })
}

// opens reports whether the page is headed or addressed like a document of its own.
func (s signs) opens() bool { return s.has(headedAsType, hasOpening) && !s.has(headedEnclosure) }

// The likeness of two pages from which they have one layout, and from which one may repeat the head of the other.
const sameLayoutAt, sameHeadAt = 0.45, 0.3

// samePlace is the share of the page by which a text may move and still stand in the same place.
const samePlace = 0.03

// draft is the pages from the latest likely first page on.
type draft struct {
	first, last         printedPage
	length              int
	hasLastPage         bool // a page has completed a page count
	id                  identity
	dates               map[string]bool
	numbers, vocabulary map[string]bool
}

func newDraft(first printedPage) *draft {
	d := &draft{first: first, last: first, length: 1, hasLastPage: first.id.isLast, id: first.id, dates: map[string]bool{first.id.date: true}}
	d.numbers, d.vocabulary = maps.Clone(first.look.numbers), maps.Clone(first.look.vocabulary)
	return d
}

func (d *draft) add(p printedPage) {
	d.last, d.length, d.dates[p.id.date] = p, d.length+1, true
	d.hasLastPage = d.hasLastPage || p.id.isLast
	d.id.extend(p.id)
	maps.Copy(d.numbers, p.look.numbers)
	maps.Copy(d.vocabulary, p.look.vocabulary)
}

// signsAt returns the evidence on whether p continues d.
func (d *draft) signsAt(p printedPage, site Site) signs {
	s := signs{}
	likeness := d.first.look.layout.Likeness(p.look.layout)
	same, other := compareFigures(d.first.look.figures, p.look.figures)
	s.set(copiesFirstPage, likeness >= sameHeadAt && same >= 2 && other == 0)
	s.set(repeatsPage, p.id.text == d.last.id.text)
	s.set(sameLayout, likeness >= sameLayoutAt && !s.has(copiesFirstPage) && !p.continuesList)
	s.set(otherFigures, likeness >= sameLayoutAt && other > 0 && !p.continuesList)
	const minHeaderLetters = 10
	s.set(sharesHeader, repeatedLetters(d.last.look.header, p.look.header)+repeatedLetters(d.last.look.footer, p.look.footer) >= minHeaderLetters)
	s.set(headedEnclosure, p.isEnclosure)
	d.addPageNumbers(s, p.look)
	d.addFlow(s, p)
	d.addBeginning(s, p)
	if likeness < sameLayoutAt { // the next document in the same layout has all of these too
		d.addResemblance(s, p, site)
	}
	s.set(citesDocument, len(d.id.number) >= minDistinctive && p.id.prints(d.id.number))
	maps.Copy(s, knownSigns(d.first, p))
	if s.has(knownLaterPage) && !s.isUsualAttachment() {
		s[knownLaterPage], s[disputedPage] = 0, 1
	}
	switch d.id.weigh(p.id) {
	case ownInvoice:
		s.set(otherInvoice, true)
	case maybeOwnInvoice:
		s.set(mayBeOtherBill, !s.has(knownLaterPage) || d.id.isOtherInvoice(p.id))
	default:
		s.set(mayBeOtherBill, d.hasOtherReceipt(p))
	}
	s.set(otherIssuer, s.dependsOnIssuer() && d.id.isOfOtherOrganisation(p, d.first.letterhead()))
	return s
}

// hasOtherReceipt reports whether d and p are receipts for different purchases.
func (d *draft) hasOtherReceipt(p printedPage) bool {
	a, b := d.last.look.allWords, p.look.allWords
	return d.id.isOtherReceipt(p.id, float64(countShared(b, a))/float64(max(min(len(a), len(b)), 1)))
}

// addPageNumbers adds what the printed page numbers show.
func (d *draft) addPageNumbers(s signs, page *appearance) {
	before := d.last.look
	s.set(countGoesOn, slices.ContainsFunc(page.pageNumbers, func(c pagenumber.Candidate) bool {
		return before.hasPageNumber(pagenumber.BareNumber, func(n, of int) bool { return c.Number == n+1 && c.Of == of }) ||
			c.Number == d.length+1 && (c.Form >= pagenumber.Labelled || len(before.pageNumbers) == 0)
	}))
	s.set(numberedAsLater, page.hasPageNumber(pagenumber.Labelled, func(n, _ int) bool { return n > 1 }))
	s.set(numberedAsFirst, page.hasPageNumber(pagenumber.Labelled, func(n, _ int) bool { return n == 1 }))
	s.set(countUnfinished, before.hasPageNumber(pagenumber.BareCount, func(n, of int) bool { return n < of }))
}

// addFlow adds the signs that a sentence, a list of clauses or a table runs on.
func (d *draft) addFlow(s signs, p printedPage) {
	const minProse, minWords, lastClauses, edgeLines, shortPage = 0.2, 5, 4, 4, 40
	before, page := d.last.look, p.look
	if len(before.body) > 0 && len(page.body) > 0 {
		end, start := before.body[len(before.body)-1], page.body[0]
		initial, _ := utf8.DecodeRuneInString(start)
		s.set(sentenceGoesOn, unicode.IsLower(initial) && len(strings.Fields(start)) >= minWords && before.prose > minProse &&
			strings.TrimRight(end, ".!?") == end)
	}
	s.set(clauseGoesOn, len(page.clauses) > 0 && slices.ContainsFunc(lastOf(before.clauses, lastClauses), func(c string) bool {
		return nextClause(c) == page.clauses[0]
	}))
	atBoundary := slices.Concat(lastOf(before.lines, edgeLines-1), page.lines[:min(len(page.lines), edgeLines)])
	s.set(tableGoesOn, p.continuesList || p.id.carriesOver || slices.ContainsFunc(atBoundary, func(line string) bool {
		return locale.Has("continued", line) && !postcodeForm.MatchString(line) // "Suite 200" is an address
	}))
	s.set(fewWords, page.words < shortPage)
}

// addResemblance adds what p has in common with a document whose first page has another layout.
func (d *draft) addResemblance(s signs, p printedPage, site Site) {
	const enoughNumbers, minVocabulary, minHeadingWords, topLines, headerLines = 3, 8, 4, 8, 3
	const marginTolerance, sizeTolerance = 0.006, 0.08
	before, page := d.last.look, p.look
	s.set(runningHeader, s.has(sharesHeader))
	shared := 0
	for number := range page.numbers {
		if d.numbers[number] && !site.isOwnNumber(number) {
			shared++
		}
	}
	s[sharesNumbers] = float64(min(shared, enoughNumbers)) / enoughNumbers
	s.set(sharesAmount, d.first.id.isInvoice() && countShared(page.amounts, d.first.look.amounts) > 0)
	s[sharesWords] = float64(countShared(page.vocabulary, d.vocabulary)) / float64(max(min(len(page.vocabulary), len(d.vocabulary)), minVocabulary))
	// Unrelated letters and forms often have the default margins of one program.
	s.set(sameMargin, !s.opens() && math.Abs(before.margin-page.margin) < marginTolerance && sizeDifference(before, page) < sizeTolerance)
	s.set(tableGoesOn, slices.ContainsFunc(page.lines[:min(len(page.lines), topLines)], func(line string) bool { // its headings
		return len(strings.Fields(line)) >= minHeadingWords && !value.HasDigit(line) && slices.Index(before.lines, line) >= headerLines
	}))
	const minNameLength = 6
	own := d.first.letterhead()
	s.set(namesIssuer, slices.ContainsFunc([]string{own.issuer, own.banner}, func(name string) bool {
		key := value.Squash(name)
		return len(key) >= minNameLength && p.id.prints(key) && site.MasterData.CompanyByName(name) == nil
	}))
}

// addBeginning adds the signs that d is complete, and that p is a first page.
func (d *draft) addBeginning(s signs, p printedPage) {
	const enoughAddresses, clearSizeDifference = 2, 0.6
	s.set(headedAsType, p.id.kind != heading.Unknown || p.id.notice != "" || p.id.receipt.isReceipt() || p.isHeadedAsType)
	s.set(hasOpening, p.look.hasOpening)
	s.set(hasTitle, p.title != "" && !d.first.letterhead().isOf(p.title))
	s[hasAddress] = float64(min(p.look.addresses, enoughAddresses)) / enoughAddresses
	s.set(ownNumber, p.id.number != "" && p.id.number != d.id.number && !d.id.prints(p.id.number))
	s.set(ownDate, p.id.date != "" && !d.dates[p.id.date])
	s.set(previousEnded, d.last.id.isLast || d.last.look.hasClosing)
	s.set(countComplete, d.hasLastPage && !s.has(countGoesOn))
	s.set(afterInvoice, d.first.id.receipt.isReceipt() || d.first.id.isInvoice() && d.first.id.total() > 0)
	s[otherPrintSize] = min(sizeDifference(d.last.look, p.look)/clearSizeDifference, 1)
}

// sizeDifference returns the logarithm of the factor by which the print of two pages differs in size.
func sizeDifference(a, b *appearance) float64 {
	const tiny = 1e-6
	return math.Abs(math.Log((a.printSize + tiny) / (b.printSize + tiny)))
}

// compareFigures counts the figures of page that equal, and that differ from, those of first in the same place.
func compareFigures(first, page []placed) (same, other int) {
	const sameLine, maxFigures = 0.012, 200
	for _, f := range page[:min(len(page), maxFigures)] {
		isNear := func(o placed) bool { return math.Abs(o.x-f.x) < samePlace && math.Abs(o.y-f.y) < sameLine }
		switch {
		case slices.ContainsFunc(first, func(o placed) bool { return o.text == f.text && isNear(o) }):
			same++
		case slices.ContainsFunc(first, isNear):
			other++
		}
	}
	return same, other
}

// repeatedLetters returns the length of the cells that two headers or footers have in the same place.
func repeatedLetters(a, b []placed) (n int) {
	const minLetters, maxCells = 4, 200
	for _, cell := range b[:min(len(b), maxCells)] {
		if len(cell.text) >= minLetters && slices.ContainsFunc(a, func(o placed) bool {
			return o.text == cell.text && math.Abs(o.x-cell.x) < samePlace && math.Abs(o.y-cell.y) < samePlace
		}) {
			n += len(cell.text)
		}
	}
	return n
}

// countShared returns the number of the words in page that other has too.
func countShared(page, other map[string]bool) (n int) {
	for word := range page {
		if other[word] {
			n++
		}
	}
	return n
}

func lastOf[T any](list []T, n int) []T { return list[max(0, len(list)-n):] }
