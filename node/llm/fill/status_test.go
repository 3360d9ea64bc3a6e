package fill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

const ledgerSchema = `{"type":"object","properties":{"rows":{"type":"array","items":{"type":"object","properties":{
	"item":{"type":"string"},"debit":{"type":"number"},"credit":{"type":"number"}}}}}}`

var ledger = []string{
	"Cost ledger", "Orvenna Marine Ltd", "", "Item               Debit      Credit",
	"Harbour dues    6,631.59    2,778.53", "Fuel            7,878.20    3,859.51", "Crew wages      8,438.20    7,339.85",
	"Hull repairs    8,923.88    7,858.39", "Pilotage          404.14    8,911.68",
}

const ledgerTotal = "Total          32,276.01   30,747.96"

func ledgerRows() (rows []object) {
	debits, credits := []float64{6631.59, 7878.2, 8438.2, 8923.88, 404.14}, []float64{2778.53, 3859.51, 7339.85, 7858.39, 8911.68}
	for i, item := range []string{"Harbour dues", "Fuel", "Crew wages", "Hull repairs", "Pilotage"} {
		rows = append(rows, object{"item": item, "debit": debits[i], "credit": credits[i]})
	}
	return rows
}

// readTable returns the delivered table "rows" after a model has answered with rows, which must be delivered unchanged.
func readTable(t *testing.T, schema string, page []string, rows []object) doc.Field {
	t.Helper()
	d, answer := withSchema(t, schema, page), object{"rows": rows}
	got := readOverHTTP(t, d, doc.AllPages, func(string) object { return answer })
	expectShape(t, d, got, marshal(t, answer))
	return *got.Field("rows")
}

// describe returns the status of f, followed by its failed checks.
func describe(f doc.Field) string { return fmt.Sprint(accept.StatusOf(f), " ", f.FailedChecks) }

// unconfirmedCells describes the cells of a table that are not confirmed, by their row and column.
func unconfirmedCells(table doc.Field) (out []string) {
	for i, row := range table.Rows {
		for _, cell := range row {
			if !cell.Accepted {
				out = append(out, fmt.Sprint(i, " ", cell.Name, " ", describe(cell)))
			}
		}
	}
	return out
}

func TestStatus_OfCells(t *testing.T) {
	t.Parallel()
	set := func(row int, column string, v any) func([]object) []object {
		return func(rows []object) []object { rows[row][column] = v; return rows }
	}
	drop := func(row int) func([]object) []object {
		return func(rows []object) []object { return slices.Delete(rows, row, row+1) }
	}
	misplaced := func(column string) []string { // the row may mix two records, so its other cells are not confirmed
		const row = "2 item printed [],2 debit printed [],2 credit printed []"
		return strings.Split(strings.Replace(row, column+" printed []", column+" disputed [misplaced-cell]", 1), ",")
	}
	for name, c := range map[string]struct {
		change func([]object) []object
		table  string
		cells  []string
	}{
		"right":                 {slices.Clone[[]object], "confirmed []", nil},
		"invented":              {set(1, "credit", 7777.15), "printed []", []string{"1 credit not_on_page [found-on-page]"}},
		"lost decimal point":    {set(1, "credit", 385951), "printed []", []string{"1 credit not_on_page [found-on-page]"}},
		"from the other column": {set(2, "credit", 8438.2), "printed []", misplaced("credit")},
		"from the next row":     {set(2, "credit", 7858.39), "printed []", misplaced("credit")},
		"text of the row above": {set(2, "item", "Fuel"), "printed []", misplaced("item")},
		"without the first row": {drop(0), "disputed [row-missing]", nil},
		"without a middle row":  {drop(2), "disputed [row-missing]", nil},
		"without the last row":  {drop(4), "disputed [row-missing]", nil},
	} {
		for _, page := range [][]string{ledger, append(slices.Clone(ledger), ledgerTotal)} {
			table := readTable(t, ledgerSchema, page, c.change(ledgerRows()))
			if got := unconfirmedCells(table); describe(table) != c.table || !slices.Equal(got, c.cells) {
				t.Errorf("%s, %d lines: the table is %s, and its unconfirmed cells are %q", name, len(page), describe(table), got)
			}
			for _, cell := range slices.Concat(table.Rows...) {
				if hasPlace := cell.Box != nil || cell.Raw != ""; hasPlace != (len(cell.FailedChecks) == 0) {
					t.Errorf("%s: %s %s has the text %q at %v", name, cell.Name, cell.Value, cell.Raw, cell.Box)
				}
			}
		}
	}
}

