package fill

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file has a model complete line items that the rules have accepted because they add up.

const (
	lineItemsField = "line_items"
	amountColumn   = "line_total"
)

// asksForLineItems reports whether a reading includes line items that add up. Their sum confirms only the amounts, so it
// does in a new layout, and again when such a document is reprocessed.
func (c *session) asksForLineItems() bool {
	r := c.document.Record
	if !usesTemplate(c.out) || wasRead(r) && !usesTemplate(*r.Result) {
		return true
	}
	isByModel := func(e doc.Evidence) bool { return e.By == doc.ByModel }
	return wasRead(r) && slices.ContainsFunc(r.Result.Fields, func(f doc.Field) bool {
		return f.Name == lineItemsField && slices.ContainsFunc(f.Evidence, isByModel)
	})
}

// hasSameAmounts reports whether the tables a and b have the same amount in each row.
func hasSameAmounts(a, b doc.Field) bool {
	return slices.EqualFunc(a.Rows, b.Rows, func(x, y []doc.Field) bool {
		one, other := validate.Cell(x, amountColumn), validate.Cell(y, amountColumn)
		return one != nil && other != nil && thousandths(one.Value) == thousandths(other.Value)
	})
}

// mergeCells merges the model's cells into the accepted table f, which has the same rows. They replace its unverified
// cells, and dispute its accepted ones.
func (m *merger) mergeCells(s doc.FieldSpec, f *doc.Field, table modelTable) {
	accept.Record(f, accept.ModelAgrees)
	f.Rows = slices.Clone(f.Rows)
	for i, read := range table.Rows {
		row := slices.DeleteFunc(slices.Clone(f.Rows[i]), func(cell doc.Field) bool { return isMisplacedCell(cell, read) })
		for c, cell := range read {
			cell = m.withCommonRate(cell)
			switch own := validate.Cell(row, cell.Name); {
			case own != nil && isSameValue(s.Columns[validate.Column(s, cell.Name)], own.Value, cell.Value):
				if m.confirms && table.isSound[i][c] {
					accept.RecordFigure(own, accept.ReadersAgree, agreedConfidence)
				}
			case len(cell.FailedChecks) > 0 && !accept.IsSoleReading(cell): // the row does not show it
			case own == nil:
				row = append(row, cell)
			case own.Accepted:
				accept.RecordValue(own, accept.ModelDisputes, cell.Value, modelOnlyConfidence)
			default:
				cell.Alternatives = []doc.Alternative{{Value: own.Value, Confidence: own.Confidence}}
				*own = cell
			}
		}
		f.Rows[i] = validate.SortCells(s, row)
	}
}

// withCommonRate returns cell as an inferred value if it is a rate that the page prints elsewhere than in its row.
func (m *merger) withCommonRate(cell doc.Field) doc.Field {
	if cell.Type != doc.Percent || cell.Box != nil {
		return cell
	}
	if _, isPrinted := m.pages.Next(cell.Type, m.inNotation(cell.Value), 0); isPrinted {
		accept.Withdraw(&cell, accept.FoundOnPage)
		accept.Record(&cell, accept.Inferred)
	}
	return cell
}

// isMisplacedCell reports whether the model's row, read, lacks an unverified cell and has its words in another column.
func isMisplacedCell(cell doc.Field, read []doc.Field) bool {
	return !cell.Accepted && cell.Method != accept.Derived && !validate.HasField(read, cell.Name) &&
		slices.ContainsFunc(read, func(other doc.Field) bool { return sharesWords(cell, other) })
}
