// Package legible detects why a scan is unreadable and words the reason for the person who can scan it again. It
// is conservative: a scan with enough readable text is not flagged, whatever it looks like.
package legible

import (
	"image"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

const (
	darkLevel      = 96  // grey level below which a pixel is dark
	minWords       = 8   // a page with fewer words counts as unread
	minConfidence  = 0.7 // minimum mean confidence of well-read words
	minInkContrast = 60  // minimum contrast between paper and ink, in grey levels
	cutLines       = 4   // minimum number of lines that run into an edge
	cutShare       = 5   // and at least one line in this many
	samplesPerAxis = 300 // pixels sampled in each direction
	edgeWidth      = 2   // pixels
)

// IsBlank reports whether pages are a scan in which no page has anything to read.
func IsBlank(pages []doc.Page) bool {
	return slices.ContainsFunc(pages, func(p doc.Page) bool { return p.Source == doc.FromOCR }) &&
		!slices.ContainsFunc(pages, func(p doc.Page) bool {
			return !p.Blank && len(p.Words) > 0 || len(p.Symbols)+len(p.Form)+len(p.Warnings) > 0
		})
}

// Defects returns a warning for each defect of an upright page image: too dark, or text cut off at the left or
// right edge. words are the page's OCR result.
func Defects(img image.Image, words []doc.Word) []doc.Warning {
	background, mostlyDark := measureBrightness(img)
	if mostlyDark && isPoorlyRead(words) {
		return []doc.Warning{doc.NewWarning(doc.WarnScanTooDark)}
	}
	var out []doc.Warning
	b := img.Bounds()
	if textCutOffAt(img, words, b.Min.X, background, func(w doc.Word) bool { return w.Box[0] <= b.Dx()/200 }) {
		out = append(out, doc.NewWarning(doc.WarnScanCutLeft))
	}
	if textCutOffAt(img, words, b.Max.X-edgeWidth, background, func(w doc.Word) bool { return w.Box[2] >= b.Dx()-b.Dx()/200 }) {
		out = append(out, doc.NewWarning(doc.WarnScanCutRight))
	}
	return out
}

// isPoorlyRead reports whether words are too few or have a low mean confidence.
func isPoorlyRead(words []doc.Word) bool {
	var sum float64
	for _, w := range words {
		sum += w.Confidence
	}
	return len(words) < minWords || sum/float64(len(words)) < minConfidence
}

// measureBrightness returns the grey level (0..255) of a scan's background and whether most of the image is dark.
func measureBrightness(img image.Image) (background int, mostlyDark bool) {
	b := img.Bounds()
	var seen [256]int
	all, low := 0, 0
	for y := b.Min.Y; y < b.Max.Y; y += 1 + b.Dy()/samplesPerAxis {
		for x := b.Min.X; x < b.Max.X; x += 1 + b.Dx()/samplesPerAxis {
			luma := grey.At(img, x, y)
			seen[luma]++
			all++
			if luma < darkLevel {
				low++
			}
		}
	}
	above := 0
	for background = 255; background > 0 && above+seen[background] < all/4; background-- {
		above += seen[background]
	}
	return background, 2*low > all
}

// textCutOffAt reports whether a scan cuts off text at its left or right edge. edge is the x position of that
// edge, and atEdge selects the words that touch it. background is the grey level of the paper.
//
// Text counts as cut off where the outermost pixels alternate between ink and background. The shadow of a scanner
// lid or a table is dark throughout and does not count.
func textCutOffAt(img image.Image, words []doc.Word, edge, background int, atEdge func(doc.Word) bool) bool {
	lines, cut := map[int]bool{}, map[int]bool{}
	top := img.Bounds().Min.Y
	for _, w := range words {
		if lines[w.Line] = true; !atEdge(w) || w.Confidence < minConfidence {
			continue
		}
		inked, all := 0, w.Box.H()
		for y := w.Box[1]; y < w.Box[3]; y++ {
			for x := edge; x < edge+edgeWidth; x++ {
				if grey.At(img, x, top+y) < background-minInkContrast {
					inked++
					break
				}
			}
		}
		if 10*inked >= all && 10*inked <= 7*all {
			cut[w.Line] = true
		}
	}
	return len(cut) >= cutLines && cutShare*len(cut) >= len(lines)
}
