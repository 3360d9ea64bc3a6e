package fill_test

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// outcomeOf returns the status of the field or cell f, or "unchecked".
func outcomeOf(f doc.Field) string {
	if accept.IsUnchecked(f) {
		return "unchecked"
	}
	return string(accept.StatusOf(f))
}

func TestStatus_DoubtsOnlyWhatThePageContradicts(t *testing.T) {
	t.Parallel()
	kinds := map[string]string{"string": "string", "int": "number", "float64": "number", "bool": "boolean"}
	for _, c := range []struct {
		line, description string
		answer            any
		want              string
	}{
		{"HDR^WB4^T77105^GRAVEL", "", "T77105", "derived"},
		{"HDR^WB4^T77105^GRAVEL", "", "T7710", "not_on_page"},
		{"WGT^18420^7260^KG", "", 18420, "derived"},
		{"WGT^18420^7260^KG", "", 1842, "not_on_page"},
		{"WGT^-18420^7260^KG", "", 18420, "not_on_page"},
		{"Open 8H-20H", "", 8, "not_on_page"},
		{"DTM+137:20260315:102", "", "2026-03-15", "derived"},
		{"made on the 30 th day of June, 2026 in Leith", "", "2026-06-30", "derived"},
		{"Town: Leith | Street: Dock Road", "", "Dock Road, Leith", "derived"},
		{"Town: Leith | Street: Dock Road", "", "Mill Road, Leith", "not_on_page"},
		{"Lot 2 Scaffolding", "", 2, "printed"},
		{"Moisture 89.1 ± 0.7", "", 89.1, "derived"},
		{"Lead < 0.5", "", 0.5, "disputed"},
		{"Lead < 0.5", "the upper limit", 0.5, "derived"},
		{"Loan of 20 million", "", 20, "disputed"},
		{"Loan of 20 million", "in millions", 20, "derived"},
		{"Balance 25.50 CR", "", 25.5, "disputed"},
		{"Length 4 1/2", "", 4, "disputed"},
		{"Zaalhuur 14.250", "", 14250, "unchecked"},
		{"Signed in Leith", "", true, "unchecked"},
		{"Signed in Leith", "the segment, or 'NA'", "NA", "unchecked"},
		{"Signed in Leith", "such as 'K-17'", "K-17", "not_on_page"},
		{"Fee 418.25", "calculated for one night", 34.85, "unchecked"},
		{"Fee 418.25", "do not calculate this", 34.85, "not_on_page"},
	} {
		property := fmt.Sprintf(`"x":{"type":%q,"description":%q}`, kinds[fmt.Sprintf("%T", c.answer)], c.description)
		d := withSchema(t, schemaWith(property), []string{"Memo", "", c.line})
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"x": c.answer} })
		if f := *got.Field("x"); outcomeOf(f) != c.want {
			t.Errorf("%v from %q is %s %v, want %s", c.answer, c.line, outcomeOf(f), f.FailedChecks, c.want)
		}
	}
}

func TestStatus_OfTextThatOCRMisread(t *testing.T) {
	t.Parallel()
	docType, err := jsonschema.Convert([]byte(schemaWith(`"x":{"type":"string"}`)), "imported")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		source       doc.Source
		answer, want string
	}{
		{doc.FromOCR, "Orvenna Marine", "unchecked"},
		{doc.FromText, "Orvenna Marine", "not_on_page"},
		{doc.FromOCR, "QX-771049", "not_on_page"},
	} {
		d := extracted(t, c.source, &docType, []string{"Orvenna Marlne", "Quote QX-771043 in letters."})
		d.Record.Type = docType.Name
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"x": c.answer} })
		if outcome := outcomeOf(*got.Field("x")); outcome != c.want {
			t.Errorf("%s in %s is %s, want %s", c.answer, c.source, outcome, c.want)
		}
	}
}

func TestStatus_CalculatedAndCodedColumnsAreUnchecked(t *testing.T) {
	t.Parallel()
	const more = `,"per_night":{"type":"number","description":"calculated"},"unit":{"type":"string"},"kind":{"type":"string","enum":["log","tug"]}`
	rows := berthRows(0, 1, 2, 3, 4)
	for i, row := range rows {
		row["per_night"], row["unit"], row["kind"] = 34.5+float64(i), "USD", "log"
	}
	for _, row := range readTable(t, schemaWith(listProperty("rows", "", berthColumns+more)), berths, rows).Rows {
		for c, want := range []string{"confirmed", "confirmed", "confirmed", "unchecked", "unchecked", "unchecked"} {
			if outcomeOf(row[c]) != want {
				t.Errorf("%s of %s is %s, want %s", row[c].Name, row[0].Value, outcomeOf(row[c]), want)
			}
		}
	}
}

