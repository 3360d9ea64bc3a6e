package decode

import (
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/direction"
)

// maxFormLineHeight is the maximum height, in points, of the ink of one line in a form field.
const maxFormLineHeight = 20

// formFieldWords returns the values of form fields as words, positioned where they are rendered. A field whose
// text the viewer has wrapped is skipped and left to OCR.
func (v *view) formFieldWords(fields []PDFField) (words []PDFWord) {
	for _, f := range fields {
		value := strings.TrimSpace(strings.ReplaceAll(f.Value, "\r", "\n"))
		if value == "" || f.Ticks {
			continue
		}
		inner := f.Box
		inner.X0, inner.Y0, inner.X1, inner.Y1 = inner.X0+1, inner.Y0+1, inner.X1-1, inner.Y1-1 // exclude the border
		ink, ok := v.inkBounds(inner)
		rows := strings.Split(value, "\n")
		high := (ink.Y1 - ink.Y0) / float64(len(rows))
		if !ok || high > maxFormLineHeight {
			continue
		}
		for i, row := range rows {
			if row = strings.TrimSpace(row); row == "" {
				continue
			}
			at := PDFRect{ink.X0, ink.Y0 + float64(i)*high, ink.X1, ink.Y0 + float64(i+1)*high}
			if len(rows) > 1 { // each line has its own width
				if own, ok := v.inkBounds(at); ok {
					at.X0, at.X1 = own.X0, own.X1
				}
			}
			words = append(words, spreadWords(row, at)...)
		}
	}
	return words
}

var spaceCharacter = regexp.MustCompile(`\p{Zs}`)

// spreadWords splits line into words and distributes them across rect, assuming equal character widths.
func spreadWords(line string, rect PDFRect) (words []PDFWord) {
	charWidth := (rect.X1 - rect.X0) / float64(utf8.RuneCountInString(line))
	x := rect.X0
	texts := spaceCharacter.Split(line, -1)
	direction.Reorder(texts, func(text string) string { return text }, direction.HasRightToLeft(texts[0]))
	for i, text := range texts {
		if i > 0 {
			x += charWidth
		}
		width := charWidth * float64(utf8.RuneCountInString(text))
		if text != "" {
			words = append(words, PDFWord{Text: text, Box: PDFRect{x, rect.Y0, x + width, rect.Y1}, Baseline: rect.Y1, Size: rect.Y1 - rect.Y0})
		}
		x += width
	}
	return words
}
