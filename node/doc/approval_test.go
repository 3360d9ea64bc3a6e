package doc

import "testing"

// What a type does not need is reported and holds nothing up; a type that does not say
// what it needs, as all did before there was the word, needs everything.
func TestOpen_OnlyNeededFieldsHoldADocumentUp(t *testing.T) {
	t.Parallel()
	typ := Type{Name: "slip", Fields: []FieldSpec{{Name: "total", Type: Money, Required: true}, {Name: "shop", Type: Name, Required: true}, {Name: "iban", Type: IBAN}, {Name: "bic", Type: Identifier, Optional: true}, {Name: "items", Type: Table}}}
	field := func(name string, accepted bool) Field { return Field{Name: name, Accepted: accepted} }
	all := []Field{field("total", true), field("shop", false), field("iban", true), field("items", false)}
	for _, c := range []struct {
		name   string
		needed []string
		fs     []Field
		labels map[string]string
		open   bool
	}{
		{"all are needed where none is named", nil, all, nil, true},
		{"the needed ones are sure", []string{"total", "iban"}, all, nil, false},
		{"a needed one is not sure", []string{"total", "shop"}, all, nil, true},
		{"and a person looked at it", []string{"total", "shop"}, all, map[string]string{"shop": "Blue Door"}, false},
		{"a needed table is not sure", []string{"items"}, all, nil, true},
		{"a needed one is missing", []string{"total", "iban"}, all[:2], nil, true},
		{"and a person said that there is none", []string{"total", "iban"}, all[:2], map[string]string{"iban": ""}, false},
		{"a needed one that documents may lack is missing", []string{"total", "bic"}, all[:2], nil, false},
		{"nothing was read", []string{"bic"}, nil, nil, true},
		{"nothing was read, and a person looked at it", []string{"bic"}, nil, map[string]string{"total": "", "shop": ""}, false},
		{"a required one is missing, needed or not", []string{"total"}, all[:1], nil, true},
	} {
		typ.Needed = c.needed
		if got := typ.Open(c.fs, c.labels); got != c.open {
			t.Errorf("%s: open is %v", c.name, got)
		}
	}
	if plain := (Type{Name: "form", Fields: []FieldSpec{{Name: "net", Type: Number}}}); !plain.Open(nil, nil) || plain.Open([]Field{field("net", true)}, nil) {
		t.Error("a form without needed and required fields is done when something was read, and all of it is sure")
	}
}

func TestValidate_NeededFieldsExist(t *testing.T) {
	t.Parallel()
	typ := Type{Name: "slip", Fields: []FieldSpec{{Name: "total", Type: Money}}}
	for _, c := range []struct {
		needed []string
		code   Code
	}{{nil, ""}, {[]string{"total"}, ""}, {[]string{}, Invalid}, {[]string{"total", "totl"}, Invalid}} {
		typ.Needed = c.needed
		err := typ.Validate()
		if c.code == "" && err != nil || c.code != "" && CodeOf(err) != c.code {
			t.Errorf("needed %q: %v", c.needed, err)
		}
	}
}

func TestField_ColumnsAddingUpTo(t *testing.T) {
	t.Parallel()
	row := func(what, amount string, failed ...string) []Field {
		return []Field{{Name: "what", Type: Text, Value: what}, {Name: "amount", Type: Money, Value: amount, FailedChecks: failed}}
	}
	for _, c := range []struct {
		name     string
		total    Field
		rows     [][]Field
		accepted bool
	}{
		{"they add up", Field{Value: "12.30"}, [][]Field{row("tea", "10.20"), row("milk", "2.10")}, true},
		{"a row is missing", Field{Value: "12.30"}, [][]Field{row("tea", "10.20")}, false},
		{"an amount is missing", Field{Value: "10.20"}, [][]Field{row("tea", "10.20"), row("milk", "2.10")[:1]}, false},
		{"a check failed in a row", Field{Value: "12.30"}, [][]Field{row("tea", "10.20", "product"), row("milk", "2.10")}, false},
		{"nothing is the sum", Field{Value: "0.00"}, [][]Field{row("tea", "0.00")}, false},
	} {
		c.total.Name, c.total.Type = "total", Money
		table := Field{Name: "items", Type: Table, Rows: c.rows}
		if got := table.ColumnsAddingUpTo([]string{c.total.Value}); (len(got) == 1) != c.accepted {
			t.Errorf("%s: %+v", c.name, got)
		}
	}
}
