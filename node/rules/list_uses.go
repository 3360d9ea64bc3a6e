package rules

// ListUse is a place where a rule reads a list.
type ListUse struct {
	Rule int // 1-based
	List string
	// Column and KeyField are those of list[key].column, and Field is the field that the rule equates with that cell. Each may be empty.
	Column, KeyField, Field string
}

// ListUses returns where the rules read lists, in the order of the rules.
func (s *Set) ListUses() (uses []ListUse) {
	for i, r := range s.rules {
		for _, name := range r.lists {
			uses = append(uses, ListUse{Rule: i + 1, List: name})
		}
		for _, q := range r.cells {
			uses = append(uses, ListUse{Rule: i + 1, List: q.list, Column: q.column, KeyField: q.key.field, Field: q.equatedField})
		}
	}
	return uses
}
