package fill_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

const asText, asNumber, asBoolean = `"type":"string"`, `"type":"number"`, `"type":"boolean"`

func TestStatus_OfAValueThatItsLabelContradicts(t *testing.T) {
	t.Parallel()
	page := []string{
		"Tenancy summary", "", "Tenant: Maria Keller", "Landlord: John Brandt", "Status: Terminated", "Pets allowed: No",
		"Deposit: €1,450.00", "Balance: -320.50", "Start: 04/03/2026", "Signed: 25/02/2026", "Reference: TX-2026-4471",
	}
	for _, c := range []struct {
		name, schema string
		answers      []any // only the first is right
	}{
		{"renter", asText, []any{"Keller, Maria", "Maria Brandt"}},
		{"tenant", asText, []any{"Maria Keller", "John Brandt"}},
		{"start", asText + `,"format":"date"`, []any{"2026-03-04", "2026-02-25"}},
		{"start", asText + `,"format":"date","description":"the day it was signed"`, []any{"2026-02-25"}},
		{"tenant", asText + `,"description":"the head lessee, who sublets"`, []any{"Maria Keller", "John Brandt"}},
		{"tenant", asText + `,"description":"the head lessee, who is called the landlord"`, []any{"John Brandt"}},
		{"status", asText + `,"enum":["active","terminated"]`, []any{"terminated", "active", cited{page[4], "active"}}},
		{"pets_allowed", asBoolean, []any{false, true, cited{page[5], true}}},
		{"deposit", asNumber, []any{1450, 0, 4471, cited{page[6], 145000}}},
		{"balance", asNumber, []any{-320.5, cited{page[7], 320.5}}},
		{"balance", asNumber + `,"description":"as a positive number"`, []any{cited{page[7], 320.5}}},
		{"start", asText + `,"format":"date"`, []any{"2026-03-04", "2026-04-03", cited{"04/03/2026", "2026-04-03"}}},
		{"currency", asText + `,"description":"ISO code"`, []any{"EUR", "USD"}},
		{"reference", asText, []any{"TX-2026-4471", "TX-2026-4477"}},
	} {
		d := withSchema(t, schemaWith(fmt.Sprintf("%q:{%s}", c.name, c.schema)), page)
		for i, answer := range c.answers {
			got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{c.name: answer} })
			if f := *got.Field(c.name); accept.StatusOf(f).IsDoubtful() != (i > 0) {
				t.Errorf("%s %v is %s", c.name, answer, outcomeOf(f))
			}
		}
	}
}

func TestVerdict_OnOneWrongCellOfAConvertedColumn(t *testing.T) {
	t.Parallel()
	dates := []any{"2026-03-04", "2026-03-14", "2026-03-15", "2026-03-21", "2026-03-28"}
	for _, c := range []struct {
		schema, printed string
		right           []any
		wrong           any // for the first row; nil if no check finds such an error
	}{
		{asBoolean, "Y;N;Y;Y;N", []any{true, false, true, true, false}, nil},
		{asText + `,"enum":["on_hold","done"]`, "On hold;Done;Done;On hold;Done",
			[]any{"on_hold", "done", "done", "on_hold", "done"}, nil},
		{asText, "Spain;Italy;Spain;Spain;Peru", []any{"ES", "IT", "ES", "ES", "PE"}, nil},
		{asText, "€1.50;£2.50;£3.50;£4.50;£5.50", []any{"EUR", "GBP", "GBP", "GBP", "GBP"}, nil},
		{asNumber + `,"description":"in cents"`, "12.50;13.10;14.20;9.15;8.40", []any{1250, 1310, 1420, 915, 840}, nil},
		{asNumber, "12.50;-13.10;14.20;9.15;8.40", []any{12.5, -13.1, 14.2, 9.15, 8.4}, nil},
		{asText, "04/03/2026;14/03/2026;15/03/2026;21/03/2026;28/03/2026", dates, "2026-04-03"},
		{asText, "4 Mar 2026;14 Mar 2026;15 Mar 2026;21 Mar 2026;28 Mar 2026", dates, "2025-03-04"},
		{asNumber, "12.50 CR;13.10 DR;14.20 CR;9.15 CR;8.40 DR", []any{12.5, -13.1, 14.2, 9.15, -8.4}, 15.5},
		{asNumber + `,"description":"always positive"`, "12.50;-13.10;14.20;9.15;8.40",
			[]any{12.5, 13.1, 14.2, 9.15, 8.4}, 15.5},
		{asText + `,"description":"YYYY-MM"`, "01/2026;02/2026;03/2026;04/2026;05/2026",
			[]any{"2026-01", "2026-02", "2026-03", "2026-04", "2026-05"}, "2026-07"},
		{asNumber, "7:30;8:15;6:45;8:00;4:20", []any{7.5, 8.25, 6.75, 8, 4.33}, 9.5},
		{asText, "2:30 PM;9:15 AM;12:05 AM;4:45 PM;1:10 PM", []any{"14:30", "09:15", "00:05", "16:45", "13:10"}, "02:30"},
		{asText, `Reid;Lund;";Marsh;ditto`, []any{"Reid", "Lund", "Lund", "Marsh", "Marsh"}, "Marsh"},
	} {
		page, rows := append(slices.Clone(berths[:2]), berths[2]+" | Detail"), berthRows(0, 1, 2, 3, 4)
		for i, cell := range strings.Split(c.printed, ";") {
			page, rows[i]["detail"] = append(page, berths[3+i]+" | "+cell), c.right[i]
		}
		d := withSchema(t, schemaWith(listProperty("rows", "", berthColumns+`,"detail":{`+c.schema+`}`)), page)
		expectDoubts(t, c.printed, judge(t, d, object{"rows": rows}), "", "")
		if rows[0]["detail"] = c.wrong; c.wrong != nil {
			expectDoubts(t, c.printed, judge(t, d, object{"rows": rows}), "/rows/0/detail", "")
		}
	}
}

