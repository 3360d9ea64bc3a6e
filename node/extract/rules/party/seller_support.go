package party

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file checks a seller's name that another reader, such as a language model, has found.

// standing rates how clearly the page presents a name as a party that may be the seller.
type standing int

const (
	notASeller standing = iota // the buyer, a bank, a third party, a part of an address or running text
	onlyPlaced                 // any other text in the header or the footer
	prominent                  // a logo, or a line above an address in the footer
	business                   // has a legal form, or heads an address in the header
	stated                     // a label, a signature, a register entry or a domain names it
)

// SupportsSellerName reports whether the page prints name whole and as a party that may be the seller. It reports false
// for the buyer, a bank, one of the organisation's own companies, a marketplace's operator and a general partner, and for
// a logo beside the name of a business. On an order, the seller is the recipient.
func (r *Reader) SupportsSellerName(name string) bool {
	c := r.findName(name)
	if r.isIssuedByBuyer() {
		isRecipient := func(m mention) bool { return m.signs.has(buyerBlock | addressee) }
		return !r.isNeverSeller(name) && slices.ContainsFunc(c.mentions, isRecipient)
	}
	switch r.rateStanding(c, name) {
	case notASeller, onlyPlaced:
		return false
	case prominent:
		return len(r.otherBusinesses(c, name)) == 0
	case business: // it may be a buyer without a label
		isFarAhead := func(o *contender) bool { return o.signs.weight()-c.signs.weight() >= minLead }
		return isLegalName(name) && r.parties().buyer != nil || !slices.ContainsFunc(r.otherBusinesses(c, name), isFarAhead)
	default:
		return true
	}
}

// LabelsOtherSeller reports whether the page does not support name as the seller, and has another name under a label such as
// "Supplier".
func (r *Reader) LabelsOtherSeller(name string) bool {
	return !r.isIssuedByBuyer() && !r.SupportsSellerName(name) &&
		slices.ContainsFunc(r.otherBusinesses(r.findName(name), name), func(o *contender) bool {
			return o.signs.has(sellerLabel|sellerBlock) || slices.ContainsFunc(o.mentions, r.followsSellerLabel)
		})
}

// findName returns name with its evidence, even if the rules have not found it.
func (r *Reader) findName(name string) *contender {
	if c := r.contenderNamed(name); c != nil {
		return c
	}
	c := &contender{mentions: r.findWholeName(name)}
	if len(c.mentions) > 0 {
		r.mergeMentions(c)
	}
	return c
}

func (r *Reader) isNeverSeller(name string) bool {
	role, _ := cutBareRoleLabel(name)
	includesLabel := role != doc.PartyNone && !isLegalName(name)
	return includesLabel || hasKeyword(name, "banks", "factors") || r.namesOwnCompany(name)
}

// otherBusinesses returns the businesses on the page that may be the seller, apart from c, which is printed as name.
func (r *Reader) otherBusinesses(c *contender, name string) []*contender {
	return slices.DeleteFunc(slices.Clone(r.contenders()), func(o *contender) bool {
		return o.party() == c.party() || masterdata.RelatedNames(o.name.Text, name) || r.rateStanding(o, o.name.Text) < business
	})
}

// rateStanding returns the best standing among the mentions of c, which is printed as name.
func (r *Reader) rateStanding(c *contender, name string) (best standing) {
	switch main := c.party(); {
	case r.isNeverSeller(name), r.IsLabelledBuyer(name), c.signs.has(thirdParty | platform | relatedCompany):
		return notASeller
	case c.signs.has(buyerBlock|addressee) && !c.signs.has(identifying|ownDetails|largestType|accountHolderName):
		return notASeller
	case c.signs.has(shortForm) && !c.signs.has(legalForm) && main.signs.has(legalForm) && !main.signs.isRuledOut():
		return notASeller
	}
	for _, m := range c.mentions {
		best = max(best, r.rateMention(c, m))
	}
	return best
}

func (r *Reader) rateMention(c *contender, m mention) standing {
	isApart, isInHead := !m.signs.has(otherLabel|inSentence), r.isInHead(m.piece)
	isLogo := c.signs.has(letterhead) && c.signs.has(largestType|ownDetails|repeated) && !c.signs.has(slogan)
	switch {
	case m.signs.has(buyerBlock|addressPart|thirdParty|relatedCompany) || hasKeyword(m.labelBefore(), "banks"):
		return notASeller
	case m.signs.has(identifying|accountHolderName|selfReference|tradeName) || c.signs.has(ownDomain) && isApart:
		return stated
	case c.signs.has(legalForm) && (isApart || m.signs.has(headsAddress|headsContacts)),
		m.signs.has(headsAddress) && (isInHead || m.signs.has(taxNumber|headsContacts)),
		isNameCaption(m.labelBefore()) && r.followsSellerLabel(m):
		return business
	case m.signs.has(headsAddress) && m.signs.has(inFooter), isLogo, r.followsSellerLabel(m):
		return prominent
	case isApart && (isInHead || m.signs.has(inFooter|headsAddress)):
		return onlyPlaced
	}
	return notASeller
}