func TestStatus_SwappedColumnsAreDisputed(t *testing.T) {
	t.Parallel()
	rows := ledgerRows()
	for _, row := range rows {
		row["debit"], row["credit"] = row["credit"], row["debit"]
	}
	table := readTable(t, ledgerSchema, ledger, rows)
	for i, row := range table.Rows {
		if debit, credit := describe(row[1]), describe(row[2]); debit != "disputed [other-heading]" || credit != debit || table.Accepted {
			t.Errorf("row %d: the debit is %s, and the credit %s", i, debit, credit)
		}
	}
}

func TestStatus_TotalsRowLeavesOtherRowsConfirmed(t *testing.T) {
	t.Parallel()
	rows := append(ledgerRows(), object{"item": "Total", "debit": 32276.01, "credit": 30747.96})
	table := readTable(t, ledgerSchema, append(slices.Clone(ledger), ledgerTotal), rows)
	want := []string{"5 item disputed [total-as-row]", "5 debit printed []", "5 credit printed []"}
	if got := unconfirmedCells(table); table.Accepted || !slices.Equal(got, want) {
		t.Errorf("the table is %s, and its unconfirmed cells are %q", describe(table), got)
	}
}

func TestStatus_OfConvertedCells(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"rows":{"type":"array","items":{"type":"object","properties":{
		"date":{"type":"string","description":"as YYYY-MM-DD"},"item":{"type":"string"},"amount":{"type":"number"},"paid":{"type":"boolean"}}}}}}`
	page := func(dates ...string) []string {
		return []string{"Expenses 2026", "", "Date | Item | Amount | State",
			dates[0] + " | Harbour dues | 6,631.59 | settled", dates[1] + " | Fuel | 7,878.20 | open", dates[2] + " | Pilotage | 404.14 | open"}
	}
	rows := []object{
		{"date": "2026-03-13", "item": "Harbour dues", "amount": 6631.59}, {"date": "2026-03-15", "item": "Fuel", "amount": 7878.2},
		{"date": "2026-03-17", "item": "Pilotage", "amount": 404.14},
	}
	table := readTable(t, schema, page("13 March 2026", "15 March 2026", "17 March 2026"), rows)
	if date := table.Rows[1][0]; !table.Accepted || len(unconfirmedCells(table)) > 0 || date.Raw != "15 March 2026" || date.Box == nil || date.Type != doc.Text {
		t.Errorf("unconfirmed cells %q, date %+v", unconfirmedCells(table), date)
	}
	rows[0]["paid"], rows[1]["paid"], rows[2]["paid"] = true, false, false
	for _, row := range readTable(t, schema, page("13 Mar", "15 Mar", "17 Mar"), rows).Rows {
		for _, name := range []string{"date", "paid"} {
			if cell := validate.Cell(row, name); describe(*cell) != "derived []" || cell.Box == nil || cell.Box[1] != row[1].Box[1] {
				t.Errorf("%s of %s is %s at %v", name, row[1].Value, describe(*cell), cell.Box)
			}
		}
	}
}

func TestStatus_OfSingleValues(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"deposit":{"type":"number"},"rent":{"type":"number"},"outlay":{"type":"number"},
		"ends":{"type":"string","format":"date"},"code":{"type":"string"}}}`,
		[]string{"Lease", "Deposit: 1450", "Rent: 725", "The tenant pays 12 instalments of 725.", "It runs for one year from 1 March 2026.", "Quote Q-77104 in letters."})
	const instalments, term = "12 instalments of 725", "for one year from 1 March 2026"
	for _, c := range []struct {
		field     string
		answer    any
		want, raw string
	}{
		{"deposit", 1450, "confirmed []", "1450"},
		{"deposit", 2350, "not_on_page [found-on-page]", ""},
		{"deposit", cited{"Deposit: 2350", 2350}, "not_on_page [found-on-page]", ""},
		{"deposit", cited{"Deposit: 1450", 2350}, "disputed [passage-differs]", "Deposit: 1450"},
		{"deposit", cited{"1450", 2350}, "disputed [passage-differs]", "1450"},
		{"deposit", cited{"Deposit", 2357}, "not_on_page [found-on-page]", ""},
		{"deposit", 725, "disputed [other-label]", "725"},
		{"outlay", 1450, "printed []", "1450"},
		{"outlay", cited{instalments, 8700}, "derived []", instalments + "."},
		{"outlay", cited{instalments, 8900}, "disputed [passage-differs]", instalments + "."},
		{"ends", cited{term, "2027-02-28"}, "derived []", term + "."},
		{"ends", cited{term, "2027-02-11"}, "disputed [passage-differs]", term + "."},
		{"ends", cited{"It runs for one year", "2027-02-28"}, "derived []", "It runs for one year"},
		{"code", cited{"Quote Q-77104", "77104"}, "derived []", "Quote Q-77104"},
		{"code", cited{"Quote Q-77104", "Q-77109"}, "disputed [passage-differs]", "Quote Q-77104"},
	} {
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"rent": 725, c.field: c.answer} })
		if f := got.Field(c.field); describe(*f) != c.want || f.Raw != c.raw {
			t.Errorf("%s %v is %s with the text %q, want %s with %q", c.field, c.answer, describe(*f), f.Raw, c.want, c.raw)
		}
	}
}

