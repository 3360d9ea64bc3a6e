package main

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// insertLine returns a copy of p with a line of text inserted below the given field and the content beneath it
// moved down. It reports false if the field has no position.
func insertLine(p labelledDoc, field, text string) (labelledDoc, bool) {
	f := p.Result.Field(field)
	if f == nil || f.Box == nil || f.Page < 1 || f.Page > len(p.Reading.Pages) {
		return p, false
	}
	height := max(f.Box.H(), 10)
	under, room := f.Box[3], 2*height
	moved := func(b doc.Box) doc.Box {
		if (b[1]+b[3])/2 >= under {
			b[1], b[3] = b[1]+room, b[3]+room
		}
		return b
	}
	p.Reading.Pages = slices.Clone(p.Reading.Pages)
	page := &p.Reading.Pages[f.Page-1]
	page.Height += room
	page.Words = slices.Clone(page.Words)
	last := 0
	for i := range page.Words {
		page.Words[i].Box = moved(page.Words[i].Box)
		last = max(last, page.Words[i].Line)
	}
	x, wide := 10, height/2+1
	for _, w := range strings.Fields(text) {
		end := x + wide*len([]rune(w))
		page.Words = append(page.Words, doc.Word{Text: w, Box: doc.Box{x, under + height/2, end, under + height/2 + height}, Confidence: 0.99, Line: last + 1})
		x = end + wide
	}
	page.Width = max(page.Width, x)
	p.Result.Fields = slices.Clone(p.Result.Fields)
	for i := range p.Result.Fields {
		if g := &p.Result.Fields[i]; g.Box != nil && g.Page == f.Page {
			b := moved(*g.Box)
			g.Box = &b
		}
	}
	return p, true
}
