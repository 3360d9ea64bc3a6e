package export

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// withFailedChecksColumn appends the column failed_checks to the table of documents, if the type t has line items. It
// lists entries such as "line_items:sum".
func withFailedChecksColumn(tables []table, t doc.Type) []table {
	if !slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool { return f.Role() == doc.RoleLineItems }) {
		return tables
	}
	return withLastColumn(tables, t, "failed_checks", func(r doc.Record) string {
		if r.Result == nil {
			return ""
		}
		var entries []string
		failed := accept.FailedChecks(r.Result.Fields)
		for _, field := range slices.Sorted(maps.Keys(failed)) {
			for _, check := range failed[field] {
				entries = append(entries, field+":"+check)
			}
		}
		return strings.Join(entries, nameSeparator)
	})
}
