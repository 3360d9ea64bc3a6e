package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Part answers one part of the seller's or buyer's address.
func (r *Reader) Part(i int, spec doc.FieldSpec, role, part string) []page.Scored {
	ps := r.Parties()
	p := ps.seller
	if role == "buyer" {
		p = ps.Buyer
	}
	if part == "vat" {
		return r.partyVAT(i, role, ps)
	}
	ranked := append(r.page.Rank(i), r.otherValues(spec, role, part, p)...)
	if role == "seller" && part == "name" {
		ranked = append(ranked, r.imprints(spec, weight.ImprintOnLetter)...)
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
	score := weight.AddressByPlace
	switch {
	case p.role == role:
		score = weight.AddressCaptioned
	case part == "name" && p.oneLine && !p.footer && value.LegalForm.MatchString(text):
		score = weight.NameInWindow
	}
	c := r.page.LineValue(spec.Type, at.Row, at.At, text, score)
	if part == "street" && layout.SourceOf(r.page.Layout.Pages[at.Row.Page]) == doc.FromOCR {
		c.Value, _ = value.Canonical(spec.Type, value.RepairAddress(text, at.Row.CertainWords(at.At)), r.page.Hints)
	}
	if part == "country" {
		c.Raw, c.Value = at.Text, text
	}
	for k := range ranked {
		ranked[k].Score = min(ranked[k].Score, weight.PartCaptioned)
	}
	return r.page.BestOfEach(append(ranked, c))
}

// countryFromVAT takes the country from the party's VAT number.
func (r *Reader) countryFromVAT(spec doc.FieldSpec, role string, ps *parties, ranked []page.Scored) []page.Scored {
	if k := r.page.FieldHinted(role + " vat"); k >= 0 {
		if vs := r.partyVAT(k, role, ps); len(vs) > 0 && vs[0].Score >= page.MinScore && value.VATCountry(vs[0].Value) != "" {
			v := vs[0]
			v.Type, v.Value, v.Method, v.Score = spec.Type, value.VATCountry(v.Value), "prefix", weight.CountryOfTax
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
		a.Type, a.Value, a.Method, a.Score = spec.Type, a.Value[:2], "prefix", weight.CountryOfAccount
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
		case locale.Has("registers", r.page.Layout.Rows[c.Row].Text): // a company's register stands on its own papers
			if role == "buyer" {
				c.Score = 0
			}
		case r.under(mine, c.Candidate):
			c.Score += weight.TaxUnderParty
		case c.Value == others:
			c.Score -= weight.TaxOfOther
		case role == "buyer" && others != "" && r.moveDown(ps, c):
			c.Score += weight.TaxFarDown
		case role == "buyer" && (c.Relation == page.NoLabel || c.Strength < weight.TaxCaptioned):
			c.Score -= weight.TaxUnnamed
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
	begins := func(b doc.Box, bottom int) bool {
		return value.Abs(b[0]-p.box[0]) < 3*h && b[1] > p.box[3] && b[1] < bottom
	}
	at := r.stands(*c, func(x page.Candidate) bool {
		rw := r.page.Layout.Rows[x.Row]
		return x.Page == p.page && begins(rw.BoxOf(rw.Cells[rw.Tokens[x.At.From].Cell]), r.down(p.page, footerFrom)) &&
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