// acceptedByMapping returns f as package mapping delivers an accepted value of an invoice.
func acceptedByMapping(t doc.Type, f doc.Field) doc.Field {
	accept.RecordValue(&f, accept.ReadByBuiltIn, f.Value, 0)
	accept.Record(&f, accept.BuiltInAccepted)
	return accept.Decide(t, []doc.Field{f})[0]
}

func TestStatus_MappedExactValueYieldsToTheModel(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"amount":{"type":"number"},"items":{"type":"array","items":{"type":"object","properties":{
		"name":{"type":"string"},"description":{"type":"string"}}}}}}`,
		[]string{"Invoice E-310", "Name: Mooring line", "Description: Braided polyester, 14 mm", "Total: 80.00", "Left to pay: 30.00"})
	exact := func(name string, t doc.FieldType, v string) doc.Field {
		return doc.Field{Name: name, Type: t, Value: v, Source: doc.FromXML, Confidence: 1}
	}
	items := exact("items", doc.Table, "")
	items.Rows = [][]doc.Field{{exact("name", doc.Text, "Mooring line"), exact("description", doc.Text, "Mooring line")}}
	d.Result.Fields = []doc.Field{acceptedByMapping(d.Type, exact("amount", doc.Number, "80")), acceptedByMapping(d.Type, items)}
	answer := object{"amount": 30, "items": []object{{"name": "Mooring line", "description": "Braided polyester, 14 mm"}}}
	expectShape(t, d, readOverHTTP(t, d, doc.AllPages, func(string) object { return answer }), marshal(t, answer))

	answer["amount"] = 35 // not in the document
	got := readOverHTTP(t, d, doc.AllPages, func(string) object { return answer })
	if f := got.Field("amount"); f.Value != "80" || accept.StatusOf(*f) != doc.ValueDisputed {
		t.Errorf("amount %+v", f)
	}
}

func TestStatus_ModelThatMayNotConfirmOnlyDisputes(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"invoice_number":{"type":"string"}}}`, []string{"Invoice number: INV-48213", "Order: 100427716"})
	d.Result.Fields = []doc.Field{acceptedByMapping(d.Type, *d.Result.Field("invoice_number"))}
	small := reader
	small.Confirms = false
	for _, answer := range []string{`"100427716"`, "null"} {
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{small}, Policy: pagePolicy}}
		got := s.asker(t, llmtest.Config{Respond: func(string) string { return `{"fields":{"invoice_number":` + answer + `}}` }}).Complete(t.Context(), d)
		if f := got.Field("invoice_number"); f.Value != "INV-48213" || accept.StatusOf(*f) != doc.ValueDisputed || len(f.Alternatives) == 0 {
			t.Errorf("answer %s: %+v", answer, f)
		}
	}
}

