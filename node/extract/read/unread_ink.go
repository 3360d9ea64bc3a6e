package read

import (
	"fmt"
	"image"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ink"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

func boxesOf(words []doc.Word) []doc.Box {
	boxes := make([]doc.Box, len(words))
	for i, w := range words {
		boxes[i] = w.Box
	}
	return boxes
}

// appendRegionInk appends the unread writing on img, a part of a page with a text layer, to areas. words were read from img,
// and their boxes are relative to its top left corner. Results are cached.
func (r *Reader) appendRegionInk(areas []doc.Box, img image.Image, words []doc.Word, textHeight int) ([]doc.Box, error) {
	textHeight = textHeight * 3 / 4 // the boxes of a text layer are taller than their ink
	found, err := cached(r.regions, fmt.Sprint("ink ", textHeight), img, func() ([]doc.Box, error) {
		return ink.Find(grey.Of(img), ink.Page{Explained: boxesOf(words), TextHeight: textHeight}), nil
	})
	for _, b := range found[:min(len(found), ink.MaxAreas-len(areas))] {
		areas = append(areas, placed(b, 1, img.Bounds().Min))
	}
	return areas, err
}

// dropExplainedInk removes the areas from p.Ink that lie mostly within a tick box, a barcode or a word of the text layer.
func dropExplainedInk(p *doc.Page) {
	if len(p.Ink) == 0 {
		return
	}
	var known []image.Rectangle
	for _, w := range p.Words {
		if w.Source == doc.FromText || w.Source == "" && p.Source == doc.FromText {
			known = append(known, around(w.Box, 0, 0))
		}
	}
	for _, t := range p.Ticks {
		known = append(known, around(t.Box, t.Box.W()/2, t.Box.H()/2)) // a tick overshoots its box
	}
	for _, s := range p.Symbols {
		known = append(known, around(s.Box, 0, 0))
	}
	p.Ink = slices.DeleteFunc(p.Ink, func(b doc.Box) bool {
		covered := 0
		for _, k := range known {
			common := k.Intersect(around(b, 0, 0))
			covered += common.Dx() * common.Dy()
		}
		return 2*covered > b.W()*b.H()
	})
	if len(p.Ink) == 0 {
		p.Ink = nil
	}
}
