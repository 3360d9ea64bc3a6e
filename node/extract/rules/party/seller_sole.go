package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file finds the seller by elimination: a name stands where an issuer's does, the buyer is in another block, and
// no other party competes.

// ownDetails is the evidence that a name is printed with the details of an issuer rather than of an addressee.
const ownDetails = headsContacts | registerEntry | ownDomain | similarDomain

// markSoleParty gives the sign soleParty to the name that is the only party besides the buyer, if there is one.
func (r *Reader) markSoleParty() {
	buyer := r.statedBuyer()
	others := slices.DeleteFunc(slices.Clone(r.names), func(c *contender) bool {
		return c.signs.has(shortForm|otherName|padded|misread|buyerBlock|addressPart|fragment|relatedCompany) ||
			buyer != nil && masterdata.SameName(c.name.Text, buyer.name.Text) ||
			c.signs.has(addressee) && !c.signs.has(ownDetails|largestType|accountHolderName|inFooter)
	})
	addressed := slices.DeleteFunc(slices.Clone(others), func(c *contender) bool { return !c.signs.has(headsAddress) || c.signs.has(bankName) })
	if buyer != nil && len(addressed) == 1 && addressed[0].signs.has(inFooter) {
		addressed[0].signs |= soleAddress
	}
	for _, c := range others {
		if c.signs.isRuledOut() || c.signs.has(bankName) {
			continue
		}
		mentions := c.mentions
		for _, other := range c.parts {
			if other.signs.has(otherName) && other.signs.has(letterhead) {
				mentions = slices.Concat(mentions, other.mentions)
			}
		}
		k := slices.IndexFunc(mentions, func(m mention) bool {
			return buyer != nil && r.standsAsIssuer(c, m, buyer) || buyer == nil && r.isMarkedLetterhead(c, m) ||
				r.opensUnderSellerLabel(c, m)
		})
		isRival := func(o *contender) bool { return o != c && r.isOtherParty(o, c, mentions[k], buyer) }
		if k >= 0 && !slices.ContainsFunc(others, isRival) || buyer != nil && r.isSolePayee(c, others) {
			c.signs |= soleParty
			return
		}
	}
}

// isMarkedLetterhead reports whether the mention m of c is a letterhead above an address, on a document that does not
// state its buyer. A buyer may also come first, so the block needs two marks of an issuer.
func (r *Reader) isMarkedLetterhead(c *contender, m mention) bool {
	ps := r.parties()
	if ps.ownIssuer != nil || ps.own != nil || !r.isInHead(m.piece) || !c.signs.has(letterhead|largestType) ||
		m.signs.has(everywhere|addressee) || !m.signs.has(headsAddress) || !r.isAboveItems(m.piece) ||
		!c.signs.has(legalForm) && !(m.isWholePlainName() && r.headsOwnAddress(c, m)) {
		return false
	}
	to, marks := ps.buyer, 0
	isAboveAddressee := to != nil && !to.note && to.box[1] > m.last.box()[3] && r.isAboveItems(to.city) && !masterdata.RelatedNames(to.name.Text, m.Text)
	for _, mark := range []bool{
		c.signs.has(headsContacts | ownDomain | similarDomain), c.signs.has(largestType), c.signs.has(registerEntry), c.signs.has(accountHolderName),
		isAboveAddressee || r.isAboveBuyerLabel(m.last),
	} {
		if mark {
			marks++
		}
	}
	return marks >= 2
}

// opensUnderSellerLabel reports whether the mention m of c follows a label such as "From", and no other name is above it.
// "From" may also begin a journey, so c must be a company, head an address or be the payee.
func (r *Reader) opensUnderSellerLabel(c *contender, m mention) bool {
	label := r.labelOf(m)
	isBusiness := c.signs.has(legalForm) || m.isWholePlainName() && (r.headsOwnAddress(c, m) || c.signs.has(accountHolderName))
	isOtherRole := locale.Is("payees", label) || locale.Is("sales staff", label) || strings.Contains(m.cell().Text, "@")
	return r.roleOf(label) == doc.PartySeller && !isOtherRole && isBusiness && c.signs.has(letterhead) &&
		!m.signs.has(everywhere&^openEnded) && r.isAboveItems(m.piece) && r.parties().ownIssuer == nil
}

// labelOf returns the label before the mention m or, if there is none, the line above it.
func (r *Reader) labelOf(m mention) string {
	label := m.labelBefore()
	if above := r.linesOfBlock(m.piece, up); label == "" && len(above) > 0 {
		return above[0].cell().Text
	}
	return label
}

