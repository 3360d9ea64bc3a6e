package audit

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/hashchain"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// objects are those of a store whose files somebody can change, names included.
type objects map[string][]byte

// objectsMu guards every objects map against the log's background compaction.
var objectsMu sync.Mutex

type object struct{ *bytes.Reader }

func (object) Close() error { return nil }

func (o objects) Ingest(context.Context, io.Reader, int64) ([32]byte, int64, bool, error) {
	panic("no original is kept here")
}
func (o objects) Put(_ context.Context, key string, r io.Reader, _ int64) (err error) {
	objectsMu.Lock()
	defer objectsMu.Unlock()
	o[key], err = io.ReadAll(r)
	return err
}
func (o objects) Open(_ context.Context, key string) (blob.File, error) {
	objectsMu.Lock()
	defer objectsMu.Unlock()
	if b, ok := o[key]; ok {
		return object{bytes.NewReader(b)}, nil
	}
	return nil, doc.Errorf(doc.NotFound, "no object %s", key)
}
func (o objects) Stat(_ context.Context, key string) (blob.Info, error) {
	objectsMu.Lock()
	defer objectsMu.Unlock()
	return blob.Info{Key: key, Size: int64(len(o[key]))}, nil
}
func (o objects) Delete(_ context.Context, key string) error {
	objectsMu.Lock()
	defer objectsMu.Unlock()
	delete(o, key)
	return nil
}
func (o objects) List(_ context.Context, prefix, after string, fn func(blob.Info) error) error {
	objectsMu.Lock()
	o = maps.Clone(o)
	objectsMu.Unlock()
	for _, key := range slices.Sorted(maps.Keys(o)) {
		if !strings.HasPrefix(key, prefix) || key <= after {
			continue
		}
		if err := fn(blob.Info{Key: key, Size: int64(len(o[key]))}); err != nil {
			if err == blob.Stop { //nolint:errorlint // as the contract says
				return nil
			}
			return err
		}
	}
	return nil
}

