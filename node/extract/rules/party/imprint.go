package party

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// An imprint is the legally required company information on business documents: the name with its legal form and
// the registration, usually in small print in the footer. It identifies the seller when the letterhead shows only
// a brand or branch.

var (
	accountHolder = locale.NewPattern(`(?i){account holders}\s*:?\s+([^\s][^\t]*)`)
	// court matches a German register court (Amtsgericht), whose "AG" is not a legal form: "AG Kiel HRB 4711",
	// "HRB 4711 AG Kiel".
	court = pattern.New(`\bAG .{3,30}? ?HR ?[AB]|HR ?[AB] ?[\d ]+(?:, ?)?AG\b|(?:,|(?i:register|gericht):?) AG\b`)
)

const (
	imprintRows  = 2  // maximum rows between a name and a register word
	maxCompanies = 12 // maximum candidates from cells with a legal form
	nameWords    = 7  // maximum words before a legal form
	formWords    = 4  // maximum words in a legal form: "GmbH & Co. KG"
)

// legalNameCandidates returns the company names on the first and last page that include a legal form, such as
// GmbH. They are scored as candidates for the field that spec defines. A name near company register details in
// the footer gets the score imprintScore.
func (r *Reader) legalNameCandidates(spec doc.FieldSpec, imprintScore float64) []page.Scored {
	var cells, imprints []page.Scored
	for _, c := range r.cells() {
		if !r.isOuterPage(c.Row.Page, 1) || !hasLegalForm(c.Text) {
			continue
		}
		if name := c.name(); len(c.Text) <= longestName && value.HasLetters(name.Text, leastName) && len(cells) < maxCompanies {
			cells = append(cells, r.candidate(spec.Type, name, weight.AnyCompany))
		}
		if !r.inImprint(c.Row) || beginsWithKeyword(c.Text, "partners") {
			continue
		}
		if name := c.extractCompanyName(); name.Row != nil && !hasKeyword(name.Text, "banks") {
			imprints = append(imprints, r.candidate(spec.Type, name, imprintScore))
		}
	}
	return append(cells, imprints...)
}

// inImprint reports whether the row rw is part of the legal company information in a page footer. The row must
// reach into the lower part of its page, which includes text printed vertically in the margin. A word that refers
// to a company register must be on or near the row.
func (r *Reader) inImprint(rw *layout.Row) bool {
	rows := r.page.Layout.Rows
	near := rows[max(0, rw.Index-imprintRows):min(len(rows), rw.Index+imprintRows+1)]
	return rw.Box[3] > r.yAtPercent(rw.Page, imprintFrom) && slices.ContainsFunc(near, func(o *layout.Row) bool { return o.Page == rw.Page && hasKeyword(o.Text, "registers") })
}

// returnAddressCandidates returns the names that start a one-line return address, as printed above an envelope
// window.
func (r *Reader) returnAddressCandidates(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, p := range r.parties().list {
		inside := p.row > 0 && addressScore(r.page.Layout.Rows[p.row-1].Text) >= addressSign // part of a multi-line address
		if p.oneLine && !p.footer && !inside && p.page == 0 && value.HasLetters(p.name.Text, 3) && value.HasDigit(p.street.Text) {
			out = append(out, r.candidate(spec.Type, p.name, weight.SenderLine))
		}
	}
	return out
}

// namesOtherAccountHolder reports whether a name unrelated to name is labelled as the holder of the payee account.
func (r *Reader) namesOtherAccountHolder(name string) bool {
	return slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		m := accountHolder.FindStringSubmatchIndex(rw.Text)
		return m != nil && !masterdata.RelatedNames(r.candidate(doc.Name, pieceAt(rw, rw.SpanAt(m[2], m[3])).name(), 0).Value, name)
	})
}

// isNameConnector reports whether word can link the parts of a name in a sentence, like "and" or "&".
func isNameConnector(word string) bool {
	return isConnectorSymbol(word) || locale.IsExactly("conjunctions", word) || locale.IsExactly("name joints", word)
}

// extractCompanyName returns the company name within the sentence p: the legal form and the capitalised words
// before it. The result has a nil Row if there is no such name.
func (p piece) extractCompanyName() piece {
	if !hasLegalForm(p.Text) {
		return piece{}
	}
	word := func(i int) string { return p.Row.Tokens[i].Text }
	var register layout.Span
	if m := court.FindString(p.Text); m != "" {
		register = p.narrowTo(m).At
	}
	legal := func(i int) bool { // excludes "sa" or "se" in a sentence, and "t.n.v." before a name
		return i < p.At.To && hasLegalForm(word(i)) && (strings.ContainsFunc(word(i), unicode.IsUpper) || strings.Contains(word(i), ".")) &&
			!equalNormalised(word(i), "t.n.v.") && (i < register.From || i >= register.To)
	}
	form := p.At.From + 1
	for form < p.At.To && !legal(form) {
		form++
	}
	at := layout.Span{From: form, To: form + 1}
	for at.From > max(p.At.From, form-nameWords) && canBeNameWord(word(at.From-1)) {
		at.From--
	}
	for at.From < form && isNameConnector(word(at.From)) {
		at.From++
	}
	if form >= p.At.To || at.From == form {
		return piece{}
	}
	for at.To < form+formWords && (legal(at.To) || legal(at.To+1) && isNameConnector(word(at.To))) {
		at.To++
	}
	if i := at.To; i+2 < p.At.To && word(i) == "&" && isWeakLegalForm(word(i+1)) && legal(i+2) { // "GmbH & Co KG"
		at.To += 3
	}
	name := piece{p.Row, at, strings.TrimRight(p.Row.TextOf(at), ",;:·•-– ")}
	if !value.HasLetters(withoutLegalForm(name.Text), 3) {
		return piece{}
	}
	return name
}

// canBeNameWord reports whether a word in a sentence can be part of the name that follows it.
func canBeNameWord(word string) bool {
	first := strings.IndexFunc(strings.TrimLeft(word, `("'„“`), func(r rune) bool { return unicode.IsUpper(r) || unicode.IsDigit(r) })
	return (first == 0 || isNameConnector(word)) && strings.TrimRight(word, ":;|") == word
}
