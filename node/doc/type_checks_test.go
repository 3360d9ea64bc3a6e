package doc

import (
	"strings"
	"testing"
)

func TestValidate_RefusesChecksThatCannotRun(t *testing.T) {
	fields := []FieldSpec{
		{Name: "net", Type: Money}, {Name: "tax", Type: Money}, {Name: "total", Type: Money}, {Name: "count", Type: Number},
		{Name: "start", Type: Date}, {Name: "end", Type: Date},
		{Name: "rows", Type: Table, Columns: []FieldSpec{{Name: "quantity", Type: Number}, {Name: "name", Type: Text}}},
	}
	const syntax = "write a sum of fields"
	for check, want := range map[string]string{
		"net+tax=total": "", "net + tax? ~= total": "", "total-tax=net": "", "rows.quantity=count": "",
		"start<=end": syntax, "net": syntax, "net+=total": syntax, "-net=total": syntax, "total=net+tax": syntax,
		"net=total?": syntax, "net==total": syntax, "net*count=total": syntax,
		"net+vat=total": `called "vat"`, "start=end": `called "start"`, "rows.name=count": `called "rows.name"`, "rows=count": `called "rows"`,
	} {
		err := Type{Name: "a", Fields: fields, Checks: []string{check}}.Validate()
		if (err == nil) != (want == "") || err != nil && (CodeOf(err) != Invalid || !strings.Contains(err.Error(), want)) {
			t.Errorf("%s: got %v, want %q", check, err, want)
		}
	}
}
