package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file finds the seller by elimination: the document states its buyer, and names only one other party.

// ownDetails is the evidence that a name is printed with the details of an issuer rather than of an addressee.
const ownDetails = headsContacts | registerEntry | ownDomain | similarDomain

// markSoleParty gives the sign soleParty to the name that is the only party besides the stated buyer, if there is one.
func (r *Reader) markSoleParty() {
	buyer := r.statedBuyer()
	if buyer == nil {
		return
	}
	others := slices.DeleteFunc(slices.Clone(r.names), func(c *contender) bool {
		return c.signs.has(shortForm|padded|misread|buyerBlock|addressPart|fragment) || site.SameName(c.name.Text, buyer.name.Text)
	})
	for _, c := range others {
		k := slices.IndexFunc(c.mentions, func(m mention) bool { return r.standsAsIssuer(c, m, buyer) })
		if k >= 0 && !slices.ContainsFunc(others, func(o *contender) bool { return o != c && r.isOtherParty(o, c, c.mentions[k], buyer) }) {
			c.signs |= soleParty
			return
		}
	}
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
	if c.signs.isRuledOut() || c.signs.has(bankName) || m.signs.has(everywhere|addressee) || m.Row.Page > 0 || !r.isAboveItems(m.piece) {
		return false
	}
	if slices.ContainsFunc(r.parties().list, func(p *party) bool {
		return p.hasPlace() && p.name.Row == m.Row && p.name.At.Overlaps(m.At) && p.sameAddress(buyer)
	}) {
		return false // the employer of the buyer
	}
	above := r.linesOfBlock(m.piece, up)
	label := m.labelBefore()
	if label == "" && len(above) > 0 {
		label = above[0].cell().Text
	}
	isLabelled := r.roleOf(label) == doc.PartySeller
	switch {
	case locale.Is("payees", label), isLabelled && strings.Contains(m.cell().Text, "@"): // a factor, or the sender of an e-mail
		return false
	case !c.signs.has(legalForm):
		isPlaced := isLabelled || c.signs.has(letterhead) && m.box()[1] < buyer.box[3]
		return isPlaced && m.isWholePlainName() && (r.headsOwnAddress(c, m) || isLabelled && c.signs.has(letterhead) && r.isPartyLabel(label))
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
// address. Only a name that the page spells twice may have a slogan between itself and the street.
func (r *Reader) headsOwnAddress(c *contender, m mention) bool {
	if !m.signs.has(headsAddress) {
		return false
	}
	if c.signs.has(ownDomain) || c.signs.has(similarDomain) && c.signs.has(largestType) {
		return true
	}
	below, words := r.linesOfBlock(m.last, down), strings.Fields(m.Text)
	isBuilding := Street.MatchString(m.Text) || locale.Is("named buildings", words[0]) || locale.Is("named buildings", words[len(words)-1])
	return !isBuilding && beginsWithProperNoun(m.Text) && !strings.ContainsAny(m.Text, ",(") &&
		(c.signs.has(repeated) || len(below) > 0 && isAddressLine(below[0]))
}

// isPartyLabel reports whether the seller label s cannot announce a sales assistant or, as "From" may, the start of a journey.
func (r *Reader) isPartyLabel(s string) bool {
	buyers := slices.DeleteFunc(slices.Clone(r.parties().marks), func(m page.LabelMatch) bool { return roles[m.Field] != doc.PartyBuyer })
	return !locale.Is("sales staff", s) && (value.HasLetters(s, leastLeading) || len(buyers) == 1)
}

// isOtherParty reports whether the name o may be the seller's instead of c, whose mention m stands as the issuer.
func (r *Reader) isOtherParty(o, c *contender, m mention, buyer *party) bool {
	isBank := !slices.ContainsFunc(o.mentions, func(x mention) bool { return !hasKeyword(x.labelBefore(), "banks") })
	switch {
	case isBank || o.signs.has(bankName|thirdParty):
		return o.signs.has(letterhead)
	case o.signs.has(legalForm | identifying | accountHolderName | ownDomain | selfReference):
		return true
	case o.signs.has(slogan | otherLabel | inSentence):
		return false
	case slices.ContainsFunc(r.linesOfBlock(m.last, down), func(l piece) bool { return l.Row == o.name.Row && l.At.Overlaps(o.name.At) }):
		return false // a trade, a department or a building within the address of c
	}
	isLogo := o.signs.has(largestType) && o.name.box()[1] < buyer.box[3] || o.signs.has(letterhead) && o.signs.has(headsContacts)
	adjoins := m.box()[1]-o.name.last.box()[3] < 2*o.name.textHeight() // an envelope window is further down
	isOwnLogo := c.signs.has(legalForm) && (c.signs.has(ownDetails|sellerBlock) || adjoins && m.signs.has(headsAddress) && buyer.isComplete())
	return o.signs.has(headsAddress) || isLogo && !isOwnLogo
}

// isComplete reports whether the buyer p has an address or a legal form, so that no other company can be its employer.
func (p *party) isComplete() bool { return p.hasPlace() || isLegalName(p.name.Text) }

// isAboveItems reports whether p is on the first page, above an amount and not below a row of several amounts.
func (r *Reader) isAboveItems(p piece) bool {
	return p.Row.Page == 0 && r.isAboveAmounts(p.Row) &&
		!slices.ContainsFunc(r.page.Layout.Rows[:p.Row.Index], func(rw *layout.Row) bool { return r.page.AmountsOn(rw) > 1 })
}
