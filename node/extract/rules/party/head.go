package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Line is a row of the letterhead, or a separate part of such a row.
type Line struct {
	piece
	kind lineKind

	// Cached pattern results for the whole row.
	score int // how much the line looks like an address; see addressScore
	// These report whether the line has a postcode, starts with a state, starts with a number, has a legal form
	// such as GmbH, names a trade, and ends in a comma.
	Postcode, state, Number, legal, trade, comma bool
}

func isAddress(l Line) bool { return l.kind == addressLine }

// mayBeName reports whether the kind of l allows it to be a name.
func (l Line) mayBeName() bool { return l.kind == plainLine || l.kind == companyLine }

// classifyHeadLine determines what kind of text the letterhead line p is, such as a company name, an address or
// contact details. It is stricter than the classification within an address block, where a postcode line gives
// context. Dates, amounts, logo fragments and lines with a contact or heading word are ruled out as names.
func (r *Reader) classifyHeadLine(p piece) Line {
	dated := slices.ContainsFunc(r.page.CandidatesOnRow(p.Row.Index, doc.Date), func(c page.Candidate) bool { return len(c.Raw) >= len("1.2.26") })
	priced := slices.ContainsFunc(r.page.CandidatesOnRow(p.Row.Index, doc.Money), func(c page.Candidate) bool { return c.Decimals == 2 })
	digits, letters := value.Counts(p.Text)
	l := Line{piece: p, kind: classifyLine(p.Text)}
	switch {
	case dated && !startsWithStreet(p.Text) || priced && !Street.MatchString(p.Text): // house numbers can resemble dates or amounts
		l.kind = stopLine
	case letters < 3 && !(postcode.MatchString(p.Text) && digits <= 6) && !(strings.Contains(p.Text, "#") && isAddress(l)):
		l.kind = noiseLine
	case (l.kind == plainLine || l.kind == headingLine) && contact.MatchString(p.Text):
		l.kind = contactLine
	case l.kind == plainLine && hasKeyword(p.Text, "headings") && !Trade.MatchString(p.Text):
		l.kind = headingLine
	}
	return l
}

// The maximum number of rows in the letterhead of a document, and in the header of a receipt.
const (
	headRows = 24
	tillRows = 18
)

// LetterheadLines returns the classified rows of the letterhead. The result is cached.
func (r *Reader) LetterheadLines() []Line {
	if r.lines != nil {
		return r.lines
	}
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 || len(r.rows) == headRows {
			break
		}
		l := r.classifyHeadLine(wholeRow(rw))
		l.score, l.Postcode, l.state, l.Number = addressScore(l.Text), hasPostcode(l.Text), beginsWithKeyword(l.Text, "areas"), startsNo.MatchString(l.Text)
		l.legal, l.trade, l.comma = hasLegalForm(l.Text), Trade.MatchString(l.Text), endsInComma(l.Text)
		r.rows = append(r.rows, l)
	}
	r.lines = reclassifyByContext(slices.Clone(r.rows))
	return r.lines
}

// receiptHeader returns the lines of a receipt down to the first date or amount below its address, without
// unrelated text beside them.
func (r *Reader) receiptHeader() []Line {
	var out []Line
	for i := range min(len(r.LetterheadLines()), tillRows) {
		l := r.trimSideText(r.rows[i])
		if l.kind == stopLine {
			if len(out) >= 3 && slices.ContainsFunc(out, isAddress) {
				break
			}
			l.kind = headingLine
		}
		out = append(out, l)
	}
	return reclassifyByContext(out)
}

// trimSideText removes from l the text beside its name or address: a logo, a boxed date, contact details or the
// document title.
func (r *Reader) trimSideText(l Line) Line {
	rw, original := l.Row, l.At
	if t := rw.Tokens; isAddress(l) && len(t) > 2 && t[0].Box.H() > 2*t[1].Box.H() && !value.HasDigit(t[0].Text) {
		l.piece = pieceAt(rw, layout.Span{From: 1, To: len(t)})
	}
	if len(rw.Cells) < 2 || l.kind == stopLine {
		return l
	}
	if isAddress(l) || l.kind == companyLine {
		if same := slices.DeleteFunc(r.splitAtColumnGaps(l), func(p Line) bool { return p.kind != l.kind }); len(same) == 1 {
			l = same[0]
		}
	}
	if isAddress(l) || l.At != original {
		return l
	}
	first := r.classifyHeadLine(pieceAt(rw, rw.Cells[0]))
	if first.mayBeName() && value.HasLetters(first.Text, leastName) && slices.ContainsFunc(rw.Cells[1:], func(c layout.Span) bool {
		kind := r.classifyHeadLine(pieceAt(rw, c)).kind
		return kind == contactLine || kind == headingLine
	}) {
		return first
	}
	return l
}

// splitAtColumnGaps splits l at gaps of at least page.ColumnGap and classifies each part.
func (r *Reader) splitAtColumnGaps(l Line) []Line {
	var parts []Line
	for _, c := range l.Row.Cells {
		if c.From < l.At.From {
			continue
		}
		if n, t := len(parts), l.Row.Tokens; n > 0 && t[c.From].Box[0]-t[c.From-1].Box[2] < page.ColumnGap*t[c.From].Box.H() {
			c.From, parts = parts[n-1].At.From, parts[:n-1]
		}
		parts = append(parts, r.classifyHeadLine(pieceAt(l.Row, c)))
	}
	return parts
}

// reclassifyByContext corrects the classification of ambiguous letterhead lines by looking at the lines around
// them. Examples are a lone house number, a street that lacks a word such as "Road", and a branch name within a
// company name. It modifies ls in place and returns it.
func reclassifyByContext(ls []Line) []Line {
	named := false // there is a name or address above
	for i := range ls {
		l, next := &ls[i], lineAt(ls, i+1)
		number, _, _ := strings.Cut(l.Text, ",")
		switch above := lineAt(ls, i-1).Text; {
		case l.kind == companyLine && beginsWithKeyword(above, "former names") && (len(strings.Fields(above)) <= 3 || isNameSuffix(l.Text)):
			l.kind = contactLine
		case isAddress(*l) && !named && !strings.ContainsAny(bracketText.ReplaceAllString(l.Text, ""), ",0123456789"):
			l.kind = plainLine // "PIZZERIA TAMAN MELATI": a street would have a number or a comma
		case l.kind == plainLine && isStreetAbovePlace(l.Text, next.Text):
			l.kind = addressLine
		case l.kind == plainLine && named && isAddress(next) && (houseNumber.MatchString(number) || value.HasDigit(l.Text) && endsInComma(l.Text)):
			l.kind = addressLine // the address continues on the next line
		case houseAlone.MatchString(l.Text) && l.kind != stopLine:
			if l.kind = headingLine; isAddress(next) && !houseAlone.MatchString(next.Text) {
				l.kind = addressLine
			}
		}
		named = named || l.mayBeName() || isAddress(*l)
	}
	return ls
}

// lineAt returns ls[i], or an empty Line without a kind if i is out of range.
func lineAt(ls []Line, i int) Line {
	if i < 0 || i >= len(ls) {
		return Line{kind: -1}
	}
	return ls[i]
}

// isStreetAbovePlace reports whether text is a street by its position: it starts or ends with a house number and
// next is a postcode line.
func isStreetAbovePlace(text, next string) bool {
	return housed.MatchString(text) && !Trade.MatchString(text) && beginsWithPlace(next)
}
