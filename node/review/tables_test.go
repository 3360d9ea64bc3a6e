package review

import (
	"encoding/json"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

type cells = map[string]string

var itemsType = doc.Type{Name: "bill", Fields: []doc.FieldSpec{
	{Name: "allowance_total", Type: doc.Money}, {Name: "charge_total", Type: doc.Money},
	{Name: "net_total", Type: doc.Money}, {Name: "gross_total", Type: doc.Money},
	{Name: "line_items", Type: doc.Table, Hint: "items", Columns: []doc.FieldSpec{
		{Name: "article_no", Type: doc.Identifier}, {Name: "quantity", Type: doc.Number}, {Name: "unit_price", Type: doc.Number}, {Name: "line_total", Type: doc.Money},
	}},
}}

// extractedRow returns a row as extraction would, printed at the height y.
func extractedRow(values cells, y int) (row []doc.Field) {
	for _, name := range slices.Sorted(maps.Keys(values)) {
		row = append(row, doc.Field{Name: name, Value: values[name], Type: doc.Number, Source: doc.FromText, Page: 1, Box: &doc.Box{0, y, 10, y + 10}})
	}
	return row
}

// recordWithRows returns a document of type t whose last field is a table with rows.
func recordWithRows(t doc.Type, amounts cells, rows ...cells) doc.Record {
	result := &doc.Result{Type: t.Name}
	for _, name := range slices.Sorted(maps.Keys(amounts)) {
		result.Fields = append(result.Fields, doc.Field{Name: name, Type: doc.Money, Value: amounts[name], Accepted: true})
	}
	table := doc.Field{Name: t.Fields[len(t.Fields)-1].Name, Type: doc.Table}
	for i, values := range rows {
		table.Rows = append(table.Rows, extractedRow(values, 100*(i+1)))
	}
	result.Fields = append(result.Fields, table)
	return doc.Record{Arrival: doc.Arrival{ID: "d"}, State: doc.StateReview, Revision: 3, Result: result}
}

func correctAs(t *testing.T, typ doc.Type, rec doc.Record, c doc.Correction) doc.Record {
	t.Helper()
	next, err := Correct(rec, typ, reading("Rechnung", "Gesamtbetrag 1.234,50 EUR"), c, "anna", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	return next
}

func withItems(rows ...cells) doc.Correction {
	return doc.Correction{Rows: map[string][]cells{"line_items": rows}}
}

// outcome returns "passed", "failed" or "" for the named check on f.
func outcome(f *doc.Field, name string) string {
	switch {
	case slices.Contains(f.FailedChecks, name):
		return "failed"
	case slices.Contains(f.Checks, name):
		return "passed"
	}
	return ""
}

func TestRecordProducts(t *testing.T) {
	t.Parallel()
	raw, err := os.ReadFile("testdata/rowchecks.json")
	if err != nil {
		t.Fatal(err)
	}
	var cases []struct {
		Name    string
		Rows    []cells
		Factors []float64
		Wrong   []int
	}
	if err := json.Unmarshal(raw, &cases); err != nil {
		t.Fatal(err)
	}
	for _, c := range cases {
		rows := recordWithRows(itemsType, nil, c.Rows...).Result.Field("line_items").Rows
		recordProducts(rows, c.Factors)
		var wrong []int
		for i, row := range rows {
			if total := findCell(row, "line_total"); total != nil && outcome(total, validate.Product) == "failed" {
				wrong = append(wrong, i)
			}
		}
		if !slices.Equal(wrong, c.Wrong) {
			t.Errorf("%s: wrong rows are %v, want %v", c.Name, wrong, c.Wrong)
		}
	}
}

func TestCorrect_ChecksTheSumOfRows(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		amounts cells
		want    string
	}{
		"net rows":           {cells{"net_total": "100.00", "gross_total": "119.00"}, "passed"},
		"gross rows":         {cells{"net_total": "84.03", "gross_total": "100.00"}, "passed"},
		"allowance":          {cells{"net_total": "95.00", "allowance_total": "10.00", "charge_total": "5.00"}, "passed"},
		"rounding":           {cells{"net_total": "100.01"}, "passed"},
		"more than rounding": {cells{"net_total": "100.02"}, "failed"},
		"missing row":        {cells{"net_total": "142.50", "gross_total": "169.58"}, "failed"},
		"no total":           {nil, ""},
	} {
		next := correctAs(t, itemsType, recordWithRows(itemsType, c.amounts), withItems(cells{"line_total": "60.00"}, cells{"line_total": "40.00"}))
		table := next.Result.Field("line_items")
		if got := outcome(table, validate.Sum); got != c.want || HasInconsistentRows(*table) != (c.want == "failed") || !table.Accepted {
			t.Errorf("%s: the sum check is %q, want %q: %+v", name, got, c.want, table)
		}
	}
}

func TestCorrect_RechecksRowsLater(t *testing.T) {
	t.Parallel()
	extracted := recordWithRows(itemsType, cells{"net_total": "100.00"})
	wrong := correctAs(t, itemsType, extracted, withItems(cells{"line_total": "60.00"}))
	fixed := correctAs(t, itemsType, wrong, doc.Correction{Fields: map[string]*string{"net_total": pointer("60.00")}})
	if got := outcome(fixed.Result.Field("line_items"), validate.Sum); got != "passed" {
		t.Errorf("after the total was corrected, the sum check is %q", got)
	}
	reprocessed := recordWithRows(itemsType, cells{"net_total": "60.00"})
	reprocessed.Review = wrong.Review
	keep(&reprocessed, itemsType, doc.Reading{}, wrong.Result.Fields)
	if got := outcome(reprocessed.Result.Field("line_items"), validate.Sum); got != "passed" {
		t.Errorf("after reprocessing found another total, the sum check is %q", got)
	}
	if got := outcome(wrong.Result.Field("line_items"), validate.Sum); got != "failed" {
		t.Errorf("in the earlier revision, the sum check is %q", got)
	}
}

func TestCorrect_ChecksEquationsWithTheNewRows(t *testing.T) {
	t.Parallel()
	statement := doc.Type{Name: "statement", Checks: []string{"opening+entries.amount=closing"}, Fields: []doc.FieldSpec{
		{Name: "opening", Type: doc.Money}, {Name: "closing", Type: doc.Money},
		{Name: "entries", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "amount", Type: doc.Money}}},
	}}
	rec := recordWithRows(statement, cells{"opening": "10.00", "closing": "30.00"}, cells{"amount": "2.00"})
	for amount, want := range map[string]string{"20.00": "passed", "20.01": "failed"} {
		next := correctAs(t, statement, rec, doc.Correction{Rows: map[string][]cells{"entries": {{"amount": amount}}}})
		if table, closing := outcome(next.Result.Field("entries"), validate.Sum), outcome(next.Result.Field("closing"), validate.Sum); table != want || closing != want {
			t.Errorf("with %s, the check is %q on the table and %q on the balance, want %q", amount, table, closing, want)
		}
	}
	sum, _ := validate.TableSumOf(statement, statement.Fields[2], *rec.Result)
	if holds, _ := sum.Evaluate([][]doc.Field{extractedRow(cells{"amount": "20.00"}, 0)}); !holds || sum.Targets[0][0].Field.Name != "closing" {
		t.Errorf("the target is not closing − opening: %+v", sum)
	}
}

