package sums

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// This file judges whether a calculation is that of the invoice's totals, and whether it confirms them.

// isPartial reports whether c is only a part of the totals: the summary of an account, the first of several payments, the
// second of two taxes, the net amounts, or one column of a tax table.
func (r *Reader) isPartial(c *calculation) bool {
	if r.Account != nil && r.Account.Separated && r.Account.Total() != r.totalOf(c).sum() {
		return true
	}
	closing := c.closing()
	if len(c.deductions()) > 0 && !isDueLabel(closing.label) && slices.ContainsFunc(r.LabelledDue(), func(o page.Scored) bool {
		return o.Row > closing.Row && o.Minor() >= 0 && o.Minor() < closing.Minor()
	}) {
		return true
	}
	if len(c.taxes()) > 0 {
		return r.isTaxed(c.opening.sum())
	}
	return r.chargesTax(c) && !r.hasTaxedTotal(c) && !r.isTaxIncluded(c)
}

// agreesWithRanking reports whether c includes the total or the amount due that labels and scores suggest. Such a
// calculation may choose the amounts without being conclusive.
func (r *Reader) agreesWithRanking(c *calculation) bool {
	if !c.hasTerms() || len(c.lines(roleBilled)) > 0 || !r.gross.hasValue() {
		return false
	}
	chosen, closing, taxed := r.gross.minor(), c.closing(), len(c.taxes()) > 0
	isTotal := r.totalOf(c).sum() == chosen || c.totals().hasAmount(chosen)
	isLast := r.isBelowLineItems(closing.Candidate) && !r.isRepeatedBelow(r.gross.best().Candidate, closing.Candidate)
	if c.isGuess() {
		return isTotal && isLast && closing.Minor() > 0
	}
	return isTotal || c.opening.sum() == chosen && isLast && (!taxed || closing.label != "") ||
		taxed && (closing.Minor() == chosen || len(c.deductions()) > 0 && closing.Value == r.due.best().Value)
}

// isConclusive reports whether c can only be the calculation of this invoice's totals.
//
// A tax explains the total. Without one, line items must add up to the opening, or it must be a labelled subtotal that is
// changed by named terms: an amount that is merely repeated is no calculation.
func (r *Reader) isConclusive(c *calculation) bool {
	closing, taxed, itemised := c.closing(), r.hasTaxedTotal(c), r.isItemised(c)
	isLabelled := func(e entry) bool { return r.roleOf(e) == roleResult }
	isOpen := func(s step) bool {
		return s.Minor() != 0 && !c.has(s.Minor()) && s.role != rolePayment && s.role != roleWithheld
	}
	onlyCredit := func(e entry) bool { return locale.Has("credit headings", e.label) && !isDueLabel(closing.label) }
	billed := len(c.lines(roleBilled)) > 0
	switch {
	case r.Account != nil && !r.Account.Certain, c.cumulative && !billed, billed && !locale.Has("billed now", closing.label) && !taxed:
		return false
	case !taxed && (len(c.lines(roleUnknown)) > 0 || slices.ContainsFunc(c.deductions(), onlyCredit)): // it may reduce the price
		return false
	case !taxed && (slices.ContainsFunc(c.after, isOpen) || !slices.ContainsFunc(c.lines(roleResult), isLabelled) && !billed):
		return false
	case !itemised && len(c.taxes()) == 0 && (!c.hasTerms() || !isLabelled(c.opening[0]) && !c.cumulative):
		return false
	case !itemised && slices.ContainsFunc(c.before, func(s step) bool { return s.role == roleResult }):
		return false // the lines above the opening do not add up to it
	case slices.ContainsFunc(c.before, func(s step) bool { return s.role == roleTax && s.Minor() != 0 }):
		return false // the opening includes a tax
	case r.Account == nil && slices.ContainsFunc(slices.Concat(c.opening, entriesOf(c.before)), r.mayBeArrears):
		return false
	case len(c.lines(roleUnknown)) > 0 && !isDueLabel(closing.label), len(c.lines(roleRated)) > 0 && !r.hasLocalTaxes(c):
		return false
	}
	return !r.hasRival(c, taxed, itemised)
}

// isItemised reports whether the opening of c consists of the line items, or repeats their sum or that of the lines above.
// Those lines must be all items or all subtotals: an unnamed amount beside a subtotal may be arrears or a tax.
func (r *Reader) isItemised(c *calculation) bool {
	opening := c.opening[0]
	items := r.itemsAbove(c.steps[0].Row)
	if len(items) > 1 && !r.isPriced(opening) { // the table may have taken in the subtotal
		items = slices.DeleteFunc(items, func(e entry) bool { return e.Row == opening.Row })
	}
	parts := c.before[len(c.before)-len(entriesOf(c.before).tailWithSum(opening.Minor())):]
	isMixed := slices.ContainsFunc(parts, func(s step) bool { return (s.role == roleResult) != (parts[0].role == roleResult) })
	return len(c.opening) > 1 || items.sum() == opening.Minor() || len(parts) > 0 && !isMixed
}