// isAboveBuyerLabel reports whether a label such as "Sold to" or "Deliver to" stands between p and the items.
func (r *Reader) isAboveBuyerLabel(p piece) bool {
	return slices.ContainsFunc(r.parties().marks, func(m page.LabelMatch) bool {
		label, _, hasColon := strings.Cut(pieceAt(m.Row, m.At).cell().Text, ":")
		return roles[m.Field] != doc.PartySeller && m.Row.Box[1] > p.box()[3] && isRoleLabel(label) && !hasKeyword(label, "banks") &&
			(hasColon || value.HasLetters(label, leastLeading)) && r.isAboveItems(pieceAt(m.Row, m.At))
	})
}

// isSolePayee reports whether c is the payee, nothing suggests that it is a factor, and none of names may be a seller
// for whom c collects.
func (r *Reader) isSolePayee(c *contender, names []*contender) bool {
	isBusiness := c.signs.has(legalForm|ownDomain) || c.signs.has(letterhead) && c.signs.has(headsAddress)
	if !c.signs.has(accountHolderName) || !isBusiness || hasKeyword(c.name.Text, "financiers") ||
		len(r.sellerDomains()) > 0 && !c.signs.has(ownDomain|similarDomain) {
		return false
	}
	return !slices.ContainsFunc(names, func(o *contender) bool {
		return o != c && !o.signs.has(bankName) && o.signs.has(legalForm|identifying|branding|accountHolderName|headsAddress)
	}) && !slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool { return hasKeyword(rw.Text, "assignments", "factors") })
}

// statedBuyer returns the buyer if a label names it on the first page, or if it is an own company whose address stands
// above the amounts and has no marks of an issuer. Otherwise it returns nil.
func (r *Reader) statedBuyer() *party {
	ps := r.parties()
	isStated := func(p *party) bool {
		if p == nil || p.role != doc.PartyBuyer || p.page > 0 || p.name.Row == nil {
			return false
		}
		return p.labelled || ps.own == nil && r.namesOwnCompany(p.name.Text) && r.isAboveItems(p.name)
	}
	all := slices.Concat([]*party{ps.buyer}, ps.list, ps.nameOnly)
	if k := slices.IndexFunc(all, isStated); k >= 0 && ps.ownIssuer == nil {
		return all[k]
	}
	return nil
}

// standsAsIssuer reports whether the mention m of c is printed where an issuer names itself: under a label such as
// "From", or at the top of the first page, not below the buyer.
func (r *Reader) standsAsIssuer(c *contender, m mention, buyer *party) bool {
	if m.signs.has(everywhere|addressee) || !r.isAboveItems(m.piece) {
		return false
	}
	if slices.ContainsFunc(r.parties().list, func(p *party) bool {
		return p.hasPlace() && p.name.Row == m.Row && p.name.At.Overlaps(m.At) && p.sameAddress(buyer)
	}) {
		return false // the employer of the buyer
	}
	above, label := r.linesOfBlock(m.piece, up), r.labelOf(m)
	isLabelled := r.roleOf(label) == doc.PartySeller
	switch {
	case locale.Is("payees", label), isLabelled && strings.Contains(m.cell().Text, "@"): // a factor, or the sender of an e-mail
		return false
	case !c.signs.has(legalForm):
		isPlaced := isLabelled || c.signs.has(letterhead|largestType) && m.box()[1] < buyer.box[3]
		isName := r.headsOwnAddress(c, m) || c.signs.has(ownDomain) || isLabelled && c.signs.has(letterhead) && r.isPartyLabel(label)
		return isPlaced && m.isWholePlainName() && isName
	case isLabelled:
		return true
	}
	isFirst := m.box()[3] <= buyer.box[1] || buyer.labelled && m.box()[1] < buyer.box[3] && (len(above) == 0 || c.signs.has(letterhead))
	isFirst = isFirst || r.page.NonLatin && buyer.labelled && !inColumn(m.box(), buyer.box) // East Asian letters name the sender lower, opposite
	return isFirst && (c.signs.has(letterhead|ownDetails) || m.signs.has(headsAddress) && buyer.isComplete())
}

// isWholePlainName reports whether m, which has no legal form, fills its line and is not a number or a kind of business.
func (m mention) isWholePlainName() bool {
	return m.At.From == m.cell().afterLabel().At.From && m.last.At.To == m.last.cell().At.To && !value.HasDigit(m.Text) && !hasOnlyGenericWords(m.Text)
}

