package party

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file finds the places at which an invoice may name its seller.

// mention is one place at which a document prints what may be a company's name.
type mention struct {
	piece
	// last is the last line of a name that spans several lines, and otherwise the name itself.
	last  piece
	signs signSet
}

// cues are the phrases that introduce a name, with the sign that each gives to that name.
var cues = []struct {
	phrase *locale.Pattern
	sign   signSet
}{
	{locale.NewPattern(`(?i){account holders}`), accountHolderName},
	{locale.NewPattern(`(?i){cheque payees}`), accountHolderName},
	{locale.NewPattern(`(?i){sold by}|{operators}`), namedAsSeller},
	{locale.NewPattern(`(?i){principals}`), namedAsSeller | principal},
	{locale.NewPattern(`(?i){trade names}`), tradeName},
	{locale.NewPattern(`(?i){divisions}`), ownsDivision},
	{locale.NewPattern(`(?i){parent companies}`), relatedCompany},
	{locale.NewPattern(`(?i){care of}`), addressPart},
	{locale.NewPattern(`(?i){self references}(?:\W*(?:19|20)\d\d)*`), selfReference},
	{locale.NewPattern(`(?i){intermediaries}`), thirdParty},
}

// behalf matches the words with which a signature block begins.
var behalf = locale.NewPattern(`(?i)^{signed on behalf}`)

// maxNameWords is the maximum number of words in a name.
const maxNameWords = 12

// findMentions returns the possible company names on the first two pages and the last page.
func (r *Reader) findMentions() []mention {
	var out []mention
	for _, c := range r.cells() {
		if !r.isOuterPage(c.Row.Page, 2) || !value.HasLetters(c.Text, 2) && !strings.Contains(c.Text, "©") {
			continue
		}
		found := r.findIntroducedNames(c)
		isTaken := func(p piece) bool {
			return slices.ContainsFunc(found, func(m mention) bool { return m.Row == p.Row && m.At.Overlaps(p.At) })
		}
		for _, m := range r.splitIntoNames(c) {
			if !isTaken(m.piece) || m.signs.has(fragment) {
				found = append(found, m)
			}
		}
		if name := c.extractCompanyName(); name.Row != nil && !isTaken(name) && r.looksLikeName(name) {
			found = append(found, mention{name, name, inSentence})
		}
		out = append(out, found...)
	}
	for i := 0; i < len(out); i++ { // a joined name may continue in turn
		if joined, ok := r.joinWithNextCell(out[i]); ok {
			out = append(out, joined)
		} else if joined, ok := r.joinWithNextLine(out[i]); ok {
			out = append(out, joined)
		}
	}
	out = append(out, r.findNamesOfAddresses()...)
	for _, sold := range slices.DeleteFunc(slices.Clone(out), func(m mention) bool { return !m.signs.has(principal) }) {
		for i, m := range out {
			if sold.covers(m) {
				out[i].signs |= sold.signs // the cue is nearer than any label
			}
		}
	}
	return out
}

// findNamesOfAddresses returns the names of the postal addresses and the name under the seller label.
func (r *Reader) findNamesOfAddresses() (out []mention) {
	for _, p := range r.parties().list {
		if p.name.Row == nil || !r.isOuterPage(p.page, 2) || !r.looksLikeName(p.name.trimToName()) || followsCue(p.name) {
			continue
		}
		m := r.mentionOf(p.name.trimToName())
		if p.hasPlace() {
			m.signs |= headsAddress
		}
		if p == r.parties().seller && p.role == doc.PartySeller && !r.isPayeeAddress(p) {
			m.signs |= sellerBlock
		}
		if p.oneLine && !p.footer && r.isAboveAddressee(p) {
			m.signs |= returnAddress
		}
		out = append(out, m)
	}
	if name, ok := r.labelledSellerName(); ok {
		m := r.mentionOf(name.trimToName())
		m.signs |= sellerLabel
		out = append(out, m)
	}
	return out
}

// followsCue reports whether name includes a cue and the words after it, which findIntroducedNames finds without the cue.
func followsCue(name piece) bool {
	text := name.trimToName().Text
	for _, cue := range cues {
		if at := cue.phrase.FindStringIndex(text); at != nil && isLegalName(text[at[1]:]) && strings.Contains(text[at[0]:at[1]], " ") {
			return true
		}
	}
	return false
}

