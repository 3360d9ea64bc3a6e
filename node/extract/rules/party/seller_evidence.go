package party

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file defines the evidence for and against a name being the seller's, and collects the evidence of one mention.

// signSet is a set of kinds of evidence.
type signSet uint64

func (s signSet) has(any signSet) bool { return s&any != 0 }

// The kinds of evidence. sellerEvidence describes them.
const (
	sellerLabel signSet = 1 << iota
	sellerBlock
	signature
	namedAsSeller
	principal
	accountHolderName
	returnAddress
	registerEntry
	soleParty
	soleAddress
	ownDomain
	similarDomain
	taxNumber
	repeated
	legalForm
	headsAddress
	headsContacts
	selfReference
	letterhead
	largestType
	inFooter
	tradeName
	ownsDivision

	buyerBlock
	addressee
	thirdParty
	platform
	relatedCompany
	bankName
	otherLabel
	slogan
	addressPart
	inSentence
	fragment
	openEnded
	shortForm
	otherName
	padded
	misread
	brand
)

// sellerEvidence is the table by which names are ranked and accepted. Each kind counts once for a name. weight
// ranks the name. proof counts towards accepting it, and is negative if the kind rules out acceptance.
var sellerEvidence = []struct {
	sign   signSet
	weight float64
	proof  int
}{
	{sellerLabel, 6, 3},         // directly under a label such as "Supplier"
	{sellerBlock, 3, 2},         // heads the address that is nearest to such a label
	{signature, 4, 3},           // "For Ash Ltd" above a signature
	{namedAsSeller, 4, 2},       // "supplied by Ash Ltd"
	{principal, 0, 0},           // "sold by Ash Ltd", on an invoice that another company may have written
	{accountHolderName, 2.5, 2}, // the account holder or the payee of cheques, who may also be a factor
	{returnAddress, 3, 2},       // in the small line above the recipient's address
	{registerEntry, 2.5, 2},     // beside the details of a company register
	{soleParty, 3, 3},           // the only party besides the buyer
	{soleAddress, 1.5, 0},       // heads the only address besides the stated buyer's, in the footer
	{ownDomain, 3, 3},           // a web or e-mail domain spells the name
	{similarDomain, 1.5, 2},     // a domain spells the name's first words or initials
	{repeated, 1, 2},            // printed in two parts of a page
	{taxNumber, 1, 1},           // beside a VAT ID that is not the organisation's
	{headsAddress, 1.5, 1},
	{legalForm, 2, 0},
	{headsContacts, 1, 0}, // above a telephone number or a web or e-mail address
	{selfReference, 1.5, 0},
	{letterhead, 1, 0},  // no other name is above it on the first page
	{largestType, 2, 0}, // the largest name at the top of the first page
	{inFooter, 0.5, 0},
	{tradeName, 0, 0},    // "trading as Ash Motors"
	{ownsDivision, 0, 0}, // "a division of Ash Ltd"

	{buyerBlock, -5, -1},     // under a label such as "Bill to" or "Ship to"
	{addressee, -2.5, -1},    // in the address that is the buyer's by its position
	{thirdParty, -5, -1},     // a marketplace, a carrier, a factor or the maker of the invoicing software
	{platform, -7, -1},       // the page names another company as the principal
	{relatedCompany, -6, -1}, // only as a general partner or a parent company
	{bankName, -4, 0},        // a bank is the seller only with much other evidence
	{otherLabel, -2, 0},      // only after the label of something else
	{slogan, -2.5, -1},       // worded like a sentence, or in smaller type below a logo
	{addressPart, -3, -1},    // only below a street, or after "c/o"
	{inSentence, -1, 0},      // only in running text or in the table of items
	{fragment, -1, -1},       // only as a part of a longer line or as one of its two lines
	{openEnded, 0, -1},       // each mention adjoins a line that may be the rest of the name
	{shortForm, -3, -1},      // the page also prints the name in full
	{otherName, -5, -1},      // a trade name, or the owner of a division, whose evidence counts for the main name
	{padded, -5, -1},         // another name with the text of a logo or other words joined to it
	{misread, -5, -1},        // the page has nearly the same name in clearer print
	{brand, -2, -1},          // has no legal form, and the page identifies a company that has one
}

// weight returns the sum of the weights of the evidence in s.
func (s signSet) weight() (sum float64) {
	for _, e := range sellerEvidence {
		if s.has(e.sign) {
			sum += e.weight
		}
	}
	return sum
}

// proof returns how much independent evidence s holds for accepting a name, or 0 if s rules that out.
func (s signSet) proof() (sum int) {
	if s.isRuledOut() {
		return 0
	}
	for _, e := range sellerEvidence {
		if s.has(e.sign) {
			sum += e.proof
		}
	}
	return sum
}

