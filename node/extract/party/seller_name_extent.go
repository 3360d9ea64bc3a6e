package party

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// This file decides where a printed name begins and ends: it splits cells into names, and joins names that continue.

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
		if r.looksLikeName(name) {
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
	if i := strings.LastIndex(name.Text, " ("); i > 0 && hasUnclosedBracket(name.Text) && isLegalName(name.Text[:i]) {
		name = name.narrowTo(name.Text[:i])
	}
	rest := textAfterLegalForm(name.Text)
	if value.HasDigit(rest) || hasKeyword(rest, "registers", "reached by", "tax numbers", "invoices") ||
		strings.HasPrefix(rest, ",") && beginsWithProperNoun(rest) {
		return name.narrowTo(strings.TrimSuffix(name.Text, rest))
	}
	return name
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
	return mention{whole, next, m.signs}, (isSpelledTogether || r.continuesName(m, next) || r.isOneLogo(last, next)) && r.looksLikeName(whole)
}

// isOneLogo reports whether the lines upper and lower are short and in the same large type, as on a shop sign.
func (r *Reader) isOneLogo(upper, lower piece) bool {
	return r.isLarge(min(upper.textHeight(), lower.textHeight())) && r.isSameType(upper, lower) && !value.HasDigit(upper.Text+lower.Text) &&
		isShort(upper.Text) && isShort(lower.Text) && r.looksLikeName(lower) && !site.RelatedNames(upper.Text, lower.Text)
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
	if r.isWordOfType(s) || isNameCaption(s) {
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
