// Package party finds who a document is from and to: names, addresses, VAT numbers, and whose
// each is.
//
// Two ways lead there. Invoices and letters print addresses: Parties finds them by their postal
// places (place.go, blocks.go, name.go) and tells seller from buyer (roles.go). Receipts have a
// head: HeadNames and HeadAddress read its lines (header.go, company.go, address.go). What is
// printed at the foot of letters is read by imprint.go. Whichever way a name was found, the page is
// asked who else vouches for it (vouch.go), and what is missing of it or too much (mend.go). All
// scores stand in scores.go.
package party

import (
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Reader reads parties off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	parties *parties // see Parties
	rows    []Line   // see rowLine
	lines   []Line   // see HeadLines
	forms   []string // of the rows, as they are compared
	domains []string // see sites
	sender  *Sender  // see Sender
}

// New makes the reader of a page.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// party is a postal address found on the page and whose it is.
type party struct {
	role               string // seller, buyer, other, or empty when nothing says
	led                string // the same, by the words before the name on its line
	Name, street, city layout.Piece
	lines              []layout.Piece // above the place, nearest first
	place              place
	country            layout.Piece
	code               string
	row                int     // of the place
	box                doc.Box // of name to place
	page               int
	oneLine, headed    bool // on one line with its name, or under it
	footer, note       bool // at the foot; with telephone or the like beside it
	addressed          bool // to somebody there: a letter goes to it, and does not come from it
	registered         bool // where a company says to be registered
}

// Parts of a page, in hundredths of its height.
const (
	headTo      = 30
	imprintFrom = 60
	footerFrom  = 78
)

// down gives how far down a page so many hundredths of its height are.
func (r *Reader) down(page, hundredths int) int {
	_, height := r.page.Extent(r.page.Layout.Pages[page])
	return hundredths * height / 100
}

type parties struct {
	list          []party
	seller, Buyer *party
	marks         []page.LabelMatch // captions of addresses, by the number of their role
}

// BuyerCountry gives the country of the buyer's address; "" where the page does not say it.
func (r *Reader) BuyerCountry() string {
	if b := r.Parties().Buyer; b != nil {
		return b.place.country
	}
	return ""
}

// roleLabels are what stands over an address, by whose it is.
func roleLabels(role string) []string {
	return locale.Words(map[string]locale.Kind{"seller": "sellers", "buyer": "buyers", "other": "other addresses"}[role])
}

var roles = []string{"seller", "buyer", "other"}

// Parties finds the postal addresses of the document and says who is who.
func (r *Reader) Parties() *parties {
	if r.parties != nil {
		return r.parties
	}
	p := &parties{}
	for _, rw := range r.page.Layout.Rows {
		for _, c := range rw.Cells {
			p.list = append(p.list, r.partiesAt(rw, c)...)
		}
	}
	r.assignRoles(p)
	r.parties = p
	return p
}

