package party

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A block is a stack of lines, such as the name, street and town of an address.

// blockGap is the maximum gap between two lines of a block, in median text heights.
const blockGap = 3

// alignment identifies left, right or centred text alignment by two indexes into a doc.Box. Lines have the
// alignment if the midpoint of those two box edges is the same for all of them. For example, left alignment uses
// the left edge twice.
type alignment [2]int

// alignments are left (the most common), right and centred.
var alignments = []alignment{{0, 0}, {2, 2}, {0, 2}}

// aligns reports whether the boxes a and b have this horizontal alignment, within tolerance pixels.
func (s alignment) aligns(a, b doc.Box, tolerance int) bool {
	return value.Abs(a[s[0]]+a[s[1]]-b[s[0]]-b[s[1]]) <= 2*tolerance
}

// Directions in which a column is followed.
const (
	up   = -1
	down = 1
)

// followColumn collects the lines of a text block, such as an address, that lie above or below the line from.
// direction is -1 for above and 1 for below. It returns at most limit lines, nearest first, with any leading
// labels removed. It tries left, right and centred alignment in turn until one yields two lines.
func (r *Reader) followColumn(from piece, direction, limit int) []piece {
	var best []piece
	for _, s := range alignments {
		if ps := r.followAlignment(from, direction, limit, s); len(ps) > len(best) {
			best = ps
		}
		if len(best) >= min(limit, 2) {
			break
		}
	}
	return best
}

// followAlignment collects the lines above or below the line from that are aligned with it, as in an address
// block. align selects left, right or centred alignment. direction is -1 for above and 1 for below. It returns at
// most limit lines, nearest first, with any leading labels removed.
func (r *Reader) followAlignment(from piece, direction, limit int, align alignment) []piece {
	rows, h := r.page.Layout.Rows, r.page.Layout.Heights[from.Row.Page]
	first, last := from.box(), from.box()
	var out []piece
	for i := from.Row.Index + direction; i >= 0 && i < len(rows) && rows[i].Page == from.Row.Page && len(out) < limit; i += direction {
		gap := last[1] - rows[i].Box[3]
		if direction == down {
			gap = rows[i].Box[1] - last[3]
		}
		if gap > max(blockGap*h, last.H()*7/2) { // large type has wider line spacing
			break
		}
		for _, c := range rows[i].Cells {
			if p := pieceAt(rows[i], c).afterLabel(); align.aligns(first, rows[i].BoxOf(c), h) || align.aligns(first, p.box(), h) {
				out, last = append(out, p), p.box()
				break
			}
		}
	}
	return out
}

// afterLabel returns p without a leading label that ends in a colon.
func (p piece) afterLabel() piece {
	for i := p.At.From; i < p.At.To-1; i++ {
		if strings.HasSuffix(p.Row.Tokens[i].Text, ":") {
			return pieceAt(p.Row, layout.Span{From: i + 1, To: p.At.To})
		}
	}
	return p
}

// label returns the normalised label of p: the preceding text in its cell, or else the previous cell. It returns
// "" if there is none.
func (p piece) label() string {
	k := p.Row.Tokens[p.At.From].Cell
	if first := p.Row.Cells[k].From; first < p.At.From {
		return value.Squash(p.Row.TextOf(layout.Span{From: first, To: p.At.From}))
	}
	if k == 0 {
		return ""
	}
	left := p.Row.TextOf(p.Row.Cells[k-1])
	if !strings.HasSuffix(left, ":") && (strings.ContainsAny(left, ":@0123456789") || hasLegalForm(left)) {
		return "" // text of a neighbouring column, not a label
	}
	return value.Squash(left)
}

// isNameLabel reports whether the normalised label announces a name.
func isNameLabel(label string) bool {
	return strings.Contains(label, "name") || locale.IsExactly("name labels", label)
}