// captionWithin is the maximum number of rows between a label and the name that it announces.
const captionWithin = 3

// isPayeeAddress reports whether the address p follows a label such as "Remit to".
func (r *Reader) isPayeeAddress(p *party) bool {
	return slices.ContainsFunc(r.parties().marks, func(m page.LabelMatch) bool {
		return locale.Is("payees", m.Row.TextOf(m.At)) && (m.Row == p.name.Row || isWithinRowsAbove(m.Row, p.name.Row, captionWithin))
	})
}

// isAboveAddressee reports whether the one-line address p stands above another name, as the return address in an
// envelope window does.
func (r *Reader) isAboveAddressee(p *party) bool {
	const maxGap = 8 // text heights
	return p.page == 0 && p.role != doc.PartyBuyer && p.role != doc.PartyOther && slices.ContainsFunc(r.parties().list, func(o *party) bool {
		gap := o.box[1] - p.box[3]
		return o.page == 0 && !o.oneLine && o.row > p.row && gap < maxGap*r.page.Layout.Heights[0] && inColumn(o.box, p.box) && !o.sameAddress(p)
	})
}

// mentionOf returns name as a mention. If the text of name continues on the lines below, it finds the last line.
func (r *Reader) mentionOf(name piece) mention {
	m := mention{piece: name, last: name}
	if containsNormalised(name.Row.Text, name.Text) {
		return m
	}
	for _, l := range r.followColumn(name, down, nameLines-1) {
		if containsNormalised(name.Text, l.name().Text) {
			m.last = l
		}
	}
	return m
}

// findIntroducedNames returns the names that follow a cue in the cell c, or the words "for" above a signature.
func (r *Reader) findIntroducedNames(c piece) (out []mention) {
	for _, cue := range cues {
		if at := cue.phrase.FindStringIndex(c.Text); at != nil && !strings.HasPrefix(c.Text[at[1]:], ",") {
			isInTerms := cue.sign.has(namedAsSeller) && strings.Count(c.Text[:at[0]], " ") > nameWords // "under a notice issued by the Ministry"
			if name, ok := r.nameAfter(c, at[1]); ok && (!isInTerms || isLegalName(name.Text)) {
				out = append(out, mention{name, name, cue.sign})
			}
		}
	}
	if at := behalf.FindStringIndex(c.Text); at != nil {
		if name, ok := r.nameAfter(c, at[1]); ok && (r.isAboveSignature(c) || r.repeatsLetterhead(name)) {
			out = append(out, mention{name, name, signature})
		}
	}
	return out
}

// nameAfter returns the name that follows the first end bytes of the cell c: in c, in the next cell or on the next line.
func (r *Reader) nameAfter(c piece, end int) (piece, bool) {
	rw, from := c.Row, c.At.From
	for from < c.At.To && (rw.Starts[from] < rw.Starts[c.At.From]+end || !value.HasAlnum(rw.Tokens[from].Text)) {
		from++
	}
	var places []piece
	if from < c.At.To {
		places = append(places, pieceAt(rw, layout.Span{From: from, To: c.At.To}))
	} else {
		if from < len(rw.Tokens) && rw.Tokens[from].Box[0]-c.box()[2] < maxBlockOffset*r.page.Layout.Heights[rw.Page] {
			places = append(places, pieceAt(rw, rw.CellOf(from)))
		}
		for _, l := range r.followColumn(c, down, 1) {
			places = append(places, l.cell())
		}
	}
	for _, p := range places {
		if name := p.leadingProperName(); name.Row != nil && r.looksLikeName(name) {
			return name, true
		}
	}
	return piece{}, false
}

// leadingProperName returns the capitalised words with which p begins, up to the end of a legal form or a
// punctuation mark. The result has a nil Row if there are none, or if the words are a label.
func (p piece) leadingProperName() piece {
	tokens, from := p.Row.Tokens, p.At.From
	for from < p.At.To && !value.HasAlnum(tokens[from].Text) {
		from++
	}
	if name := pieceAt(p.Row, layout.Span{From: from, To: p.At.To}).extractCompanyName(); name.Row != nil && name.At.From == from {
		return name
	}
	to := from
	for i := from; i < p.At.To; i++ {
		word := tokens[i].Text
		if isNameConnector(word) && !isSeparator(word) || locale.IsExactly("name links", word) {
			continue
		}
		if strings.HasSuffix(word, ":") && to == from || !strings.ContainsFunc(word, value.MayBeCapital) || hasKeyword(word, "reached by") {
			break
		}
		if to = i + 1; strings.TrimRight(word, `,;!"”»`) != word || len(word) > len("Bros.") && strings.HasSuffix(word, ".") {
			break
		}
	}
	if to == from {
		return piece{}
	}
	name := pieceAt(p.Row, layout.Span{From: from, To: to})
	return name.withText(strings.Trim(name.Text, ` ,;.!"“”«»'`))
}

