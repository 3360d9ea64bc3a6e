package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file lists the calculation that leads to an invoice's final amounts, whether the rules or a template read them.

// line is a doc.TotalLine with the candidate from which it was read. A line that is not printed has no Raw text.
type line struct {
	entry
	role       doc.TotalRole
	rate, base string
}

// lineBuilder collects the lines of an invoice's totals from top to bottom.
type lineBuilder struct {
	*Reader
	found      []doc.Field
	isReviewed func(page.Candidate) bool

	lines   []line
	running int64
	sums    []int64 // each value that running has had
}

// Lines returns the calculation of an invoice whose final fields are fs, or nil if the document is not an invoice or
// has no total. Each result equals the sum of the terms above it; a gap is a derived term of unknown role. isReviewed
// reports whether a confirmed invoice in the same layout had an amount under the same label. Lines is valid after
// Reconcile.
func (r *Reader) Lines(fs []doc.Field, isReviewed func(page.Candidate) bool) []doc.TotalLine {
	b := &lineBuilder{Reader: r, found: fs, isReviewed: isReviewed}
	gross, due := b.amountOf(r.checks.Gross), b.amountOf(r.checks.Due)
	if !r.isInvoice() || gross.Value == "" {
		return nil
	}
	b.addPrice(gross)
	b.addResult(gross, b.roleAfterTax)
	count := len(b.lines)
	b.addSettlement(due)
	if due.Value != "" && (len(b.lines) > count || due.Value != gross.Value) {
		b.addResult(due, b.roleAfterTotal)
	}
	b.addUnexplained(gross, due)
	out := make([]doc.TotalLine, len(b.lines))
	for i, l := range b.lines {
		out[i] = b.export(l)
	}
	return out
}

func (b *lineBuilder) export(l line) doc.TotalLine {
	out := doc.TotalLine{
		Role: l.role, Amount: b.page.FormatAmount(l.Minor()), Rate: l.rate, Base: l.base,
		Label: strings.Join(strings.Fields(l.label), " "), Derived: !l.isPrinted(),
	}
	if l.isPrinted() {
		cell := b.page.NewCell(doc.FieldSpec{}, l.Candidate, 0, "")
		out.Page, out.Box, out.Source = cell.Page, cell.Box, cell.Source
	}
	return out
}

func (e entry) isPrinted() bool { return e.Raw != "" }

// calculated returns an entry for an amount, in hundredths, that is not printed.
func (b *lineBuilder) calculated(amount int64) entry {
	return entry{Candidate: page.Candidate{Value: b.page.FormatAmount(amount), Row: -1}}
}

// amountOf returns the final amount of the field at index i of the document type. Its value is empty if there is none.
func (b *lineBuilder) amountOf(i int) entry {
	if i < 0 {
		return entry{}
	}
	return b.entryOf(lookup.FieldOrZero(b.found, b.page.Fields[i].Name))
}

// entryOf returns the amount of f with its label and position, if the page prints that amount where f was read.
func (b *lineBuilder) entryOf(f doc.Field) entry {
	amount, ok := value.Minor(f.Value)
	if !ok {
		return entry{}
	}
	for _, c := range slices.Concat(b.page.Places(doc.Money, f.Value), b.page.Places(doc.Money, value.Negate(f.Value))) {
		if f.Box != nil && b.page.PageNumber(c.Page) == f.Page && c.Box.Overlaps(*f.Box) {
			e := b.entryAt(c)
			e.Value = f.Value
			return e
		}
	}
	return b.calculated(amount)
}

// add appends a term.
func (b *lineBuilder) add(l line) {
	b.running += l.Minor()
	b.lines, b.sums = append(b.lines, l), append(b.sums, b.running)
}

// addTerm appends e with its printed rate, unless e is zero.
func (b *lineBuilder) addTerm(role doc.TotalRole, e entry) {
	if e.Minor() != 0 {
		b.add(b.withPrintedRate(line{entry: e, role: role}, b.sums))
	}
}

