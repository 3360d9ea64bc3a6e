package final

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// A calculation adds up equally well if a fee is taken for arrears, arrears for the tax, or one item for the total. This
// file therefore requires evidence for these roles besides the sum.

// storeAmounts is storeLooseAmounts, but also stores the amounts whose role is only assumed. An open one precedes any
// other loose amount at its place, and so receives the answer.
func storeAmounts(t doc.Type, res *doc.Result, pages []doc.Page, match *template.Match, payable []int64) (hasMore bool) {
	former := res.LooseAmounts
	res.LooseAmounts = slices.DeleteFunc(slices.Clone(former), func(a doc.LooseAmount) bool {
		return a.AssumedRole != "" && a.Source != doc.FromPerson // it is found again, unless new values explain it
	})
	if hasMore = storeLooseAmounts(t, res, pages, match, payable); !isInvoice(t) {
		return hasMore
	}
	var open []doc.LooseAmount
	v := newInvoice(t, *res, pages)
	for _, a := range v.findAssumedRoles() {
		i := slices.IndexFunc(former, func(o doc.LooseAmount) bool {
			return o.Role != "" && o.AssumedRole == a.AssumedRole && o.IsAt(a.Page, a.Box)
		})
		if i >= 0 {
			if !slices.Contains(res.LooseAmounts, former[i]) {
				res.LooseAmounts = append(res.LooseAmounts, former[i])
			}
		} else if approval := match.FindAssumedRole(t, res.Fields, a); approval != "" {
			res.LooseAmounts = append(res.LooseAmounts, dismissAmount(t, res, a, approval))
		} else if a.AssumedRole != doc.TotalTax || !v.isTaxConfirmed(true) { // an answer comes first, so that it can be withdrawn
			open = append(open, a)
		}
	}
	res.LooseAmounts = append(open, res.LooseAmounts...)
	return hasMore
}

// findAssumedRoles returns the amounts on the pages that the calculation counts with a role for which they show no evidence.
func (v *invoice) findAssumedRoles() (out []doc.LooseAmount) {
	if !v.needsRoleEvidence() {
		return nil
	}
	add := func(role doc.TotalRole, f doc.Field, isNegative bool) {
		if f.Box == nil {
			return
		}
		var texts []string
		for _, row := range v.rowsAt(f) {
			texts = append(texts, row.Text)
		}
		out = append(out, doc.LooseAmount{
			Amount: strings.TrimPrefix(f.Value, "-"), Text: value.Tidy(strings.Join(texts, " ")), Page: f.Page, Box: *f.Box,
			AmongTotals: true, AssumedRole: role, Negative: isNegative,
		})
	}
	if balance := v.extractedBalance(); balance.Name == "" {
		for _, deduction := range v.unnamedDeductions() { // it may be a credit balance or a payment
			add(doc.TotalDiscount, deduction, true)
		}
	} else if !v.isBalanceConfirmed(balance) {
		add(doc.TotalArrears, balance, signed(balance.Value) < 0)
	}
	if tax := v.fieldAt(validate.SumsOf(v.docType).Tax); !v.isTaxConfirmed(false) {
		add(doc.TotalTax, tax, signed(tax.Value) < 0)
	}
	return out
}

// checkRoles returns the failures that no role can answer: a doubtful total, and a previous balance that is on no page.
func (v *invoice) checkRoles() (failures []Failure) {
	if !v.needsRoleEvidence() {
		return nil
	}
	if balance := v.extractedBalance(); balance.Name != "" && balance.Box == nil {
		failures = append(failures, Failure{Field: v.total().Name, Warning: doc.NewWarning(doc.WarnAmountUnconfirmed, balance.Value)})
	}
	return append(failures, slices.DeleteFunc(v.checkTotalCoversItems(), v.isApproved)...)
}

// needsRoleEvidence reports whether the invoice has a total that neither its XML states nor a reviewer has checked.
func (v *invoice) needsRoleEvidence() bool {
	total := v.total()
	return total.Value != "" && total.Source != doc.FromXML && !isReviewed(total)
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

// extractedBalance returns the previous balance, or a zero Field if there is none or its value is exact.
func (v *invoice) extractedBalance() doc.Field {
	if balance := v.fieldAt(validate.SumsOf(v.docType).Balance); signed(balance.Value) != 0 && !isExact(balance) {
		return balance
	}
	return doc.Field{}
}

// isBalanceConfirmed reports whether a label names the previous balance, and the total is printed beside it.
func (v *invoice) isBalanceConfirmed(balance doc.Field) bool {
	const maxHeadingRows = 2
	isNamed := v.hasLabel(balance, "previous balances") || v.hasHeading(balance, "previous balances", maxHeadingRows)
	// The balance may have been taken for the amount due, and the difference for a credit.
	isSwapped := signed(balance.Value) < 0 && v.hasLabel(v.fieldAt(validate.SumsOf(v.docType).Due), "previous balances")
	return isNamed && !isSwapped && v.isPrinted(v.total())
}

// isTaxConfirmed reports whether the tax, if it is printed, is named as a tax. A printed rate, a heading or, with byLayout, a
// learned position is enough only for a usual share of the total whose label names nothing else.
func (v *invoice) isTaxConfirmed(byLayout bool) bool {
	const maxUsualPercent = 35
	tax := v.fieldAt(validate.SumsOf(v.docType).Tax)
	if signed(tax.Value) == 0 || isExact(tax) || !v.isPrintedInPlace(tax) {
		return true
	}
	amount := magnitude(tax.Value)
	net := magnitude(v.total().Value) - amount
	hasRate := slices.ContainsFunc(v.calculation.Taxes, func(share totals.Tax) bool {
		return share.Tax != 0 && share.Rate != "" && v.isRatePrinted(signed(share.Rate))
	}) || slices.ContainsFunc(percentagesOn(v.text.Rows), func(rate int64) bool { return isTaxOf(amount, rate, net) })
	hasPosition := v.hasHeading(tax, "taxes", len(v.text.Rows)) || byLayout && slices.Contains(tax.Checks, lesson.FromTemplate)
	isDuty := slices.ContainsFunc(v.rowsAt(tax), func(row *layout.Row) bool {
		return locale.HasPrefix("duties", row.Text) && len(v.amountsOn(row, tax)) == 1
	})
	isLikely := (hasRate || hasPosition) && 100*amount <= maxUsualPercent*net &&
		!v.hasLabel(tax, "tips") && !v.hasLabel(tax, "previous balances") && v.findLabelledTax().Name == ""
	return !isDuty && (v.hasLabel(tax, "taxes") || isLikely)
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
