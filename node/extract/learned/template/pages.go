package template

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file learns the pages that follow the first page of a supplier's documents, such as a timesheet or a list of calls.

const (
	maxLaterPages     = 6   // different layouts on one sample
	maxLaterPageWords = 150 // from the top of a page
	// minPageLead is the similarity by which a later page must differ from a first page.
	minPageLead = 0.1
)

// fingerprintOf returns up to limit words from the top of a page, with their horizontal positions. Vertical positions
// are left out, because they depend on the length of tables.
func (p *Page) fingerprintOf(page, limit int) []placedWord {
	var out []placedWord
	for _, w := range p.words {
		if w.page > page || len(out) == limit {
			break
		}
		if w.page == page {
			out = append(out, placeWord(w))
		}
	}
	return sortedSet(out, limit)
}

// learnLaterPages returns the fingerprints of the pages after the first, one for each layout.
func (p *Page) learnLaterPages() (out [][]placedWord) {
	const sameLayout = 0.9
	for page := p.firstPage() + 1; page < len(p.text.Pages) && len(out) < maxLaterPages; page++ {
		words := p.fingerprintOf(page, maxLaterPageWords)
		if len(words) >= minSharedWords && !slices.ContainsFunc(out, func(o []placedWord) bool { return similarity(o, words) >= sameLayout }) {
			out = append(out, words)
		}
	}
	return out
}

// hasOtherTitle reports whether a page has a word in large type, other than a month, that the fingerprint known lacks.
func (p *Page) hasOtherTitle(page int, known []placedWord) bool {
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		if row.Page != page || p.rectOf(page, row.Box).y > headerEnd {
			return false
		}
		for k, t := range row.Tokens {
			key := p.keys[row.Index][k]
			if key != 0 && p.isLarge(page, t) && !value.IsMonth(t.Squash) && !slices.ContainsFunc(known, func(w placedWord) bool { return w.key() == key }) {
				return true
			}
		}
		return false
	})
}

// isLarge reports whether a token of the text layer is set like a heading. A word that OCR read from a logo does not
// count, because its spelling differs each time.
func (p *Page) isLarge(page int, t layout.Token) bool {
	const large = 1.4
	return float64(t.Box.H()) >= large*float64(p.text.Heights[page]) && (t.Conf == 0 || t.Conf == 1)
}
