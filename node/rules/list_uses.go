package rules

import "github.com/recto-edge/recto/node/doc"

// ListUse is a place where a rule reads a list.
type ListUse struct {
	Rule int // 1-based
	List string
	// Column and KeyField are those of list[key].column, and Field is the field that the rule equates with that cell. Each may be empty.
	Column, KeyField, Field string
	// Type is Number, Date or YesNo if the rule reads the cell as such a value, and otherwise empty.
	Type doc.FieldType
}

var cellTypes = map[kind]doc.FieldType{kindNumber: doc.Number, kindDate: doc.Date, kindBool: doc.YesNo}

// ListUses returns where the rules read lists, in the order of the rules.
func (s *Set) ListUses() (uses []ListUse) {
	for i, r := range s.rules {
		for _, name := range r.lists {
			uses = append(uses, ListUse{Rule: i + 1, List: name})
		}
		for _, q := range r.cells {
			uses = append(uses, ListUse{Rule: i + 1, List: q.list, Column: q.column, KeyField: q.key.field, Field: q.equatedField, Type: cellTypes[q.kind]})
		}
	}
	return uses
}
