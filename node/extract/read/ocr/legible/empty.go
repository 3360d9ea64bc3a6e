package legible

import (
	"image"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

const (
	maxSpecks = 8 // single characters that OCR finds in dust and punch holes
	// maxDustShare is the share of a page that dust may cover. A signature covers more.
	maxDustShare = 0.0005
	marginShare  = 10 // one part in so many of the width and the height, at each edge, may have punch holes and shadows
)

// Texts returns the text of each word.
func Texts(words []doc.Word) []string {
	texts := make([]string, len(words))
	for i, w := range words {
		texts[i] = w.Text
	}
	return texts
}

// HasText reports whether words are more than a few specks.
func HasText(words []string) bool {
	return len(words) > maxSpecks || slices.ContainsFunc(words, func(w string) bool {
		digits, letters := value.Counts(w)
		return digits+letters > 1
	})
}

// HasInk reports whether a scan shows more than dust inside its margins, such as a photo, a drawing or a signature. If
// the print on the other side shows through, only dark ink counts.
func HasInk(img image.Image, showsThrough bool) bool {
	background, mostlyDark := measureBrightness(img)
	limit := background - minInkContrast
	if showsThrough {
		limit = background / 2
	}
	b := img.Bounds()
	margin := b.Size().Div(marginShare)
	inked, all := 0, 0
	for y := b.Min.Y + margin.Y; y < b.Max.Y-margin.Y; y += 2 {
		for x := b.Min.X + margin.X; x < b.Max.X-margin.X; x += 2 {
			if all++; grey.At(img, x, y) < limit {
				inked++
			}
		}
	}
	return mostlyDark || float64(inked) > maxDustShare*float64(all)
}
