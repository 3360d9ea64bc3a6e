package doc

import (
	"slices"
	"strings"
	"testing"
)

func TestTypeLimits(t *testing.T) {
	long := strings.Repeat("ä", maxTitleLength+1)
	for cause, change := range map[string]func(*Type){
		"":                           func(t *Type) { t.Title, t.Fields[0].Pattern = long[2:], `^[A-Z0-9]{1,1000}$` },
		"the pattern is longer":      func(t *Type) { t.Fields[0].Pattern = strings.Repeat(`[A-Z0-9]{1,1000}`, 1000) },
		"the pattern is too complex": func(t *Type) { t.Fields[0].Pattern = strings.Repeat(`[A-Z0-9]{1,1000}`, 6) },
		"field c: the pattern": func(t *Type) {
			t.Fields[0].Type, t.Fields[0].Columns = Table, []FieldSpec{{Name: "c", Type: Text, Pattern: `(abcdefgh){1000}`}}
		},
		"longer than 200":           func(t *Type) { t.Title = long },
		"or label":                  func(t *Type) { t.Fields[0].Labels = []string{long} },
		"the description is longer": func(t *Type) { t.Fields[0].Description = strings.Repeat("a", maxDescription+1) },
		"more than 500 fields":      func(t *Type) { t.Fields = slices.Repeat(t.Fields, maxTypeFields+1) },
		"keywords and labels":       func(t *Type) { t.Keywords = slices.Repeat([]string{"a"}, maxTypeTerms) },
	} {
		typ := Type{Name: "a", Fields: []FieldSpec{{Name: "b", Type: Text}}}
		change(&typ)
		err := typ.Validate()
		if cause == "" && err != nil || cause != "" && (CodeOf(err) != Invalid || !strings.Contains(err.Error(), cause)) {
			t.Errorf("got %v, want the cause %q", err, cause)
		}
	}
}
