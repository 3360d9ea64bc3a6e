package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
)

// role is the part that a line plays in the calculation of an invoice's totals.
type role int

const (
	roleUnknown  role = iota // without a known label; in a calculation, a deduction that only the arithmetic shows
	roleResult               // repeats the running sum: a subtotal, the total or the amount due
	roleDiscount             // reduces the price
	roleBilled               // what earlier invoices have billed, which also reduces the price
	roleCharge               // freight or a fee
	roleTax
	roleRated    // a name with a percentage, which may be a local tax
	roleIncluded // a tax that the running sum already includes
	roleRounding
	rolePayment  // a payment, a deposit or a credit, which reduces only the amount due
	roleWithheld // withholding tax or a retention
	roleNote     // changes nothing: the sum of the preceding discounts, charges, taxes or payments
	roleForeign  // ends a calculation: arrears, an instalment, an offer or a line item
)

// roleOf returns the role that the label of e suggests.
func (r *Reader) roleOf(e entry) role {
	has := func(lists ...locale.Kind) bool {
		return slices.ContainsFunc(lists, func(k locale.Kind) bool { return locale.Has(k, e.label) })
	}
	isTax := taxes.HasKeyword(e.label) && !has("tax work")
	switch {
	case r.isPriced(e) && !isTax && !locale.HasPrefix("sums", e.label), r.isPreviousBalance(e), r.discounted[e.Value],
		has("late fees", "overdue", "cash discounts", "tax free"):
		return roleForeign
	case value.Abs(e.Minor()) < leastPaid && has("rounding"):
		return roleRounding
	case has("billed before"), has("billed to date") && !has("payments"):
		return roleBilled
	case MentionsWithholding(e.label):
		return roleWithheld
	case isTax && (e.isIncluded() || includedTaxLabel.MatchString(e.label)):
		return roleIncluded
	case isTax && has("with or without"):
		return roleResult
	case locale.HasPrefix("duties", e.label):
		return roleCharge
	case isTax && has("discounts", "carriage", "packing"): // "VAT-free discount" and "Shipping VAT 20%" may be either
		return roleForeign
	case isTax:
		return roleTax
	case has("discounts"):
		return roleDiscount
	case has("left to pay"):
		return roleResult
	case has("carriage", "packing"), taxes.AddedStart.MatchString(e.label), taxes.IsServiceCharge(e.label),
		isNamedFee(e.label) && !locale.Is("fees", e.label): // a bare "Levy" may be a tax
		return roleCharge
	case isPayment(e.label), r.language.MayHave("paid stamps", e.label), r.hasFieldLabel(e, r.checks.Paid),
		paymentMethod.MatchString(e.label) && !namesDeferredPayment(e.label):
		return rolePayment
	case has("sums", "subtotals", "billed now") || r.hasFieldLabel(e, r.checks.Base, r.checks.Net, r.checks.Gross, r.checks.Due):
		return roleResult
	case has("thereof"), r.LaterThan(r.fieldWithRole(doc.RoleIssueDate).best().Value, e.Candidate):
		return roleForeign
	case e.Minor() > 0 && len(r.page.CandidatesOnRow(e.Row, doc.Percent)) == 1:
		return roleRated
	}
	return roleUnknown
}

// includedTaxLabel matches a label such as "incl. 19 % VAT". "Excl. VAT" and "Total incl. VAT" are results.
var includedTaxLabel = locale.NewPattern(`(?i)^\W*(?:{thereof}|{including})\W`)

// hasFieldLabel reports whether e directly follows a label of one of the fields with the given indexes.
func (r *Reader) hasFieldLabel(e entry, fields ...int) bool {
	for _, m := range r.page.LabelsOnRow(r.page.Layout.Rows[e.Row]) {
		if slices.Contains(fields, m.Field) && m.Sim == 1 && m.At.To <= e.At.From && strings.Contains(e.label, m.Row.TextOf(m.At)) {
			return true
		}
	}
	return false
}

// isDueLabel reports whether label names what is left to pay.
func isDueLabel(label string) bool { return locale.Has("left to pay", label) }

// isNamedFee reports whether label names a surcharge on this invoice. A fee for late payment concerns an earlier one.
func isNamedFee(label string) bool {
	return taxes.EndsInFee(label) && !locale.Has("late fees", label) && !locale.Has("overdue", label) &&
		!locale.Has("other invoices", label) && !isDueLabel(label) && !locale.Has("sums", label) && !isPayment(label)
}

// isPayment reports whether label names a payment or an advance.
func isPayment(label string) bool { return MentionsAdvance(label) || locale.Has("payments", label) }

// namesPlace reports whether the label of e is the town of an address in the document, as in "Chicago (1.25%)" and
// "Chicago, IL 60638".
func (r *Reader) namesPlace(e entry) bool {
	const postcodeDigits = 5
	names := func(town string) bool { return len(town) > 3 && strings.Contains(value.Squash(e.label), town) }
	return slices.ContainsFunc(r.page.Layout.Rows[:min(e.Row, maxDetails)], func(rw *layout.Row) bool {
		return slices.ContainsFunc(rw.Cells, func(c layout.Span) bool {
			town, rest, _ := strings.Cut(rw.TextOf(c), ",")
			digits, _ := value.Counts(rest)
			return digits >= postcodeDigits && names(value.Squash(town))
		})
	})
}

// withheldRole returns the role of a deducted amount with the given label: withholding tax, a retention, or unknown.
func withheldRole(label string) doc.TotalRole {
	switch {
	case !MentionsWithholding(label):
		return doc.TotalUnknown
	case taxes.HasKeyword(label) && !locale.Has("with or without", label):
		return doc.TotalWithholding
	case locale.Has("retentions", label):
		return doc.TotalRetention
	case locale.Has("withholding taxes", label):
		return doc.TotalWithholding
	}
	return doc.TotalUnknown
}

// deductionRole returns the role that its label gives to e, an amount that is deducted from the total.
func (r *Reader) deductionRole(e entry) doc.TotalRole {
	isCredit := locale.Has("applied credits", e.label) && !paymentMethod.MatchString(e.label) &&
		!isPayment(appliedCredit.ReplaceAllString(e.label, "")) // "Payments and credits"
	switch role := r.roleOf(e); {
	case isPayment(e.label) && locale.Has("requested", e.label):
		return doc.TotalUnknown
	case role == roleWithheld, role == roleTax:
		return withheldRole(e.label)
	case role == roleDiscount && (isPayment(e.label) || len(r.page.CandidatesOnRow(e.Row, doc.Date)) > 0):
		return doc.TotalPayment // "Abschlag" is a discount or an instalment
	case role == roleDiscount:
		return doc.TotalDiscountAfterTax
	case isCredit:
		return doc.TotalCredit
	case role == rolePayment, role == roleBilled:
		return doc.TotalPayment
	}
	return doc.TotalUnknown
}

var appliedCredit = locale.NewPattern(`(?i){applied credits}`)
