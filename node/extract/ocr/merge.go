package ocr

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/ocr/alphabet"
)

// mergeExternal returns the words of a line, from left to right, given the words that the built-in recogniser and a
// LineRecogniser read. scale converts the positions of external to pixels of the strip.
func mergeExternal(_ alphabet.Script, _ []word, external ExternalLine, scale float64) []word {
	var out []word
	for _, w := range external.Words {
		out = append(out, word{
			text: w.Text, conf: w.Confidence,
			x0: float64(w.X0) * scale, x1: float64(w.X1) * scale, y0: stripHeight / 8, y1: stripHeight - stripHeight/8,
		})
	}
	slices.SortStableFunc(out, func(a, b word) int { return cmp.Compare(a.x0, b.x0) })
	return out
}
