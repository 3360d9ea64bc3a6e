package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// taxLines returns the most detailed lines that add up to the tax total: the rows of the tax table, the parts in the
// calculation, the taxes by rate elsewhere on the page, or total itself. bases are the sums that may be taxed.
func (b *lineBuilder) taxLines(total entry, parts block, bases []int64) (out []line) {
	table := b.taxTable()
	if len(table) >= max(1, len(parts)) && sumOfLines(table) == total.Minor() {
		out, parts = table, nil
	} else if total.Value != "" && len(parts) == 0 {
		parts = block{total}
	}
	if by, ok := b.taxes.BreakDown(b.amountOf(b.checks.Gross).Minor()); ok && taxes.Sum(by.Taxes) == total.Minor() {
		for _, net := range by.Nets {
			bases = append([]int64{net.Minor()}, bases...)
		}
		if len(parts) == 1 && len(by.Taxes) > 1 {
			parts = nil
			for _, tax := range by.Taxes {
				parts = append(parts, b.entryAt(tax))
			}
		}
	}
	if rated := b.ratedTaxes(); len(parts) == 1 && len(rated) > 1 && rated.sum() == total.Minor() {
		parts = rated
	}
	for _, e := range parts {
		out = append(out, line{entry: e, role: doc.TotalTax})
	}
	for i, l := range out {
		if l.base == "" {
			out[i] = b.withTaxRate(l, bases)
		}
	}
	b.divideNet(out)
	return out
}

// divideNet sets the bases of several taxes that are printed only with their rates, if these bases make up the running sum.
func (b *lineBuilder) divideNet(lines []line) {
	if len(lines) < 2 || slices.ContainsFunc(lines, func(l line) bool { return l.base != "" || value.Hundredths(l.rate) <= 0 }) {
		return
	}
	bases, rest, lowest := make([]int64, len(lines)), b.running, 0
	for i, l := range lines {
		bases[i] = l.Minor() * taxes.Whole / value.Hundredths(l.rate)
		if rest -= bases[i]; value.Hundredths(l.rate) < value.Hundredths(lines[lowest].rate) {
			lowest = i
		}
	}
	bases[lowest] += rest // the lowest rate determines its base least exactly
	if taxes.IsTaxOn(page.Candidate{Value: lines[lowest].rate}, bases[lowest], lines[lowest].Minor()) {
		for i := range lines {
			lines[i].base = b.page.FormatAmount(bases[i])
		}
	}
}

// ratedTaxes returns the last amount of each row that names a tax and one rate.
func (b *lineBuilder) ratedTaxes() (out block) {
	for _, l := range b.taxes.Lines() {
		if len(l.Rates) == 1 && len(l.Amounts) > 0 {
			out = append(out, b.entryAt(l.Amounts[len(l.Amounts)-1]))
		}
	}
	return slices.DeleteFunc(out, func(e entry) bool {
		return e.Minor() == 0 || validate.ReducesAmount(e.Minor(), b.running) || MentionsWithholding(e.label)
	})
}

func sumOfLines(lines []line) (sum int64) {
	for _, l := range lines {
		sum += l.Minor()
	}
	return sum
}

// taxTable returns the rows of the extracted tax table.
func (b *lineBuilder) taxTable() (out []line) {
	i := b.page.FieldWithRole(doc.RoleTaxBreakdown)
	if i < 0 {
		return nil
	}
	for _, row := range lookup.FieldOrZero(b.found, b.page.Fields[i].Name).Rows {
		out = append(out, line{
			entry: b.entryOf(lookup.FieldOrZero(row, "amount")), role: doc.TotalTax,
			rate: lookup.FieldOrZero(row, "rate").Value, base: lookup.FieldOrZero(row, "basis").Value,
		})
	}
	return out
}

// withTaxRate returns the tax l with the rate in its label, or else with a rate that is printed elsewhere and leads from
// one of bases to l.
func (b *lineBuilder) withTaxRate(l line, bases []int64) line {
	if l = b.withPrintedRate(l, bases); l.rate != "" || l.Minor() == 0 {
		return l
	}
	var rates []page.Candidate
	for _, rw := range b.page.Layout.Rows {
		rates = append(rates, b.page.CandidatesOnRow(rw.Index, doc.Percent)...)
	}
	for _, c := range b.page.Places(doc.Money, l.Value) {
		rates = append(rates, slices.DeleteFunc(b.taxes.BareRates(b.page.Layout.Rows[c.Row]), func(rate page.Candidate) bool {
			return rate.At.Overlaps(c.At)
		})...)
	}
	for _, rate := range rates {
		if base := b.findBase(rate, l.Minor(), bases); base != "" {
			l.rate, l.base = rate.Value, base
			break
		}
	}
	return l
}

// withPrintedRate returns l with the only percentage between the start of its label and its amount, and with the last of
// bases to which that percentage applies.
func (b *lineBuilder) withPrintedRate(l line, bases []int64) line {
	if !l.isPrinted() {
		return l
	}
	rw := b.page.Layout.Rows[l.Row]
	start := strings.LastIndex(rw.Text[:rw.Starts[l.At.From]], l.label)
	rates := slices.DeleteFunc(b.page.CandidatesOnRow(l.Row, doc.Percent), func(rate page.Candidate) bool {
		return rate.At.From >= l.At.From || l.label != "" && rw.Starts[rate.At.From] < start
	})
	if len(rates) == 1 {
		rate := withoutSign(rates[0])
		l.rate, l.base = rate.Value, b.findBase(rate, l.Minor(), bases)
	}
	return l
}

// findBase returns the last of bases of which amount is the share at rate, or "". Signs are ignored. A supplier may
// round the tax of each item, or calculate it from the gross amount with a rounded coefficient.
func (b *lineBuilder) findBase(rate page.Candidate, amount int64, bases []int64) string {
	const coefficientError = 2000 // one part in 2,000
	amount = value.Abs(amount)
	for _, base := range slices.Backward(bases) {
		off := value.Abs(value.Abs(base)*value.Hundredths(rate.Value)/taxes.Whole - amount)
		isClose := off < leastPaid && off <= amount/coefficientError
		if amount != 0 && (isClose || taxes.IsTaxOn(rate, value.Abs(base), amount)) {
			return b.page.FormatAmount(base)
		}
	}
	return ""
}
