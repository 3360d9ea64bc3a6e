package classify_test

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// page makes a page of lines of text, 20 pixels high and 10 a character, where
// "|" begins the next cell at a multiple of 300 pixels.
func page(lines ...string) doc.Reading {
	p := doc.Page{Number: 1, Width: 1200, Height: 1700, Source: doc.FromOCR}
	n := 0
	for y, l := range lines {
		for k, cell := range strings.Split(l, "|") {
			x := 40 + 300*k
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Confidence: 1, Line: n, Box: doc.Box{x, 40 + 30*y, x + 10*len([]rune(w)), 60 + 30*y}})
				x += 10 * (len([]rune(w)) + 1)
			}
			n++
		}
	}
	return doc.Reading{Pages: []doc.Page{p}}
}