// repeatsLetterhead reports whether name ends its cell below the amounts, and is also one of the first rows of the document.
func (r *Reader) repeatsLetterhead(name piece) bool {
	rows := r.page.Layout.Rows
	return name.At.To == name.cell().At.To && !r.isInHead(name) && !r.isAboveAmounts(name.Row) &&
		slices.ContainsFunc(rows[:min(logoRows, name.Row.Index)], func(rw *layout.Row) bool { return masterdata.SameName(rw.Text, name.Text) })
}

// isAboveSignature reports whether a caption such as "Authorised signatory" stands below p.
func (r *Reader) isAboveSignature(p piece) bool {
	const maxRows, maxGap = 8, 12 // the gap is in text heights
	for _, rw := range r.page.Layout.Below(p.Row, maxRows) {
		if rw.Box[1]-p.box()[3] < maxGap*r.page.Layout.Heights[rw.Page] && slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			return inColumn(rw.BoxOf(c), p.box()) && hasKeyword(rw.TextOf(c), "signatories")
		}) {
			return true
		}
	}
	return false
}

func isSeparator(word string) bool { return strings.Trim(word, "|·•●∙◦■*/-–—,;") == "" }

// part is a run of words in a cell between two separators.
type part struct {
	piece
	// apart is true if the separator before the part cannot occur inside a name.
	apart bool
}

// splitIntoParts splits the cell c at separators, after labels, and between a logo and printed text.
func (r *Reader) splitIntoParts(c piece) (out []part) {
	tokens, from, apart := c.Row.Tokens, c.At.From, true
	cut := func(to, next int, hard bool) {
		if to > from {
			out, apart = append(out, part{pieceAt(c.Row, layout.Span{From: from, To: to}), apart}), false
		}
		from, apart = next, apart || hard
	}
	for i := c.At.From; i < c.At.To; i++ {
		switch word := tokens[i].Text; {
		case word == ":":
			cut(i+1, i+1, true)
		case isSeparator(word):
			cut(i, i+1, strings.Trim(word, "/-–—,") != "")
		case strings.HasSuffix(word, ":") || strings.HasSuffix(word, ";"):
			cut(i+1, i+1, true)
		case strings.HasSuffix(word, ","):
			cut(i+1, i+1, false)
		case i+1 < c.At.To && r.differInType(pieceAt(c.Row, layout.Span{From: from, To: i + 1}), pieceAt(c.Row, layout.Span{From: i + 1, To: c.At.To})):
			cut(i+1, i+1, true)
		}
	}
	cut(c.At.To, c.At.To, true)
	return out
}

// splitIntoNames returns the runs of parts of the cell c that look like a name. A run of several parts may be one
// name with a comma or a dash, so its first part is returned too, as a fragment.
func (r *Reader) splitIntoNames(c piece) (out []mention) {
	parts := r.splitIntoParts(c)
	for i := 0; i < len(parts); i++ {
		first := parts[i]
		if !first.apart && !isLegalName(first.Text) {
			continue
		}
		firstName := first.trimToName()
		if !r.looksLikeName(firstName) {
			continue
		}
		whole := first.piece
		for ; i+1 < len(parts) && !parts[i+1].apart; i++ {
			next := parts[i+1].trimToName()
			if onlyForm := hasLegalForm(next.Text) && coreName(next.Text) == ""; !onlyForm && (isLegalName(whole.Text) || !r.looksLikeName(next)) {
				break
			}
			whole = pieceAt(c.Row, whole.At.Union(parts[i+1].At))
		}
		name := firstName
		if whole != first.piece {
			name = whole.trimToName()
		}
		switch {
		case !r.looksLikeName(name):
		case name.At.From > whole.At.From+1:
			out = append(out, mention{name, name, inSentence})
		default:
			out = append(out, mention{piece: name, last: name})
		}
		if name != firstName && coreName(name.Text) != coreName(firstName.Text) {
			out = append(out, mention{firstName, firstName, fragment})
		}
	}
	return out
}

