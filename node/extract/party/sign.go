package party

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// A name in large letters may take several lines, as on the sign over a shop: short lines of one size, close over
// each other and set alike, in larger letters than what follows. A brand over a company has longer lines, or other letters.

const (
	signLines = 4
	signWords = 2   // of a line, beside its legal form
	signSize  = 120 // of its largest letters, in hundredths of those of the line that follows, and of the page

)

// wholeSign gives a name with the other lines of the sign on which it stands.
func (r *Reader) wholeSign(name page.Scored) page.Scored {
	ls := r.HeadLines()
	i, last, ok := LinesOf(ls, &name)
	if !ok || name.Page > 0 {
		return name
	}
	from, to := r.signOf(ls, i)
	if to < last || from == i && to == last {
		return name
	}
	whole, ok := r.HeadRun(doc.FieldSpec{Type: name.Type}, ls[from:to+1])
	if !ok || !strings.Contains(value.Squash(whole.Value), value.Squash(name.Value)) {
		return name
	}
	whole.Method, whole.Score, whole.Rule = name.Method, name.Score, name.Rule
	return whole
}

// signOf gives the first and last line of the sign of which line i is one; i twice where it is by itself.
func (r *Reader) signOf(ls []Line, i int) (from, to int) {
	from, to = i, i
	for from > 0 && r.oneSign(ls[from-1], ls[from]) {
		from--
	}
	for to+1 < len(ls) && r.oneSign(ls[to], ls[to+1]) {
		to++
	}
	size, around := 0, r.page.Layout.Heights[0]
	for _, l := range ls[from : to+1] {
		size = max(size, l.Row.Box.H())
	}
	if to+1 < len(ls) {
		around = max(around, ls[to+1].Row.Box.H())
	}
	if to-from >= signLines || 100*size < signSize*around {
		return i, i
	}
	return from, to
}

// oneSign says whether two lines that follow each other may be of one sign: a shop that says what it is stands by itself over its company.
func (r *Reader) oneSign(a, b Line) bool {
	x, y, h := a.Row.Box, b.Row.Box, b.Row.Box.H()
	near := func(m, n int) bool { return value.Abs(m-n) <= h }
	return onSign(a) && onSign(b) && !a.legal && !(a.trade && b.legal) && sameSize(a.Row, b.Row) && y[1]-x[3] <= h &&
		(near(x[0], y[0]) || near((x[0]+x[2])/2, (y[0]+y[2])/2) || near(x[2], y[2]))
}

// onSign says whether a line is short and may be a part of a name.
func onSign(l Line) bool {
	d, n := value.Counts(l.Text)
	words := strings.Fields(value.LegalForm.ReplaceAllString(l.Text, " "))
	return (l.kind == plainLine || l.kind == companyLine) && len(l.Row.Cells) == 1 && d == 0 && n > 1 && len(words) <= signWords &&
		!strings.ContainsAny(l.Text, "!?") && !aside.MatchString(l.Text) && !locale.Begins("former names", l.Text)
}

// signRows is how many rows may lie between two lines of a logo, of text beside it.
const signRows = 2

// lineAbove gives a name with the line over it where the page has both in one elsewhere: a logo whose lines stand beside
// other text or a picture.
func (r *Reader) lineAbove(name page.Scored) page.Scored {
	own := coreOf(name.Value)
	if len(own) < leastVouched {
		return name
	}
	for _, rw := range r.page.Layout.Rows {
		for _, c := range rw.Cells {
			first, ok := strings.CutSuffix(coreOf(rw.TextOf(c)), own)
			if !ok || len(first) < leastVouched {
				continue
			}
			if above, ok := r.over(name, first); ok {
				whole := r.instead(name, r.page.Layout.Rows[name.Row], name.At, above.Text+" "+name.Value)
				whole.Box = whole.Box.Union(above.Row.BoxOf(above.At))
				return whole
			}
		}
	}
	return name
}

// over gives the words right over a name that are these.
func (r *Reader) over(name page.Scored, words string) (layout.Piece, bool) {
	for i := name.Row - 1; i >= max(0, name.Row-signRows); i-- {
		rw := r.page.Layout.Rows[i]
		for from := range rw.Tokens {
			for to := from + 1; to <= len(rw.Tokens) && to-from <= signWords; to++ {
				at := layout.Span{From: from, To: to}
				box := rw.BoxOf(at)
				if rw.Page == name.Page && value.Squash(rw.TextOf(at)) == words && box[0] < name.Box[2] && box[2] > name.Box[0] && name.Box[1]-box[3] <= box.H() {
					return layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}, true
				}
			}
		}
	}
	return layout.Piece{}, false
}
