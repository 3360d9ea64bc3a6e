package legible

import (
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	garbledConfidence = 0.75 // a word with letters is garbled below this confidence
	boxSlack          = 1.3  // width of a word's box beyond one height per character, in heights
)

// IsGarbled reports whether OCR failed to read the letters of w.
func IsGarbled(w doc.Word) bool {
	return w.Confidence < garbledConfidence && value.HasLetters(w.Text, 1) || hasDroppedLetters(w)
}

// hasDroppedLetters reports whether the box of w is much wider than its text.
func hasDroppedLetters(w doc.Word) bool {
	return w.Box.H() > 0 && float64(w.Box.W()) > (float64(utf8.RuneCountInString(w.Text))+boxSlack)*float64(w.Box.H())
}
