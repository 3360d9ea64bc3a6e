package forms

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Heading finds the heading that a document prints for its document type. title is the type's name: for "Lab
// reports" the result may be "Laboratory report". Heading picks the largest text in the top half of the first page
// that shares a word with title. It returns "" if there is none.
func Heading(reading doc.Reading, title string) string {
	reading, _ = layout.Deskew(reading)
	text := layout.Arrange(reading)
	titleWords, best, maxHeight := significantWords(title), "", 0
	for _, rw := range text.Rows {
		if rw.Page != text.Rows[0].Page || rw.Box[1] > text.Pages[rw.Page].Height/2 {
			break
		}
		for _, cell := range rw.Cells {
			cellText := rw.TextOf(cell)
			if h := rw.BoxOf(cell).H(); h > maxHeight && countMatching(significantWords(cellText), titleWords, sameStem) > 0 && cell.To-cell.From <= maxLabelWords && !value.HasDigit(cellText) {
				best, maxHeight = cellText, h
			}
		}
	}
	return best
}
