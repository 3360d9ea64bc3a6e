package taxes

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Categories of a tax, as e-invoices write them (UNTDID 5305).
var (
	categoryCode = regexp.MustCompile(`^\(?(S|Z|E|AE|K|G|O|L|M)\)?$`)
	inBrackets   = regexp.MustCompile(`\((S|Z|E|AE|K|G|O|L|M)\)`)

	// reasons say by their words why no tax is due, the narrow ones first.
	reasons = []struct {
		words *locale.Pattern
		code  string
	}{
		{locale.NewPattern(`(?i){reverse charge}`), "AE"},
		{locale.NewPattern(`(?i){intra community}|vatex-eu-ic`), "K"},
		{locale.NewPattern(`(?i){exports}`), "G"},
		{locale.NewPattern(`(?i){outside tax}`), "O"},
		{locale.NewPattern(`(?i){tax free}|vatex-eu-\d`), "E"},
	}
)

// category says which category of tax a line of the tax table has: the code
// printed on it, else what the words around it say. A rate above nothing is the
// standard category, and no tax without a reason is the category of zero rates.
func (r *Reader) category(t Row) page.Candidate {
	rw := r.page.Layout.Rows[t.Rate.Row]
	for i, tok := range rw.Tokens {
		bracket := inBrackets.FindStringSubmatch(tok.Text)
		alone := rw.Cells[tok.Cell].To-rw.Cells[tok.Cell].From == 1 && categoryCode.MatchString(tok.Text)
		switch {
		case bracket != nil:
			return page.CandidateAt(rw, doc.Identifier, rw.Starts[i], rw.Starts[i]+len(tok.Text), bracket[1])
		case alone:
			return page.CandidateAt(rw, doc.Identifier, rw.Starts[i], rw.Starts[i]+len(tok.Text), strings.Trim(tok.Text, "()"))
		}
	}
	derived := t.Rate
	derived.Type, derived.Value = doc.Identifier, "S"
	if value.Hundredths(t.Rate.Value) > 0 {
		return derived
	}
	for _, n := range r.linesAround(rw, 3) {
		if m := inBrackets.FindStringSubmatchIndex(n.Text); m != nil && TaxWord.MatchString(n.Text) {
			return page.CandidateAt(n, doc.Identifier, m[0], m[1], n.Text[m[2]:m[3]])
		}
		for _, w := range reasons {
			if m := w.words.FindStringIndex(n.Text); m != nil {
				return page.CandidateAt(n, doc.Identifier, m[0], m[1], w.code)
			}
		}
	}
	derived.Value = "Z"
	return derived
}

// linesAround gives rw and the rows within n of it on its page, nearest first,
// as far as they are no lines of another tax.
func (r *Reader) linesAround(rw *layout.Row, n int) []*layout.Row {
	out := []*layout.Row{rw}
	for d := 1; d <= n; d++ {
		for _, i := range []int{rw.Index + d, rw.Index - d} {
			if i >= 0 && i < len(r.page.Layout.Rows) && r.page.Layout.Rows[i].Page == rw.Page && len(r.page.OnRow(i, doc.Money)) < 2 {
				out = append(out, r.page.Layout.Rows[i])
			}
		}
	}
	return out
}
