package documents

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// cellPath matches a row such as items[2] or a cell such as items[2].unit_price, as in doc.Result.UnverifiedFields.
var cellPath = regexp.MustCompile(`^(.+)\[(\d{1,9})\](?:\.(.+))?$`)

// explainField explains the values that path names among fields, which are of a document of type t. It also returns
// path with its aliases resolved. A field that t defines but the document lacks has no values.
func explainField(t doc.Type, fields []doc.Field, path string) (string, []explainedValue, *doc.Error) {
	name, known := resolveName(t, fields, path)
	if m := cellPath.FindStringSubmatch(path); !known && m != nil {
		if name, known = resolveName(t, fields, m[1]); known {
			row, _ := strconv.Atoi(m[2]) // cellPath admits only small numbers
			return explainRow(t, fields, name, row, m[3])
		}
		path = m[1]
	}
	if !known {
		return "", nil, doc.Errorf(doc.Invalid, "type %s has no field %q; %s", t.Name, path, listNames("fields", t.Fields, fields))
	}
	values := []explainedValue{}
	for _, f := range fields {
		if f.Name != name {
			continue
		}
		value := explainedValue{Explanation: accept.Explain(f), Rows: len(f.Rows)}
		value.Missing = accept.ExplainMissing(t, f, types.ReliesOnLayouts(t.Name))
		if len(f.Rows) > 0 {
			value.UnverifiedCells = slices.DeleteFunc(doc.Result{Fields: fields}.UnverifiedFields(), func(cell string) bool {
				return !strings.HasPrefix(cell, name+"[")
			})
		}
		values = append(values, value)
	}
	return name, values, nil
}

// explainRow explains one cell in a row of the named table, or all cells of the row if column is empty.
func explainRow(t doc.Type, fields []doc.Field, name string, row int, column string) (string, []explainedValue, *doc.Error) {
	spec, _ := t.Field(name)
	var table doc.Field
	var cells []doc.Field
	rows := 0 // tables with the same name are numbered through
	for _, f := range fields {
		if f.Name == name {
			if row >= rows && row < rows+len(f.Rows) {
				table, cells = f, f.Rows[row-rows]
			}
			rows += len(f.Rows)
		}
	}
	switch {
	case rows == 0 && spec.Type != doc.Table:
		return "", nil, doc.Errorf(doc.Invalid, "%s is not a table; use --explain %[1]s", name)
	case rows == 0:
		return name, []explainedValue{}, nil
	case row >= rows:
		return "", nil, doc.Errorf(doc.Invalid, "%s has no row %d; its rows are numbered 0 to %d", name, row, rows-1)
	}
	rowPath := fmt.Sprintf("%s[%d]", name, row)
	path := rowPath
	if column != "" {
		all := slices.Concat(table.Rows...)
		resolved, known := resolveName(doc.Type{Fields: spec.Columns}, all, column)
		if !known {
			return "", nil, doc.Errorf(doc.Invalid, "%s has no column %q; %s", name, column, listNames("columns", spec.Columns, all))
		}
		column, path = resolved, rowPath+"."+resolved
	}
	values := []explainedValue{}
	for _, cell := range cells {
		if column == "" || cell.Name == column {
			x := accept.ExplainCell(t, fields, table, cell)
			x.Field = rowPath + "." + cell.Name
			values = append(values, explainedValue{Explanation: x})
		}
	}
	return path, values, nil
}

// resolveName returns the name of the extracted field, or else of the field of t, that has the given name or alias.
func resolveName(t doc.Type, fields []doc.Field, name string) (string, bool) {
	if slices.ContainsFunc(fields, func(f doc.Field) bool { return f.Name == name }) {
		return name, true
	}
	spec, ok := t.Meant(name)
	return spec.Name, ok
}

// listNames returns the end of an error message that lists the defined and the extracted fields or columns.
func listNames(noun string, specs []doc.FieldSpec, fields []doc.Field) string {
	var names []string
	for _, spec := range specs {
		names = append(names, spec.Name)
	}
	for _, f := range fields {
		names = append(names, f.Name)
	}
	if len(names) == 0 {
		return "the document has no " + noun
	}
	slices.Sort(names)
	return "the " + noun + " are: " + strings.Join(slices.Compact(names), ", ")
}
