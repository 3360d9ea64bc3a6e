package fill_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// rowsFrom returns a schema's list and its rows. The first line names the properties, and " | " separates the cells, which are
// JSON or plain text. An empty cell is left out.
func rowsFrom(description string, lines ...string) (list string, rows []object) {
	names, kinds := strings.Split(lines[0], " | "), map[string]string{}
	for _, line := range lines[1:] {
		row := object{}
		for c, text := range strings.Split(line, " | ") {
			var v any = text
			if text == "" {
				continue
			}
			_ = json.Unmarshal([]byte(text), &v) // other texts stay as they are
			row[names[c]], kinds[names[c]] = v, "string"
			switch v.(type) {
			case float64:
				kinds[names[c]] = "number"
			case bool:
				kinds[names[c]] = "boolean"
			}
		}
		rows = append(rows, row)
	}
	var properties []string
	for _, name := range names {
		properties = append(properties, `"`+name+`":{"type":"`+kinds[name]+`"}`)
	}
	return listProperty("rows", description, strings.Join(properties, ",")), rows
}

func TestVerdict_OnCellsAndColumns(t *testing.T) {
	t.Parallel()
	const (
		charges = "Standing charge | 9.25;Energy supplied | 33.41;Network use | 12.07;Renewables levy | 6.18"
		stock   = "Article | Qty | Wt. | Shelf;Bolts | 40 | 112.5 | 12;Hinges | 15 | 30.25 | 31;Washers | 90 | 7.75 | 18"
		years   = "Item | 2026 | 2025;Fees | 4210.50 | 3980.25;Gifts | 760.00 | 1115.40;Grants | 95.10 | 312.00"
		doors   = "Mark | Room | Glazed;D1 | Great hall | Y;D2 | Boiler room | N;D3 | Reading room | N;D4 | Staff kitchen | Y"
		ticks   = "Mark | Width | Glazed;D1 | 900 | Yes;D2 | 800 | ;D3 | 1000 | "
		ranges  = "Test | Range;Glucose | 70 - 99;Sodium | 135 - 145;Urea | 17 - 43"
		codes   = "Part | Code;Bolts | AB-2052;Hinges | CD-3110;Washers | EF-4471;Rivets | GH-5008"
	)
	for name, c := range map[string]struct{ page, answer, message string }{
		"right":            {charges, "description | amount;" + charges, ""},
		"shifted":          {charges, "description | amount;Standing charge | 6.18;Energy supplied | 9.25;Network use | 33.41;Renewables levy | 12.07", "another row"},
		"shifted texts":    {stock, "name | n | weight;Washers | 40 | 112.5;Bolts | 15 | 30.25;Hinges | 90 | 7.75", "another row"},
		"two cells":        {charges, "description | amount;Standing charge | 33.41;Energy supplied | 9.25;Network use | 12.07;Renewables levy | 6.18", "another row"},
		"abbreviated":      {stock, "name | quantity | place;Bolts | 40 | 12;Hinges | 15 | 31;Washers | 90 | 18", ""},
		"swapped":          {stock, "name | quantity | place;Bolts | 12 | 40;Hinges | 31 | 15;Washers | 18 | 90", "another column"},
		"invented":         {stock, "name | n | cost;Bolts | 40 | 417.3;Hinges | 15 | 88.19;Washers | 90 | 263.4", "not on the page"},
		"calculated":       {stock, "name | n | load;Bolts | 40 | 4500;Hinges | 15 | 453.75;Washers | 90 | 697.5", ""},
		"numbered":         {charges, "line | description;1 | Standing charge;2 | Energy supplied;3 | Network use;4 | Renewables levy", ""},
		"running total":    {charges, "description | so_far;Standing charge | 109.25;Energy supplied | 142.66;Network use | 154.73;Renewables levy | 160.91", ""},
		"scaled column":    {stock, "name | load;Bolts | 112500;Hinges | 30250;Washers | 7750", "not on the page"},
		"scaled cell":      {stock, "name | load;Bolts | 112.5;Hinges | 3025;Washers | 7.75", "not on the page"},
		"negated cell":     {stock, "name | load;Bolts | 112.5;Hinges | -30.25;Washers | 7.75", "not on the page"},
		"right year":       {years, "item | amount_2026;Fees | 4210.5;Gifts | 760;Grants | 95.1", ""},
		"other year":       {years, "item | amount_2026;Fees | 3980.25;Gifts | 1115.4;Grants | 312", "another column"},
		"prior year":       {years, "item | prior_year;Fees | 3980.25;Gifts | 1115.4;Grants | 312", ""},
		"not current year": {years, "item | current_year;Fees | 3980.25;Gifts | 1115.4;Grants | 312", "another column"},
		"header":           {stock, "name | n;Article | ;Bolts | 40;Hinges | 15;Washers | 90", "another row"},
		"letters":          {doors, "mark | is_glazed;D1 | true;D2 | false;D3 | false;D4 | true", ""},
		"true for N":       {doors, "mark | is_glazed;D1 | true;D2 | true;D3 | false;D4 | true", "another value"},
		"true for all":     {doors, "mark | is_glazed;D1 | true;D2 | true;D3 | true;D4 | true", "another value"},
		"false for blank":  {ticks, "mark | glazed;D1 | true;D2 | false;D3 | false", ""},
		"true for blank":   {ticks, "mark | glazed;D1 | true;D2 | true;D3 | false", "another value"},
		"shortened":        {doors, "mark | room;D1 | Great hall;D2 | Boiler;D3 | Reading room;D4 | Staff kitchen", "more than this value"},
		"first words":      {doors, "mark | use;D1 | Great;D2 | Boiler;D3 | Reading;D4 | Staff", ""},
		"shortened code":   {codes, "part | code;Bolts | AB-2052;Hinges | CD;Washers | EF-4471;Rivets | GH-5008", "/rows/1/code"},
		"second figures":   {ranges, `test | range;Glucose | "70";Sodium | "135";Urea | "17"`, "more than this value"},
		"both figures":     {ranges, "test | low | high;Glucose | 70 | 99;Sodium | 135 | 145;Urea | 17 | 43", ""},
	} {
		list, rows := rowsFrom("", strings.Split(c.answer, ";")...)
		got := judge(t, withSchema(t, schemaWith(list), strings.Split("Works record;;"+c.page, ";")), object{"rows": rows})
		if doubts := string(marshal(t, got.Doubts)); (len(got.Doubts) == 0) != (c.message == "") || !strings.Contains(doubts, c.message) {
			t.Errorf("%s: doubts %s, want %q", name, doubts, c.message)
		}
	}
}

