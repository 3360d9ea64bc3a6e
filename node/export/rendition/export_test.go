package rendition

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Straighten returns the words of d at their places in a PDF/A file.
func Straighten(d Document) doc.Reading {
	pages := slices.Clone(d.Reading.Pages)
	for i, page := range pages {
		if s, ok := newStraightening(page, structure.Arrange(page, d.Result)); ok {
			pages[i].Words = s.moveWords(page.Words)
		}
	}
	return doc.Reading{Pages: pages}
}
