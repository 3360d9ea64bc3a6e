package index

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestReplace_ReturnsPreviousRecordsAndDecodesEachOnce(t *testing.T) {
	t.Parallel()
	d := openTest(t)
	revision := func(n int, number uint64) doc.Record {
		r := record(n)
		r.Revision = number
		return r
	}
	if err := d.Index().Apply(1, revision(1, 1)); err != nil {
		t.Fatal(err)
	}
	before := d.RecordsDecoded()
	previous, err := d.Index().Replace([]Change{{2, revision(1, 3)}, {3, revision(2, 1)}, {4, revision(1, 2)}, {5, revision(1, 4)}})
	if decoded := d.RecordsDecoded() - before; err != nil || decoded != 1 {
		t.Fatalf("decoded %d records, want 1; error %v", decoded, err)
	}
	for i, want := range []uint64{1, 0, 3, 3} {
		if previous[i].Revision != want {
			t.Errorf("change %d follows revision %d, want %d", i, previous[i].Revision, want)
		}
	}
}
