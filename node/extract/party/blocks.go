package party

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// A block is lines that stand under each other, as those of an address do: its name, its street and its place.

// blockGap is how many usual heights of letters lie between two lines of a block at most.
const blockGap = 3

// setting is a way to set lines under each other: the two edges of a box whose middle is the same in all of them.
type setting [2]int

// settings are to the left, as most blocks are, to the right, and in the middle.
var settings = []setting{{0, 0}, {2, 2}, {0, 2}}

// lines says whether two boxes are set so, but for h pixels.
func (s setting) lines(a, b doc.Box, h int) bool {
	return value.Abs(a[s[0]]+a[s[1]]-b[s[0]]-b[s[1]]) <= 2*h
}

// Where a column goes on.
const (
	up   = -1
	down = 1
)

// column gives the cells above or below a piece that are set as it is, without their labels, nearest first. Where one
// setting finds no second line, the others may.
func (r *Reader) column(from piece, step, most int) []piece {
	var best []piece
	for _, s := range settings {
		if ps := r.aligned(from, step, most, s); len(ps) > len(best) {
			best = ps
		}
		if len(best) >= min(most, 2) {
			break
		}
	}
	return best
}

// aligned is column for one setting.
func (r *Reader) aligned(from piece, step, most int, s setting) []piece {
	rows, h := r.page.Layout.Rows, r.page.Layout.Heights[from.Row.Page]
	first, last := from.box(), from.box()
	var out []piece
	for i := from.Row.Index + step; i >= 0 && i < len(rows) && rows[i].Page == from.Row.Page && len(out) < most; i += step {
		gap := last[1] - rows[i].Box[3]
		if step == down {
			gap = rows[i].Box[1] - last[3]
		}
		if gap > max(blockGap*h, last.H()*7/2) { // what is set in large type stands farther apart
			break
		}
		for _, c := range rows[i].Cells {
			if p := pieceAt(rows[i], c).afterLabel(); s.lines(first, rows[i].BoxOf(c), h) || s.lines(first, p.box(), h) {
				out, last = append(out, p), p.box()
				break
			}
		}
	}
	return out
}

// afterLabel drops a label with a colon from the front of a piece.
func (p piece) afterLabel() piece {
	for i := p.At.From; i < p.At.To-1; i++ {
		if strings.HasSuffix(p.Row.Tokens[i].Text, ":") {
			return pieceAt(p.Row, layout.Span{From: i + 1, To: p.At.To})
		}
	}
	return p
}

// label gives the label in front of a piece in its own cell, or else the cell before it on its row, squashed; "" for none.
func (p piece) label() string {
	k := p.Row.Tokens[p.At.From].Cell
	if first := p.Row.Cells[k].From; first < p.At.From {
		return value.Squash(p.Row.TextOf(layout.Span{From: first, To: p.At.From}))
	}
	if k == 0 {
		return ""
	}
	left := p.Row.TextOf(p.Row.Cells[k-1])
	if !strings.HasSuffix(left, ":") && (strings.ContainsAny(left, ":@0123456789") || hasForm(left)) {
		return "" // not a label, but what stands in the next column
	}
	return value.Squash(left)
}

// gapTo gives the blank between a piece and one above it, in halves of the height of its row.
func (p piece) gapTo(above piece) int {
	return 2 * (p.box()[1] - above.box()[3]) / max(p.Row.Box.H(), 1)
}

// paragraph is such a gap from which two lines do not belong together.
const paragraph = 3

// careOf begins a line between a name and its street that says who or what is meant there, what the company was called, or its capital.
var careOf = locale.NewPattern(`(?i)^(?:{attention}|{owners}[.:]|{post boxes}\W*(?:\pL?\d|$)|(?:[\pL&]+ ){0,3}{departments}|(?:\S+\s){0,3}{capital}|\W*{former names})`)

// between says whether a line is such a one, by its words or by its label: who to turn to, a number for the tax or of a register.
func (p piece) between() bool {
	label := p.label()
	return careOf.MatchString(p.Text) || has(label, "contact persons") || locale.Is("tax numbers", label) || locale.Is("company numbers", label)
}

// describes says whether a line only tells the trade of a name, in smaller letters: "Cleaning Services".
func (p piece) describes(name piece) bool {
	return !hasForm(p.Text) && endsName(p.Text) && p.smaller(name)
}

// smaller says whether a piece is in clearly smaller letters than another.
func (p piece) smaller(o piece) bool {
	letter := func(p piece) int { return p.box().W() * p.box().H() / max(utf8.RuneCountInString(p.Text), 1) } // the room that one takes
	return 4*letter(p) < 3*letter(o)
}

// names says whether a line over an address may name somebody. A word of streets or titles does not speak against that here.
func names(s string) bool {
	_, isAddress := parseOneLine(s)
	_, isPlace := parsePlace(s)
	d, l := value.Counts(s)
	return !isAddress && !isPlace && l >= 2 && d <= l && (d < 4 || len(value.FindDates(s, value.Hints{})) == 0) && !isCaption(s)
}

