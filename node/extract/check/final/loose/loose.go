// Package loose finds the amounts on an invoice that have no role.
//
// Any amount that could be a part of the amount due is loose, unless the calculation, a table, arithmetic or its wording
// explains it. A deduction in unknown words is therefore found too.
package loose

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// unit is one unit of a currency. Smaller amounts are rounding.
const unit = 1000

// Invoice is what was extracted from an invoice. Its amounts are in thousandths, without a sign.
type Invoice struct {
	Text           *layout.Text
	Fields         []doc.Field
	Currency, Date string

	Net, Tax, Total, Due, Arrears int64
	// IsPayable is false if the invoice is paid or is a credit.
	IsPayable bool
	// IsTaxed reports that the printed net total and tax add up to Total, so that no deduction can change Total.
	IsTaxed bool
	// Subtotals lists the net amounts, the taxes and the other amounts of which Total consists.
	Subtotals []int64
	// Known lists the terms and subtotals of the calculation, and Deducted those that reduce the amount due.
	Known, Deducted []int64
	// Payable lists the amounts that stand where the supplier's confirmed invoices had their total or their amount due.
	Payable []int64
	// Rates lists the percentages of the calculation, which a table may print without their sign.
	Rates []int64
	// Labels lists the labels of the fields for the totals and the tax.
	Labels []string
	// Places locates the printed lines of the calculation.
	Places []doc.Place
	// WholeTotal locates the total if it is printed without decimals. Bare whole numbers may then be amounts too.
	WholeTotal *doc.Place
}

// Amount is a loose amount with its position.
type Amount struct {
	doc.LooseAmount
	Position Position
}

type finder struct {
	Invoice
	rows      [][]*amount // by index in Text.Rows
	seeksBare bool        // whole numbers without a currency are scanned too, and only they are reported

	known, deducted map[int64]bool
	cells           map[int64]bool // the numbers in extracted tables
	free            map[int64]int  // how often each value is printed outside tables and sums
	tables          map[int][]doc.Box
	rivals          []int64 // see findRivals
	lastDue         *amount
	separator       string // the decimal separator of the total
	dateOrder       value.Hints

	hasBareTotal, hasTotalInTenths bool // see recordFormOfTotal
}

// Find returns the loose amounts of an invoice in reading order, with bare whole numbers last.
func Find(invoice Invoice) []Amount {
	f := newFinder(invoice, false)
	out := f.find()
	if invoice.WholeTotal != nil || f.hasBareTotal || slices.ContainsFunc(invoice.Text.Rows, mayHaveBareAmount) {
		// A separate pass keeps counts and references from explaining the other amounts.
		out = append(out, newFinder(invoice, true).find()...)
	}
	return out
}

func (f *finder) find() (out []Amount) {
	all := slices.Concat(f.rows...)
	for _, a := range all {
		a.isInTable = slices.ContainsFunc(f.tables[a.page], a.isWithin)
		if a.value == f.Due {
			f.lastDue, f.separator = a, a.separator
		}
	}
	for _, a := range all {
		f.markRunningBalance(a)
		if !a.isInTable && !a.isPart {
			f.markParts(a)
			f.markSettledBalance(a)
		}
		if !a.isInTable && !a.isPart {
			f.free[a.value]++
		}
	}
	f.markDoubtfulRepeats(all)
	f.markRivals(all)
	for _, a := range all {
		if f.isLoose(a) {
			out = append(out, Amount{Position: a.position, LooseAmount: doc.LooseAmount{
				Amount: Format(a.value), Text: f.describe(a), Page: a.page, Box: a.box,
				AmongTotals: a.position == BeforeDue || a.position == AfterDue || a.position == Rival,
			}})
		}
	}
	return out
}

func (f *finder) isLoose(a *amount) bool {
	switch {
	case a.position != Elsewhere:
		return true
	case a.isBare != f.seeksBare, a.isBare && !f.isMoney(a):
		return false
	}
	return f.coversDue(a) || !f.isExtracted(a) && !f.isExplained(a)
}

func newFinder(invoice Invoice, seeksBare bool) *finder {
	f := &finder{
		Invoice: invoice, seeksBare: seeksBare, known: setOf(invoice.Known), deducted: setOf(invoice.Deducted),
		cells: map[int64]bool{}, free: map[int64]int{}, tables: map[int][]doc.Box{},
	}
	for _, field := range f.Fields {
		switch field.Type {
		case doc.Table:
			f.addTable(field)
		case doc.Date, doc.Identifier, doc.IBAN, doc.VATID:
			if field.Box != nil && field.Method != "derived" && countWords(field.Raw) < 2 {
				f.Places = append(f.Places, doc.Place{Page: field.Page, Box: *field.Box})
			}
			if field.Value == f.Date {
				f.dateOrder.MonthFirst = value.DateOrderOf(field.Raw, field.Value) < 0
			}
		}
	}
	if !seeksBare {
		f.rivals = f.findRivals()
	}
	for _, row := range f.Text.Rows {
		f.rows = append(f.rows, f.scanRow(row))
	}
	return f
}