// isRuledOut reports whether s has evidence that prevents accepting a name.
func (s signSet) isRuledOut() bool {
	for _, e := range sellerEvidence {
		if s.has(e.sign) && e.proof < 0 {
			return true
		}
	}
	return false
}

// blockLines is the number of lines above and below a name that are examined.
const blockLines = 7

// collectSigns returns the evidence that the surroundings of the mention m give.
func (r *Reader) collectSigns(m mention) signSet {
	s, legal := m.signs, isLegalName(m.Text)
	set := func(sign signSet, holds bool) {
		if holds {
			s |= sign
		}
	}
	above := r.linesOfBlock(m.piece, up)
	if label := m.labelBefore(); value.HasLetters(label, leastLeading) && !locale.Is("payees", label) && !s.has(accountHolderName|sellerLabel) {
		set(namedAsSeller, r.roleOf(label) == doc.PartySeller && (legal || !locale.Is("sellers", label)))
	}
	if legal && len(above) > 0 && strings.HasSuffix(above[0].Text, ":") && m.At.From == m.cell().At.From { // however it is aligned
		set(accountHolderName, hasKeyword(above[0].Text, "cheque payees") && !hasKeyword(above[0].Text, "banks"))
	}
	introduced := s.has(sellerLabel | sellerBlock | signature | namedAsSeller | accountHolderName | selfReference)
	if !introduced && !s.has(returnAddress) && r.isInBuyerBlock(m.piece, above) {
		return buyerBlock | openEnded | s&fragment
	}
	s |= r.signsOfDetails(m)
	y := m.box()
	set(inFooter, y[1] > r.yAtPercent(m.Row.Page, footerFrom))
	set(registerEntry, legal && r.inImprint(m.Row) && !s.has(inSentence))
	set(signature, legal && r.isAboveSignature(m.piece) && !s.has(headsAddress) && y[1] > r.yAtPercent(m.Row.Page, headTo))
	set(selfReference, legal && len(above) > 0 && hasKeyword(above[0].Text, "closings"))
	set(thirdParty, m.isSoftwareCredit() || hasKeyword(m.Text, "factors") && !s.has(sellerLabel))
	if b := r.parties().buyer; b != nil && b.page == m.Row.Page && !introduced && !s.has(returnAddress) {
		set(addressee, y.Overlaps(b.box) && (r.parties().seller != nil || !s.has(headsContacts)))
	}
	set(relatedCompany, !s.has(sellerLabel) && m.followsRelation(above))
	set(openEnded, r.mayContinue(m))
	if introduced {
		return s
	}
	set(otherLabel, m.followsOtherLabel(above))
	if next := m.At.To; !legal && next < len(m.Row.Tokens) && strings.HasPrefix(m.Row.Tokens[next].Text, ":") {
		return otherLabel | inSentence | openEnded // m is a label itself
	}
	set(inSentence, r.page.AmountsOn(m.Row) > 0 && !s.has(headsAddress|registerEntry))
	set(addressPart, !isCompany(m.Text) && (r.isStreetOrTown(m.piece) || legal && beginsWithPlace(m.cell().Text))) // "Aurora CO" seems to have a legal form
	if !legal {
		set(inSentence, len(m.Row.Cells) >= tableCells && !s.has(inFooter))
		set(otherLabel, r.labelsNumber(m.piece) && !s.has(headsAddress))
		set(addressPart, beginsWithKeyword(m.Text, "streets before") || endsInStreet(m.Text) ||
			m.At.From == m.cell().At.From+1 && houseNumber.MatchString(m.Row.Tokens[m.At.From-1].Text))
	}
	if !legal && len(above) > 0 {
		set(addressPart, slices.ContainsFunc(above[:min(2, len(above))], func(l piece) bool { return isStreet(l.Text) || looksLikeStreet(l.Text) }))
		set(slogan, r.isBelowLogo(m.piece, above[0]))
	}
	return s
}

// linesOfBlock returns the lines above or below p, nearest first, up to the next paragraph or address label. An
// address label above p is included. The lines are cached, and must not be modified.
func (r *Reader) linesOfBlock(p piece, direction int) []piece {
	return r.blocks.Get(lineKey{p, direction}, func(lineKey) []piece { return slices.Clip(r.findLinesOfBlock(p, direction)) })
}

// lineKey is a line with a direction: up, down, or 0 for along its row.
type lineKey struct {
	line      piece
	direction int
}

