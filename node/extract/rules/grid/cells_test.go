package grid_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

var ledger = []doc.FieldSpec{
	{Name: "text", Type: doc.Text, Labels: []string{"text"}},
	{Name: "code", Type: doc.Identifier, Labels: []string{"batch"}},
	{Name: "credit", Type: doc.Money, Labels: []string{"credit"}},
}

// The first batch number is closer to the next heading than to its own, and the last row is no part of the table.
const ledgerText = `Text        Batch                   Credit
Rent                       8100
Salary      1200                  1,095.00
Interest    2300                  1,003.00

Thank you`

// fitLedger returns the header of page, fitted to its body, and the rows.
func fitLedger(page doc.Page) (*grid.Header, []*layout.Row) {
	text := layout.Arrange(doc.Reading{Pages: []doc.Page{page}})
	h := grid.NewFinder(text, value.Hints{}, ledger).HeaderAt(text.Rows[0])
	h.Fit(text.Rows[1:], func(row *layout.Row) bool { return grid.CountFigures(row) > 0 })
	return h, text.Rows
}

func TestKnownCellsDecideTheColumn(t *testing.T) {
	t.Parallel()
	plain := fixturetest.Pages(ledgerText).Pages[0]
	ruled, stated := plain, plain
	for _, x := range []int{30, 150, 360, 500} {
		ruled.Rulings = append(ruled.Rulings, doc.Box{x, 35, x + 1, 155})
	}
	for y := 35; y <= 155; y += 30 {
		ruled.Rulings = append(ruled.Rulings, doc.Box{30, y, 501, y + 1})
	}
	cell := func(word int) doc.BlockCell {
		return doc.BlockCell{Text: plain.Words[word].Text, Box: plain.Words[word].Box}
	}
	stated.Blocks = []doc.Block{{Kind: doc.BlockTable, Rows: [][]doc.BlockCell{
		{cell(0), cell(1), cell(2)}, {cell(3), cell(4), {}}, {cell(5), cell(6), cell(7)}, {cell(8), cell(9), cell(10)},
	}}}
	if h, rows := fitLedger(plain); h.Split(rows[1]).ColumnOf(1) != 2 || h.Separates(rows[1], rows[2]) || h.IsOutside(rows[4]) {
		t.Fatal("the position alone should put the number under Credit, and show no bounds")
	}
	for name, page := range map[string]doc.Page{"ruled": ruled, "stated": stated} {
		h, rows := fitLedger(page)
		got := []int{h.Split(rows[1]).ColumnOf(1), h.Split(rows[2]).ColumnOf(1), h.Split(rows[2]).ColumnOf(2)}
		if !slices.Equal(got, []int{1, 1, 2}) {
			t.Errorf("%s: the numbers are in the columns %v", name, got)
		}
		if !h.Separates(rows[1], rows[2]) || h.IsOutside(rows[3]) || !h.IsOutside(rows[4]) {
			t.Errorf("%s: want separate rows, and only the last line outside the table", name)
		}
	}
}
