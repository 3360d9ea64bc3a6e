package index

import (
	"os"
	"path/filepath"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// resident gives the kilobytes of a file that count as memory of this process.
func resident(t *testing.T, path string) int {
	t.Helper()
	raw, err := os.ReadFile("/proc/self/smaps")
	if err != nil {
		t.Skip(err)
	}
	_, rest, ok := strings.Cut(string(raw), path+"\n")
	if !ok {
		t.Fatalf("%s is not mapped", path)
	}
	_, rest, _ = strings.Cut(rest, "\nRss:")
	kB, err := strconv.Atoi(strings.Fields(rest)[0])
	if err != nil {
		t.Fatal(err)
	}
	return kB
}

// What was looked at does not count as memory for ever, and can be looked at again.
func TestGiveBack(t *testing.T) {
	t.Parallel()
	path := filepath.Join(t.TempDir(), "cache.db")
	d, err := Open(path, cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	var changes []Change
	for i := range 2000 {
		changes = append(changes, Change{uint64(i + 1), record(i)})
	}
	if err := d.Index().ApplyAll(changes); err != nil {
		t.Fatal(err)
	}
	look := func() doc.List {
		t.Helper()
		list, err := d.Index().List(doc.Query{Text: "zzyzx", Limit: 500})
		if err == nil {
			list, err = d.Index().List(doc.Query{Limit: 500})
		}
		if err != nil {
			t.Fatal(err)
		}
		return list
	}
	before := look()
	used := resident(t, path)
	if used == 0 {
		t.Fatal("nothing is resident after a list")
	}
	if err := d.GiveBack(); err != nil {
		t.Fatal(err)
	}
	// The kernel maps neighbouring pages with each fault, including some past the used part that GiveBack releases.
	if got := resident(t, path); got > used/2 {
		t.Errorf("%d of %d kB are still resident", got, used)
	}
	if after := look(); !reflect.DeepEqual(after, before) || len(after.Documents) != 500 {
		t.Errorf("the list is another one: %d documents, %d before", len(after.Documents), len(before.Documents))
	}
}
