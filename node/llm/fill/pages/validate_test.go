package pages_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

const offer = `
Timber offer

Goods            Pieces    Price     Amount
Oak board        12        10.50     126.00
Pine batten      40        2.25      90.00
with bark
Both together                        216.00
Wood glue        3         4.10      12.30
Delivery                             25.00
Offer total                          253.30
`

var goods = doc.FieldSpec{Name: "goods", Type: doc.Table, Columns: []doc.FieldSpec{
	{Name: "what", Type: doc.Text}, {Name: "pieces", Type: doc.Number}, {Name: "price", Type: doc.Money}, {Name: "amount", Type: doc.Money},
}}

// TestProve: the page itself says which figures fit each other, which columns add up, and which rows only hold the sums of others.
func TestProve(t *testing.T) {
	t.Parallel()
	oak, pine, glue := []string{"Oak board", "12", "10.50", "126.00"}, []string{"Pine batten", "40", "2.25", "90.00"}, []string{"Wood glue", "3", "4.10", "12.30"}
	both, delivery := []string{"Both together", "", "", "216.00"}, []string{"Delivery", "", "", "25.00"}
	for name, c := range map[string]struct {
		rows            [][]string
		product, totals []int
		adds            bool
		left            int  // the row of which words are left over; -1: none
		more            bool // the table goes on
	}{
		"all rows":        {[][]string{oak, pine, glue, delivery}, []int{0, 1, 2}, nil, true, 1, false},
		"one too few":     {[][]string{oak, pine, delivery}, []int{0, 1}, nil, false, 1, true},
		"one too many":    {[][]string{oak, pine, both, glue, delivery}, []int{0, 1, 3}, []int{2}, false, 1, false},
		"a cell changed":  {[][]string{oak, {"Pine batten", "40", "4.10", "90.00"}, glue}, []int{0, 2}, nil, false, 1, false},
		"the whole words": {[][]string{oak, {"Pine batten with bark", "40", "2.25", "90.00"}}, []int{0, 1}, nil, true, -1, true},
	} {
		f := finder(offer, value.Hints{Decimal: '.'})
		rows := make([]pages.Row, len(c.rows))
		for i := range rows {
			rows[i].Cells = slices.Clone(c.rows[i])
		}
		table := f.Table(goods, rows)
		found, more := table.Cells, len(table.Omissions().Unused) > 0
		p := f.ValidateTable(goods, found)
		if p.Sum[3] != c.adds || more != c.more {
			t.Errorf("%s: the amounts add up: %v, and it goes on: %v", name, p.Sum, more)
		}
		for i := range rows {
			if p.Product[i][3] != slices.Contains(c.product, i) || p.Totals[i] != slices.Contains(c.totals, i) {
				t.Errorf("%s, row %d: product %v, total %v", name, i, p.Product[i], p.Totals[i])
			}
			if found[i][0] != nil && p.Whole[i][0] != (i != c.left) {
				t.Errorf("%s, row %d: the words are whole: %v", name, i, p.Whole[i][0])
			}
		}
	}
}
