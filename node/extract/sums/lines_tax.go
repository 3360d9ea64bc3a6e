package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/lookup"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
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
	for _, e := range parts {
		out = append(out, line{entry: e, role: doc.TotalTax})
	}
	for i, l := range out {
		if l.base == "" {
			out[i] = b.withTaxRate(l, bases)
		}
	}
	return out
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

// findBase returns the last of bases of which amount is the share at rate, or "". Signs are ignored.
func (b *lineBuilder) findBase(rate page.Candidate, amount int64, bases []int64) string {
	for _, base := range slices.Backward(bases) {
		if amount != 0 && taxes.IsTaxOn(rate, value.Abs(base), value.Abs(amount)) {
			return b.page.FormatAmount(base)
		}
	}
	return ""
}
