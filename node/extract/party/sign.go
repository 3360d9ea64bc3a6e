package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A name in large letters may take several lines, as on the sign over a shop: short lines of one size, close over
// each other and set alike, in larger letters than what follows. A brand over a company has longer lines, or other letters.

const (
	signLines = 4
	signWords = 2   // of a line, beside its legal form
	signSize  = 120 // of its largest letters, in hundredths of those of the line that follows, and of the page
	signRows  = 2   // from one line of a logo to the next, with text beside it between
)

// isLarge says whether letters of a height are those of a sign.
func (r *Reader) isLarge(h int) bool { return 100*h >= signSize*r.page.Layout.Heights[0] }

func isShort(l Line) bool { return len(strings.Fields(withoutForm(l.Text))) <= signWords }

// onSign says whether a line may be a part of a name, and nothing stands beside it.
func onSign(l Line) bool {
	return l.mayName() && len(l.Row.Cells) == 1 && !strings.ContainsAny(l.Text, "!?0123456789") && !isAside(l.Text)
}

// oneSign says whether two lines that follow each other may be of one sign: a shop that says what it is stands by itself over its company.
func oneSign(a, b Line) bool {
	x, y, h := a.Row.Box, b.Row.Box, b.Row.Box.H()
	sameSize := 4*h >= 3*x.H() && 3*h <= 4*x.H()
	return onSign(a) && onSign(b) && !a.legal && !(a.trade && b.legal) && sameSize && y[1]-x[3] <= h &&
		slices.ContainsFunc(settings, func(s setting) bool { return s.lines(x, y, h) })
}

// wholeSign gives a name with the other lines of the sign on which it stands.
func (r *Reader) wholeSign(name page.Scored) page.Scored {
	ls := r.HeadLines()
	first, last, ok := LinesOf(ls, &name)
	if !ok || name.Page > 0 {
		return name
	}
	one := func(i int) bool { return isShort(ls[i]) && isShort(ls[i+1]) && oneSign(ls[i], ls[i+1]) }
	from, to := first, first
	for from > 0 && one(from-1) {
		from--
	}
	for to+1 < len(ls) && one(to) {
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
	whole, ok := r.HeadRun(doc.FieldSpec{Type: name.Type}, ls[from:to+1])
	if !ok || !holds(whole.Value, name.Value) {
		return name
	}
	return inPlaceOf(name, whole)
}

// Words of a person's name, and of the sign under which they work.
const (
	personWords = 3
	tradeWords  = 4
)

// tradesAs gives the name on the sign of somebody who trades under a part of their own: "Studio Marloes" over "Marloes Tuinstra".
func (r *Reader) tradesAs(name page.Scored) page.Scored {
	own := strings.Fields(value.Fold(name.Value))
	if len(own) < 2 || len(own) > personWords || hasForm(name.Value) || value.HasDigit(name.Value) {
		return name
	}
	for _, l := range r.HeadLines() {
		sign := strings.Fields(value.Fold(l.Text))
		shared := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastName && slices.Contains(own, w) })
		more := slices.ContainsFunc(sign, func(w string) bool { return len(w) >= leastName && !slices.Contains(own, w) })
		if l.Row.Index < name.Row && shared && more && len(sign) <= tradeWords && l.kind == plainLine && onSign(l) && r.isLarge(l.Row.Box.H()) {
			return r.instead(name, l.piece)
		}
	}
	return name
}

// lineAbove gives a name with the line over it where the page has both in one elsewhere: a logo whose lines stand beside
// other text or a picture.
func (r *Reader) lineAbove(name page.Scored) page.Scored {
	own := coreOf(name.Value)
	if len(own) < leastName {
		return name
	}
	for _, rw := range slices.Backward(r.page.Layout.Rows[max(0, name.Row-signRows):name.Row]) {
		for from := range rw.Tokens {
			for to := from + 1; to <= min(len(rw.Tokens), from+signWords); to++ {
				above := pieceAt(rw, layout.Span{From: from, To: to})
				first, box := value.Squash(above.Text), above.box()
				if rw.Page == name.Page && len(first) >= leastName && !isRoleLabel(above.Text) && inColumn(box, name.Box) && name.Box[1]-box[3] <= box.H() &&
					slices.ContainsFunc(r.cells(), func(c piece) bool { return holds(c.Text, first) && coreOf(c.Text) == first+own }) {
					whole := r.instead(name, r.pieceOf(name).saying(above.Text+" "+name.Value))
					whole.Box = whole.Box.Union(box)
					return whole
				}
			}
		}
	}
	return name
}
