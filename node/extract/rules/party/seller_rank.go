package party

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file ranks the names on a document by the evidence that each is the seller's, and decides whether the evidence
// confirms a name.

// contender is a name that may be the seller's, with all of its mentions.
type contender struct {
	key      string // see masterdata.NameKey
	core     string // see coreName
	mentions []mention
	signs    signSet
	// name is the mention with the best spelling.
	name mention
	// parts holds the short forms and other names of this name, and main is the name of which this one is a part.
	parts []*contender
	main  *contender
}

// Groups of evidence.
const (
	// identifying is the evidence by which a document states who issued it.
	identifying = sellerLabel | sellerBlock | signature | namedAsSeller | returnAddress | registerEntry
	// branding is the evidence that a logo passes on to the full name.
	branding = letterhead | largestType | selfReference
	// everywhere is the evidence that counts against a name only if it applies to all of its mentions.
	everywhere = relatedCompany | otherLabel | slogan | addressPart | inSentence | fragment | openEnded
)

// contenders returns the names on the document with their evidence, in page order. The result is cached.
func (r *Reader) contenders() []*contender {
	if r.names != nil {
		return r.names
	}
	r.names = []*contender{}
	byKey := map[string]*contender{}
	for _, m := range r.findMentions() {
		if r.issuingOwnCompany() == nil && r.namesOwnCompany(m.Text) {
			continue
		}
		m.signs = r.collectSigns(m)
		key := masterdata.NameKey(m.Text)
		if byKey[key] == nil {
			byKey[key] = &contender{key: key, core: coreName(m.Text)}
			r.names = append(r.names, byKey[key])
		}
		byKey[key].mentions = append(byKey[key].mentions, m)
	}
	for _, c := range r.names {
		r.mergeMentions(c)
	}
	r.markLetterhead()
	const inContention = identifying | accountHolderName | ownDomain | legalForm | headsAddress | headsContacts | branding | tradeName
	r.names = slices.DeleteFunc(r.names, func(c *contender) bool { return !c.signs.has(inContention) && !r.isInHead(c.name.piece) })
	r.relateNames()
	r.joinNamesOfOneParty()
	r.markGeneralPartners()
	r.markPlatforms()
	r.markBrands()
	r.markSoleParty()
	return r.names
}

// mergeMentions sets the spelling of c, and its evidence from that of its mentions.
func (r *Reader) mergeMentions(c *contender) {
	common := everywhere
	for _, m := range c.mentions {
		c.signs, common = c.signs|m.signs&^everywhere, common&m.signs
		if slices.ContainsFunc(c.mentions, func(o mention) bool { return r.areIndependent(m, o) }) {
			c.signs |= repeated
		}
	}
	c.signs |= common
	c.name = slices.MaxFunc(c.mentions, func(a, b mention) int { return cmp.Compare(r.rateSpelling(c, a), r.rateSpelling(c, b)) })
	c.signs |= r.signsOfDomains(c.name.Text)
	if isLegalName(c.name.Text) {
		c.signs |= legalForm
	}
	if hasKeyword(c.name.Text, "banks") {
		c.signs |= bankName
	}
	if isWordedLikeSlogan(c.name.Text) {
		c.signs |= slogan
	}
	if c.signs.has(sellerLabel | signature | ownDomain) {
		c.signs &^= slogan | addressPart
	}
	if c.signs.has(identifying &^ registerEntry) {
		c.signs &^= addressee
	}
}

// areIndependent reports whether two mentions are in different parts of a page. A header that every page repeats
// counts once, as do the billing and delivery addresses.
func (r *Reader) areIndependent(a, b mention) bool {
	const minDistance = 2 // text heights
	distance := value.Abs(a.box()[1]-b.box()[1]) / max(1, r.page.Layout.Heights[a.Row.Page])
	return a.Row != b.Row && distance >= minDistance && !(a.signs | b.signs).has(buyerBlock|addressee|thirdParty|fragment)
}

// rateSpelling rates the mention m as the spelling of c. A legal form counts most, then a text layer or clear OCR,
// then the place. A longer legal form wins only where it completes another and is not merely mentioned, because a
// predecessor or a parent company may differ from the seller in nothing but its legal form.
func (r *Reader) rateSpelling(c *contender, m mention) float64 {
	rating := 0.1*(m.signs&^inFooter).weight() + 5*cmp.Or(m.Row.ConfOf(m.At), 1)
	if isLegalName(m.Text) {
		rating += 10
	}
	if !m.signs.has(everywhere&^openEnded|buyerBlock) && slices.ContainsFunc(c.mentions, m.completes) {
		rating++
	}
	if r.isPicture(m.piece) {
		rating--
	}
	if slices.ContainsFunc(c.mentions, m.transliterates) {
		rating--
	}
	return rating
}

