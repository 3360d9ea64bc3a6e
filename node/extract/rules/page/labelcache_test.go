package page

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestIndexFieldsFollowsChangedLabels(t *testing.T) {
	specs := []doc.FieldSpec{{Name: "order", Labels: []string{"Order No"}}}
	first := IndexFields(specs)
	if IndexFields([]doc.FieldSpec{{Labels: []string{"Order No"}}}) != first {
		t.Error("equal labels were indexed again")
	}
	for i := range 2 * maxCachedIndexes {
		specs[0].Labels[0] = fmt.Sprint("Job ", i)
		if x := IndexFields(specs); len(x.Exact) != 1 || x.Exact[fmt.Sprint("job", i)] == nil {
			t.Fatalf("the index for %q holds %v", specs[0].Labels, x.Exact)
		}
	}
	labelIndexes.Lock()
	defer labelIndexes.Unlock()
	if n := len(labelIndexes.recent); n > maxCachedIndexes {
		t.Errorf("%d indexes are cached", n)
	}
}
