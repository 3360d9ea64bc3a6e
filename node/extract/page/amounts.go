package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// moneyOn finds the amounts of a row.
func moneyOn(r *layout.Row, h value.Hints, dates []Candidate) []Candidate {
	var out []Candidate
	add := func(start, end int, meant string) {
		a, ok := value.ParseMoney(meant, h)
		if aside.MatchString(r.Text[start:]) {
			a.Value = strings.TrimPrefix(a.Value, "-")
		}
		if c := CandidateAt(r, doc.Money, start, end, a.Value); ok && !OverlapsAny(c.At, dates) {
			c.Currency, c.Decimals = a.Currency, a.Decimals
			out = append(out, c)
		}
	}
	text := value.WithoutGlued(r.Text, h.Currency)
	for _, m := range value.AmountSpans(text) {
		start, end := m[0], m[1]
		if start >= end || !value.StandsAlone(text, start, end) {
			continue
		}
		raw := r.Text[start:end]
		number := value.DigitsOnly(raw) && (len(raw) > 7 || len(raw) > 1 && raw[0] == '0') // of something, not an amount
		if number || strings.Contains(raw, " ") && !value.SpacedAmount(raw) {
			continue
		}
		if rest, ok := strings.CutPrefix(raw, "S"); ok && h.DollarSigns && !strings.HasPrefix(rest, "$") { // "S8.20"
			raw = "$" + rest
		}
		add(start, end, raw)
	}
	for i, cell := range r.Cells { // "RM10:05" at the end of a cell, and "Total|110-00" where it fills one
		last := r.Tokens[cell.To-1].Text
		if m := misreadMark.FindStringSubmatch(last); m != nil && (m[1] != "" || i > 0 && cell.To-cell.From == 1) {
			add(r.Starts[cell.To-1], r.Starts[cell.To-1]+len(last), m[1]+m[2]+"."+m[3])
		}
	}
	return out
}

// misreadMark is an amount whose mark was read as another: with a sign before it any, without one a dash.
var misreadMark = locale.NewPattern(`^(?:((?:{money signs}|\p{Sc})\s?\d{1,6})[-:]|(\d{1,6})-)(\d{2})$`)

// aside is an amount in brackets behind which a sentence goes on: they are no minus.
var aside = pattern.New(`^\([^()-]+\) \p{Ll}{2}`)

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

// Totals gives the amounts of the document that stand behind the label of one of its sums.
func (r *Page) Totals() []Candidate {
	var out []Candidate
	for _, m := range r.Matches {
		for _, c := range r.ByRow[m.Row.Index] {
			if r.Fields[m.Field].Type == doc.Money && c.Type == doc.Money && c.At.From >= m.At.To {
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
		out[c.Minor()] = true
	}
	return out
}

// AmountsOn counts the amounts with decimals on a row.
func (r *Page) AmountsOn(rw *layout.Row) int {
	n := 0
	for _, c := range r.ByRow[rw.Index] {
		if c.Type == doc.Money && c.Decimals > 0 {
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
	for i, c := range slices.Backward(r.Candidates) {
		if c.hasCents() && c.Minor() == n {
			return &r.Candidates[i]
		}
	}
	return nil
}

// MaxTwin is by how much, in hundredths, a till that knows no smaller coin than
// five rounds.
const MaxTwin = 4
