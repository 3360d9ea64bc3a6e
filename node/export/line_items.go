package export

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
)

// hasItemStatus reports whether an export of the type t states whether line items are complete. table is the name of
// the only exported table field, or "".
func hasItemStatus(t doc.Type, table string) bool {
	spec, ok := lineitems.Spec(t)
	return ok && (table == "" || table == spec.Name)
}

// withItemStatusColumn returns columns followed by line_items_status. The name gets a prefix if it is taken.
func withItemStatusColumn(columns []column) []column {
	name := "line_items_status"
	for slices.ContainsFunc(columns, func(c column) bool { return c.name == name }) {
		name = "document_" + name
	}
	return append(columns, column{name, kindText})
}

// LineItemStatus returns the status of the line items of r, or "" if r has none.
func LineItemStatus(r doc.Record) string {
	if r.Result == nil {
		return ""
	}
	return string(r.Result.LineItemStatus)
}
