package party

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// byRole returns the party with the given role and the opposite party.
func (ps *parties) byRole(role doc.Party) (own, other *party) {
	if role == doc.PartyBuyer {
		return ps.buyer, ps.seller
	}
	return ps.seller, ps.buyer
}

// component returns one part of the postal address p. The result's text is empty if p is nil or lacks that part.
func (p *party) component(part doc.AddressPart) piece {
	if p == nil {
		return piece{}
	}
	switch part {
	case doc.PartName:
		return p.name
	case doc.PartStreet:
		return p.street
	case doc.PartPostcode:
		return p.city.withText(p.postcode)
	case doc.PartCity:
		return p.city.withText(p.town)
	case doc.PartCountry:
		return cmp.Or(p.land, p.city).withText(p.country)
	}
	return piece{}
}

// PartCandidates returns the candidate values for one detail of the seller or buyer, such as the seller's street, best
// first. field is the index of the field to fill, and spec is its definition.
func (r *Reader) PartCandidates(field int, spec doc.FieldSpec, role doc.Party, part doc.AddressPart) []page.Scored {
	switch part {
	case doc.PartVAT:
		return r.partyVAT(field, role)
	case doc.PartName:
		return slices.DeleteFunc(r.addressPart(field, spec, role, part), func(c page.Scored) bool { return r.isInvalidName(role, c) })
	case doc.PartStreet:
		return slices.DeleteFunc(r.addressPart(field, spec, role, part), func(c page.Scored) bool { return !value.HasLetters(c.Value, 1) })
	}
	return r.addressPart(field, spec, role, part)
}

// isInvalidName reports whether the candidate c must be rejected as the name of the seller or buyer.
// A candidate is rejected if it is only labels, only a legal form such as "Ltd", or that party's street.
// Two more texts are rejected for the seller: the name under a buyer label such as "Bill to", and
// the buyer's name printed twice above two side-by-side addresses.
func (r *Reader) isInvalidName(role doc.Party, c page.Scored) bool {
	own, other := r.parties().byRole(role)
	if r.consistsOfLabels(c) || hasLegalForm(c.Value) && coreName(c.Value) == "" ||
		equalNormalised(c.Value, own.component(doc.PartStreet).Text) && isStreet(c.Value) {
		return true
	}
	if role == doc.PartySeller && r.isNoSellerName(c) {
		return true
	}
	if role != doc.PartySeller || other == nil {
		return false
	}
	at := r.pieceOf(c)
	return other.labelled && other.role == doc.PartyBuyer && other.name.position() == at.position() ||
		at.At.To > at.cell().At.To && equalNormalised(c.Value, other.name.Text+other.name.Text)
}

// consistsOfLabels reports whether a candidate for a company name is really just labels, such as "Bill to" or
// "Invoice date". A name that matches a web domain in the document is never taken for labels.
func (r *Reader) consistsOfLabels(name page.Scored) bool {
	rw, labels := r.page.Layout.Rows[name.Row], ""
	for _, c := range rw.Cells {
		if cell := pieceAt(rw, c); c.Within(name.At) && (r.isFieldLabel(cell) || isRoleLabel(cell.Text)) {
			labels += cell.Text
		}
	}
	return labels != "" && equalNormalised(labels, name.Value) && !r.matchesDomain(name.Value)
}

// addressPart returns the candidate values for one part of the seller's or buyer's address, best first. field is
// the index of the field to fill, and spec is its definition.
func (r *Reader) addressPart(field int, spec doc.FieldSpec, role doc.Party, part doc.AddressPart) []page.Scored {
	p, _ := r.parties().byRole(role)
	own, ranked := p.component(part), append(r.page.Rank(field), r.otherValues(spec, role, part, p)...)
	if role == doc.PartySeller && part == doc.PartName { // only the seller is printed with register details, though other parties may have a number
		ranked = slices.Concat(ranked, r.legalNameCandidates(spec, weight.ImprintOnLetter), r.issuerCandidates(spec))
		if own.Text = own.name().Text; own.Text == "" || looksLikeStreet(own.Text) { // the name is printed elsewhere
			return r.page.BestPerValue(append(ranked, r.LetterheadNames(spec)...))
		}
	}
	switch {
	case p != nil && part == doc.PartCountry && own.Text == "":
		return r.impliedCountry(spec, role, ranked)
	case own.Text == "":
		return r.page.BestPerValue(ranked)
	}
	score := weight.AddressByPlace
	if p.role == role {
		score = weight.AddressCaptioned
	}
	c := r.candidate(spec.Type, own, score)
	if part == doc.PartStreet && layout.SourceOf(r.page.Layout.Pages[p.page]) == doc.FromOCR {
		c.Value, _ = value.Canonical(spec.Type, value.RepairAddress(c.Raw, own.Row.CertainWords(own.At)), r.page.Hints)
	}
	if part == doc.PartCountry {
		c.Raw, c.Value = cmp.Or(p.land, p.city).Text, p.country
	}
	for k := range ranked {
		ranked[k].Score = min(ranked[k].Score, weight.PartCaptioned)
	}
	return r.page.BestPerValue(append(ranked, c))
}