// transliterates reports whether m writes an umlaut of the mention o with two letters, as bank details do.
func (m mention) transliterates(o mention) bool {
	const umlauts = "äöüÄÖÜ"
	return !strings.ContainsAny(m.Text, umlauts) && strings.ContainsAny(o.Text, umlauts) && coreName(m.Text) != coreName(o.Text)
}

// completes reports whether m adds to the legal form of short, as "GmbH & Co. KG" does to "GmbH".
func (m mention) completes(short mention) bool {
	rest, ok := strings.CutPrefix(value.Squash(m.Text), value.Squash(short.Text))
	return ok && rest != "" && isLegalName(short.Text) && textAfterLegalForm(m.Text) == ""
}

// isInHead reports whether p is at the top of the first page.
func (r *Reader) isInHead(p piece) bool {
	return p.Row.Page == 0 && p.box()[1] < r.yAtPercent(0, headTo)
}

// markLetterhead marks the topmost and the largest name at the top of the first page.
func (r *Reader) markLetterhead() {
	top, largest := math.MaxInt, 0
	each := func(visit func(*contender, mention)) {
		for _, c := range r.names {
			for _, m := range c.mentions {
				if r.isInHead(m.piece) && !m.signs.has(buyerBlock|otherLabel|inSentence|addressPart|thirdParty|selfReference|relatedCompany) &&
					value.HasLetters(m.Text, 3) && !hasKeyword(m.Text, "slogan words") {
					visit(c, m)
				}
			}
		}
	}
	each(func(_ *contender, m mention) { top, largest = min(top, m.box()[3]), max(largest, m.textHeight()) })
	each(func(c *contender, m mention) {
		if m.box()[1] < top {
			c.signs |= letterhead
		}
		if h := m.textHeight(); 10*h >= 9*largest && 10*h >= 14*r.page.Layout.Heights[0] {
			c.signs |= largestType
		}
	})
}

// relateNames compares the names of which one contains the other, and marks the one that is too short or too long.
func (r *Reader) relateNames() {
	for _, long := range r.names {
		for _, short := range r.names {
			if r.isMisreading(short, long) {
				long.signs |= short.signs & (identifying | branding | headsAddress)
				short.signs |= misread
			}
			if long == short || !r.containsWords(long.name.Text, short.name.Text) && !long.hasLogo(short) {
				continue
			}
			switch {
			case r.containsWords(long.name.Text, short.name.Text) && r.isPadded(long, short):
				long.signs |= padded
			case long.signs.has(buyerBlock | thirdParty | bankName | slogan | otherLabel | relatedCompany):
			case long.spans(short):
				long.signs |= short.signs & (branding | principal)
				short.signs |= fragment | shortForm
				long.addPart(short)
			case !short.signs.has(legalForm) && (long.signs.has(legalForm) || long.signs.has(headsAddress) && !short.signs.has(headsAddress|identifying)):
				long.signs |= short.signs & (branding | principal)
				if short.signs.has(ownDomain) && !long.signs.has(ownDomain) {
					long.signs |= similarDomain
				}
				short.signs |= shortForm
				long.addPart(short)
			}
		}
	}
}

// markBrands marks web addresses, and the names without a legal form if the page identifies a company that has one.
func (r *Reader) markBrands() {
	identified := slices.ContainsFunc(r.names, func(c *contender) bool {
		return c.signs.has(legalForm) && c.signs.has(identifying|taxNumber|ownDomain) && !c.signs.has(bankName) && c.signs.proof() > 0
	})
	for _, c := range r.names {
		if (identified || bareSite.MatchString(strings.ToLower(c.name.Text))) && !c.signs.has(legalForm|sellerLabel|sellerBlock|shortForm|principal) {
			c.signs |= brand
		}
	}
}

// containsWords reports whether the name long begins or ends with the words of the name short, apart from legal forms.
func (r *Reader) containsWords(long, short string) bool {
	part, whole := r.cores.Get(short, coreName), r.bareNames.Get(long, func(s string) string { return value.Squash(withoutLegalForm(s)) })
	if !strings.HasPrefix(whole, part) && !strings.HasSuffix(whole, part) {
		return false
	}
	words := strings.Fields(withoutLegalForm(long))
	for k := 1; k < len(words); k++ {
		if value.Squash(strings.Join(words[:k], "")) == part || value.Squash(strings.Join(words[k:], "")) == part {
			return true
		}
	}
	return false
}

// isMisreading reports whether the company worse is the company better as OCR misread it, for example in a stamp.
func (r *Reader) isMisreading(worse, better *contender) bool {
	const maxStampErrors = 2 // characters
	confidence := func(c *contender) float64 { return cmp.Or(c.name.Row.ConfOf(c.name.At), 1) }
	return (worse.signs & better.signs).has(legalForm) && len(worse.core) >= minPlaceLen && confidence(worse) < confidence(better) &&
		!better.signs.has(buyerBlock) && value.Distance(worse.core, better.core, maxStampErrors) <= maxStampErrors
}

