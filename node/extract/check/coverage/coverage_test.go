package coverage_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/coverage"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

const stock = `
Article          Shelf      Stock      Price
Bracket          north      112        4.50
Hinge            south      140        7.25
brass
Valve            east       195        9.10
Gasket           west       163        1.75
Total                       610`

var spec = doc.FieldSpec{Name: "stock", Type: doc.Table, Columns: []doc.FieldSpec{
	{Name: "article", Type: doc.Text}, {Name: "stock", Type: doc.Number}, {Name: "price", Type: doc.Money},
}}

// placeTable returns a table with the places that its words have on page. ";" separates rows, and "," cells.
func placeTable(page doc.Page, text string) (table doc.Field) {
	for row := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ';' }) {
		var cells []doc.Field
		for k, raw := range strings.Split(row, ",") {
			var box doc.Box
			for _, w := range page.Words {
				if slices.Contains(strings.Fields(raw), w.Text) {
					box = box.Union(w.Box)
				}
			}
			if column := spec.Columns[k]; raw != "" {
				cells = append(cells, doc.Field{Name: column.Name, Type: column.Type, Raw: raw, Page: 1, Box: &box})
			}
		}
		table.Rows = append(table.Rows, cells)
	}
	return table
}

func TestCheckReportsPlantedErrors(t *testing.T) {
	const right = "Bracket,112,4.50;Hinge brass,140,7.25;Valve,195,9.10;Gasket,163,1.75"
	pages := fixturetest.Pages(stock).Pages
	for name, c := range map[string]struct {
		edits []string // pairs of old and new text
		want  string
	}{
		"nothing":        {nil, ""},
		"the first row":  {[]string{"Bracket,112,4.50", ""}, "rows_omitted Bracket north 112 4.50"},
		"an inner row":   {[]string{"Valve,195,9.10", ""}, "rows_omitted Valve east 195 9.10"},
		"the last row":   {[]string{"Gasket,163,1.75", ""}, "rows_omitted Gasket west 163 1.75"},
		"all rows":       {[]string{right, ""}, "text_omitted Bracket north 112 4.50"},
		"a cell":         {[]string{"195", ""}, "text_omitted 195"},
		"a wrapped line": {[]string{" brass", ""}, "text_omitted brass"},
		"a divided row":  {[]string{" brass", "", "7.25", "7.25;brass"}, "rows_without_figures brass"},
		"a lone figure":  {[]string{",9.10", ";,,9.10", "Valve", "Valve east"}, "text_omitted 9.10"},
		"an annotation":  {[]string{",9.10", ";,,9.10"}, "text_omitted 9.10"},
		"a column":       {[]string{"112", "", "140", "", "195", "", "163", ""}, "columns_unread 112"},
		"another column": {[]string{"195", "9.10", "9.10", "195"}, "text_omitted 9.10"},
		"another row":    {[]string{"Valve", "Gasket", "Gasket", "Valve"}, "text_omitted Valve"},
	} {
		table := placeTable(pages[0], strings.NewReplacer(c.edits...).Replace(right))
		report := coverage.NewDocument(pages).Check(spec, table, nil)
		var got []string
		for _, w := range report.Warnings(spec.Name) {
			got = append(got, string(w.Code)+" "+w.Params["quote"])
		}
		if strings.Join(got, "; ") != c.want || report.IsComplete() != (c.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestOtherListsAndUnplacedTextAccountForWords(t *testing.T) {
	pages := fixturetest.Pages(stock).Pages
	table := placeTable(pages[0], "Bracket,112,4.50;Hinge,140,7.25")
	table.Rows[0][1].Box, table.Rows[1][0].Raw = nil, "Hinge brass"
	others := []doc.Field{placeTable(pages[0], "Valve,195,9.10;Gasket,163,1.75")}
	for _, own := range []doc.Field{table, {}} {
		if report := coverage.NewDocument(pages).Check(spec, own, others); !report.IsComplete() {
			t.Errorf("%d rows: got %+v", len(own.Rows), report)
		}
	}
}

func TestFirstRowWithoutFiguresIsReported(t *testing.T) {
	for first, isReported := range map[string]bool{"Anchor": true, "Fittings:": false, "FITTINGS": false} {
		pages := fixturetest.Pages(strings.Replace(stock, "Bracket", first+"\nBracket", 1)).Pages
		table := placeTable(pages[0], "Bracket,112,4.50;Hinge brass,140,7.25;Valve,195,9.10;Gasket,163,1.75")
		if report := coverage.NewDocument(pages).Check(spec, table, nil); report.IsComplete() == isReported {
			t.Errorf("%s: got %+v", first, report)
		}
	}
}

func TestRowWithoutFiguresIsARecordInAGrid(t *testing.T) {
	pages := fixturetest.Pages(stock).Pages
	page := &pages[0]
	table := placeTable(*page, "Bracket,112,4.50;Hinge,140,7.25;brass;Valve,195,9.10;Gasket,163,1.75")
	var frame doc.Box
	for _, w := range page.Words {
		frame = frame.Union(w.Box)
	}
	left, top, right, bottom := frame[0]-2, frame[1]-2, frame[2]+2, frame[3]+2
	page.Rulings = []doc.Box{{left, bottom, right, bottom + 1}, {right, top, right + 1, bottom}}
	for _, w := range page.Words {
		if w.Box[0] == frame[0] {
			page.Rulings = append(page.Rulings, doc.Box{left, w.Box[1] - 2, right, w.Box[1] - 1})
		}
		if w.Box[1] == frame[1] {
			page.Rulings = append(page.Rulings, doc.Box{w.Box[0] - 2, top, w.Box[0] - 1, bottom})
		}
	}
	if report := coverage.NewDocument(pages).Check(spec, table, nil); !report.IsComplete() {
		t.Errorf("got %+v", report)
	}
}

func TestTotalThatCannotBeASumIsReported(t *testing.T) {
	const page = `
Article          Stock      Price
Bracket          112        4.50
Hinge            140        7.25
Total            FIGURES
Valve            195        9.10`
	for figures, want := range map[string]int{"107        3.20": 1, "252        11.75": 0} {
		pages := fixturetest.Pages(strings.Replace(page, "FIGURES", figures, 1)).Pages
		table := placeTable(pages[0], "Bracket,112,4.50;Hinge,140,7.25;Valve,195,9.10")
		if got := coverage.NewDocument(pages).Check(spec, table, nil).Rows; len(got) != want {
			t.Errorf("%s: got %+v", figures, got)
		}
	}
}

func TestLastRowsNamedTotalAreReported(t *testing.T) {
	for _, c := range []struct {
		name, rest string
		want       int
	}{
		{"Total salt", "Total|7|30;Total germs|0|0", 2},
		{"Total salt", "Total|1.042|570;Total germs|0|0", 1},
		{"Salt", "Total|7|30;Total germs|0|0", 1},
		{"Salt", "Total|1.042|570;Total before|1|9", 0},
		{"Salt", "Total|70|90", 0}, // of rates
	} {
		var page strings.Builder
		for row := range strings.SplitSeq("Article|Stock|Price;Nitrate|900|50;"+c.name+"|140|500;Iron|2|20;"+c.rest, ";") {
			cells := strings.Split(row, "|")
			fmt.Fprintf(&page, "%-20s%-12s%s\n", cells[0], cells[1], cells[2])
		}
		pages := fixturetest.Pages(page.String()).Pages
		table := placeTable(pages[0], "Nitrate,900,50;"+strings.TrimPrefix(c.name, "Total ")+",140,500;Iron,2,20")
		if got := coverage.NewDocument(pages).Check(spec, table, nil).Rows; len(got) != c.want {
			t.Errorf("%+v: got %+v", c, got)
		}
	}
}

func TestCheckReportsAWordThatContinuesACellIntoAnotherColumn(t *testing.T) {
	pages := fixturetest.Pages(`
Article          Shelf      Stock      Price
Bracket          north      112        4.50
Hinge for a tall door       140        7.25
Valve            east       195        9.10
Gasket           west       163        1.75`).Pages
	for text, want := range map[string]int{"Hinge for a tall door": 0, "Hinge for a tall": 1} {
		table := placeTable(pages[0], "Bracket,112,4.50;"+text+",140,7.25;Valve,195,9.10;Gasket,163,1.75")
		if got := coverage.NewDocument(pages).Check(spec, table, nil).Words; len(got) != want {
			t.Errorf("%q leaves the words %v, want %d", text, got, want)
		}
	}
}