func TestCorrect_KeepsUnchangedCells(t *testing.T) {
	t.Parallel()
	fuel := cells{"article_no": "ab 1", "quantity": "40", "unit_price": "1.125", "line_total": "45.00"}
	screws := cells{"article_no": "S-1", "quantity": "250", "unit_price": "12", "price_quantity": "100", "line_total": "30.00"}
	discounted := cells{"article_no": "D-1", "quantity": "10", "unit_price": "5", "line_total": "45.00"}
	rec := recordWithRows(itemsType, nil, cells{"article_no": "X", "line_total": "1.00"}, fuel, screws, discounted)
	findCell(rec.Result.Field("line_items").Rows[3], "line_total").Checks = []string{validate.Product}

	screws["quantity"] = "2500"
	discounted["quantity"], discounted["line_total"] = "20", "90.00"
	rows := correctAs(t, itemsType, rec, withItems(fuel, screws, discounted, cells{"unit_price": "2.3750"})).Result.Field("line_items").Rows
	if price := findCell(rows[0], "unit_price"); price.Value != "1.125" || price.Source != doc.FromText || price.Box[1] != 200 || rows[0][0].Value != "ab 1" {
		t.Errorf("an unchanged row became %+v", rows[0])
	}
	if base := findCell(rows[1], "price_quantity"); base == nil || base.Box[1] != 300 || findCell(rows[1], "quantity").Source != doc.FromPerson {
		t.Errorf("an edited row with a column that the type lacks became %+v", rows[1])
	}
	for i, want := range []string{"passed", "failed", "passed"} {
		if got := outcome(findCell(rows[i], "line_total"), validate.Product); got != want {
			t.Errorf("row %d: the product check is %q, want %q", i+1, got, want)
		}
	}
	if got := rows[3][0].Value; got != "2.375" {
		t.Errorf("a new price with three decimals became %s", got)
	}
}

func TestBulkApproval_RefusesInconsistentRows(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	acceptAll(m, ids[0])
	result := m.revisions[ids[0]][0].Result
	result.Fields = put(result.Fields, slipType, "items", doc.Field{Name: "items", Type: doc.Table, Source: doc.FromPerson, Accepted: true, FailedChecks: []string{validate.Sum}})
	if _, err := d.ApproveUnopened(t.Context(), ids[0], "user:anna"); doc.CodeOf(err) != doc.Conflict || !strings.Contains(err.Error(), "do not add up") {
		t.Errorf("got %v, want a conflict about the rows", err)
	}
}

func TestCorrectedCellKeepsItsCurrency(t *testing.T) {
	t.Parallel()
	table := doc.FieldSpec{Name: "parts", Columns: []doc.FieldSpec{{Name: "price", Type: doc.Money}}}
	origin := []doc.Field{{Name: "price", Type: doc.Money, Value: "15.50", Currency: "EUR"}}
	for entered, want := range map[string]string{"77.00": "EUR", "15.50": "EUR", "GBP 77.00": "GBP"} {
		row, err := buildRow(table, map[string]string{"price": entered}, origin, value.Hints{Currency: "USD"})
		if err != nil || row[0].Currency != want {
			t.Errorf("%s: got %+v, %v; want %s", entered, row, err, want)
		}
	}
}
