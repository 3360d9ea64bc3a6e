package backup

import (
	"bytes"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// testIndex is an Index of fixed records.
type testIndex struct {
	records []doc.Record
	log     map[doc.ID]doc.Record // revisions that are not indexed yet
	err     error
}

func (x *testIndex) Each(_ context.Context, _ time.Time, has func(doc.ID, uint64) bool, fn func(doc.Record) error) error {
	for _, r := range x.records {
		if has(r.ID, r.Revision) {
			continue
		}
		if err := fn(r); err != nil {
			return err
		}
	}
	return x.err
}

func (x *testIndex) Latest(_ context.Context, r doc.Record) doc.Record {
	if latest, ok := x.log[r.ID]; ok {
		return latest
	}
	return r
}

func (x *testIndex) Revisions(_ context.Context, latest doc.Record, _ uint64, fn func(string, []byte) error) error {
	return fn(revisionKey(latest), []byte("{}"))
}

func revisionKey(r doc.Record) string {
	return fmt.Sprintf("records/%s/%010d-x.json", r.ID, r.Revision)
}

// add stores and indexes a document, and returns its record and the key of its original.
func (x *testIndex) add(t *testing.T, store blob.Store, content string) (doc.Record, string) {
	t.Helper()
	sum, _, _, err := store.Ingest(t.Context(), strings.NewReader(content), 0)
	if err != nil {
		t.Fatal(err)
	}
	r := doc.Record{Revision: 1, State: doc.StateDone, UpdatedAt: time.Now()}
	r.ID, r.SHA256, r.ReceivedAt = doc.IDFromDigest(sum), hex.EncodeToString(sum[:]), time.Now()
	put(t, store, revisionKey(r))
	x.records = append(x.records, r)
	return r, blob.OriginalKey(sum)
}

// backUp returns the manifest and the keys of a backup, and the error of Write.
func (x *testIndex) backUp(ctx context.Context, t *testing.T, store blob.Store, after time.Time) (Manifest, []string, error) {
	t.Helper()
	var file bytes.Buffer
	source := Source{Index: x, Control: func(w io.Writer) error { _, err := io.WriteString(w, "control"); return err }}
	source.Tombstone = func(id doc.ID) (doc.Record, bool) {
		i := slices.IndexFunc(x.records, func(r doc.Record) bool { return r.ID == id && r.State == doc.StateErased })
		if i < 0 {
			return doc.Record{}, false
		}
		return x.records[i], true
	}
	err := Write(ctx, &file, store, source, after)
	if err != nil && !errors.Is(err, ErrIncomplete) {
		return Manifest{}, nil, err
	}
	var keys []string
	contents, scanErr := Scan(ctx, &file, func(_ context.Context, key string, _ int64, _ io.Reader) error {
		keys = append(keys, key)
		return nil
	})
	if scanErr != nil {
		t.Fatal(scanErr)
	}
	return contents.Manifest, keys, err
}

func TestWrite_NamesMissingOriginals(t *testing.T) {
	t.Parallel()
	store, _ := open(t)
	var index testIndex
	index.add(t, store, "kept")
	lost, key := index.add(t, store, "lost")
	if err := store.Delete(t.Context(), key); err != nil {
		t.Fatal(err)
	}
	for _, after := range []time.Time{{}, time.Now().Add(-time.Minute)} {
		m, _, err := index.backUp(t.Context(), t, store, after)
		if !errors.Is(err, ErrIncomplete) || !strings.Contains(err.Error(), string(lost.ID)) || !slices.Equal(m.MissingOriginals, []doc.ID{lost.ID}) {
			t.Errorf("after %v: the manifest is %+v: %v", after, m, err)
		}
	}
	if m, keys, err := index.backUp(t.Context(), t, store, time.Now().Add(2*maxClockSkew)); err != nil || !m.Checked || len(keys) > 0 {
		t.Errorf("the base has the documents, but the backup has %v and the manifest %+v: %v", keys, m, err)
	}
}

// hookedStore calls afterListing when it has listed all objects, and only then passes them on.
type hookedStore struct {
	blob.Store
	afterListing func()
}

func (s hookedStore) List(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	var listed []blob.Info
	err := s.Store.List(ctx, prefix, after, func(i blob.Info) error { listed = append(listed, i); return nil })
	s.afterListing()
	for _, i := range listed {
		err = errors.Join(err, fn(i))
	}
	return err
}

func TestWrite_ErasureAndUploadDuringTheBackup(t *testing.T) {
	t.Parallel()
	store, _ := open(t)
	var index testIndex
	erased, erasedKey := index.add(t, store, "erased")
	tombstone := erased
	tombstone.Revision, tombstone.State = 2, doc.StateErased
	want := []string{revisionKey(tombstone)}
	_, keys, err := index.backUp(t.Context(), t, hookedStore{store, func() {
		index.log = map[doc.ID]doc.Record{erased.ID: tombstone}
		if err := errors.Join(store.Delete(t.Context(), erasedKey), store.Delete(t.Context(), revisionKey(erased))); err != nil {
			t.Error(err)
		}
		late, lateKey := index.add(t, store, "late")
		want = append(want, lateKey, revisionKey(late))
	}}, time.Time{})
	if err != nil || !slices.Equal(keys, want) {
		t.Errorf("the backup has %v, want %v: %v", keys, want, err)
	}
}

func TestWrite_WhileTheIndexIsRebuilt(t *testing.T) {
	t.Parallel()
	store, _ := open(t)
	index := testIndex{err: doc.Errorf(doc.Unavailable, "rebuilding")}
	if _, _, err := index.backUp(t.Context(), t, store, time.Time{}); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("without AllowGaps: %v", err)
	}
	ctx, _ := blob.AllowGaps(t.Context())
	if m, _, err := index.backUp(ctx, t, store, time.Time{}); !errors.Is(err, ErrIncomplete) || m.Checked {
		t.Errorf("with AllowGaps, the manifest is %+v: %v", m, err)
	}
}

func TestWrite_LeavesOutWhatAnErasureHasYetToDelete(t *testing.T) {
	t.Parallel()
	store, _ := open(t)
	var index testIndex
	erased, _ := index.add(t, store, "erased")
	kept, keptKey := index.add(t, store, "kept")
	erased.Revision, erased.State = 2, doc.StateErased
	index.records[0] = erased
	put(t, store, revisionKey(erased))
	for _, r := range index.records {
		put(t, store, "answers/"+string(r.ID)+"/a.json")
	}
	_, keys, err := index.backUp(t.Context(), t, store, time.Time{})
	want := []string{revisionKey(erased), revisionKey(kept), keptKey, "answers/" + string(kept.ID) + "/a.json"}
	if slices.Sort(want); err != nil || !slices.Equal(slices.Sorted(slices.Values(keys)), want) {
		t.Errorf("the backup has %v, want %v: %v", keys, want, err)
	}
}
