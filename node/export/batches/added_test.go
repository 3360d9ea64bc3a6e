package batches

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
)

func TestAddedValuesAreNotAChangeSinceTheExport(t *testing.T) {
	table := func(cells ...doc.Field) doc.Field { return doc.Field{Name: "items", Rows: [][]doc.Field{cells}} }
	exported := member{Fingerprint: fingerprint(&doc.Result{Fields: []doc.Field{table(doc.Field{Name: "pieces", Value: "2"})}})}
	for pieces, want := range map[string]accounting.ChangeKind{"2": "", "3": accounting.Changed} {
		items := table(doc.Field{Name: "pieces", Value: pieces}, doc.Field{Name: "bin", Value: "A"})
		result := doc.Result{
			Fields: []doc.Field{items, {Name: "depot", Value: "North"}},
			Added:  []doc.AddedField{{Field: "depot"}, {Field: "items", Column: "bin"}},
		}
		if got := exported.changeIn(doc.Record{State: doc.StateDone, Result: &result}); got != want {
			t.Errorf("with %s pieces, the change is %q; want %q", pieces, got, want)
		}
	}
}