// trimToName returns p without the text that follows a name, such as a number or the rest of a sentence.
func (p piece) trimToName() piece {
	if strings.HasSuffix(p.Text, ":") {
		return p
	}
	name := p.name()
	if own := withoutOtherName(name.Text); own != name.Text {
		name = name.narrowTo(own)
	}
	if i := strings.LastIndex(name.Text, " ("); i > 0 && hasUnclosedBracket(name.Text) && isLegalName(name.Text[:i]) {
		name = name.narrowTo(name.Text[:i])
	}
	rest := textAfterLegalForm(name.Text)
	if value.HasDigit(rest) || hasKeyword(rest, "registers", "reached by", "tax numbers", "invoices") ||
		strings.HasPrefix(rest, ",") && beginsWithProperNoun(rest) || isRestOfSentence(rest) {
		name = name.narrowTo(strings.TrimSuffix(name.Text, rest))
	}
	return name.withoutLeadingPhrase()
}

// joinWithNextCell returns the name m together with the next cell of its row, if only a wide space lies between them.
func (r *Reader) joinWithNextCell(m mention) (mention, bool) {
	rw := m.Row
	if m.last.Row != rw || m.At.To == len(rw.Tokens) || m.At.To != rw.CellOf(m.At.To-1).To || isLegalName(m.Text) || m.signs.has(inSentence) {
		return m, false
	}
	next := pieceAt(rw, rw.CellOf(m.At.To))
	if 2*(next.box()[0]-m.box()[2]) >= 3*max(m.textHeight(), next.textHeight()) {
		return m, false
	}
	whole := pieceAt(rw, m.At.Union(next.At)).trimToName()
	whole.Text = strings.ReplaceAll(whole.Text, "\t", " ")
	return mention{whole, whole, m.signs}, whole.At.To > m.At.To && r.isSameType(m.piece, next) && r.looksLikeName(whole)
}

// joinWithNextLine returns the name m together with the line below, if the lines may be one name: by their wording,
// because they are short lines of a logo, or because another place or a domain spells them together.
func (r *Reader) joinWithNextLine(m mention) (mention, bool) {
	last := m.last
	if last.At.To != last.Row.CellOf(last.At.To-1).To || m.signs.has(fragment|inSentence) || last.Row.Index-m.Row.Index > 2*nameLines {
		return m, false
	}
	below := r.linesOfBlock(last, down)
	if ending, ok := r.indentedEnding(last); ok {
		below = []piece{ending}
	}
	if len(below) == 0 || below[0].At != below[0].cell().At || below[0].gapTo(last) >= paragraphGap || below[0].isSupplementLine() {
		return m, false
	}
	next, text := below[0].trimToName(), m.Text
	if endsInComma(last.Row.TextOf(last.At)) {
		text += ","
	}
	whole := m.withText(text + " " + next.Text)
	isComplete := isLegalName(m.Text) && (coreName(next.Text) != "" || strings.HasPrefix(next.Text, "("))
	if isComplete || !value.HasLetters(next.Text, 2) {
		return m, false
	}
	core := coreName(whole.Text)
	isSpelledTogether := len(r.rowsWith(core)) > 0 || slices.Contains(r.sellerDomains(), core)
	isOneName := r.continuesName(m, next) || r.isOneLogo(last, next) || len(below) > 1 && r.isOneHeading(last, next, below[1])
	return mention{whole, next, m.signs}, (isSpelledTogether || isOneName) && r.looksLikeName(whole)
}

// indentedEnding returns the cell below the logo p that has only the end of a legal name, such as "Laboratories, Inc.",
// however it is aligned.
func (r *Reader) indentedEnding(p piece) (piece, bool) {
	if !r.isLarge(p.textHeight()) {
		return piece{}, false
	}
	for _, rw := range r.page.Layout.Below(p.Row, 2) {
		if k := slices.IndexFunc(rw.Cells, func(c layout.Span) bool { return inColumn(rw.BoxOf(c), p.box()) }); k >= 0 {
			cell := pieceAt(rw, rw.Cells[k])
			return cell, isCompany(cell.Text) && isNameSuffix(cell.Text)
		}
	}
	return piece{}, false
}