// bankStatement is the name of the built-in type whose issuer is a bank.
const bankStatement = "bank_statement"

// Addressee returns the name in the buyer's address as the only candidate for the field that spec defines. It
// returns nil if there is no such name, or if the text in its place is only a label.
func (r *Reader) Addressee(spec doc.FieldSpec) []page.Scored {
	name := r.parties().buyer.component(doc.PartName)
	if r.page.Type.Name == bankStatement && hasKeyword(name.Text, "banks") { // the bank's own address
		others := slices.DeleteFunc(slices.Clone(r.parties().list), func(p *party) bool { return p.page > 0 || p.name.Row == nil || hasKeyword(p.name.Text, "banks") })
		if len(others) != 1 {
			return nil
		}
		name = others[0].name
	}
	if name.Row == nil || r.page.FollowsLabel(name.Text) {
		return nil
	}
	return []page.Scored{r.candidate(spec.Type, name.name(), weight.Addressee)}
}

// otherValues returns low-scoring fallback candidates for one part of an address, such as the street.
// own is the address chosen for role. The candidates are the same part of the addresses found in the document,
// plus other lines of own. spec defines the field to fill.
func (r *Reader) otherValues(spec doc.FieldSpec, role doc.Party, part doc.AddressPart, own *party) []page.Scored {
	var out []page.Scored
	for _, p := range r.parties().list {
		if part == doc.PartCountry || !r.isOuterPage(p.page, 2) ||
			role == doc.PartySeller && part != doc.PartName && p != own && p.role != doc.PartyNone && p.role != role {
			continue
		}
		pieces, score := []piece{p.component(part)}, weight.OtherBlock
		if p == own {
			pieces, score = append(pieces, p.alternativeTexts(part)...), weight.OwnBlock
		}
		for _, x := range pieces {
			if x.Text != "" {
				out = append(out, r.candidate(spec.Type, x, score))
			}
		}
	}
	return out
}

// alternativeTexts returns other texts in the address p that could be its name or its street.
// A name is one line, or two adjacent lines joined. A street is one or more of the lines below the name,
// joined with commas.
func (p *party) alternativeTexts(part doc.AddressPart) (out []piece) {
	switch part {
	case doc.PartName:
		for k := 1; k < len(p.lines); k++ {
			if out = append(out, p.lines[k]); k+1 < len(p.lines) && p.lines[k].gapTo(p.lines[k+1]) < paragraphGap && !isRoleLabel(p.lines[k+1].Text) {
				out = append(out, p.lines[k+1].withText(p.lines[k+1].Text+" "+p.lines[k].Text))
			}
		}
	case doc.PartStreet:
		text := ""
		for _, l := range p.linesBelowName() {
			text = strings.TrimSuffix(l.Text+", "+text, ", ")
			out = append(out, l.withText(text))
		}
	}
	return out
}

// Domestic is the method of a buyer country that is not printed and is assumed to be the seller's country.
const Domestic = "domestic"

// hasViableCandidate reports whether the best candidate in ranked reaches page.MinScore.
func hasViableCandidate(ranked []page.Scored) bool {
	return len(ranked) > 0 && ranked[0].Score >= page.MinScore
}

