package party

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Words that tell what a line at the top of a page is. They are kinds of words
// in many languages, never names.
var (
	Trade      = locale.NewPattern(`(?i){trades}`)
	contact    = locale.NewPattern(`(?i)(?:^|\W){contacts}|(?:^|\s)[tmf]\s?[.:]?\s?[+(]?\d[\d ()-]{6,}\d|\S@|@\S|\.com\b|www\.`)
	Street     = locale.NewPattern(`(?i){streets before}|{streets behind}|{buildings}|^\d{1,5}\s+[nsew]\.?\s+\w|(?:^|[,(])\W*no\s*[.:,]?\s*\d|\b(?:pt|lot|ptd)\d|(?:^|[\pL,]\W*)\bkg\b\W+\pL|\pL\s+{streets at an end}\.?\s*(?:[,#\d]|$)`)
	startsNo   = locale.NewPattern(`(?i)^\W*(?:no\.?\s*[:.]?\s*[a-z]{0,2}-?\d|{plots}|g[- ]?\d|\d{1,5}[a-z]?\s*[,&\-/]|\d{1,5}[a-z]?\s+[a-z]|[a-z]{1,2}-?\d{1,4}\b)`)
	postcode   = regexp.MustCompile(`(?i)(\b\d{5}(-\d{4})?\b|\bsingapore\W{0,2}\d{6}\b|\b[a-z]{1,2}\d{1,2}[a-z]?\s?\d[a-z]{2}\b|\b[a-z]\d[a-z]\s?\d[a-z]\d\b|\b[a-z]\d[\dw]\s[a-z][\da-z]{3}\b|(^|[\s-])[1-9]\d{3}\s+[a-zäöüéèA-Z]{3,}|\b\d{4}\s?[a-z]{2}\s|\b\d{3}\s\d{2}\s+[a-z]|\b\d{2}-\d{3}\s+\pL{3})`)
	docNumber  = locale.NewPattern(`(?i){numbered things-}[.\s-]*(?:{-numbers}|id\b|#)`)
	webAddress = regexp.MustCompile(`(?i)www\s?\.|https?:|\w@\w`)
	notLegal   = locale.NewPattern(`(?i)(?:^\W*|\d\s?)kg\b|^\W*co\.\s?{register marks}`) // a village in an address, a weight, or the number of a company
	bareCode   = regexp.MustCompile(`\d{5}\s*[.,]?\s*$`)
)

// numbered is the number of a piece of land, a shop or an order, which may look like a postcode.
var numbered = locale.NewPattern(`(?i)(?:{plots}|{numbered things}|\bno\b)[\s.:#]*\d[\d-]*`)

// unitNumber is that of a shop or flat, by its floor, as Singapore prints them: "#01-1377".
var unitNumber = regexp.MustCompile(`#\d{2}-\d{2,4}\b`)

// hasPostcode says whether a postcode stands in a line.
func hasPostcode(s string) bool {
	return postcode.MatchString(s) && postcode.MatchString(numbered.ReplaceAllString(s, ""))
}

// Line is a row of the page's head, or the part of it that stands apart.
type Line struct {
	Row  *layout.Row
	At   layout.Span
	Text string
	kind lineKind
	lineFacts
}

type lineKind int

const (
	plainLine lineKind = iota
	companyLine
	addressLine
	contactLine
	headingLine
	noiseLine
	stopLine // a date or an amount: the head is over
)

func isAddress(l Line) bool { return l.kind == addressLine }

// lineAt makes a line of a part of a row, without saying what it is.
func lineAt(rw *layout.Row, at layout.Span) Line { return Line{Row: rw, At: at, Text: rw.TextOf(at)} }

// partOf makes a line of a part of a row, and says what it is.
func (r *Reader) partOf(rw *layout.Row, at layout.Span) Line {
	ln := lineAt(rw, at)
	ln.kind = r.kindOf(ln)
	return ln
}

// rowLine is partOf for a whole row of the head. It is worked out once.
func (r *Reader) rowLine(rw *layout.Row) Line {
	for _, next := range r.page.Layout.Rows[min(len(r.rows), rw.Index+1) : rw.Index+1] {
		r.rows = append(r.rows, r.partOf(next, layout.Span{To: len(next.Tokens)}))
	}
	return r.rows[rw.Index]
}

// tillRows is how many rows the head of a receipt has at most.
const tillRows = 18

// head reads the lines at the top of the first page, down to the first date or
// amount, and says what each is.
func (r *Reader) head() []Line {
	var out []Line
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 || len(out) >= tillRows {
			break
		}
		ln := r.narrow(r.rowLine(rw))
		if ln.kind == stopLine {
			if len(out) >= 3 && slices.ContainsFunc(out, isAddress) {
				break
			}
			ln.kind = headingLine
		}
		out = append(out, ln)
	}
	settleKinds(out)
	return out
}

