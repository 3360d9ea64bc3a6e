package sums

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file assigns roles to the printed amounts around the totals that no field holds.

// maxMissingTerms is the most amounts that may make up a difference between two fields. More would add up by chance.
const maxMissingTerms = 3

// findTerms returns the fewest labelled amounts near result that lead from the running sum to result, with their signs.
func (b *lineBuilder) findTerms(result entry) block {
	near := slices.DeleteFunc(slices.Concat(b.findBlocks()...), func(e entry) bool {
		isNear := slices.ContainsFunc(b.page.Places(doc.Money, result.Value), func(at page.Candidate) bool {
			return at.Page == e.Page && value.Abs(at.Row-e.Row) <= maxSteps
		})
		isResult := e.Value == result.Value || slices.Contains(b.sums, e.Minor())
		return !isNear || isResult || e.label == "" || value.Abs(e.Minor()) < leastPaid || b.isListed(e)
	})
	near = near[max(0, len(near)-maxSteps):]
	leadsToResult := func(sum int64) bool { return b.sameAfterRounding(b.running+sum, result.Minor()) }
	for n := 1; n <= maxMissingTerms; n++ {
		if terms := near.chooseSigned(n, 0, leadsToResult); terms != nil {
			return terms
		}
	}
	return nil
}

// chooseSigned returns n entries of b, each added to or deducted from sum, for whose result fits returns true, or nil.
func (b block) chooseSigned(n int, sum int64, fits func(int64) bool) block {
	for i, printed := range b {
		for _, e := range []entry{printed, printed.negated()} {
			if n == 1 {
				if fits(sum + e.Minor()) {
					return block{e}
				}
			} else if rest := b[i+1:].chooseSigned(n-1, sum+e.Minor(), fits); rest != nil {
				return append(block{e}, rest...)
			}
		}
	}
	return nil
}

// findRounding returns the rounding line with amount, in hundredths, or a calculated entry if none is printed.
func (b *lineBuilder) findRounding(amount int64) entry {
	for _, e := range slices.Concat(b.findBlocks()...) {
		if amount != 0 && value.Abs(e.Minor()) == value.Abs(amount) && locale.Has("rounding", e.label) {
			e.Value = b.page.FormatAmount(amount)
			return e
		}
	}
	return b.calculated(amount)
}

// roleByField returns the role of the deduction whose field was read from e, or "". A template repeats in this way the
// role that a reviewer chose.
func (b *lineBuilder) roleByField(e entry) doc.TotalRole {
	for _, role := range deductionRoles {
		if f := b.amountOf(b.fieldOfRole(role)); f.isPrinted() && samePosition(f.Candidate, e.Candidate) {
			return role
		}
	}
	return ""
}

// roleAfterTax returns the role of a term that is part of the total, but is not taxed.
func (b *lineBuilder) roleAfterTax(e entry) doc.TotalRole {
	role, reduces := b.roleOf(e), validate.ReducesAmount(e.Minor(), b.running)
	switch {
	case reduces && b.roleByField(e) != "":
		return b.roleByField(e)
	case reduces && (role == roleWithheld || role == roleTax):
		return withheldRole(e.label)
	case reduces && role == roleDiscount:
		return doc.TotalDiscountAfterTax
	case !reduces && (role == roleCharge || b.isReviewed(e.Candidate)):
		return doc.TotalChargeAfterTax
	}
	return doc.TotalUnknown
}

// roleAfterTotal returns the role of a term between the total and the amount due. Once a reviewer has confirmed a term
// without a known label, it counts as the fields present it: as arrears or as a payment.
func (b *lineBuilder) roleAfterTotal(e entry) doc.TotalRole {
	if !validate.ReducesAmount(e.Minor(), b.running) {
		if b.isPreviousBalance(e) || b.isReviewed(e.Candidate) {
			return doc.TotalArrears
		}
		return doc.TotalUnknown
	}
	role := cmp.Or(b.roleByField(e), b.deductionRole(e))
	if paid := b.amountOf(b.checks.Paid); role == doc.TotalCredit && b.roleByField(e) == "" &&
		paid.isPrinted() && samePosition(paid.Candidate, e.Candidate) {
		return doc.TotalPayment // a reviewer has entered the supplier's credits as payments
	}
	isWithheld := b.roleOf(e) == roleTax || b.roleOf(e) == roleWithheld // the reviewer has to name its role
	if role == doc.TotalUnknown && !isWithheld && b.isReviewed(e.Candidate) {
		return doc.TotalPayment
	}
	return role
}

