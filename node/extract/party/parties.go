package party

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// party is a postal address found on the page and whose it is.
type party struct {
	role                     string // seller, buyer, other, or empty when nothing says
	name, street, city, land piece
	lines                    []piece // above the place, nearest first
	place
	page, row       int     // of the place
	box             doc.Box // of name to place
	oneLine, headed bool    // on one line with its name, or under it
	footer, note    bool    // at the foot; with telephone or the like beside it
	addressed       bool    // to somebody there: a letter goes to it, and does not come from it
	labelled        bool    // its name is the first line that a label heads
	entry           bool    // a name alone behind its label, as in a form: what stands under it is the next entry
	registered      bool    // where a company says to be registered
}

type parties struct {
	list          []*party
	seller, buyer *party
	marks         []page.LabelMatch // captions of addresses, by the number of their role
}

// parties finds the postal addresses of the document and says who is who.
func (r *Reader) parties() *parties {
	if r.found != nil {
		return r.found
	}
	r.found = &parties{marks: r.roleMarks()}
	for _, c := range r.cells() {
		if !value.HasDigit(c.Text) {
			continue // no postcode
		}
		p := r.onOneLine(c)
		if p == nil {
			p = r.endingIn(c.afterLabel())
		}
		if p != nil {
			r.found.list = append(r.found.list, p)
		}
	}
	r.found.dropStreets()
	bare := r.readLabelled(r.found)
	r.assignRoles(r.found)
	if r.found.buyer == nil && len(bare) > 0 {
		r.found.buyer = bare[0]
	}
	return r.found
}

// dropStreets drops what only looks like a place, since it has no street and is that of the place under it: "64731 James Branch".
func (ps *parties) dropStreets() {
	streets := map[position]bool{}
	for _, p := range ps.list {
		if len(p.lines) > 0 && p.lines[0] != p.city && !strings.HasPrefix(p.city.Text, p.postcode) {
			streets[p.lines[0].position()] = true
		}
	}
	ps.list = slices.DeleteFunc(ps.list, func(p *party) bool {
		return streets[p.city.position()] && strings.HasPrefix(p.city.Text, p.postcode) && !looksStreet(p.street.Text)
	})
}

// hasPlace says whether an address was found by its place, and not by its label alone.
func (p *party) hasPlace() bool { return p.postcode != "" }

// BuyerCountry gives the country of the buyer's address; "" where the page does not say it.
func (r *Reader) BuyerCountry() string {
	if b := r.parties().buyer; b != nil {
		return b.country
	}
	return ""
}

// partyAt begins the address whose place stands on a line.
func (r *Reader) partyAt(line piece, pl place) *party {
	rw := line.Row
	return &party{place: pl, city: line, page: rw.Page, row: rw.Index, box: line.box(), footer: rw.Box[1] > r.down(rw.Page, footerFrom)}
}

// How many lines of an address are read above its place and below it.
const (
	linesAbove = 6
	linesBelow = 5
)

// endingIn reads the address whose last line is a piece; nil for none.
func (r *Reader) endingIn(line piece) *party {
	pl, ok := parsePlace(line.Text)
	if !ok && !isCodeAlone(line.Text) {
		return nil
	}
	p, above := r.partyAt(line, pl), r.column(line, up, linesAbove)
	if cells, k := line.Row.Cells, line.Row.Tokens[line.At.From].Cell; len(above) == 0 && k > 1 && looksStreet(line.Row.TextOf(cells[k-1])) {
		above = []piece{pieceAt(line.Row, cells[k-1]), pieceAt(line.Row, cells[k-2])} // side by side, as at the foot of a page
	}
	if !ok && len(above) > 2 && locale.Is("counties", above[0].Text) {
		above = above[1:]
	}
	if !ok && len(above) > 1 {
		both := above[0].Text + " " + line.Text
		if isCaption(both) { // "Customer" over "ID 60013" is no town of Idaho
			return nil
		}
		p.place, ok = parsePlace(both)
		p.city, above = above[0], above[1:]
	}
	if len(above) == 0 || !ok {
		return nil
	}
	p.lines, p.street, p.name = above, r.streetIn(above), nameIn(above)
	if p.isBritish() {
		p.street = fromName(p.street, p.name, above)
	}
	for _, a := range above[:min(len(p.underName())+1, len(above))] {
		p.box = p.box.Union(a.box())
		p.addressed = p.addressed || begins(a.cell().Text, "attention")
	}
	for _, b := range r.column(line, down, linesBelow) {
		name, _, _ := strings.Cut(b.Text, " - ") // a region may follow
		if code, ok := value.CanonicalCountry(strings.Trim(name, " .,")); ok && p.land.Row == nil && b.Row.Index <= p.row+2 {
			p.land, p.country = b, cmp.Or(p.country, code)
		}
		// A number for the tax stands under buyers too.
		p.note = p.note || has(b.cell().Text, "reached by", "company numbers") || linked.MatchString(b.Text) || isPhone(b.Text)
	}
	return p
}

// isPhone says whether a line is a telephone number without a caption. A date may begin with a zero as well.
func isPhone(s string) bool {
	return page.BareNumber.MatchString(s) && !slices.ContainsFunc(value.FindDates(s, value.Hints{}), func(d value.DateSpan) bool { return d.End-d.Start == len(s) })
}

var (
	// office is where a company says to be registered, within a sentence.
	office = locale.NewPattern(`(?i){registered offices}\s*(?:: ?|– |- )*([^:]*?)(?:\.(?:\s|$)|$)`)
	// firstSentence is that of several which ends in a postcode, or the town behind one.
	firstSentence = pattern.New(`^(.{12,130}?(?:\d[A-Z]{2}|\d{4,5} \p{Lu}[\p{L}\- ]+))\. +\p{Lu}`)
)

// longestLine is how many bytes an address on one line has at most.
const longestLine = 140

// onOneLine reads an address that stands in one cell: a sender's with its name, as in the window
// of an envelope, or that of a letterhead, whose name is above it or earlier in the sentence. nil for none.
func (r *Reader) onOneLine(cell piece) *party {
	line, registered := cell, office.FindStringSubmatch(cell.Text)
	if registered != nil {
		line = cell.part(registered[1])
	}
	a, ok := parseOneLine(line.Text)
	if m := firstSentence.FindStringSubmatch(line.Text); !ok && m != nil { // a company's line at the foot goes on about its register
		line = line.part(m[1])
		a, ok = parseOneLine(line.Text)
	}
	if bare := line.afterLabel(); bare != line && (!ok || isCaption(a.name)) {
		line = bare
		a, ok = parseOneLine(line.Text)
	}
	if !ok || len(line.Text) >= longestLine || a.name != "" && len(a.name) < 3 {
		return nil
	}
	p := r.partyAt(line, a.place)
	p.street, p.oneLine, p.headed, p.registered = line.saying(a.street), a.name != "", a.name == "", registered != nil
	if p.oneLine {
		p.role, a.name = ledByRole(a.name)
		p.name = line.saying(a.name)
		return p
	}
	if p.name = pieceAt(cell.Row, layout.Span{From: cell.At.From, To: line.At.From}).company(); p.name.Row != nil {
		return p
	}
	above := r.column(line, up, linesAbove-2)
	if len(above) == 0 {
		above = r.column(cell, up, linesAbove-2)
	}
	p.lines = slices.Insert(above, 0, line)
	if name := nameIn(p.lines); name.Row != cell.Row {
		p.name = name
	}
	return p
}