// narrow takes the first cell of a line alone where that names
// somebody and the others only tell how to reach them, or what the paper is.
func (r *Reader) narrow(ln Line) Line {
	if t := ln.Row.Tokens; ln.kind == addressLine && len(t) > 2 && t[0].Box.H() > 2*t[1].Box.H() && !value.HasDigit(t[0].Text) {
		ln.At.From = 1 // a logo stands beside the address
		ln.Text = ln.Row.TextOf(ln.At)
	}
	if ln.kind == addressLine || ln.kind == companyLine {
		ln = r.apart(ln)
	}
	cells := ln.Row.Cells
	if len(cells) < 2 || ln.kind == addressLine || ln.kind == stopLine || ln.At.To-ln.At.From < len(ln.Row.Tokens) {
		return ln
	}
	first := r.partOf(ln.Row, cells[0])
	if _, l := value.Counts(first.Text); l < 4 || first.kind != plainLine && first.kind != companyLine {
		return ln
	}
	for _, c := range cells[1:] {
		if k := r.partOf(ln.Row, c).kind; k == contactLine || k == headingLine {
			return first
		}
	}
	return ln
}

// apart takes the only part of a line that is of its kind, where others stand far beside it: a sign, a
// date in a box.
func (r *Reader) apart(ln Line) Line {
	var parts []Line
	for _, c := range ln.Row.Cells {
		if c.From < ln.At.From {
			continue
		}
		if n := len(parts); n > 0 && ln.Row.Tokens[c.From].Box[0]-ln.Row.Tokens[c.From-1].Box[2] < page.ColumnGap*ln.Row.Tokens[c.From].Box.H() {
			c.From, parts = parts[n-1].At.From, parts[:n-1]
		}
		parts = append(parts, r.partOf(ln.Row, c))
	}
	same := slices.DeleteFunc(parts, func(p Line) bool { return p.kind != ln.kind })
	if len(same) == 1 {
		return same[0]
	}
	return ln
}

func (r *Reader) kindOf(ln Line) lineKind {
	d, letters := value.Counts(ln.Text)
	if r.endsHead(ln) {
		return stopLine
	}
	text := unnumbered(ln.Text)
	legal := value.LegalForm.MatchString(notLegal.ReplaceAllString(text, "")) && !locale.Begins("former names", text)
	role, _ := underRole(ln.Text)
	switch {
	case role == "seller":
		return companyLine
	case role != "":
		return headingLine
	case letters < 3 && !(postcode.MatchString(ln.Text) && d <= 6) && !unitNumber.MatchString(ln.Text):
		return noiseLine
	case webAddress.MatchString(ln.Text) && !Street.MatchString(ln.Text), (locale.Begins("ways", ln.Text) || isRoleLabel(ln.Text)) && !legal:
		return contactLine
	case contact.MatchString(ln.Text) && !legal && !startsWithStreet(ln.Text):
		if loc := contact.FindStringIndex(ln.Text); loc != nil && loc[0] > 12 && (Street.MatchString(ln.Text[:loc[0]]) || postcode.MatchString(ln.Text[:loc[0]])) {
			return addressLine
		}
		return contactLine
	case d >= 4 && numberOnly(ln.Text), locale.Begins("former names", text):
		return contactLine // a registration number on a line of its own, or another name of the company
	case docNumber.MatchString(ln.Text) && !legal && !Street.MatchString(ln.Text):
		return headingLine
	case legal && !postcode.MatchString(text) && !startsWithStreet(text):
		return companyLine
	case addressScore(text) >= 2:
		return addressLine
	case locale.Has("headings", ln.Text) && !Trade.MatchString(ln.Text):
		return headingLine
	}
	return plainLine
}

// endsHead says whether a date or an amount stands on a line, and no street whose house
// numbers look like one.
func (r *Reader) endsHead(ln Line) bool {
	dated := slices.ContainsFunc(r.page.OnRow(ln.Row.Index, doc.Date), func(c page.Candidate) bool { return len(c.Raw) >= len("1.2.26") })
	priced := slices.ContainsFunc(r.page.OnRow(ln.Row.Index, doc.Money), func(c page.Candidate) bool { return c.Decimals == 2 })
	return dated && !startsWithStreet(ln.Text) || priced && !Street.MatchString(ln.Text)
}

// numberOnly says whether a line is nothing but a registration number in brackets, whatever
// the words before it were read as.
func numberOnly(s string) bool {
	return bracketNo.MatchString(s) && !value.HasLetters(bracketNo.ReplaceAllString(s, ""), 1)
}

// unnumbered cuts the registration number in brackets off a line: it is as long as a postcode.
func unnumbered(s string) string {
	if bare := bracketNo.ReplaceAllString(s, ""); value.HasLetters(bare, 3) {
		return bare
	}
	return s
}

func startsWithStreet(s string) bool { return startsNo.MatchString(s) && Street.MatchString(s) }

// addressScore counts what speaks for a line being part of an address.
func addressScore(s string) int {
	n := 0
	if startsNo.MatchString(s) {
		n++
	}
	if Street.MatchString(s) {
		n += 2
	}
	if hasPostcode(s) || unitNumber.MatchString(s) {
		n += 2
	}
	if locale.Begins("areas", s) {
		n += 2
	}
	if strings.HasSuffix(strings.TrimSpace(s), ",") {
		n++
	}
	return n
}