// isCaption says whether a line is a caption, or how somebody is reached.
func isCaption(s string) bool {
	kind := classOf(s)
	return kind == contactLine || kind == headingLine || strings.HasSuffix(s, ":")
}

// nameIn takes the name from the lines above a place, nearest first: the line that names
// somebody, and those above it that begin the name or below it that end it.
func nameIn(above []piece) piece {
	at, name := nameLine(above)
	if at < 0 {
		return name
	}
	// No slogan stands between a name and its street, so any line that begins with a link goes on with the name.
	goes := func(a, b string) bool {
		return goesOn(a, b) || beginsWithLink(b) || value.AllUpper(a+b) && beginsWithLink(strings.ToLower(b))
	}
	for k := at - 1; k > 0 && (!above[k].between() && !above[k].describes(name) && goes(name.Text, above[k].Text) || locale.Is("salutations", name.Text)); k-- {
		name.Text += " " + above[k].Text
	}
	for k := at + 1; k < len(above) && names(above[k].Text) && goes(above[k].Text, name.Text); k++ {
		name = above[k].saying(above[k].Text + " " + name.Text)
	}
	return name
}

// nameLine gives the topmost line of the block that is a name, or the one with a legal form, and
// which it is; -1 where the name is whole, or the line just over the place has to do.
func nameLine(above []piece) (at int, best piece) {
	at = -1
	for i := 1; i < len(above); i++ {
		a, gap := above[i], paragraph
		if i+1 < len(above) {
			gap = a.gapTo(above[i+1])
		}
		if a.between() || i == 1 && gap < paragraph && locale.Is("addresses", a.Text) {
			continue
		}
		switch labelled := strings.Contains(a.label(), "name"); {
		case !names(a.Text), at >= 0 && strings.HasPrefix(a.Text, "("):
		case labelled && at >= 0 && best.label() == "":
			return -1, a.saying(a.Text + " " + best.Text) // the name takes two lines
		case labelled && gap <= 0 && above[i+1].label() == "":
			return -1, a.saying(above[i+1].Text + " " + a.Text) // the label stands at the middle of two lines
		case value.HasLetters(a.Text, 3) && holds(best.Text, a.Text) && !alike(best.Text, a.Text): // a logo over the name
		default:
			if at, best = i, a; !hasForm(a.Text) && gap < paragraph {
				continue
			}
		}
		break
	}
	if at < 0 && !looksStreet(above[0].Text) {
		best = above[0]
	}
	return at, best
}

// houseApart is how many heights of letters from its street the number of a house stands at most in a cell of its own.
const houseApart = 12

// streetIn takes the street from the lines above a place, with its house number.
func (r *Reader) streetIn(above []piece) piece {
	street := above[0]
	if len(above) > 1 && street.label() == "" && beginsStreet(above[1], street.Text) {
		street = above[1].saying(above[1].Text + ", " + street.Text)
	}
	if rw := street.Row; !value.HasDigit(street.Text) && street.At.To < len(rw.Tokens) {
		next := pieceAt(rw, rw.Cells[rw.Tokens[street.At.To].Cell])
		if houseNumber.MatchString(next.Text) && next.box()[0]-street.box()[2] < houseApart*r.page.Layout.Heights[rw.Page] {
			street.Text, street.At = street.Text+" "+next.Text, street.At.With(next.At)
		}
	}
	return street
}

// beginsStreet says whether the line over the last one of a street is its first: a label
// stands at its left, or the lower one only adds a floor or a house.
func beginsStreet(upper piece, lower string) bool {
	label, numbered, worded := upper.label(), value.HasDigit(upper.Text), hasStreetWord(upper.Text)
	return label != "" && !strings.Contains(label, "name") && !upper.between() && (!looksStreet(lower) || looksStreet(upper.Text)) ||
		worded && numbered && !hasStreetWord(lower) && !hasForm(upper.Text) ||
		begins(lower, "parts of houses") && (numbered || worded)
}

// fromName adds the lines between a name and a street without a number, as British addresses have:
// a house or an estate, then the street.
func fromName(street, name piece, above []piece) piece {
	if value.HasDigit(street.Text) || name.Row == nil {
		return street
	}
	for _, a := range above[1:] {
		if a.Row == name.Row || careOf.MatchString(a.Text) {
			break
		}
		street = a.saying(a.Text + ", " + street.Text)
	}
	return street
}

// underName gives the lines of an address between its place and its name, nearest first; all above the place where it has no name.
func (p *party) underName() []piece {
	if k := slices.IndexFunc(p.lines, func(l piece) bool { return l.Row == p.name.Row }); k >= 0 {
		return p.lines[:k]
	}
	return p.lines
}
