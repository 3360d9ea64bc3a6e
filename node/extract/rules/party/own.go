package party

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file separates the organisation's own companies from the seller.

// taxNumberField is the field of the built-in invoice type that holds the seller's tax or register number.
const taxNumberField = "seller_tax_no"

// OwnCompanyAsSeller returns the organisation's own company that text names or identifies, if spec is a field for
// the seller's name, VAT ID or tax number. Otherwise it returns nil.
func OwnCompanyAsSeller(masterData *masterdata.MasterData, spec doc.FieldSpec, text string) *masterdata.Company {
	switch {
	case spec.Type == doc.Name && (spec.Role() == doc.RoleSellerName || spec.Role() == doc.RoleLetterhead):
		return masterData.CompanyByName(text)
	case spec.Role() == doc.RoleSellerVAT || spec.Name == taxNumberField:
		return masterData.CompanyByNumber(text)
	}
	return nil
}

// IsOthersTaxNumber reports whether spec is the field for the seller's tax number, and number is the organisation's
// own or one that unrelated suppliers share. seller is the seller's name, or "".
func IsOthersTaxNumber(masterData *masterdata.MasterData, spec doc.FieldSpec, number, seller string) bool {
	return spec.Name == taxNumberField && !masterData.IdentifiesSeller(number, seller)
}

// IsLabelledBuyer reports whether name stands under a buyer's label, such as "Bill to", and does not head the seller's
// address too.
func (r *Reader) IsLabelledBuyer(name string) bool {
	ps := r.parties()
	isNamed := func(p *party) bool { return masterdata.SameName(p.name.Text, name) }
	return (ps.buyer != nil && ps.buyer.labelled && isNamed(ps.buyer) || slices.ContainsFunc(ps.nameOnly, isNamed)) &&
		!masterdata.SameName(ps.seller.component(doc.PartName).Text, name)
}

// findOwnIssuer returns the organisation's own company that issued the document, or nil. ps holds the addresses with
// the roles that their labels give them. The company's numbers must fill the footer, or its address must have more
// marks of an issuer than every other party's. findOwnIssuer sets ps.own and ps.ownMarks.
func (r *Reader) findOwnIssuer(ps *parties) *masterdata.Company {
	if len(r.page.Site.Companies()) == 0 {
		return nil
	}
	if c := r.ownCompanyInFooter(); c != nil {
		return c
	}
	var issuer *masterdata.Company
	var own *party
	ours, theirs := 0, -1
	for _, p := range ps.list {
		c := r.page.Site.CompanyByName(p.name.Text)
		switch {
		case p.page > 0 || p.name.Row == nil:
		case c == nil && !r.namesOwnCompany(p.name.Text):
			theirs = max(theirs, r.countIssuerMarks(ps, p))
		case c != nil && p.role != doc.PartyBuyer && r.countIssuerMarks(ps, p) > ours:
			issuer, own, ours = c, p, r.countIssuerMarks(ps, p)
		}
	}
	isAddressee := func(p *party) bool {
		return p.role == doc.PartyBuyer && r.page.Site.CompanyByName(p.name.Text) == issuer
	}
	if issuer == nil || slices.ContainsFunc(ps.list, isAddressee) {
		return nil
	}
	if ps.own, ps.ownMarks = own, ours; theirs < 0 || ours <= theirs {
		return nil
	}
	return issuer
}

// MayBeOwnCustomer reports whether the company with the given name may be the customer of one of the organisation's own
// companies: an own address has at least as many marks of an issuer as that company. An addressee is often the first
// address on the page, so a single mark counts only if it is contact details, or the unrivalled first line of the page.
func (r *Reader) MayBeOwnCustomer(name string) bool {
	if len(r.page.Site.Companies()) == 0 || r.namesOwnCompany(name) {
		return false
	}
	ps := r.parties()
	if ps.own == nil {
		return false
	}
	theirs := r.countNameMarks(ps, name)
	for _, p := range ps.list {
		if p.page == 0 && p.name.Row != nil && masterdata.RelatedNames(p.name.Text, name) {
			theirs = max(theirs, r.countIssuerMarks(ps, p))
		}
	}
	return ps.ownMarks >= theirs && (ps.ownMarks > 1 || ps.own.note || theirs == 0 && ps.own.name.Row.Index == 0)
}

