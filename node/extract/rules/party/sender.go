package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Sender is the known supplier that sent a document.
type Sender struct {
	masterdata.Sender
	Name string       // the supplier's full name, from the supplier list or the page, whichever is better
	At   layout.Piece // where the name is printed, or else the identifier that matched
	// Own is the organisation's own company that issued the document, which is then not a purchase invoice.
	Own *masterdata.Company
	// For is the organisation's own company that the document names as buyer.
	For *masterdata.Company
}

// Sender matches the document against the organisation's suppliers and own companies and returns the sender. The
// result is cached.
func (r *Reader) Sender() Sender {
	if r.sender != nil {
		return *r.sender
	}
	r.sender = &Sender{}
	if r.page.Site == nil {
		return *r.sender
	}
	r.sender.For = r.page.Site.CompanyByName(r.parties().buyer.component(doc.PartName).Text)
	if issuer := r.issuingOwnCompany(); issuer != nil {
		if r.sender.For == nil || r.sender.For == issuer { // otherwise it is an intercompany invoice
			r.sender.Own = issuer
		}
		return *r.sender
	}
	identifiers, positions := r.collectIdentifiers()
	r.sender.Sender = r.page.Site.Sender(identifiers)
	if s := r.sender; s.Supplier != nil {
		s.Name, s.At = s.Supplier.Name, layout.Piece(positions[s.By])
		s.Proven = s.Proven && !r.mayBeOtherSender(s.Sender, identifiers)
		r.applyPrintedName(s, identifiers, positions)
	}
	if s := r.sender; s.Supplier == nil || !s.Proven && identifiers[s.By].Kind == masterdata.ByName {
		if listed, at := r.findListedSeller(identifiers, positions); listed != nil {
			s.Supplier, s.Proven, s.Name, s.At = listed, true, listed.Name, layout.Piece(at)
			r.applyPrintedName(s, identifiers, positions)
		}
	}
	return *r.sender
}

// applyPrintedName updates the matched supplier s with the name as the document prints it. identifiers holds the
// names and numbers found in the document, and positions holds where each is printed. s.At is set to where the
// full name is printed.
//
// s.Name takes the printed spelling in two cases, provided that it was read with high confidence. Either the
// supplier list lacks the legal form, or the list differs by a letter from a name printed several times. An extra
// last word in the list is treated as a legal form, known or not, and not as a misspelling.
func (r *Reader) applyPrintedName(s *Sender, identifiers []masterdata.Identifier, positions []piece) {
	listed := s.Supplier.Name
	short := listed[:strings.LastIndexByte(listed, ' ')+1]
	for i, m := range identifiers {
		if !namesSupplier(s.Supplier, m) {
			continue
		}
		same := masterdata.SameName(m.Value, listed)
		misspelt := !same && !equalNormalised(m.Value, short) && hasLegalForm(m.Value) == hasLegalForm(listed) &&
			!slices.ContainsFunc(s.Also, func(a string) bool { return masterdata.SameName(a, m.Value) }) && len(r.rowsWith(coreName(m.Value))) > 1
		if positions[i].Row.ConfOf(positions[i].At) >= value.CertainWord && (misspelt || same && hasLegalForm(m.Value) && !hasLegalForm(listed)) {
			s.Name = withoutBoxes(m.Value)
		} else if !equalNormalised(m.Value, listed) {
			continue
		}
		s.At = layout.Piece(positions[i])
		return
	}
}

// namesSupplier reports whether m, an identifier found in the document, is one of the names of supplier s. A name
// printed in the buyer's address does not count.
func namesSupplier(s *masterdata.Supplier, m masterdata.Identifier) bool {
	return m.Kind == masterdata.ByName && !m.Buyer && s.MatchesName(m.Value)
}

// markKinds maps the field types that can identify a company to their kind of identifier.
var markKinds = map[doc.FieldType]masterdata.Kind{doc.VATID: masterdata.ByVAT, doc.IBAN: masterdata.ByAccount, doc.Phone: masterdata.ByPhone, doc.Email: masterdata.ByDomain}