// headsOwnAddress reports whether the mention m of c is the name of the address below it, rather than a line of that
// address. Unless the page spells the name twice, a line between it and the street must clearly be no name.
func (r *Reader) headsOwnAddress(c *contender, m mention) bool {
	if !m.signs.has(headsAddress) {
		return false
	}
	if c.signs.has(ownDomain) || c.signs.has(similarDomain) && c.signs.has(largestType) {
		return true
	}
	below, words := r.linesOfBlock(m.last, down), strings.Fields(m.Text)
	for len(below) > 0 && !isAddressLine(below[0]) && r.onlyAccompanies(below[0].cell(), m) {
		below = below[1:]
	}
	isBuilding := Street.MatchString(m.Text) || locale.Is("named buildings", words[0]) || locale.Is("named buildings", words[len(words)-1])
	return !isBuilding && beginsWithProperNoun(m.Text) && !strings.ContainsAny(m.Text, ",(") &&
		(c.signs.has(repeated) || len(below) > 0 && isAddressLine(below[0]))
}

// onlyAccompanies reports whether the line l below the name m is no name itself: it relates m to another name, is a
// slogan, or is a description in plainer type. Without a title elsewhere, m may be the title above the real name.
func (r *Reader) onlyAccompanies(l piece, m mention) bool {
	if annotation.MatchString(l.Text) || hasKeyword(l.Text, "slogan words") || isStatusNote(l.Text) {
		return true
	}
	isDescription := beginsWithProperNoun(l.Text) && countLowerCaseWords(strings.Fields(l.Text)) > 0
	return isDescription && strings.Contains(m.Text, " ") && r.standsOutFrom(m.last, l) && !hasKeyword(m.Text, "party label endings") &&
		slices.ContainsFunc(r.cells(), func(c piece) bool { return c.Row.Page == 0 && beginsWithKeyword(c.Text, "invoices") })
}

// isPartyLabel reports whether the seller label s cannot announce a sales assistant or, as "From" may, the start of a journey.
func (r *Reader) isPartyLabel(s string) bool {
	buyers := slices.DeleteFunc(slices.Clone(r.parties().marks), func(m page.LabelMatch) bool { return roles[m.Field] != doc.PartyBuyer })
	return !locale.Is("sales staff", s) && (value.HasLetters(s, leastLeading) || len(buyers) == 1)
}

// isOtherParty reports whether the name o may be the seller's instead of c, whose mention m stands as the issuer. buyer is
// nil if the document does not state its buyer.
func (r *Reader) isOtherParty(o, c *contender, m mention, buyer *party) bool {
	isBank := !slices.ContainsFunc(o.mentions, func(x mention) bool { return !hasKeyword(x.labelBefore(), "banks") })
	isInAddress := slices.ContainsFunc(r.linesOfBlock(m.last, down), func(l piece) bool { return l.Row == o.name.Row && l.At.Overlaps(o.name.At) })
	isOnlyCited := o.signs.has(otherLabel|inSentence) && !o.signs.has(headsAddress|inFooter) && m.signs.has(headsAddress)
	switch {
	case isBank || o.signs.has(bankName|thirdParty):
		return o.signs.has(letterhead)
	case isInAddress && !o.signs.has(legalForm|identifying&^registerEntry|accountHolderName|ownDomain|selfReference):
		return false // a trade, a department or a building
	case o.signs.has(identifying | accountHolderName | ownDomain | selfReference), o.signs.has(legalForm) && !isOnlyCited:
		return true
	case o.signs.has(slogan | otherLabel | inSentence):
		return false
	}
	isLogo := o.signs.has(largestType) && (buyer == nil || o.name.box()[1] < buyer.box[3]) || o.signs.has(letterhead) && o.signs.has(headsContacts)
	adjoins := m.box()[1]-o.name.last.box()[3] < 2*o.name.textHeight() // an envelope window is further down
	isOwnLogo := c.signs.has(legalForm) &&
		(c.signs.has(ownDetails|sellerBlock) || adjoins && m.signs.has(headsAddress) && buyer != nil && buyer.isComplete())
	return o.signs.has(headsAddress) && (r.isInHead(o.name.piece) || r.namesAddress(o)) || isLogo && !isOwnLogo
}

// namesAddress reports whether c is a line of one of the document's addresses, rather than any text above a number.
func (r *Reader) namesAddress(c *contender) bool {
	return slices.ContainsFunc(r.parties().list, func(p *party) bool {
		return slices.ContainsFunc(c.mentions, func(m mention) bool { return m.Row.Page == p.page && m.box().Overlaps(p.box) || m.Row == p.name.Row })
	})
}

// isComplete reports whether the buyer p has an address or a legal form, so that no other company can be its employer.
func (p *party) isComplete() bool { return p.hasPlace() || isLegalName(p.name.Text) }

// isAboveItems reports whether p is on the first page, at its top or above an amount, and not below a row of several amounts.
func (r *Reader) isAboveItems(p piece) bool {
	return p.Row.Page == 0 && (r.isInHead(p) || r.isAboveAmounts(p.Row)) &&
		!slices.ContainsFunc(r.page.Layout.Rows[:p.Row.Index], func(rw *layout.Row) bool { return r.page.AmountsOn(rw) > 1 })
}
