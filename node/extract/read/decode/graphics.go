package decode

import (
	"image"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/graphics"
)

// findGraphics returns the images and drawings on the page outside words, and the annotations, in the pixels of the page image.
func (v *view) findGraphics(words []PDFWord, annotations []PDFAnnotation, place placer) (out []doc.Graphic) {
	var known, added []image.Rectangle
	for _, w := range words {
		if !w.Slanted { // the box of a diagonal watermark covers most of the page
			known = append(known, v.box(w.Box, 2))
		}
	}
	for _, a := range annotations {
		added = append(added, v.box(a.Box, 0))
	}
	for _, g := range graphics.Find(v.img, known, added) {
		out = append(out, doc.Graphic{Box: place.box(v.points(g.Bounds)), Pattern: g.Pattern})
	}
	return out
}
