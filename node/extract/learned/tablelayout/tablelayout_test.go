package tablelayout_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
)

// parseRows converts lines whose values are separated by "|" to rows with the named columns.
func parseRows(t *testing.T, columns string, lines ...string) (rows [][]doc.Field) {
	t.Helper()
	spec, _ := fixturetest.Type(t, "invoice").Field("line_items")
	for _, line := range lines {
		var row []doc.Field
		for i, v := range strings.Split(line, "|") {
			if column, _ := (doc.Type{Fields: spec.Columns}).Field(strings.Fields(columns)[i]); v != "" {
				row = append(row, doc.Field{Name: column.Name, Type: column.Type, Value: v})
			}
		}
		rows = append(rows, row)
	}
	return rows
}

// formatRows is the inverse of parseRows.
func formatRows(columns string, rows ...[]doc.Field) (lines []string) {
	for _, row := range rows {
		var values []string
		for name := range strings.FieldsSeq(columns) {
			values = append(values, fixturetest.Field(row, name).Value)
		}
		lines = append(lines, strings.Join(values, "|"))
	}
	return lines
}

func newReader(t *testing.T, reading doc.Reading) *tablelayout.Reader {
	t.Helper()
	invoice := fixturetest.Type(t, "invoice")
	spec, _ := invoice.Field("line_items")
	return tablelayout.NewReader(lesson.New(reading, invoice).Page, spec)
}

// wantSimilar checks that the row with index example of want leads to all other rows of want.
func wantSimilar(t *testing.T, reading doc.Reading, columns string, want []string, example int) {
	t.Helper()
	found, ok := newReader(t, reading).Locate(parseRows(t, columns, want[example])).SimilarRows(0)
	var got []string
	for i, row := range found {
		if got = append(got, formatRows(columns, row.Cells)...); (row.Before == 0) != (i < example) {
			t.Errorf("row %d belongs before row %d", i, row.Before)
		}
	}
	if diff := cmp.Diff(slices.Delete(slices.Clone(want), example, example+1), got); !ok || diff != "" {
		t.Errorf("example found: %v; rows (-want +got):\n%s", ok, diff)
	}
}

// rotate tilts the words of a page by a slope, as a scanner does.
func rotate(reading doc.Reading, slope float64) doc.Reading {
	for i, w := range reading.Pages[0].Words {
		dx, dy := -int(slope*float64(w.Box[1])), int(slope*float64(w.Box[0]))+i*7%3-1
		reading.Pages[0].Words[i].Box = doc.Box{w.Box[0] + dx, w.Box[1] + dy, w.Box[2] + dx, w.Box[3] + dy}
	}
	return reading
}

func TestSimilarRows_OnASkewedScanEndAtTheirSum(t *testing.T) {
	t.Parallel()
	page, want := "Date        Description            Charges\n", []string(nil)
	for day := 10; day < 14; day++ {
		for _, row := range [][2]string{{"ROOM", "214.00"}, {"STATE TAX", "14.98"}, {"CITY TAX", "10.70"}, {"OCCUPANCY", "3.00"}} {
			page, want = page+fmt.Sprintf("%d/03/19    %-20s%10s\n", day, row[0], row[1]), append(want, row[0]+"|"+row[1])
		}
	}
	page += "            Your stay               970.72\n\n            Thank you                 1.00\n"
	for _, slope := range []float64{0, 0.01, -0.015, 0.03} {
		t.Run(fmt.Sprint(slope), func(t *testing.T) {
			wantSimilar(t, rotate(fixturetest.Pages(page), slope), "description line_total", want, 2)
		})
	}
}

func TestSimilarRows_OfTwoLinesOverTwoPages(t *testing.T) {
	t.Parallel()
	pages, want := []string{"Item                 Qty     Price     Amount\n", "Harbour Supplies, page 2\n\nBrought forward                        90.00\n"}, []string(nil)
	for i := range 17 {
		pages[i/9] += fmt.Sprintf("Rope %c                 1     10.00      10.00\nblue, %d metres\n\n", 'A'+i, 5+i)
		want = append(want, fmt.Sprintf("Rope %c blue, %d metres|1|10|10.00", 'A'+i, 5+i))
	}
	pages[0] += "Carried forward                         90.00\n"
	pages[1] += "Total                 17               170.00\n"
	for _, example := range []int{0, 12} {
		wantSimilar(t, fixturetest.Pages(pages...), "description quantity unit_price line_total", want, example)
	}
}

func TestSimilarRows_NeedAPrintedExample(t *testing.T) {
	t.Parallel()
	table := newReader(t, fixturetest.Pages("Rope    2    20.00\nHook    1    5.00")).Locate(parseRows(t, "description line_total", "Anchor|99.00"))
	if rows, ok := table.SimilarRows(0); ok || len(table.PrintedColumns("quantity")) > 0 {
		t.Errorf("a row that is not printed gave %v", rows)
	}
}

