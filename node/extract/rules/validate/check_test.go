package validate_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

func TestCheck(t *testing.T) {
	typ := doc.Type{Name: "x", Fields: []doc.FieldSpec{
		{Name: "net", Type: doc.Money}, {Name: "tax", Type: doc.Money}, {Name: "gross", Type: doc.Money},
		{Name: "iban", Type: doc.IBAN}, {Name: "vat", Type: doc.VATID}, {Name: "code", Type: doc.Identifier, Pattern: "^[0-9]+$"},
	}, Checks: []string{"net+tax=gross"}}
	in := []doc.Field{
		{Name: "net", Type: doc.Money, Value: "10.00", Confidence: 0.8}, {Name: "tax", Type: doc.Money, Value: "1.90", Confidence: 0.8}, {Name: "gross", Type: doc.Money, Value: "12.00", Confidence: 0.8},
		{Name: "iban", Type: doc.IBAN, Value: "DE88200800000970375700", Confidence: 0.8}, {Name: "vat", Type: doc.VATID, Value: "DE136695977", Confidence: 0.8}, {Name: "code", Type: doc.Identifier, Value: "A1", Confidence: 0.8},
	}
	before := slices.Clone(in)
	out := validate.Fields(typ, in)
	if d := cmp.Diff(before, in); d != "" {
		t.Errorf("Check changed what it was given:\n%s", d)
	}
	want := map[string][2][]string{
		"net": {nil, {"sum"}}, "tax": {nil, {"sum"}}, "gross": {nil, {"sum"}}, "iban": {{"iban"}, nil}, "vat": {nil, {"vat"}}, "code": {nil, {"pattern"}},
	}
	for _, f := range out {
		if d := cmp.Diff(want[f.Name], [2][]string{f.Checks, f.FailedChecks}); d != "" {
			t.Errorf("%s (-want +got):\n%s", f.Name, d)
		}
		if want := map[bool]float64{true: 0.8, false: 0.5}[len(f.FailedChecks) == 0]; f.Confidence != want {
			t.Errorf("%s: confidence %v with failed checks %v", f.Name, f.Confidence, f.FailedChecks)
		}
	}
	if d := cmp.Diff(out, validate.Fields(typ, out)); d != "" {
		t.Errorf("a second Check changes the first one's answer:\n%s", d)
	}
}

// TestCheckSumForCash: a sum that was rounded to the coins of a till is neither proven nor
// failed, where the type says so; any other difference fails.
func TestCheckSumForCash(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "r", Title: "R", Fields: []doc.FieldSpec{
		{Name: "net", Type: doc.Money}, {Name: "tax", Type: doc.Money}, {Name: "total", Type: doc.Money}, {Name: "paid", Type: doc.Money}, {Name: "change", Type: doc.Money},
	}}
	for _, c := range []struct {
		check, a, b, total string
		held, failed       bool
	}{
		{"net+tax~=total", "13.00", "0.78", "13.80", false, false},
		{"net+tax~=total", "13.00", "0.78", "13.78", true, false},
		{"net+tax~=total", "13.00", "0.78", "13.79", false, true}, // not of a till's coins
		{"net+tax~=total", "13.00", "0.78", "18.30", false, true},
		{"net+tax=total", "13.00", "0.78", "13.80", false, true},
		{"paid-change~=total", "20.00", "2.80", "17.22", false, false}, // what was rounded was paid
		{"paid-change~=total", "-20.00", "2.80", "17.20", true, false},
		{"paid-change~=total", "20.00", "2.80", "12.70", false, true},
	} {
		typ.Checks = []string{c.check}
		a, b := "net", "tax"
		if c.check[0] == 'p' {
			a, b = "paid", "change"
		}
		fs := validate.Fields(typ, []doc.Field{{Name: a, Type: doc.Money, Value: c.a}, {Name: b, Type: doc.Money, Value: c.b}, {Name: "total", Type: doc.Money, Value: c.total}})
		for _, f := range fs {
			if held, failed := slices.Contains(f.Checks, "sum"), slices.Contains(f.FailedChecks, "sum"); held != c.held || failed != c.failed {
				t.Errorf("%s of %s, %s, %s: %s held %v, failed %v", c.check, c.a, c.b, c.total, f.Name, held, failed)
			}
		}
	}
}

func TestCheckRows(t *testing.T) {
	row := func(q, p, total string) []doc.Field {
		return []doc.Field{{Name: "quantity", Type: doc.Number, Value: q}, {Name: "unit_price", Type: doc.Number, Value: p}, {Name: "line_total", Type: doc.Money, Value: total}}
	}
	out := validate.Fields(doc.Type{}, []doc.Field{{Name: "items", Type: doc.Table, Rows: [][]doc.Field{row("3", "0.335", "1.01"), row("2", "5", "11.00")}}})
	if got := out[0].Rows[0][2].Checks; !slices.Contains(got, "product") {
		t.Errorf("3 x 0.335 = 1.01: checks %v, want product", got)
	}
	if got := out[0].Rows[1][2].FailedChecks; !slices.Contains(got, "product") {
		t.Errorf("2 x 5 = 11: failed checks %v, want product", got)
	}
}

// TestCheckVATForm fails numbers that do not have their country's form, and says
// nothing about countries whose form it does not know.
func TestCheckVATForm(t *testing.T) {
	typ := doc.Type{Fields: []doc.FieldSpec{{Name: "vat", Type: doc.VATID}}}
	for value, fails := range map[string]bool{"IE9876543W": false, "IE98765": true, "ESX1234567": true, "USTAXID7890123": false} {
		f := validate.Fields(typ, []doc.Field{{Name: "vat", Type: doc.VATID, Value: value}})[0]
		if got := len(f.FailedChecks) > 0; got != fails {
			t.Errorf("%s: failed checks %v, want some: %v", value, f.FailedChecks, fails)
		}
	}
}