// hasLogo reports whether logo is one large word that resembles the first word of the company c, or spells its initials.
// OCR often adds or drops a letter of a logo.
func (c *contender) hasLogo(logo *contender) bool {
	if !c.signs.has(legalForm) || !logo.signs.has(largestType) || logo.signs.has(legalForm) || strings.Contains(logo.name.Text, " ") {
		return false
	}
	words := strings.Fields(c.name.Text)
	return eitherContainsOther(words[0], logo.core) || len(logo.core) > 2 && strings.HasPrefix(initialsOf(words), logo.core)
}

// covers reports whether the mention part lies within m.
func (m mention) covers(part mention) bool {
	return part.Row.Index >= m.Row.Index && part.last.Row.Index <= m.last.Row.Index && part.box().Overlaps(m.box().Union(m.last.box()))
}

// spans reports whether short is printed only as a part of c.
func (c *contender) spans(short *contender) bool {
	return !slices.ContainsFunc(short.mentions, func(part mention) bool {
		return !slices.ContainsFunc(c.mentions, func(m mention) bool { return m.covers(part) })
	})
}

// isPadded reports whether long is the name short with other text joined to it. That is the case if the other text
// is in another type or repeats a part of short, or if only short is confirmed in another place.
func (r *Reader) isPadded(long, short *contender) bool {
	if long.signs.has(repeated) || long.signs.has(ownDomain) && !short.signs.has(ownDomain) {
		return false
	}
	m, rest := long.name, strings.Replace(long.core, short.core, "", 1)
	if len(rest) >= 3 && strings.Contains(short.core, rest) || m.last.Row != m.Row && r.differInType(m.piece, m.last) && !isNameSuffix(m.last.Text) {
		return true
	}
	standsAlone := !long.spans(short) && short.signs.has(identifying|accountHolderName|headsAddress)
	if short.signs.has(legalForm) {
		return standsAlone && (!long.signs.has(identifying) || short.signs.has(identifying) && strings.HasSuffix(long.core, short.core))
	}
	isLogo := short.signs.has(ownDomain) && !long.signs.has(headsAddress)
	return standsAlone && !long.signs.has(legalForm|identifying) && (m.last.Row != m.Row || isLogo)
}

// isForeignVATIn returns a test of whether a VAT ID is printed on the line l and is not one of the organisation's.
func (r *Reader) isForeignVATIn(l piece) func(page.Candidate) bool {
	return func(c page.Candidate) bool {
		return c.At.Overlaps(l.At) && r.page.Site.CompanyByIdentifier(masterdata.Identifier{Kind: masterdata.ByVAT, Value: c.Value}) == nil
	}
}

// Constants of the ranking.
const (
	priorWeight = 2.5 // weight of the score that the field model, or the rules, gave to a name
	// headerPriorWeight replaces priorWeight for a type that takes the name from the top of the page. A till receipt has
	// little other evidence.
	headerPriorWeight = 10.0
	maxRunnersUp      = 5    // names after the best one that are returned
	runnerUpScore     = 0.11 // minimum score of a runner-up, so that a reviewer is offered it
	scoreSpread       = 3.0  // difference in weight that lowers a runner-up's score by the factor e
)

// RankSellerNames returns the names on the whole document that may be its issuer's, best first. ranked holds the
// candidates that the field model or the rules scored by their position. Their scores are one kind of evidence.
func (r *Reader) RankSellerNames(ranked []page.Scored) []page.Scored {
	isHeader := r.page.FieldWithRole(doc.RoleSellerName) < 0 && !r.isIssuedByBuyer()
	out := r.weighNames(ranked, isHeader)
	if len(out) == 0 || out[0].Score <= 0 || isHeader && len(ranked) > 0 && out[0].Value == ranked[0].Value {
		return ranked
	}
	out = out[:min(len(out), 1+maxRunnersUp)]
	best, top := out[0].Score, page.Scored{Score: page.MinScore, Method: out[0].Method}
	if len(ranked) > 0 {
		top = ranked[0]
	}
	top.Score = max(top.Score, page.MinScore, min(best/20, 0.5))
	for k, s := range out {
		out[k].Method, out[k].Rule = top.Method, top.Rule
		out[k].Score = max(runnerUpScore, top.Score*math.Exp((s.Score-best)/scoreSpread))
	}
	return out
}

