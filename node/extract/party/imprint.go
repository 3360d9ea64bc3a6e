package party

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// An imprint is what the law asks for on the papers of a company: its name with the legal
// form and where it is registered, mostly in small print at the foot. It names the seller
// where the head shows a brand or a branch.

var (
	operator      = locale.NewPattern(`(?i){operators}\s*:?\s*(\S.*)`)
	accountHolder = locale.NewPattern(`(?i){account holders}\s*:?\s+([^\s][^\t]*)`)
	// A German register is kept by a court, an "AG" that is no company: "AG Kiel HRB 4711", "HRB 4711 AG Kiel".
	court = pattern.New(`\bAG .{3,30}? ?HR ?[AB]|HR ?[AB] ?[\d ]+(?:, ?)?AG\b`)
)

const (
	imprintRows   = 2  // between a name and the word of a register
	mostCompanies = 12 // cells with a legal form that are offered
	nameWords     = 7  // before a legal form
	formWords     = 4  // of one: "GmbH & Co. KG"
)

// companies gives the companies that the first and the last page name by their legal form. Those of an imprint have this score: they
// stand beside words of a register, or behind a word for who runs a place.
func (r *Reader) companies(spec doc.FieldSpec, imprint float64) []page.Scored {
	var cells, imprints []page.Scored
	for _, c := range r.cells() {
		if !r.outer(c.Row.Page, 1) || !hasForm(c.Text) {
			continue
		}
		if name := c.name(); len(c.Text) <= longestName && value.HasLetters(name.Text, leastName) && len(cells) < mostCompanies {
			cells = append(cells, r.candidate(spec.Type, name, weight.AnyCompany))
		}
		score := imprint
		if m := operator.FindStringSubmatch(c.Text); m != nil {
			c, score = c.part(m[1]), score+weight.Operator
		} else if !r.inImprint(c.Row) || begins(c.Text, "partners") {
			continue
		}
		if name := c.company(); name.Row != nil && !has(name.Text, "banks") {
			imprints = append(imprints, r.candidate(spec.Type, name, score))
		}
	}
	return append(cells, imprints...)
}

// inImprint says whether a row reaches into the lower part of its page, as does what runs up the edge, and a word of a register stands
// on it or near it.
func (r *Reader) inImprint(rw *layout.Row) bool {
	rows := r.page.Layout.Rows
	near := rows[max(0, rw.Index-imprintRows):min(len(rows), rw.Index+imprintRows+1)]
	return rw.Box[3] > r.down(rw.Page, imprintFrom) && slices.ContainsFunc(near, func(o *layout.Row) bool { return o.Page == rw.Page && has(o.Text, "registers") })
}

// senders gives the names that begin a sender's address on one line, as over the window of an envelope.
func (r *Reader) senders(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, p := range r.parties().list {
		inside := p.row > 0 && addressScore(r.page.Layout.Rows[p.row-1].Text) >= addressSign // of an address over several lines
		if p.oneLine && !p.footer && !inside && p.page == 0 && value.HasLetters(p.name.Text, 3) && value.HasDigit(p.street.Text) {
			out = append(out, r.candidate(spec.Type, p.name, weight.SenderLine))
		}
	}
	return out
}

// accountHolders gives the names to which the account is said to belong that is paid to.
func (r *Reader) accountHolders(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.page.Layout.Rows {
		if m := accountHolder.FindStringSubmatchIndex(rw.Text); m != nil {
			out = append(out, r.candidate(spec.Type, pieceAt(rw, rw.SpanAt(m[2], m[3])).name(), weight.AccountHolder))
		}
	}
	return out
}

// joins says whether a word stands between the parts of a name in a sentence.
func joins(word string) bool {
	return isJoint(word) || locale.Exactly("conjunctions", word) || locale.Exactly("name joints", word)
}

// company takes out of a sentence the name that ends in a legal form: the words in capitals
// before it, and what hangs on it. It has no row where there is none.
func (p piece) company() piece {
	if !hasForm(p.Text) {
		return piece{}
	}
	word := func(i int) string { return p.Row.Tokens[i].Text }
	var register layout.Span
	if m := court.FindString(p.Text); m != "" {
		register = p.part(m).At
	}
	legal := func(i int) bool { // and not "sa" or "se" in a sentence, nor "t.n.v." before a name
		return i < p.At.To && hasForm(word(i)) && (strings.ContainsFunc(word(i), unicode.IsUpper) || strings.Contains(word(i), ".")) &&
			!alike(word(i), "t.n.v.") && (i < register.From || i >= register.To)
	}
	form := p.At.From + 1
	for form < p.At.To && !legal(form) {
		form++
	}
	at := layout.Span{From: form, To: form + 1}
	for at.From > max(p.At.From, form-nameWords) && inName(word(at.From-1)) {
		at.From--
	}
	for at.From < form && joins(word(at.From)) {
		at.From++
	}
	if form >= p.At.To || at.From == form {
		return piece{}
	}
	for at.To < form+formWords && (legal(at.To) || legal(at.To+1) && joins(word(at.To))) {
		at.To++
	}
	name := piece{p.Row, at, strings.TrimRight(p.Row.TextOf(at), ",;:·•-– ")}
	if !value.HasLetters(withoutForm(name.Text), 3) {
		return piece{}
	}
	return name
}

// inName says whether a word of a sentence may be a part of the name that follows it.
func inName(word string) bool {
	first := strings.IndexFunc(strings.TrimLeft(word, `("'„“`), func(r rune) bool { return unicode.IsUpper(r) || unicode.IsDigit(r) })
	return (first == 0 || joins(word)) && strings.TrimRight(word, ":;|") == word
}
