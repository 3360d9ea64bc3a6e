package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file relates different names to each other: the names of one party, a company and its general partner, and a
// marketplace and its seller.

var (
	// annotation matches the start of a line that relates the name above it to another name.
	annotation = locale.NewPattern(`(?i)^\W*(?:{trade names}|{divisions}|{parent companies}|{care of})`)
	// secondName matches the words with which a second name follows on the same line.
	secondName = locale.NewPattern(`(?i)[\s,(–-]+(?:{trade names}|{divisions}|{parent companies}|{care of})`)
	// partnership matches the legal form of a limited partnership whose general partner is a company.
	partnership = locale.NewPattern(`(?i)(?:&|\+|\bund)\s?co\b.*\b(?:KG|KGaA|OHG)\b`)
)

// withoutOtherName returns the name s without a trade name, an owner or a host that follows it.
func withoutOtherName(s string) string {
	if at := secondName.FindStringIndex(s); at != nil && value.HasLetters(s[:at[0]], 2) {
		return s[:at[0]]
	}
	return s
}

// followsRelation reports whether words such as "general partner" introduce m. above holds the lines above m.
func (m mention) followsRelation(above []piece) bool {
	before := m.labelBefore()
	switch cell := m.cell(); {
	case m.At.From > cell.At.From:
		words := strings.Fields(m.Row.TextOf(layout.Span{From: cell.At.From, To: m.At.From}))
		before = strings.Join(words[max(0, len(words)-maxRelationWords):], " ")
	case before == "" && len(above) > 0:
		before = above[0].cell().Text
	}
	return hasKeyword(before, "partners", "parent companies") && !hasLegalForm(before)
}

// maxRelationWords is the maximum number of words in a phrase such as "persönlich haftende Gesellschafterin ist die".
const maxRelationWords = 5

// party returns the main name of the party that c names.
func (c *contender) party() *contender {
	for c.main != nil {
		c = c.main
	}
	return c
}

// addPart records that part is a short form or another name of c. It creates no cycle of main names.
func (c *contender) addPart(part *contender) {
	if c.parts = append(c.parts, part); part.main == nil && c.party() != part {
		part.main = c
	}
}

// absorb makes other a second name of the party c, and adds its evidence to that of c.
func (c *contender) absorb(other *contender) {
	if c = c.party(); c == other || other.main != nil {
		return
	}
	c.signs |= other.signs & (identifying | branding | accountHolderName | headsAddress | headsContacts | similarDomain | taxNumber)
	if other.signs.has(ownDomain) && !c.signs.has(ownDomain) {
		c.signs |= similarDomain
	}
	other.signs |= otherName
	c.addPart(other)
}

// notSeller is the evidence that a name belongs to another party than the seller.
const notSeller = buyerBlock | addressee | thirdParty | bankName | relatedCompany

// joinNamesOfOneParty joins trade names with their legal names, and divisions with their companies. The main name is the
// legal name, except that a division keeps its own.
func (r *Reader) joinNamesOfOneParty() {
	for _, c := range r.names {
		for _, m := range c.mentions {
			if !m.signs.has(tradeName | ownsDivision) {
				continue
			}
			switch first := r.nameBefore(m); {
			case first == nil || first.signs.has(notSeller):
			case m.signs.has(tradeName) && !first.signs.has(legalForm) && c.signs.weight() > first.signs.weight():
				c.absorb(first)
			default:
				first.absorb(c)
			}
		}
	}
	for _, legal := range r.names {
		for _, trade := range r.names {
			if legal.tradesAs(trade) && r.statedBuyer() != nil {
				legal.absorb(trade)
			}
		}
	}
}

// nameBefore returns the longest name that ends directly before the mention m, on its line or on the line above, or nil.
func (r *Reader) nameBefore(m mention) (before *contender) {
	line := m.cell()
	if annotation.MatchString(line.Text) {
		above := r.linesOfBlock(line, up)
		if len(above) == 0 {
			return nil
		}
		line = above[0]
	}
	precedes := func(o mention) bool {
		return o.last.Row == line.Row && o.last.At.Overlaps(line.At) && (line.Row != m.Row || o.last.At.To <= m.At.From)
	}
	for _, c := range r.names {
		if slices.ContainsFunc(c.mentions, precedes) && !c.signs.has(padded) && (before == nil || len(c.core) > len(before.core)) {
			before = c
		}
	}
	return before
}

// tradesAs reports whether the company c, in the letterhead or the imprint, is paid or reached under the name trade,
// which begins with the same word.
func (c *contender) tradesAs(trade *contender) bool {
	if !c.signs.has(legalForm) || !c.signs.has(letterhead|identifying) || trade.signs.has(legalForm|shortForm|sellerLabel|principal) ||
		!trade.signs.has(ownDomain|accountHolderName) || (c.signs | trade.signs).has(notSeller|padded) {
		return false
	}
	own, _, _ := strings.Cut(c.name.Text, " ")
	first, _, _ := strings.Cut(trade.name.Text, " ")
	return equalNormalised(own, first) && value.HasLetters(own, leastName) && !hasOnlyGenericWords(own)
}

// markGeneralPartners marks the management companies on the invoice of a limited partnership.
func (r *Reader) markGeneralPartners() {
	if !slices.ContainsFunc(r.names, func(c *contender) bool { return !c.signs.has(notSeller) && partnership.MatchString(c.name.Text) }) {
		return
	}
	for _, c := range r.names {
		isPartner := c.signs.has(legalForm) && hasKeyword(c.name.Text, "partner names") && !partnership.MatchString(c.name.Text)
		if isPartner && !c.signs.has(sellerLabel|letterhead|returnAddress) {
			c.signs |= relatedCompany
		}
	}
}

// markPlatforms marks all other names if the page says that a business sold the goods. "Sold by" before a bare name may
// also announce a sales assistant.
func (r *Reader) markPlatforms() {
	isSeller := func(c *contender) bool {
		return c.signs.has(principal) && c.signs.has(legalForm|headsAddress|taxNumber) && !c.signs.has(notSeller)
	}
	for _, c := range r.names {
		if !c.party().signs.has(principal|sellerLabel) && slices.ContainsFunc(r.names, isSeller) {
			c.signs |= platform
		}
	}
}
