package party

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// A block is lines that stand under each other, as those of an address do: set to their left
// edges, to their right ones or in the middle.

// column gives the cells above (step -1) or below (step 1) a cell that are set as it is, nearest
// first, without a wide gap. Most blocks are set to the left; where that finds no second line,
// the other ways may.
func (r *Reader) column(rw *layout.Row, c layout.Span, step, most int) []layout.Piece {
	var best []layout.Piece
	for _, x := range []func(a, b int) int{
		func(left, _ int) int { return 2 * left },
		func(_, right int) int { return 2 * right },
		func(left, right int) int { return left + right },
	} {
		if ps := r.aligned(rw, c, step, most, x); len(ps) > len(best) {
			best = ps
		}
		if len(best) > 1 {
			break
		}
	}
	return best
}

// aligned is column for one way of setting lines: twice where x says that a line stands is the
// same in all of them.
func (r *Reader) aligned(rw *layout.Row, c layout.Span, step, most int, x func(left, right int) int) []layout.Piece {
	h := r.page.Layout.Heights[rw.Page]
	last := rw.BoxOf(c)
	at := x(last[0], last[2])
	stands := func(rw *layout.Row, s layout.Span) bool {
		b := rw.BoxOf(s)
		return value.Abs(x(b[0], b[2])-at) <= 2*h
	}
	var out []layout.Piece
	for i := rw.Index + step; i >= 0 && i < len(r.page.Layout.Rows) && len(out) < most; i += step {
		next := r.page.Layout.Rows[i]
		if next.Page != rw.Page {
			break
		}
		gap := last[1] - next.Box[3]
		if step > 0 {
			gap = next.Box[1] - last[3]
		}
		if gap > max(3*h, last.H()*7/2) { // what is set in large type stands farther apart
			break
		}
		for _, cell := range next.Cells {
			text, at := afterLabel(next, cell)
			if !stands(next, cell) && !stands(next, at) {
				continue
			}
			out = append(out, layout.Piece{Row: next, At: at, Text: text})
			last = next.BoxOf(at)
			break
		}
	}
	return out
}

// oneLineParty reads an address that stands on one line: a sender's with its name, as in the window
// of an envelope, or that of a letterhead, whose name is above it or earlier in the sentence.
func (r *Reader) oneLineParty(rw *layout.Row, c layout.Span) (party, bool) {
	whole := c
	text := rw.TextOf(c)
	m := office.FindStringSubmatchIndex(text)
	if m != nil {
		c = rw.SpanAt(rw.Starts[c.From]+m[2], rw.Starts[c.From]+m[3])
		text = text[m[2]:m[3]]
	}
	name, street, pl, ok := parseOneLine(text)
	if m := sentenceEnds.FindStringSubmatchIndex(text); !ok && m != nil { // a company's line at the foot goes on about its register
		if name, street, pl, ok = parseOneLine(text[:m[3]]); ok {
			text, c = text[:m[3]], rw.SpanAt(rw.Starts[c.From], rw.Starts[c.From]+m[3])
		}
	}
	if !ok || notName.MatchString(name) || locale.Begins("ways", name) {
		text, c = afterLabel(rw, c)
		name, street, pl, ok = parseOneLine(text)
	}
	if !ok || len(text) >= 140 || name != "" && len(name) < 3 {
		return party{}, false
	}
	line := layout.Piece{Row: rw, At: c, Text: text}
	p := party{place: pl, row: rw.Index, page: rw.Page, box: rw.BoxOf(c), oneLine: name != "", headed: name == "", registered: m != nil, code: pl.postcode}
	p.Name, p.street, p.city = line, line, line
	p.led, name = ledByRole(name)
	p.Name.Text, p.street.Text = name, street
	if name != "" {
		return p, true
	}
	if own, at := companyIn(rw, layout.Span{From: whole.From, To: c.From}); own != "" {
		p.Name = layout.Piece{Row: rw, At: at, Text: own}
		return p, true
	}
	above := r.column(rw, c, -1, 4)
	if len(above) == 0 {
		above = r.column(rw, whole, -1, 4)
	}
	p.lines = append([]layout.Piece{line}, above...)
	p.Name = pickName(p.lines)
	if p.Name.Row == rw {
		p.Name = layout.Piece{}
	}
	return p, true
}

// sentenceEnds is where a postcode, or the town behind one, ends the first sentence of several.
var sentenceEnds = regexp.MustCompile(`^(.{12,130}?(?:\d[A-Z]{2}|\d{4,5} \p{Lu}[\p{L}\- ]+))\. +\p{Lu}`)

// office is where a company says to be registered, within a sentence.
var office = locale.NewPattern(`(?i){registered offices}\s*(?:: ?|– |- )*([^:]*?)(?:\.(?:\s|$)|$)`)

// house is the number of a house, or of two: 12, 12 a, 12-14. With a third one it would be a date, unless a street stands before it.
const (
	oneHouse  = `\d{1,4}\s?[a-zA-Z]?`
	nextHouse = `(?:\s?[-–/&]\s?` + oneHouse + `)`
	house     = oneHouse + nextHouse + `?`
)

var (
	houseNumber = regexp.MustCompile(`^` + house + `$`)
	houseFirst  = regexp.MustCompile(`^\W*` + house + `\s?,\s*\pL`)
	houseAlone  = locale.NewPattern(`(?i)^\W*(?:no|{plots-})\W*[a-z]{0,2}-?` + oneHouse + `(?:\s*[&,/-]\s*` + oneHouse + `)*\W*$`)
	// housed is words with the number of a house behind or before them.
	housed = regexp.MustCompile(`\pL{2}(?:.*\pL)?\.?,?\s` + oneHouse + nextHouse + `*$|^\d?` + house + `,?\s+\pL{2}`)
)

// looksStreet says whether a line is a street with its number, or what stands in its place.
func looksStreet(s string) bool {
	s = strings.TrimSpace(s)
	return !value.LegalForm.MatchString(s) &&
		(housed.MatchString(s) || streetBegins.MatchString(s) && value.HasDigit(s) || locale.Begins("estates", s) || locale.Begins("post boxes", s))
}
