package terms

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file lists the wording of stamps, watermarks and annotations, from which no values are read.

// listOverlayWording returns the lines in the overlays of the pages that need a reader. A line has a box only if OCR has
// read it. Large text is both an overlay and a sentence, and is left to the sentence.
func (t *Text) listOverlayWording(values invoiceValues) (lines []doc.WordingLine) {
	listed := map[string]bool{}
	for _, page := range t.pages {
		if len(page.Overlays) == 0 {
			continue
		}
		printed, marks := t.collectPrintedWords(page.Number), readMarks(page)
		for i, overlay := range page.Overlays {
			var own []string
			box := marks.boxes[i]
			if box != nil {
				own = append(values.listLogoWords(overlay), marks.listMisreadWords(overlay, printed)...)
			}
			for _, line := range splitLines(overlay) {
				if listed[line] || !slices.ContainsFunc(listAllWords(line), func(word string) bool { return !printed[word] }) {
					continue
				}
				if words := values.listOtherWords(line, own); len(words) > 0 {
					listed[line] = true
					lines = append(lines, doc.WordingLine{Text: line, Source: doc.WordingOnPage, Page: page.Number, Box: box, Words: words})
				}
			}
		}
	}
	return lines
}

// collectPrintedWords returns the words of the sentences on the page with the given number.
func (t *Text) collectPrintedWords(number int) map[string]bool {
	printed := map[string]bool{}
	for _, s := range t.sentences {
		if t.layout.Pages[s.first.Row.Page].Number == number {
			for _, word := range listAllWords(s.text) {
				printed[word] = true
			}
		}
	}
	return printed
}

// pageMarks describes the overlays of a page that OCR has read.
type pageMarks struct {
	boxes map[int]*doc.Box // by the index of the overlay
	clear map[string]bool  // the words that were read with a high confidence
	exact string           // the other overlays, squashed
}

// readMarks matches the overlays of page with its marks. The lines of the marks come last.
func readMarks(page doc.Page) pageMarks {
	marks, unmatched := pageMarks{boxes: map[int]*doc.Box{}, clear: map[string]bool{}}, map[string][]doc.Box{}
	for _, m := range page.Marks {
		for _, word := range slices.Concat(m.Clear, m.Unclear) {
			for part := range strings.FieldsSeq(word) {
				unmatched[part] = append(unmatched[part], m.Box)
			}
		}
		for _, word := range splitWords(separateGluedWords(strings.Join(m.Clear, " "), nil)) {
			marks.clear[word] = true
		}
	}
	var exact []string
	for i, overlay := range slices.Backward(page.Overlays) {
		words := strings.Fields(overlay)
		if len(words) == 0 || slices.ContainsFunc(words, func(word string) bool { return len(unmatched[word]) == 0 }) {
			exact = append(exact, value.Squash(overlay))
			continue
		}
		for _, word := range words {
			if boxes := unmatched[word]; len(boxes) > 0 {
				marks.boxes[i], unmatched[word] = &boxes[len(boxes)-1], boxes[:len(boxes)-1]
			}
		}
	}
	marks.exact = strings.Join(exact, " ")
	return marks
}

// listMisreadWords returns the words of overlay that OCR has probably made up, or has taken from a watermark in the text
// layer or from the printed words under a mark. Such words differ on every invoice.
func (m pageMarks) listMisreadWords(overlay string, printed map[string]bool) []string {
	const lettersPerError = 4
	return slices.DeleteFunc(splitWords(separateGluedWords(overlay, nil)), func(word string) bool {
		if !m.clear[word] || strings.Contains(m.exact, word) {
			return false
		}
		if isPaymentWord(word) {
			return true
		}
		limit := utf8.RuneCountInString(word) / lettersPerError
		for other := range printed {
			if value.Distance(other, word, limit) <= limit {
				return false
			}
		}
		return true
	})
}
