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

// assignRoles says which address is the seller's and which the buyer's: by the
// label above it, else by where it stands.
func (r *Reader) assignRoles(p *parties) {
	var ls []page.Label
	for i, role := range roles {
		for k, s := range roleLabels(role) {
			ls = append(ls, page.Label{Field: i, Form: value.Squash(s), Rank: k, Of: len(roleLabels(role))})
		}
	}
	var marks []page.LabelMatch
	for _, m := range page.IndexLabels(ls).Matches(r.page.Layout.Rows) {
		if m.Sim == 1 && m.Edge && m.At.From == m.Row.Cells[m.Row.Tokens[m.At.From].Cell].From {
			if m.Form == "to" && r.onSlip(m.Row) {
				m.Field = slices.Index(roles, "seller")
			}
			marks = append(marks, m)
		}
	}
	p.marks = marks
	far := map[*party]int{}
	nearer := func(x, than *party) bool { return than == nil || far[x] < far[than] }
	for i := range p.list {
		x := &p.list[i]
		if x.role, far[x] = r.roleOf(*x, p.list, marks); x.led != "" {
			x.role, far[x] = x.led, 0
		}
		if x.role == "seller" && nearer(x, p.seller) {
			p.seller = x
		}
		if x.role == "buyer" && nearer(x, p.Buyer) {
			p.Buyer = x
		}
	}
	r.setOurs(p)
	r.guessRoles(p, marks)
}

// slipHead heads the part of an invoice that goes back with the payment.
var slipHead = regexp.MustCompile(`(?i)(^|\t)(payment|remittance) (advice|slip|stub|coupon)\b`)

// onSlip says whether a row stands under the head of such a part: what is sent "to" somebody there
// comes from the buyer.
func (r *Reader) onSlip(rw *layout.Row) bool {
	return slices.ContainsFunc(r.page.Layout.Rows[max(0, rw.Index-slipRows):rw.Index], func(o *layout.Row) bool { return o.Page == rw.Page && slipHead.MatchString(o.Text) })
}

const slipRows = 4 // from the head to the address

// roleOf gives the role of the nearest label that stands over the address, or
// left of it, and how far it is.
func (r *Reader) roleOf(p party, all []party, marks []page.LabelMatch) (role string, best int) {
	best = 1 << 30
	h := r.page.Layout.Heights[p.page]
	for _, m := range marks {
		b := m.Row.BoxOf(m.At)
		if m.Row.Page != p.page || b[1] > p.box[3] || b[0] > p.box[2] {
			continue
		}
		dy := max(0, p.box[1]-b[3])
		if dy > 9*h {
			continue
		}
		dx := max(0, p.box[0]-b[2]) // a label to the left is farther than one above
		if dx > 0 && hasOwnText(m, p) {
			continue
		}
		if dx > 0 && slices.ContainsFunc(all, func(q party) bool { return heads(m, q, h) }) {
			continue
		}
		if d := dy + dx/3; d < best {
			best, role = d, roles[m.Field]
		}
	}
	return role, best
}

// hasOwnText says whether the text that a label speaks of follows in its cell, and p stands beside that.
func hasOwnText(m page.LabelMatch, p party) bool {
	cell := m.Row.Cells[m.Row.Tokens[m.At.From].Cell]
	return m.At.To < cell.To && value.HasLetters(m.Row.TextOf(layout.Span{From: m.At.To, To: cell.To}), 3) && p.box[0] >= m.Row.BoxOf(cell)[2]
}

// heads says whether a label stands right over an address, whose alone it is then.
func heads(m page.LabelMatch, p party, h int) bool {
	b := m.Row.BoxOf(m.At)
	return p.page == m.Row.Page && p.box[0] < b[2] && b[0] < p.box[2] && p.box[1] > b[1] && p.box[1]-b[3] < 2*h
}

