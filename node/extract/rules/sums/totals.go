package sums

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Confirms reports whether the block of totals adds up exactly, and amount, in hundredths, is its value for the field at
// the given index of the document type. The total, the net total and the tax also need a conclusive calculation. An amount
// due is confirmed only after a deduction, and relies on a confirmed total. It is valid after Reconcile.
func (r *Reader) Confirms(field int, amount int64) bool {
	return field >= 0 && field < len(r.fields) && r.fields[field].calculated != nil && *r.fields[field].calculated == amount
}

// confirm records amount, in hundredths, as the value that the calculation of the totals has for f.
func (f *amountField) confirm(amount int64) { f.calculated = &amount }

// applyCalculation sets the amount fields from the calculation that leads to the document's total, if there is one. A
// conclusive calculation precedes others, then the larger total, the longer calculation, and a printed subtotal.
func (r *Reader) applyCalculation() {
	if r.checks.Due < 0 && !r.isInvoice() {
		return
	}
	likely := r.possibleDues()
	blocks := slices.DeleteFunc(slices.Clone(r.findBlocks()), func(b block) bool {
		return !slices.ContainsFunc(likely, func(e entry) bool { return b.hasAmount(e.Minor()) })
	})
	var conclusive, others []*calculation
	for _, b := range blocks[max(0, len(blocks)-maxTotalsTried):] {
		b = b[max(0, len(b)-maxDetails):]
		for _, c := range slices.Concat(r.findCalculations(b), r.findDistantBalances(b)) {
			switch {
			case r.isPartial(c):
			case r.isConclusive(c):
				conclusive = append(conclusive, c)
			case r.agreesWithRanking(c):
				others = append(others, c)
			}
		}
	}
	if len(conclusive) > 0 {
		others = conclusive
	} else if len(others) == 0 {
		return
	}
	c := slices.MaxFunc(others, func(a, b *calculation) int {
		return cmp.Or(cmp.Compare(r.totalOf(a).sum(), r.totalOf(b).sum()), len(a.steps)-len(b.steps), len(b.opening)-len(a.opening))
	})
	r.calculation = c
	r.setTotalFrom(c)
	if len(c.taxes()) > 0 || !r.chargesTax(c) { // otherwise another part of the page states the tax
		r.setNetAndTax(c, len(conclusive) > 0)
	}
	if r.hasDeductions() {
		r.setBalance(c)
	} else {
		r.setFullDue(c)
	}
	if len(conclusive) > 0 {
		r.gross.confirm(r.gross.minor())
	}
}

// hasDeductions reports whether the calculation of the totals leads from the total to a smaller amount due.
func (r *Reader) hasDeductions() bool {
	return r.calculation != nil && len(r.calculation.deductions()) > 0
}

// totalOf returns the printed total of c, or its parts if a deduction follows them directly. Of an exact and a rounded
// total, it prefers the current choice, and otherwise the last that is not labelled as due.
func (r *Reader) totalOf(c *calculation) block {
	totals, chosen := c.totals(), r.gross.best().Value
	if len(totals) == 0 {
		return slices.Concat(c.net(), c.taxes())
	}
	total := totals[0]
	for _, e := range totals[1:] {
		if e.Value == chosen || total.Value != chosen && !isDueLabel(e.label) || r.IsLineItem(total.Candidate) {
			total = e
		}
	}
	return block{total}
}

// setTotalFrom sets the total from c. It keeps a rounded total that is printed elsewhere.
func (r *Reader) setTotalFrom(c *calculation) {
	const smallestCoin = 5
	total, previous := r.totalOf(c), r.gross.best()
	if r.gross.isConfident() && r.page.IsRounding(total.sum(), previous.Minor()) && previous.Minor()%smallestCoin == 0 {
		total = block{{Candidate: previous.Candidate}}
	} else if previous.Minor() != total.sum() {
		r.due.removeCandidates(func(o page.Scored) bool { return o.Value == previous.Value })
		r.due.proven, r.paid.proven = false, false
	}
	r.choose(r.gross, c.hasTerms(), total)
}