func TestPrintedColumns_AndPlacesFollowTheRows(t *testing.T) {
	t.Parallel()
	header := "Description     Ordered   Shipped    Price    Amount\n"
	reading := fixturetest.Pages(header+"Rope                  4         2    10.00     20.00\nHook                  2         2     5.00     10.00",
		header+"Rope                  3         2    10.00     20.00")
	table := newReader(t, reading).Locate(parseRows(t, "description quantity line_total", "Rope|2|20.00", "Hook|2|10.00", "Typed|7|77.00", "Rope|2|20.00"))
	var got []string
	for _, column := range table.PrintedColumns("quantity") {
		text := column.Heading
		for _, cell := range column.Cells {
			text += "|" + cell.Value
		}
		got = append(got, text)
	}
	if diff := cmp.Diff([]string{"Ordered|4|2||3", "Shipped|2|2||2", "Price|10|5||10", "Amount|20|10||20"}, got); diff != "" {
		t.Errorf("columns (-want +got):\n%s", diff)
	}
	for row, want := range map[int]doc.Place{1: {Page: 1, Box: doc.Box{360, 100, 370, 120}}, 3: {Page: 2, Box: doc.Box{360, 70, 370, 90}}} {
		if cell, ok := table.Place(row, "quantity"); !ok || cell.Page != want.Page || *cell.Box != want.Box {
			t.Errorf("the quantity of row %d is at %d %v, want %v", row, cell.Page, cell.Box, want)
		}
	}
}

// invoice returns a supplier's invoice with a page for each part of its table.
func invoice(number int, total string, tables ...string) doc.Reading {
	tables[0] = fmt.Sprintf("Harbour Supplies Ltd\n4 Quay Street, Whitby\nVAT No GB123456789\n\nInvoice\nInvoice No: %d\nDate: 3 March 2026\n%s", number, tables[0])
	tables[len(tables)-1] += "\n\nTotal        " + total
	return fixturetest.Pages(tables...)
}

// teach adds a reviewed invoice to memory, by way of the JSON in which a node stores it.
func teach(t *testing.T, memory *lesson.Memory, reading doc.Reading, rows [][]doc.Field) {
	t.Helper()
	learned := memory.Learn(fixturetest.Type(t, "invoice"), lesson.Lesson{
		ID: fmt.Sprint(memory.Templates.Len()), Reading: reading, Labels: map[string]string{"seller_name": "Harbour Supplies Ltd"},
		Tables: []doc.Field{{Name: "line_items", Type: doc.Table, Source: doc.FromPerson, Rows: rows}},
	})
	var stored lesson.Contribution
	data, err := json.Marshal(learned)
	if err == nil {
		err = json.Unmarshal(data, &stored)
	}
	if err != nil {
		t.Fatal(err)
	}
	memory.Add(fixturetest.Type(t, "invoice"), &stored)
}

func extract(t *testing.T, memory *lesson.Memory, reading doc.Reading, columns string) []string {
	t.Helper()
	table := fixturetest.Field(fields.PickWith(reading, fixturetest.Type(t, "invoice"), lesson.Knowledge{Memory: memory}), "line_items")
	return formatRows(columns, table.Rows...)
}

const (
	articleColumns = "article_no description quantity unit_price line_total"
	plainColumns   = "description quantity unit_price line_total"
	articleHeader  = "\nArticle no   Stock key   Description     Qty    Unit price    Amount\n"
	plainHeader    = "\nDescription                 Qty    Unit price    Amount\n"
)

