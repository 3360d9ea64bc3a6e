package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// findAmounts returns the amount candidates in row r that do not overlap dates.
func findAmounts(r *layout.Row, h value.Hints, dates []Candidate) []Candidate {
	var out []Candidate
	add := func(start, end int, normalised string) {
		a, ok := value.ParseMoney(normalised, h)
		if parentheticalAmount.MatchString(r.Text[start:]) {
			a.Value = strings.TrimPrefix(a.Value, "-")
		}
		c := CandidateAt(r, doc.Money, start, end, a.Value)
		if ok && !OverlapsAny(c.At, dates) && !contradictsCell(r, c, h) {
			c.Currency, c.Decimals = a.Currency, a.Decimals
			if h.HasThreeDecimals() && a.Decimals == value.MaxDecimals {
				c.Decimals = 2 // the cross-checks rely on amounts with cents
			}
			out = append(out, c)
		}
	}
	unpadded := blankPadding(r.Text)
	text := value.BlankAttachedCurrency(unpadded, h.Currency)
	for _, m := range value.AmountSpans(text) {
		start, end := m[0], m[1]
		if start >= end || !value.StandsAlone(text, start, end) {
			continue
		}
		raw := unpadded[start:end]
		number := value.DigitsOnly(raw) && (len(raw) > 7 || len(raw) > 1 && raw[0] == '0') // an identifier, not an amount
		if number || monthAndYear.MatchString(raw) || strings.Contains(raw, " ") && !hasValidSpacing(raw, h) {
			continue
		}
		if rest, ok := strings.CutPrefix(raw, "S"); ok && h.DollarSigns && !strings.HasPrefix(rest, "$") { // "S8.20"
			raw = "$" + rest
		}
		add(start, end, raw)
	}
	for i, cell := range r.Cells { // "RM10:05" at the end of a cell, or "110-00" as a whole cell
		last := r.Tokens[cell.To-1].Text
		if m := misreadSeparator.FindStringSubmatch(last); m != nil && (m[1] != "" || i > 0 && cell.To-cell.From == 1) {
			add(r.Starts[cell.To-1], r.Starts[cell.To-1]+len(last), m[1]+m[2]+"."+m[3])
		}
	}
	return out
}

// hasValidSpacing is like value.HasValidAmountSpacing, and allows the third decimal of a currency that has one.
func hasValidSpacing(raw string, h value.Hints) bool {
	if last := strings.LastIndexAny(raw, ".,"); h.HasThreeDecimals() && value.DecimalsIn(raw) == value.MaxDecimals {
		raw = raw[:last+1] + raw[last+2:]
	}
	return value.HasValidAmountSpacing(raw)
}

// monthAndYear matches a month such as 12.2024, which resembles an amount with four decimals.
var monthAndYear = pattern.New(`^\W*[01]?\d\.(?:19|20)\d\d\W*$`)

// markOddTotals treats labelled amounts with one or four decimals, which some programs print, as amounts with cents.
// Their values are already rounded to cents. Unit prices and quantities have no such label and stay unchanged, and so
// does a tax rate before an amount. It modifies all in place and returns it.
func (r *Page) markOddTotals(all []Candidate) []Candidate {
	const longDecimals = 4
	isOdd := func(c Candidate) bool {
		return c.Type == doc.Money && (c.Decimals == longDecimals || c.Decimals == 1 && c.At.To == len(r.Layout.Rows[c.Row].Tokens))
	}
	totals := map[string]bool{}
	for _, c := range all {
		if isOdd(c) && slices.ContainsFunc(r.rowLabels[c.Row], func(m LabelMatch) bool {
			return r.Fields[m.Field].Type == doc.Money && m.Sim == 1 && m.At.From == m.cell().From && m.At.To <= c.At.From
		}) {
			totals[c.Value] = true
		}
	}
	for i, c := range all {
		if isOdd(c) && totals[c.Value] {
			all[i].Decimals = 2
		}
	}
	return all
}

// misreadSeparator matches an amount whose decimal separator was misread: as a dash or colon after a currency
// symbol, or as a dash without one.
var misreadSeparator = locale.NewPattern(`^(?:((?:{money signs}|\p{Sc})\s?\d{1,6})[-:]|(\d{1,6})-)(\d{2})$`)

// parentheticalAmount matches a bracketed amount within a sentence, where the brackets do not mean a negative
// amount.
var parentheticalAmount = pattern.New(`^\([^()-]+\) \p{Ll}{2}`)

// fixBracketedTaxBase corrects an amount that was parsed as negative because it is in brackets but is really a
// taxable amount. An example is 100.00 in "VAT 20 % (100.00)  20.00". amounts and rates hold the amounts and
// percentages of one row. It makes such an amount positive in place and returns amounts.
func fixBracketedTaxBase(amounts, rates []Candidate) []Candidate {
	for i, b := range amounts {
		basis := b.Minor()
		if basis >= 0 || !strings.Contains(b.Raw, "(") || len(rates) != 1 {
			continue
		}
		if slices.ContainsFunc(amounts, func(a Candidate) bool {
			return a.Minor() > 0 && a.Decimals == b.Decimals && value.Abs(-basis*value.Hundredths(rates[0].Value)-a.Minor()*hundredPercent) <= 2*hundredPercent
		}) {
			amounts[i].Value = value.Negate(b.Value)
		}
	}
	return amounts
}

// hundredPercent is 100% in hundredths of a percent.
const hundredPercent = 10000

// Totals returns the amounts that are labelled as a total, a tax or another money field, as in "Total: 12.50". The
// label must precede the amount on the same row.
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

// LabelledAmounts returns the set of amounts that follow the label of a money field, as in "Total: 12.50". The
// keys are the amounts in hundredths.
func (r *Page) LabelledAmounts() map[int64]bool {
	out := map[int64]bool{}
	for _, c := range r.Totals() {
		out[c.Minor()] = true
	}
	return out
}

// AmountsOn returns the number of amounts with decimals in rw.
func (r *Page) AmountsOn(rw *layout.Row) int {
	n := 0
	for _, c := range r.ByRow[rw.Index] {
		if c.Type == doc.Money && c.Decimals > 0 {
			n++
		}
	}
	return n
}

// AmountsAround returns the amounts within n rows of rw on the same page, excluding those in rw.
func (r *Page) AmountsAround(rw *layout.Row, n int) []Candidate {
	var out []Candidate
	for i := max(0, rw.Index-n); i <= rw.Index+n && i < len(r.Layout.Rows); i++ {
		if i != rw.Index && r.Layout.Rows[i].Page == rw.Page {
			out = append(out, r.CandidatesOnRow(i, doc.Money)...)
		}
	}
	return out
}

// LastAmount returns the last occurrence of the amount n, in hundredths, or nil.
func (r *Page) LastAmount(n int64) *Candidate {
	for i, c := range slices.Backward(r.Candidates) {
		if c.hasCents() && c.Minor() == n {
			return &r.Candidates[i]
		}
	}
	return nil
}

// MaxTwin is the largest difference, in hundredths, that rounding to a five-cent coin can make.
const MaxTwin = 4