// addUnexplained appends the amounts that stand in one block with a result, below the first line of the calculation, and
// that nothing accounts for.
func (b *lineBuilder) addUnexplained(results ...entry) {
	isStart := func(e entry) bool { return b.isListed(e) || block(results).contains(e.Candidate) }
	for _, column := range b.findBlocks() {
		if !slices.ContainsFunc(results, func(e entry) bool { return e.isPrinted() && column.contains(e.Candidate) }) {
			continue
		}
		for i := slices.IndexFunc(column, isStart); i < len(column); i++ {
			e := column[i]
			switch {
			case b.isAccountedFor(e), b.isDetail(column, i):
			case b.isNote(e), b.isReviewed(e.Candidate):
				b.lines = append(b.lines, line{entry: e, role: doc.TotalNote})
			default:
				b.lines = append(b.lines, line{entry: e, role: doc.TotalUnexplained})
			}
		}
	}
}

// isAccountedFor reports whether e repeats an amount of the calculation, or belongs to the line items, the tax table or
// the summary of the account.
func (b *lineBuilder) isAccountedFor(e entry) bool {
	if value.Abs(e.Minor()) < leastPaid || b.isListed(e) {
		return true
	}
	isRepeated := b.isKnownSum(e.Minor()) || b.calculation != nil && b.calculation.has(e.Minor())
	isInTable := b.IsLineItem(e.Candidate) || b.Account.Explains(e.Candidate) || b.taxes.IsRateRow(e.Row)
	return isInTable || isRepeated && !b.isWithheld(e)
}

// isWithheld reports whether e is labelled as withheld, but no line deducts it. Tax is often withheld at the rate of VAT.
func (b *lineBuilder) isWithheld(e entry) bool {
	return MentionsWithholding(e.label) && !slices.Contains(b.sums, e.Minor()) &&
		!slices.ContainsFunc(b.lines, func(l line) bool { return l.Minor() == -value.Abs(e.Minor()) })
}

// isKnownSum reports whether amount, in hundredths and with either sign, is a line, a running sum, the sum of the lines
// with one role, or a base with or without its tax.
func (b *lineBuilder) isKnownSum(amount int64) bool {
	known, byRole := slices.Clone(b.sums), map[doc.TotalRole]int64{}
	for _, l := range b.lines {
		base, _ := value.Minor(l.base)
		byRole[l.role] += l.Minor()
		known = append(known, l.Minor(), base, base+l.Minor(), byRole[l.role])
	}
	return slices.ContainsFunc(known, func(n int64) bool {
		return n != 0 && b.sameAfterRounding(value.Abs(n), value.Abs(amount))
	})
}

// isDetail reports whether column[i] is one of several consecutive amounts that add up to an amount of the calculation.
func (b *lineBuilder) isDetail(column block, i int) bool {
	isSettlement := func(e entry) bool { return isDueLabel(e.label) || b.isWithheld(e) } // parts of the total, but no details
	for from := max(0, i-maxTerms); from <= i; from++ {
		for to := max(i+1, from+2); to <= min(len(column), i+maxTerms); to++ {
			run := column[from:to]
			if b.isKnownSum(run.sum()) && !slices.ContainsFunc(run, isSettlement) {
				return true
			}
		}
	}
	return false
}

// isNote reports whether e only informs: it is an offer, an instalment, a part of another amount or a conversion.
func (b *lineBuilder) isNote(e entry) bool {
	isConverted := e.Currency != "" && e.Currency != b.page.Hints.Currency
	return isConverted || b.discounted[e.Value] || noteLabel.MatchString(b.rowText(e.Candidate)) ||
		b.LaterThan(b.fieldWithRole(doc.RoleIssueDate).best().Value, e.Candidate)
}

var noteLabel = locale.NewPattern(`(?i){converted}|{cash discounts}|{thereof}|{stated capital}`)
