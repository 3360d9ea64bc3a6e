package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// This file reads a block of amounts from top to bottom as a running calculation.

// step is a line of a calculation. Its amount has the sign with which it counts.
type step struct {
	entry
	role role
}

// calculation is a series of lines that adds up exactly. It ends with a result.
type calculation struct {
	// opening is the printed subtotal, or the line items if there is none.
	opening block
	steps   []step
	// before and after are the other lines of the block.
	before, after []step
	// cumulative means that the opening or a result is labelled as the amount billed to date.
	cumulative bool
}

// maxSteps is the most lines that may follow the opening of a calculation.
const maxSteps = 16

// lines returns the steps with one of the given roles, except for terms of zero.
func (c *calculation) lines(roles ...role) (out block) {
	for _, s := range c.steps {
		if slices.Contains(roles, s.role) && (s.Minor() != 0 || s.role == roleResult) {
			out = append(out, s.entry)
		}
	}
	return out
}

func (c *calculation) adjustments() block { return c.lines(roleDiscount, roleBilled, roleCharge) }
func (c *calculation) taxes() block       { return c.lines(roleTax, roleRated) }
func (c *calculation) deductions() block  { return c.lines(rolePayment, roleWithheld, roleUnknown) }

// net returns the amounts that add up to the net total.
func (c *calculation) net() block { return slices.Concat(c.opening, c.adjustments()) }

// closing returns the last result.
func (c *calculation) closing() entry {
	results := c.lines(roleResult)
	return results[len(results)-1]
}

// hasTerms reports whether anything is added or deducted. Otherwise the results only repeat the opening.
func (c *calculation) hasTerms() bool {
	return len(c.adjustments())+len(c.taxes())+len(c.deductions()) > 0
}

// isGuess reports whether only the arithmetic shows a deduction. The parts of a total look the same.
func (c *calculation) isGuess() bool {
	return !isDueLabel(c.closing().label) &&
		slices.ContainsFunc(c.lines(roleUnknown), func(e entry) bool { return e.unsigned && !locale.Has("less", e.label) })
}

// totals returns the lines that state the total: the results after the last change of the price and before the first
// deduction. They differ at most by rounding. An opening that nothing changes is one of them.
func (c *calculation) totals() (out block) {
	if len(c.opening) == 1 {
		out = block{c.opening[0]}
	}
	isDeducted := false
	for _, s := range c.steps {
		switch {
		case s.role == roleResult && !isDeducted:
			out = append(out, s.entry)
		case s.isDeduction():
			isDeducted = true
		case s.changesPrice():
			out = nil
		}
	}
	return out
}

// has reports whether amount, in hundredths and with either sign, is printed in c or is its net total or tax.
func (c *calculation) has(amount int64) bool {
	is := func(n int64) bool { return value.Abs(n) == value.Abs(amount) }
	return is(c.opening.sum()) || is(c.net().sum()) || is(c.taxes().sum()) || is(c.net().sum()+c.taxes().sum()) ||
		slices.ContainsFunc(c.steps, func(s step) bool { return is(s.Minor()) })
}

// entriesOf returns the entries of steps.
func entriesOf(steps []step) (out block) {
	for _, s := range steps {
		out = append(out, s.entry)
	}
	return out
}

func (s step) changesPrice() bool {
	return s.Minor() != 0 && slices.Contains([]role{roleDiscount, roleBilled, roleCharge, roleTax, roleRated}, s.role)
}

func (s step) isDeduction() bool {
	return s.Minor() != 0 && slices.Contains([]role{rolePayment, roleWithheld, roleUnknown}, s.role)
}

// calculate follows lines from the opening for as long as they add up. It returns nil if they reach no result.
func (r *Reader) calculate(opening block, lines []step) *calculation {
	c := &calculation{opening: opening, cumulative: len(opening) == 1 && locale.Has("billed to date", opening[0].label)}
	running, closed := opening.sum(), 0 // closed is the number of steps up to the last result
	for k, s := range lines[:min(len(lines), maxSteps)] {
		pending := c.steps[closed:]
		if r.repeats(s, running, pending, lines[k+1:]) || includeTaxes(pending, running-s.Minor()) ||
			s.role == roleResult && withholdTax(pending, running-s.Minor()) {
			c.cumulative = c.cumulative || locale.Has("billed to date", s.label)
			c.steps = append(c.steps, step{s.entry, roleResult})
			running, closed = s.Minor(), len(c.steps)
			continue
		}
		term, ok := r.asTerm(c, s, pending)
		if !ok {
			break
		}
		if c.steps = append(c.steps, term); term.changesPrice() || term.isDeduction() {
			running += term.Minor()
		}
	}
	if closed == 0 {
		return nil
	}
	for closed < len(c.steps) && c.steps[closed].role == roleIncluded {
		closed++
	}
	c.steps, c.after = c.steps[:closed], lines[closed:]
	r.markChargesBesideZeroTax(c)
	return c
}