// judge returns the verdict on document d after a model has given answer, which must be delivered unchanged.
func judge(t *testing.T, d fill.Document, answer object) doc.Extraction {
	t.Helper()
	r := readOverHTTP(t, d, doc.AllPages, func(string) object { return answer })
	expectShape(t, d, r, marshal(t, answer))
	got, err := jsonschema.Judge(d.Type, doc.Record{Result: &r}, false)
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func doubtedPointers(e doc.Extraction) string {
	var pointers []string
	for _, doubt := range e.Doubts {
		pointers = append(pointers, doubt.Pointer)
	}
	return strings.Join(pointers, " ")
}

func TestVerdict_QuotesADroppedRow(t *testing.T) {
	t.Parallel()
	got := judge(t, withSchema(t, ledgerSchema, ledger), object{"rows": slices.Delete(ledgerRows(), 2, 3)})
	if doubtedPointers(got) != "/rows" || !strings.Contains(got.Doubts[0].Message, "Crew wages") || !jsonschema.FailsStrict(got) {
		t.Errorf("doubts %+v", got.Doubts)
	}
}

// A small model tends to end a list after its first item.
func TestVerdict_QuotesADroppedItemOfAList(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"technician":{"type":"string"},
		"faults":{"type":"array","items":{"type":"object","properties":{"fault":{"type":"string"}}}},"parts":{"type":"array","items":{"type":"string"}}}}`,
		[]string{"Lift Service Record", "Technician: Tom Varley", "", "Faults found", "Door sensor dirty", "Cabin light broken", "Brake pad worn",
			"Parts used", "LED tube", "Brake pad set", "The lift is back in service."})
	faults, parts := []object{{"fault": "Door sensor dirty"}, {"fault": "Cabin light broken"}, {"fault": "Brake pad worn"}}, []string{"LED tube", "Brake pad set"}
	for _, c := range []struct {
		faults           []object
		parts            []string
		pointer, skipped string
	}{
		{faults, parts, "", ""},
		{faults[:1], parts, "/faults", "Cabin light broken"},
		{faults[1:], parts, "/faults", "Door sensor dirty"},
		{faults, parts[:1], "/parts/0", "Brake pad set"},
	} {
		got := judge(t, d, object{"technician": "Tom Varley", "faults": c.faults, "parts": c.parts})
		if doubtedPointers(got) != c.pointer || !strings.Contains(fmt.Sprint(got.Doubts), c.skipped) {
			t.Errorf("%v and %q: doubts %+v", c.faults, c.parts, got.Doubts)
		}
	}
}

func TestVerdict_OnAValueThatTwoPropertiesShare(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"policy":{"type":"string"},"plate":{"type":"string"},"claimant":{"type":"string"},
		"driver":{"type":"string"},"repair_total":{"type":"number"},"amount_claimed":{"type":"number"},"excess":{"type":"number"}}}`,
		[]string{"Policy: NM-5521", "Owen Pryce reports damage to YK21 HDF.", "At the wheel was Owen Pryce", "The garage wants 640.50 of which he bears 150.25"})
	for _, c := range []struct {
		answer object
		want   string
	}{
		{object{"plate": "YK21 HDF", "claimant": "Owen Pryce", "driver": "Owen Pryce", "repair_total": 640.5, "amount_claimed": 640.5}, ""},
		{object{"plate": "NM-5521"}, "/plate"},
		{object{"repair_total": 640.5, "excess": 640.5}, ""}, // no label contradicts either
	} {
		if c.answer["policy"] = "NM-5521"; doubtedPointers(judge(t, d, c.answer)) != c.want {
			t.Errorf("%v: doubts %+v", c.answer, judge(t, d, c.answer).Doubts)
		}
	}
}