// gapTo returns the vertical gap between p and the piece above, in half row heights.
func (p piece) gapTo(above piece) int {
	return 2 * (p.box()[1] - above.box()[3]) / max(p.Row.Box.H(), 1)
}

// paragraphGap is the gapTo value at which two lines belong to different blocks.
const paragraphGap = 3

// careOf matches a line between a name and its street that gives a contact, owner, PO box, department, former name
// or share capital.
var careOf = locale.NewPattern(`(?i)^(?:{attention}|{owners}[.:]|{post boxes}\W*(?:\pL?\d|$)|(?:[\pL&]+ ){0,3}{departments}|(?:\S+\s){0,3}{capital}|\W*{former names})`)

// isSupplementLine reports whether p is an extra line in an address, as opposed to the name, street or town.
// Examples are an attention line, the owner, a PO box and a department. A contact person, tax number or
// registration number with a label also counts.
func (p piece) isSupplementLine() bool {
	label := p.label()
	return careOf.MatchString(p.Text) || isStatusNote(p.Text) || hasKeyword(label, "contact persons") || locale.Is("tax numbers", label) || locale.Is("company numbers", label)
}

// isTradeDescription reports whether the text p only describes a company's line of business, such as "Cleaning
// Services". The text must be in smaller type than name, the company's name.
func (p piece) isTradeDescription(name piece) bool {
	return !hasLegalForm(p.Text) && isNameSuffix(p.Text) && p.hasSmallerType(name)
}

// hasSmallerType reports whether p is set in clearly smaller type than o.
func (p piece) hasSmallerType(o piece) bool {
	letter := func(p piece) int { return p.box().W() * p.box().H() / max(utf8.RuneCountInString(p.Text), 1) } // area per character
	return 4*letter(p) < 3*letter(o)
}

// canBeName reports whether a line above an address can be a name. Street words and titles do not rule that out.
func canBeName(s string) bool {
	_, isAddress := parseOneLine(s)
	_, isPlace := parsePlace(s)
	d, l := value.Counts(s)
	return !isAddress && !isPlace && l >= 2 && d <= l && (d < 4 || len(value.FindDates(s, value.Hints{})) == 0) && !isLabelOrContact(s)
}

// isLabelOrContact reports whether s is a label, a heading or a line of contact details.
func isLabelOrContact(s string) bool {
	kind := classifyLine(s)
	return kind == contactLine || kind == headingLine || strings.HasSuffix(s, ":")
}

// nameFromBlock extracts the company or person name from an address block. above holds the lines above the
// postcode line, from bottom to top. A name that spans several lines is joined.
func nameFromBlock(above []piece) piece {
	at, name := findNameLine(above)
	if at < 0 {
		return name
	}
	// Slogans do not appear between a name and its street, so any line that starts with a linking word continues
	// the name.
	continues := func(a, b string) bool {
		return nameContinues(a, b) || beginsWithConnector(b) || value.AllUpper(a+b) && beginsWithConnector(strings.ToLower(b))
	}
	for k := at - 1; k > 0 && (!above[k].isSupplementLine() && !above[k].isTradeDescription(name) && continues(name.Text, above[k].Text) || locale.Is("salutations", name.Text)); k-- {
		name.Text += " " + above[k].Text
	}
	for k := at + 1; k < len(above) && canBeName(above[k].Text) && continues(above[k].Text, name.Text); k++ {
		name = above[k].withText(above[k].Text + " " + name.Text)
	}
	return name
}

