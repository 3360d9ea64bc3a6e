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
