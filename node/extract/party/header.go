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
	heading    = locale.NewPattern(`(?i){headings}`)
	Street     = locale.NewPattern(`(?i){streets before}|{streets behind}|{buildings}|^\d{1,5}\s+[nsew]\.?\s+\w|(?:^|[,(])\W*no\s*[.:,]?\s*\d|\b(?:pt|lot|ptd)\d|(?:^|[\pL,]\W*)\bkg\b\W+\pL|\pL\s+{streets at an end}\.?\s*(?:[,#\d]|$)`)
	startsNo   = regexp.MustCompile(`(?i)^\W*(no\.?\s*[:.]?\s*[a-z]{0,2}-?\d|lot\b|unit\b|level\b|g[- ]?\d|\d{1,5}[a-z]?\s*[,&\-/]|\d{1,5}[a-z]?\s+[a-z]|[a-z]{1,2}-?\d{1,4}\b|ptd\b|suite\b|block\b|blk\b|batu\b)`)
	postcode   = regexp.MustCompile(`(?i)(\b\d{5}(-\d{4})?\b|\bsingapore\W{0,2}\d{6}\b|\b[a-z]{1,2}\d{1,2}[a-z]?\s?\d[a-z]{2}\b|\b[a-z]\d[a-z]\s?\d[a-z]\d\b|\b[a-z]\d[\dw]\s[a-z][\da-z]{3}\b|(^|[\s-])[1-9]\d{3}\s+[a-zäöüéèA-Z]{3,}|\b\d{4}\s?[a-z]{2}\s|\b\d{3}\s\d{2}\s+[a-z]|\b\d{2}-\d{3}\s+\pL{3})`)
	regNumber  = regexp.MustCompile(`(?i)\s*[\[({]?\s*(\(?(co\.?|comp(any)?\.?)?\s*(reg|roc)?\.?\s*(no\.?)?\s*[:.]?\s*)?[\[({]?\s*[a-z]{0,3}\d[\d\s.]{3,}\s?[\-–]?\s?[a-z]{0,2}\s*[\])}]?\s*$`)
	bracketNo  = regexp.MustCompile(`\s*[\[({][^\[({]*\d{3,}[^\[({]*$`)
	docNumber  = regexp.MustCompile(`(?i)\b(bill|ref|inv(oice)?|doc(ument)?|receipt|rcpt|order|table|cash|sales?|taxi|trip|car|vehicle|slip|trans|trn|chk|check|ticket|reg|member|cust(omer)?|counter|terminal|pos|company|co)[.\s-]*((no|nr|id|n°)\b|#)`)
	webAddress = regexp.MustCompile(`(?i)www\s?\.|https?:|\w@\w`)
	otherName  = locale.NewPattern(`(?i)^\W*{former names}`)
	notLegal   = regexp.MustCompile(`(?i)(^\W*|\d\s?)kg\b|^\W*co\.\s?(reg|no|id)\b`) // a village in an address, a weight, or the number of a company
	bareCode   = regexp.MustCompile(`\d{5}\s*[.,]?\s*$`)
	bracketed  = regexp.MustCompile(`(?i)^[(\[]\s*((co|comp(any)?|reg|gst|no|id|roc)\W*)*[a-z]{0,4}\s?\d[\d\s]{3,}\s?[-–]?\s?[a-z]{0,2}\s*[)\]]?\.?$`)
	stateTail  = locale.NewPattern(`(?i)^\W*{areas}`)
)

// numbered is the number of a piece of land, a shop or an order, which may look like a postcode.
var numbered = regexp.MustCompile(`(?i)\b(lots?|pt|ptd|no|unit|order|bill|table|queue|ref)\b[\s.:#]*\d[\d-]*`)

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

// head reads the lines at the top of the first page, down to the first date or
// amount, and says what each is.
func (r *Reader) head() []Line {
	var out []Line
	limit := 18
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 || len(out) >= limit {
			break
		}
		ln := Line{Row: rw, At: layout.Span{From: 0, To: len(rw.Tokens)}, Text: rw.TextOf(layout.Span{From: 0, To: len(rw.Tokens)})}
		ln = r.narrow(ln)
		if ln.kind == stopLine {
			if len(out) >= 3 && hasKind(out, addressLine) {
				break
			}
			ln.kind = headingLine
		}
		out = append(out, ln)
	}
	settleKinds(out)
	return out
}