// markChargesBesideZeroTax turns the steps of c that only have a percentage into charges, if every line that is labelled as
// a tax is zero: "Service 10% 95.00; VAT 0% 0.00". The name of a town still labels a local tax.
func (r *Reader) markChargesBesideZeroTax(c *calculation) {
	if len(c.lines(roleTax)) > 0 || !slices.ContainsFunc(c.steps, func(s step) bool { return s.role == roleTax }) {
		return
	}
	for i, s := range c.steps {
		if s.role == roleRated && !r.namesPlace(s.entry) {
			c.steps[i].role = roleCharge
		}
	}
}

// repeats reports whether s states the running sum, exactly or rounded. pending are the steps since the last result,
// and below the lines after s.
func (r *Reader) repeats(s step, running int64, pending, below []step) bool {
	off := value.Abs(s.Minor() - running)
	hasTerm := slices.ContainsFunc(pending, func(p step) bool { return p.changesPrice() || p.isDeduction() })
	isRounded := slices.ContainsFunc(pending, func(p step) bool { // the rounding may be that of unrounded taxes
		return p.role == roleRounding && p.Minor() != 0 && value.Abs(off-value.Abs(p.Minor())) <= 1
	})
	if off != 0 && !isRounded && !r.page.IsRounding(running, s.Minor()) {
		return false
	}
	if off != 0 && !isRounded && hasTerm && !r.isTaxed(s.Minor()) && !r.fitRates(pending, running) {
		return false // without a rounding line, the difference may be a misread digit
	}
	paysAll := len(below) > 0 && below[0].Minor() == 0 && below[0].role == roleResult
	switch {
	case s.role == roleResult, isDueLabel(s.label) && s.role != roleForeign:
		return true
	case s.role == roleForeign, s.role == rolePayment, s.role == roleRounding, running != 0 && paysAll:
		return false
	}
	return hasTerm || s.role == roleUnknown || locale.Has("sums", s.label) || locale.Has("subtotals", s.label)
}

// fitRates reports whether each of the pending steps, which lead to running, is a tax at the rate on its line.
func (r *Reader) fitRates(pending []step, running int64) bool {
	lines := (&calculation{steps: pending}).taxes()
	return len(lines) == len(pending) && !slices.ContainsFunc(lines, func(e entry) bool {
		rates := r.page.CandidatesOnRow(e.Row, doc.Percent)
		return len(rates) != 1 || !taxes.IsTaxOn(rates[0], running-lines.sum(), e.Minor())
	})
}

// includeTaxes reports whether the pending steps are taxes that add up to excess, by which the running sum exceeds the
// next result. It then marks them as included: "Subtotal 110, GST 10, Total 110".
func includeTaxes(pending []step, excess int64) bool {
	for _, p := range pending {
		if p.Minor() != 0 && p.role != roleTax {
			return false
		}
		excess -= p.Minor()
	}
	if excess != 0 || !slices.ContainsFunc(pending, step.changesPrice) {
		return false
	}
	for i := range pending {
		pending[i].role = roleIncluded
	}
	return true
}

// withholdTax reports whether one of the pending taxes, printed without a sign, was added to the running sum but has to
// be deducted, so that the sum exceeds the next result by excess. It then marks that tax as withheld. The first tax is
// exempt, because "Total 119, VAT 19, Net 100" deducts nothing.
func withholdTax(pending []step, excess int64) bool {
	first := slices.IndexFunc(pending, func(p step) bool { return p.role == roleTax })
	for i, p := range slices.Backward(pending) {
		if i > first && p.role == roleTax && excess > 0 && 2*p.Minor() == excess {
			pending[i] = step{p.negated(), roleWithheld}
			return true
		}
	}
	return false
}

// isDeductedTax reports whether s is labelled as a tax, but reduces the running sum. Whatever its name, such an amount is
// not part of the tax total, unless it is the tax on a negative net amount or cancels the tax for a reverse charge.
func (r *Reader) isDeductedTax(s step) bool {
	isDeducted := (s.Minor() < 0 || locale.HasPrefix("less", s.label)) && !locale.Has("reverse charge", s.label)
	return s.role == roleTax && isDeducted && !slices.ContainsFunc(r.taxes.Find(), func(x taxes.Row) bool {
		return x.Basis.Minor() < 0 && samePosition(x.Amount, s.Candidate)
	})
}

