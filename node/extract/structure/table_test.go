package structure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure"
)

// printPages lays out lines that ";" separates, with cells that "|" separates. A form feed begins a page.
func printPages(text string) doc.Reading {
	var pages []string
	for page := range strings.SplitSeq(text, "\f") {
		var b strings.Builder
		for line := range strings.SplitSeq(page, ";") {
			for cell := range strings.SplitSeq(line, "|") {
				fmt.Fprintf(&b, "%-22s", cell)
			}
			b.WriteByte('\n')
		}
		pages = append(pages, "\n\n\n\n\n"+b.String())
	}
	return fixturetest.Pages(pages...)
}

// describeTables returns the headings of each table in brackets, its data rows after their groups, and its totals.
func describeTables(r doc.Reading) string {
	return describeSet(structure.FindTables(layout.Arrange(r)))
}

func describeSet(set *structure.TableSet) string {
	var lines []string
	for _, t := range set.Tables {
		var headings []string
		for _, c := range t.Columns {
			headings = append(headings, c.Heading())
		}
		lines = append(lines, "["+strings.Join(headings, "|")+"]")
		for _, row := range t.Rows {
			if row.Kind == structure.RowTotal {
				lines = append(lines, "="+row.Text())
			} else if row.Kind == structure.RowData {
				lines = append(lines, strings.TrimPrefix(joinCells(row.Groups, ">")+">", ">")+joinCells(row.Cells, "|"))
			}
		}
	}
	return strings.Join(lines, ";")
}

func joinCells(cells []structure.TableCell, separator string) string {
	var texts []string
	for _, c := range cells {
		texts = append(texts, c.Value())
	}
	return strings.Join(texts, separator)
}

