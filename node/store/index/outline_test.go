package index

import (
	"reflect"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFindOutline(t *testing.T) {
	t.Parallel()
	d := openTest(t)
	field := doc.Field{Name: "number", Type: doc.Text, Value: "R-1"}
	single, batch, queued := done(t, record(1), noon, field), done(t, record(2), noon, field), record(3)
	single.Name, single.Sender, single.Cut = string(fieldsMark), "key:scanner", &doc.Cut{}
	single.Result.Pages, batch.Children = 7, []doc.ID{queued.ID}
	for i, r := range []doc.Record{single, batch, queued} {
		if err := d.Index().Apply(uint64(i+1), r); err != nil {
			t.Fatal(err)
		}
		want, _ := d.Index().Get(r.ID)
		if r.ID == single.ID {
			whole := want.Result
			want.Result = &doc.Result{Type: whole.Type, TypeRevision: whole.TypeRevision, TypeConfidence: whole.TypeConfidence, Pages: 7}
		}
		if got, found, err := d.Index().FindOutline(r.ID); err != nil || !found || !reflect.DeepEqual(got, want) {
			t.Errorf("document %d: got %+v with %+v, %v; want %+v with %+v", i+1, got, got.Result, err, want, want.Result)
		}
	}
	if _, found, err := d.Index().FindOutline(docID(4)); found || err != nil {
		t.Errorf("an unknown document: found %t, %v", found, err)
	}
}