// partiesAt reads the address that ends in a cell, or stands in it whole.
func (r *Reader) partiesAt(rw *layout.Row, c layout.Span) []party {
	footer := rw.Box[1] > r.down(rw.Page, footerFrom)
	if p, ok := r.oneLineParty(rw, c); ok {
		p.footer = footer
		return []party{p}
	}
	text, c := afterLabel(rw, c)
	pl, ok := parsePlace(text)
	alone := !ok && codeAlone.MatchString(text)
	if !ok && !alone {
		return nil
	}
	p := party{place: pl, row: rw.Index, page: rw.Page, box: rw.BoxOf(c), footer: footer, code: pl.postcode, city: layout.Piece{Row: rw, At: c, Text: text}}
	above := r.column(rw, c, -1, 6)
	if len(above) == 0 {
		above = before(rw, c)
	}
	if alone && len(above) > 2 && locale.Is("counties", above[0].Text) {
		above = above[1:]
	}
	if alone && len(above) > 1 {
		p.place, ok = parsePlace(above[0].Text + " " + strings.Replace(text, " O", " 0", 1))
		p.code, p.city, above = p.place.postcode, above[0], above[1:]
	}
	if len(above) == 0 || !ok {
		return nil
	}
	p.lines = above
	p.street = withHouseNumber(streetOf(above), r.page.Layout.Heights[rw.Page])
	p.Name = withSalutation(pickName(above), above)
	if p.place.country == "GB" || p.place.country == "IE" {
		p.street = fromName(p.street, p.Name, above)
	}
	for _, a := range above {
		p.box = p.box.Union(a.Row.BoxOf(a.At))
		p.addressed = p.addressed || locale.Begins("attention", withLabel(a))
		if a.Row == p.Name.Row {
			break
		}
	}
	for _, b := range r.column(rw, c, 1, 5) {
		if code, ok := value.CanonicalCountry(countryPart(b.Text)); ok && p.country.Row == nil && b.Row.Index <= rw.Index+2 {
			p.country = b
			if p.place.country == "" {
				p.place.country = code
			}
		}
		if reached.MatchString(withLabel(b)) || page.BareNumber.MatchString(b.Text) {
			p.note = true
		}
	}
	return []party{p}
}

// withLabel gives the whole cell of a piece.
func withLabel(p layout.Piece) string { return p.Row.TextOf(p.Row.Cells[p.Row.Tokens[p.At.From].Cell]) }

// before gives the cells before a place where a street is right before it: an address of which the
// parts stand side by side, as at the foot of a page. What stands there is nearest first.
func before(rw *layout.Row, c layout.Span) []layout.Piece {
	k := rw.Tokens[c.From].Cell
	if k < 2 || !looksStreet(rw.TextOf(rw.Cells[k-1])) {
		return nil
	}
	return []layout.Piece{{Row: rw, At: rw.Cells[k-1], Text: rw.TextOf(rw.Cells[k-1])}, {Row: rw, At: rw.Cells[k-2], Text: rw.TextOf(rw.Cells[k-2])}}
}

// reached is how one reaches or finds a sender; a number for the tax stands under buyers too.
var reached = locale.NewPattern(`(?i){reached by}|{company numbers}|@|www\.`)

// withHouseNumber adds the number that stands in a cell of its own behind a street.
func withHouseNumber(street layout.Piece, h int) layout.Piece {
	if street.Row == nil || value.HasDigit(street.Text) || street.At.To >= len(street.Row.Tokens) {
		return street
	}
	next := street.Row.Cells[street.Row.Tokens[street.At.To].Cell]
	text := street.Row.TextOf(next)
	if houseNumber.MatchString(text) && street.Row.BoxOf(next)[0]-street.Row.BoxOf(street.At)[2] < 12*h {
		street.Text, street.At = street.Text+" "+text, street.At.With(next)
	}
	return street
}

// withSalutation joins "Herrn" and the name under it.
func withSalutation(name layout.Piece, above []layout.Piece) layout.Piece {
	for i, a := range above {
		if i > 1 && a.Row == name.Row && locale.Is("salutations", name.Text) {
			name.Text += " " + above[i-1].Text
			break
		}
	}
	return name
}

// fromName adds the lines between a name and a street without a number, as British addresses have:
// a house or an estate, then the street.
func fromName(street, name layout.Piece, above []layout.Piece) layout.Piece {
	if value.HasDigit(street.Text) || name.Row == nil {
		return street
	}
	for _, a := range above[1:] {
		if a.Row == name.Row || careOf.MatchString(a.Text) {
			break
		}
		street.Text, street.Row, street.At = a.Text+", "+street.Text, a.Row, a.At
	}
	return street
}

