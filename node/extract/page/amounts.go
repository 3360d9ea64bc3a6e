package page

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

// moneyOn finds the amounts of a row.
func moneyOn(r *layout.Row, h value.Hints, dates []Candidate) []Candidate {
	var out []Candidate
	text := value.WithoutGlued(r.Text, h.Currency)
	for _, m := range value.AmountSpans(text) {
		start, end := m[0], m[1]
		if start >= end || !value.StandsAlone(text, start, end) {
			continue
		}
		if strings.Contains(r.Text[start:end], " ") && !value.SpacedAmount(r.Text[start:end]) {
			continue
		}
		c := CandidateAt(r, doc.Money, start, end, "")
		if OverlapsAny(c.At, dates) {
			continue
		}
		a, ok := value.ParseMoney(value.MisreadSign(r.Text[start:end], h), h)
		if !ok {
			continue
		}
		if a.Decimals == 0 && a.Currency == "" && value.DigitsOnly(c.Raw) && (len(c.Raw) > 7 || len(c.Raw) > 1 && c.Raw[0] == '0') {
			continue // a number of something, not an amount
		}
		c.Value, c.Currency, c.Decimals = a.Value, a.Currency, a.Decimals
		if aside.MatchString(r.Text[start:]) {
			c.Value = strings.TrimPrefix(c.Value, "-")
		}
		out = append(out, c)
	}
	return append(out, misreadMarks(r, h, dates)...)
}

// aside is an amount in brackets behind which a sentence goes on: they are no minus.
var aside = regexp.MustCompile(`^\([^()-]+\) \p{Ll}{2}`)

// taxedInBrackets takes the minus from what a tax is of, which some print in brackets beside it: "VAT 20 % (100.00)  20.00".
func taxedInBrackets(amounts, rates []Candidate) []Candidate {
	for i, b := range amounts {
		basis := b.Minor()
		if basis >= 0 || !strings.Contains(b.Raw, "(") || len(rates) != 1 {
			continue
		}
		if slices.ContainsFunc(amounts, func(a Candidate) bool {
			return a.Minor() > 0 && a.Decimals == b.Decimals && value.Abs(-basis*value.Hundredths(rates[0].Value)-a.Minor()*hundredths) <= 2*hundredths
		}) {
			amounts[i].Value = value.Negate(b.Value)
		}
	}
	return amounts
}

// hundredths of a percent that make a whole.
const hundredths = 10000

// misreadMarks finds amounts that fill a cell and whose mark was misread: "RM10:05",
// and "Total|110-00" where words stand before it.
func misreadMarks(r *layout.Row, h value.Hints, dates []Candidate) []Candidate {
	var out []Candidate
	for i, cell := range r.Cells {
		last := cell.To - 1
		m := value.MisreadMark.FindStringSubmatch(r.Tokens[last].Text)
		if m == nil || m[1] == "" && (i == 0 || cell.To-cell.From > 1) {
			continue
		}
		c := CandidateAt(r, doc.Money, r.Starts[last], r.Starts[last]+len(r.Tokens[last].Text), "")
		if a, ok := value.ParseMoney(m[1]+m[2]+"."+m[3], h); ok && !OverlapsAny(c.At, dates) {
			c.Value, c.Currency, c.Decimals = a.Value, a.Currency, a.Decimals
			out = append(out, c)
		}
	}
	return out
}

// Totals gives the amounts of the document that stand behind the label of one of its sums.
func (r *Page) Totals() []Candidate {
	var out []Candidate
	for _, m := range r.Matches {
		if r.Fields[m.Field].Type != doc.Money {
			continue
		}
		for _, c := range r.OnRow(m.Row.Index, doc.Money) {
			if c.At.From >= m.At.To {
				out = append(out, c)
			}
		}
	}
	return out
}

// LabelledAmounts is totals in cents.
func (r *Page) LabelledAmounts() map[int64]bool {
	out := map[int64]bool{}
	for _, c := range r.Totals() {
		if n, ok := value.Minor(c.Value); ok {
			out[n] = true
		}
	}
	return out
}

// AmountsOn counts the amounts with decimals on a row.
func (r *Page) AmountsOn(rw *layout.Row) int {
	n := 0
	for _, c := range r.OnRow(rw.Index, doc.Money) {
		if c.Decimals > 0 {
			n++
		}
	}
	return n
}

// AmountsAround gives the amounts within n rows of rw on its page, without its own.
func (r *Page) AmountsAround(rw *layout.Row, n int) []Candidate {
	var out []Candidate
	for i := max(0, rw.Index-n); i <= rw.Index+n && i < len(r.Layout.Rows); i++ {
		if i != rw.Index && r.Layout.Rows[i].Page == rw.Page {
			out = append(out, r.OnRow(i, doc.Money)...)
		}
	}
	return out
}

// LastAmount gives the last place where an amount stands.
func (r *Page) LastAmount(n int64) *Candidate {
	for i := len(r.Candidates) - 1; i >= 0; i-- {
		if v, ok := r.Candidates[i].withCents(); ok && v == n {
			return &r.Candidates[i]
		}
	}
	return nil
}

// MaxTwin is by how much, in hundredths, a till that knows no smaller coin than
// five rounds.
const MaxTwin = 4
