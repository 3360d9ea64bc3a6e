package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file compares the size and the source of texts, to tell a logo from the printed text beside it.

// textHeight returns the height of the tallest word of p, in pixels.
func (p piece) textHeight() (h int) {
	for _, t := range p.Row.Tokens[p.At.From:p.At.To] {
		h = max(h, t.Box.H())
	}
	return h
}

// isPicture reports whether p was recognised in an image on a page that otherwise has a text layer.
func (r *Reader) isPicture(p piece) bool {
	return layout.SourceOf(r.page.Layout.Pages[p.Row.Page]) == doc.FromText &&
		!slices.ContainsFunc(p.Row.Tokens[p.At.From:p.At.To], func(t layout.Token) bool { return t.Conf == 0 || t.Conf == 1 })
}

// differInType reports whether a and b cannot be one run of text, because only one of them is a picture or one is
// about twice as tall as the other.
func (r *Reader) differInType(a, b piece) bool {
	x, y := a.textHeight(), b.textHeight()
	return value.HasAlnum(a.Text) && value.HasAlnum(b.Text) && (r.isPicture(a) != r.isPicture(b) || 10*min(x, y) < 5*max(x, y))
}

// isSameType reports whether a and b are set in about the same size, and are both pictures or both text.
func (r *Reader) isSameType(a, b piece) bool {
	x, y := a.textHeight(), b.textHeight()
	return r.isPicture(a) == r.isPicture(b) && 10*min(x, y) >= 7*max(x, y)
}