// impliedCountry guesses the country of an address that does not state one. It returns ranked, the country field's
// candidates, with the guess added. The prefix of that party's VAT number is tried first.
// Failing that, the seller gets the country of the IBAN, since most accounts are domestic. The buyer gets
// the seller's country, since domestic letters omit the country.
func (r *Reader) impliedCountry(spec doc.FieldSpec, role doc.Party, ranked []page.Scored) []page.Scored {
	with := func(c page.Scored, code, method string, score float64) []page.Scored {
		c.Type, c.Value, c.Method, c.Score = spec.Type, code, method, score
		return r.page.BestPerValue(append(ranked, c))
	}
	if k := r.page.FieldWithRole(doc.RoleOfPart(role, doc.PartVAT)); k >= 0 {
		if vs := r.partyVAT(k, role); hasViableCandidate(vs) && value.VATCountry(vs[0].Value) != "" {
			return with(vs[0], value.VATCountry(vs[0].Value), "prefix", weight.CountryOfTax)
		}
	}
	if k := slices.IndexFunc(r.page.Fields, func(f doc.FieldSpec) bool { return f.Type == doc.IBAN }); k >= 0 && role == doc.PartySeller {
		if as := r.page.Rank(k); hasViableCandidate(as) && len(as[0].Value) > 2 {
			return with(as[0], as[0].Value[:2], "prefix", weight.CountryOfAccount)
		}
	}
	if k := r.page.FieldWithRole(doc.RoleSellerCountry); k >= 0 && role == doc.PartyBuyer &&
		r.parties().seller != nil && r.parties().buyer.hasPlace() && !hasViableCandidate(ranked) {
		if cs := r.PartCandidates(k, r.page.Fields[k], doc.PartySeller, doc.PartCountry); hasViableCandidate(cs) {
			c := r.candidate(spec.Type, r.parties().buyer.city, weight.CountryOfSeller)
			return with(c, cs[0].Value, Domestic, c.Score)
		}
	}
	return ranked
}

// SeparateParties stops the seller and the buyer from getting the same name, VAT number or address line. ranked holds
// each field's candidates, by field index, and is modified in place. A name that both would get goes to the
// seller, unless it is printed in the buyer's address. A VAT number that both would get goes to the party with the
// higher score. SeparateParties also removes the organisation's own names and numbers from the seller's candidates.
func (r *Reader) SeparateParties(ranked [][]page.Scored) {
	r.dropOwnCompanies(ranked)
	r.dropSharedTaxNumbers(ranked)
	defer r.dropBuyerDetails(ranked)
	for _, part := range []doc.AddressPart{doc.PartStreet, doc.PartPostcode, doc.PartCity} {
		r.separateAddressPart(ranked, part)
	}
	for _, part := range []doc.AddressPart{doc.PartName, doc.PartVAT} {
		seller, buyer := r.fieldsOfPart(part)
		for seller >= 0 && buyer >= 0 && len(ranked[seller]) > 0 && len(ranked[buyer]) > 0 {
			s, b, ps := ranked[seller][0], ranked[buyer][0], r.parties()
			_, named, _ := strings.Cut(s.Value, ": ") // "To: Ash Ltd"
			buyers := part == doc.PartVAT && s.Score < b.Score || part == doc.PartName && equalNormalised(ps.buyer.component(part).Text, b.Value)
			if !equalNormalised(s.Value, b.Value) && !equalNormalised(named, b.Value) ||
				part == doc.PartName && buyers && equalNormalised(ps.seller.component(part).Text, s.Value) {
				break
			}
			if buyers && !(part == doc.PartName && r.isOnlySeller(ranked[seller])) {
				ranked[seller] = ranked[seller][1:]
			} else {
				ranked[buyer] = ranked[buyer][1:]
			}
		}
	}
}

// fieldsOfPart returns the indexes of the seller's and the buyer's field for part, or -1 if the type has none.
func (r *Reader) fieldsOfPart(part doc.AddressPart) (seller, buyer int) {
	return r.page.FieldWithRole(doc.RoleOfPart(doc.PartySeller, part)), r.page.FieldWithRole(doc.RoleOfPart(doc.PartyBuyer, part))
}

// minRivalScore is the score from which another name competes for the seller.
const minRivalScore = 0.1

// isOnlySeller reports whether the best of the ranked names must be the seller although its address was taken for
// the buyer's. That is the case if no label marks the address, it is not the organisation's, and no other name competes.
func (r *Reader) isOnlySeller(ranked []page.Scored) bool {
	b := r.parties().buyer
	return len(r.page.Site.Companies()) > 0 && b != nil && b.role == doc.PartyNone && !b.addressed && (len(ranked) == 1 || ranked[1].Score < minRivalScore)
}

// separateAddressPart stops the seller and the buyer from taking the same printed text as their street, postcode
// or city. The party whose address contains the text keeps it, and the other party loses that candidate.
// ranked holds each field's candidates, by field index, and is modified in place.
func (r *Reader) separateAddressPart(ranked [][]page.Scored, part doc.AddressPart) {
	seller, buyer := r.fieldsOfPart(part)
	for seller >= 0 && buyer >= 0 && len(ranked[seller]) > 0 && len(ranked[buyer]) > 0 {
		s, b, ps := ranked[seller][0], ranked[buyer][0], r.parties()
		sellers, buyers := equalNormalised(ps.seller.component(part).Text, s.Value), equalNormalised(ps.buyer.component(part).Text, b.Value)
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