func (r *Reader) findLinesOfBlock(p piece, direction int) []piece {
	lines, previous := r.followColumn(p.cell(), direction, blockLines), p
	if len(lines) == 0 && p.At.From > p.cell().At.From {
		lines = r.followColumn(p, direction, blockLines)
	}
	if centred := r.followSingleCells(p, direction); len(centred) > len(lines) {
		lines = centred
	}
	for k, l := range lines {
		upper, lower := previous, l
		if direction == up {
			upper, lower = l, previous
		}
		label, _, _ := strings.Cut(l.cell().Text, ":")
		isLabel := r.labelRoles.Get(label, roleInLabel) != doc.PartyNone
		switch gap := lower.box()[1] - upper.box()[3]; {
		case isLabel && direction == up:
			return lines[:k+1]
		case isLabel || gap > 2*max(upper.textHeight(), lower.textHeight(), r.page.Layout.Heights[p.Row.Page]):
			return lines[:k]
		}
		previous = l
	}
	return lines
}

// followSingleCells returns the rows above or below p that have one cell and overlap p horizontally, nearest first.
// The lines of a centred letterhead are rarely aligned exactly.
func (r *Reader) followSingleCells(p piece, direction int) (out []piece) {
	rows := r.page.Layout.Rows
	for i := p.Row.Index + direction; i >= 0 && i < len(rows) && len(out) < blockLines; i += direction {
		if rows[i].Page != p.Row.Page || len(rows[i].Cells) > 1 || !inColumn(rows[i].Box, p.box()) {
			break
		}
		out = append(out, wholeRow(rows[i]).afterLabel())
	}
	return out
}

// isInBuyerBlock reports whether p belongs to an address that a label gives to the buyer or a consignee. above holds
// the lines of the block above p.
func (r *Reader) isInBuyerBlock(p piece, above []piece) bool {
	if r.parties().stated.isBuyer(p.Text) || slices.ContainsFunc(r.parties().list, func(a *party) bool {
		return a.page == p.Row.Page && (a.role == doc.PartyBuyer || a.addressed) && a.box.Overlaps(p.box())
	}) {
		return true
	}
	role := cmp.Or(r.roleOf(p.labelBefore()), r.roleOnDocument(p.label(), roleOfLabel(p.label())))
	if role == doc.PartyNone && len(above) > 0 {
		if slices.ContainsFunc(above[1:], func(l piece) bool { return beginsWithPlace(l.Text) }) && isLegalName(p.Text) {
			return false // the labelled address has ended
		}
		label, _, _ := strings.Cut(above[len(above)-1].cell().Text, ":")
		if role = r.roleOf(label); hasKeyword(label, "banks") {
			return false // the account holder may follow
		}
	}
	return role == doc.PartyBuyer || role == doc.PartyOther && !r.isIssuedByBuyer() // goods are delivered to the issuer of an order
}

// signsOfDetails returns the evidence in the company details that follow m, in its cell and on the lines below. The
// details end at the next company.
func (r *Reader) signsOfDetails(m mention) (s signSet) {
	lines := r.linesOfBlock(m.last, down)
	if rest := m.last.cell(); m.last.At.To < rest.At.To {
		rest.At.From = m.last.At.To
		lines = slices.Insert(lines, 0, pieceAt(rest.Row, rest.At))
	}
	if next := m.last.At.To; len(lines) < 2 && next < len(m.last.Row.Tokens) && next == m.last.cell().At.To && !r.isAboveAmounts(m.Row) {
		lines = append(lines, pieceAt(m.last.Row, m.last.Row.CellOf(next))) // a footer with wide spaces
	}
	const maxLinesToAddress = 3
	for k, l := range lines {
		d := r.details.Get(lineKey{l, cmp.Compare(l.Row.Index, m.last.Row.Index)}, r.readDetails)
		if d.endsBlock || l.Row != m.last.Row && r.containsWords(l.Text, m.Text) { // or m is a logo above the name
			break
		}
		if k >= maxLinesToAddress {
			d.signs &^= headsAddress
		}
		s |= d.signs
	}
	if !s.has(headsAddress) && !isLegalName(m.Text) {
		return s & headsContacts
	}
	return s
}

// labelBefore returns the words before p on its row if they end in a colon, and otherwise "".
func (p piece) labelBefore() string {
	last := p.At.From - 1
	if last < 0 || !strings.HasSuffix(p.Row.Tokens[last].Text, ":") {
		return ""
	}
	if p.Row.Tokens[last].Text == ":" && last > 0 {
		last--
	}
	label := strings.TrimRight(p.Row.TextOf(layout.Span{From: p.Row.CellOf(last).From, To: last + 1}), ": ")
	return label[strings.LastIndexByte(label, ':')+1:]
}

