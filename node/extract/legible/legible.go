// Package legible says what keeps a scan from being read, in words for whoever can scan it again. It is careful: a scan of which
// enough can be read is not blamed, however it looks.
package legible

import (
	"image"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/grey"
)

// What is said. Each ends alike: doc.Notice knows it by that.
const (
	NothingThere = "the scan is empty: turn the paper over, and scan the page again"
	tooDark      = "the scan is too dark to read: choose a lighter setting, and scan the page again"
	cutLeft      = "the text is cut off at the left edge: move the paper, and scan the page again"
	cutRight     = "the text is cut off at the right edge: move the paper, and scan the page again"
)

const (
	dark      = 96  // grey levels below which a pixel is dark
	fewWords  = 8   // a page of which as few are read was not read
	clearly   = 0.7 // confidence of words that were read well, on average
	ink       = 60  // grey levels between paper and ink
	cutLines  = 4   // lines that run into an edge, at least
	cutShare  = 5   // and one in so many
	sampled   = 300 // pixels looked at, across and down
	edgeWidth = 2   // pixels
)

// Empty says whether there is nothing on any page of a scan, as far as anybody could see it.
func Empty(pages []doc.Page) bool {
	return slices.ContainsFunc(pages, func(p doc.Page) bool { return p.Source == doc.FromOCR }) &&
		!slices.ContainsFunc(pages, func(p doc.Page) bool { return !p.Blank || len(p.Symbols)+len(p.Form)+len(p.Warnings) > 0 })
}

// Wrong gives what is wrong with the upright picture of a page on which words were read.
func Wrong(img image.Image, words []doc.Word) []string {
	paper, mostlyDark := brightness(img)
	if mostlyDark && badly(words) {
		return []string{tooDark}
	}
	var out []string
	b := img.Bounds()
	if runsOff(img, words, b.Min.X, paper, func(w doc.Word) bool { return w.Box[0] <= b.Dx()/200 }) {
		out = append(out, cutLeft)
	}
	if runsOff(img, words, b.Max.X-edgeWidth, paper, func(w doc.Word) bool { return w.Box[2] >= b.Dx()-b.Dx()/200 }) {
		out = append(out, cutRight)
	}
	return out
}

// badly says whether the words are few, or guessed.
func badly(words []doc.Word) bool {
	var sum float64
	for _, w := range words {
		sum += w.Confidence
	}
	return len(words) < fewWords || sum/float64(len(words)) < clearly
}

// brightness gives how bright the paper is, and whether most of the picture is dark.
func brightness(img image.Image) (paper int, mostlyDark bool) {
	b := img.Bounds()
	var seen [256]int
	all, low := 0, 0
	for y := b.Min.Y; y < b.Max.Y; y += 1 + b.Dy()/sampled {
		for x := b.Min.X; x < b.Max.X; x += 1 + b.Dx()/sampled {
			luma := grey.At(img, x, y)
			seen[luma]++
			all++
			if luma < dark {
				low++
			}
		}
	}
	above := 0
	for paper = 255; paper > 0 && above+seen[paper] < all/4; paper-- {
		above += seen[paper]
	}
	return paper, 2*low > all
}

// runsOff says whether lines of text go on beyond an edge: their ink, with paper between it, is on the last pixels. The shadow of
// a lid or a table is dark all along.
func runsOff(img image.Image, words []doc.Word, edge, paper int, reaches func(doc.Word) bool) bool {
	lines, cut := map[int]bool{}, map[int]bool{}
	top := img.Bounds().Min.Y
	for _, w := range words {
		if lines[w.Line] = true; !reaches(w) || w.Confidence < clearly {
			continue
		}
		inked, all := 0, w.Box.H()
		for y := w.Box[1]; y < w.Box[3]; y++ {
			for x := edge; x < edge+edgeWidth; x++ {
				if grey.At(img, x, top+y) < paper-ink {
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
