package template

import (
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the stamps, watermarks and annotations that the confirmed documents lack.

// outline records the pages, stamps and marks of a confirmed document.
type outline struct {
	Pages  int    `json:"pages"`
	Stamps []hash `json:"stamps,omitempty"` // the words of stamps, watermarks and annotations, sorted
	// OverlayObjects holds doc.Page.OverlayObjects for each page.
	OverlayObjects []int       `json:"overlay_objects,omitempty"`
	Marks          []markPlace `json:"marks,omitempty"`
}

// findUnreadPage finds a page without text, such as a photograph, in a document that is longer than every sample.
func (c *comparison) findUnreadPage() []Change {
	pages, most := c.page.text.Pages, 0
	for _, s := range c.outlined {
		most = max(most, s.Outline.Pages)
	}
	i := slices.IndexFunc(pages, func(p doc.Page) bool { return len(p.Words) == 0 })
	if i < 0 || len(pages) <= most {
		return nil
	}
	return []Change{{
		Kind: OtherPageCount, Page: c.page.pageNumber(i), Text: strconv.Itoa(len(pages)), Former: strconv.Itoa(most),
	}}
}

// isKnownWord reports whether a sample or an extracted value has a word. A value in very large type looks like a stamp.
func (c *comparison) isKnownWord(key hash) bool {
	hasStamp := func(s *Sample) bool { return slices.Contains(s.Outline.Stamps, key) }
	return knows(c.outlined, key) || slices.ContainsFunc(c.outlined, hasStamp) ||
		slices.ContainsFunc(c.Fields, func(f doc.Field) bool {
			return slices.ContainsFunc(strings.Fields(f.Raw), func(w string) bool { return stampKey(w) == key })
		})
}

// findNewStamps finds the stamps, watermarks and annotations that the samples lack.
func (c *comparison) findNewStamps() (changes []Change) {
	for _, w := range c.page.findStampWords(c.outlined) {
		if !c.isKnownWord(stampKey(w.text)) {
			box := c.page.findMark(w.page, func(m doc.Mark) bool { return slices.Contains(m.Clear, w.text) || slices.Contains(m.Unclear, w.text) })
			changes = append(changes, Change{Kind: NewStamp, Page: c.page.pageNumber(w.page), Box: box, Text: w.line})
		}
	}
	for i, page := range c.page.text.Pages { // OCR often cannot read a stamp across text
		isNamed := slices.ContainsFunc(changes, func(change Change) bool { return change.Page == c.page.pageNumber(i) })
		if page.OverlayObjects > 0 && !isNamed && !slices.ContainsFunc(c.outlined, func(s *Sample) bool {
			counts := s.Outline.OverlayObjects
			return len(counts) > 0 && page.OverlayObjects <= counts[min(i, len(counts)-1)]
		}) {
			box := c.page.findMark(i, func(m doc.Mark) bool { return !c.page.isUsualMark(i, m, c.outlined) })
			changes = append(changes, Change{Kind: NewStamp, Page: c.page.pageNumber(i), Box: box})
		}
	}
	return changes
}

// findMark returns the box of the first matching mark on a page, or an empty box.
func (p *Page) findMark(page int, matches func(doc.Mark) bool) doc.Box {
	if i := slices.IndexFunc(p.text.Pages[page].Marks, matches); i >= 0 {
		return p.text.Pages[page].Marks[i].Box
	}
	return doc.Box{}
}

// isUsualMark reports whether a sample has a mark in the place of m, which is on the given page.
func (p *Page) isUsualMark(page int, m doc.Mark, samples []*Sample) bool {
	place := p.placeOf(page, m)
	return slices.ContainsFunc(samples, func(s *Sample) bool { return slices.ContainsFunc(s.Outline.Marks, place.coincides) })
}

// learnOutline returns the outline of the confirmed document p, or nil for a type that does not rely on layouts.
func (p *Page) learnOutline(t doc.Type) *outline {
	const maxMarkPlaces = 24
	if !types.ReliesOnLayouts(t.Name) {
		return nil
	}
	o := &outline{Pages: len(p.text.Pages)}
	for _, w := range p.findStampWords(nil) {
		o.Stamps = append(o.Stamps, stampKey(w.text))
	}
	o.Stamps = sortedSet(o.Stamps, maxWords)
	for i, page := range p.text.Pages {
		o.OverlayObjects = append(o.OverlayObjects, page.OverlayObjects)
		for _, m := range page.Marks[:min(len(page.Marks), maxMarkPlaces-len(o.Marks))] {
			o.Marks = append(o.Marks, p.placeOf(i, m))
		}
	}
	return o
}

func stampKey(word string) hash { return hashOf(wordOf(value.Squash(word))) }

// stampWord is a word of a stamp, with its line and the index of its page.
type stampWord struct {
	text, line string
	page       int
}

// findStampWords returns the words in stamps, watermarks and annotations, without those that OCR has probably made up.
// Such words are unclear. On a scan, real stamps are unclear too, so a short text in capitals counts unless the samples
// have a mark in the same place, such as a signature. A word that repeats the text of a scan comes from a faded line.
func (p *Page) findStampWords(samples []*Sample) (out []stampWord) {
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
					out = append(out, stampWord{w, overlay, i})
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
		isUsual := p.isUsualMark(page, m, samples)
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
	return m.Page == other.Page && m.Box.IsMostlyIn(other.Box)
}

// hasSimilarWord reports whether the document has the squashed word, apart from a few misread letters.
func (p *Page) hasSimilarWord(word string) bool {
	limit := len(word) / 3
	return slices.ContainsFunc(p.rows, func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Tokens, func(t layout.Token) bool { return value.Distance(t.Squash, word, limit) <= limit })
	})
}

// isBarPattern reports whether a squashed word is the text of a barcode font, which has one letter for each kind of bar.
func isBarPattern(word string) bool {
	const minBars, maxKinds = 30, 6
	return len(word) >= minBars && len(sortedSet([]byte(word), maxKinds+1)) <= maxKinds
}
