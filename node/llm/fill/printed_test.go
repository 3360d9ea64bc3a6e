package fill_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/outcomes"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// readAssay returns the result for a page that prints text in a field and in a cell, after a model has answered with said.
// If isLabelled is false, only the model finds the values.
func readAssay(t *testing.T, ft doc.FieldType, text, said string, isLabelled bool) (field *doc.Field, table doc.Field) {
	t.Helper()
	assay := doc.Type{Name: "assay", Fields: []doc.FieldSpec{
		{Name: "lead", Type: ft, Required: true},
		{Name: "samples", Type: doc.Table, Required: true, Columns: []doc.FieldSpec{{Name: "substance", Type: doc.Text}, {Name: "finding", Type: ft}}},
	}}
	lines := []string{"Test certificate", "Pb: " + text, "", "", "Parameter | Measured", "Nickel | " + text}
	if isLabelled {
		lines[1], lines[4] = "Lead: "+text, "Substance | Finding"
	}
	response, err := json.Marshal(map[string]any{"kind": "assay", "further_documents": []int{}, "fields": map[string]any{
		"lead": said, "samples": []map[string]string{{"substance": "Nickel", "finding": said}},
	}})
	if err != nil {
		t.Fatal(err)
	}
	got := readWith(t, &scripted{response: string(response)}, doc.CloudPage, extracted(t, doc.FromText, &assay, lines))
	return got.Field("lead"), fixturetest.Field(got.Fields, "samples")
}

func TestReading_TextKeepsItsSigns(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"< 0.5 mg/l", "+/- 2 mm", "> 50", "-18 C", "A-"} {
		for _, isLabelled := range []bool{true, false} {
			f, table := readAssay(t, doc.Text, text, text, isLabelled)
			if f == nil || f.Value != text || f.Accepted != isLabelled {
				t.Errorf("%q, labelled %v: got %+v", text, isLabelled, f)
			}
			if cells := slices.Concat(table.Rows...); len(cells) != 2 || cells[1].Value != text {
				t.Errorf("%q, labelled %v: got the rows %+v", text, isLabelled, table.Rows)
			}
		}
	}
	if f, _ := readAssay(t, doc.Text, "AA+", "AA-", true); f.Accepted {
		t.Errorf("a model that reads AA- confirms %s", f.Value)
	}
}

// The model either copies the text or leaves out everything around its digits.
func TestReading_PrintedValueIsEqualOrUnverified(t *testing.T) {
	t.Parallel()
	record := outcomes.OpenSeeded(t)
	values, accepted := fixturetest.PrintedValues(t, 300), 0
	for i, v := range values {
		said := v.Text
		if i%2 == 0 && strings.ContainsAny(said, "0123456789") {
			said = strings.TrimFunc(said, func(r rune) bool { return r < '0' || r > '9' })
		}
		f, table := readAssay(t, v.Type, v.Text, said, i%3 > 0)
		record.Check(t, fmt.Sprintf("%03d %s %q", i, v.Type, v.Text), fmt.Sprint(outcomes.DescribeField(f, v.Value), "; table accepted ", table.Accepted))
		if (v.Type != doc.Text || said == v.Text || f != nil && f.Accepted) && v.Check(t, "model said "+said, f) && f.Accepted {
			accepted++
		}
		if cells := slices.Concat(table.Rows...); table.Accepted && (len(cells) != 2 || !v.Check(t, "cell, model said "+said, &cells[1])) {
			t.Errorf("the table is accepted without the cell %q: %+v", v.Text, table.Rows)
		}
	}
	t.Logf("%d of %d accepted", accepted, len(values))
	if accepted < len(values)/4 {
		t.Errorf("only %d of %d values are accepted", accepted, len(values))
	}
}
