package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file compares the size, the font and the source of texts, to tell a name from a logo or a slogan beside it.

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

// firstWord returns the first word of p with its font. Its Size is 0 if the font is unknown, as on a scan.
func (r *Reader) firstWord(p piece) doc.Word {
	return r.firstWords.Get(p, func(piece) doc.Word {
		b := p.Row.Tokens[p.At.From].Box
		x, y := (b[0]+b[2])/2, (b[1]+b[3])/2
		for _, w := range r.page.Layout.Pages[p.Row.Page].Words {
			if w.Box.Overlaps(doc.Box{x, y, x + 1, y + 1}) {
				return w
			}
		}
		return doc.Word{}
	})
}

// hasSameFont reports whether the file states the same font, size and style for a and b.
func (r *Reader) hasSameFont(a, b piece) bool {
	x, y := r.firstWord(a), r.firstWord(b)
	return x.Size > 0 && x.Size == y.Size && x.Font == y.Font && x.Style == y.Style
}

// isLargerThan reports whether a is set in clearly larger type than b. Heights of words vary with their letters, and
// must therefore differ more than font sizes.
func (r *Reader) isLargerThan(a, b piece) bool {
	if x, y := r.firstWord(a).Size, r.firstWord(b).Size; x > 0 && y > 0 {
		return x >= 1.25*y
	}
	return 10*a.textHeight() >= 14*b.textHeight()
}

// standsOutFrom reports whether a is larger than b, or is bold whereas b is not.
func (r *Reader) standsOutFrom(a, b piece) bool {
	return r.isLargerThan(a, b) || (r.firstWord(a).Style&^r.firstWord(b).Style)&doc.StyleBold != 0
}
