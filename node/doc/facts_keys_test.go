package doc

import (
	"maps"
	"testing"
)

func TestFacts_OfEveryType(t *testing.T) {
	t.Parallel()
	name := func(n, v string) Field { return Field{Name: n, Value: v, Type: Name} }
	code := func(n, v string) Field { return Field{Name: n, Value: v, Type: Identifier} }
	date := func(n, v string) Field { return Field{Name: n, Value: v, Type: Date} }
	transactions := Field{Name: "transactions", Rows: [][]Field{{date("date", "2026-03-26")}, {date("date", "2026-03-03")}}}
	visit := []Field{date("birth_date", "1970-01-01"), code("ward", "B2"), code("visit_no", "77"), name("patient", "Ada Vale"), date("seen", "2026-05-04")}
	for title, c := range map[string]struct {
		result Result
		want   Facts
	}{
		"delivery note": {Result{Type: "delivery_note", Fields: []Field{code("delivery_note_number", "70412"), date("delivery_date", "2026-04-14")}},
			Facts{Number: "70412", Issued: "2026-04-14"}},
		"delivery note without a number": {Result{Type: "delivery_note", Fields: []Field{code("order_reference", "48213")}}, Facts{}},
		"statement": {Result{Type: "bank_statement", Fields: []Field{code("account_number", "4411"), name("account_holder", "Larkfield"),
			date("period_end", "2026-03-31"), transactions}}, Facts{Vendor: "Larkfield", Number: "4411", Issued: "2026-03-31"}},
		"statement without a period": {Result{Type: "bank_statement", Fields: []Field{transactions}}, Facts{Issued: "2026-03-26"}},
		"invoice without a date": {Result{Type: "invoice", Fields: []Field{name("seller_name", "Calder"), date("delivery_date", "2026-04-14")}},
			Facts{Vendor: "Calder"}},
		"reminder":                       {Result{Type: "notice", Fields: []Field{code("about_invoice", "58211")}}, Facts{}},
		"passport":                       {Result{Type: "identity", Fields: []Field{code("number", "C01X00T47"), name("surname", "Vale")}}, Facts{}},
		"own type of an earlier release": {Result{Type: "visit", Fields: visit}, Facts{Vendor: "Ada Vale", Number: "77", Issued: "2026-05-04"}},
		"own type": {Result{Type: "visit", Fields: visit, KeyFields: map[string]string{"number": "ward", "issued_on": "discharged"}},
			Facts{Number: "B2"}},
	} {
		if got := c.result.Facts(); got != c.want {
			t.Errorf("%s: facts are %+v, want %+v", title, got, c.want)
		}
	}
}

func TestKeyFields_FollowRoles(t *testing.T) {
	t.Parallel()
	ticket := Type{Fields: []FieldSpec{
		{Name: "driver", Type: Name}, {Name: "vehicle", Type: Identifier}, {Name: "calibrated", Type: Date},
		{Name: "quarry", Type: Name, Hint: RoleLetterhead.Hint()}, {Name: "ticket", Type: Identifier, Required: true},
		{Name: "weighed", Type: Date, Hint: RoleIssueDate.Hint()},
	}}
	want := map[string]string{"vendor": "quarry", "number": "ticket", "issued_on": "weighed"}
	if got := ticket.KeyFields(); !maps.Equal(got, want) {
		t.Errorf("key fields are %v, want %v", got, want)
	}
}
