package lineitems

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Invoices print details with an item for which the table has no column: a barcode, a list price, a delivery note.
// This file separates such remarks from the omissions among the findings of package coverage.

// The columns on which a booking depends.
const (
	descriptionColumn = "description"
	quantityColumn    = "quantity"
	priceColumn       = "unit_price"
	amountColumn      = "line_total"
)

// item is a row with the place of its cells on their first page.
type item struct {
	doc.Place
	cells []doc.Field // each has a box
}

// withoutRemarks returns report without the findings that are remarks on one of rows.
func withoutRemarks(report coverage.Report, rows [][]doc.Field) coverage.Report {
	items := placeItems(rows)
	priced := slices.IndexFunc(items, func(it item) bool { return validate.HasField(it.cells, amountColumn) })
	filter := func(findings []coverage.Finding, areRows bool) []coverage.Finding {
		return slices.DeleteFunc(findings, func(f coverage.Finding) bool {
			next := sort.Search(len(items), func(i int) bool {
				return cmp.Or(items[i].Page-f.Page, items[i].Box[1]-(f.Box[1]+f.Box[3])/2) > 0
			})
			if next == 0 || areRows && items[next-1].hasFigureAtEndOf(f) {
				return false
			}
			if priced >= 0 && items[next-1].isFreeOfCharge(f) && items[priced].isAt(amountColumn, f) {
				return true
			}
			beginsNext := next < len(items) && value.HasLetters(f.Text, 3) && items[next].isContinuedBy(f, f.Box.H()*2/3)
			return !beginsNext && items[next-1].hasRemark(f)
		})
	}
	report.Rows, report.Words = filter(report.Rows, true), filter(report.Words, false)
	return report
}

// placeItems returns the rows that are on a page, from top to bottom.
func placeItems(rows [][]doc.Field) (items []item) {
	for _, row := range rows {
		cells := slices.DeleteFunc(slices.Clone(row), func(cell doc.Field) bool { return cell.Box == nil })
		if len(cells) == 0 {
			continue
		}
		it := item{doc.Place{Page: cells[0].Page, Box: *cells[0].Box}, cells}
		for _, cell := range cells {
			if cell.Page == it.Page {
				it.Box = it.Box.Union(*cell.Box)
			}
		}
		items = append(items, it)
	}
	slices.SortStableFunc(items, func(a, b item) int { return cmp.Or(a.Page-b.Page, a.Box[1]-b.Box[1]) })
	return items
}

// hasRemark reports whether f, which is printed within or below the item, is a remark on it. Only an item with a
// description, a quantity and an amount has remarks: in any other, left-over text may be the missing part.
func (it item) hasRemark(f coverage.Finding) bool {
	amount := validate.Cell(it.cells, amountColumn)
	if amount == nil || !validate.HasField(it.cells, descriptionColumn) || !validate.HasField(it.cells, quantityColumn) {
		return false
	}
	isLevel := f.Page == amount.Page && layout.Overlap(f.Box, *amount.Box) > 0.5
	isWordy := value.HasLetters(f.Text, 3)
	switch {
	case isLabelled(f):
		return true
	case it.isContinuedBy(f, f.Box.H()):
		return false
	case isLevel && isWordy:
		return it.isAt("tax_rate", f)
	case !isWordy && (isLevel || it.hasFigureAtEndOf(f)):
		return validate.HasField(it.cells, priceColumn) && slices.Contains(amount.Checks, accept.Product)
	}
	return true
}

// isFreeOfCharge reports whether f is a word such as "included" beside an item without a price and an amount. If f is a
// misread amount instead, the rows do not add up.
func (it item) isFreeOfCharge(f coverage.Finding) bool {
	return f.Page == it.Page && layout.Overlap(f.Box, it.Box) > 0.5 && !value.HasDigit(f.Text) &&
		!validate.HasField(it.cells, amountColumn) && !validate.HasField(it.cells, priceColumn)
}

func isLabelled(f coverage.Finding) bool {
	label, _, ok := strings.Cut(f.Text, ":")
	return ok && value.HasLetters(label, 2)
}

// isAt reports whether f is above, within or below the item's cell in the named column.
func (it item) isAt(column string, f coverage.Finding) bool {
	cell := validate.Cell(it.cells, column)
	return cell != nil && layout.InColumn(*cell.Box, f.Box)
}

// isContinuedBy reports whether f may be a line of the item's description: it has no label, begins in that column, and
// is less than maxGap pixels away or on a later page.
func (it item) isContinuedBy(f coverage.Finding, maxGap int) bool {
	text := validate.Cell(it.cells, descriptionColumn)
	if text == nil || isLabelled(f) || f.Box[0] < text.Box[0]-f.Box.H() || f.Box[0] > text.Box[2]+f.Box.H() {
		return false
	}
	return f.Page > text.Page || f.Page == text.Page && max(f.Box[1]-text.Box[3], text.Box[1]-f.Box[3]) < maxGap
}

// hasFigureAtEndOf reports whether f ends in the column of the item's quantity, price or amount, or beyond the item.
func (it item) hasFigureAtEndOf(f coverage.Finding) bool {
	f.Box[0] = f.Box[2] - f.Box.H()
	return it.isAt(quantityColumn, f) || it.isAt(priceColumn, f) || it.isAt(amountColumn, f) || f.Box[2] > it.Box[2]
}
