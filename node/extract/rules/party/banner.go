package party

import (
	"slices"
	"strings"
)

// A banner is a name in large type that may span several lines, like a shop sign: short lines of one size, close
// together, aligned alike and larger than the text that follows. A brand above a company name has longer lines or
// a different size.

const (
	signLines = 4
	signWords = 2   // maximum words per line, without the legal form
	signSize  = 120 // minimum text height, as a percentage of the next line's and the page's
)

// isLarge reports whether text of the given height in pixels is clearly larger than the first page's body text,
// like a shop sign.
func (r *Reader) isLarge(height int) bool { return 100*height >= signSize*r.page.Layout.Heights[0] }

// isShort reports whether the line s is short enough to be a shop name printed as a banner. It may have
// at most signWords words, not counting a legal form such as GmbH.
func isShort(s string) bool { return len(strings.Fields(withoutLegalForm(s))) <= signWords }

// mayBeBannerLine reports whether the letterhead line l could be one line of a business name printed in large
// type. The line must be able to form part of a name and must be alone on its row.
func mayBeBannerLine(l Line) bool {
	return l.mayBeName() && len(l.Row.Cells) == 1 && !strings.ContainsAny(l.Text, "!?0123456789") && !isNameAnnotation(l.Text)
}

// inSameBanner reports whether the consecutive letterhead lines a and b could be parts of one business name
// printed in large type. The result is false if a only names a type of business and b is a company name.
func inSameBanner(a, b Line) bool {
	x, y, h := a.Row.Box, b.Row.Box, b.Row.Box.H()
	sameSize := 4*h >= 3*x.H() && 3*h <= 4*x.H()
	return mayBeBannerLine(a) && mayBeBannerLine(b) && !a.legal && !(a.trade && b.legal) && sameSize && y[1]-x[3] <= h &&
		slices.ContainsFunc(alignments, func(s alignment) bool { return s.aligns(x, y, h) })
}