// mayBeOtherSender reports whether there is reason to doubt that the matched supplier s sent the document.
// identifiers holds the names and numbers found in the document. There are four reasons:
//   - Another company heads the seller's address. Members of a group share their numbers, and name each other.
//   - Another company is named in full, and the supplier's name is missing. The supplier list may be wrong.
//   - Another company is named in full, and the supplier's VAT or company number is missing. A dealer may print
//     the manufacturer's telephone number.
//   - Another company's VAT number is printed too. A marketplace may send invoices for its sellers.
func (r *Reader) mayBeOtherSender(s masterdata.Sender, identifiers []masterdata.Identifier) bool {
	matched := identifiers[s.By]
	numbered := matched.Kind == masterdata.ByVAT || matched.Kind == masterdata.ByNumber && matched.Captioned
	named := slices.ContainsFunc(identifiers, func(m masterdata.Identifier) bool { return namesSupplier(s.Supplier, m) })
	if !(numbered && named) && r.namesOtherCompany(s.Name) {
		return true
	}
	head := r.parties().seller.component(doc.PartName).Text
	own := s.MatchesName(head)
	if !own && hasLegalForm(head) && len(coreName(head)) >= leastName && !masterdata.RelatedNames(head, s.Name) &&
		!r.namesOwnCompany(head) && !hasKeyword(head, "banks") {
		return true
	}
	return numbered && slices.ContainsFunc(identifiers, func(m masterdata.Identifier) bool {
		if m.Kind != masterdata.ByVAT || m.Buyer || r.page.Site.CompanyByIdentifier(m) != nil || slices.Contains(s.VAT, value.Compact(m.Value)) {
			return false
		}
		return !own || slices.ContainsFunc(s.VAT, func(v string) bool { return value.VATCountry(v) == value.VATCountry(m.Value) })
	})
}

// collectIdentifiers returns the values in the document that may identify a company, such as names, VAT numbers
// and web domains. positions[i] is where identifiers[i] is printed. The text of cells is searched only on the
// first two pages and the last page.
func (r *Reader) collectIdentifiers() (identifiers []masterdata.Identifier, positions []piece) {
	add := func(k masterdata.Kind, p piece) {
		if p.Row != nil {
			labelled := k == masterdata.ByNumber && hasKeyword(p.Row.Text, "registers", "company numbers", "tax numbers")
			identifiers = append(identifiers, masterdata.Identifier{Kind: k, Value: p.Text, Buyer: r.IsInBuyerAddress(p.Row, p.At), Captioned: labelled})
			positions = append(positions, pieceAt(p.Row, p.At))
		}
	}
	for _, c := range r.page.Candidates {
		if k := markKinds[c.Type]; k != "" {
			add(k, piece{r.page.Layout.Rows[c.Row], c.At, c.Value})
		}
	}
	for _, c := range r.cells() {
		if !r.isOuterPage(c.Row.Page, 2) {
			continue
		}
		for _, m := range linked.FindAllStringSubmatch(c.Text, -1) {
			if m[0][0] != '@' { // e-mail addresses are already among the candidates
				add(masterdata.ByDomain, c.narrowTo(m[1]))
			}
		}
		for _, n := range c.companyNumbers() {
			add(masterdata.ByNumber, n)
		}
		if len(c.Text) <= longestName && value.HasLetters(c.Text, 3) {
			add(masterdata.ByName, c.name())
			add(masterdata.ByName, c.extractCompanyName())
		}
	}
	for _, p := range r.parties().list {
		add(masterdata.ByPostcode, p.component(doc.PartPostcode))
		add(masterdata.ByName, p.name)
	}
	return identifiers, positions
}

// companyNumbers returns the possible company numbers in a cell. Their digits may be grouped: 999 900 012.
func (p piece) companyNumbers() []piece {
	var out []piece
	for from := p.At.From; from < p.At.To; from++ {
		to := from
		for _, t := range p.Row.Tokens[from:p.At.To] {
			if !value.HasDigit(t.Text) || value.HasLetters(t.Text, 4) || strings.HasSuffix(t.Text, ":") {
				break
			}
			to++
		}
		n := pieceAt(p.Row, layout.Span{From: from, To: to})
		if digits, _ := value.Counts(n.Text); digits >= masterdata.LeastDigits {
			out = append(out, n)
		}
		from = to
	}
	return out
}

// issuingOwnCompany returns the organisation's own company that issued the document, such as a sales invoice, or nil.
func (r *Reader) issuingOwnCompany() *masterdata.Company { return r.parties().ownIssuer }

// ownCompanyInFooter returns the organisation's own company whose details fill the footer, or nil. All VAT and account
// numbers in the footer must belong to the organisation, and the document must show one of its telephone numbers or domains.
func (r *Reader) ownCompanyInFooter() *masterdata.Company {
	var issuer *masterdata.Company
	hasOwnContact := false
	for _, c := range r.page.Candidates {
		kind := markKinds[c.Type]
		own := r.page.Site.CompanyByIdentifier(masterdata.Identifier{Kind: kind, Value: c.Value})
		switch kind {
		case masterdata.ByPhone, masterdata.ByDomain:
			hasOwnContact = hasOwnContact || own != nil
		case masterdata.ByVAT, masterdata.ByAccount:
			if c.Box[1] < r.yAtPercent(c.Page, footerFrom) {
				continue
			}
			if own == nil {
				return nil
			}
			issuer = own
		}
	}
	if !hasOwnContact {
		return nil
	}
	return issuer
}

