package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Line is a row of the page's head, or the part of it that stands apart.
type Line struct {
	piece
	kind lineKind

	// What patterns say of a whole row, asked once.
	score                                        int // see addressScore
	Postcode, state, Number, legal, trade, comma bool
}

func isAddress(l Line) bool { return l.kind == addressLine }

// mayName says whether a line of the head may be a name.
func (l Line) mayName() bool { return l.kind == plainLine || l.kind == companyLine }

// headLine says what a part of the head is. No place under it vouches for it, as on a letter, so more is ruled out: dates and
// amounts, scraps of a logo, and any word of a contact or a title.
func (r *Reader) headLine(p piece) Line {
	dated := slices.ContainsFunc(r.page.OnRow(p.Row.Index, doc.Date), func(c page.Candidate) bool { return len(c.Raw) >= len("1.2.26") })
	priced := slices.ContainsFunc(r.page.OnRow(p.Row.Index, doc.Money), func(c page.Candidate) bool { return c.Decimals == 2 })
	digits, letters := value.Counts(p.Text)
	l := Line{piece: p, kind: classOf(p.Text)}
	switch {
	case dated && !startsWithStreet(p.Text) || priced && !Street.MatchString(p.Text): // house numbers may look like either
		l.kind = stopLine
	case letters < 3 && !(postcode.MatchString(p.Text) && digits <= 6) && !(strings.Contains(p.Text, "#") && isAddress(l)):
		l.kind = noiseLine
	case (l.kind == plainLine || l.kind == headingLine) && contact.MatchString(p.Text):
		l.kind = contactLine
	case l.kind == plainLine && has(p.Text, "headings") && !Trade.MatchString(p.Text):
		l.kind = headingLine
	}
	return l
}

// How many rows of the first page are its head, and how many of them that of a receipt has at most.
const (
	headRows = 24
	tillRows = 18
)

// HeadLines gives the rows of the head with their kinds.
func (r *Reader) HeadLines() []Line {
	if r.lines != nil {
		return r.lines
	}
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 || len(r.rows) == headRows {
			break
		}
		l := r.headLine(wholeRow(rw))
		l.score, l.Postcode, l.state, l.Number = addressScore(l.Text), hasPostcode(l.Text), begins(l.Text, "areas"), startsNo.MatchString(l.Text)
		l.legal, l.trade, l.comma = hasForm(l.Text), Trade.MatchString(l.Text), endsInComma(l.Text)
		r.rows = append(r.rows, l)
	}
	r.lines = settled(slices.Clone(r.rows))
	return r.lines
}

// head gives the lines of a receipt down to the first date or amount under its address, without what stands beside them.
func (r *Reader) head() []Line {
	var out []Line
	for i := range min(len(r.HeadLines()), tillRows) {
		l := r.narrow(r.rows[i])
		if l.kind == stopLine {
			if len(out) >= 3 && slices.ContainsFunc(out, isAddress) {
				break
			}
			l.kind = headingLine
		}
		out = append(out, l)
	}
	return settled(out)
}

// narrow cuts off a line what stands beside its name or address: a logo, a date in a box, how to reach the shop, what the paper is.
func (r *Reader) narrow(l Line) Line {
	rw, whole := l.Row, l.At
	if t := rw.Tokens; isAddress(l) && len(t) > 2 && t[0].Box.H() > 2*t[1].Box.H() && !value.HasDigit(t[0].Text) {
		l.piece = pieceAt(rw, layout.Span{From: 1, To: len(t)})
	}
	if len(rw.Cells) < 2 || l.kind == stopLine {
		return l
	}
	if isAddress(l) || l.kind == companyLine {
		if same := slices.DeleteFunc(r.columnsOf(l), func(p Line) bool { return p.kind != l.kind }); len(same) == 1 {
			l = same[0]
		}
	}
	if isAddress(l) || l.At != whole {
		return l
	}
	first := r.headLine(pieceAt(rw, rw.Cells[0]))
	if first.mayName() && value.HasLetters(first.Text, leastName) && slices.ContainsFunc(rw.Cells[1:], func(c layout.Span) bool {
		kind := r.headLine(pieceAt(rw, c)).kind
		return kind == contactLine || kind == headingLine
	}) {
		return first
	}
	return l
}

// columnsOf gives the parts of a line that stand far from each other.
func (r *Reader) columnsOf(l Line) []Line {
	var parts []Line
	for _, c := range l.Row.Cells {
		if c.From < l.At.From {
			continue
		}
		if n, t := len(parts), l.Row.Tokens; n > 0 && t[c.From].Box[0]-t[c.From-1].Box[2] < page.ColumnGap*t[c.From].Box.H() {
			c.From, parts = parts[n-1].At.From, parts[:n-1]
		}
		parts = append(parts, r.headLine(pieceAt(l.Row, c)))
	}
	return parts
}

// settled says again what the lines of a head are, by those around them, where their own words say too little: a
// house number alone, a street in a language without a word for it, a branch in a name.
func settled(ls []Line) []Line {
	named := false // a name or an address stands above
	for i := range ls {
		l, next := &ls[i], lineOf(ls, i+1)
		number, _, _ := strings.Cut(l.Text, ",")
		switch above := lineOf(ls, i-1).Text; {
		case l.kind == companyLine && begins(above, "former names") && (len(strings.Fields(above)) <= 3 || endsName(l.Text)):
			l.kind = contactLine
		case isAddress(*l) && !named && !strings.ContainsAny(bracketText.ReplaceAllString(l.Text, ""), ",0123456789"):
			l.kind = plainLine // "PIZZERIA TAMAN MELATI": a street has a number or goes on behind a comma
		case l.kind == plainLine && overPlace(l.Text, next.Text):
			l.kind = addressLine
		case l.kind == plainLine && named && isAddress(next) && (houseNumber.MatchString(number) || value.HasDigit(l.Text) && endsInComma(l.Text)):
			l.kind = addressLine // it goes on there
		case houseAlone.MatchString(l.Text) && l.kind != stopLine:
			if l.kind = headingLine; isAddress(next) && !houseAlone.MatchString(next.Text) {
				l.kind = addressLine
			}
		}
		named = named || l.mayName() || isAddress(*l)
	}
	return ls
}

// lineOf gives line i; an empty one of no kind where there is none.
func lineOf(ls []Line, i int) Line {
	if i < 0 || i >= len(ls) {
		return Line{kind: -1}
	}
	return ls[i]
}

// overPlace says whether a line is a street by where it stands: its house number last or first, over a postal place.
func overPlace(text, next string) bool {
	return housed.MatchString(text) && !Trade.MatchString(text) && beginsWithPlace(next)
}
