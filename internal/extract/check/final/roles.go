package final

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
	"github.com/recto-edge/recto/internal/extract/core/locale"
	"github.com/recto-edge/recto/internal/extract/core/totals"
	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/learned/lesson"
	"github.com/recto-edge/recto/internal/extract/learned/template"
	"github.com/recto-edge/recto/internal/extract/rules/validate"
	"github.com/recto-edge/recto/node/doc"
)

// A calculation adds up equally well if a fee is taken for arrears, arrears for the tax, or one item for the total. This
// file therefore requires evidence for these roles besides the sum.

// checkRoles returns a failure for each amount whose role neither the page nor an approval confirms.
func (v *invoice) checkRoles() []Failure {
	total := v.total()
	if total.Value == "" || total.Source == doc.FromXML {
		return nil
	}
	failures := slices.Concat(v.checkBalanceRoles(), v.checkTaxRole(), v.checkTotalCoversItems())
	return slices.DeleteFunc(failures, v.isApproved)
}

// total returns the field with the role of the total, or a zero Field.
func (v *invoice) total() doc.Field { return v.field(nameWithRole(v.docType, doc.RoleTotal)) }

// fieldAt returns the field at index i of the document type, or a zero Field if i is negative.
func (v *invoice) fieldAt(i int) doc.Field {
	if i < 0 {
		return doc.Field{}
	}
	return v.field(v.docType.Fields[i].Name)
}

// isApproved reports whether an approval of the supplier's earlier invoice has accepted the habit of f.
func (v *invoice) isApproved(f Failure) bool {
	return f.habit != "" && slices.ContainsFunc(v.DismissedHolds, func(d doc.DismissedHold) bool { return d.Hold.Habit == f.habit })
}

// questionRole returns the failure for an amount that was taken for role. An approval accepts that role under the same words.
func (v *invoice) questionRole(amount doc.Field, role string) Failure {
	f := Failure{Field: v.total().Name, Warning: doc.NewWarning(doc.WarnAmountUnexplained, amount.Value), cause: amount}
	if words := wordsOn(v.rowsAt(amount)...); words != "" {
		f.habit = words + ": " + role
	}
	return f
}

// checkBalanceRoles requires a label for a previous balance, and a printed total beside it. An unnamed deduction within
// the total may be a balance too.
func (v *invoice) checkBalanceRoles() (failures []Failure) {
	const maxHeadingRows = 2
	balance := v.fieldAt(validate.SumsOf(v.docType).Balance)
	if signed(balance.Value) != 0 && !isExact(balance) {
		isNamed := v.hasLabel(balance, "previous balances") || v.hasHeading(balance, "previous balances", maxHeadingRows)
		// The balance may have been taken for the amount due, and the difference for a credit.
		isSwapped := signed(balance.Value) < 0 && v.hasLabel(v.fieldAt(validate.SumsOf(v.docType).Due), "previous balances")
		if !isNamed || isSwapped || !v.isPrinted(v.total()) {
			failures = append(failures, v.questionRole(balance, "previous balance"))
		}
		return failures
	}
	for _, deduction := range v.unnamedDeductions() {
		failures = append(failures, v.questionRole(deduction, "part of the total"))
	}
	return failures
}

// dismissKnownBalances records in res the balances whose labels an approved invoice of match had. match may be nil.
func dismissKnownBalances(t doc.Type, res *doc.Result, pages []doc.Page, match *template.Match) {
	if match == nil || len(match.Samples) == 0 || !isInvoice(t) {
		return
	}
	v := newInvoice(t, *res, pages)
	for _, f := range v.checkBalanceRoles() {
		if approval := match.FindLabel(t, res.Fields, f.cause); approval != "" && f.habit != "" {
			h, _ := f.Warning.Hold()
			f.describe(&h)
			dismissed := doc.DismissedHold{Hold: h, Templates: []string{approval}, Params: f.Warning.Params}
			res.DismissedHolds = append(slices.Clip(res.DismissedHolds), dismissed)
		}
	}
}

// checkTaxRole requires a printed tax to be named as a tax. A printed rate, a heading or a learned position is enough only
// for a usual share of the total whose label names nothing else.
func (v *invoice) checkTaxRole() []Failure {
	const maxUsualPercent = 35
	tax := v.fieldAt(validate.SumsOf(v.docType).Tax)
	if signed(tax.Value) == 0 || isExact(tax) || !v.isPrintedInPlace(tax) {
		return nil
	}
	amount := magnitude(tax.Value)
	net := magnitude(v.total().Value) - amount
	hasRate := slices.ContainsFunc(v.calculation.Taxes, func(share totals.Tax) bool {
		return share.Tax != 0 && share.Rate != "" && v.isRatePrinted(signed(share.Rate))
	}) || slices.ContainsFunc(percentagesOn(v.text.Rows), func(rate int64) bool { return isTaxOf(amount, rate, net) })
	hasPosition := v.hasHeading(tax, "taxes", len(v.text.Rows)) || slices.Contains(tax.Checks, lesson.FromTemplate)
	isDuty := slices.ContainsFunc(v.rowsAt(tax), func(row *layout.Row) bool {
		return locale.HasPrefix("duties", row.Text) && len(v.amountsOn(row, tax)) == 1
	})
	isLikely := (hasRate || hasPosition) && 100*amount <= maxUsualPercent*net &&
		!v.hasLabel(tax, "tips") && !v.hasLabel(tax, "previous balances")
	if !isDuty && (v.hasLabel(tax, "taxes") || isLikely) {
		return nil
	}
	return []Failure{v.questionRole(tax, "tax")}
}

// hasLabel reports whether a row of f has a word of the given kind.
func (v *invoice) hasLabel(f doc.Field, kind locale.Kind) bool {
	return slices.ContainsFunc(v.rowsAt(f), func(row *layout.Row) bool { return locale.Has(kind, row.Text) })
}

// hasHeading reports whether a cell without digits in the column of f, at most reach rows above f, has
// a word of the given kind.
func (v *invoice) hasHeading(f doc.Field, kind locale.Kind, reach int) bool {
	rows := v.rowsAt(f)
	if len(rows) == 0 {
		return false
	}
	return slices.ContainsFunc(v.text.Rows[max(0, rows[0].Index-reach):rows[0].Index], func(row *layout.Row) bool {
		return slices.ContainsFunc(row.Cells, func(cell layout.Span) bool {
			return sharesColumn(row.BoxOf(cell), *f.Box) && !value.HasDigit(row.TextOf(cell)) && locale.Has(kind, row.TextOf(cell))
		})
	})
}

// wordsOn returns the words of rows that have no digits.
func wordsOn(rows ...*layout.Row) string {
	var words []string
	for _, row := range rows {
		words = append(words, slices.DeleteFunc(strings.Fields(row.Text), value.HasDigit)...)
	}
	return strings.Join(words, " ")
}
