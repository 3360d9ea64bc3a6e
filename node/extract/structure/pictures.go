package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// addPictureText adds to the stated blocks of a page those that are inferred from the words in its images.
func addPictureText(stated []Block, page doc.Page) *arrangedPage {
	page.Blocks, page.Analysis, page.Source = nil, nil, doc.FromOCR
	if page.Words = filter(page.Words, func(w doc.Word) bool { return w.Source == doc.FromOCR }); len(page.Words) == 0 {
		return &arrangedPage{blocks: stated}
	}
	var blocks []Block
	arranged := arrangePage(page, nil)
	for _, b := range arranged.blocks {
		for len(stated) > 0 && stated[0].Box[1] <= b.Box[1] {
			blocks, stated = append(blocks, stated[0]), stated[1:]
		}
		blocks = append(blocks, b)
	}
	arranged.blocks = slices.Concat(blocks, stated)
	return arranged
}
