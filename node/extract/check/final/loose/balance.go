package loose

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// A deduction and its remainder add up to the amount above them. They therefore also resemble the parts of a sum, a
// grid or a list of items. This file recognises them by their order, which overrules those explanations.

// Position is the part that an amount has in a column that subtracts from the total or the amount due.
type Position int

const (
	// Elsewhere is the position of an amount outside such a column.
	Elsewhere Position = iota
	// BeforeDue is a deduction that the amount due includes. It may reduce the price, and so the total.
	BeforeDue
	// AfterDue is a deduction that the amount due ignores.
	AfterDue
	// Remainder is the amount that the ignored deductions leave.
	Remainder
	// Repeat is an amount below the total that equals a part of the calculation, but is not labelled as that part.
	Repeat
	// Rival is an amount in the usual place of the total or the amount due that is not a part of the calculation.
	Rival
)

var settlementWords = locale.NewPattern(
	`(?i){payments}|{advances}|{advances deducted}|{paid stamps}|{kept back}|(?:^|\PL)(?:{payment methods})(?:$|\PL)`)

// markRunningBalance sets the positions of the amounts below opening, if opening is the total or the amount due.
func (f *finder) markRunningBalance(opening *amount) {
	if !f.IsPayable || opening.isNegative || opening.value != f.Due && opening.value != f.Total {
		return
	}
	deductions, rest := f.followBalance(opening)
	for _, a := range deductions {
		switch {
		case opening.value == f.Due && !f.isTaxSummary(deductions[0], rest):
			a.position, rest.position = AfterDue, Remainder
		case rest.value == f.Due && !f.IsTaxed && !settlementWords.MatchString(a.row.Text):
			a.position = BeforeDue
		}
	}
}

// followBalance returns the amounts that the column of opening subtracts from it, and their printed remainder, or nil.
func (f *finder) followBalance(opening *amount) (deductions []*amount, rest *amount) {
	balance := opening.value
	for a := f.nextInBlock(opening); a != nil && len(deductions) < maxRowGap && !f.isShare(a); a = f.nextInBlock(a) {
		if a.value == balance && !a.isNegative && balance <= opening.value-unit {
			return deductions, a
		}
		deductions, balance = append(deductions, a), balance-a.value
	}
	return nil, nil
}

// nextInBlock returns the amount below a, or nil if a gap or the heading of a table comes first. Unlike neighbour, it
// allows a remark after an amount.
func (f *finder) nextInBlock(a *amount) *amount {
	const maxGap = 4 // in text heights
	bottom, hasHeading := a.box[3], false
	for _, row := range f.Text.Below(a.row, maxAddends) {
		if row.Box[1]-bottom > maxGap*f.Text.Heights[a.row.Page] {
			break
		}
		for _, b := range slices.Backward(f.rows[row.Index]) {
			if layout.InColumn(a.row.BoxOf(a.cell), row.BoxOf(b.cell)) && (b.words < 2 || layout.InColumn(a.box, b.box)) {
				if hasHeading && b.isInTable {
					return nil
				}
				return b
			}
		}
		if value.HasDigit(row.Text) { // zeros are not scanned
			bottom = row.Box[3]
		} else if len(row.Cells) > 1 {
			hasHeading = true
		}
	}
	return nil
}

// isShare reports whether the row of a shows a to be a priced item, an instalment, a cash discount or an included cost.
func (f *finder) isShare(a *amount) bool {
	return a.isInTable && f.isInProduct(a) || !f.lacksLaterDate(a) || f.isCashDiscount(a) || locale.Has("thereof", a.row.Text)
}

// isTaxSummary reports whether the amounts from first to last split the amount due into its net amounts and taxes.
func (f *finder) isTaxSummary(first, last *amount) bool {
	isSubtotal := func(n int64) bool {
		return slices.ContainsFunc(f.Subtotals, func(s int64) bool { return value.Abs(s-n) < unit })
	}
	return isSubtotal(last.value) && (isSubtotal(f.Due-last.value) || locale.Has("taxes", first.row.Text))
}
