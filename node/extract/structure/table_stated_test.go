package structure_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office"
	"github.com/recto-edge/recto/node/extract/read/textfile"
)

// sheetOf returns a table with rows that ";" separates, and cells that "|" separates.
func sheetOf(text string) (table office.Block) {
	for line := range strings.SplitSeq(text, ";") {
		var row office.Row
		for cell := range strings.SplitSeq(line, "|") {
			row = append(row, office.Cell{Blocks: []office.Block{{Text: cell}}})
		}
		table.Rows = append(table.Rows, row)
	}
	return table
}

// statePages returns the reading of a file that states blocks.
func statePages(t testing.TB, blocks ...office.Block) (r doc.Reading) {
	t.Helper()
	pages, err := office.WidePages(blocks)
	if err != nil {
		t.Fatal(err)
	}
	for i, p := range pages {
		page := doc.Page{Number: i + 1, Source: doc.FromText, Blocks: p.Structure(144)}
		for _, w := range p.Words {
			box := doc.Box{int(2 * w.X), int(2 * (w.Y - w.Ascent)), int(2 * (w.X + w.Width)), int(2 * (w.Y + w.Bottom))}
			page.Words = append(page.Words, doc.Word{Text: w.Text, Box: box, Line: int(w.Y), Style: w.Style})
		}
		r.Pages = append(r.Pages, page)
	}
	return r
}

func TestFindTablesInASheet(t *testing.T) {
	t.Parallel()
	wideHead, wideRow := "Name", "Bolts"
	for k := range 300 {
		wideHead, wideRow = wideHead+fmt.Sprintf("|Depot %c%c", 'a'+k/26, 'a'+k%26), wideRow+fmt.Sprint("|", k)
	}
	for name, c := range map[string]struct{ sheet, want string }{
		"letterhead": {"Alder Ltd;Number:|41;Item|Qty|Amount;Bolts|2|4.00", "[|];Number:|41;[Item|Qty|Amount];Bolts|2|4.00"},
		"two tables": {"Item|In|Out;Bolts|2|1;;Tool|Age|Fee;Saw|3|9", "[Item|In|Out];Bolts|2|1;[Tool|Age|Fee];Saw|3|9"},
		"side by side": {
			"Item|Qty||Zone|Fee;Bolts|2||Near|5;Nuts|9;Pins|4", "[Item|Qty];Bolts|2;Nuts|9;Pins|4;[Zone|Fee];Near|5",
		},
		"words among figures": {
			"Item|Qty;Bolts|none;Nuts|9;;Pins|sold out;Clips|3",
			"[Item|Qty];Bolts|none;Nuts|9;Pins|sold out;Clips|3",
		},
		"a first row without figures": {
			"Part|Name|Qty|Fee;|Sample|open|free;A-1|Nut|4|2", "[Part|Name|Qty|Fee];|Sample|open|free;A-1|Nut|4|2",
		},
		"units": {"Name|Mass|Fee;|kg|EUR;Nut|4|2", "[Name|Mass kg|Fee EUR];Nut|4|2"},
		"a similar header": {
			"Name|Hours|Rate;Ann|2|30;Name|Hours|Agency;Dan|8|Elm", "[Name|Hours|Rate];Ann|2|30;[Name|Hours|Agency];Dan|8|Elm",
		},
		"a pivot table": {
			"Area|Item|Qty;East|Nut|7;East Total||7;West|Nut|5;|Pin|4;West Total||9",
			"[Area|Item|Qty];East|Nut|7;=East Total 7;West|Nut|5;|Pin|4;=West Total 9",
		},
		"totals apart from their rows": {
			"Area|Qty;East|7;West|5;East|1;West|4;Total East|8;Total West|9",
			"[Area|Qty];East|7;West|5;East|1;West|4;=Total East 8;=Total West 9",
		},
		"a product named like a total": {"Item|Fee;Care|7;Care Total|7", "[Item|Fee];Care|7;Care Total|7"},
		"an average":                   {"Item|Qty;Nut|11;Pin|12;Saw|19;;Mean|14", "[Item|Qty];Nut|11;Pin|12;Saw|19;=Mean 14"},
		"an average by chance":         {"Item|Qty;Nut|11;Pin|12;Saw|19;Axe|14", "[Item|Qty];Nut|11;Pin|12;Saw|19;Axe|14"},
		"wider than a page":            {wideHead + ";" + wideRow + ";" + wideRow, "[" + wideHead + "];" + wideRow + ";" + wideRow},
		"taller than a page": {
			"Item|Qty;" + strings.Repeat("long\n", 150) + "end|2;Nuts|9",
			"[Item|Qty];" + strings.Repeat("long ", 150) + "end|2;Nuts|9",
		},
	} {
		if got := describeTables(statePages(t, sheetOf(c.sheet))); got != c.want {
			t.Errorf("%s:\n got %.400s\nwant %.400s", name, got, c.want)
		}
	}
}