func TestCorrections_ApplyToTheNextInvoice(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		columns         string
		first, next     doc.Reading
		confirmed, want []string
	}{
		"a reassigned column, on two pages and in other widths": {
			columns: articleColumns,
			first: invoice(1, "65.00",
				articleHeader+"A-100        K-71        Rope              2         10.00     20.00\nA-101        K-72        Hook              3          5.00     15.00",
				articleHeader+"A-102        K-73        Sail              1         30.00     30.00"),
			confirmed: []string{"K-71|Rope|2|10|20.00", "K-72|Hook|3|5|15.00", "K-73|Sail|1|30|30.00"},
			next: invoice(2, "52.00", `
Article no               Stock key   Description     Qty    Unit price    Amount
A-200-LONG-NUMBER-1      K-81        Oar               2         11.00     22.00
A-201                    K-82        Cleat             4          5.00     20.00`, `
A-202                    K-83        Flag              1          4.00      4.00
A-203                    K-84        Lamp              1          6.00      6.00`),
			want: []string{"K-81|Oar|2|11|22.00", "K-82|Cleat|4|5|20.00", "K-83|Flag|1|4|4.00", "K-84|Lamp|1|6|6.00"},
		},
		"columns that are too close to be cells of their own": {
			columns:   plainColumns,
			first:     invoice(1, "35.00", plainHeader+"50101 Rope                    2         10.00     20.00\n50102 Hook                    3          5.00     15.00"),
			confirmed: []string{"Rope|2|10|20.00", "Hook|3|5|15.00"},
			next:      invoice(2, "42.00", plainHeader+"60201 Oar, 2 m                2         11.00     22.00\n60202 Cleat                   4          5.00     20.00"),
			want:      []string{"Oar, 2 m|2|11|22.00", "Cleat|4|5|20.00"},
		},
		"a cleared column": {
			columns:   articleColumns,
			first:     invoice(1, "35.00", articleHeader+"A-100        K-71        Rope              2         10.00     20.00\nA-101        K-72        Hook              3          5.00     15.00"),
			confirmed: []string{"|Rope|2|10|20.00", "|Hook|3|5|15.00"},
			next:      invoice(2, "42.00", articleHeader+"A-200        K-81        Oar               2         11.00     22.00\nA-201        K-82        Cleat             4          5.00     20.00"),
			want:      []string{"|Oar|2|11|22.00", "|Cleat|4|5|20.00"},
		},
		"deleted rows": {
			columns: plainColumns,
			first: invoice(1, "35.00", plainHeader+`Rope                          2         10.00     20.00
Backorder Sail                1         30.00     30.00
Hook                          3          5.00     15.00`),
			confirmed: []string{"Rope|2|10|20.00", "Hook|3|5|15.00"},
			next: invoice(2, "42.00", plainHeader+`Backorder Flag                2          4.00      8.00
Oar                           2         11.00     22.00`, plainHeader+`Cleat                         4          5.00     20.00
Backorder Lamp                1          6.00      6.00`),
			want: []string{"Oar|2|11|22.00", "Cleat|4|5|20.00"},
		},
		"merged rows": {
			columns: plainColumns,
			first: invoice(1, "38.00", plainHeader+`Gas bottle                    2         10.00     20.00
Refill service                2          1.50      3.00
Hook                          3          5.00     15.00`),
			confirmed: []string{"Gas bottle Refill service|2|10|23.00", "Hook|3|5|15.00"},
			next: invoice(2, "46.50", plainHeader+`Cleat                         4          5.00     20.00
Air bottle                    2         11.00     22.00`, plainHeader+`Refill service                3          1.50      4.50`),
			want: []string{"Cleat|4|5|20.00", "Air bottle Refill service|2|11|26.50"},
		},
		"a table that the rules do not find": {
			columns:   "article_no description quantity",
			first:     invoice(1, "35.00", "\nKey      Thing         Howmany\nK-71     Rope                2\nK-72     Hook                3"),
			confirmed: []string{"K-71|Rope|2", "K-72|Hook|3"},
			next:      invoice(2, "42.00", "\nKey      Thing         Howmany\nK-81     Oar                12", "Key      Thing         Howmany\nK-82     Cleat               4"),
			want:      []string{"K-81|Oar|12", "K-82|Cleat|4"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			memory := &lesson.Memory{}
			if before := extract(t, memory, c.next, c.columns); slices.Equal(before, c.want) {
				t.Fatal("the rules need no correction")
			}
			teach(t, memory, c.first, parseRows(t, c.columns, c.confirmed...))
			if diff := cmp.Diff(c.want, extract(t, memory, c.next, c.columns)); diff != "" {
				t.Errorf("rows (-want +got):\n%s", diff)
			}
		})
	}
}

func TestCorrections_HaveLimits(t *testing.T) {
	t.Parallel()
	const rope, sail, hook = "Rope                          2         10.00     20.00\n", "Sail                          1         30.00     30.00\n", "Hook                          3          5.00     15.00"
	all := []string{"Rope|2|10|20.00", "Sail|1|30|30.00", "Hook|3|5|15.00"}
	withoutSail := []string{all[0], all[2]}
	memory := &lesson.Memory{}
	want := func(what, total string, rows []string) {
		t.Helper()
		if got := extract(t, memory, invoice(9, total, plainHeader+rope+sail+hook), plainColumns); !slices.Equal(got, rows) {
			t.Errorf("%s: %q", what, got)
		}
	}
	teach(t, memory, invoice(1, "35.00", plainHeader+rope+sail+hook), parseRows(t, plainColumns, withoutSail...))
	want("a row that the total includes is kept", "65.00", all)
	teach(t, memory, invoice(2, "35.00", plainHeader+rope+hook), parseRows(t, plainColumns, "Mooring line|2|10|20.00", all[2]))
	want("a retyped value teaches nothing, and an invoice without the row does not undo its deletion", "35.00", withoutSail)
	teach(t, memory, invoice(3, "35.00", plainHeader+rope+sail+hook), parseRows(t, plainColumns, all...))
	want("restoring the row undoes its deletion", "35.00", all)
}
