package extract

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// printSites returns a table of sites with two further columns, whose rows ";" separates and whose cells "|" separates.
func printSites(rows string) doc.Reading {
	var page strings.Builder
	for i, row := range strings.Split(rows, ";") {
		first, second, _ := strings.Cut(row, "|")
		fmt.Fprintf(&page, "%-14s%-44s%s\n", []string{"Site", "Amber", "Birch", "Cedar"}[i], first, second)
	}
	return fixturetest.Pages(page.String())
}

func TestOnlyAParaphrasedHeadingIsNoGuess(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		property, headings string
		isClear            bool
	}{
		{"food_and_drink", "Food & drink|Guides", true},
		{"amount", "Amount ($USD) *|Guides", true},
		{"average_weight", "Avg. weight in kg|Guides", true},
		{"farms", "No. of farms|Guides", true},
		{"change_percent", "% change|Guides", true},
		{"projected_yield", "Projected yield for March 2031|Guides", true},
		{"amount", "Tax amount|Guides", false},
		{"amount", "Amount in dispute|Guides", false},
		{"total_amount", "Total amount of tax|Guides", false},
		{"unit_price", "Price unit|Guides", false},
		{"cost", "Cost/kg|Guides", false},
		{"deposit", "Dept.|Guides", false},
		{"farm", "Farm no.|Guides", false},
		{"weight_kg", "Weight in lb|Guides", false},
		{"yield_2030", "Yield 2031|Guides", false},
		{"yield", "Yield 2030|Yield 2031", false},
		{"weight", "Weight in kg|Net weight", false},
	} {
		schema := listSchema(`"site":{"type":"string"},"` + c.property + `":{"type":"number"}`)
		got := judgeAsSchema(t, schema, printSites(c.headings+";12|3;17|5;41|9"))
		if status := got.Values["/0/"+c.property].Status; (status == doc.ValuePrinted) != c.isClear {
			t.Errorf("%s below %q is %q: %s", c.property, c.headings, status, got.Data)
		}
	}
}

func TestParaphraseNeedsAClearAssignment(t *testing.T) {
	t.Parallel()
	schema := listSchema(`"site":{"type":"string"},"weight":{"type":"number"},"staff":{"type":"number"}`)
	got := judgeAsSchema(t, schema, printSites("Weight in kg|Guides;12|3;17|5;41|9"))
	if status := got.Values["/0/weight"].Status; status != doc.ValueGuessed {
		t.Errorf("the weight is %q: %s", status, got.Data)
	}
}

func TestColumnSettlesItsNotation(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ typ, rows, want string }{ // want is "" for a doubt
		{"integer", "1,400|3;4,570|5;7,740|9", "1400"},
		{"integer", "1.400|3;457|5;7.740|9", "1400"},
		{"number", "1,400|3;2,104,570|5;3,007,740|9", "1400"},
		{"number", "1,400|3;0,570|5;0,745|9", "1.4"},
		{"number", "1,400|3;4,570|5;7,740|9", ""},
		{"number", "1,400|3;4,5|5;7,740|9", ""},
		{"integer", "1,000|3;4,000|5;7,000|9", ""},
		{"integer", "1,400|3;4.570|5;7,740|9", ""},
		{"number", "1,400|3.25;0,570|5.75;0,745|9.15", ""},
	} {
		got := judgeAsSchema(t, listSchema(`"site":{"type":"string"},"yield":{"type":"`+c.typ+`"}`), printSites("Yield|Guides;"+c.rows))
		isRight := strings.Contains(string(got.Data), `"yield":`+c.want+"}")
		if (len(got.Doubts) > 0) != (c.want == "") || c.want != "" && !isRight {
			t.Errorf("%s %s: got %s, %v", c.typ, c.rows, got.Data, got.Doubts)
		}
	}
}

