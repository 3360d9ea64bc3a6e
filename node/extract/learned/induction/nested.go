package induction

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file presents lists, and tables with a list in each row, as flat tables. A list of texts in a row becomes one
// cell. A list of objects becomes several rows, which repeat the other cells as a group's heading does.

// schemaNode is the part of a JSON Schema that describes a list of scalars or of flat objects.
type schemaNode struct {
	Type       json.RawMessage
	Items      *schemaNode
	Properties map[string]schemaNode
	AnyOf      []schemaNode
}

func (n schemaNode) allows(name string) bool {
	return bytes.Contains(n.Type, []byte(name)) || slices.ContainsFunc(n.AnyOf, func(o schemaNode) bool {
		return o.allows(name)
	})
}

func (n schemaNode) fieldType() doc.FieldType {
	switch {
	case n.allows("number") || n.allows("integer"):
		return doc.Number
	case n.allows("boolean"):
		return doc.YesNo
	}
	return doc.Text
}

// itemsOf returns the schema of the items of a structured column, or nil if the column is not a list.
func itemsOf(column doc.FieldSpec) *schemaNode {
	var n schemaNode
	if !column.Structured || json.Unmarshal(column.Schema, &n) != nil {
		return nil
	}
	for _, option := range append(n.AnyOf, n) {
		if option.Items != nil {
			return option.Items
		}
	}
	return nil
}

// nestedColumns returns the index of the first column that lists objects, and their properties. The index is -1 if
// there is no such column.
func nestedColumns(spec doc.FieldSpec) (at int, inner []doc.FieldSpec) {
	for k, column := range spec.Columns {
		if items := itemsOf(column); items != nil && len(items.Properties) > 0 {
			for _, name := range slices.Sorted(maps.Keys(items.Properties)) {
				inner = append(inner, doc.FieldSpec{Name: column.Name, Pointer: name, Type: items.Properties[name].fieldType()})
			}
			return k, inner
		}
	}
	return -1, nil
}

// flatColumns returns the columns of spec, followed by those of its nested list.
func flatColumns(spec doc.FieldSpec) []doc.FieldSpec {
	if spec.Type != doc.Table {
		spec.Repeated = false
		return []doc.FieldSpec{spec}
	}
	_, inner := nestedColumns(spec)
	columns := slices.Concat(spec.Columns, inner)
	for k, column := range columns {
		items := itemsOf(column)
		columns[k].Repeated = items != nil && items.allows("string")
	}
	return columns
}

// flatten returns the values of an answer by row and flat column, or nil if they do not fit these columns.
func flatten(spec doc.FieldSpec, a answer) (rows [][]string) {
	if spec.Type != doc.Table && a.Value != "" {
		for item := range strings.SplitSeq(a.Value, itemBreak) {
			rows = append(rows, []string{item})
		}
	}
	columns := flatColumns(spec)
	nested, inner := nestedColumns(spec)
	for _, cells := range a.Rows {
		outer, objects := make([]string, len(spec.Columns)), []map[string]json.RawMessage{nil}
		for k, column := range columns[:len(outer)] {
			var items []string
			switch text := cells[column.Name]; {
			case k == nested && json.Unmarshal([]byte(text), &objects) == nil && len(objects) > 0:
			case column.Repeated && json.Unmarshal([]byte(text), &items) == nil:
				outer[k] = strings.Join(items, itemBreak)
			case column.Structured && (text != "" || k == nested):
				return nil
			default:
				outer[k] = text
			}
		}
		for _, object := range objects {
			row := slices.Clone(outer)
			for _, column := range inner {
				_, v := decodeScalar(string(object[column.Pointer]))
				row = append(row, v)
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// unflatten is the inverse of flatten for a reading.
func unflatten(spec doc.FieldSpec, f finding) finding {
	nested, inner := nestedColumns(spec)
	columns, flat := flatColumns(spec), f.rows
	n := len(columns) - len(inner)
	f.rows = nil
	for _, cells := range flat {
		for k, column := range columns {
			if column.Repeated {
				items := strings.FieldsFunc(cells[k].value, func(r rune) bool { return string(r) == itemBreak })
				cells[k].value = encodeJSON(items)
			}
		}
		if nested < 0 {
			f.rows = append(f.rows, cells)
			continue
		}
		object := map[string]json.RawMessage{}
		for k, column := range inner {
			object[column.Pointer] = json.RawMessage(encodeScalar(column.Type, cells[n+k].value))
		}
		if len(f.rows) > 0 {
			cells[nested] = last(f.rows)[nested]
		}
		if len(f.rows) == 0 || !slices.EqualFunc(cells[:n], last(f.rows), hasSameValue) {
			cells[nested], f.rows = result{value: "[" + encodeJSON(object) + "]"}, append(f.rows, cells[:n])
		} else {
			last(f.rows)[nested].value = strings.TrimSuffix(cells[nested].value, "]") + "," + encodeJSON(object) + "]"
		}
		for _, c := range cells[n:] {
			last(f.rows)[nested].tokens = append(last(f.rows)[nested].tokens, c.tokens...)
		}
	}
	return f
}

func hasSameValue(a, b result) bool { return a.value == b.value }

func encodeJSON(v any) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	if encoder.SetEscapeHTML(false); encoder.Encode(v) != nil {
		return "null"
	}
	return strings.TrimSpace(b.String())
}

// decodeScalar returns a JSON scalar as the value of a field.
func decodeScalar(text string) (t doc.FieldType, v string) {
	switch {
	case text == "true":
		return doc.YesNo, "yes"
	case text == "false":
		return doc.YesNo, "no"
	case text == "" || json.Unmarshal([]byte(text), &v) == nil:
		return doc.Text, v
	case strings.Contains(text, ".") && !strings.ContainsAny(text, "eE"):
		text = strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
	}
	return doc.Number, text
}

func encodeScalar(t doc.FieldType, v string) string {
	switch {
	case v == "":
		return "null"
	case t == doc.YesNo:
		return encodeJSON(v == "yes")
	case t == doc.Number:
		return v
	}
	return encodeJSON(v)
}