// mayBeArrears reports whether the label of e names a debt from earlier invoices, or a fee for one.
func (r *Reader) mayBeArrears(e entry) bool {
	return e.Minor() != 0 && (r.isPreviousBalance(e) || locale.Has("late fees", e.label) || locale.Has("overdue", e.label))
}

// hasRival reports whether the page has an amount outside c that may be the total or the amount due. Smaller totals above
// a calculation that is taxed or itemised belong to its sections.
func (r *Reader) hasRival(c *calculation, taxed, itemised bool) bool {
	total, closing := r.totalOf(c).sum(), c.closing()
	isOther := func(o page.Candidate) bool {
		return (o.Decimals == 2 || o.Currency != "") && !c.has(o.Minor()) && !r.sameAfterRounding(closing.Minor(), o.Minor()) &&
			!r.sameAfterRounding(total, o.Minor()) && !r.Account.Explains(o) && !r.IsPricedItem(o)
	}
	isLarger := func(o page.Candidate) bool { return o.Minor() >= total+leastPaid }
	return slices.ContainsFunc(r.LabelledDue(), func(o page.Scored) bool { return isOther(o.Candidate) && o.Minor() != 0 }) ||
		slices.ContainsFunc(r.labelled(r.checks.Gross), func(o page.Scored) bool {
			isConverted := o.Currency != "" && closing.Currency != "" && o.Currency != closing.Currency
			isSection := taxed || itemised && o.Row <= closing.Row
			return isOther(o.Candidate) && o.Minor() != 0 && (isLarger(o.Candidate) || isConverted || !isSection)
		}) ||
		slices.ContainsFunc(slices.Concat(r.findBlocks()...), func(e entry) bool {
			return isLarger(e.Candidate) && (e.Row >= closing.Row || !taxed && !c.hasTerms()) && isOther(e.Candidate) &&
				!locale.Has("stated capital", e.label)
		})
}

// chargesTax reports whether the page may have a tax other than zero outside the steps of c. A tax under an unknown
// name shows by its rate, or by adding up to the total.
func (r *Reader) chargesTax(c *calculation) bool {
	isOtherRate := func(rate page.Candidate) bool {
		rw := r.page.Layout.Rows[rate.Row]
		return rate.Type == doc.Percent && value.Hundredths(rate.Value) != 0 && value.Hundredths(rate.Value) <= taxes.MaxRate &&
			!slices.ContainsFunc(c.steps, func(s step) bool { return s.Row == rate.Row && s.role != roleResult }) &&
			block(r.entriesOn(rw)).sum() != 0 && !locale.Has("discounts", rw.Text) && !locale.Has("late fees", rw.Text)
	}
	_, listed := taxes.Totals(r.taxes.Find())
	return listed != 0 || r.hasTaxedTotal(c) || len(c.lines(roleIncluded)) > 0 || slices.ContainsFunc(r.page.Candidates, isOtherRate) ||
		r.tax.hasValue() && r.tax.minor() != 0 && r.taxes.HasKeywordFor(r.tax.best().Candidate) ||
		slices.ContainsFunc(slices.Concat(r.findBlocks()...), func(e entry) bool {
			return e.Minor() != 0 && r.taxes.HasKeywordNear(e.Row, 0) && !c.has(e.Minor()) && r.roleOf(e) == roleTax
		})
}

// hasTaxedTotal reports whether a net amount and a tax, in c or elsewhere on the page, add up to the total of c.
func (r *Reader) hasTaxedTotal(c *calculation) bool {
	total := r.totalOf(c).sum()
	return c.taxes().sum() != 0 || r.isTaxed(total) || r.totalsAddUp() && r.gross.minor() == total && !c.has(r.tax.minor())
}

// isTaxIncluded reports whether the total of c includes its one stated tax at a printed rate.
func (r *Reader) isTaxIncluded(c *calculation) bool {
	included := c.lines(roleIncluded)
	return len(included) == 1 && slices.ContainsFunc(r.page.Candidates, func(rate page.Candidate) bool {
		return rate.Type == doc.Percent && taxes.IsIncludedInGross(r.totalOf(c).sum(), included.sum(), value.Hundredths(rate.Value))
	})
}

// hasLocalTaxes reports whether the lines of c that have only a name and a rate are taxes.
func (r *Reader) hasLocalTaxes(c *calculation) bool {
	rated := c.lines(roleRated)
	return len(rated) > 0 && (len(c.lines(roleTax)) > 0 || slices.ContainsFunc(rated, r.namesPlace))
}
