package doc

import (
	"slices"
	"strings"
)

// ValidateChecks returns an Invalid error for the first of t.Checks that cannot run. A check is a sum of amounts,
// numbers and columns of these that equals one further term. [Type.Validate] includes this test, but a stored
// type may fail it.
func (t Type) ValidateChecks() error {
	for _, check := range t.Checks {
		left, right, ok := strings.Cut(strings.ReplaceAll(check, " ", ""), "=")
		terms := strings.Split(strings.ReplaceAll(strings.TrimSuffix(left, "~"), "-", "+"), "+")
		if !ok || slices.Contains(terms, "") || right == "" || strings.ContainsAny(check, "<>!*/()") || strings.ContainsAny(right, "+-=?") {
			return Errorf(Invalid, "check %q: write a sum of fields, such as net+tax=total", check)
		}
		for _, term := range append(terms, right) {
			if name := strings.TrimSuffix(term, "?"); !t.hasNumber(name) {
				return Errorf(Invalid, "check %q: there is no amount or number called %q", check, name)
			}
		}
	}
	return nil
}

// hasNumber reports whether path, such as "total" or "rows.amount", names a numeric field or column of t.
func (t Type) hasNumber(path string) bool {
	name, column, isColumn := strings.Cut(path, ".")
	f, _ := t.Field(name)
	if isColumn {
		f, _ = Type{Fields: f.Columns}.Field(column)
	}
	return f.Type == Money || f.Type == Number || f.Type == Percent
}