func TestFindTablesOnPrintedPages(t *testing.T) {
	t.Parallel()
	const (
		head, named = "Item|Qty|Amount;", "[Item|Qty|Amount];"
		two, more   = "Bolts|2|14.25;Nuts|9|18.50", "Pins|4|7.10;Clips|6|3.30"
	)
	for name, c := range map[string]struct{ pages, want string }{
		"one row":     {head + "Bolts|2|14.25", named + "Bolts|2|14.25"},
		"two columns": {"Item|Qty;Bolts|2", "[Item|Qty];Bolts|2"},
		"only text": {
			"Name|Role;Ann|Chair;Bert|Clerk\fCleo|Guest;Dan|Host",
			"[Name|Role];Ann|Chair;Bert|Clerk;Cleo|Guest;Dan|Host",
		},
		"first row without figures": {
			head + "Hinge|On request|Sold out;" + two, named + "Hinge|On request|Sold out;" + two,
		},
		"wrapped plain header": {
			"Item|Order|Net;name|quantity|amount;" + two, "[Item name|Order quantity|Net amount];" + two,
		},
		"no headings": {two, "[||];" + two},
		"repeated header": {
			"Stock;" + head + two + ";;;Page 1 of 2\fStock;" + head + more + ";;;Page 2 of 2", named + two + ";" + more,
		},
		"no repeated header":     {head + two + "\f" + more, named + two + ";" + more},
		"one row on a page":      {head + two + "\fPins|4|7.10", named + two + ";Pins|4|7.10"},
		"header alone on a page": {"Stock;" + head + "\f" + two, named + two},
		"empty column on a page": {head + two + "\fPins||7.10;Clips||3.30", named + two + ";Pins||7.10;Clips||3.30"},
		"another column order":   {head + two + "\fQty|Amount|Item;4|7.10|Pins;6|3.30|Clips", named + two + ";" + more},
		"another header":         {head + two + ";;Tool|Age|Value;" + more, named + two + ";[Tool|Age|Value];" + more},
		"after the total":        {head + two + ";Total||32.75\f" + more, named + two + ";=Total 32.75;[||];" + more},
		"side by side":           {"Item|Qty|Item|Qty;Bolts|2|Pins|4;Nuts|9", "[Item|Qty];Bolts|2;Nuts|9;Pins|4"},
		"months":                 {"Lake|May 2025|June 2025;Upper|2.5|2.7", "[Lake|May 2025|June 2025];Upper|2.5|2.7"},
		"stacked headings": {
			"|2025||2026;Depot|In|Out|In|Out;York|1|2|3|4;Hull|5|6|7|8",
			"[Depot|2025 In|2025 Out|2026 In|2026 Out];York|1|2|3|4;Hull|5|6|7|8",
		},
		"wrapped cells": {
			head + "Bolts of|2|14.25;Sheffield steel;Nuts|9|18.50;in boxes",
			named + "Bolts of Sheffield steel|2|14.25;Nuts in boxes|9|18.50",
		},
		"groups across pages": {
			head + "North;" + two + "\f" + head + "North (continued);Pins|4|7.10;South;Clips|6|3.30",
			named + "North>Bolts|2|14.25;North>Nuts|9|18.50;North>Pins|4|7.10;South>Clips|6|3.30",
		},
		"groups between pieces": {
			"North;" + head + two + ";;;;South;" + head + more,
			named + "North>Bolts|2|14.25;North>Nuts|9|18.50;South>Pins|4|7.10;South>Clips|6|3.30",
		},
		"nested groups": {
			head + "North;York;" + two + ";Hull;Pins|4|7.10;South;Bath;Clips|6|3.30",
			named + "North>York>Bolts|2|14.25;North>York>Nuts|9|18.50;North>Hull>Pins|4|7.10;South>Bath>Clips|6|3.30",
		},
		"carried forward": {
			head + two + ";Übertrag||32.75\f" + head + "Übertrag||32.75;" + more + ";Gesamtbetrag||43.15",
			named + two + ";=Übertrag 32.75;=Übertrag 32.75;" + more + ";=Gesamtbetrag 43.15",
		},
		"total without a label": {head + two + ";|11|32.75", named + two + ";=11 32.75"},
		"taxes": {
			head + two + ";Subtotal||32.75;VAT||6.55;Amount due||39.30",
			named + two + ";=Subtotal 32.75;=VAT 6.55;=Amount due 39.30",
		},
		"products are not totals": {
			head + two + ";Transport||9.00;Total Care||5.00", named + two + ";Transport||9.00;Total Care||5.00",
		},
		"a sum with another name": {
			"Item|Amount;Sales|841.50;Bar|226.25;Hall|-148.40;Surplus|919.35;Interest|3.15",
			"[Item|Amount];Sales|841.50;Bar|226.25;Hall|-148.40;=Surplus 919.35;Interest|3.15",
		},
		"a larger quantity": {
			head + "Red|1|123.45;Blue|1|123.45;Pink|1|123.45;Grey|3|370.35",
			named + "Red|1|123.45;Blue|1|123.45;Pink|1|123.45;Grey|3|370.35",
		},
		"a sum without the other figures": {
			"Item|Qty|Price|Amount;Oak|2|63.00|126.00;Ash|3|30.00|90.00;Both|||216.00;Glue|1|4.10|4.10",
			"[Item|Qty|Price|Amount];Oak|2|63.00|126.00;Ash|3|30.00|90.00;=Both 216.00;Glue|1|4.10|4.10",
		},
		"a header directly below": {head + two + ";Tool|Age|Value;" + more, named + two + ";[Tool|Age|Value];" + more},
		"a remark": {
			head + two + ";These items are delivered by our own van to you;" + more,
			named + two + ";" + more,
		},
		"a first column that is filled once": {
			"Team|Name|Role;Red|Ann|Chair;|Bert|Clerk;Blue|Cleo|Guest",
			"[Team|Name|Role];Red|Ann|Chair;|Bert|Clerk;Blue|Cleo|Guest",
		},
		"colons in names": {
			head + "Tax: old|1|2.00;Tax: new|5|7.00;Fee: old|2|1.00", named + "Tax: old|1|2.00;Tax: new|5|7.00;Fee: old|2|1.00",
		},
		"a form above and below": {
			"Number|41;Date|1.2.2026;;" + head + two + ";;Checked: yes|no", "[|];Number|41;Date|1.2.2026;" + named + two,
		},
		"labels in a column of figures": {
			head + two + ";" + more + ";|Net|43.15;|VAT|8.63;|Total|51.78",
			named + two + ";" + more + ";=Net 43.15;=VAT 8.63;=Total 51.78",
		},
		"rows far apart": {
			"Tax|May|June|July|Year;;;Land|1|2|3|6;;;Wine|4|5|6|15", "[Tax|May|June|July|Year];Land|1|2|3|6;Wine|4|5|6|15",
		},
		"a sum by chance": {"Item|Qty;Bolts|10;Nuts|20;Pins|30", "[Item|Qty];Bolts|10;Nuts|20;Pins|30"},
	} {
		if got := describeTables(printPages(c.pages)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestRuledLabelIsInAllItsRows(t *testing.T) {
	t.Parallel()
	r := fixturetest.Pages("Area    Town    Qty\n        York    1\nNorth   Hull    2\nSouth   Bath    3")
	page := &r.Pages[0]
	for i, left := range []int{30, 30, 110, 30, 30} {
		page.Rulings = append(page.Rulings, doc.Box{left, 35 + 30*i, 270, 36 + 30*i})
	}
	for x := 30; x <= 270; x += 80 {
		page.Rulings = append(page.Rulings, doc.Box{x, 35, x + 1, 155})
	}
	if got := describeTables(r); got != "[Area|Town|Qty];North|York|1;North|Hull|2;South|Bath|3" {
		t.Errorf("got %s", got)
	}
}

func TestSpacingAssignsACellThatBeginsAboveItsRow(t *testing.T) {
	t.Parallel()
	r := printPages("Part|Name|Qty;A-1|Nut|2;A-2|Pin|7;|Washer;A-3|Large|4")
	for i, w := range r.Pages[0].Words {
		if w.Text == "Washer" {
			r.Pages[0].Words[i].Box = doc.Box{w.Box[0], w.Box[1] + 7, w.Box[2], w.Box[3] + 7}
		}
	}
	if got := describeTables(r); got != "[Part|Name|Qty];A-1|Nut|2;A-2|Pin|7;A-3|Washer Large|4" {
		t.Errorf("got %s", got)
	}
}

func TestJoinerRestoresAnEmptyColumn(t *testing.T) {
	t.Parallel()
	ruled := func(text string) []structure.Block {
		page := fixturetest.Pages(text).Pages[0]
		for i := range 5 {
			page.Rulings = append(page.Rulings, doc.Box{30, 35 + 30*i, 350, 36 + 30*i}, doc.Box{30 + 80*i, 35, 31 + 80*i, 155})
		}
		return structure.Arrange(page, nil)
	}
	j := structure.Joiner{InfersTables: true}
	first, _ := j.Add(ruled("Part    In      Out     Stock" + strings.Repeat("\nP-1     20      1       500", 3)))
	j.Add(ruled(strings.Repeat("P-2     60              540\n", 4)))
	if got := describe(first); !strings.HasSuffix(got, "P-2|60||540") {
		t.Errorf("got\n%s", got)
	}
}

func TestTablesAreComputedOnce(t *testing.T) {
	t.Parallel()
	pages := structure.Analyse(printPages("Item|Qty;Bolts|2;Nuts|9\fPins|4").Pages, nil)
	find := func(n int) *structure.TableSet {
		return structure.FindTables(layout.Arrange(doc.Reading{Pages: pages[:n]}))
	}
	if whole, first := find(2), find(1); whole != find(2) || len(first.Tables[0].DataRows()) != 2 {
		t.Errorf("got %+v, and %+v for the first page", whole.Tables, first.Tables)
	}
}

func TestEachCellIsFoundByItsWords(t *testing.T) {
	t.Parallel()
	random := testenv.Rand(t, 7, 2)
	texts := []string{"", "", "", "Item", "Qty", "Total", "12.50", "7", "2026", "A-1", "Name:", "rest", "n/a"}
	for range 500 {
		var b strings.Builder
		for range random.IntN(90) {
			b.WriteString(texts[random.IntN(len(texts))] + string("||||||||||||;;;;;;\f"[random.IntN(19)]))
		}
		for _, r := range []doc.Reading{printPages(b.String()),
			statePages(t, sheetOf(strings.ReplaceAll(b.String(), "\f", ";")))} {
			text := layout.Arrange(r)
			set := structure.FindTables(text)
			for _, table := range set.Tables {
				for i, row := range table.Rows {
					for k := range table.Columns {
						for _, p := range row.Cells[k].Pieces(text) {
							at, _ := set.At(p.Row.Page, p.Row.Tokens[p.At.From].Box)
							if at != (structure.Position{Table: table, Row: i, Column: k}) || !slices.Contains(row.Printed(text), p.Row) {
								t.Fatalf("%q: cell %d, %d is found at %v", b.String(), i, k, at)
							}
						}
					}
				}
			}
		}
	}
}

// BenchmarkFindTables reports the time for each row, which should not grow with the table.
func BenchmarkFindTables(b *testing.B) {
	for _, rows := range []int{1000, 10_000} {
		page := "Item|Qty|Amount;North;" + strings.Repeat("Bolts|2|14.25;", 50) + "Subtotal||712.50;"
		for name, r := range map[string]doc.Reading{
			"printed": printPages(strings.Repeat(page+"\f", rows/50)),
			"stated":  statePages(b, sheetOf(strings.Repeat(page, rows/50))),
		} {
			text := layout.Arrange(r)
			b.Run(fmt.Sprint(name, rows), func(b *testing.B) {
				for b.Loop() {
					structure.FindTables(text)
				}
				b.ReportMetric(float64(b.Elapsed())/float64(b.N*rows), "ns/row")
			})
		}
	}
}
