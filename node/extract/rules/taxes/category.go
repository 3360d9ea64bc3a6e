package taxes

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// categoryCode matches a tax category code in brackets, as used by e-invoices (UNTDID 5305).
var categoryCode = pattern.New(`\((S|Z|E|AE|K|G|O|L|M)\)`)

// reasonCode matches the VAT exemption reason codes of e-invoices.
var reasonCode = pattern.New(`(?i)vatex-eu-(?:ic|\d)`)

// reasonsWithin is the maximum number of rows between a zero tax and its exemption reason.
const reasonsWithin = 3

// taxCategory returns the category code of a tax table row: the code printed on the row, or else one inferred from
// nearby text. A positive rate is standard (S), and a zero rate without a reason is zero-rated (Z).
func (r *Reader) taxCategory(t Row) page.Candidate {
	rw := r.page.Layout.Rows[t.Rate.Row]
	for i, tok := range rw.Tokens {
		text := tok.Text
		if cell := rw.Cells[tok.Cell]; cell.To-cell.From == 1 { // a code alone in its cell needs no brackets
			text = "(" + strings.Trim(text, "()") + ")"
		}
		if m := categoryCode.FindStringSubmatch(text); m != nil {
			return page.CandidateAt(rw, doc.Identifier, rw.Starts[i], rw.Starts[i]+len(tok.Text), m[1])
		}
	}
	derived := t.Rate
	derived.Type, derived.Value = doc.Identifier, "S"
	if t.rate() > 0 {
		return derived
	}
	for _, n := range r.linesAround(rw) {
		if m := categoryCode.FindStringSubmatchIndex(n.Text); m != nil && HasKeyword(n.Text) {
			return page.CandidateAt(n, doc.Identifier, m[0], m[1], n.Text[m[2]:m[3]])
		}
		if m := append(Exempt.FindStringIndex(n.Text), reasonCode.FindStringIndex(n.Text)...); m != nil && !DeniesExemption(n.Text) {
			return page.CandidateAt(n, doc.Identifier, m[0], m[1], exemptionCategory(n.Text))
		}
	}
	derived.Value = "Z"
	return derived
}

// exemptionCategory returns the tax category code for a text that explains why no tax is due. Specific reasons
// take precedence.
func exemptionCategory(text string) string {
	switch {
	case locale.Has("reverse charge", text):
		return "AE"
	case locale.Has("intra community", text), strings.Contains(strings.ToLower(text), "vatex-eu-ic"):
		return "K"
	case locale.Has("exports", text):
		return "G"
	case locale.Has("outside tax", text):
		return "O"
	}
	return "E"
}

// linesAround returns the rows to search for the reason why a tax table row rw has no tax. These are rw itself and
// the nearby rows on its page, nearest first. Nearby rows with several amounts are left out, because they belong
// to another tax.
func (r *Reader) linesAround(rw *layout.Row) []*layout.Row {
	out := []*layout.Row{rw}
	for d := 1; d <= reasonsWithin; d++ {
		for _, i := range []int{rw.Index + d, rw.Index - d} {
			if i >= 0 && i < len(r.page.Layout.Rows) && r.page.Layout.Rows[i].Page == rw.Page && len(r.page.CandidatesOnRow(i, doc.Money)) < 2 {
				out = append(out, r.page.Layout.Rows[i])
			}
		}
	}
	return out
}
