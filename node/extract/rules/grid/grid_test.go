package grid_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

var specs = []doc.FieldSpec{
	{Name: "code", Type: doc.Identifier, Labels: []string{"code"}},
	{Name: "item", Type: doc.Text, Labels: []string{"item"}},
	{Name: "count", Type: doc.Number, Labels: []string{"delivered", "qty", "!qty ordered"}},
	{Name: "price", Type: doc.Money, Labels: []string{"unit price"}},
	{Name: "total", Type: doc.Money, Labels: []string{"amount"}},
}

// read returns the names of the columns in the header that begins text, and then the cells of each row.
func read(text string) []string {
	arranged := layout.Arrange(fixturetest.Pages(text))
	h := grid.NewFinder(arranged, value.Hints{}, specs).HeaderAt(arranged.Rows[0])
	var names []string
	for _, k := range h.Assign() {
		if names = append(names, "?"); k >= 0 {
			names[len(names)-1] = specs[k].Name
		}
	}
	out, body := []string{strings.Join(names, "|")}, arranged.Rows[h.Last+1:]
	h.Fit(body, func(row *layout.Row) bool { return grid.CountFigures(row) > 0 })
	for _, row := range body {
		cells := make([]string, len(h.Columns))
		for k, pieces := range h.Split(row).Cells {
			for _, p := range pieces {
				cells[k] = strings.TrimSpace(cells[k] + " " + p.Text)
			}
		}
		out = append(out, strings.Join(cells, "|"))
	}
	return out
}

func TestColumns(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		text string
		want []string
	}{
		"an empty cell beside a name with a number": {`
Item           Qty    Unit price    Amount
Lamp 2000                   5.00      5.00
Desk             2         80.00    160.00`, []string{"item|count|price|total", "Lamp 2000||5.00|5.00", "Desk|2|80.00|160.00"}},
		"several spaces": {`
Item    Qty    Unit price    Amount
Consulting services    5    165.00    825.00
Pen    10    1.00    10.00`, []string{"item|count|price|total", "Consulting services|5|165.00|825.00", "Pen|10|1.00|10.00"}},
		"single spaces": {`
Code Item Qty Unit price Amount
A-1 Lamp 2000 7 $ 295.00 $ 2,065.00
B-22 Printer paper 1 3.00 3.00`, []string{"code|item|count|price|total", "A-1|Lamp 2000|7|$ 295.00|$ 2,065.00", "B-22|Printer paper|1|3.00|3.00"}},
		"headings of two lines, one with a negative label": {`
Item      Qty        Qty       Unit
          ordered              price
Desk      4          2         80.00`, []string{"item|?|count|price", "Desk|4|2|80.00"}},
		"a heading that is centred over a wide column": {`
Qty   Initials                   Item          Amount
2                Oak desk                      160.00`, []string{"count|?|item|total", "2||Oak desk|160.00"}},
		"the better label wins": {`
Item      Qty    Delivered
Desk      4      2`, []string{"item|?|count", "Desk|4|2"}},
		"a description above its figures": {`
Item           Qty    Amount
Oak desk
with drawers     2    160.00`, []string{"item|count|total", "Oak desk||", "with drawers|2|160.00"}},
	} {
		if got := read(c.text); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
