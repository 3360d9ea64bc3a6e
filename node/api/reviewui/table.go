package reviewui

import (
	"fmt"
	"math/big"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// tableView returns the view model of an extracted table, such as an invoice's line items. The view has every
// column that spec defines, so that the reviewer can fill in missing cells. key is the table's identifier on the
// review screen. result supplies the document's total. needsReview marks the table as one that must be reviewed.
func (b *viewBuilder) tableView(key string, field doc.Field, spec doc.FieldSpec, result doc.Result, needsReview bool) ui.EditableTable {
	sheet := ui.EditableTable{Table: ui.Table{Name: field.Name, Title: fieldTitle(spec), Confidence: field.Confidence, Source: string(field.Source), Page: field.Page}, Key: key, Check: needsReview}
	sheet.Doubt = !needsReview && len(field.Rows) > 0 && (!field.Accepted || field.Passed)
	columns := spec.Columns
	for _, row := range field.Rows {
		for _, cell := range row {
			if !slices.ContainsFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name }) {
				columns = append(slices.Clone(columns), doc.FieldSpec{Name: cell.Name, Type: cell.Type})
			}
		}
	}
	for _, c := range columns {
		sheet.Columns = append(sheet.Columns, ui.Column{Name: c.Name, Title: fieldTitle(c), Numeric: slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent}, c.Type)})
		sheet.Kinds = append(sheet.Kinds, string(c.Type))
		sheet.Sums = append(sheet.Sums, sumColumn(field.Rows, c))
	}
	for n, row := range field.Rows {
		cells := make([]ui.Field, len(columns))
		for _, cell := range row {
			column := slices.IndexFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name })
			if cells[column].Key != "" {
				continue
			}
			k := fmt.Sprintf("%sr%dc%d", key, n, column)
			cells[column] = ui.Field{Key: k, Name: cell.Name, Kind: string(cell.Type), Value: cell.Value, Page: cell.Page, Failed: cell.FailedChecks, Confidence: cell.Confidence}
			b.addBox(k, fieldTitle(columns[column]), cell, true)
		}
		sheet.Rows = append(sheet.Rows, cells)
	}
	for _, name := range field.FailedChecks {
		sheet.Why = append(sheet.Why, ui.ReviewReason{Key: "failed", About: name})
	}
	if needsReview && len(sheet.Why) == 0 {
		sheet.Why = []ui.ReviewReason{{Key: "rows"}}
	}
	for _, name := range []string{"net_total", "subtotal", "gross_total", "total"} {
		if t := result.Field(name); t != nil && sheet.Total == "" {
			sheet.Total = t.Value
		}
	}
	return sheet
}

// sumColumn returns the total of a column of amounts, or "" if the column has none.
func sumColumn(rows [][]doc.Field, column doc.FieldSpec) string {
	if column.Type != doc.Money {
		return ""
	}
	total, n := new(big.Rat), 0
	for _, row := range rows {
		for _, cell := range row {
			if v, ok := new(big.Rat).SetString(cell.Value); ok && cell.Name == column.Name {
				total.Add(total, v)
				n++
			}
		}
	}
	if n == 0 {
		return ""
	}
	return total.FloatString(2)
}