// setNetAndTax sets the net total and the tax from c, and confirms them if c is conclusive.
func (r *Reader) setNetAndTax(c *calculation, conclusive bool) {
	r.setDeduction(doc.TotalDiscountAfterTax, r.discountsAfterTax())
	net, tax := r.netTerms(), c.taxes()
	if len(tax) == 0 {
		r.tax.removeCandidates(func(o page.Scored) bool { return o.Minor() != 0 })
		r.tax.proven, r.net.proven = false, false
		if k := slices.IndexFunc(c.steps, func(s step) bool { return s.role == roleTax }); k >= 0 {
			tax = block{c.steps[k].entry}
		}
	}
	for _, e := range slices.Backward(slices.Concat(c.opening[:1], c.lines(roleResult))) {
		if e.Minor() == net.sum() && (len(net) > 1 || !r.IsLineItem(e.Candidate)) {
			net = block{e}
		}
	}
	if len(tax) > 0 {
		r.choose(r.tax, tax.sum() != 0, tax)
	}
	if len(tax) > 0 || len(c.lines(roleDiscount, roleCharge)) > 0 {
		r.choose(r.net, tax.sum() != 0, net)
	} else if r.net.minor() != net.sum() {
		r.net.list = nil // a line item, or an amount billed earlier
	}
	if r.hasLocalTaxes(c) {
		r.LocalTaxes = tax.sum()
	}
	if conclusive {
		r.net.confirm(net.sum())
		r.tax.confirm(tax.sum())
	}
}

// setBalance sets the deductions of c and the amount due.
func (r *Reader) setBalance(c *calculation) {
	closing, paid := c.closing(), r.setDeductions(c).negated()
	r.choose(r.due, false, block{closing})
	r.due.list[0].Candidate = closing.Candidate
	r.due.proven = len(c.lines(roleWithheld)) == 0 // the type's equation has no withheld amount
	if r.paid.list, r.paid.proven = nil, false; len(paid) > 0 {
		r.setExactly(r.paid, paid.candidates()...)
	}
	if c.isGuess() {
		r.Payment = Inferred
		return
	}
	r.paid.confirm(paid.sum())
	r.due.confirm(closing.Minor())
}

// setFullDue sets the amount due from c, which deducts nothing. It is zero if a last line pays the total.
func (r *Reader) setFullDue(c *calculation) {
	closing := c.closing()
	r.paid.removeCandidates(func(o page.Scored) bool { return o.Minor() > 0 && r.IsPricedItem(o.Candidate) }) // a billed advance
	isDueBelow := slices.ContainsFunc(r.LabelledDue(), func(o page.Scored) bool { return o.Row > closing.Row })
	switch {
	case r.endsWithFullPayment(c):
		payment := c.after[0].Candidate
		r.setExactly(r.paid, withoutSign(payment))
		r.due.list = []page.Scored{r.derivedZero(r.page.Layout.Rows[payment.Row], 0, len(r.rowText(payment)))}
		r.due.proven, r.Payment = false, Stamped
	case isDueLabel(closing.label) && r.due.minor() != closing.Minor() && !isDueBelow &&
		!slices.ContainsFunc(c.after, step.isDeduction) && !r.hasRival(c, true, true):
		r.choose(r.due, false, block{closing})
	}
}

// endsWithFullPayment reports whether the only line after c says that the total was paid, as in "Amount paid", and the
// page names no amount due.
func (r *Reader) endsWithFullPayment(c *calculation) bool {
	isDue := func(o page.Scored) bool { return o.Minor() != 0 }
	if len(c.after) != 1 || isDueLabel(c.closing().label) || slices.ContainsFunc(r.LabelledDue(), isDue) {
		return false
	}
	s := c.after[0]
	return s.role == rolePayment && value.Abs(s.Minor()) == c.closing().Minor() && r.language.Has("paid stamps", s.label) &&
		!locale.Has("conditions", s.label) && !MentionsAdvance(s.label) && !namesDeferredPayment(s.label)
}

// choose makes the sum of parts the first candidate of f. A candidate with that value keeps its place on the page and its
// features. isSum means that an equation with other amounts holds.
func (r *Reader) choose(f *amountField, isSum bool, parts block) {
	if len(f.list) > 0 && f.minor() == parts.sum() {
		f.moveToFront(0, summedScore)
		f.proven = f.proven || isSum
		return
	}
	r.setExactly(f, parts.candidates()...)
	f.proven = isSum
}
