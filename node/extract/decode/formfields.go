package decode

import (
	"strings"
	"unicode/utf8"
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

// spreadWords splits line into words and distributes them across the rectangle at, assuming equal character
// widths.
func spreadWords(line string, at PDFRect) (words []PDFWord) {
	letter := (at.X1 - at.X0) / float64(utf8.RuneCountInString(line))
	x := at.X0
	for i, text := range strings.Split(line, " ") {
		if i > 0 {
			x += letter
		}
		wide := letter * float64(utf8.RuneCountInString(text))
		if text != "" {
			words = append(words, PDFWord{Text: text, Box: PDFRect{x, at.Y0, x + wide, at.Y1}, Baseline: at.Y1, Size: at.Y1 - at.Y0})
		}
		x += wide
	}
	return words
}
