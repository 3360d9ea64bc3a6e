package split

import (
	_ "embed"
	"encoding/json"
	"maps"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/trees"
)

// This file decides, from the signs alone, what happens before a page.

// SplitAt is the confidence of a boundary at which the file is split, and MaxProposed the highest of one that is proposed.
const (
	SplitAt     = 0.98
	MaxProposed = 0.9
)

//go:embed points.json
var pointsJSON []byte

// weights holds the points of each sign, and the sums at which the decision changes. Positive points favour a boundary.
type weights struct {
	AskFrom             float64          `json:"ask_from"`
	FirstPageFrom       float64          `json:"first_page_from"` // later pages are compared with such a page
	AskInOneProgramFrom float64          `json:"ask_in_one_program_from"`
	SplitFrom           float64          `json:"split_from"`
	Points              map[sign]float64 `json:"points"`
}

var shippedWeights = sync.OnceValue(func() (w weights) {
	if err := json.Unmarshal(pointsJSON, &w); err != nil {
		panic("split: points.json: " + err.Error()) // a broken build, which the package's tests find
	}
	return w
})

// sum returns the points of s. It adds them in a fixed order, so that every node rounds alike.
func (s signs) sum() (points float64) {
	for _, name := range slices.Sorted(maps.Keys(s)) {
		points += s[name] * shippedWeights().Points[name]
	}
	return points
}

// decision is what happens before a page.
type decision struct {
	confidence  float64 // in a boundary: 0 keeps the page, SplitAt splits, and anything between asks
	isFirstPage bool    // the next pages are compared with this one
}

// decide keeps a page only if the signs favour that. mayNotSplit leaves the boundary to a person in any case.
// isOneProgram is called only if its answer matters.
func decide(s signs, mayNotSplit bool, isOneProgram func() bool) decision {
	w, points := shippedWeights(), s.sum()
	isAttached := s.has(sharesNumbers, namesIssuer) && !s.has(ownNumber)
	isBill := s.has(otherInvoice, mayBeOtherBill)
	// If the document's page count is complete, a page from another organisation is never kept without a question.
	isForeign := s.has(otherIssuer) && s.has(countComplete) && !s.has(knownLaterPage)
	switch {
	case s.has(disputedPage) && !s.has(countGoesOn, otherInvoice):
		return decision{estimate(max(points, w.AskFrom)), points >= w.FirstPageFrom}
	case s.has(otherInvoice) && !isAttached && !mayNotSplit:
		return decision{SplitAt, true}
	case !isBill && !isForeign && points < w.AskFrom && !s.isUntiedTitle(), !isBill && s.has(knownLaterPage):
		return decision{}
	}
	maySplit := points >= w.SplitFrom && !mayNotSplit && s.isSafeToSplit()
	isInPrintRun := s.has(knownFirstPage) || s.has(numberedAsFirst) && s.has(previousEnded) && s.has(ownNumber)
	isClear := isForeign || points >= w.AskInOneProgramFrom || s.opens() && s.isSafeToSplit()
	switch {
	case maySplit && (isInPrintRun || !isOneProgram()):
		return decision{SplitAt, true}
	case isBill:
		return decision{MaxProposed, points >= w.FirstPageFrom || s.has(ownNumber)}
	case isClear || !isOneProgram():
		return decision{estimate(max(points, w.AskFrom)), isForeign || points >= w.FirstPageFrom}
	}
	return decision{}
}

// isUntiedTitle reports whether the page has a title, and has only its looks or its vocabulary in common with the document.
func (s signs) isUntiedTitle() bool {
	return s.has(hasTitle, headedAsType) && !s.has(countGoesOn, numberedAsLater, countUnfinished, citesDocument, sharesNumbers, sharesAmount,
		sharesHeader, namesIssuer, copiesFirstPage, repeatsPage, sentenceGoesOn, clauseGoesOn, tableGoesOn, headedEnclosure)
}

// isUsualAttachment reports whether a known later page may stay without a question. A layout does not show whose form or
// which letter a page is, so a page that opens like a document of its own needs further evidence.
func (s signs) isUsualAttachment() bool {
	switch {
	case !s.opens() || s.has(countGoesOn, citesDocument, sharesAmount):
		return true
	case s.has(hasOpening):
		return s.has(knownText)
	}
	return s.has(sharesNumbers, sharesHeader, namesIssuer, sameLayout)
}

// dependsOnIssuer reports whether adding otherIssuer, the slowest sign to find, could change the decision.
func (s signs) dependsOnIssuer() bool {
	w := shippedWeights()
	return s.has(countComplete, otherInvoice, mayBeOtherBill, disputedPage) || s.isUntiedTitle() || s.sum()+w.Points[otherIssuer] >= w.AskFrom
}

// isSafeToSplit reports whether nothing ties the page to the document, and it is one of the three known good cases:
// unrelated, the next document in the same layout, or the first page of a reviewed layout.
func (s signs) isSafeToSplit() bool {
	if s.has(countGoesOn, numberedAsLater, citesDocument, headedEnclosure, copiesFirstPage, knownLaterPage, sharesAmount) {
		return false
	}
	hasOwnIdentity := s.has(ownNumber) && s.has(ownDate)
	// Two documents of their own that share only a number usually have it from their recipient.
	isRelated := s.has(sharesHeader, sameLayout, namesIssuer) || s.has(sharesNumbers) && !hasOwnIdentity
	isNext := s.has(otherFigures) && (s.has(numberedAsFirst) || hasOwnIdentity)
	return !isRelated || isNext || s.has(knownFirstPage)
}

// estimate returns about how often a question with so many points is about a real boundary, in a stack of mixed post.
func estimate(points float64) float64 {
	const slope, offset = 0.45, 0.35
	return min(trees.Sigmoid(slope*points+offset), MaxProposed)
}