// streetOf takes the line above the place, and the one above that when a label
// stands at its left, or when the lower one only adds a floor or a house.
func streetOf(above []layout.Piece) layout.Piece {
	street := above[0]
	if len(above) < 2 || labelLeft(above[0]) != "" {
		return street
	}
	upper := above[1]
	label := labelLeft(upper)
	labelled := label != "" && !strings.Contains(label, "name") && !besideName(label) && !careOf.MatchString(upper.Text) && (!looksStreet(street.Text) || looksStreet(upper.Text))
	adds := streetWord.MatchString(upper.Text) && value.HasDigit(upper.Text) && !streetWord.MatchString(street.Text) && !value.LegalForm.MatchString(upper.Text)
	if labelled || adds || locale.Begins("parts of houses", street.Text) && (value.HasDigit(upper.Text) || streetWord.MatchString(upper.Text)) {
		street.Text = upper.Text + ", " + street.Text
		street.Row, street.At = upper.Row, upper.At
	}
	return street
}

var streetWord = locale.NewPattern(`(?i){streets before}|{streets behind}`)

// labelLeft gives the squashed cell before a piece on its row, or the label in
// front of it in its own cell, when there is one.
func labelLeft(p layout.Piece) string {
	cell := p.Row.Tokens[p.At.From].Cell
	if first := p.Row.Cells[cell].From; first < p.At.From {
		return value.Squash(p.Row.TextOf(layout.Span{From: first, To: p.At.From}))
	}
	if cell == 0 {
		return ""
	}
	left := strings.TrimSpace(p.Row.TextOf(p.Row.Cells[cell-1]))
	if !strings.HasSuffix(left, ":") && (value.HasDigit(left) || strings.ContainsAny(left, ":@") || value.LegalForm.MatchString(left)) {
		return "" // not a label, but what stands in the next column
	}
	return value.Squash(left)
}

// countryPart cuts a region off a line that names a country.
func countryPart(s string) string {
	before, _, _ := strings.Cut(s, " - ")
	return strings.Trim(before, " .,")
}

// afterLabel drops a label with a colon from the front of a cell.
func afterLabel(rw *layout.Row, c layout.Span) (string, layout.Span) {
	for i := c.From; i < c.To-1; i++ {
		if strings.HasSuffix(rw.Tokens[i].Text, ":") || rw.Tokens[i].Text == ":" {
			c.From = i + 1
			break
		}
	}
	return rw.TextOf(c), c
}

func gapAbove(a, above layout.Piece) int { return a.Row.BoxOf(a.At)[1] - above.Row.BoxOf(above.At)[3] }

// roleForms are the captions of addresses in the form of squash, with whose they are.
var roleForms = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, role := range roles {
		for _, l := range roleLabels(role) {
			out[value.Squash(l)] = role
		}
	}
	return out
})

// isRoleLabel says whether a text is such a caption, in one language or in two: "Vendu à / Sold to".
func isRoleLabel(s string) bool {
	for half := range strings.SplitSeq(s, "/") {
		if roleForms()[value.Squash(half)] == "" {
			return false
		}
	}
	return true
}

// underRole says whose a name is by the caption before it, and cuts that off.
func underRole(s string) (role, name string) {
	if before, after, ok := strings.Cut(s, ":"); ok && strings.TrimSpace(after) != "" {
		if role := roleForms()[value.Squash(before)]; role != "" {
			return role, strings.TrimSpace(after)
		}
	}
	return "", s
}

// Bounds of a caption that no colon ends.
const (
	leadingWords = 3
	leastLeading = 5 // letters: "to" and "from" lead to much else
)

// ledByRole is underRole for a caption that only its print tells from the name behind it: "Bill to Ash Ltd".
func ledByRole(s string) (role, name string) {
	words := strings.Fields(s)
	for n := min(leadingWords, len(words)-1); n > 0; n-- {
		form := value.Squash(strings.Join(words[:n], " "))
		if role := roleForms()[form]; role != "" && len(form) >= leastLeading && unicode.IsUpper([]rune(words[n])[0]) {
			return role, strings.Join(words[n:], " ")
		}
	}
	return "", s
}
