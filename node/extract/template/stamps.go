package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds the stamps, watermarks and annotations that the confirmed documents lack.

// compareStamps returns the change that the document's stamps make. known holds the words that are not new.
func (p *Page) compareStamps(samples []*Sample, known familiarText) Change {
	for _, w := range p.findStampWords(samples) {
		if key := stampKey(w); !known.words[key] && !knows(samples, key) {
			return Change{Grade: NewMark, Text: w}
		}
	}
	for i, page := range p.text.Pages { // OCR often cannot read a stamp across text
		if page.OverlayObjects > 0 && !slices.ContainsFunc(samples, func(s *Sample) bool {
			counts := s.Outline.OverlayObjects
			return len(counts) > 0 && page.OverlayObjects <= counts[min(i, len(counts)-1)]
		}) {
			return Change{Grade: NewMark}
		}
	}
	return Change{}
}

// learnStamps records the stamps and the marks of a confirmed document in o.
func (p *Page) learnStamps(o *outline) {
	const maxMarkPlaces = 24
	for _, w := range p.findStampWords(nil) {
		o.Stamps = append(o.Stamps, stampKey(w))
	}
	o.Stamps = sortedSet(o.Stamps, maxWords)
	for i, page := range p.text.Pages {
		o.OverlayObjects = append(o.OverlayObjects, page.OverlayObjects)
		for _, m := range page.Marks[:min(len(page.Marks), maxMarkPlaces-len(o.Marks))] {
			o.Marks = append(o.Marks, p.placeOf(i, m))
		}
	}
}

func stampKey(word string) hash { return hashOf(wordOf(value.Squash(word))) }

// findStampWords returns the words in stamps, watermarks and annotations, without those that OCR has probably made up.
// Such words are unclear. On a scan, real stamps are unclear too, so a short text in capitals counts unless the samples
// have a mark in the same place, such as a signature. A word that repeats the text of a scan comes from a faded line.
func (p *Page) findStampWords(samples []*Sample) (out []string) {
	const maxStampWords, minStampLetters = 4, 4
	for i, page := range p.text.Pages {
		madeUp, clearAtNewPlace := p.rateMarks(i, samples)
		for _, overlay := range page.Overlays {
			words := strings.Fields(overlay)
			for _, w := range words {
				key := wordOf(value.Squash(w))
				if madeUp[w]--; madeUp[w] >= 0 || len(key) < minStampLetters || value.IsMonth(key) || isBarPattern(key) || isRandomCode(key, w) {
					continue
				}
				isClean := len(words) <= maxStampWords && (value.AllUpper(w) || clearAtNewPlace[w]) && !value.HasDigit(w)
				if !isScanned(page) || isClean && !p.hasSimilarWord(key) {
					out = append(out, w)
				}
			}
		}
	}
	return out
}

// isRandomCode reports whether digits stand before or among the letters of a word, as in a checksum. A stamp's date
// follows its letters.
func isRandomCode(letters, word string) bool { return !strings.HasPrefix(value.Squash(word), letters) }

// rateMarks counts the words that OCR has probably made up in the marks of a page, and returns the clear words in
// places where no sample has a mark.
func (p *Page) rateMarks(page int, samples []*Sample) (madeUp map[string]int, clearAtNewPlace map[string]bool) {
	madeUp, clearAtNewPlace = map[string]int{}, map[string]bool{}
	for _, m := range p.text.Pages[page].Marks {
		place := p.placeOf(page, m)
		isUsual := slices.ContainsFunc(samples, func(s *Sample) bool { return slices.ContainsFunc(s.Outline.Marks, place.coincides) })
		for _, w := range m.Unclear {
			if isUsual || !isScanned(p.text.Pages[page]) {
				madeUp[w]++
			}
		}
		for _, w := range m.Clear {
			clearAtNewPlace[w] = clearAtNewPlace[w] || !isUsual
		}
	}
	return madeUp, clearAtNewPlace
}

// markPlace is the position of a doc.Mark, in thousandths of the page width.
type markPlace struct {
	Page int     `json:"page,omitempty"`
	Box  doc.Box `json:"box"`
}

func (p *Page) placeOf(page int, m doc.Mark) markPlace {
	r := p.rectOf(page, m.Box)
	return markPlace{page, doc.Box{r.x0, r.y - r.height/2, r.x1, r.y + r.height/2}}
}

// coincides reports whether other covers most of m.
func (m markPlace) coincides(other markPlace) bool {
	a, b := m.Box, other.Box
	width, height := min(a[2], b[2])-max(a[0], b[0]), min(a[3], b[3])-max(a[1], b[1])
	return m.Page == other.Page && width > 0 && 2*width*height > a.W()*a.H()
}

// hasSimilarWord reports whether the document has the squashed word, apart from a few misread letters.
func (p *Page) hasSimilarWord(word string) bool {
	limit := len(word) / 3
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Tokens, func(t layout.Token) bool { return value.Distance(t.Squash, word, limit) <= limit })
	})
}
