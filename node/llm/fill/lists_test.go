package fill_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

const berthColumns = `"vessel":{"type":"string"},"quay":{"type":"string"},"fee":{"type":"number"}`

var berths = []string{
	"Harbour log", "", "Vessel | Quay | Fee", "Kestrel | North | 418.25", "Plover | South | 96.40",
	"Dunlin | North | 733.10", "Avocet | East | 152.75", "Curlew | North | 604.90", "Total | | 2005.40",
}

// berthRows returns the rows of berths that have the given indexes.
func berthRows(indexes ...int) (rows []object) {
	for _, i := range indexes {
		cells := strings.Split(berths[3+i], "|")
		row := object{"vessel": strings.TrimSpace(cells[0]), "fee": json.Number(strings.TrimSpace(cells[2]))}
		if quay := strings.TrimSpace(cells[1]); quay != "" {
			row["quay"] = quay
		}
		rows = append(rows, row)
	}
	return rows
}

func listProperty(name, description, columns string) string {
	return fmt.Sprintf(`%q:{"type":"array","description":%q,"items":%s}`, name, description, schemaWith(columns))
}

func schemaWith(properties ...string) string {
	return `{"type":"object","properties":{` + strings.Join(properties, ",") + `}}`
}

func expectDoubts(t *testing.T, name string, got doc.Extraction, pointers, message string) {
	t.Helper()
	if doubtedPointers(got) != pointers || !strings.Contains(fmt.Sprint(got.Doubts), message) {
		t.Errorf("%s: doubts %+v, want %q at %q", name, got.Doubts, message, pointers)
	}
}

func TestVerdict_OnTheRowsOfAList(t *testing.T) {
	t.Parallel()
	const north = "only the vessels at the North quay"
	withoutFee := berthRows(0, 1, 2, 3, 4)
	delete(withoutFee[3], "fee")
	for name, c := range map[string]struct {
		description       string
		rows              []object
		pointers, message string
	}{
		"all rows":              {rows: berthRows(0, 1, 2, 3, 4)},
		"sorted":                {rows: berthRows(3, 4, 2, 0, 1)},
		"selected":              {description: north, rows: berthRows(0, 2, 4)},
		"excluded":              {description: "all vessels except those at the South quay", rows: berthRows(0, 2, 3, 4)},
		"above a limit":         {description: "fees of 400 or more", rows: berthRows(0, 2, 4)},
		"first rows":            {description: "the first 3 vessels", rows: berthRows(0, 1, 2)},
		"largest rows":          {description: "the three largest fees", rows: berthRows(2, 4, 0)},
		"twice":                 {"", berthRows(0, 1, 2, 3, 4, 0, 1, 2, 3, 4), "/rows", "15 values are disputed"},
		"above it, but dropped": {"fees of 400 or more", berthRows(2, 4), "/rows", "1 row on page 1: Kestrel"},
		"wanted total":          {description: "all rows, including the total", rows: berthRows(0, 1, 2, 3, 4, 5)},
		"dropped":               {"", berthRows(0, 2, 4), "/rows", "2 rows on page 1, first: Plover"},
		"selected, but dropped": {north, berthRows(0, 4), "/rows", "1 row on page 1: Dunlin"},
		"unwanted total":        {"do not include totals", berthRows(0, 1, 2, 3, 4, 5), "/rows/5/vessel", "as a total"},
		"empty cell":            {"", withoutFee, "/rows", "1 cell on page 1: 152.75"},
	} {
		d := withSchema(t, schemaWith(listProperty("rows", c.description, berthColumns)), berths)
		expectDoubts(t, name, judge(t, d, object{"rows": c.rows}), c.pointers, c.message)
	}
}

func TestVerdict_OnTwoListsInOneTable(t *testing.T) {
	t.Parallel()
	schema := schemaWith(listProperty("large", "", berthColumns), listProperty("small", "", berthColumns))
	d := withSchema(t, schema, berths)
	expectDoubts(t, "all rows", judge(t, d, object{"large": berthRows(0, 2, 4), "small": berthRows(1, 3)}), "", "")
	got := judge(t, d, object{"large": berthRows(0, 4), "small": berthRows(1, 3)})
	expectDoubts(t, "dropped", got, "/large /small", "Dunlin")
}

func TestVerdict_NamesThePagesOfDroppedRows(t *testing.T) {
	t.Parallel()
	second := []string{berths[2], "Heron | West | 18.20", "Tern | East | 77.35", "Skua | West | 41.15"}
	d := withSchema(t, schemaWith(listProperty("rows", "", berthColumns)), berths[:8], second)
	expectDoubts(t, "dropped", judge(t, d, object{"rows": berthRows(0, 1, 2, 3)}), "/rows", "4 rows on pages 1-2")
}