// countNameMarks is like countIssuerMarks for a company whose address may not have been recognised.
func (r *Reader) countNameMarks(ps *parties, name string) (n int) {
	rows := r.rowsWith(coreName(name))
	if len(rows) == 0 {
		return 0
	}
	inLetterhead := rows[0].Page == 0 && rows[0].Box[1] < r.yAtPercent(0, letterheadTo) &&
		!slices.ContainsFunc(ps.list, func(p *party) bool { return p.page == 0 && p.box[1] < rows[0].Box[1] })
	inFooter := slices.ContainsFunc(rows, func(row *layout.Row) bool { return row.Box[1] > r.yAtPercent(row.Page, footerFrom) })
	for _, mark := range []bool{inLetterhead, inFooter, r.nameInDomain(&party{name: piece{Text: name}})} {
		if mark {
			n++
		}
	}
	return n
}

// countIssuerMarks counts the signs that the company with the address p issued the document: a seller's label, the
// letterhead, a return address, the footer, the web domain and contact details. An addressee has none.
func (r *Reader) countIssuerMarks(ps *parties, p *party) (n int) {
	if p.role == doc.PartyBuyer || p.role == doc.PartyOther || p.addressed {
		return 0
	}
	core := coreName(p.name.Text)
	inFooter := p.footer
	for _, row := range r.rowsWith(core) {
		inFooter = inFooter || len(core) >= leastName && row.Box[1] > r.yAtPercent(row.Page, footerFrom)
	}
	inLetterhead := p.box[1] < r.yAtPercent(0, letterheadTo) &&
		!slices.ContainsFunc(ps.list, func(o *party) bool { return o != p && o.page == 0 && o.box[1] < p.box[3] })
	for _, mark := range []bool{p.role == doc.PartySeller, inLetterhead, p.oneLine && !p.footer, inFooter, r.nameInDomain(p), p.note} {
		if mark {
			n++
		}
	}
	return n
}

// dropSharedTaxNumbers removes the numbers that several unrelated suppliers print from the candidates for the seller's
// tax number, if the page has another. ranked holds each field's candidates, by field index, and is modified in place.
func (r *Reader) dropSharedTaxNumbers(ranked [][]page.Scored) {
	isShared := func(c page.Scored) bool { return r.page.Site.IsSharedNumber(c.Value) }
	for i, spec := range r.page.Fields {
		if spec.Name != taxNumberField {
			continue
		}
		if others := slices.DeleteFunc(slices.Clone(ranked[i]), isShared); hasViableCandidate(others) {
			ranked[i] = others
		}
	}
}

// dropBuyerDetails removes the candidates for the seller's tax number and country that are the buyer's, according to
// the two parties' VAT IDs. ranked holds each field's candidates, by field index, and is modified in place.
func (r *Reader) dropBuyerDetails(ranked [][]page.Scored) {
	best := func(role doc.Role) string {
		if i := r.page.FieldWithRole(role); i >= 0 && hasViableCandidate(ranked[i]) {
			return ranked[i][0].Value
		}
		return ""
	}
	sellerVAT, buyerVAT := best(doc.RoleSellerVAT), best(doc.RoleBuyerVAT)
	country := value.VATCountry(sellerVAT)
	for i, spec := range r.page.Fields {
		switch {
		case spec.Name == taxNumberField && sellerVAT != "":
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool {
				return masterdata.SameNumber(c.Value, buyerVAT) && !masterdata.SameNumber(c.Value, sellerVAT)
			})
		case spec.Role() == doc.RoleSellerCountry && country != "":
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool {
				buyers := c.Value == r.BuyerCountry() || c.Value == value.VATCountry(buyerVAT)
				return buyers && c.Value != country && c.Value != r.parties().seller.component(doc.PartCountry).Text
			})
		}
	}
}
