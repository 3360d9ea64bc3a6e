package typedraft

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestNames(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{"amount due", "amount due"},
		{"pay method, cost center, ship from", "pay method, cost center, ship from"},
		{"policy_number: string\r\ninsured: string\npremium: float", "policy_number=text, insured=text, premium=number"},
		{
			"policy number, insured, total premium, coverages: coverage, limit, deductible",
			"policy number, insured, total premium, coverages=table{coverage, limit, deductible}",
		},
		{"1. Policy number\n2) Insured\n3.\tTerm\n- 2nd driver\n• 30 day rate", "Policy number, Insured, Term, 2nd driver, 30 day rate"},
		{"Extract the name, email, …", "Extract the name, email"},
		{"freight prepaid (yes/no); bezahlt (ja/nein)", "freight prepaid=yes_no, bezahlt=yes_no"},
		{"customer (name, city), items [article, price: number]", "customer=group{name, city}, items=table{article, price=number}"},
		{`{"policy_number": "string"}`, "policy_number=text"},
		{`["Insured", "Term"]`, "Insured, Term"},
		{`{"properties": {"term": {"type": "integer"}}}`, "Term=number"},
		{"Lead (mg/l)\tsize (S|M)\tweight (kg, colour", "Lead (mg/l), size=choice{S|M}, weight (kg, colour"},
		{"insured: the holder of the policy, not the broker", "insured"},
		{" ,\n", ""},
	} {
		rows := Names(c[0])
		if _, err := Apply(doc.Type{}, rows); outline(rows) != c[1] || err != nil {
			t.Errorf("%q gives %s, want %s: %v", c[0], outline(rows), c[1], err)
		}
	}
}

func TestFromJSON(t *testing.T) {
	t.Parallel()
	for _, c := range [][2]string{
		{`{"policy_number": "string"}`, "Policy number=text"},
		{`{"type": "car", "zip": "01067", "paidOn": "2027-01-15", "note": null}`, "Type=text, Zip=text, Paid on=date, Note=text"},
		{`{"tags": ["a"], "to": {"vip": true}, "more": {}}`, "Tags=text*, To=group{Vip=yes_no}, More=json"},
		{`[{"n": null}, {"n": 2, "parts": [{"id": 1}]}]`, "Items=table{N=number, Parts=json}"},
		{`{"fields": [{"name": "total", "type": "money"}]}`, "Total=money"},
	} {
		if got := outline(rowsOf(must(FromJSON(doc.Type{}, c[0])))); got != c[1] {
			t.Errorf("%s gives %s, want %s", c[0], got, c[1])
		}
	}
	deep := strings.Repeat(`{"a":`, 5000) + "1" + strings.Repeat("}", 5000)
	for _, text := range []string{`{"a":`, `{}`, `7`, `{"type": "object"}`, deep} {
		if _, err := FromJSON(doc.Type{}, text); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%.20s: got %v", text, err)
		}
	}
}

func TestFromJSONKeepsTheSettingsOfExistingFields(t *testing.T) {
	t.Parallel()
	saved := must(Apply(doc.Type{Name: "saved"}, []Row{{Name: "total", Labels: []string{"Summe"}}, {Name: "gone"}}))
	saved.Fields[0].Name = "sum"
	for _, text := range []string{`{"sum": "a", "total": 1}`, `{"properties": {"sum": {}, "total": {"type": "number"}}}`} {
		fields := must(FromJSON(saved, text)).Fields
		if f := fields[1]; len(fields) != 2 || f.Name != "sum" || f.Type != doc.Number || !slices.Contains(f.Labels, "Summe") {
			t.Errorf("%s gives %+v", text, fields)
		}
	}
}
