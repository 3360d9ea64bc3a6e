package postgres

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/result"
	"github.com/recto-edge/recto/node/store/record"
)

// batchRows holds the rows that a batch of revisions produces for each table.
type batchRows struct {
	headers, records, fields, items, revisions *tableRows
}

// buildRows is buildBatchRows with the current document types and payment settings.
func (p *targetDB) buildRows(ctx context.Context, revs []record.Revision) (batchRows, error) {
	revs = slices.Clone(revs)
	for i := range revs {
		revs[i].Record = p.payments.Apply(revs[i].Record)
	}
	if p.types == nil {
		return buildBatchRows(revs)
	}
	types, err := p.types(ctx)
	if err != nil {
		return batchRows{}, fmt.Errorf("list the document types: %w", err)
	}
	return buildBatchRows(revs, types...)
}

// buildBatchRows returns the rows for the latest revision of each document, plus a history row for every revision.
// A document whose type is in types gets its data.
func buildBatchRows(revs []record.Revision, types ...doc.Type) (batchRows, error) {
	c := batchRows{headers.newRows(), records.newRows(), fields.newRows(), items.newRows(), revisions.newRows()}
	last := map[doc.ID]int{}
	for i, r := range revs {
		rec := r.Record
		c.revisions.add(sqlText(string(rec.ID)), sqlInt(rec.Revision), sqlText(string(rec.State)), sqlText(rec.By), sqlTimestamp(rec.UpdatedAt))
		if j, ok := last[rec.ID]; !ok || isLaterRevision(rec, revs[j].Record) {
			last[rec.ID] = i
		}
	}
	for i, r := range revs {
		if last[r.Record.ID] != i {
			continue
		}
		if err := c.addDocument(result.Of(types, r.Record, false)); err != nil {
			return c, err
		}
	}
	return c, nil
}

// isLaterRevision reports whether a has a higher revision number than b, or the same number and a later update
// time.
func isLaterRevision(a, b doc.Record) bool {
	return a.Revision > b.Revision || a.Revision == b.Revision && a.UpdatedAt.After(b.UpdatedAt)
}

// addDocument adds the rows for the latest revision of a document. An erased document gets only a header row.
func (c *batchRows) addDocument(r doc.Record) error {
	id := sqlText(string(r.ID))
	c.addHeader(id, r)
	if r.State == doc.StateErased {
		return nil
	}
	recordJSON, err := sqlJSON(r)
	if err != nil {
		return err
	}
	c.records.add(id, recordJSON)
	if r.Result == nil {
		return nil
	}
	for no, f := range r.Result.Fields {
		if len(f.Rows) > 0 {
			if err := c.addLineItems(id, no, f); err != nil {
				return err
			}
			continue
		}
		if f.Value != "" {
			c.addField(id, no, f)
		}
	}
	return nil
}

// addHeader adds a document's row for the headers table: its state, origin, timing and business values such as
// supplier and totals.
func (c *batchRows) addHeader(id *string, r doc.Record) {
	result, typeName := cmp.Or(r.Result, &doc.Result{}), accessscope.TypeOf(r) // so that no view of one type has a mixed file
	var pages, done, reason, confidence, took *string
	if r.Result != nil {
		pages, took = sqlInt(result.Pages), sqlInt(result.TimingsMS["total"])
	}
	if r.State == doc.StateDone {
		done = sqlTimestamp(r.UpdatedAt)
	}
	if r.Reason != nil {
		reason = sqlTextOrNull(r.Reason.Message)
	}
	if f, ok := minConfidence(result.Fields); ok {
		confidence = sqlReal(f)
	}
	b := businessColumnsOf(result)
	c.headers.add(id, sqlInt(r.Revision), sqlText(string(r.State)), sqlTextOrNull(typeName), sqlTextOrNull(r.Name), sqlText(r.Channel), sqlTextOrNull(r.Sender), sqlTextOrNull(string(r.Parent)),
		sqlText(r.SHA256), sqlInt(r.Size), pages, sqlTimestamp(r.ReceivedAt), sqlTimestamp(r.UpdatedAt), done, sqlText(r.By), reason,
		sqlTextOrNull(string(result.Route)), confidence, sqlBool(r.Review != nil), b.vendor, b.taxID, b.number, b.issued, b.due, sqlBool(b.credit),
		b.currency, b.net, b.tax, b.gross, sqlInt(result.Usage.Cents), took)
}

// minConfidence returns the lowest confidence among the fields that have a value, and whether there is such a
// field.
func minConfidence(fields []doc.Field) (least float64, found bool) {
	least = 1
	for _, f := range fields {
		if f.Value != "" || len(f.Rows) > 0 {
			least, found = min(least, f.Confidence), true
		}
	}
	return least, found
}

// addField adds the row for the extracted field f to the batch for the PostgreSQL fields table. id is the
// document's ID, and index is the field's position in the document's extraction result.
func (c *batchRows) addField(id *string, index int, f doc.Field) {
	var num, date, page, box *string
	switch f.Type {
	case doc.Money, doc.Number, doc.Percent:
		num = sqlNumeric(f.Value)
	case doc.Date:
		date = sqlDate(f.Value)
	}
	if f.Page > 0 {
		page = sqlInt(f.Page)
	}
	if f.Box != nil {
		box = sqlText(fmt.Sprintf("{%d,%d,%d,%d}", f.Box[0], f.Box[1], f.Box[2], f.Box[3]))
	}
	c.fields.add(id, sqlInt(index), sqlText(f.Name), sqlText(string(f.Type)), sqlText(f.Value), num, date, sqlTextOrNull(f.Currency),
		sqlReal(f.Confidence), sqlBool(f.IsVerified()), sqlText(string(f.Source)), page, box)
}

// addLineItems adds the rows of an extracted table, such as invoice lines, to the batch for the PostgreSQL items
// table. table is the field that holds the extracted table. id is the document's ID, and index is the field's
// position in the document's extraction result.
func (c *batchRows) addLineItems(id *string, index int, table doc.Field) error {
	for i, row := range table.Rows {
		cells := map[string]string{}
		for _, f := range row {
			if f.Unit != "" {
				cells[f.Name+unitSuffix] = f.Unit
			}
		}
		for _, f := range row { // second, so that a column keeps a name that ends in the suffix
			cells[f.Name] = f.Value
		}
		unit := cmp.Or(firstCellValue(row, "unit"), cells["quantity"+unitSuffix])
		all, err := sqlJSON(cells)
		if err != nil {
			return err
		}
		c.items.add(id, sqlInt(index), sqlInt(i+1), sqlText(table.Name), sqlTextOrNull(firstCellValue(row, "description", "name", "article_no")),
			sqlNumeric(firstCellValue(row, "quantity")), sqlTextOrNull(unit), sqlNumeric(firstCellValue(row, "unit_price", "price")), sqlNumeric(firstCellValue(row, "basis", "net")),
			sqlNumeric(firstCellValue(row, "amount", "line_total", "total")), sqlNumeric(firstCellValue(row, "tax_rate", "rate")), all)
	}
	return nil
}