// weighNames returns the document's names with the weight of their evidence as their score, best first. isHeader is
// true if ranked comes from the top of the page; see headerPriorWeight.
func (r *Reader) weighNames(ranked []page.Scored, isHeader bool) (out []page.Scored) {
	prior := priorWeight
	if isHeader {
		prior = headerPriorWeight
	}
	keys := make([]string, len(ranked))
	for k, o := range ranked {
		keys[k] = masterdata.NameKey(withoutOtherName(o.Raw))
	}
	for _, c := range r.contenders() {
		s := r.candidate(doc.Name, c.name.piece, 0)
		s.Box, s.Score = s.Box.Union(c.name.last.box()), c.signs.weight()
		if k := slices.IndexFunc(keys, c.hasKey); k >= 0 {
			s.Score += prior * ranked[k].Score
		}
		if r.isConfirmed(c) {
			s.Score += priorWeight // on an invoice, no score in ranked outweighs a confirmation
		}
		if s.Score > 0 || c.signs.has(legalForm) {
			out = append(out, s)
		}
	}
	for k, o := range ranked { // names that only their position suggests
		isName := k == 0
		if !isHeader {
			p := r.pieceOf(o)
			isName = r.looksLikeName(p) && !strings.HasSuffix(p.Row.TextOf(p.At), ":") && !r.isWordOfType(p.cell().Text) && len(p.Row.Cells) < tableCells
		}
		if isName && !slices.ContainsFunc(r.contenders(), func(c *contender) bool { return c.key == keys[k] }) {
			o.Score *= prior
			out = append(out, o)
		}
	}
	slices.SortStableFunc(out, func(a, b page.Scored) int { return cmp.Compare(b.Score, a.Score) })
	return out
}

// hasKey reports whether key is the masterdata.NameKey of c. The key of a short form counts too, if a legal form or a second
// place shows that c is one name.
func (c *contender) hasKey(key string) bool {
	isOneName := c.signs.has(legalForm|ownDomain) || len(c.mentions) > 1
	return key == c.key || isOneName && slices.ContainsFunc(c.parts, func(part *contender) bool { return part.key == key })
}

// Limits for accepting a name.
const (
	minProof      = 3   // see signSet.proof
	minPlainProof = 6   // for a name without a legal form, unless a label or a signature gives it
	minLead       = 2.5 // weight by which the name must lead every other name
	clearName     = 0.9 // OCR confidence of each word of a name that is printed once
)

// ConfirmsSellerName reports whether independent evidence on the document confirms that name is the seller's whole
// name, and no other name has comparable evidence.
func (r *Reader) ConfirmsSellerName(name string) bool {
	return slices.ContainsFunc(r.contenders(), func(c *contender) bool { return equalNormalised(c.name.Text, name) && r.isConfirmed(c) })
}

// isConfirmed implements ConfirmsSellerName for one of the document's names.
func (r *Reader) isConfirmed(c *contender) bool {
	needed, clarity := minProof, clearName
	if !c.signs.has(legalForm | sellerLabel | sellerBlock | signature | soleParty) {
		needed = minPlainProof
	}
	if (c.signs &^ soleParty).proof() < needed {
		clarity = value.CertainWord
	}
	clear := c.signs.has(repeated|ownDomain) || cmp.Or(c.name.Row.ConfOf(c.name.At), 1) >= clarity
	onlyPayee := c.signs.has(accountHolderName) && !c.signs.has(identifying|repeated|ownDomain|similarDomain|taxNumber|soleParty)
	return clear && c.signs.proof() >= needed && !onlyPayee && !mayIncludeAddress(c.name.Text) && !r.contradictsSellerLabel(c.name.Text) &&
		!slices.ContainsFunc(r.names, func(o *contender) bool { return o != c && c.isRivalledBy(o) })
}

// isRivalledBy reports whether the evidence for the name o casts doubt on c.
func (c *contender) isRivalledBy(o *contender) bool {
	// An unqualified "From" may also head the sender of a shipment, so sellerBlock is not in this set.
	const ofIssuer = identifying&^sellerBlock | ownDomain | similarDomain | letterhead | soleParty
	isLetterhead := o.signs.has(letterhead) && !o.signs.has(addressee|slogan)
	switch {
	case o.signs.has(shortForm | otherName | padded | misread | thirdParty | platform | relatedCompany | bankName):
		return false
	case o.signs.has(principal) && !c.signs.has(principal|sellerLabel) && !c.signs.has(letterhead): // c may be a marketplace's operator
		return true
	case o.signs.has(buyerBlock): // if the letterhead is the labelled buyer's, the labels may be swapped
		return isLetterhead && o.signs.has(headsAddress) && !c.signs.has(ofIssuer&^(sellerLabel|namedAsSeller|soleParty)|repeated|taxNumber)
	case o.signs.has(legalForm) && o.signs.has(identifying) && !o.signs.has(addressee|otherLabel) && !c.signs.has(sellerLabel):
		return true
	case !c.signs.has(ofIssuer) && isLetterhead && o.signs.has(headsAddress|largestType):
		return true // c may be only the payee
	}
	return c.signs.weight()-o.signs.weight() < minLead
}
