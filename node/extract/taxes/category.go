package taxes

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// categoryCode is the category of a tax, as e-invoices write it (UNTDID 5305).
var categoryCode = pattern.New(`\((S|Z|E|AE|K|G|O|L|M)\)`)

// reasonCode is how e-invoices say why no tax is due.
var reasonCode = pattern.New(`(?i)vatex-eu-(?:ic|\d)`)

// reasonsWithin is how many rows from a tax of nothing its reason stands at most.
const reasonsWithin = 3

// category says which category of tax a line of the tax table has: the code
// printed on it, else what the words around it say. A rate above nothing is the
// standard category, and no tax without a reason is the category of zero rates.
func (r *Reader) category(t Row) page.Candidate {
	rw := r.page.Layout.Rows[t.Rate.Row]
	for i, tok := range rw.Tokens {
		text := tok.Text
		if cell := rw.Cells[tok.Cell]; cell.To-cell.From == 1 { // by itself it needs no brackets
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
		if m := categoryCode.FindStringSubmatchIndex(n.Text); m != nil && Named(n.Text) {
			return page.CandidateAt(n, doc.Identifier, m[0], m[1], n.Text[m[2]:m[3]])
		}
		if m := append(Exempt.FindStringIndex(n.Text), reasonCode.FindStringIndex(n.Text)...); m != nil && !Denied(n.Text) {
			return page.CandidateAt(n, doc.Identifier, m[0], m[1], exemption(n.Text))
		}
	}
	derived.Value = "Z"
	return derived
}

// exemption gives the category of a text that says why no tax is due. The narrow reasons come first.
func exemption(text string) string {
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

// linesAround gives rw and the rows near it on its page, nearest first,
// as far as they are no lines of another tax.
func (r *Reader) linesAround(rw *layout.Row) []*layout.Row {
	out := []*layout.Row{rw}
	for d := 1; d <= reasonsWithin; d++ {
		for _, i := range []int{rw.Index + d, rw.Index - d} {
			if i >= 0 && i < len(r.page.Layout.Rows) && r.page.Layout.Rows[i].Page == rw.Page && len(r.page.OnRow(i, doc.Money)) < 2 {
				out = append(out, r.page.Layout.Rows[i])
			}
		}
	}
	return out
}