// asTerm returns s with the role and the sign that it has as the next step of c, or false if it cannot continue c.
// pending are the steps of c since its last result.
func (r *Reader) asTerm(c *calculation, s step, pending []step) (step, bool) {
	if r.isDeductedTax(s) {
		s.role = roleWithheld
	}
	if s.role == roleTax && len(c.taxes()) == 0 {
		for i, p := range pending {
			if p.role == roleUnknown && !p.unsigned { // a discount under any name precedes the tax
				pending[i].role = roleDiscount
			}
		}
	}
	isTaxedTotal := len(c.taxes()) > 0 && len(c.totals()) > 0
	switch {
	case s.Minor() == 0:
		return s, s.role != roleResult || !isDueLabel(s.label)
	case sumsUp(s, pending):
		return step{s.entry, roleNote}, true
	case s.role == roleResult, s.role == roleForeign:
		return s, false
	case s.role == rolePayment && c.cumulative && len(c.lines(roleBilled)) == 0:
		s.role = roleBilled
	case isTaxedTotal && (s.role == roleDiscount || s.role == roleBilled || s.role == roleRated):
		s.role = roleUnknown // it includes tax, or is none of the price
	case s.role == roleBilled && len(c.taxes()) > 0, s.role == roleTax && isTaxedTotal:
		return s, false
	}
	isNetOrTax := s.Value == r.net.best().Value || s.Value == r.tax.best().Value && r.tax.proven
	if s.role == roleUnknown && (isNetOrTax || r.IsLineItem(s.Candidate)) {
		return s, false // the parts of a total look like a deduction and a remainder
	}
	reduces := s.role == roleDiscount || s.role == roleBilled || s.isDeduction() || locale.HasPrefix("less", s.label)
	if reduces && s.Minor() > 0 {
		s.entry = s.negated()
	}
	followsWithholding := s.role == roleTax && len(c.lines(rolePayment, roleUnknown)) == 0 &&
		!slices.ContainsFunc(c.lines(roleWithheld), func(e entry) bool { return withheldRole(e.label) == doc.TotalRetention })
	return s, !s.changesPrice() || len(c.deductions()) == 0 || followsWithholding
}

// sumsUp reports whether s is the sum of the pending steps that have its role, such as "Total tax" below two taxes.
func sumsUp(s step, pending []step) bool {
	parts := (&calculation{steps: pending}).lines(s.role)
	return s.role != roleUnknown && value.Abs(parts.sum()) == value.Abs(s.Minor()) && (len(parts) > 1 || locale.Has("sums", s.label))
}

// findCalculations returns the calculations in b. Each opens with one of its lines, with the line items, or with all
// the lines above its first step.
func (r *Reader) findCalculations(b block) (out []*calculation) {
	b, lines := slices.Clone(b), make([]step, len(b))
	for i := range b {
		if b[i].label == "" && r.page.NonLatin { // in right-to-left text, the label may follow the amount
			b[i].label = r.rowText(b[i].Candidate)
		}
		lines[i] = step{b[i], r.roleOf(b[i])}
	}
	add := func(opening block, from, to int) {
		if opening.sum() <= 0 {
			return
		}
		if c := r.calculate(opening, lines[to:]); c != nil && r.isConsistent(c) && (c.hasTerms() || r.roleOf(c.closing()) == roleResult) {
			c.before, out = lines[:from], append(out, c)
		}
	}
	isSummary := func(s step) bool { return s.role != roleUnknown && s.role != roleForeign && s.role != roleRated }
	first := slices.IndexFunc(lines, func(s step) bool { return isSummary(s) && (s.role != roleCharge || !r.IsLineItem(s.Candidate)) })
	if first >= 0 {
		add(r.itemsAbove(b[first].Row), 0, first)
	}
	if first > 1 {
		add(b[:first], 0, first)
	}
	for i, s := range lines {
		if s.role != roleRounding && s.role != roleIncluded && (s.role != roleForeign || r.isPriced(s.entry)) {
			add(b[i:i+1], i, i+1)
		}
	}
	return out
}

// findDistantBalances returns the calculations that begin in b, and whose deductions lead to a result further down in
// the same column, after a gap.
func (r *Reader) findDistantBalances(b block) []*calculation {
	last := b[len(b)-1]
	below := slices.DeleteFunc(slices.Concat(r.findBlocks()...), func(e entry) bool {
		return e.Page != last.Page || e.Row <= last.Row || !r.inColumn(last.Candidate, e.Candidate)
	})
	if len(below) == 0 {
		return nil
	}
	return slices.DeleteFunc(r.findCalculations(slices.Concat(b, below[:min(len(below), restWithin)])), func(c *calculation) bool {
		return len(c.deductions()) == 0 || c.opening[0].Row > last.Row || c.closing().Row <= last.Row
	})
}

// itemsAbove returns the amounts of the line items above the row with the given index.
func (r *Reader) itemsAbove(row int) (out block) {
	for _, c := range r.itemAmounts() {
		if c.Row < row {
			out = append(out, entry{Candidate: c})
		}
	}
	return out
}

// isConsistent reports whether the taxes of c are plausible for its net amount. An amount that only has a percentage
// must be that share of the subtotal or net amount, and counts as a tax only beside another.
func (r *Reader) isConsistent(c *calculation) bool {
	net, tax, rated := c.net().sum(), c.taxes().sum(), c.lines(roleRated)
	return net > 0 && tax >= 0 && taxes.IsPlausible(tax, net) && (len(rated) == 0 || len(c.taxes()) > 1) &&
		!slices.ContainsFunc(rated, func(e entry) bool {
			rate := r.page.CandidatesOnRow(e.Row, doc.Percent)[0]
			return !taxes.IsTaxOn(rate, net, e.Minor()) && !taxes.IsTaxOn(rate, c.opening.sum(), e.Minor())
		})
}