func TestVerdict_HasNoDoubtAboutARightInvoice(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"discount":{"type":"number"},"rows":{"type":"array","items":{"type":"object","properties":{
		"item":{"type":"string"},"quantity":{"type":"number"},"unit_price":{"type":"number"},"line_total":{"type":"number"}}}}}}`,
		[]string{"Item | Quantity | Unit price | Line total", "Rope | 2 | 25.00 | 50.00", "Shackle | 3 | 4.10 | 12.30", "", "Loyalty reward | -7.00"})
	got := judge(t, d, object{"discount": 7, "rows": []object{
		{"item": "Rope", "quantity": 2, "unit_price": 25, "line_total": 50}, {"item": "Shackle", "quantity": 3, "unit_price": 4.1, "line_total": 12.3},
	}})
	if len(got.Doubts) > 0 || got.Values["/discount"].Status != doc.ValueDerived {
		t.Errorf("doubts %+v, discount %+v", got.Doubts, got.Values["/discount"])
	}
}

func TestStatus_EndOfAWrappedCellIsNotConfirmed(t *testing.T) {
	t.Parallel()
	rows := ledgerRows()[:3]
	rows[1]["item"] = "Harbour dues"
	page := slices.Concat(ledger[:5], []string{"Surcharge on    7,878.20    3,859.51", "Harbour dues"}, ledger[6:7])
	if table := readTable(t, ledgerSchema, page, rows); table.Accepted || table.Rows[1][0].Accepted {
		t.Errorf("the table is %s, and the cell %s", describe(table), describe(table.Rows[1][0]))
	}
}

// In a short table, a wrong cell can move its column, or pull its row to the line of a skipped row.
func TestStatus_WrongCellOfAShortTableIsNotConfirmed(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"rows":{"type":"array","items":{"type":"object","properties":{
		"name":{"type":"string"},"share":{"type":"number"},"stock":{"type":"number"}}}}}}`
	page := []string{"Ware | Lager | Quote | Vorjahr", "Rope | 871 | 43.3 | 41.5", "Chain | 434 | 21.6 | 22.8", "Wire | 403 | 20.4 | 19.7"}
	for name, rows := range map[string][]object{
		"other column": {{"name": "Rope", "stock": 871, "share": 43.3}, {"name": "Chain", "stock": 434, "share": 22.8}},
		"skipped row":  {{"name": "Rope", "stock": 871}, {"name": "Chain", "stock": 434, "share": 20.4}},
	} {
		if table := readTable(t, schema, page, rows); validate.Cell(table.Rows[1], "share").Accepted || !validate.Cell(table.Rows[0], "name").Accepted {
			t.Errorf("%s: the unconfirmed cells are %q", name, unconfirmedCells(table))
		}
	}
}

// No number in the table shows which sign marks the decimals.
func TestVerdict_OnNumbersWithTwoReadings(t *testing.T) {
	t.Parallel()
	d := withSchema(t, `{"type":"object","properties":{"rows":{"type":"array","items":{"type":"object","properties":{
		"district":{"type":"string"},"pupils":{"type":"number"}}}}}}`, []string{
		"The table shows the number of pupils that are in the schools of each district.", "", "District | Pupils", "North | 47,672", "South | 13,736", "West | 6,320",
	})
	for north, want := range map[float64]string{47672: "", 47.672: "/rows/0/pupils"} {
		got := judge(t, d, object{"rows": []object{{"district": "North", "pupils": north}, {"district": "South", "pupils": 13736}, {"district": "West", "pupils": 6320}}})
		if doubtedPointers(got) != want || got.Values["/rows/1/pupils"].Status != doc.ValuePrinted {
			t.Errorf("%v: doubts %+v, values %+v", north, got.Doubts, got.Values)
		}
	}
}

func TestStatus_PartOfANeighbouringCellIsNotConfirmed(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"rows":{"type":"array","items":{"type":"object","properties":{
		"name":{"type":"string"},"air":{"type":"string"},"water":{"type":"string"},"land":{"type":"string"}}}}}}`
	table := readTable(t, schema, []string{"Name | Air | Water | Land", "Zinc | 50 | 1 | 1", "Lead | 1 000 | 200 | 200", "Tin | 10 | 1 | 1"}, []object{
		{"name": "Zinc", "air": "50", "water": "1", "land": "1"}, {"name": "Lead", "air": "1 000", "water": "200", "land": "1"},
		{"name": "Tin", "air": "10", "water": "1", "land": "1"},
	})
	if got := unconfirmedCells(table); len(got) != 4 || got[3] != "1 land disputed [misplaced-cell]" {
		t.Errorf("the unconfirmed cells are %q", got)
	}
}
