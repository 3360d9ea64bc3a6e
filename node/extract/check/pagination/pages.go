package pagination

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/notice"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// file holds the pages of a document in the order of its file, without blank pages and separator sheets.
type file struct {
	pages []*page
}

type page struct {
	doc.Page
	index      int // in file.pages
	role       doc.PageRole
	candidates []pagenumber.Candidate
	mark       *mark           // nil if the page has no reliable number
	words      map[string]bool // see wordSet
}

func newFile(d Document) *file {
	f := &file{}
	for i, p := range d.Account.Pages() {
		next := &page{Page: p, index: len(f.pages), role: d.Account.Role(i)}
		if next.role == doc.PageBlank || next.role == doc.PageSeparator {
			continue
		}
		if !slices.Contains(d.Inserts, p.Number) {
			next.candidates = pagenumber.Find(p)
		}
		f.pages = append(f.pages, next)
	}
	return f
}

func (p *page) isScan() bool { return layout.SourceOf(p.Page) == doc.FromOCR }

// wordSet returns the normalised words of p.
func (p *page) wordSet() map[string]bool {
	if p.words == nil {
		p.words = map[string]bool{}
		for _, w := range p.Words {
			if key := value.Squash(w.Text); key != "" {
				p.words[key] = true
			}
		}
	}
	return p.words
}

// hasSameText reports whether p and other show the same page, apart from a stamp and misread words. Pages of one form
// differ mainly in their figures, so those are also compared on their own.
func (p *page) hasSameText(other *page) bool {
	const minWords, minScannedFigures = 0.8, 0.8
	minFigures := 1.0
	if p.isScan() || other.isScan() {
		minFigures = minScannedFigures
	}
	a, b := p.wordSet(), other.wordSet()
	return overlap(a, b, func(string) bool { return true }) >= minWords && overlap(a, b, value.HasDigit) >= minFigures
}

// overlap returns the share of the selected words that are in both sets. It is 1 if there are none.
func overlap(a, b map[string]bool, selects func(string) bool) float64 {
	shared, all := 0, 0
	for _, set := range []map[string]bool{a, b} {
		for word := range set {
			if !selects(word) {
				continue
			}
			if all++; a[word] && b[word] {
				shared++
			}
		}
	}
	if all == 0 {
		return 1
	}
	return float64(shared) / float64(all)
}

func (p *page) countClearWords() (n int) {
	const minConfidence = 0.95 // which handwriting and mirrored text seldom reach
	for _, w := range p.Words {
		if (w.Confidence >= minConfidence || !p.isScan()) && value.HasLetters(w.Text, 3) {
			n++
		}
	}
	return n
}

func (p *page) isMarkedAsCopy() bool {
	_, isCopy := notice.FindCopyMark([]doc.Page{p.Page})
	return isCopy
}

// mayStandIn reports whether p may be a page of a numbering although it has no number. The back of a scanned sheet may
// not, and neither may text that is printed on the back of every sheet.
func (f *file) mayStandIn(p *page) bool {
	if p.mark != nil || f.mayBeBack(p) {
		return false
	}
	isPreprinted := func(i int) bool {
		return i >= 0 && i < len(f.pages) && f.pages[i].mark == nil && len(p.Words) > maxPictureWords && p.hasSameText(f.pages[i])
	}
	// In a second copy of the document, the page before repeats too.
	isCopied := func(i int) bool { return i > 0 && p.index > 0 && f.pages[i-1].hasSameText(f.pages[p.index-1]) }
	return p.index == 0 || !slices.ContainsFunc([]int{p.index - 2, p.index + 2}, func(i int) bool { return isPreprinted(i) && i > 0 && !isCopied(i) })
}

// mayBeBack reports whether p follows a scanned page, and shows neither a number, nor that page's letterhead, nor more
// than a stamp, a note or show-through. A page that could not be read may show anything.
func (f *file) mayBeBack(p *page) bool {
	if p.index == 0 || len(p.candidates) > 0 || p.HasWarning(doc.WarnPageUnreadable) || !f.pages[p.index-1].isScan() {
		return p.role == doc.PageBack
	}
	return p.role == doc.PageBack || p.countClearWords() <= maxPictureWords && p.countWordsInPlace(f.pages[p.index-1]) < minSharedWords
}

// countStandIns returns how many of the pages with the indexes from to end-1 may stand in for a numbered page.
func (f *file) countStandIns(from, end int) (n int) {
	for _, p := range f.pages[min(from, end):end] {
		if f.mayStandIn(p) {
			n++
		}
	}
	return n
}

// countPagesBefore returns the number of unnumbered pages directly before m, such as a title page. If anyNumbering is
// set, the pages of other numberings count too.
func (f *file) countPagesBefore(m *mark, anyNumbering bool) (n int) {
	for _, p := range slices.Backward(f.pages[:m.page.index]) {
		if p.mark != nil && !anyNumbering {
			break
		}
		n++
	}
	return n
}

// countPagesAfter returns the number of unnumbered pages that directly follow the last mark of run, and belong to it.
func (f *file) countPagesAfter(run []*mark) (n int) {
	for _, p := range f.pages[run[len(run)-1].page.index+1:] {
		if p.mark != nil {
			break
		}
		if f.mayStandIn(p) && (n > 0 || p.belongsTo(run)) {
			n++
		}
	}
	return n
}

const (
	maxPictureWords = 15 // a page with so few words says too little to be unrelated
	headingLines    = 5  // the heading of a page is among its first lines
	minSharedWords  = 3
	minIdentifier   = 5 // characters
)

// belongsTo reports whether the unnumbered page p has anything in common with the pages of run: an unclear number in the
// same place, an identifier, or words of the letterhead. Terms of business and other annexes belong to any document.
func (p *page) belongsTo(run []*mark) bool {
	if len(p.Words) <= maxPictureWords || p.isAnnex() {
		return true
	}
	return slices.ContainsFunc([]*mark{run[0], run[len(run)-1]}, func(m *mark) bool {
		return slices.ContainsFunc(p.candidates, func(c pagenumber.Candidate) bool { return isInSamePlace(c, m.Candidate) }) ||
			p.sharesIdentifier(m.page) || p.countWordsInPlace(m.page) >= minSharedWords
	})
}

func (p *page) isAnnex() bool {
	lines := pagenumber.Lines(p.Page)
	return slices.ContainsFunc(lines[:min(len(lines), headingLines)], func(line string) bool { return locale.Has("appendices", line) })
}

// sharesIdentifier reports whether p and other have a long number in common, such as that of the invoice.
func (p *page) sharesIdentifier(other *page) bool {
	for word := range p.wordSet() {
		if digits, _ := value.Counts(word); digits >= minIdentifier && other.wordSet()[word] {
			return true
		}
	}
	return false
}

// countWordsInPlace returns how many words of p stand in the same place on other.
func (p *page) countWordsInPlace(other *page) (n int) {
	const minLetters, maxOffset = 4, 0.015
	isNear := func(a, sizeA, b, sizeB int) bool {
		return math.Abs(float64(a)/float64(max(1, sizeA))-float64(b)/float64(max(1, sizeB))) < maxOffset
	}
	for _, w := range p.Words {
		if len(w.Text) >= minLetters && other.wordSet()[value.Squash(w.Text)] && slices.ContainsFunc(other.Words, func(o doc.Word) bool {
			return o.Text == w.Text && isNear(w.Box[0], p.Width, o.Box[0], other.Width) && isNear(w.Box[1], p.Height, o.Box[1], other.Height)
		}) {
			n++
		}
	}
	return n
}