func TestVerdict_OnGroups(t *testing.T) {
	t.Parallel()
	const port = `"port":{"type":"string"},`
	page := slices.Concat(berths[:3], []string{"Port: Leith"}, berths[3:6], []string{"Port: Oban"}, berths[6:8])
	d := withSchema(t, schemaWith(listProperty("ports", "", port+listProperty("rows", "", berthColumns))), page)
	nested := func(leith, oban []object) doc.Extraction {
		return judge(t, d, object{"ports": []object{{"port": "Leith", "rows": leith}, {"port": "Oban", "rows": oban}}})
	}
	expectDoubts(t, "right", nested(berthRows(0, 1, 2), berthRows(3, 4)), "", "")
	expectDoubts(t, "dropped", nested(berthRows(0, 2), berthRows(3, 4)), "/ports", "Plover")
	expectDoubts(t, "other group", nested(berthRows(0, 1, 2, 3), berthRows(4)),
		"/ports/0/rows/3/fee /ports/0/rows/3/quay /ports/0/rows/3/vessel", "another row")
	wrong := berthRows(0, 1, 2)
	wrong[1]["fee"] = 733.1
	expectDoubts(t, "other row", nested(wrong, berthRows(3, 4)), "/ports/0/rows/1/fee", "another row")

	d = withSchema(t, schemaWith(listProperty("rows", "", port+berthColumns)), page)
	rows := berthRows(0, 1, 2, 3, 4)
	for i, name := range []string{"Leith", "Leith", "Leith", "Oban", "Oban"} {
		rows[i]["port"] = name
	}
	expectDoubts(t, "flat", judge(t, d, object{"rows": rows}), "", "")
	rows[4]["port"] = "Leith"
	expectDoubts(t, "flat, other group", judge(t, d, object{"rows": rows}), "/rows/4/port", "another row")
}

func TestVerdict_OnAValueOfAnotherYear(t *testing.T) {
	t.Parallel()
	d := withSchema(t, schemaWith(`"income_2026":{"type":"number"}`), []string{
		"Club accounts", "", "Item | 2026 | 2025", "Fees | 4210.50 | 3980.25", "Gifts | 760.00 | 1115.40",
		"Received | 4970.50 | 5095.65",
	})
	expectDoubts(t, "right", judge(t, d, object{"income_2026": 4970.5}), "", "")
	expectDoubts(t, "wrong", judge(t, d, object{"income_2026": 5095.65}), "/income_2026", "another column")
}

func TestVerdict_OnTheSumsOfGroups(t *testing.T) {
	t.Parallel()
	schema := schemaWith(listProperty("rows", "", `"name":{"type":"string"},"total":{"type":"number"}`))
	verdict := func(page []string, rows ...string) doc.Extraction {
		var list []object
		for _, row := range rows {
			name, total, _ := strings.Cut(row, " ")
			list = append(list, object{"name": name, "total": json.Number(total)})
		}
		return judge(t, withSchema(t, schema, page), object{"rows": list})
	}
	harvest := []string{
		"Harvest", "", "Variety | Tonnes", "Bramley | 41.50", "Cox | 18.25", "Russet | 9.75", "Apples | 69.50",
		"Conference | 24.10", "Comice | 3.40", "Pears | 27.50",
	}
	varieties := []string{"Bramley 41.50", "Cox 18.25", "Russet 9.75", "Conference 24.10", "Comice 3.40"}
	expectDoubts(t, "sums without a label", verdict(harvest, varieties...), "", "")
	expectDoubts(t, "dropped before a sum", verdict(harvest, varieties[1:]...), "/rows", "Bramley")

	expenses := []string{
		"Travel expenses", "", "Staff no. | Day | Destination | Amount",
		"E-4410 | 03/05 | Leeds | 64.30", " | 03/11 | Hull | 21.80", " | 03/19 | York | 12.40", " | | Total | 98.50",
		"E-4522 | 03/04 | Derby | 38.00", " | 03/22 | Hull | 21.80", " | | Total | 59.80",
		"E-4630 | 03/08 | Bath | 91.15", " | | Total | 91.15",
		"E-4718 | 03/02 | York | 12.40", " | 03/09 | Ely | 55.60", " | 03/16 | York | 12.40", " | 03/23 | Leeds | 64.30",
		" | 03/25 | Hull | 21.80", " | 03/30 | Bath | 91.15", " | | Total | 257.65",
	}
	totals := []string{"E-4410 98.50", "E-4522 59.80", "E-4630 91.15", "E-4718 257.65"}
	expectDoubts(t, "the total of each group", verdict(expenses, totals...), "", "")
	totals[0] = "E-4410 257.65"
	if got := doubtedPointers(verdict(expenses, totals...)); !strings.Contains(got, "/rows/0/total") {
		t.Errorf("the total of another group: doubts at %q", got)
	}
}
