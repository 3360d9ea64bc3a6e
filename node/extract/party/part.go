package party

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// of gives the address of the seller or the buyer, and that of the other one.
func (ps *parties) of(role string) (mine, other *party) {
	if role == "buyer" {
		return ps.buyer, ps.seller
	}
	return ps.seller, ps.buyer
}

// says gives a part of an address where it stands; without a text where the address lacks it.
func (p *party) says(part string) piece {
	if p == nil {
		return piece{}
	}
	return map[string]piece{"name": p.name, "street": p.street, "postcode": p.city.saying(p.postcode), "city": p.city.saying(p.town),
		"country": cmp.Or(p.land, p.city).saying(p.country)}[part]
}

// Part answers one part of the seller's or buyer's address.
func (r *Reader) Part(i int, spec doc.FieldSpec, role, part string) []page.Scored {
	switch part {
	case "vat":
		return r.partyVAT(i, role)
	case "name":
		return slices.DeleteFunc(r.addressPart(i, spec, role, part), func(c page.Scored) bool { return r.cannotName(role, c) })
	}
	return r.addressPart(i, spec, role, part)
}

// cannotName says whether a candidate is no name of a party: captions, a legal form alone or its street. Nor is the seller what a
// label of buyers heads, or the buyer's name over two addresses side by side.
func (r *Reader) cannotName(role string, c page.Scored) bool {
	mine, other := r.parties().of(role)
	if r.onlyCaptions(c) || hasForm(c.Value) && coreOf(c.Value) == "" || alike(c.Value, mine.says("street").Text) && isStreet(c.Value) {
		return true
	}
	if role != "seller" || other == nil {
		return false
	}
	at := r.pieceOf(c)
	return other.labelled && other.role == "buyer" && other.name.position() == at.position() ||
		at.At.To > at.cell().At.To && alike(c.Value, other.name.Text+other.name.Text)
}

// onlyCaptions says whether nothing but captions of fields and addresses were taken for a name, and no web address has it.
func (r *Reader) onlyCaptions(name page.Scored) bool {
	rw, said := r.page.Layout.Rows[name.Row], ""
	for _, c := range rw.Cells {
		if cell := pieceAt(rw, c); c.Within(name.At) && (r.isFieldCaption(cell) || isRoleLabel(cell.Text)) {
			said += cell.Text
		}
	}
	return said != "" && alike(said, name.Value) && !r.hasSite(name.Value)
}

// addressPart ranks what may be the name, street, postcode, city or country of a party.
func (r *Reader) addressPart(i int, spec doc.FieldSpec, role, part string) []page.Scored {
	p, _ := r.parties().of(role)
	own, ranked := p.says(part), append(r.page.Rank(i), r.otherValues(spec, role, part, p)...)
	if role == "seller" && part == "name" { // others are not named with their register, but some have a number
		ranked = append(ranked, r.companies(spec, weight.ImprintOnLetter)...)
		if own.Text = own.name().Text; own.Text == "" || looksStreet(own.Text) { // the name stands elsewhere
			if ranked = append(ranked, r.HeadNames(spec)...); p == nil {
				ranked = append(ranked, r.accountHolders(spec)...)
			}
			return r.page.BestOfEach(ranked)
		}
	}
	switch {
	case p != nil && part == "country" && own.Text == "":
		return r.impliedCountry(spec, role, ranked)
	case own.Text == "":
		return r.page.BestOfEach(ranked)
	}
	score := weight.AddressByPlace
	switch {
	case p.role == role:
		score = weight.AddressCaptioned
	case part == "name" && p.oneLine && !p.footer && hasForm(own.Text):
		score = weight.NameInWindow
	}
	c := r.candidate(spec.Type, own, score)
	if part == "street" && layout.SourceOf(r.page.Layout.Pages[p.page]) == doc.FromOCR {
		c.Value, _ = value.Canonical(spec.Type, value.RepairAddress(c.Raw, own.Row.CertainWords(own.At)), r.page.Hints)
	}
	if part == "country" {
		c.Raw, c.Value = cmp.Or(p.land, p.city).Text, p.country
	}
	for k := range ranked {
		ranked[k].Score = min(ranked[k].Score, weight.PartCaptioned)
	}
	return r.page.BestOfEach(append(ranked, c))
}

// Addressee offers whom a paper is addressed to, unless that is only a caption.
func (r *Reader) Addressee(spec doc.FieldSpec) []page.Scored {
	name := r.parties().buyer.says("name")
	if name.Row == nil || r.page.Captioned(name.Text) {
		return nil
	}
	return []page.Scored{r.candidate(spec.Type, name.name(), weight.Addressee)}
}

// otherValues gives what may also be a part of the party mine: the same part of all parties, and other lines of its own block.
func (r *Reader) otherValues(spec doc.FieldSpec, role, part string, mine *party) []page.Scored {
	var out []page.Scored
	for _, p := range r.parties().list {
		if part == "country" || !r.outer(p.page, 2) || role == "seller" && part != "name" && p != mine && p.role != "" && p.role != role {
			continue
		}
		pieces, score := []piece{p.says(part)}, weight.OtherBlock
		if p == mine {
			pieces, score = append(pieces, p.otherLines(part)...), weight.OwnBlock
		}
		for _, x := range pieces {
			if x.Text != "" {
				out = append(out, r.candidate(spec.Type, x, score))
			}
		}
	}
	return out
}

