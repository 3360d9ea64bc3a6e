package extract

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/internal/extract/find/fields"
	"github.com/recto-edge/recto/internal/extract/find/lesson"
	"github.com/recto-edge/recto/internal/extract/papertest"
	"github.com/recto-edge/recto/node/doc"
)

func TestReviewTeachesATableThatTheRulesMiss(t *testing.T) {
	t.Parallel()
	typ := doc.Type{Name: "picking", Title: "Picking list", Fields: []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier},
		{Name: "goods", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "taken", Type: doc.Number}}},
	}}
	o, memory := newOffice(t, typ), &lesson.Memory{}
	o.knowledge[typ.Name] = lesson.Knowledge{Memory: memory}
	for n, goods := range [][]string{{"Pine batten", "Oak board", "Nails"}, {"Wood glue", "Bolts"}, {"Screws", "Brass hinges", "Dowels", "Felt"}} {
		reference, want := fmt.Sprint("P-", 1041+n), doc.Field{Name: "goods", Type: doc.Table, Source: doc.FromPerson}
		text := fmt.Sprintf("Northway Timber Yard\n\nPicking list\n\nReference     %s\n\n%-24s%-12s%s\n", reference, "Article", "Stock", "Pick")
		for i, name := range goods {
			taken := fmt.Sprint(12 + 7*i + n)
			text += fmt.Sprintf("%-24s%-12d%s\n", name, 300+31*i+n, taken)
			want.Rows = append(want.Rows, []doc.Field{{Name: "what", Type: doc.Text, Value: name}, {Name: "taken", Type: doc.Number, Value: taken}})
		}
		words := printedFrom(doc.FromText, text+"\n\nChecked by the warehouse")
		got := papertest.Field(o.read(words).Fields, "goods")
		if fields.HaveSameData([]doc.Field{got}, []doc.Field{want}) != (n > 0) || got.Accepted != (n == 2) {
			t.Fatalf("after %d reviews, the table is %+v", n, got)
		}
		if n > 0 {
			want = got
		}
		memory.Remember(typ, lesson.Lesson{
			ID: reference, Reading: words, Labels: map[string]string{"reference": reference}, Tables: []doc.Field{want},
		})
	}
}

// The rules read the column "Price", and are right by chance on the third list, where both columns are equal.
func TestCorrectedColumnOutlastsEqualColumns(t *testing.T) {
	t.Parallel()
	columns := []doc.FieldSpec{{Name: "article", Type: doc.Text}, {Name: "price", Type: doc.Number}}
	typ := doc.Type{Name: "quotes", Title: "Market quotes", Fields: []doc.FieldSpec{
		{Name: "reference", Type: doc.Identifier}, {Name: "goods", Type: doc.Table, Columns: columns},
	}}
	o, memory := newOffice(t, typ), &lesson.Memory{}
	o.knowledge[typ.Name] = lesson.Knowledge{Memory: memory}
	for n, rise := range []int{3, 2, 0, 4} {
		reference, want := fmt.Sprint("Q-", 1041+n), doc.Field{Name: "goods", Type: doc.Table, Source: doc.FromPerson}
		text := "Northway Timber Yard\n\nMarket quotes\n\nReference     " + reference +
			fmt.Sprintf("\n\n%-24s%-12s%s\n", "Article", "Price", "Today")
		for i, name := range []string{"Pine batten", "Oak board", "Nails", "Bolts"} {
			former := 300 + 31*i + 5*n
			text += fmt.Sprintf("%-24s%-12d%d\n", name, former, former+rise)
			want.Rows = append(want.Rows, []doc.Field{
				{Name: "article", Type: doc.Text, Value: name}, {Name: "price", Type: doc.Number, Value: fmt.Sprint(former + rise)},
			})
		}
		words := printedFrom(doc.FromText, text+"\n\nChecked by the warehouse")
		got := papertest.Field(o.read(words).Fields, "goods")
		if fields.HaveSameData([]doc.Field{got}, []doc.Field{want}) != (n > 0) {
			t.Fatalf("after %d reviews, the table is %+v", n, got)
		}
		if n > 0 {
			want = got
		}
		l := lesson.Lesson{
			ID: reference, Reading: words, Labels: map[string]string{"reference": reference}, Tables: []doc.Field{want},
		}
		memory.Remember(typ, l)
	}
}