// isOneLogo reports whether the lines upper and lower are short and in the same large type, as on a shop sign.
func (r *Reader) isOneLogo(upper, lower piece) bool {
	return r.isLarge(min(upper.textHeight(), lower.textHeight())) && r.isSameType(upper, lower) && !r.isLargerThan(upper, lower) &&
		!value.HasDigit(upper.Text+lower.Text) && isShort(upper.Text) && isShort(lower.Text) && r.looksLikeName(lower) &&
		!masterdata.RelatedNames(upper.Text, lower.Text)
}

// isOneHeading reports whether the lines upper and lower are in one font and size, and larger than the street below them.
func (r *Reader) isOneHeading(upper, lower, street piece) bool {
	return r.hasSameFont(upper, lower) && r.isLargerThan(lower, street) && isAddressLine(street) && r.looksLikeName(lower) &&
		!isWordedLikeSlogan(upper.Text) && !isWordedLikeSlogan(lower.Text) && !masterdata.RelatedNames(upper.Text, lower.Text)
}

// continuesName reports whether the wording of the line next shows that it continues the name m.
func (r *Reader) continuesName(m mention, next piece) bool {
	last := m.last
	isLargeWord := r.isLarge(last.textHeight()) && !strings.Contains(m.Text, " ")
	if nameContinues(m.Text, next.Text) && (isNameSuffix(m.Text) || !next.isTradeDescription(last) || isLargeWord) {
		return true
	}
	first := strings.Fields(next.Text)[0]
	cannotBegin := hasLegalForm(first) && !value.HasLetters(withoutLegalForm(first), 1) || unicode.IsLower([]rune(next.Text)[0])
	return isLegalName(next.Text) && (endsInComma(last.Row.TextOf(last.At)) || cannotBegin && r.isSameType(last, next))
}

// looksLikeName reports whether the text of p can be the name of a business.
func (r *Reader) looksLikeName(p piece) bool { return r.nameLike.Get(p, r.isWordedLikeName) }

func (r *Reader) isWordedLikeName(p piece) bool {
	s := p.Text
	digits, letters := value.Counts(s)
	if letters < 2 || (digits > 4 || digits >= letters) && !isNumberedCompany(s) || strings.Count(withoutLegalForm(s), " ") >= maxNameWords ||
		strings.ContainsAny(s, ":@%#=?€$£") || coreName(s) == "" || hasKeyword(s, "registers", "software credits") || linked.MatchString(s) {
		return false
	}
	if r.isWordOfType(s) || isNameCaption(s) || annotation.MatchString(s) || isWebAddressPart(s) {
		return false
	}
	if isLegalName(s) {
		return !startsWithStreet(s) && !beginsWithKeyword(s, "company officers", "attention", "partners", "former names")
	}
	if strings.Count(s, " ") >= nameWords+2 || strings.HasPrefix(s, "AG ") { // "AG Kiel" is a German register court
		return false
	}
	joined := value.Squash(s) // a heading may be set in spaced letters
	if locale.Is("reached by", joined) || locale.Is("headings", joined) || locale.Is("invoices", joined) ||
		locale.HasNonLatin(joined) && (locale.Is("receipt headings", joined) || locale.Is("credit notes", joined)) {
		return false
	}
	if r.isFieldLabel(p) || r.page.IsExcludedLabel(s) || isRoleLabel(s) || isStatusNote(s) || countryNamed(s) != "" || !canBeName(s) {
		return false
	}
	return !(digits > 0 && (looksLikeStreet(s) || classifyLine(s) == addressLine)) && !r.startsWithFieldLabel(p) &&
		!hasKeyword(s, "invoices", "credit notes", "signatories", "closings", "company officers") && !careOf.MatchString(s) &&
		!beginsWithKeyword(s, "pages", "reached by", "tax numbers", "company numbers", "account holders") &&
		!locale.Is("paid stamps", s) && !locale.Is("copies", s) && !locale.Is("headings", s) && !locale.Is("areas", s) &&
		!(digits > 1 && !strings.Contains(s, " ") && value.AllUpper(s) && p.Row.Index >= logoRows) // an article number
}

// startsWithFieldLabel reports whether p is the label of a field followed by a number.
func (r *Reader) startsWithFieldLabel(p piece) bool {
	return value.HasDigit(p.Text) && slices.ContainsFunc(r.page.LabelsOnRow(p.Row), func(m page.LabelMatch) bool {
		return m.Sim == 1 && m.At.From == p.At.From
	})
}
