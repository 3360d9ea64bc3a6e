package fill

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/llm/request"
)

// This file checks the lists of objects within structured values as tables.

// nestedList holds the items of all lists at one path, such as the rows of all groups.
type nestedList struct {
	spec  doc.FieldSpec
	items []nestedItem
	rows  [][]request.Value
}

// nestedItem identifies an object within one of several structured values.
type nestedItem struct {
	owner   int
	pointer string
}

var (
	// itemMember splits a JSON pointer after its last index.
	itemMember = regexp.MustCompile(`^(.*/\d+)(/.*\D.*)$`)
	itemIndex  = regexp.MustCompile(`/\d+\b`)
)

// findNestedLists returns the lists of objects in owners, which are values of the structured field s with their parts.
func findNestedLists(s doc.FieldSpec, owners []*doc.Field) (lists []*nestedList) {
	byPath := map[string]*nestedList{}
	for n, owner := range owners {
		for _, part := range owner.Parts {
			match := itemMember.FindStringSubmatch(part.Name)
			if match == nil || part.Type == doc.YesNo || part.Value == "" || itemIndex.MatchString(match[2]) {
				continue
			}
			path := itemIndex.ReplaceAllString(match[1], "/")
			if byPath[path] == nil {
				byPath[path] = &nestedList{spec: doc.FieldSpec{Name: s.Name + path, Type: doc.Table, Description: s.Description}}
				lists = append(lists, byPath[path])
			}
			byPath[path].add(nestedItem{n, match[1]}, match[2], part)
		}
	}
	return lists
}

// maxNestedColumns bounds the columns of a list whose items are dictionaries. Further members are only located.
const maxNestedColumns = 64

// add adds part, which is the given member of item. The parts of an item arrive together.
func (l *nestedList) add(item nestedItem, member string, part doc.Field) {
	schema, encoded := `{"type":"number"}`, []byte(part.Value)
	if part.Type == doc.Text {
		schema = `{"type":"string"}`
		encoded, _ = json.Marshal(part.Value) // a string always encodes
	}
	c := slices.IndexFunc(l.spec.Columns, func(s doc.FieldSpec) bool { return s.Pointer == member && s.Type == part.Type })
	if c < 0 {
		if c = len(l.spec.Columns); c == maxNestedColumns {
			return
		}
		column := doc.FieldSpec{Name: member[1:], Pointer: member, Type: part.Type, Schema: []byte(schema)}
		l.spec.Columns = append(l.spec.Columns, column)
	}
	if len(l.items) == 0 || l.items[len(l.items)-1] != item {
		l.items, l.rows = append(l.items, item), append(l.rows, nil)
	}
	row := &l.rows[len(l.rows)-1]
	*row = append(*row, make([]request.Value, max(0, c+1-len(*row)))...)
	(*row)[c].JSON = encoded
}

// checkNestedLists checks the lists in owners, the values of the structured field s, if they are printed as tables. It
// replaces their parts, and returns the lists that it has checked. headings holds the line of each owner's group heading, or -1.
// It is empty if the owners are no groups.
func (m *merger) checkNestedLists(s doc.FieldSpec, owners []*doc.Field, headings ...int) (checked []*tableLocator) {
	parts := map[nestedItem]*doc.Field{}
	for n, owner := range owners {
		for k := range owner.Parts {
			parts[nestedItem{n, owner.Parts[k].Name}] = &owner.Parts[k]
		}
	}
	for _, list := range findNestedLists(s, owners) {
		l := m.newTableLocator(list.spec, list.rows)
		if !l.found.IsGrid {
			continue
		}
		checked = append(checked, l)
		for i, item := range list.items {
			for c, a := range l.answers[i] {
				if a == nil {
					continue
				}
				cell, _ := l.placeCell(*a, i, c)
				if len(headings) > 0 && isInOtherGroup(l.found.Lines[i], headings[item.owner:]) {
					accept.Record(&cell, accept.MisplacedCell)
				}
				part := parts[nestedItem{item.owner, item.pointer + list.spec.Columns[c].Pointer}]
				if accept.IsUnchecked(*part) && accept.StatusOf(cell) == doc.ValueNotOnPage && hasOptions(partSpec(s, *part)) {
					continue
				}
				cell.Name, cell.Type, cell.Value = part.Name, part.Type, part.Value
				*part = accept.AsPart(cell)
			}
		}
	}
	return checked
}

// isInOtherGroup reports whether a line lies outside the group that begins at the first of headings.
func isInOtherGroup(line int, headings []int) bool {
	if line < 0 || headings[0] < 0 {
		return false
	}
	return line < headings[0] || len(headings) > 1 && headings[1] > headings[0] && line > headings[1]
}

// checkNestedColumns checks the lists within the rows of the table.
func (l *tableLocator) checkNestedColumns() (checked []*tableLocator) {
	for _, column := range l.spec.Columns {
		var owners []*doc.Field
		var headings []int
		for i := 0; i < len(l.table.Rows) && column.Structured; i++ {
			if cell := validate.Cell(l.table.Rows[i], column.Name); cell != nil {
				owners, headings = append(owners, cell), append(headings, l.found.GroupLine(i))
			}
		}
		checked = append(checked, l.checkNestedLists(column, owners, headings...)...)
	}
	return checked
}

// partSpec describes part, a scalar in a value of the structured field s, by its own schema. If that schema is not
// reached through properties and items alone, the result has only a type.
func partSpec(s doc.FieldSpec, part doc.Field) doc.FieldSpec {
	spec := doc.FieldSpec{Type: part.Type, Schema: s.Schema}
	for path := strings.Split(part.Name, "/")[1:]; ; path = path[1:] {
		var node struct {
			Description string
			Items       json.RawMessage
			Properties  map[string]json.RawMessage
		}
		if json.Unmarshal(spec.Schema, &node) != nil {
			return doc.FieldSpec{Type: part.Type}
		}
		if len(path) == 0 {
			spec.Description = node.Description
			return spec
		}
		if spec.Schema = node.Items; node.Items == nil {
			spec.Name, spec.Schema = path[0], node.Properties[path[0]]
		}
	}
}