// followsOtherLabel reports whether the name m is the value of a label that does not announce the seller. above
// holds the lines of the block above m.
func (m mention) followsOtherLabel(above []piece) bool {
	label := m.labelBefore()
	if label == "" && len(above) > 0 && (strings.HasSuffix(above[0].Text, ":") || locale.Is("company officers", above[0].Text)) {
		label = above[0].Text
	}
	return label != "" && roleInLabel(label) != doc.PartySeller && !hasKeyword(label, "registers", "issuers") &&
		(!isNameLabel(value.Squash(label)) || hasKeyword(label, "banks", "buyers", "contact persons"))
}

// isBelowLogo reports whether p is a second line in smaller type below the name upper, and does not repeat that name.
func (r *Reader) isBelowLogo(p, upper piece) bool {
	first, _, _ := strings.Cut(p.Text, " ")
	return r.isLargerThan(upper, p) && value.HasLetters(upper.Text, leastName) && r.looksLikeName(upper) &&
		!isWordedLikeSlogan(upper.Text) && !eitherContainsOther(upper.Text, p.Text) && !eitherContainsOther(upper.Text, first) &&
		strings.Contains(p.Text, " ")
}

// isWordedLikeSlogan reports whether name reads like a sentence or a list rather than a name.
func isWordedLikeSlogan(name string) bool {
	words := strings.Fields(withoutLegalForm(name))
	lower := countLowerCaseWords(words)
	if isLegalName(name) {
		return lower > 2 && lower < len(words)-1
	}
	return lower > 1 && lower < len(words) || hasKeyword(name, "slogan words") || strings.HasSuffix(name, "!") || strings.Count(name, ",") > 1
}

// labelsNumber reports whether p is short, in ordinary type, and followed on its row by a number, as a label is.
func (r *Reader) labelsNumber(p piece) bool {
	return p.At.To < len(p.Row.Tokens) && p.At.To-p.At.From <= maxLabelWords && !r.isLarge(p.textHeight()) &&
		value.LeadingDigits(p.Row.Tokens[p.At.To].Text) > 0 && !endsInComma(p.Row.TextOf(p.At))
}

// maxLabelWords is the maximum number of words in a label that is not in the vocabulary.
const maxLabelWords = 2

// isStreetOrTown reports whether p is the street or the town of one of the document's addresses.
func (r *Reader) isStreetOrTown(p piece) bool {
	return slices.ContainsFunc(r.parties().list, func(a *party) bool {
		return a.city.Row == p.Row && (a.oneLine || a.headed) && containsNormalised(a.street.Text+a.town, p.Text) ||
			equalNormalised(a.town, p.Text) || a.city.Row == p.Row && a.city.At == p.At && a.hasPlace() && !a.oneLine
	})
}

// isAboveAmounts reports whether an amount with decimals is printed on rw or further down its page.
func (r *Reader) isAboveAmounts(rw *layout.Row) bool {
	_, last := r.page.RowsOfPage(rw.Page)
	return slices.ContainsFunc(r.page.Layout.Rows[rw.Index:last+1], func(o *layout.Row) bool { return r.page.AmountsOn(o) > 0 })
}

// mayContinue reports whether the name m may be incomplete: an ampersand follows it, or a line of the same type
// adjoins it, above a name with a legal form or below a name without one.
func (r *Reader) mayContinue(m mention) bool {
	if next := m.last.At.To; next < len(m.last.Row.Tokens) && m.last.Row.Tokens[next].Text == "&" {
		return true
	}
	if above := r.linesOfBlock(m.piece, up); len(above) > 0 && r.breaksOffBefore(above[0], m.piece) {
		return true
	}
	line, direction := m.last, down
	if isLegalName(m.Text) {
		line, direction = m.piece, up
	}
	lines := r.linesOfBlock(line, direction)
	if len(lines) == 0 || line.At != line.cell().afterLabel().At || direction == up && (isLegalName(lines[0].Text) || line.At != line.cell().At) {
		return false
	}
	other, gap := lines[0], lines[0].gapTo(line)
	if direction == up {
		gap = line.gapTo(other)
	}
	if direction == down && strings.Contains(m.Text, " ") && r.standsOutFrom(line, other) {
		return false
	}
	return gap < paragraphGap-1 && r.isSameType(line, other) && r.looksLikeName(other) && !value.HasDigit(other.Text) && !other.isSecondaryLine() &&
		classifyLine(other.Text) != addressLine && !eitherContainsOther(other.Text, m.Text) && !r.isStreetOrTown(other) &&
		!(direction == down && hasKeyword(other.Text, "slogan words")) &&
		!slices.ContainsFunc(r.parties().list, func(p *party) bool { return strings.Contains(p.street.Text, other.Text) })
}
