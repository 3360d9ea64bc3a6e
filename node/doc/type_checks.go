package doc

import (
	"slices"
	"strings"
)

// Equation is a parsed entry of Type.Checks, such as "net+tax=total". Package rules evaluates it.
type Equation struct {
	Terms []EquationTerm // the left side
	Total EquationTerm   // the right side
	Cash  bool           // written with "~=": the sides may differ by cash rounding
}

// EquationTerm is a field in an equation, or the total of a column.
type EquationTerm struct {
	Field, Column string
	Minus         bool
	Optional      bool // written with "?": counts as zero if the document lacks the field
	Unsigned      bool // has the sign of the sum of the terms before it, however it is printed
}

// ParseCheck parses a sum of amounts, numbers and columns of these that equals one further term. Errors: Invalid.
func (t Type) ParseCheck(check string) (Equation, error) {
	left, right, ok := strings.Cut(strings.ReplaceAll(check, " ", ""), "=")
	left, isCash := strings.CutSuffix(left, "~")
	texts := append(strings.Split(strings.ReplaceAll(left, "-", "+-"), "+"), right)
	isEmpty := func(text string) bool { return text == "" || text == "-" }
	if !ok || slices.ContainsFunc(texts, isEmpty) || strings.ContainsAny(check, "<>!*/()") || strings.ContainsAny(right, "+-=?") {
		return Equation{}, Errorf(Invalid, "check %q: write a sum of fields, such as net+tax=total", check)
	}
	terms := make([]EquationTerm, len(texts))
	for i, text := range texts {
		x := &terms[i]
		text, x.Minus = strings.CutPrefix(text, "-")
		text, x.Optional = strings.CutSuffix(text, "?")
		if !t.hasNumber(text) {
			return Equation{}, Errorf(Invalid, "check %q: there is no amount or number called %q", check, text)
		}
		x.Field, x.Column, _ = strings.Cut(text, ".")
	}
	last := len(terms) - 1
	return Equation{Terms: terms[:last:last], Total: terms[last], Cash: isCash}, nil
}

// ValidateChecks returns the error of the first of t.Checks that cannot be parsed. [Type.Validate] includes this test,
// but a stored type may fail it.
func (t Type) ValidateChecks() error {
	for _, check := range t.Checks {
		if _, err := t.ParseCheck(check); err != nil {
			return err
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