// addResult appends result, after the terms that still separate it from the running sum. roleOf names these terms.
func (b *lineBuilder) addResult(result entry, roleOf func(entry) doc.TotalRole) {
	if value.Abs(result.Minor()-b.running) >= leastPaid {
		for _, e := range b.findTerms(result) {
			b.addTerm(roleOf(e), e)
		}
	}
	if rest := result.Minor() - b.running; value.Abs(rest) < leastPaid {
		b.addTerm(doc.TotalRounding, b.findRounding(rest))
	} else {
		b.addTerm(doc.TotalUnknown, b.calculated(rest))
	}
	b.lines = append(b.lines, line{entry: result, role: doc.TotalResult})
}

// addPrice appends the line items, discounts, charges and taxes that lead to gross.
func (b *lineBuilder) addPrice(gross entry) {
	net, tax := b.amountOf(b.checks.Net), b.amountOf(b.checks.Tax)
	if net.Value == "" || net.Value == gross.Value && tax.Minor() != 0 {
		net = b.calculated(gross.Minor() - tax.Minor())
	}
	if c := b.calculation; c != nil && c.taxes().sum() == tax.Minor() && b.netTerms().sum() == net.Minor() {
		b.addCalculatedPrice(c, tax)
		return
	}
	items, discount, charge := b.amountOf(b.checks.Base), b.amountOf(b.checks.Taken), b.amountOf(b.checks.Added)
	if items.Value != "" && items.Value != net.Value && items.Minor()-discount.Minor()+charge.Minor() == net.Minor() {
		b.add(line{entry: items, role: doc.TotalItems})
		b.addTerm(doc.TotalDiscount, discount.negated())
		b.addTerm(doc.TotalCharge, charge)
	} else {
		b.add(line{entry: net, role: doc.TotalItems})
	}
	for _, l := range b.taxLines(tax, nil, b.sums) {
		b.add(l)
	}
}

// addCalculatedPrice appends the opening of c, its discounts and charges, and the lines of tax.
func (b *lineBuilder) addCalculatedPrice(c *calculation, tax entry) {
	items := c.opening[0]
	if len(c.opening) > 1 {
		items = b.calculated(c.opening.sum())
	}
	b.add(line{entry: items, role: doc.TotalItems})
	taxed, untaxed := b.splitAtTax(c)
	for _, e := range taxed {
		switch {
		case c.lines(roleBilled).contains(e.Candidate):
			b.addTerm(doc.TotalBilled, e)
		case e.Minor() < 0:
			b.addTerm(doc.TotalDiscount, e)
		default:
			b.addTerm(doc.TotalCharge, e)
		}
	}
	for _, l := range b.taxLines(tax, c.taxes(), b.sums) {
		b.add(l)
	}
	for _, e := range untaxed {
		b.addTerm(b.roleAfterTax(e), e)
	}
}

// addSettlement appends the arrears and the deductions that follow the total. due may be empty.
func (b *lineBuilder) addSettlement(due entry) {
	b.addTerm(doc.TotalArrears, b.amountOf(b.checks.Balance))
	leadsToDue := func(sum int64) bool { return due.Value == "" || value.Abs(b.running+sum-due.Minor()) < leastPaid }
	if b.hasDeductions() && leadsToDue(b.calculation.deductions().sum()) {
		for _, e := range b.calculation.deductions() {
			b.addTerm(b.roleAfterTotal(e), e)
		}
		return
	}
	paid := b.amountOf(b.checks.Paid)
	if due.Value != "" && due.Minor() == 0 && !b.isPrintedPayment(paid) {
		paid = b.calculated(b.running)
		if !due.isPrinted() {
			paid.label = lookup.FieldOrZero(b.found, b.page.Fields[b.checks.Due].Name).Raw
		}
	}
	if leadsToDue(-paid.Minor()) {
		b.addTerm(doc.TotalPayment, paid.negated())
	}
}

// isPrintedPayment reports whether paid is printed, and is more than the total from which a payment was inferred.
func (b *lineBuilder) isPrintedPayment(paid entry) bool {
	return paid.isPrinted() && paid.Minor() != 0 && (!b.isListed(paid) || b.roleOf(paid) == rolePayment)
}

// isListed reports whether the printed amount e is already a line.
func (b *lineBuilder) isListed(e entry) bool {
	return slices.ContainsFunc(b.lines, func(l line) bool { return samePosition(l.Candidate, e.Candidate) })
}