// otherLines gives other ways to cut the lines of an address into its name or its street.
func (p *party) otherLines(part string) (out []piece) {
	switch part {
	case "name":
		for k := 1; k < len(p.lines); k++ {
			if out = append(out, p.lines[k]); k+1 < len(p.lines) && p.lines[k].gapTo(p.lines[k+1]) < paragraph && !isRoleLabel(p.lines[k+1].Text) {
				out = append(out, p.lines[k+1].saying(p.lines[k+1].Text+" "+p.lines[k].Text))
			}
		}
	case "street":
		text := ""
		for _, l := range p.underName() {
			text = strings.TrimSuffix(l.Text+", "+text, ", ")
			out = append(out, l.saying(text))
		}
	}
	return out
}

// Domestic is the method of a country that is not printed but the sender's own.
const Domestic = "domestic"

// likely says whether the first of ranked is good enough for an answer.
func likely(ranked []page.Scored) bool { return len(ranked) > 0 && ranked[0].Score >= page.MinScore }

// impliedCountry adds the country of an address that names none: that of the party's VAT number; else for the seller that of the
// account, which most have at home, and for the buyer the seller's, since letters within a country are addressed without it.
func (r *Reader) impliedCountry(spec doc.FieldSpec, role string, ranked []page.Scored) []page.Scored {
	with := func(c page.Scored, code, method string, score float64) []page.Scored {
		c.Type, c.Value, c.Method, c.Score = spec.Type, code, method, score
		return r.page.BestOfEach(append(ranked, c))
	}
	if k := r.page.FieldHinted(role + " vat"); k >= 0 {
		if vs := r.partyVAT(k, role); likely(vs) && value.VATCountry(vs[0].Value) != "" {
			return with(vs[0], value.VATCountry(vs[0].Value), "prefix", weight.CountryOfTax)
		}
	}
	if k := slices.IndexFunc(r.page.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.IBAN }); k >= 0 && role == "seller" {
		if as := r.page.Rank(k); likely(as) && len(as[0].Value) > 2 {
			return with(as[0], as[0].Value[:2], "prefix", weight.CountryOfAccount)
		}
	}
	if k := r.page.FieldHinted("seller country"); k >= 0 && role == "buyer" && r.parties().seller != nil && r.parties().buyer.hasPlace() && !likely(ranked) {
		if cs := r.Part(k, r.page.Fields[k], "seller", "country"); likely(cs) {
			c := r.candidate(spec.Type, r.parties().buyer.city, weight.CountryOfSeller)
			return with(c, cs[0].Value, Domestic, c.Score)
		}
	}
	return ranked
}

// KeepApart lets a name or VAT number be only one party's, since nobody sends invoices to
// themselves: of names the seller's, unless the addresses say that it is the buyer's, of numbers
// whose they more likely are. What is the site's own is no seller's at all.
func (r *Reader) KeepApart(ranked [][]page.Scored) {
	r.dropOurs(ranked)
	for _, part := range []string{"street", "postcode", "city"} {
		r.keepLineApart(ranked, part)
	}
	for _, part := range []string{"name", "vat"} {
		seller, buyer := r.page.FieldHinted("seller "+part), r.page.FieldHinted("buyer "+part)
		for seller >= 0 && buyer >= 0 && len(ranked[seller]) > 0 && len(ranked[buyer]) > 0 {
			s, b, ps := ranked[seller][0], ranked[buyer][0], r.parties()
			_, named, _ := strings.Cut(s.Value, ": ") // "To: Ash Ltd"
			buyers := part == "vat" && s.Score < b.Score || part == "name" && alike(ps.buyer.says(part).Text, b.Value)
			if !alike(s.Value, b.Value) && !alike(named, b.Value) || part == "name" && buyers && alike(ps.seller.says(part).Text, s.Value) {
				break
			}
			if buyers {
				ranked[seller] = ranked[seller][1:]
			} else {
				ranked[buyer] = ranked[buyer][1:]
			}
		}
	}
}

// keepLineApart lets one line of the page be the street, postcode or city of one party only: the one whose address has it.
func (r *Reader) keepLineApart(ranked [][]page.Scored, part string) {
	seller, buyer := r.page.FieldHinted("seller "+part), r.page.FieldHinted("buyer "+part)
	for seller >= 0 && buyer >= 0 && len(ranked[seller]) > 0 && len(ranked[buyer]) > 0 {
		s, b, ps := ranked[seller][0], ranked[buyer][0], r.parties()
		sellers, buyers := alike(ps.seller.says(part).Text, s.Value), alike(ps.buyer.says(part).Text, b.Value)
		switch {
		case s.Row != b.Row || s.At != b.At || sellers && buyers:
			return
		case buyers || !sellers && s.Score < b.Score:
			ranked[seller] = ranked[seller][1:]
		default:
			ranked[buyer] = ranked[buyer][1:]
		}
	}
}
