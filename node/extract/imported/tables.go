package imported

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// nestedList is a table whose rows each have a list of objects. A document prints it as one table with groups.
type nestedList struct {
	table, column doc.FieldSpec
	items         doc.Type // of the list in column; its only field is a table
}

// itemPrefix distinguishes the names of the items' columns from those of their group. No field name has it.
const itemPrefix = "_"

// findNestedList returns the first list of objects among the columns of table.
func findNestedList(table doc.FieldSpec) (nestedList, bool) {
	for _, column := range table.Columns {
		if !column.Structured {
			continue
		}
		items, err := jsonschema.Convert(column.Schema, "items")
		if err == nil && len(items.Fields) == 1 && items.Fields[0].Type == doc.Table && items.Fields[0].Pointer == "" {
			return nestedList{table, column, items}, true
		}
	}
	return nestedList{}, false
}

// fillNestedLists reads each list of lists as a flat table, and groups its rows.
func (d Document) fillNestedLists(res *doc.Result) {
	for _, spec := range d.Type.Fields {
		list, ok := findNestedList(spec)
		if own := res.Field(spec.Name); !ok || own != nil && slices.Contains(own.Checks, lesson.FromTemplate) {
			continue
		}
		flat := doc.Type{Name: d.Type.Name, Schema: d.Type.Schema, Fields: []doc.FieldSpec{list.flatten()}}
		found := fields.Extract(doc.Reading{Pages: d.Pages}, flat, lesson.Knowledge{}, d.Site)
		table := validate.Cell(found.Fields, spec.Name)
		if table == nil || !slices.ContainsFunc(table.Rows, list.hasItem) {
			continue
		}
		var err error
		if table.Rows, err = list.group(table.Rows); err != nil {
			res.AddWarnings(doc.NewWarning(doc.WarnPartOmitted, spec.Name, err.Error()))
			continue
		}
		if own := res.Field(spec.Name); own != nil {
			*own = *table
		} else {
			res.Fields = append(res.Fields, *table)
		}
		res.ResetTableWarnings(spec.Name)
		res.AddWarnings(found.Warnings...)
	}
}

// flatten returns a table with the columns of the items, and then those of their group.
func (l nestedList) flatten() doc.FieldSpec {
	flat := l.table
	flat.Columns = slices.Concat(l.items.Fields[0].Columns, l.table.Columns)
	for i := range l.items.Fields[0].Columns {
		flat.Columns[i].Name = itemPrefix + flat.Columns[i].Name
	}
	flat.Columns = slices.DeleteFunc(flat.Columns, func(c doc.FieldSpec) bool { return c.Structured })
	return flat
}

// divideRow returns the cells of a flat row that describe its group, and those of its item.
func divideRow(row []doc.Field) (group, item []doc.Field) {
	for _, cell := range row {
		var isItem bool
		if cell.Name, isItem = strings.CutPrefix(cell.Name, itemPrefix); isItem {
			item = append(item, cell)
		} else {
			group = append(group, cell)
		}
	}
	return group, item
}

// hasItem reports whether a flat row has most properties of an item, and a heading names one of them.
func (l nestedList) hasItem(row []doc.Field) bool {
	_, item := divideRow(row)
	isNamed := func(cell doc.Field) bool { return !accept.IsGuessed(cell) }
	return 2*len(item) > len(l.items.Fields[0].Columns) && slices.ContainsFunc(item, isNamed)
}

// group joins the consecutive flat rows that repeat the values of their group, or leave them blank.
func (l nestedList) group(rows [][]doc.Field) (groups [][]doc.Field, err error) {
	var items [][][]doc.Field // by group
	for _, row := range rows {
		group, item := divideRow(row)
		isNew := len(groups) == 0 || slices.ContainsFunc(group, func(cell doc.Field) bool {
			current := validate.Cell(groups[len(groups)-1], cell.Name)
			return current == nil || current.Value != cell.Value
		})
		if isNew {
			groups, items = append(groups, group), append(items, nil)
		}
		if len(item) > 0 {
			items[len(items)-1] = append(items[len(items)-1], item)
		}
	}
	for i := range groups {
		if len(items[i]) == 0 {
			continue
		}
		cell, err := l.newCell(items[i])
		if err != nil {
			return nil, err
		}
		groups[i] = validate.SortCells(l.table, append(groups[i], cell))
	}
	return groups, nil
}

// newCell returns the structured cell that holds the items of one group.
func (l nestedList) newCell(items [][]doc.Field) (doc.Field, error) {
	spec := l.items.Fields[0]
	cell, _ := validate.Table(spec, items, "table", validate.CellSure)
	shaped, err := jsonschema.Shape(l.items, doc.Result{Fields: []doc.Field{cell}})
	if err != nil {
		return doc.Field{}, err
	}
	cell.Name, cell.Type, cell.Rows, cell.Value = l.column.Name, l.column.Type, nil, string(shaped.Data)
	for i, item := range items {
		for _, part := range item {
			part.Name = fmt.Sprintf("/%d%s", i, spec.Columns[validate.Column(spec, part.Name)].Pointer)
			cell.Parts = append(cell.Parts, accept.AsPart(part))
		}
	}
	return cell, nil
}

// copyTableWarnings adds to res, for its table name, the doubts about what the table source of builtIn leaves out.
func copyTableWarnings(res *doc.Result, name string, builtIn doc.Result, source string) {
	all := builtIn.WarningDetails
	builtIn.ResetTableWarnings(source)
	for _, w := range all {
		if _, isDoubt := w.Hold(); isDoubt && !slices.ContainsFunc(builtIn.WarningDetails, w.Equal) {
			count, _ := strconv.Atoi(w.Params["count"]) // every warning about a table has both numbers
			page, _ := strconv.Atoi(w.Params["page"])
			res.AddWarnings(doc.NewWarning(w.Code, name, count, page, w.Params["quote"]))
		}
	}
}