// followsSellerLabel reports whether a word such as "Supplier:" directly precedes m, even in running text, or heads the
// form in which m is the name.
func (r *Reader) followsSellerLabel(m mention) bool {
	label := m.labelBefore()
	if above := r.linesOfBlock(m.piece, up); isNameCaption(label) && len(above) > 0 {
		label = above[len(above)-1].cell().Text
	} else if value.HasDigit(label) { // the value of another label precedes it
		label = label[strings.LastIndexByte(label, ' ')+1:]
	}
	return r.roleOf(label) == doc.PartySeller && value.HasLetters(label, leastLeading)
}

// NamesOneParty reports whether the page shows that a and b are names of one party, such as a legal name and a trade
// name, or a name with and without its legal form.
func (r *Reader) NamesOneParty(a, b string) bool {
	x, y := r.contenderNamed(withoutOtherName(a)), r.contenderNamed(withoutOtherName(b))
	if x == nil || y == nil || x.party() != y.party() {
		return false
	}
	if x == y { // a general partner may differ from its partnership only in the legal form
		return !isLegalName(a) || !isLegalName(b) || equalNormalised(withoutOtherName(a), withoutOtherName(b))
	}
	return !(x.signs | y.signs).has(fragment) // the lines may have been joined wrongly
}

// contenderNamed returns the document's name that equals name apart from its legal form, or nil.
func (r *Reader) contenderNamed(name string) *contender {
	key := masterdata.NameKey(name)
	if k := slices.IndexFunc(r.contenders(), func(c *contender) bool { return c.key == key }); k >= 0 {
		return r.names[k]
	}
	return nil
}

// findWholeName returns the places at which name is printed, on one or more lines, and is not a part of a longer name.
func (r *Reader) findWholeName(name string) (out []mention) {
	for _, rw := range r.page.Layout.Rows {
		for from := range rw.Tokens {
			first, rest := cutWords(rw, from, value.Squash(name))
			last := first
			for k := 0; rest != "" && last.Row != nil && k < nameLines-1; k++ {
				below := r.linesOfBlock(last, down)
				if last.followsSellerWords() { // the name is aligned with itself, and not with its label
					below = r.followColumn(last, down, 1)
				}
				if len(below) == 0 {
					break
				}
				last, rest = cutWords(below[0].Row, below[0].At.From, rest)
			}
			if rest != "" || last.Row == nil {
				continue
			}
			if first.adjoinsName(-1) && !first.followsSellerWords() || last.adjoinsName(1) && !isLegalName(name) {
				continue
			}
			if m := (mention{piece: first.withText(name), last: last}); r.looksLikeName(m.withText(withoutOtherName(name))) {
				if from-m.cell().At.From > maxLabelWords {
					m.signs = inSentence
				}
				m.signs = r.collectSigns(m)
				out = append(out, m)
			}
		}
	}
	return out
}

// followsSellerWords reports whether the words before p in its cell are a label of the seller, with or without a colon.
func (p piece) followsSellerWords() bool {
	before := layout.Span{From: p.cell().At.From, To: p.At.From}
	return before.To > before.From && roleOfLabel(p.Row.TextOf(before)) == doc.PartySeller
}

// cutWords returns the words of rw from the index from on with which the normalised text begins, and the rest of text.
// The piece has a nil Row if there are no such words.
func cutWords(rw *layout.Row, from int, text string) (words piece, rest string) {
	to := from
	for ; to < len(rw.Tokens) && text != "" && strings.HasPrefix(text, rw.Tokens[to].Squash); to++ {
		text = text[len(rw.Tokens[to].Squash):]
	}
	if to == from || rw.Tokens[from].Squash == "" {
		return piece{}, text
	}
	return pieceAt(rw, layout.Span{From: from, To: to}), text
}

// adjoinsName reports whether a capitalised word precedes (-1) or follows (1) p in its cell, without punctuation between.
func (p piece) adjoinsName(side int) bool {
	tokens, left, other := p.Row.Tokens, p.At.From-1, p.At.From-1
	if side > 0 {
		left, other = p.At.To-1, p.At.To
	}
	if left < 0 || left+1 == len(tokens) || tokens[left].Cell != tokens[left+1].Cell {
		return false
	}
	end, _ := utf8.DecodeLastRuneInString(tokens[left].Text)
	word := tokens[other].Text
	return unicode.IsLetter(end) && beginsWithProperNoun(word) && !value.HasDigit(word) && !strings.HasSuffix(word, ":")
}
