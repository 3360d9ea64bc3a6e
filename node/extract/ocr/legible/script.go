package legible

import (
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
)

// The recogniser knows only Latin letters. It reads a word in another script as similar Latin letters with a low
// confidence, or drops its letters and leaves a wide box around the rest.
const (
	garbledConfidence = 0.75 // a word with letters is garbled below this confidence
	clearConfidence   = 0.97 // a number is clearly read from this confidence
	minGarbledLines   = 4    // a logo, a signature or a stamp has fewer lines
	minNumberDigits   = 3
	boxSlack          = 1.3 // width of a word's box beyond one height per character, in heights
)

// HasUnsupportedScript reports whether p is a scan on which much of the text is in a script that OCR cannot read.
// Such a page has clearly read numbers between garbled words, whereas a poor scan garbles both.
func HasUnsupportedScript(p doc.Page) bool {
	if p.Source != doc.FromOCR {
		return false
	}
	text, garbled, dropped := map[int]bool{}, map[int]bool{}, map[int]bool{} // sets of lines
	numbers, clearNumbers := 0, 0
	for _, w := range p.Words {
		digits, letters := value.Counts(w.Text)
		switch {
		case hasDroppedLetters(w):
			text[w.Line], garbled[w.Line], dropped[w.Line] = true, true, true
		case IsGarbled(w):
			text[w.Line], garbled[w.Line] = true, true
		case letters > 0:
			text[w.Line] = true
		case digits >= minNumberDigits:
			numbers++
			if w.Confidence >= clearConfidence {
				clearNumbers++
			}
		}
	}
	if numbers == 0 || 4*clearNumbers < 3*numbers {
		return false
	}
	return len(garbled) >= minGarbledLines && 2*len(garbled) >= len(text) || len(dropped) >= minGarbledLines && 4*len(dropped) > len(text)
}

// IsGarbled reports whether OCR failed to read the letters of w.
func IsGarbled(w doc.Word) bool {
	return w.Confidence < garbledConfidence && value.HasLetters(w.Text, 1) || hasDroppedLetters(w)
}

// hasDroppedLetters reports whether the box of w is much wider than its text.
func hasDroppedLetters(w doc.Word) bool {
	return w.Box.H() > 0 && float64(w.Box.W()) > (float64(utf8.RuneCountInString(w.Text))+boxSlack)*float64(w.Box.H())
}
