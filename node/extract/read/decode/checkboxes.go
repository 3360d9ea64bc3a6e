package decode

import (
	"image"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
)

// checkbox is a checkbox on a PDF page.
type checkbox struct {
	// at is the position, in points.
	at PDFRect
	// on is true if the checkbox is ticked.
	on bool
	// drawn is true if the checkbox was detected in the image, in which case it may really be a character.
	drawn bool
}

// findCheckboxes returns the checkboxes on a page: form fields, which carry their state, and boxes detected in the
// rendered image. tooMany reports that the image has too many boxes to detect any.
func (v *view) findCheckboxes(words []PDFWord, fields []PDFField) (out []checkbox, tooMany bool) {
	var form []image.Rectangle
	for _, f := range fields {
		if f.Ticks {
			out = append(out, checkbox{at: f.Box, on: f.On})
			form = append(form, v.box(f.Box, 2))
		}
	}
	img, scale := v.img, v.scale
	if v.fine != nil {
		img, scale = v.fine, 2*v.scale
	}
	heights := make([]int, 0, len(words))
	var level []doc.Word
	for _, w := range words {
		if !w.Slanted { // the box of a slanted word is mostly empty
			level = append(level, doc.Word{Text: w.Text, Box: doc.Box{int(w.Box.X0 * scale), int(w.Box.Y0 * scale), int(w.Box.X1 * scale), int(w.Box.Y1 * scale)}})
		}
		if len(w.Text) > 1 {
			heights = append(heights, int((w.Box.Y1-w.Box.Y0)*scale))
		}
	}
	drawn, tooMany := ticks.FindOutside(img, ticks.Median(heights), level)
	for _, t := range drawn {
		b := t.Box
		at := PDFRect{float64(b[0]) / scale, float64(b[1]) / scale, float64(b[2]) / scale, float64(b[3]) / scale}
		if place := v.box(at, 0); !overlapsAny(place, form) {
			out = append(out, checkbox{at, t.On, true})
		}
	}
	return out, tooMany
}

func overlapsAny(b image.Rectangle, others []image.Rectangle) bool {
	for _, o := range others {
		if b.Overlaps(o) {
			return true
		}
	}
	return false
}
