package lineitems

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// Check compares the line items of res, a document of type t, with its pages, and sets res.LineItemStatus.
func Check(t doc.Type, res *doc.Result, pages []doc.Page) {
	spec, ok := Spec(t)
	if res.LineItemStatus = ""; !ok {
		return
	}
	if f := res.Field(spec.Name); f != nil && len(f.Rows) > 0 && f.Source != doc.FromXML && f.Source != doc.FromPerson {
		table := *f
		recordOmissions(&table, FindOmissions(coverage.NewDocument(pages), spec, table, res.Fields))
		recordUnclearRows(&table)
		if table.Accepted && !addsUp(t, spec, table, *res) { // two readers may agree on rows without amounts
			accept.Check(&table, accept.Sum, false)
		}
		replaceTable(t, res, table)
	}
	res.LineItemStatus = statusOf(t, spec, *res)
}

// FindOmissions returns the words for which a table of priced items does not account, other than remarks on an item.
func FindOmissions(pages *coverage.Document, spec doc.FieldSpec, table doc.Field, fields []doc.Field) coverage.Report {
	printed := printedCells(table)
	return withoutRemarks(pages.Check(essentialColumns(spec, printed), printed, fields), printed.Rows)
}

// Withdraw removes the omissions that Check has recorded, so that they affect no other check, and another reader can
// complete the rows. A language model's table keeps them, because its own checks record the same. Call Check afterwards.
func Withdraw(t doc.Type, res *doc.Result) {
	spec, ok := Spec(t)
	if f := res.Field(spec.Name); ok && f != nil && f.Source != doc.FromLLMLocal && f.Source != doc.FromLLMCloud {
		table := *f
		accept.Withdraw(&table, accept.RowMissing.Code, accept.CellMissing.Code, accept.UnclearRows.Code)
		replaceTable(t, res, table)
	}
}

// replaceTable stores table in res and decides on it, if its failed checks have changed.
func replaceTable(t doc.Type, res *doc.Result, table doc.Field) {
	if !slices.Equal(res.Field(table.Name).FailedChecks, table.FailedChecks) {
		res.Fields = slices.Clone(res.Fields)
		*res.Field(table.Name) = table
		res.Fields = accept.Decide(t, res.Fields)
	}
}

// printedCells returns table without its inferred cells. Their place is their whole row, so they would account for any word.
func printedCells(table doc.Field) doc.Field {
	table.Rows = slices.Clone(table.Rows)
	for i, row := range table.Rows {
		table.Rows[i] = slices.DeleteFunc(slices.Clone(row), func(cell doc.Field) bool { return cell.Method == accept.Derived })
	}
	return table
}

// essentialColumns returns spec without the empty columns that most invoices lack, such as the article number. An unread
// column then counts only if the description, the quantity or the unit price is empty.
func essentialColumns(spec doc.FieldSpec, table doc.Field) doc.FieldSpec {
	isKept := map[string]bool{descriptionColumn: true, quantityColumn: true, priceColumn: true}
	for _, row := range table.Rows {
		for _, cell := range row {
			isKept[cell.Name] = true
		}
	}
	spec.Columns = slices.DeleteFunc(slices.Clone(spec.Columns), func(c doc.FieldSpec) bool { return !isKept[c.Name] })
	return spec
}

// recordOmissions records the first row and the first other text that table lacks.
func recordOmissions(table *doc.Field, report coverage.Report) {
	if len(report.Rows) > 0 {
		accept.RecordValue(table, accept.RowMissing, report.Rows[0].Text, 0)
	}
	if others := slices.Concat(report.Words, report.Columns, report.TextRows); len(others) > 0 {
		accept.RecordValue(table, accept.CellMissing, others[0].Text, 0)
	}
}

// recordUnclearRows records the description in table with a line that a neighbouring row may lack, unless a second reader
// has divided the rows in the same way.
func recordUnclearRows(table *doc.Field) {
	i := slices.IndexFunc(table.Evidence, func(e doc.Evidence) bool { return e.Reason == accept.Ambiguous.Code })
	if i >= 0 && accept.Has(*table, accept.Ambiguous) && !accept.Has(*table, accept.ReadersAgree) {
		accept.RecordValue(table, accept.UnclearRows, table.Evidence[i].Value, 0)
	}
}

func hasOmission(table doc.Field) bool {
	return accept.Has(table, accept.RowMissing) || accept.Has(table, accept.CellMissing) || accept.Has(table, accept.UnclearRows)
}