func TestVerdict_OnAnEmptyList(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ name, description, pointer string }{
		{"rows", "", "/rows"}, {"rows", "fees above 900", ""}, {"rows", "only tankers", ""}, {"seized_vessels", "", ""},
	} {
		d := withSchema(t, schemaWith(listProperty(c.name, c.description, berthColumns)), berths[:8])
		expectDoubts(t, c.name+c.description, judge(t, d, object{c.name: []object{}}), c.pointer, "")
	}
}

func TestVerdict_OnThePageAfterATotal(t *testing.T) {
	t.Parallel()
	schema, answer := schemaWith(listProperty("rows", "", berthColumns)), object{"rows": berthRows(0, 1, 2, 3, 4)}
	next := append(slices.Clone(berths[:3]), "Heron | West | 18.20", "Tern | East | 77.35", "Skua | West | 41.15")
	expectDoubts(t, "continued", judge(t, withSchema(t, schema, berths, next), answer), "/rows", "3 rows on page 2")
	expectDoubts(t, "copy", judge(t, withSchema(t, schema, berths, berths), answer), "", "")
	next[0] = "Planned visits"
	expectDoubts(t, "other title", judge(t, withSchema(t, schema, berths, next), answer), "/rows", "3 rows on page 2")
	schema = schemaWith(listProperty("rows", "the vessels in the harbour log", berthColumns))
	expectDoubts(t, "own title named", judge(t, withSchema(t, schema, berths, next), answer), "", "")
}

func TestVerdict_OnAPageBelowARepeatedTitle(t *testing.T) {
	t.Parallel()
	first := slices.Concat([]string{"Clerk: Ann Reid", berths[0]}, berths[2:6])
	second := slices.Concat([]string{berths[0] + " (continued)", berths[2]}, berths[6:8])
	d := withSchema(t, schemaWith(listProperty("rows", "", berthColumns)), first, second)
	expectDoubts(t, "both", judge(t, d, object{"rows": berthRows(0, 1, 2, 3, 4)}), "", "")
	expectDoubts(t, "first", judge(t, d, object{"rows": berthRows(0, 1, 2)}), "/rows", "2 rows on page 2")
	expectDoubts(t, "second", judge(t, d, object{"rows": berthRows(3, 4)}), "/rows", "3 rows on page 1")
}

func TestVerdict_OnSeveralTotalsAsRows(t *testing.T) {
	t.Parallel()
	page := slices.Concat(berths[:6], []string{"Subtotal | | 1247.75"}, berths[6:])
	rows := slices.Insert(berthRows(0, 1, 2, 3, 4, 5), 3, object{"vessel": "Subtotal", "fee": 1247.75})
	d := withSchema(t, schemaWith(listProperty("rows", "", berthColumns)), page)
	expectDoubts(t, "totals", judge(t, d, object{"rows": rows}), "/rows/3/vessel /rows/6/vessel", "as a total")
}

func TestVerdict_OnAnOmittedRowWithPlaceholders(t *testing.T) {
	t.Parallel()
	page, rows := append(slices.Clone(berths[:2]), berths[2]+" | Crew | Days"), berthRows(0, 1, 2, 3)
	for i, row := range rows {
		page, row["crew"], row["days"] = append(page, fmt.Sprint(berths[3+i], " | ", 21+i, " | ", 11+i)), 21+i, 11+i
	}
	columns := berthColumns + `,"crew":{"type":"number"},"days":{"type":"number"}`
	for _, mark := range []string{"—", "n/a"} {
		last := []string{berths[7] + " | " + mark + " | " + mark}
		d := withSchema(t, schemaWith(listProperty("rows", "", columns)), slices.Concat(page, last))
		expectDoubts(t, mark, judge(t, d, object{"rows": rows}), "/rows", "1 row on page 1")
	}
}

func TestVerdict_OnANetResult(t *testing.T) {
	t.Parallel()
	schema := schemaWith(listProperty("rows", "", `"item":{"type":"string"},"amount":{"type":"number"}`))
	rows := []object{{"item": "Salary", "amount": 3200}, {"item": "Bonus", "amount": 150}, {"item": "Pension", "amount": 96}}
	for label, want := range map[string]string{"Net pay": "", "Nettolohn": "", "Net repairs": "/rows"} {
		page := []string{
			"Payslip", "", "Item | Amount", "Salary | 3200.00", "Bonus | 150.00", "Pension | 96.00", label + " | 3254.00",
		}
		expectDoubts(t, label, judge(t, withSchema(t, schema, page), object{"rows": rows}), want, "")
	}
}