func TestMergedCellContinuesOnLaterPages(t *testing.T) {
	t.Parallel()
	html := "<table><tr><th>Area<th>Qty<tr><td rowspan=120>North<td>7" + strings.Repeat("<tr><td>7", 119) + "</table>"
	file, err := textfile.Read(html, true)
	if err != nil {
		t.Fatal(err)
	}
	if got := describeTables(statePages(t, file.Blocks...)); got != "[Area|Qty]"+strings.Repeat(";North|7", 120) {
		t.Errorf("got %s", got)
	}
}

func TestIrregularTablesKeepEveryRow(t *testing.T) {
	t.Parallel()
	random := testenv.Rand(t, 7, 3)
	pick := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	for range 200 {
		const head = "Part|Name|Qty|Amount"
		lines, want := []string{head}, []string{"[" + head + "]"}
		hasTotals, pageHead := random.IntN(2) == 0, pick("", head+";")
		for _, group := range []string{"North", "South", "West"} {
			lines = append(lines, group)
			sum := 0
			for range 1 + random.IntN(25) {
				amount := random.IntN(900)
				row := fmt.Sprintf("P-%d|%s|%s|%d.00",
					len(lines), pick("Bolt", "Nut", "Total Care", ""), pick("1", "25", "n/a", ""), amount)
				lines, want, sum = append(lines, row), append(want, group+">"+row), sum+amount
			}
			if label := pick("Subtotal", "Total "+group); hasTotals {
				lines, want = append(lines, fmt.Sprintf("%s|||%d.00", label, sum)),
					append(want, fmt.Sprintf("=%s %d.00", label, sum))
			}
		}
		stated := statePages(t, sheetOf(strings.Join(lines, ";")))
		for i := 20; i < len(lines); i += 20 {
			lines[i] = "\f" + pageHead + lines[i]
		}
		for _, r := range []doc.Reading{stated, printPages(strings.Join(lines, ";"))} {
			if got := describeTables(r); got != strings.Join(want, ";") {
				t.Fatalf("%q, stated: %t\ngot %s", strings.Join(lines, ";"), r.Pages[0].Blocks != nil, got)
			}
		}
	}
}

func TestCellsAreJudgedByTheirTable(t *testing.T) {
	t.Parallel()
	const head = "<table><tr><td><b>Item</b><td><b>Fee</b>"
	for rows, want := range map[string]string{
		";Nut|2;|;Hinge|On request;Pin|4;Saw|9":    ";Nut|2;Hinge|On request;Pin|4;Saw|9",
		";Nut|340<sup>14</sup>;Pin|275":            ";Nut|340¹⁴;Pin|275",
		";Nut|340<sup>14</sup>;Pin|2<sup>50</sup>": ";Nut|340.14;Pin|2.50",
		";Nut|340<sup>14</sup>;Pin|2.75;Saw|9":     ";Nut|340.14;Pin|2.75;Saw|9",
	} {
		file, err := textfile.Read(head+strings.NewReplacer(";", "<tr><td>", "|", "<td>").Replace(rows)+"</table>", true)
		if err != nil {
			t.Fatal(err)
		}
		if got := describeTables(statePages(t, file.Blocks...)); got != "[Item|Fee]"+want {
			t.Errorf("%s: got %s", rows, got)
		}
	}
}