// guessRoles fills in what labels did not say. A line in the window of the
// envelope, the foot of the page, an address whose name is that of a web or mail
// address, one with a telephone beside it, and one over a label of the buyer's are the seller's; one
// that says who there shall get the letter, and what is left at the top, is the buyer's.
func (r *Reader) guessRoles(p *parties, marks []page.LabelMatch) {
	first := func(want func(*party) bool) *party {
		for i := range p.list {
			if x := &p.list[i]; x.role == "" && x != p.seller && x != p.Buyer && want(x) {
				return x
			}
		}
		return nil
	}
	for _, want := range []func(*party) bool{
		func(x *party) bool { return x.oneLine && !x.footer },
		func(x *party) bool { return x.headed && !x.footer },
		r.ownSite,
		func(x *party) bool { return x.note && !x.footer },
		func(x *party) bool { return p.Buyer == nil && overBuyer(x, marks) },
		func(x *party) bool { return x.footer },
	} {
		if p.seller == nil {
			p.seller = first(func(x *party) bool { return !x.addressed && want(x) })
		}
	}
	if p.Buyer == nil {
		p.Buyer = first(func(x *party) bool { return x.addressed && !x.same(p.seller) })
	}
	if p.seller == nil && p.Buyer == nil { // of two that nothing is said of, the letterhead comes first
		head := first(func(x *party) bool { return !x.footer })
		if first(func(x *party) bool { return !x.footer && !x.same(head) }) != nil {
			p.seller = head
		}
	}
	if p.Buyer == nil {
		p.Buyer = first(func(x *party) bool {
			return !x.footer && !x.oneLine && !x.same(p.seller) && (p.seller == nil || !alikeParts(x.Name.Text, p.seller.Name.Text))
		})
	}
	if p.seller == nil {
		p.seller = first(func(x *party) bool { return !x.same(p.Buyer) })
	}
	p.locateSeller()
}

// same says whether two addresses are one, printed twice.
func (p *party) same(o *party) bool {
	return o != nil && value.Compact(p.code) == value.Compact(o.code) && value.Squash(p.place.city) == value.Squash(o.place.city) &&
		(alikeParts(shortStreet.ReplaceAllString(p.street.Text, "str"), shortStreet.ReplaceAllString(o.street.Text, "str")) || alikeParts(p.Name.Text, o.Name.Text))
}

// shortStreet is the word that is cut short on one of two prints of an address.
var shortStreet = regexp.MustCompile(`(?i)str(aße|asse|aat|eet|\.)|\bst\b`)

// locateSeller takes the address where the seller is, instead of that where its letters go or where
// it is registered, and the country from wherever the address is printed with one.
func (p *parties) locateSeller() {
	if p.seller == nil {
		return
	}
	elsewhere := func(x *party) bool { return x.registered || postBox.MatchString(x.street.Text) }
	if elsewhere(p.seller) {
		for i := range p.list {
			if x := &p.list[i]; !elsewhere(x) && x != p.Buyer && alikeParts(x.Name.Text, p.seller.Name.Text) {
				p.seller = x
				break
			}
		}
	}
	for i := range p.list {
		if x := &p.list[i]; p.seller.place.country == "" && x.same(p.seller) && x.place.country != "" {
			p.seller.place.country, p.seller.country = x.place.country, x.country
		}
	}
}

// alikeParts says whether two names or streets are one, though one may be longer.
func alikeParts(a, b string) bool {
	x, y := value.Squash(a), value.Squash(b)
	return min(len(x), len(y)) > 3 && (strings.Contains(x, y) || strings.Contains(y, x))
}

// overBuyer says whether a label of the buyer's stands lower on the page than x: what is
// under it was not read as an address then.
func overBuyer(x *party, marks []page.LabelMatch) bool {
	return slices.ContainsFunc(marks, func(m page.LabelMatch) bool {
		return roles[m.Field] == "buyer" && len(m.Form) > len("to") && m.Row.Page == x.page && m.Row.Index > x.row
	})
}