func TestColumnDecidesWhatItsCellsMean(t *testing.T) {
	t.Parallel()
	const flag, number, date = `{"type":"boolean"}`, `{"type":"number"}`, `{"type":"string","format":"date"}`
	for _, c := range []struct {
		name, schema, rows string
		source             doc.Source
		want               string // of the first row; "" for a doubt
	}{
		{"Paid", flag, "✗|3;✓|5;✗|9", doc.FromText, "false"},
		{"Paid", flag, "✗|3;☐|5;✗|9", doc.FromText, "true"},
		{"Paid", flag, "[✗]|3;[✓]|5;[✗]|9", doc.FromText, "true"},
		{"Born", date, "14.03.45|3;15.03.82|5;16.03.91|9", doc.FromText, ""},
		{"Born", date, "14.03.2015|3;15.03.1982|5;16.03.1991|9", doc.FromText, `"2015-03-14"`},
		{"Expiry", date, "14.03.45|3;15.03.32|5;16.03.31|9", doc.FromText, `"2045-03-14"`},
		{"Yield", number, "–.50|3;875.–|5;12.50|9", doc.FromText, ""},
		{"Error", number, "(0.12)|3;(0.25)|5;(1.50)|9", doc.FromText, ""},
		{"Yield", number, "(0.12)|3;0.25|5;(1.50)|9", doc.FromText, "-0.12"},
		{"Yield", number, "(120)|3;(250)|5;(150)|9", doc.FromText, "-120"},
		{"Town", `{"type":"string"}`, `York|3;"|5;Hull|9`, doc.FromText, ""},
		{"Town", `{"type":"string"}`, `York|3;"Ely"|5;Hull|9`, doc.FromText, `"York"`},
		{"Yield", number, "-.50|3;875.00|5;12.50|9", doc.FromText, "-0.5"},
		{"Yield", number, "1.250|3;0.875|5;3.125|9", doc.FromText, "1.25"},
		{"Yield", number, "1.250|3;1.212.400|5;3.125|9", doc.FromText, "1250"},
		{"Yield", number, "1.250|3;0.875|5;3.125|9", doc.FromOCR, ""},
	} {
		pages, key := printSites(c.name+"|Guides;"+c.rows), `"`+strings.ToLower(c.name)+`":`
		pages.Pages[0].Source = c.source
		got := judgeAsSchema(t, listSchema(`"site":{"type":"string"},`+key+c.schema), pages)
		if (len(got.Doubts) > 0) != (c.want == "") || !strings.Contains(string(got.Data), `"Amber",`+key+c.want) {
			t.Errorf("%s %s: got %s, %v", c.name, c.rows, got.Data, got.Doubts)
		}
	}
}

func TestFigureMergedOverTwoColumnsIsADoubt(t *testing.T) {
	t.Parallel()
	pages := fixturetest.Pages(`
Site          Budget      Actual
Amber         140         127
Birch         110         905
Cedar                  402
Dover         710         427
Essex         560         500`)
	page := &pages.Pages[0]
	var frame doc.Box
	boxes := map[string]doc.Box{}
	for _, w := range page.Words {
		frame, boxes[w.Text] = frame.Union(w.Box), w.Box
	}
	left, top, right, bottom := frame[0]-2, frame[1]-2, frame[2]+2, frame[3]+2
	cut := (boxes["402"][0] + boxes["402"][2]) / 2
	page.Rulings = []doc.Box{
		{left, bottom, right, bottom + 1}, {cut, top, cut + 1, boxes["Cedar"][1] - 2}, {cut, boxes["Dover"][1] - 2, cut + 1, bottom},
	}
	for _, x := range []int{left, boxes["Budget"][0] - 2, right} {
		page.Rulings = append(page.Rulings, doc.Box{x, top, x + 1, bottom})
	}
	for _, w := range page.Words {
		if w.Box[0] == frame[0] {
			page.Rulings = append(page.Rulings, doc.Box{left, w.Box[1] - 2, right, w.Box[1] - 1})
		}
	}
	got := judgeAsSchema(t, listSchema(`"site":{"type":"string"},"budget":{"type":"number"},"actual":{"type":"number"}`), pages)
	if len(got.Doubts) != 1 || !strings.HasSuffix(got.Doubts[0].Pointer, "/2/budget") {
		t.Errorf("got %s, %v", got.Data, got.Doubts)
	}
}
