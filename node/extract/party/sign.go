package party

import (
	"regexp"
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

	siteScore   = 0.8
	longestForm = 5  // letters of a legal form that is not known
	longestRest = 12 // letters behind a name that the page has twice so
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
	near := func(m, n int) bool { return value.Abs(int64(m-n)) <= int64(h) }
	return onSign(a) && onSign(b) && !a.legal && !(a.trade && b.legal) && sameSize(a.Row, b.Row) && y[1]-x[3] <= h &&
		(near(x[0], y[0]) || near((x[0]+x[2])/2, (y[0]+y[2])/2) || near(x[2], y[2]))
}

// onSign says whether a line is short and may be a part of a name.
func onSign(l Line) bool {
	d, n := value.Counts(l.Text)
	words := strings.Fields(value.LegalForm.ReplaceAllString(l.Text, " "))
	return (l.kind == plainLine || l.kind == companyLine) && len(l.Row.Cells) == 1 && d == 0 && n > 1 && len(words) <= signWords &&
		!strings.ContainsAny(l.Text, "!?") && !aside.MatchString(l.Text) && !otherName.MatchString(l.Text)
}

// overAddress gives the name that stands over an address and is that of a web or mail address on the page, wherever that is: some
// receipts say last who thanks.
func (r *Reader) overAddress(ft doc.FieldType) (page.Scored, bool) {
	for i, rw := range r.page.Layout.Rows[:max(0, len(r.page.Layout.Rows)-1)] {
		next := r.page.Layout.Rows[i+1]
		if len(rw.Cells) > 1 || next.Page != rw.Page || addressScore(next.Text) < 2 || r.inBuyer(rw, r.squashed(rw)) {
			continue
		}
		at := layout.Span{From: 0, To: len(rw.Tokens)}
		if name, at := TrimName(Line{Row: rw, At: at, Text: rw.Text}); r.hasSite(name) {
			return r.page.LineValue(ft, rw, at, name, siteScore), true
		}
	}
	return page.Scored{}, false
}

// hasSite says whether a web or mail address is a name, but for a legal form that may follow.
func (r *Reader) hasSite(name string) bool {
	own := value.Squash(name)
	form, most := min(len(own), len(coreOf(name))), longestForm
	if r.rowsWith(own) > 1 {
		most = longestRest
	}
	return slices.ContainsFunc(r.sites(), func(domain string) bool { return strings.HasPrefix(own, domain) && form-len(domain) <= most })
}

// rowsWith counts the rows that hold a name, as it is compared.
func (r *Reader) rowsWith(own string) int {
	n := 0
	for _, rw := range r.page.Layout.Rows {
		if strings.Contains(r.squashed(rw), own) {
			n++
		}
	}
	return n
}

// named is a part of a line that may be a name, as at the foot of a letter.
var named = regexp.MustCompile(`[^|·•:;,\s][^|·•:;,]*`)

// asSite gives a name in full where a web or mail address on the page says how it goes on: with what stands before it or under it,
// and a legal form that may not be known.
func (r *Reader) asSite(name page.Scored) page.Scored {
	if len(r.sites()) == 0 || value.LegalForm.MatchString(name.Value) && r.hasSite(name.Value) {
		return name
	}
	best, own := name, value.Squash(name.Value)
	for _, rw := range r.page.Layout.Rows {
		for _, c := range rw.Cells {
			text := rw.TextOf(c)
			for _, m := range named.FindAllStringIndex(text, -1) {
				at := rw.SpanAt(rw.Starts[c.From]+m[0], rw.Starts[c.From]+m[1])
				full := strings.TrimSpace(text[m[0]:m[1]])
				if below := r.column(rw, c, 1, 1); at == c && len(below) > 0 && !r.hasSite(full) {
					full += " " + below[0].Text
				}
				if len(full) > len(best.Value) && strings.Contains(value.Squash(full), own) && !value.HasDigit(full) && r.hasSite(full) && !contact.MatchString(full) && !bareSite.MatchString(full) {
					best = r.instead(name, rw, at, full)
				}
			}
		}
	}
	return best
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

// besideBuyer cuts off a name what stands on its line under a caption of buyers.
func (r *Reader) besideBuyer(name page.Scored) page.Scored {
	rw := r.page.Layout.Rows[name.Row]
	for _, c := range rw.Cells {
		if c.From <= name.At.From || c.From >= name.At.To || !r.underBuyers(rw, c) {
			continue
		}
		at := layout.Span{From: name.At.From, To: c.From}
		text, at := TrimName(Line{Row: rw, At: at, Text: rw.TextOf(at)})
		return r.instead(name, rw, at, text)
	}
	return name
}

// captionWithin is how many rows under a caption of buyers they are named at most.
const captionWithin = 3

// underBuyers says whether a cell begins under a caption of buyers.
func (r *Reader) underBuyers(rw *layout.Row, c layout.Span) bool {
	left, h := rw.BoxOf(c)[0], r.page.Layout.Heights[rw.Page]
	return slices.ContainsFunc(r.Parties().marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == "buyer" && m.Row.Page == rw.Page && m.Row.Index < rw.Index && m.Row.Index >= rw.Index-captionWithin &&
			value.Abs(int64(m.Row.BoxOf(m.At)[0]-left)) <= int64(2*h)
	})
}