// Part answers one part of the seller's or buyer's address.
func (r *Reader) Part(i int, spec doc.FieldSpec, role, part string) []page.Scored {
	ranked := r.page.Rank(i)
	ps := r.Parties()
	p := ps.seller
	if role == "buyer" {
		p = ps.Buyer
	}
	if part == "vat" {
		return r.partyVAT(i, role, ps)
	}
	ranked = append(ranked, r.otherValues(spec, role, part, p)...)
	if role == "seller" && part == "name" {
		ranked = append(ranked, r.imprints(spec, imprintAside)...)
	}
	if p == nil {
		if role == "seller" && part == "name" {
			ranked = append(ranked, r.HeadNames(spec)...)
			ranked = append(ranked, r.accountHolders(spec)...)
		}
		return r.page.BestOfEach(ranked)
	}
	at, text := p.city, ""
	switch part {
	case "name":
		at, text = p.Name, p.Name.Text
		if role == "seller" { // others are not named with their register, but some have a number
			if text, _ = TrimName(Line{Row: at.Row, At: at.At, Text: text}); looksStreet(text) {
				text = "" // the name stands elsewhere
			}
		}
	case "street":
		at, text = p.street, p.street.Text
	case "postcode":
		text = p.place.postcode
	case "city":
		text = p.place.city
	case "country":
		text = p.place.country
		if p.country.Row != nil {
			at = p.country
		}
		if text == "" {
			return r.sameCountry(spec, role, ps, r.countryFromVAT(spec, role, ps, ranked))
		}
	}
	if text == "" || at.Row == nil {
		if role == "seller" && part == "name" {
			ranked = append(ranked, r.HeadNames(spec)...)
		}
		return r.page.BestOfEach(ranked)
	}
	score := 0.55
	switch {
	case p.role == role:
		score = 0.75
	case part == "name" && p.oneLine && !p.footer && value.LegalForm.MatchString(text):
		score = 0.7 // over the window of an envelope, in full: above any other company that the foot names
	}
	c := r.page.LineValue(spec.Type, at.Row, at.At, text, score)
	if part == "street" && layout.SourceOf(r.page.Layout.Pages[at.Row.Page]) == doc.FromOCR {
		c.Value, _ = value.Canonical(spec.Type, value.RepairAddress(text, at.Row.CertainWords(at.At)), r.page.Hints)
	}
	if part == "country" {
		c.Raw, c.Value = at.Text, text
	}
	for k := range ranked { // a label of its own outranks the block only when it is sure
		ranked[k].Score = min(ranked[k].Score, 0.9)
	}
	return r.page.BestOfEach(append(ranked, c))
}

// countryFromVAT takes the country from the party's VAT number.
func (r *Reader) countryFromVAT(spec doc.FieldSpec, role string, ps *parties, ranked []page.Scored) []page.Scored {
	for k, f := range r.page.Fields {
		if f.Hint != role+" vat" {
			continue
		}
		if vs := r.partyVAT(k, role, ps); len(vs) > 0 && vs[0].Score >= page.MinScore && value.VATCountry(vs[0].Value) != "" {
			v := vs[0]
			v.Type, v.Value, v.Method, v.Score = spec.Type, value.VATCountry(v.Value), "prefix", 0.6
			return r.page.BestOfEach(append(ranked, v))
		}
	}
	if role == "seller" {
		return r.countryFromIBAN(spec, ranked)
	}
	return ranked
}

// countryFromIBAN takes the country of the account that is to be paid to: most have theirs at home.
func (r *Reader) countryFromIBAN(spec doc.FieldSpec, ranked []page.Scored) []page.Scored {
	i := slices.IndexFunc(r.page.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.IBAN })
	if i < 0 {
		return ranked
	}
	if as := r.page.Rank(i); len(as) > 0 && as[0].Score >= page.MinScore && len(as[0].Value) > 2 {
		a := as[0]
		a.Type, a.Value, a.Method, a.Score = spec.Type, a.Value[:2], "prefix", 0.5
		return r.page.BestOfEach(append(ranked, a))
	}
	return ranked
}

