package lists

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/celltype"
	"github.com/recto-edge/recto/node/review/suppliers/list"
	"github.com/recto-edge/recto/node/rules"
)

// entries is the body of a table, reduced to its columns.
type entries struct {
	body   []list.Row
	places []int      // of the columns in body
	rows   [][]string // the cells of body, by column
}

// resolveFormats returns formats by the names of their columns, which a user may also name by their headings.
func resolveFormats(formats reflist.Formats, out reflist.Import) (reflist.Formats, error) {
	resolved := reflist.Formats{}
	for name, format := range formats {
		k := findColumn(out, name)
		if k < 0 {
			return nil, doc.Errorf(doc.Invalid, "the list has no column %q: choose the format of one of its columns", name)
		}
		resolved[out.List.Columns[k]] = format
	}
	return resolved, nil
}

// decideTypes returns the type and the values of each column, and adds the unreadable cells to out.
func (e entries) decideTypes(chosen reflist.Formats, d defaults, out *reflist.Import) []reflist.Column {
	names := out.List.Columns
	columns, numbers, cells := make([]reflist.Column, len(names)), e.numbersByPlace(), make([]string, len(e.rows))
	for k, name := range names {
		for i, row := range e.rows {
			cells[i] = row[k]
		}
		in := celltype.Input{
			Cells: cells, Numbers: numbers[e.places[k]], Chosen: chosen[name], Remembered: d.formats[name], Expected: expectedType(d.uses, names, k),
		}
		if name == out.List.Key && in.Remembered == "" {
			in.Remembered = reflist.AsText
		}
		column, unreadable := celltype.Decide(in)
		if columns[k] = column; in.Chosen == reflist.MonthFirst {
			e.replaceDottedDates(k, column.Values)
		}
		t := reflist.ColumnType{Column: name, Type: string(column.Type), Notation: column.Notation}
		if out.List.Types = append(out.List.Types, t); len(unreadable) > 0 {
			found := reflist.UnreadableCells{ColumnType: t, Count: len(unreadable)}
			for _, i := range unreadable[:min(len(unreadable), maxNamedLines)] {
				found.Lines = append(found.Lines, e.body[i].Line)
			}
			out.Unreadable = append(out.Unreadable, found)
		}
	}
	return columns
}

// replaceDottedDates replaces the text of each date with full stops in column k by its value. Any reader of the text alone,
// such as a node that is yet to be upgraded, would take such a date for day first.
func (e entries) replaceDottedDates(k int, values []string) {
	for i, date := range values {
		if date != "" && strings.Contains(e.rows[i][k], ".") {
			e.rows[i][k] = date
		}
	}
}

// numbersByPlace returns celltype.Input.Numbers for the columns of the body that have such cells.
func (e entries) numbersByPlace() map[int][]string {
	numbers := map[int][]string{}
	for i, r := range e.body {
		for _, n := range r.Numbers {
			if numbers[n.Column] == nil {
				numbers[n.Column] = make([]string, len(e.body))
			}
			numbers[n.Column][i] = n.Value
		}
	}
	return numbers
}

// expectedType returns the type as which rules read column k, or "" if none needs a type, or if they disagree.
func expectedType(uses []rules.ListUse, columns []string, k int) doc.FieldType {
	var types []doc.FieldType
	for _, u := range uses {
		if u.Type != "" && rules.ColumnIndex(columns, u.Column) == k && !slices.Contains(types, u.Type) {
			types = append(types, u.Type)
		}
	}
	if len(types) != 1 {
		return ""
	}
	return types[0]
}

// canBeReadAs reports whether a column of one type has values of another. The numbers 1 and 0 are answers too.
func canBeReadAs(column, wanted doc.FieldType) bool {
	isNumeric := column == doc.Number || column == doc.Percent
	return wanted == "" || wanted == column || isNumeric && wanted != doc.Date
}
