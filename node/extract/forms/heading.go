package forms

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// Heading gives what a paper calls itself, by what people call its kind: "Laboratory report" for "Lab reports". It is the
// largest line of the first page's upper half that has a word of the title, and "" where none has.
func Heading(reading doc.Reading, title string) string {
	reading, _ = layout.Straight(reading)
	text := layout.Of(reading)
	called, best, high := wordsIn(title), "", 0
	for _, rw := range text.Rows {
		if rw.Page != text.Rows[0].Page || rw.Box[1] > text.Pages[rw.Page].Height/2 {
			break
		}
		for _, cell := range rw.Cells {
			said := rw.TextOf(cell)
			if h := rw.BoxOf(cell).H(); h > high && among(wordsIn(said), called, sameStem) > 0 && cell.To-cell.From <= mostLike && !value.HasDigit(said) {
				best, high = said, h
			}
		}
	}
	return best
}
