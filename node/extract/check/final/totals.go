package final

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/final/loose"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// checkTotals requires the tax to fit the printed rates, and the calculation to have no gap. An e-invoice names the role
// of each amount, and its reader has checked its sums.
func (v *invoice) checkTotals() (failures []Failure) {
	gross := v.field(grossField)
	if gross.Name == "" || gross.Source == doc.FromXML {
		return nil
	}
	failures = v.checkTax()
	for _, gap := range v.unexplainedAmounts() {
		if gap.Box == nil { // a printed amount is loose instead
			failures = append(failures, Failure{Field: grossField, Warning: gapWarning(signed(gap.Value))})
		}
	}
	return failures
}

func gapWarning(difference int64) doc.Warning {
	return doc.NewWarning(doc.WarnCalculationGap, loose.Format(value.Abs(difference)))
}

// findLooseAmongTotals returns the printed amounts among the totals that have no role.
func (v *invoice) findLooseAmongTotals() (out []doc.LooseAmount) {
	for _, f := range append(v.unexplainedAmounts(), v.findDoubtedTerms()...) {
		if f.Box == nil {
			continue
		}
		a := doc.LooseAmount{Amount: loose.Format(magnitude(f.Value)), Text: f.Raw, Page: f.Page, Box: *f.Box, AmongTotals: true}
		if rows := v.rowsAt(f); len(rows) > 0 {
			a.Text = value.Tidy(rows[0].Text)
			if len(rows[0].Cells) == 1 && locale.Has("late fees", a.Text) && totals.LineAt(&v.Result, a).Role == "" {
				continue // a sentence that ends in the column; scanPages judges its wording
			}
		}
		a.InTotal = v.isTermOfPrice(a)
		out = append(out, a)
	}
	return out
}

// isTermOfPrice reports whether the calculation counts a before the tax, or adds a before the total.
func (v *invoice) isTermOfPrice(a doc.LooseAmount) bool {
	i := slices.IndexFunc(v.Totals, func(l doc.TotalLine) bool {
		return l.Role == doc.TotalUnknown && l.Box != nil && a.IsAt(l.Page, *l.Box)
	})
	return i >= 0 && slices.ContainsFunc(v.Totals[i+1:], func(l doc.TotalLine) bool {
		isTotal := l.Role == doc.TotalResult && l.Amount == v.field(grossField).Value
		return l.Role == doc.TotalTax || isTotal && signed(v.Totals[i].Amount) > 0
	})
}

// unexplainedAmounts returns the lines of the totals that have no role, and the amounts between the totals that the
// reader has left out. Less than one currency unit is rounding.
func (v *invoice) unexplainedAmounts() (amounts []doc.Field) {
	if v.docType.Name != types.Invoice || slices.ContainsFunc(mainAmounts, v.awaitsReview) {
		return nil // a copy stores no lines, and an open calculation is asked about as a whole
	}
	isUsual := v.hasUsualCalculation()
	adjustments := v.adjustmentsWithoutLine()
	firstTax := slices.IndexFunc(v.Totals, func(line doc.TotalLine) bool { return line.Role == doc.TotalTax })
	for i, line := range v.Totals {
		isNetItem := i < firstTax && v.isPricedItem(line)
		lacksRole := line.Role == doc.TotalUnexplained || line.Role == doc.TotalUnknown && !isUsual && !isNetItem
		if lacksRole && !isSumOf(signed(line.Amount), adjustments, len(adjustments)) && magnitude(line.Amount) >= unit {
			amounts = append(amounts, fieldOf(line))
		}
	}
	known := slices.Concat(v.knownAmounts(), v.column(itemsTable, itemSumField))
	var omitted []doc.Field
	var omittedSum int64
	for _, n := range v.amountsAmongTotals() {
		if n.values[0] >= unit && !slices.ContainsFunc(known, func(k int64) bool { return n.equals(value.Abs(k)) }) {
			omitted = append(omitted, doc.Field{Value: loose.Format(n.values[0]), Page: n.page, Box: &n.box})
			omittedSum += n.values[0]
		}
	}
	if slices.Contains(known, omittedSum) { // they are the parts of a known amount, such as two charges
		return amounts
	}
	return append(amounts, omitted...)
}