// partyVAT ranks the VAT numbers: one that stands under a party's address in its
// column is that party's, else its label decides. Where the seller has one of its own, another
// one farther down the buyer's column is the buyer's.
func (r *Reader) partyVAT(i int, role string, ps *parties) []page.Scored {
	ranked := r.page.Rank(i)
	mine, other := ps.seller, ps.Buyer
	if role == "buyer" {
		mine, other = ps.Buyer, ps.seller
	}
	others := "" // the number that is the other party's
	for _, c := range ranked {
		if others == "" && r.stands(c, func(x page.Candidate) bool { return r.under(other, x) }) != nil {
			others = c.Value
		}
	}
	for k := range ranked {
		c := &ranked[k]
		switch {
		case register.MatchString(r.page.Layout.Rows[c.Row].Text): // a company's register stands on its own papers
			if role == "buyer" {
				c.Score = 0
			}
		case r.under(mine, c.Candidate):
			c.Score += 0.3
		case c.Value == others:
			c.Score -= 0.4
		case role == "buyer" && others != "" && r.moveDown(ps, c):
			c.Score += 0.15
		case role == "buyer" && (c.Relation == page.NoLabel || c.Strength < 0.5):
			c.Score -= 0.45
		}
		c.Score = page.Clamp(c.Score)
	}
	return r.page.BestOfEach(ranked)
}

// moveDown finds the place of c's value that is farther down the buyer's column, with no other
// address between and not at the foot of the page, and gives c that place.
func (r *Reader) moveDown(ps *parties, c *page.Scored) bool {
	p := ps.Buyer
	if p == nil {
		return false
	}
	h := r.page.Layout.Heights[p.page]
	_, height := r.page.Extent(r.page.Layout.Pages[p.page])
	begins := func(b doc.Box, bottom int) bool {
		return value.Abs(int64(b[0]-p.box[0])) < int64(3*h) && b[1] > p.box[3] && b[1] < bottom
	}
	at := r.stands(*c, func(x page.Candidate) bool {
		rw := r.page.Layout.Rows[x.Row]
		return x.Page == p.page && begins(rw.BoxOf(rw.Cells[rw.Tokens[x.At.From].Cell]), footerFrom*height/100) &&
			!slices.ContainsFunc(ps.list, func(q party) bool { return q.page == p.page && begins(q.box, x.Box[1]) })
	})
	if at == nil {
		return false
	}
	c.Candidate, c.Features = *at, r.page.FeaturesOf(*at)
	return true
}

// stands gives the first place of c's value that is as asked for; nil when there is none.
func (r *Reader) stands(c page.Scored, where func(page.Candidate) bool) *page.Candidate {
	for i := range r.page.Candidates {
		if x := &r.page.Candidates[i]; x.Type == c.Type && x.Value == c.Value && where(*x) {
			return x
		}
	}
	return nil
}

// under says whether c stands in the address of p, or within a few rows under it, in its column.
// Where another address begins between the two, it is that one's.
func (r *Reader) under(p *party, c page.Candidate) bool {
	if p == nil || c.Page != p.page || c.Row > p.row+10 {
		return false
	}
	if c.Row < p.row {
		return c.Box[1] >= p.box[1] && c.Box[0] >= p.box[0] && c.Box[0] < p.box[2]
	}
	nearer := func(q party) bool {
		if q.page == p.page && q.box[0] >= p.box[2] && q.box[1] < p.box[3] && q.box[3] > p.box[1] && c.Box[0] >= q.box[0]-r.page.Layout.Heights[c.Page] {
			return true // it stands beside p, and c under it
		}
		return q.page == p.page && q.box[1] >= p.box[3] && q.box[1] <= c.Box[1] && c.Box[0] < q.box[2] && c.Box[2] > q.box[0]
	}
	if slices.ContainsFunc(r.Parties().list, nearer) {
		return false
	}
	return c.Box[1]-p.box[3] < 16*r.page.Layout.Heights[c.Page] && c.Box[0] < p.box[2]+6*r.page.Layout.Heights[c.Page] && c.Box[2] > p.box[0]
}