// assignOwnCompanyRoles marks the addresses of the organisation's own companies in ps as seller or buyer. If one
// of those companies issued the document, its address becomes the seller. Otherwise their addresses become buyers.
// That step is skipped if a label names another buyer, or if every address belongs to the organisation.
func (r *Reader) assignOwnCompanyRoles(ps *parties) {
	if len(r.page.Site.Companies()) == 0 {
		return
	}
	ownCompany := func(p *party) *masterdata.Company { return r.page.Site.CompanyByName(p.component(doc.PartName).Text) }
	ps.ownIssuer = r.findOwnIssuer(ps)
	issuer, role, target, other := ps.ownIssuer, doc.PartySeller, &ps.seller, &ps.buyer
	if issuer == nil {
		if !slices.ContainsFunc(ps.list, func(p *party) bool { return ownCompany(p) == nil }) || ps.buyer != nil && ownCompany(ps.buyer) == nil {
			return
		}
		role, target, other = doc.PartyBuyer, other, target
	}
	isTarget := func(p *party) bool { return ownCompany(p) != nil && (issuer == nil || ownCompany(p) == issuer) }
	for _, p := range ps.list {
		if !isTarget(p) {
			continue
		}
		if p.role = role; !isTarget(*target) {
			*target = p
		}
		if *other == p {
			*other = nil
		}
	}
}

// namesOwnCompany reports whether text contains the name of one of the organisation's own companies, possibly
// after a label: "Herrn/Frau/Firma Brise Kontor GmbH".
func (r *Reader) namesOwnCompany(text string) bool {
	return r.page.Site.CompanyByName(text) != nil ||
		slices.ContainsFunc(r.page.Site.Companies(), func(c masterdata.Company) bool {
			return containsNormalised(text, c.Name) && len(coreName(c.Name)) >= leastName
		})
}

// dropOwnCompanies removes the organisation's own names and numbers from the candidates for the seller fields.
// ranked holds each field's candidates, by field index, and is modified in place. Nothing is removed if the
// organisation itself issued the document.
func (r *Reader) dropOwnCompanies(ranked [][]page.Scored) {
	if len(r.page.Site.Companies()) == 0 || r.issuingOwnCompany() != nil {
		return
	}
	for i, spec := range r.page.Fields {
		switch {
		case spec.Role() == doc.RoleSellerVAT || spec.Name == taxNumberField:
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool {
				return OwnCompanyAsSeller(r.page.Site, spec, c.Value) != nil
			})
		case spec.Type == doc.Name && !spec.Repeated && (spec.Role() == doc.RoleSellerName || spec.Role() == doc.RoleLetterhead):
			ranked[i] = slices.DeleteFunc(slices.Clone(ranked[i]), func(c page.Scored) bool { return r.namesOwnCompany(c.Value) })
		}
	}
}

// onlyInBuyerAddress reports whether rw crosses the buyer's address and has name in no cell outside that address.
func (r *Reader) onlyInBuyerAddress(rw *layout.Row, name string) bool {
	b := r.parties().buyer
	return b != nil && rw.Page == b.page && inRow(rw.Box, b.box) &&
		!slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			return !inColumn(rw.BoxOf(c), b.box) && containsNormalised(rw.TextOf(c), name)
		})
}

// namesOtherCompany reports whether the document mentions a company other than name and the buyer. Only a bank
// account holder or a name with a legal form counts. If there is such a company, name may be only a brand and not
// the sender of the invoice.
func (r *Reader) namesOtherCompany(name string) bool {
	if r.namesOtherAccountHolder(name) {
		return true
	}
	b := r.parties().buyer
	return slices.ContainsFunc(r.cells(), func(c piece) bool {
		other := c.extractCompanyName().Text
		return len(c.Text) <= longestName && len(coreName(other)) >= leastName && !eitherContainsOther(other, name) && !hasKeyword(other, "banks") && !c.isSoftwareCredit() &&
			!r.onlyInBuyerAddress(c.Row, coreName(other)) && r.page.Site.CompanyByName(other) == nil &&
			!(b != nil && b.role == doc.PartyBuyer && masterdata.RelatedNames(b.name.Text, other))
	})
}