// addTable records the numbers and the area of an extracted table. A language model's unverified rows explain nothing.
func (f *finder) addTable(table doc.Field) {
	if !table.Accepted && (table.Source == doc.FromLLMLocal || table.Source == doc.FromLLMCloud) {
		return
	}
	areas := map[int]doc.Box{}
	for _, cell := range slices.Concat(table.Rows...) {
		if cell.Type == doc.Money || cell.Name == "unit_price" {
			f.cells[thousandths(cell.Value)] = true
		}
		if cell.Box != nil && cell.Method != "derived" && cell.Type != doc.Percent && table.Name != "taxes" {
			areas[cell.Page] = areas[cell.Page].Union(*cell.Box)
		}
	}
	const anyWidth = 1 << 20 // a column may have been left out
	for page, area := range areas {
		f.tables[page] = append(f.tables[page], doc.Box{0, area[1], anyWidth, area[3]})
	}
}

// coversDue reports whether a sentence states a as a payment or a credit that leaves nothing to pay.
func (f *finder) coversDue(a *amount) bool {
	if !f.IsPayable || a.value < f.Due || a.value > f.Due && f.known[a.value] || f.deducted[a.value] ||
		a.words < minSentenceWords || a.isInTable || f.isValue(a) {
		return false
	}
	text := f.describe(a)
	if locale.Has("provisos", text) || locale.Has("requested", text) {
		return false
	}
	return statesPayment(text) || locale.Has("deducting", text) && (a.value > f.Due || locale.Has("deducting", a.before)) ||
		locale.Has("advances", text) && !a.endsCell() && !isConditional(text)
}

// isExtracted reports whether a needs no explanation: a value was read from it, it repeats the total or a deduction, or
// it is too small to matter, or too large for a deduction and not worded as an addition.
func (f *finder) isExtracted(a *amount) bool {
	return a.value <= unit || value.Abs(a.value-f.Total) < unit || value.Abs(a.value-f.Due) < unit || f.deducted[a.value] ||
		a.value > f.Due && !f.continuesTotals(a) && !f.mayBeAdded(a) ||
		a.isInTable && (a.words < 2 || f.cells[a.value]) || f.isValue(a)
}

// isValue reports whether a value was read from a. In a sentence about a deduction, that reading may be wrong.
func (f *finder) isValue(a *amount) bool {
	return slices.ContainsFunc(f.Places, func(p doc.Place) bool { return p.Page == a.page && a.isWithin(p.Box) }) &&
		(a.words < minWrappedWords || !MentionsDeduction(a.before))
}

// isExplained reports whether the page shows that a does not change the amount due. The cases are ordered from the
// strongest evidence to the weakest.
func (f *finder) isExplained(a *amount) bool {
	const minProseWords = 7
	text := f.describe(a)
	isAlone := len(f.rows[a.row.Index]) == 1
	switch {
	case f.isCashDiscount(a):
		return true
	case MentionsDeduction(text) && (len(f.rows[a.row.Index]) < minGridCells || a.words >= 2):
		return false
	case a.isInTable:
		return true
	case f.continuesTotals(a) && a.value < f.Due && !a.isPart && !f.lacksLaterDate(a): // instalments must add up
		return false
	case a.isNegative && f.IsPayable && isAlone && !a.isPart && (f.known[a.value] || f.isTerm(a, text)):
		return f.isAboveNet(a) // the negative terms of the calculation are in f.deducted
	case f.known[a.value] && f.IsPayable && isAlone && a.words >= minSentenceWords && locale.Has("applied credits", a.before) &&
		!locale.Has("payment methods", text):
		return false // a credit may equal the tax
	case f.known[a.value]: // a sentence may ask for the net total only
		return a.value != f.Net || a.words < minProseWords || !isAlone
	case a.isPart, f.isInProduct(a):
		return true
	case f.hasRemainder(a):
		return false
	case f.isTerm(a, text):
		return true
	case paymentWords.MatchString(text) && isAlone, f.continuesTotals(a):
		return false
	}
	return f.isMeasure(a, text) || f.isInGrid(a) || f.isAboveNet(a) || f.cells[a.value] && a.words < 2 && !isAlone
}

// hasRemainder reports whether the amount due less a is printed too.
func (f *finder) hasRemainder(a *amount) bool {
	rest := f.Due - a.value
	if f.cells[a.value] && f.cells[rest] { // two items that are listed again
		return false
	}
	return f.free[rest] > 1 || f.free[rest] == 1 && rest != a.value
}

func (a *amount) isWithin(box doc.Box) bool {
	return doc.LooseAmount{Page: a.page, Box: box}.IsAt(a.page, a.box)
}

func setOf(amounts []int64) map[int64]bool {
	set := map[int64]bool{}
	for _, n := range amounts {
		set[value.Abs(n)] = n != 0
	}
	return set
}

// Format returns the canonical form of an amount in thousandths.
func Format(n int64) string {
	if n%10 == 0 {
		return value.FromMinor(n / 10)
	}
	return value.FormatScaled(n, value.MaxDecimals)
}