func TestVerdict_OnAFurtherTableWithTheSameHeadings(t *testing.T) {
	t.Parallel()
	january, february := []string{"Bolts | 40 | 12", "Hinges | 15 | 30", "Brackets | 22 | 18"}, []string{"Rivets | 11 | 3", "Dowels | 64 | 5"}
	header := []string{"Article | Quantity | Shelf"}
	page := slices.Concat([]string{"Stock list", "January"}, header, january, []string{"", "February"}, header, february)
	for _, c := range []struct {
		description       string
		rows              []string
		pointers, message string
	}{
		{"", slices.Concat(january, february), "", ""},
		{"", january, "/rows", "2 rows on page 1, first: Rivets"},
		{"the articles in stock", february, "/rows", "3 rows on page 1, first: Bolts"},
		{"the stock in January", january, "", ""},
	} {
		list, rows := rowsFrom(c.description, append([]string{"article | quantity | shelf"}, c.rows...)...)
		expectDoubts(t, c.description, judge(t, withSchema(t, schemaWith(list), page), object{"rows": rows}), c.pointers, c.message)
	}
}

func TestVerdict_OnAListThatSelectsRows(t *testing.T) {
	t.Parallel()
	for description, c := range map[string]struct {
		pointers    string
		isSelection bool
	}{
		"every vessel, without headings or totals": {},
		"the rows from top to bottom":              {},
		"fees over 100":                            {"/rows/1/fee", true},
		"fees of EUR 152.75 or more":               {"/rows/1/fee", true},
		"rows with a fee > 152.75":                 {"/rows/1/fee /rows/3/fee", true},
		"fees of not more than 700":                {"/rows/2/fee", true},
		"Gebühren über 100 EUR":                    {"/rows/1/fee", true},
		"fees of 100 and above":                    {"/rows/1/fee", true},
		"fees over 50":                             {"", true},
		"vessels that stayed over 100 days":        {"", true},
		"fees over 100 or at the South quay":       {"", true},
		"only the vessels that are in arrears":     {"", true},
	} {
		d := withSchema(t, schemaWith(listProperty("rows", description, berthColumns)), berths)
		result := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"rows": berthRows(0, 1, 2, 3, 4)} })
		got := verdictOn(t, d, result)
		expectDoubts(t, description, got, c.pointers, "")
		if status := got.Values["/rows/0/fee"].Status; (status == doc.ValueConfirmed) == c.isSelection || c.isSelection && result.Route != doc.RouteReview {
			t.Errorf("%s: the first fee is %s, and the route %s", description, status, result.Route)
		}
	}
}