// findNameLine finds the company or person name in an address block. above holds the lines above the postcode
// line, from bottom to top. It picks the line with a legal form, such as GmbH, or else the topmost line that can
// be a name.
//
// best is the name, and index is its position in above. index is -1 if best was already joined from two lines, or
// if the function fell back to above[0].
func findNameLine(above []piece) (index int, best piece) {
	index = -1
	for i := 1; i < len(above); i++ {
		a, gap := above[i], paragraphGap
		if i+1 < len(above) {
			gap = a.gapTo(above[i+1])
		}
		if a.isSupplementLine() || i == 1 && gap < paragraphGap && locale.Is("addresses", a.Text) {
			continue
		}
		switch labelled := isNameLabel(a.label()); {
		case !canBeName(a.Text), index >= 0 && strings.HasPrefix(a.Text, "("):
		case labelled && index >= 0 && best.label() == "":
			return -1, a.withText(a.Text + " " + best.Text) // the name takes two lines
		case labelled && gap <= 0 && above[i+1].label() == "":
			return -1, a.withText(above[i+1].Text + " " + a.Text) // the label is centred between two lines
		case value.HasLetters(a.Text, 3) && containsNormalised(best.Text, a.Text) && !equalNormalised(best.Text, a.Text): // a logo above the name
		default:
			if index, best = i, a; !hasLegalForm(a.Text) && gap < paragraphGap {
				continue
			}
		}
		break
	}
	if index < 0 && !looksLikeStreet(above[0].Text) {
		best = above[0]
	}
	return index, best
}

// maxHouseNumberGap is the maximum distance, in text heights, from a street to a house number in a separate cell.
const maxHouseNumberGap = 12

// streetFromBlock returns the street and house number in the lines above a postcode line.
func (r *Reader) streetFromBlock(above []piece) piece {
	street := above[0]
	if len(above) > 1 && !value.HasLetters(street.Text, 1) { // a house number or a customer number on its own line
		if houseNumber.MatchString(street.Text) && !value.HasDigit(above[1].Text) {
			return above[1].withText(above[1].Text + " " + street.Text)
		}
		return above[1]
	}
	if len(above) > 1 && street.label() == "" && beginsStreet(above[1], street.Text) {
		street = above[1].withText(above[1].Text + ", " + street.Text)
	}
	if rw := street.Row; !value.HasDigit(street.Text) && street.At.To < len(rw.Tokens) {
		next := pieceAt(rw, rw.Cells[rw.Tokens[street.At.To].Cell])
		if houseNumber.MatchString(next.Text) && next.box()[0]-street.box()[2] < maxHouseNumberGap*r.page.Layout.Heights[rw.Page] {
			street.Text, street.At = street.Text+" "+next.Text, street.At.Union(next.At)
		}
	}
	return street
}

// beginsStreet reports whether the address lines upper and lower together form the street, with upper as its first
// line. This is the case if upper has a label or is a street with a house number. It is also the case if lower
// only names a floor or building.
func beginsStreet(upper piece, lower string) bool {
	label, numbered, worded := upper.label(), value.HasDigit(upper.Text), hasStreetWord(upper.Text)
	return label != "" && !isNameLabel(label) && !upper.isSupplementLine() && (!looksLikeStreet(lower) || looksLikeStreet(upper.Text)) ||
		worded && numbered && !hasStreetWord(lower) && !hasLegalForm(upper.Text) ||
		beginsWithKeyword(lower, "parts of houses") && (numbered || worded)
}

// withBuildingLines prepends a house or estate name to street, as British addresses require. It takes the lines
// that lie between name and street in the address block. above holds the block's lines above the postcode line,
// from bottom to top. A street that has a house number is returned unchanged.
func withBuildingLines(street, name piece, above []piece) piece {
	if value.HasDigit(street.Text) || name.Row == nil {
		return street
	}
	for _, a := range above[1:] {
		if a.Row == name.Row || careOf.MatchString(a.Text) {
			break
		}
		street = a.withText(a.Text + ", " + street.Text)
	}
	return street
}

// linesBelowName returns the address lines between the postcode line and the name, nearest to the postcode first.
// Without a name it returns all lines above the postcode line.
func (p *party) linesBelowName() []piece {
	if k := slices.IndexFunc(p.lines, func(l piece) bool { return l.Row == p.name.Row }); k >= 0 {
		return p.lines[:k]
	}
	return p.lines
}