func TestStatus_InventedColumnBelowItsHeadingIsDoubted(t *testing.T) {
	t.Parallel()
	for _, fees := range [][]float64{{11.5, 12.5, 13.5, 14.5, 15.5}, {41825, 9640, 73310, 15275, 60490}} {
		rows := berthRows(0, 1, 2, 3, 4)
		for i, row := range rows {
			row["fee"] = fees[i]
		}
		for _, row := range readTable(t, schemaWith(listProperty("rows", "", berthColumns)), berths, rows).Rows {
			if outcomeOf(row[2]) != "not_on_page" {
				t.Errorf("the fee %s is %s", row[2].Value, outcomeOf(row[2]))
			}
		}
	}
}

func TestVerdict_OnACalculatedTotal(t *testing.T) {
	t.Parallel()
	d := withSchema(t, schemaWith(listProperty("rows", "", berthColumns), `"x":{"type":"number"}`), berths[:8])
	for sum, want := range map[float64]string{2005.4: "", 3005.4: "/x"} {
		expectDoubts(t, fmt.Sprint(sum), judge(t, d, object{"rows": berthRows(0, 1, 2, 3, 4), "x": sum}), want, "")
	}
}

func TestVerdict_HasNoDoubtAboutRightRows(t *testing.T) {
	t.Parallel()
	schema := schemaWith(listProperty("rows", "", `"item":{"type":"string"},"n":{"type":"number"}`))
	for name, c := range map[string]struct {
		page    []string
		numbers [3]float64
	}{
		"thousands": {[]string{"Post | Euro", "Roofing | 14.250", "Glazing | 870", "Gutters | 3.180"},
			[3]float64{14250, 870, 3180}},
		"number before a word": {[]string{"Lot 1 Roofing | 40.50", "Lot 2 Glazing | 15.75", "Lot 3 Gutters | 60.20"},
			[3]float64{1, 2, 3}},
		"detail line": {[]string{"Item | Cost", "Roofing | see below", "Glazing | 215.75", "Gutters | 60.20", "", "",
			"Roofing was agreed later at 840.50"}, [3]float64{840.5, 215.75, 60.2}},
	} {
		var rows []object
		for i, item := range []string{"Roofing", "Glazing", "Gutters"} {
			rows = append(rows, object{"item": item, "n": c.numbers[i]})
		}
		expectDoubts(t, name, judge(t, withSchema(t, schema, c.page), object{"rows": rows}), "", "")
	}
}

func TestStatus_GuessedColumnYieldsToTheModel(t *testing.T) {
	t.Parallel()
	d := withSchema(t, schemaWith(listProperty("rows", "", `"quantity":{"type":"number"},"unit":{"type":"string"}`)),
		[]string{"Invoice E-90", "Rope in MTR"})
	quantity := doc.Field{Name: "quantity", Type: doc.Number, Value: "30", Source: doc.FromXML, Confidence: 1}
	unit := doc.Field{Name: "unit", Type: doc.Text, Value: "30", Source: doc.FromXML, Confidence: 0.5}
	accept.Record(&unit, accept.GuessedLabel)
	d.Result.Fields = []doc.Field{
		{Name: "rows", Type: doc.Table, Source: doc.FromXML, Confidence: 1, Rows: [][]doc.Field{{quantity, unit}}},
	}
	expectDoubts(t, "unit", judge(t, d, object{"rows": []object{{"quantity": 30, "unit": "MTR"}}}), "", "")
}

func TestVerdict_ResultsOfAStatementAreNoMissingRows(t *testing.T) {
	t.Parallel()
	d := withSchema(t, schemaWith(listProperty("rows", "", `"item":{"type":"string"},"n":{"type":"number"}`)), []string{
		"Item | Amount", "Tickets | 8410.50", "Bar | 2260.25", "Performers | -5120.00", "Hall | -1480.40",
		"Operating surplus | 4070.35", "Interest | 35.15", "Surplus for the year | 4105.50",
	})
	expectDoubts(t, "statement", judge(t, d, object{"rows": []object{
		{"item": "Tickets", "n": 8410.5}, {"item": "Bar", "n": 2260.25}, {"item": "Performers", "n": -5120},
		{"item": "Hall", "n": -1480.4}, {"item": "Interest", "n": 35.15},
	}}), "", "")
}
