package reviewui

import (
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/review"
	"github.com/recto-edge/recto/ui"
)

// tableView returns the view model of an extracted table, such as an invoice's line items. The view has every
// column that spec defines, so that the reviewer can fill in missing cells. key is the table's identifier on the
// review screen. result supplies the document's totals. needsReview marks the table as one that must be reviewed.
func (b *viewBuilder) tableView(key string, field doc.Field, spec doc.FieldSpec, result doc.Result, needsReview bool) ui.EditableTable {
	sheet := ui.EditableTable{Table: ui.Table{Name: field.Name, Title: fieldTitle(spec), Confidence: field.Confidence, Source: string(field.Source), Page: field.Page}, Key: key, Check: needsReview}
	sheet.Preview = needsReview && len(field.Rows) > 0 && types.IsCustom(b.docType) // no sum vouches for such rows
	sheet.Doubt = !needsReview && len(field.Rows) > 0 && !field.IsVerified()
	if stored := result.Field(field.Name); stored != nil { // field lacks the failed checks that the screen does not list
		sheet.Inconsistent = review.HasInconsistentRows(*stored)
		if accept.MissesTotal(*stored) {
			sheet.Why = append(sheet.Why, ui.ReviewReason{Key: "rows_sum"})
		}
	}
	if items, ok := lineitems.Spec(b.docType); ok && items.Name == field.Name {
		addItemStatus(&sheet, result.LineItemStatus)
	}
	columns, withUnits := review.TableColumns(spec, field.Rows), types.FieldsWithUnits(spec.Columns)
	for _, c := range columns {
		sheet.Columns = append(sheet.Columns, ui.Column{Name: c.Name, Title: fieldTitle(c), Numeric: slices.Contains([]doc.FieldType{doc.Money, doc.Number, doc.Percent}, c.Type),
			TakesUnit: slices.ContainsFunc(withUnits, func(o doc.FieldSpec) bool { return o.Name == c.Name })})
		sheet.Kinds = append(sheet.Kinds, kindOf(c))
	}
	for n, row := range field.Rows {
		cells := make([]ui.Field, len(columns))
		for _, cell := range row {
			column := slices.IndexFunc(columns, func(c doc.FieldSpec) bool { return c.Name == cell.Name })
			if cells[column].Key != "" {
				continue
			}
			k := fmt.Sprintf("%sr%dc%d", key, n, column)
			cells[column] = ui.Field{Key: k, Name: cell.Name, Kind: string(cell.Type), Value: cell.Value, Unit: cell.Unit, Page: cell.Page, Failed: accept.OpenChecks(cell), Confidence: cell.Confidence}
			cells[column].Handwritten, cells[column].Image = cell.Handwritten, ui.NewInkCrop(b.differences.document, cell)
			if columns[column].Structured {
				cells[column].Kind = kindOf(columns[column])
			}
			b.addBox(k, fieldTitle(columns[column]), cell, true)
		}
		sheet.Rows, sheet.Factors = append(sheet.Rows, cells), append(sheet.Factors, review.PriceFactor(row))
		sheet.Doubted = append(sheet.Doubted, !field.IsVerified() && slices.ContainsFunc(row, isDoubtful))
	}
	for _, name := range field.FailedChecks {
		if name != "sum" { // the editor shows the sum with its figures, and keeps it up to date
			sheet.Why = append(sheet.Why, ui.ReviewReason{Key: "failed", About: name})
		}
	}
	b.addTableDifferences(&sheet, field.Rows)
	switch {
	case needsReview && len(field.Rows) == 0:
		sheet.Why = []ui.ReviewReason{{Key: "no_rows"}}
	case needsReview && len(sheet.Why) == 0:
		sheet.Why = []ui.ReviewReason{{Key: "rows"}}
	}
	sheet.Sum = tableSumView(b.docType, spec, field.Rows, result)
	return sheet
}

// tableSumView returns the totals with which the editor compares the table spec, whose extracted rows are rows.
func tableSumView(docType doc.Type, spec doc.FieldSpec, rows [][]doc.Field, result doc.Result) ui.TableSum {
	sum, ok := validate.TableSumOf(docType, spec, result)
	if !ok {
		sum = inferTableSum(docType, spec, rows, result)
	}
	view := ui.TableSum{Column: sum.Column, Exact: sum.Exact}
	for _, target := range sum.Targets {
		var terms []ui.Term
		for _, x := range target {
			terms = append(terms, ui.Term{Name: x.Field.Name, Title: fieldTitle(x.Field), Value: x.Value, Minus: x.Minus, Optional: x.Optional})
		}
		view.Targets = append(view.Targets, terms)
	}
	return view
}

// inferTableSum chooses a sum for a table whose type defines none: the last column of amounts that adds up to one of
// the document's amounts, or else the last column of amounts without a target.
func inferTableSum(docType doc.Type, spec doc.FieldSpec, rows [][]doc.Field, result doc.Result) validate.TableSum {
	var sum validate.TableSum
	for _, column := range slices.Backward(spec.Columns) {
		if column.Type != doc.Money {
			continue
		}
		if sum.Column == "" {
			sum.Column = column.Name
		}
		total, _ := validate.ColumnTotal(rows, column.Name)
		for _, amount := range docType.Fields {
			f := result.Field(amount.Name)
			if f == nil || amount.Type != doc.Money {
				continue
			}
			if stated, ok := doc.Thousandths(f.Value); ok && total != 0 && stated == total {
				return validate.TableSum{Column: column.Name, Targets: [][]review.Term{{{Field: amount, Value: f.Value}}}}
			}
		}
	}
	return sum
}

// addItemStatus shows at table whether the line items are complete, and otherwise the cause and its effect on exports.
func addItemStatus(table *ui.EditableTable, status doc.LineItemStatus) {
	if table.Status = status; !status.IsIncomplete() {
		return
	}
	if len(table.Why) == 0 {
		table.Why = append(table.Why, ui.ReviewReason{Key: "rows_" + string(status)})
	}
	table.Why = append(table.Why, ui.ReviewReason{Key: "rows_not_booked"})
}
