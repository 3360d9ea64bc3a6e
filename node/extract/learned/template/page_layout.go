package template

import (
	"maps"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/extract/core/layout"
)

// This file compares single pages, so that the splitter can tell a document's first page from a later one.

const (
	maxTopWords = 120 // that stand for a page when it is compared with another page of its file
	// minFirstPageSimilarity is the similarity from which a page has the layout of a sample's first page.
	minFirstPageSimilarity = 0.45
)

// PageLayout is the fixed text of one page, with its positions.
type PageLayout struct {
	page            *Page
	top, start, all []placedWord // the first maxTopWords, maxLaterPageWords and maxWords words
}

// NewPageLayout returns the layout of the only page of text.
func NewPageLayout(text *layout.Text) PageLayout {
	p := NewPage(text)
	return PageLayout{p, p.fingerprintOf(0, maxTopWords), p.fingerprintOf(0, maxLaterPageWords), p.fingerprint()}
}

// Likeness returns the share of their first words that two pages have in the same columns.
func (l PageLayout) Likeness(other PageLayout) float64 {
	return similarity(l.top, other.top) * lengthRatio(l.top, other.top)
}

func lengthRatio(a, b []placedWord) float64 {
	return float64(min(len(a), len(b))) / float64(max(len(a), len(b), 1))
}

// likeKnown is similarity for a page and a known page. Their tables may differ in length, but a few words that recur
// on a full page do not make a layout.
func likeKnown(known, words []placedWord) float64 {
	const toleratedFactor = 2
	return similarity(known, words) * min(1, toleratedFactor*lengthRatio(known, words))
}

// KnownPages is a list of the reviewed documents whose first page has a certain layout.
type KnownPages []*Sample

// FirstPages returns the samples of s whose first page has the layout l. mayBeLater reports that one of them has a later page
// in that layout too, so that l does not show where such a document begins.
func (s *Set) FirstPages(l PageLayout) (first KnownPages, mayBeLater bool) {
	if s.Len() == 0 {
		return nil, false
	}
	for _, sample := range s.findCandidates(l.page, l.page.cells(false)) {
		if like := likeKnown(sample.Words, l.all); like >= minFirstPageSimilarity {
			first, mayBeLater = append(first, sample), mayBeLater || like < sample.likeLaterPage(l)+minPageLead
		}
	}
	return first, mayBeLater
}

// likeLaterPage returns the similarity of l to the closest of the sample's later pages.
func (s *Sample) likeLaterPage(l PageLayout) (best float64) {
	for _, known := range s.LaterPages {
		if like := likeKnown(known, l.start); like > best && !l.page.hasOtherTitle(0, known) {
			best = like
		}
	}
	return best
}

// WithLaterPage returns the documents that have a later page in the layout l, which differs from their first page.
func (known KnownPages) WithLaterPage(l PageLayout) KnownPages {
	return slices.DeleteFunc(slices.Clone(known), func(s *Sample) bool {
		return s.likeLaterPage(l) < max(minSupplierSimilarity, likeKnown(s.Words, l.all)+minPageLead)
	})
}

// HaveSameLaterPage reports whether one of the documents has a later page with nearly all the words of l.
func (known KnownPages) HaveSameLaterPage(l PageLayout) bool {
	const sameText = 0.85
	return slices.ContainsFunc(known, func(s *Sample) bool { return s.likeLaterPage(l) >= sameText })
}

// Newest returns the time of the newest of the documents, or the zero time.
func (known KnownPages) Newest() time.Time {
	if len(known) == 0 {
		return time.Time{}
	}
	return slices.MinFunc(known, newestFirst).At
}

// LearnPages returns a sample that has only the layouts of the document's first and later pages.
func LearnPages(p *Page, id string, at time.Time) *Sample {
	cells := sortedSet(slices.Collect(maps.Keys(p.cells(true))), maxIndexCells)
	return &Sample{ID: id, At: at.UTC(), Words: p.fingerprint(), LaterPages: p.learnLaterPages(), Cells: cells}
}
