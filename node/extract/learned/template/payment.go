package template

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
)

// findTextBesidePayment finds new text on an invoice whose amount due of zero is only inferred, as from "Paid by card". A
// reviewer confirmed that inference for the text of the samples, and any other sentence may take it back.
func (c *comparison) findTextBesidePayment() []Change {
	a := amountFieldsOf(c.Type)
	due, total := lookup.FieldOrZero(c.Fields, a.due), lookup.FieldOrZero(c.Fields, a.total)
	if due.Value == "" || !isZero(due.Value) || isZero(total.Value) || !accept.Has(due, accept.Inferred) {
		return nil
	}
	for _, row := range c.page.rows {
		page := c.page.pageNumber(row.Page)
		if page != total.Page && page != due.Page || c.isInTable(row) {
			continue
		}
		for _, cell := range row.Cells {
			if c.page.hasNewWord(c.Samples, row, cell) && !c.hasValueAt(page, row.BoxOf(cell)) {
				return []Change{c.page.changeAt(NewPaymentPhrase, row, cell).about(a.total)}
			}
		}
	}
	return nil
}

// isInTable reports whether row lies between the first and the last cell of an extracted table on its page.
func (c *comparison) isInTable(row *layout.Row) bool {
	return slices.ContainsFunc(c.Fields, func(table doc.Field) bool {
		var area doc.Box
		for _, cell := range slices.Concat(table.Rows...) {
			if cell.Box != nil && cell.Page == c.page.pageNumber(row.Page) {
				area = area.Union(*cell.Box)
			}
		}
		return area.Overlaps(row.Box)
	})
}

// hasValueAt reports whether a name, an address or an identifier was read from box. Such values vary between invoices.
func (c *comparison) hasValueAt(page int, box doc.Box) bool {
	return slices.ContainsFunc(c.Fields, func(f doc.Field) bool {
		varies := f.Type == doc.Name || f.Type == doc.Address || f.Type == doc.Identifier
		return varies && f.Box != nil && f.Page == page && f.Box.Overlaps(box)
	})
}
