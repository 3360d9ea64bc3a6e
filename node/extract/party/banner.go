package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A banner is a name in large type that may span several lines, like a shop sign: short lines of one size, close
// together, aligned alike and larger than the text that follows. A brand above a company name has longer lines or
// a different size.

const (
	signLines = 4
	signWords = 2   // maximum words per line, without the legal form
	signSize  = 120 // minimum text height, as a percentage of the next line's and the page's
	signRows  = 2   // maximum rows between two lines of a logo with other text beside it
)

// isLarge reports whether text of the given height in pixels is clearly larger than the first page's body text,
// like a shop sign.
func (r *Reader) isLarge(height int) bool { return 100*height >= signSize*r.page.Layout.Heights[0] }

// isShort reports whether the letterhead line l is short enough to be a shop name printed as a banner. It may have
// at most signWords words, not counting a legal form such as GmbH.
func isShort(l Line) bool { return len(strings.Fields(withoutLegalForm(l.Text))) <= signWords }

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

// extendToBanner returns the candidate name extended with the adjacent letterhead lines that share its large type,
// as on a shop sign of several lines. It returns name unchanged if there are none.
func (r *Reader) extendToBanner(name page.Scored) page.Scored {
	ls := r.LetterheadLines()
	first, last, ok := LinesOf(ls, &name)
	if !ok || name.Page > 0 {
		return name
	}
	joined := func(i int) bool { return isShort(ls[i]) && isShort(ls[i+1]) && inSameBanner(ls[i], ls[i+1]) }
	from, to := first, first
	for from > 0 && joined(from-1) {
		from--
	}
	for to+1 < len(ls) && joined(to) {
		to++
	}
	size := 0
	for _, l := range ls[from : to+1] {
		size = max(size, l.Row.Box.H())
	}
	standsOut := r.isLarge(size) && (to+1 == len(ls) || 100*size >= signSize*ls[to+1].Row.Box.H())
	if !standsOut || to-from >= signLines || to < last || from == first && to == last {
		return name
	}
	full, ok := r.JoinLetterheadLines(doc.FieldSpec{Type: name.Type}, ls[from:to+1])
	if !ok || !containsNormalised(full.Value, name.Value) {
		return name
	}
	return inheritScore(name, full)
}

// The maximum number of words in a person's name and in a trading name.
const (
	personWords = 3
	tradeWords  = 4
)

// preferTradingName replaces the candidate name of a person with the name of that person's business. The business
// name must be in large type above the person's name and share a word with it. An example is "Studio Marloes"
// above "Marloes Tuinstra". If there is no such line, name is returned unchanged.
func (r *Reader) preferTradingName(name page.Scored) page.Scored {
	own := strings.Fields(value.Fold(name.Value))
	if len(own) < 2 || len(own) > personWords || hasLegalForm(name.Value) || value.HasDigit(name.Value) {
		return name
	}
	for _, l := range r.LetterheadLines() {
		sign := strings.Fields(value.Fold(l.Text))
		shared := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastName && slices.Contains(own, w) })
		more := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastName && !slices.Contains(own, w) })
		if l.Row.Index < name.Row && shared && more && len(sign) <= tradeWords && l.kind == plainLine && mayBeBannerLine(l) && r.isLarge(l.Row.Box.H()) {
			return r.replaceCandidate(name, l.piece)
		}
	}
	return name
}

// prependLineAbove completes a company name whose first words are printed on the line above, as in a logo. It adds
// those words only if the full name appears on a single line elsewhere in the document. Otherwise it returns name
// unchanged.
func (r *Reader) prependLineAbove(name page.Scored) page.Scored {
	own := coreName(name.Value)
	if len(own) < leastName {
		return name
	}
	for _, rw := range slices.Backward(r.page.Layout.Rows[max(0, name.Row-signRows):name.Row]) {
		for from := range rw.Tokens {
			for to := from + 1; to <= min(len(rw.Tokens), from+signWords); to++ {
				above := pieceAt(rw, layout.Span{From: from, To: to})
				first, box := value.Squash(above.Text), above.box()
				if rw.Page == name.Page && len(first) >= leastName && !isRoleLabel(above.Text) && inColumn(box, name.Box) && name.Box[1]-box[3] <= box.H() &&
					slices.ContainsFunc(r.cells(), func(c piece) bool { return containsNormalised(c.Text, first) && coreName(c.Text) == first+own }) {
					full := r.replaceCandidate(name, r.pieceOf(name).withText(above.Text+" "+name.Value))
					full.Box = full.Box.Union(box)
					return full
				}
			}
		}
	}
	return name
}
