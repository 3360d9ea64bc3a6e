package decode

import (
	"image"
	"image/color"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

const (
	// ocrLayerSlip is how far a word of a scanner's OCR text may lie from its print, in points.
	ocrLayerSlip = 4
	// maxSpeckChars is the length of the words that scanners make of specks and of the paper's edge.
	maxSpeckChars = 2
)

// locateOCRLayer returns the invisible words of a page, each with the area in which its print would be.
func locateOCRLayer(src *PDFPage, place placer) (words []doc.Word) {
	for _, w := range src.Words {
		if b := w.Box; w.Invisible {
			area := PDFRect{b.X0 - ocrLayerSlip, b.Y0 - ocrLayerSlip, b.X1 + ocrLayerSlip, b.Y1 + ocrLayerSlip}
			words = append(words, doc.Word{Text: w.Text, Box: place.box(area)})
		}
	}
	return words
}

// CountUnprinted returns the number of dropped words that are not a scanner's own OCR text, which lies on the
// printed words of img, the page's image. img may be nil. It applies only to a page without TextOK.
func (p *Page) CountUnprinted(img image.Image) int {
	count := p.Dropped
	for _, w := range p.ocrLayer {
		isSpeck := utf8.RuneCountInString(w.Text) <= maxSpeckChars
		if img != nil && (isSpeck || hasInk(img, image.Rect(w.Box[0], w.Box[1], w.Box[2], w.Box[3]))) {
			count--
		}
	}
	return count
}

// hasInk reports whether the part r of img is not of an even brightness.
func hasInk(img image.Image, r image.Rectangle) bool {
	r = r.Intersect(img.Bounds())
	darkest, lightest := 255, 0
	for y := r.Min.Y; y < r.Max.Y; y++ {
		for x := r.Min.X; x < r.Max.X; x++ {
			level, _, _, _ := color.GrayModel.Convert(img.At(x, y)).RGBA()
			darkest, lightest = min(darkest, int(level>>8)), max(lightest, int(level>>8))
			if !isNear(darkest, lightest) {
				return true
			}
		}
	}
	return false
}