// hasUsualCalculation reports whether reviewers have confirmed the same calculation for the supplier, which explains a
// term without a role.
func (v *invoice) hasUsualCalculation() bool {
	return hasEvidence(v.field(grossField), accept.TemplateVouches, accept.Dismissed)
}

// isPricedItem reports whether line was read from an accepted line item with a unit price, and has that item's amount.
func (v *invoice) isPricedItem(line doc.TotalLine) bool {
	isAtLine := func(cell doc.Field) bool {
		return cell.Box != nil && line.Box != nil && cell.Page == line.Page && *cell.Box == *line.Box
	}
	items := v.field(itemsTable)
	return items.Accepted && slices.ContainsFunc(items.Rows, func(row []doc.Field) bool {
		amount, price := lookup.FieldOrZero(row, itemSumField), lookup.FieldOrZero(row, "unit_price")
		return price.Value != "" && signed(amount.Value) == signed(line.Amount) && (isAtLine(amount) || isAtLine(price))
	})
}

// adjustmentsWithoutLine returns the discount and the charge that only a field names, as after a model's answer.
func (v *invoice) adjustmentsWithoutLine() (amounts []int64) {
	for _, name := range []string{discountField, chargeField} {
		if !slices.ContainsFunc(v.Totals, func(line doc.TotalLine) bool { return totals.FieldOf(line.Role) == name }) {
			amounts = append(amounts, v.amount(name))
		}
	}
	return amounts
}

// knownAmounts returns the absolute amounts in the fields, the lines of the totals and the tax table, and the
// subtotals that follow from them.
func (v *invoice) knownAmounts() []int64 {
	known := v.subtotals()
	for _, f := range v.amountFields() {
		known = append(known, magnitude(f.Value))
	}
	for _, line := range v.Totals {
		known = append(known, magnitude(line.Amount), magnitude(line.Base))
	}
	return known
}

// subtotals returns the amounts in the tax table, and the subtotals that follow from the fields.
func (v *invoice) subtotals() []int64 {
	items, discount, charge := v.amount(itemSumField), v.amount(discountField), v.amount(chargeField)
	known := []int64{
		items - discount, items + charge, v.amount(netField) + v.amount(taxField),
		v.amount(grossField) - v.amount(taxField),
		v.amount(grossField) - charge, v.amount(grossField) + discount,
	}
	taxes := v.column(taxesTable, "amount")
	for i, base := range v.column(taxesTable, "basis") {
		known = append(known, value.Abs(base), value.Abs(taxes[i]), value.Abs(base+taxes[i]))
	}
	return known
}

// maxBlockRows is the greatest distance, in rows of text, between the total and another amount of the same block.
const maxBlockRows = 8

// totalsBlock returns the rows from the first subtotal to the total or the amount due, as far as these stand in one
// column, and the total or the amount due that marks the column.
func (v *invoice) totalsBlock() (rows []*layout.Row, total doc.Field) {
	first, last := 0, 0
	for _, name := range []string{grossField, dueField, taxField, netField, itemSumField} {
		f := v.field(name)
		at := v.rowsAt(f)
		switch {
		case len(at) == 0 || !v.isPrintedInPlace(f):
		case total.Name == "":
			total, first, last = f, at[0].Index, at[0].Index
		case f.Page != total.Page || !layout.InColumn(*f.Box, *total.Box):
		case name == dueField && at[0].Index <= last+maxBlockRows:
			last = max(last, at[0].Index)
		case name != dueField && at[0].Index >= first-maxBlockRows:
			first = min(first, at[0].Index)
		}
	}
	if total.Name == "" {
		return nil, total
	}
	return v.text.Rows[first : last+1], total
}

// amountsAmongTotals returns the numbers in the block of totals that are aligned and printed like the total.
func (v *invoice) amountsAmongTotals() []number {
	rows, total := v.totalsBlock()
	hasCents := slices.ContainsFunc(v.numbersAt(total), number.hasCents)
	return slices.DeleteFunc(v.numbersOn(rows), func(n number) bool {
		return n.isPercent || len(n.values) == 0 || n.hasCents() != hasCents || !layout.InColumn(n.box, *total.Box)
	})
}
