package templates

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
)

// HasOneRowEach reports whether every document has exactly one row in a file of t.
func HasOneRowEach(t accounting.ExportTemplate) bool {
	return t.Rows != accounting.RowsTable && !HasBillLines(t)
}

// CountRows returns the number of rows that r has in a file of t. It needs neither the type nor the supplier list,
// which may have changed since the file was written.
func CountRows(t accounting.ExportTemplate, r doc.Record) int {
	x := Renderer{Template: t, translate: func(_, word string) string { return word }}
	rows, _ := x.split(newDocumentData(r))
	return len(rows)
}

// FilterRows returns a file of t without the rows that keep rejects.
func FilterRows(t accounting.ExportTemplate, file []byte, keep export.RowFilter) ([]byte, error) {
	return export.FilterRows(file, layoutOf(t), keep)
}
