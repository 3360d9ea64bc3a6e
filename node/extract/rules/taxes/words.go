package taxes

import (
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// RateForm is a pattern fragment that matches a rate with a percent sign.
const RateForm = `\d{1,2}(?:[.,]\d+)?\s?%`

var (
	// TakenStart matches the start of a discount row.
	TakenStart = locale.NewPattern(`(?i)^\W*(?:{less}\W+)?(?:\d+(?:[.,]\d+)?\s?%\s)?(?:{before changes} ?)?{discounts}`)
	// AddedStart matches the start of a surcharge row.
	AddedStart = locale.NewPattern(`(?i)^\W*(?:{before changes} ?)?{surcharges}`)
	// Exempt matches a reason why a supply is not taxed.
	Exempt = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}|{exports}|{intra community}`)
	// denied matches a negative answer to a form's question about tax exemption: "Reverse charge (Y/N): N".
	denied = locale.NewPattern(`(?i)(?:{reverse charge}|{tax free})[^\t\d]{0,25}[\s:?–-](?:{denials}|n)\.?(?:\t|$)`)
	// serviceCharge matches the start of a tip or service charge row, which has a rate like a tax.
	serviceCharge = locale.NewPattern(`(?i)^\W*(?:` + RateForm + `\s?)?{tips}`)
	// namedFee and namedDiscount match a short label that ends in a word for a fee or a discount, with an optional rate.
	namedFee      = locale.NewPattern(`(?i)^(?:\S+ ){0,2}{fees}\PL*$`)
	namedDiscount = locale.NewPattern(`(?i)^(?:\S+ ){0,2}{discounts}\PL*$`)
)

// HasKeyword reports whether text contains a word for a sales tax or VAT.
func HasKeyword(text string) bool { return locale.Has("taxes", text) }

// IsHeading reports whether a column's heading names a tax itself, rather than amounts with or without tax.
func IsHeading(heading string) bool {
	words := strings.Fields(heading)
	for i, w := range words {
		if HasKeyword(w) && (i == 0 || !locale.Is("with or without", words[i-1])) {
			return true
		}
	}
	return false
}

// DeniesExemption reports whether text names a tax exemption only to state that it does not apply: "Reverse charge: No".
func DeniesExemption(text string) bool { return denied.MatchString(text) }

// IsFreight reports whether text starts with a word for freight. Freight inside the line item table is an ordinary
// item.
func IsFreight(text string) bool { return locale.HasPrefix("carriage", text) }

// IsServiceCharge reports whether text starts like a tip or service charge, which is not a tax.
func IsServiceCharge(text string) bool { return serviceCharge.MatchString(text) }

// IsAdjustment reports whether text starts like a discount or surcharge.
func IsAdjustment(text string) bool {
	return TakenStart.MatchString(text) || AddedStart.MatchString(text)
}

// EndsInFee reports whether label is short and ends in a word for a fee, as "Handling fee" does.
func EndsInFee(label string) bool { return namedFee.MatchString(label) }

// IsNamedDiscount reports whether label names a discount on this invoice, as "Quantity discount" does. "Total after
// discount" and "Early payment discount" do not.
func IsNamedDiscount(label string) bool {
	return namedDiscount.MatchString(label) && !locale.Has("sums", label) && !locale.Has("cash discounts", label) &&
		!locale.Has("with or without", label)
}

// isOtherCharge reports whether rw states a discount, surcharge, tip or withholding, which may have a rate like a tax.
func (r *Reader) isOtherCharge(rw *layout.Row) bool {
	if IsAdjustment(rw.Text) || IsServiceCharge(rw.Text) || r.isWithholding(rw) {
		return true
	}
	return r.isRatedWithoutKeyword(rw) && (EndsInFee(rw.Text) || IsNamedDiscount(rw.Text) || IsFreight(rw.Text)) || r.IsRatedBesideZeroTax(rw)
}

// isRatedWithoutKeyword reports whether rw has one amount and one percentage, and names no tax.
func (r *Reader) isRatedWithoutKeyword(rw *layout.Row) bool {
	return r.page.AmountsOn(rw) == 1 && len(r.page.CandidatesOnRow(rw.Index, doc.Percent)) == 1 && !r.HasKeywordNear(rw.Index, 0)
}

// IsRatedBesideZeroTax reports whether rw has an amount with a percentage that cannot be the tax, because a row nearby labels
// a tax of zero, and no row labels another amount as a tax.
func (r *Reader) IsRatedBesideZeroTax(rw *layout.Row) (isNear bool) {
	if !r.isRatedWithoutKeyword(rw) {
		return false
	}
	for _, l := range r.Lines() {
		if len(l.Amounts) == 0 || locale.Has("with or without", l.Text) {
			continue
		}
		if l.Amounts[len(l.Amounts)-1].Minor() != 0 {
			return false
		}
		isNear = isNear || l.Page == rw.Page && value.Abs(l.Index-rw.Index) <= Reach
	}
	return isNear
}

// isWithholding reports whether the only rate on rw is that of a withholding tax.
func (r *Reader) isWithholding(rw *layout.Row) bool {
	rates := r.page.CandidatesOnRow(rw.Index, doc.Percent)
	return len(rates) == 1 && locale.Has("withholding taxes", rw.TextOf(rw.CellOf(rates[0].At.From)))
}

// Line is a row that contains a tax keyword, with its rates and amounts.
type Line struct {
	*layout.Row
	Rates   []page.Candidate
	Amounts []page.Candidate // with cents
}

// Lines returns the rows that contain a tax keyword, top to bottom. The result is cached.
func (r *Reader) Lines() []Line {
	if r.lines == nil {
		r.lines = []Line{}
		for _, rw := range r.page.Layout.Rows {
			if HasKeyword(rw.Text) {
				r.lines = append(r.lines, Line{rw, r.page.CandidatesOnRow(rw.Index, doc.Percent), WithCents(r.page.ByRow[rw.Index])})
			}
		}
	}
	return r.lines
}

// linesUpTo returns the rows that contain a tax keyword, such as "VAT", from the top of rw's page down to and
// including rw.
func (r *Reader) linesUpTo(rw *layout.Row) []Line {
	lines := r.Lines()
	lines = lines[:sort.Search(len(lines), func(k int) bool { return lines[k].Index > rw.Index })]
	return lines[sort.Search(len(lines), func(k int) bool { return lines[k].Page >= rw.Page }):]
}

// HasKeywordNear reports whether a tax keyword, such as "VAT", is on the row with the given index or at most rowsAbove rows
// higher on the same page.
func (r *Reader) HasKeywordNear(row, rowsAbove int) bool {
	lines := r.linesUpTo(r.page.Layout.Rows[row])
	return len(lines) > 0 && row-lines[len(lines)-1].Index <= rowsAbove
}

// HasKeywordFor reports whether a tax keyword, such as "VAT", is on the row of the amount c or directly above c.
func (r *Reader) HasKeywordFor(c page.Candidate) bool {
	rw := r.page.Layout.Rows[c.Row]
	return r.HasKeywordNear(c.Row, 0) || HasKeyword(r.page.Layout.TextAbove(rw, rw.CellOf(c.At.From)))
}

// WithCents returns the amounts in cs that are printed with two decimals.
func WithCents(cs []page.Candidate) (out []page.Candidate) {
	for _, c := range cs {
		if c.Type == doc.Money && c.Decimals == 2 {
			out = append(out, c)
		}
	}
	return out
}

// Sum returns the total of the amounts in cs, in hundredths.
func Sum(cs []page.Candidate) (n int64) {
	for _, c := range cs {
		n += c.Minor()
	}
	return n
}
