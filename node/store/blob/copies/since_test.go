package copies_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

func TestListSince_FindsTheNewObjectsOfAllNodes(t *testing.T) {
	t.Parallel()
	f, since := newFleet(t, 1, quiet), time.Now().Add(-time.Hour)
	founder := f.of("n0")
	for _, key := range []string{"notes/new", "notes/old"} {
		if err := founder.Put(t.Context(), key, strings.NewReader("x"), 1); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Chtimes(founder.path("notes/old"), time.Time{}, since.Add(-time.Hour)); err != nil {
		t.Fatal(err)
	}
	f.add("n1")
	f.tell()
	check := func(when string) {
		var keys []string
		err := blob.ListSince(t.Context(), f.of("n1"), since, func(i blob.Info) error { keys = append(keys, i.Key); return nil })
		if err != nil || !slices.Equal(keys, []string{"notes/new"}) {
			t.Errorf("%s: %v, %v", when, keys, err)
		}
	}
	check("on the founder's first day")
	// With an earlier day, the index of recent keys is complete. Only a full listing would find the second file.
	for _, path := range []string{filepath.Join(founder.root, ".lately", "2020-01-01"), founder.path("notes/unindexed")} {
		if err := os.WriteFile(path, nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	check("with the index of recent keys")
}
