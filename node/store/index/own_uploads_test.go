package index

import (
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func TestUploadsOfAnEarlierUserOfTheNameAreHidden(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	earlier, own, latePart, ownPart := record(1), record(20), record(21), record(22)
	latePart.Channel, latePart.Parent = accessscope.BatchChannel, earlier.ID
	ownPart.Channel, ownPart.Parent = accessscope.BatchChannel, own.ID
	all := []doc.Record{earlier, own, latePart, ownPart}
	for i := range all {
		all[i].Sender = "user:anna"
		if err := x.Apply(uint64(i+1), all[i]); err != nil {
			t.Fatal(err)
		}
	}
	scope := accessscope.Scope{Types: []string{"contract"}}.WithUploads("user:anna", noon.Add(10*time.Second), time.Time{})
	want := []doc.ID{ownPart.ID, own.ID}
	if list, err := x.WithScope(scope).List(doc.Query{}); err != nil || !slices.Equal(ids(list), want) {
		t.Errorf("the list has %v, want %v: %v", ids(list), want, err)
	}
	for _, r := range all {
		if got := scope.AllowsRecord(r, x.Get); got != slices.Contains(want, r.ID) {
			t.Errorf("%s is allowed: %v", r.Name, got)
		}
	}
}