// TestEveryChangeIsFound changes, removes, doubles, swaps and slips in lines of a journal, ten thousand times, and cuts its end.
func TestEveryChangeIsFound(t *testing.T) {
	t.Parallel()
	store, agreed := objects{}, settingtest.New()
	j := openIn(t, store, agreed, "n1")
	day := time.Now().UTC().Truncate(24*time.Hour).AddDate(0, 0, -3)
	for i := range 30 {
		at := day.Add(time.Duration(2*i) * time.Hour)
		if i%10 == 9 { // what was begun the day before and ends now
			at = at.Add(-20 * time.Hour)
		}
		if err := j.Write(t.Context(), doc.AuditEvent{At: at, By: "user:anna", Name: "anna", Action: "document.review", Document: doc.ID(fmt.Sprint("d", i)), Status: 200}); err != nil {
			t.Fatal(err)
		}
	}
	look := func() doc.AuditLogCheck {
		t.Helper()
		found, err := j.Check(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	whole := func() {
		t.Helper()
		if found := look(); found.Deeds != 30 || len(found.Problems) > 0 {
			t.Fatalf("%+v", found)
		}
	}
	whole()
	j.compactPastDays(t.Context())
	whole()
	if len(store) > 4 {
		t.Errorf("past days stand in %d objects", len(store))
	}
	original := maps.Clone(store)
	random := testenv.Rand(t, 1, 2)
	changes := 10_000
	if testing.Short() {
		changes = 300
	}
	for n := range changes {
		clear(store)
		maps.Copy(store, original)
		what := change(store, random)
		if same(store, original) {
			continue
		}
		if found := look(); len(found.Problems) == 0 {
			t.Fatalf("change %d was not found: %s", n, what)
		}
	}
}

func same(a, b objects) bool { return maps.EqualFunc(a, b, bytes.Equal) }

// change does one thing to the files that somebody who wants to hide something might do.
func change(store objects, random *rand.Rand) string {
	keys := slices.Sorted(maps.Keys(store))
	key := keys[random.IntN(len(keys))]
	lines := slices.Collect(bytes.Lines(bytes.Clone(store[key])))
	i := random.IntN(len(lines))
	what := random.IntN(7)
	switch what {
	case 0: // another character
		lines[i] = bytes.Clone(lines[i])
		lines[i][random.IntN(len(lines[i])-1)] ^= byte(1 << random.IntN(7))
	case 1:
		lines = slices.Delete(lines, i, i+1)
	case 2:
		k := random.IntN(len(lines))
		lines[i], lines[k] = lines[k], lines[i]
		if i != k { // the order in a file says nothing: a changed number would
			lines[i] = bytes.Replace(lines[i], []byte(`"number":`), []byte(`"number":1`), 1)
		}
	case 3: // all from here on
		lines = lines[:i]
	case 4:
		lines = slices.Insert(lines, i, bytes.Replace(lines[i], []byte("anna"), []byte("carl"), 1))
	case 5: // a bare line, as earlier versions wrote them
		lines = append(lines, []byte(`{"at":"2026-11-30T10:00:00Z","by":"user:anna","name":"anna","action":"document.erase","status":200}`+"\n"))
	case 6:
		lines = nil
	}
	if body := bytes.Join(lines, nil); len(body) > 0 {
		store[key] = body
	} else {
		delete(store, key)
	}
	return fmt.Sprintf("%d at line %d of %s", what, i, key)
}

// TestNothingIsChangedWhileNobodyCanWrite: a journal that failed says so until it can write again, and has all then.
func TestNothingIsChangedWhileNobodyCanWrite(t *testing.T) {
	t.Parallel()
	store := &broken{objects: objects{}}
	j := openIn(t, store, settingtest.New(), "n1")
	write := func(id string) error {
		return j.Write(t.Context(), doc.AuditEvent{At: time.Now().UTC(), By: "user:anna", Name: "anna", Action: "type.put", About: id})
	}
	if err := write("a"); err != nil || j.Ready(t.Context()) != nil {
		t.Fatal(err)
	}
	store.fails(true)
	if err := write("b"); err == nil || doc.CodeOf(j.Ready(t.Context())) != doc.Unavailable {
		t.Errorf("%v, and ready: %v", err, j.Ready(t.Context()))
	}
	store.fails(false)
	if err := j.Ready(t.Context()); err != nil {
		t.Error(err)
	}
	deeds, _, err := j.Read(t.Context(), doc.AuditQuery{Limit: 9})
	if err != nil || len(deeds) != 2 {
		t.Errorf("%v, %v: what could not be written at first is missing", deeds, err)
	}
	if found, err := j.Check(t.Context()); err != nil || len(found.Problems) > 0 {
		t.Errorf("%+v, %v", found, err)
	}
}

type broken struct {
	objects
	mu  sync.Mutex
	bad bool
}

func (b *broken) fails(yes bool) { b.mu.Lock(); defer b.mu.Unlock(); b.bad = yes }

func (b *broken) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.bad {
		return doc.Errorf(doc.Full, "the disk is full")
	}
	return b.objects.Put(ctx, key, r, size)
}

// TestALostDiskGoesOn: the numbers go on behind what the store has, when the member's own note is gone.
func TestALostDiskGoesOn(t *testing.T) {
	t.Parallel()
	store, agreed := objects{}, settingtest.New()
	for i := range 3 {
		j := openIn(t, store, agreed, "n1") // each with a folder of its own
		if err := j.Write(t.Context(), doc.AuditEvent{At: time.Now().UTC(), By: "user:anna", Action: "type.put", About: fmt.Sprint(i)}); err != nil {
			t.Fatal(err)
		}
		if found, err := j.Check(t.Context()); err != nil || found.Deeds != i+1 || len(found.Problems) > 0 {
			t.Errorf("%+v, %v", found, err)
		}
		j.Close()
	}
	end, err := ends.Load(agreed)
	if err != nil || end["n1"] == (hashchain.End{}) {
		t.Errorf("%v, %v: the others do not know where it ends", end, err)
	}
}