// narrow says what a line is, and takes its first cell alone where that names
// somebody and the others only tell how to reach them, or what the paper is.
func (r *Reader) narrow(ln Line) Line {
	ln.kind = r.kindOf(ln)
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
	first := Line{Row: ln.Row, At: cells[0], Text: ln.Row.TextOf(cells[0])}
	first.kind = r.kindOf(first)
	if _, l := value.Counts(first.Text); l < 4 || first.kind != plainLine && first.kind != companyLine {
		return ln
	}
	for _, c := range cells[1:] {
		next := Line{Row: ln.Row, At: c, Text: ln.Row.TextOf(c)}
		if k := r.kindOf(next); k == contactLine || k == headingLine {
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
		part := Line{Row: ln.Row, At: c, Text: ln.Row.TextOf(c)}
		part.kind = r.kindOf(part)
		parts = append(parts, part)
	}
	same := slices.DeleteFunc(parts, func(p Line) bool { return p.kind != ln.kind })
	if len(same) == 1 {
		return same[0]
	}
	return ln
}

func hasKind(ls []Line, k lineKind) bool {
	for _, l := range ls {
		if l.kind == k {
			return true
		}
	}
	return false
}

func (r *Reader) kindOf(ln Line) lineKind {
	d, letters := value.Counts(ln.Text)
	if r.endsHead(ln) {
		return stopLine
	}
	text := unnumbered(ln.Text)
	legal := value.LegalForm.MatchString(notLegal.ReplaceAllString(text, "")) && !otherName.MatchString(text)
	role, _ := underRole(ln.Text)
	switch {
	case role == "seller":
		return companyLine
	case role != "":
		return headingLine
	case letters < 3 && !(postcode.MatchString(ln.Text) && d <= 6) && !unitNumber.MatchString(ln.Text):
		return noiseLine
	case webAddress.MatchString(ln.Text) && !Street.MatchString(ln.Text):
		return contactLine
	case (wayTo.MatchString(ln.Text) || isRoleLabel(ln.Text)) && !legal:
		return contactLine
	case contact.MatchString(ln.Text) && !legal && !(startsNo.MatchString(ln.Text) && Street.MatchString(ln.Text)):
		if loc := contact.FindStringIndex(ln.Text); loc != nil && loc[0] > 12 && (Street.MatchString(ln.Text[:loc[0]]) || postcode.MatchString(ln.Text[:loc[0]])) {
			return addressLine
		}
		return contactLine
	case bracketed.MatchString(strings.TrimSpace(ln.Text)), d >= 5 && numberOnly(ln.Text), otherName.MatchString(text):
		return contactLine // a registration number on a line of its own, or another name of the company
	case docNumber.MatchString(ln.Text) && !legal && !Street.MatchString(ln.Text):
		return headingLine
	case legal && !postcode.MatchString(text) && !startsWithStreet(text):
		return companyLine
	case addressScore(text) >= 2:
		return addressLine
	case heading.MatchString(ln.Text) && !Trade.MatchString(ln.Text):
		return headingLine
	}
	return plainLine
}

// endsHead says whether a date or an amount stands on a line, and no street whose house
// numbers look like one.
func (r *Reader) endsHead(ln Line) bool {
	if Street.MatchString(ln.Text) && startsNo.MatchString(ln.Text) {
		return false
	}
	for _, c := range r.page.OnRow(ln.Row.Index, doc.Date) {
		if len(c.Raw) >= 6 {
			return true
		}
	}
	for _, c := range r.page.OnRow(ln.Row.Index, doc.Money) {
		if c.Decimals == 2 && !Street.MatchString(ln.Text) {
			return true
		}
	}
	return false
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

func startsWithStreet(s string) bool {
	loc := Street.FindStringIndex(s)
	return startsNo.MatchString(s) && loc != nil
}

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
	if stateTail.MatchString(s) {
		n += 2
	}
	if strings.HasSuffix(strings.TrimSpace(s), ",") {
		n++
	}
	return n
}
