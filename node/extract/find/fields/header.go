package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// documentHeader describes the part of a document above its line items.
type documentHeader struct {
	end int // the index of the first row below the header
	// datedEntries is the number of rows in the document that begin with a date and have an amount.
	datedEntries int
	number       *string // see hasOwnNumber
}

// isHeaderRow reports whether row stands above the line items.
func (r *reader) isHeaderRow(row *layout.Row) bool { return row.Index < r.findHeader().end }

// findHeader returns the header. It ends at the column headings of the line items, or on a page without any at the
// first amount that has no label.
func (r *reader) findHeader() *documentHeader {
	if r.header != nil {
		return r.header
	}
	rows := r.page.Layout.Rows
	h := &documentHeader{end: len(rows)}
	for _, row := range rows {
		if r.isDatedEntry(row) {
			h.datedEntries++
		}
	}
	for _, row := range rows {
		if h.end < len(rows) && rows[h.end].Page < row.Page {
			break
		}
		if r.isItemHead(row) {
			h.end = row.Index
			break
		}
		if h.end == len(rows) && r.hasUnlabelledAmount(row) {
			h.end = row.Index
		}
	}
	r.header = h
	return h
}

// isDatedEntry reports whether row begins with a date and has an amount, as the nights on a hotel bill do.
func (r *reader) isDatedEntry(row *layout.Row) bool {
	return r.page.AmountsOn(row) > 0 && slices.ContainsFunc(r.page.ByRow[row.Index], func(c page.Candidate) bool {
		return c.Type == doc.Date && c.At.From == 0
	})
}

// hasUnlabelledAmount reports whether row has text and an amount, and no label of a header field stands in or above it.
func (r *reader) hasUnlabelledAmount(row *layout.Row) bool {
	return r.page.AmountsOn(row) > 0 && len(row.Cells) > 1 && !r.hasHeaderLabel(row) &&
		(row.Index == 0 || !r.hasHeaderLabel(r.page.Layout.Rows[row.Index-1]) || value.HasDigit(r.page.Layout.Rows[row.Index-1].Text))
}

// hasHeaderLabel reports whether row has a label of the document's number, its due date or one of its totals.
func (r *reader) hasHeaderLabel(row *layout.Row) bool {
	return slices.ContainsFunc(r.page.LabelsOnRow(row), func(m page.LabelMatch) bool {
		spec := r.page.Fields[m.Field]
		return m.Edge && m.At.From == row.CellOf(m.At.From).From &&
			(isNumber(spec) || spec.Role() == doc.RoleDueDate || isTotal(spec) || m.Field == r.checks.Due)
	})
}

// isItemHead reports whether row has the headings of two columns of line items, one of them the description or the quantity.
func (r *reader) isItemHead(row *layout.Row) bool {
	i := r.page.FieldWithRole(doc.RoleLineItems)
	if i < 0 || len(row.Cells) < 2 || r.page.AmountsOn(row) > 0 || len(r.page.CandidatesOnRow(row.Index, doc.Date)) > 0 {
		return false
	}
	columns, cells, namesItem := r.page.Fields[i].Columns, map[int]bool{}, false
	for _, m := range page.IndexFields(columns).InCells(row) {
		if cell := row.CellOf(m.At.From); m.At.From == cell.From && !value.HasDigit(row.TextOf(cell)) {
			cells[cell.From] = true
			name := columns[m.Field].Name
			namesItem = namesItem || (name == "description" || name == "quantity") && (m.Edge || m.Rank == 0) // not "Service address"
		}
	}
	return namesItem && len(cells) > 1
}
