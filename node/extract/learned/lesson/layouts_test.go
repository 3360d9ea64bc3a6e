package lesson

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// hive is a card of a beekeeper, whose cells are parted by "|".
func hive(lines ...string) doc.Reading {
	p := doc.Page{Number: 1, Width: 1200, Height: 1600, Source: doc.FromText}
	for n, l := range lines {
		for c, cell := range strings.Split(l, "|") {
			x := 40 + 400*c
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Line: n, Confidence: 1, Box: doc.Box{x, 40 * (n + 1), x + 10*len(w), 40*(n+1) + 20}})
				x += 10*len(w) + 7
			}
		}
	}
	return doc.Reading{Pages: []doc.Page{p}}
}

var hiveType = doc.Type{Name: "hive", Fields: []doc.FieldSpec{
	{Name: "queen", Type: doc.Text, Labels: []string{"mother of all"}},
	{Name: "harvest", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "day", Type: doc.Text}, {Name: "weight", Type: doc.Number}}},
}}

// card is the n-th card, with its rows as somebody confirmed them.
func card(n int) Lesson {
	queen := []string{"Blue one", "Green one", "Red one"}[n%3]
	reading := hive("Sunny Vale Apiary", "Hive card", "Keeper|Ada Quinn", "Queen|"+queen, "Site|Lower meadow", "Taken on|Honey", fmt.Sprintf("Monday|%d", 12+n), fmt.Sprintf("Friday|%d", 15+n))
	table := doc.Field{Name: "harvest", Type: doc.Table}
	for k, day := range []string{"Monday", "Friday"} {
		y := 40 * (7 + k)
		table.Rows = append(table.Rows, []doc.Field{
			{Name: "day", Type: doc.Text, Value: day, Page: 1, Box: &doc.Box{40, y, 100, y + 20}},
			{Name: "weight", Type: doc.Number, Value: fmt.Sprint(12 + n + 3*k), Page: 1, Box: &doc.Box{440, y, 460, y + 20}},
		})
	}
	return Lesson{ID: fmt.Sprint(n), Vendor: "vale", Reading: reading, Labels: map[string]string{"queen": queen}, Tables: []doc.Field{table}}
}

// TestForm: what was confirmed twice of a form is known on the third sheet, its table among it; another paper is none of them.
func TestForm(t *testing.T) {
	t.Parallel()
	m := &Memory{}
	fields := func() []doc.Field { return []doc.Field{{Name: "queen"}, {Name: "harvest", Type: doc.Table}} }
	for n := range 3 {
		fs := fields()
		MarkReliable(m.Match(layout.Arrange(card(n).Reading)), fs)
		for _, f := range fs {
			if known := len(f.Checks) > 0; known != (n == 2) {
				t.Errorf("sheet %d: %s is known: %v", n+1, f.Name, known)
			}
		}
		m = m.Clone()
		m.Remember(hiveType, card(n))
	}
	if n := len(m.Match(layout.Arrange(card(4).Reading)).Similar); n != 3 {
		t.Errorf("the layout has %d documents, want 3", n)
	}
	other := hive("Sunny Vale Apiary", "Order form", "Customer|Ben Holt", "Jars|Lids", "Large|Small", "Sent to|Harbour Town")
	if match := m.Match(layout.Arrange(other)); len(match.Similar) > 0 {
		t.Errorf("an order is taken for a card: %v", match.Similarity)
	}
	wrong := card(0)
	wrong.Labels = map[string]string{"queen": "none of what stands there"}
	m.Remember(hiveType, wrong)
	fs := fields()
	MarkReliable(m.Match(layout.Arrange(card(1).Reading)), fs)
	if len(fs[0].Checks) > 0 || len(fs[1].Checks) == 0 {
		t.Errorf("after a correction: %+v", fs)
	}
}
