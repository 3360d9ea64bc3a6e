package export

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// hasRoleColumn reports whether the file's first table lists documents and has columns. JSON Lines has the role among the
// derived members.
func (f *File) hasRoleColumn() bool { return f.request.Table == "" && f.encoder.layout != nestedTables }

// addRoleColumn appends the column role to the table of documents. Its name gets a prefix if a field has it.
func (f *File) addRoleColumn() {
	if !f.hasRoleColumn() {
		return
	}
	name := "role"
	for slices.ContainsFunc(f.tables[0].columns, func(c column) bool { return c.name == name }) {
		name = "document_" + name
	}
	f.tables[0].columns = append(f.tables[0].columns, column{name, kindText})
}

// addRole adds the role of r to out, a row of the table with the given index, if that table has the column.
func (f *File) addRole(out *row, table int, r doc.Record) {
	if table == 0 && f.hasRoleColumn() {
		out.add(string(r.Role), false)
	}
}
