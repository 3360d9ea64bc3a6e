package agreement

import (
	"strconv"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCompare_Values(t *testing.T) {
	text, number, structure := doc.FieldSpec{Type: doc.Text}, doc.FieldSpec{Type: doc.Number}, doc.FieldSpec{Type: doc.Text, Structured: true}
	for _, c := range []struct {
		spec    doc.FieldSpec
		a, b    string
		isEqual bool
	}{
		{text, "Sails & Rigging Ltd.", "sails & rigging ltd", true},
		{text, "AB 12", "AB12", true},
		{text, "-", "", true},
		{text, "1.25 kg", "12.5 kg", false},
		{text, "< 5", "5", false},
		{text, "-5", "5", false},
		{text, "covered", "not covered", false},
		{text, "東京", "京都", false},
		{text, "✓", "✗", false},
		{text, "0171 555 0134", "01715550134", true},
		{text, "1 1/2", "11/2", false},
		{text, "EUR 1,234.50", "EUR 1.234,5", true},
		{text, "1,250", "1250", true},
		{text, "1,250", "1.25", false},
		{text, "007", "7", false},
		{text, "12.00", "1200", false},
		{text, "15 March 2027", "03/15/2027", true},
		{text, "3/4/2027", "2027-03-04", true},
		{text, "3/4/2027", "4/3/2027", false},
		{text, "2027-04-03", "2027-03-04", false},
		{text, "before 15 March 2027", "2027-03-15", false},
		{text, "March 2027", "2027-03-01", false},
		{text, "no", "", false},
		{doc.FieldSpec{Type: doc.YesNo}, "no", "", true},
		{doc.FieldSpec{Type: doc.YesNo}, "yes", "", false},
		{doc.FieldSpec{Type: doc.YesNo}, "no", "yes", false},
		{structure, `{"a":1,"b":false}`, `{"a":1,"b":null}`, true},
		{structure, `[true,false]`, `[false,true]`, false},
		{number, "640", "640.00", true},
		{number, "640", "-640", false},
		{number, "0", "", false},
		{structure, `{"a":[1,"X"],"b":null}`, `{"a":[1.0,"x"]}`, true},
		{structure, `[10,20,35]`, `[20,10,35]`, false},
		{structure, `[10,null]`, `[null,10]`, false},
		{structure, `[{"a":1,"b":2}]`, `[{"a":2,"b":1}]`, false},
	} {
		c.spec.Name = "f"
		got := Compare([]doc.FieldSpec{c.spec}, []doc.Field{{Name: "f", Value: c.a}}, []doc.Field{{Name: "f", Value: c.b}})
		if len(got) == 0 != c.isEqual {
			t.Errorf("%q and %q: %+v", c.a, c.b, got)
		}
	}
}

func TestCompare_OrderOfAList(t *testing.T) {
	specs, from, to := []doc.FieldSpec{{Name: "stops", Repeated: true}}, doc.Field{Name: "stops", Value: "Leith"}, doc.Field{Name: "stops", Value: "Oban"}
	if got := Compare(specs, []doc.Field{from, to}, []doc.Field{to, from}); len(got) != 2 || got[0].Other[0].Value != "Oban" {
		t.Errorf("%+v", got)
	}
}

func TestCompare_Rows(t *testing.T) {
	specs := []doc.FieldSpec{{Name: "t", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "item"}, {Name: "count", Type: doc.Number}}}}
	table := func(cells ...string) []doc.Field {
		f := doc.Field{Name: "t"}
		for i := 0; i < len(cells); i += 2 {
			f.Rows = append(f.Rows, []doc.Field{{Name: "item", Value: cells[i]}, {Name: "count", Value: cells[i+1]}})
		}
		return []doc.Field{f}
	}
	if got := Compare(specs, table("rope", "1", "nail", "2"), table("nail", "2", "rope", "1")); len(got) > 0 {
		t.Errorf("another order: %+v", got)
	}
	if got := Compare(specs, table("rope", "1"), table("rope", "1", "rope", "1")); len(got) != 1 || got[0].Row != -1 {
		t.Errorf("a repeated row: %+v", got)
	}
	var long, other []string
	for i := range 20_000 {
		long, other = append(long, "item"+strconv.Itoa(i), "1"), append(other, "item"+strconv.Itoa(i), "2")
	}
	got := Compare(specs, table(long...), table(other...))
	if last := got[len(got)-1]; len(got) != 20_000 || last.Row != 19_999 || last.Column != "count" || last.Other[0].Value != "2" {
		t.Errorf("%d differences in a long table; the last is %+v", len(got), last)
	}
}
