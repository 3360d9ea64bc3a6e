package template

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds the stamps, watermarks and annotations that the confirmed documents lack.

// compareStamps returns the change that the document's stamps make. known holds the words that are not new.
func (p *Page) compareStamps(samples []*Sample, known familiarText) Change {
	for _, w := range p.findStampWords() {
		if key := stampKey(w); !known.words[key] && !knows(samples, key) {
			return Change{NewMark, w}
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

func stampKey(word string) hash { return hashOf(wordOf(value.Squash(word))) }

// findStampWords returns the words in stamps, watermarks and annotations. OCR also makes up words. On a born-digital
// page they come from charts and logos, and are unclear. On a scan they come from creases and faded lines, and real
// stamps are unclear too, so only a short text in capitals counts that does not repeat the page's words.
func (p *Page) findStampWords() (out []string) {
	const maxStampWords, minStampLetters = 4, 4
	for _, page := range p.text.Pages {
		unclear := map[string]int{}
		for _, w := range page.UnclearOverlayWords {
			unclear[w]++
		}
		for _, overlay := range page.Overlays {
			words := strings.Fields(overlay)
			for _, w := range words {
				key := wordOf(value.Squash(w))
				if len(key) < minStampLetters || value.IsMonth(key) || isBarPattern(key) {
					continue
				}
				isClean := len(words) <= maxStampWords && value.AllUpper(w) && !value.HasDigit(w)
				if unclear[w]--; !isScanned(page) && unclear[w] < 0 || isScanned(page) && isClean && !p.hasSimilarWord(key) {
					out = append(out, w)
				}
			}
		}
	}
	return out
}

// hasSimilarWord reports whether the document has the squashed word, apart from a few misread letters.
func (p *Page) hasSimilarWord(word string) bool {
	limit := len(word) / 3
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Tokens, func(t layout.Token) bool { return value.Distance(t.Squash, word, limit) <= limit })
	})
}
