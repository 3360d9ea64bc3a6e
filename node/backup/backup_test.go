package backup

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

func open(t *testing.T) (*blob.Files, string) {
	t.Helper()
	dir := t.TempDir()
	s, err := blob.OpenFiles(dir)
	if err != nil {
		t.Fatal(err)
	}
	return s, dir
}

func put(t *testing.T, s blob.Store, key string) {
	t.Helper()
	if err := s.Put(t.Context(), key, strings.NewReader(key), int64(len(key))); err != nil {
		t.Fatal(err)
	}
}

// A backup of a day holds what came since the one before, and both together hold all.
func TestWrite_LeavesOutEarlierBackups(t *testing.T) {
	t.Parallel()
	from, _ := open(t)
	for _, key := range []string{"records/a/1-x.json", "recto-20260101-020000-full.tar", "nightly/recto-20260102-020000-nightly-1a2b3c4d-next.tar"} {
		put(t, from, key)
	}
	var written bytes.Buffer
	source := Source{Version: "1", Node: "a", Control: func(w io.Writer) error { _, err := io.WriteString(w, "control"); return err }}
	if err := Write(t.Context(), &written, from, source, time.Time{}); err != nil {
		t.Fatal(err)
	}
	to, _ := open(t)
	if n, _, err := restoreAll(t.Context(), &written, to); n != 1 || err != nil {
		t.Errorf("the backup has %d objects: %v", n, err)
	}
}

func TestWrite_WhatCameAfter(t *testing.T) {
	t.Parallel()
	from, dir := open(t)
	control := Source{Version: "1", Node: "a", Control: func(w io.Writer) error { _, err := io.WriteString(w, "control"); return err }}
	put(t, from, "records/a/1-x.json")
	var first, second bytes.Buffer
	if err := Write(t.Context(), &first, from, control, time.Time{}); err != nil {
		t.Fatal(err)
	}
	began := time.Now().Add(2 * maxClockSkew) // as if the second one were of the next day
	put(t, from, "records/b/1-x.json")
	if err := os.Chtimes(filepath.Join(dir, "records/b/1-x.json"), began, began); err != nil {
		t.Fatal(err)
	}
	if err := Write(t.Context(), &second, from, control, began); err != nil {
		t.Fatal(err)
	}
	to, _ := open(t)
	for i, part := range []*bytes.Buffer{&first, &second} {
		if n, state, err := restoreAll(t.Context(), part, to); n != 1 || string(state) != "control" || err != nil {
			t.Errorf("backup %d: %d objects, control state %q, %v", i+1, n, state, err)
		}
	}
	n := 0
	err := to.List(context.Background(), "", "", func(blob.Info) error { n++; return nil })
	if n != 2 || err != nil {
		t.Errorf("%d objects are back, want 2: %v", n, err)
	}
}

// restoreAll stores the objects of a backup in store, and returns their number and the control state.
func restoreAll(ctx context.Context, r io.Reader, store Objects) (objects int, control []byte, err error) {
	contents, err := Scan(ctx, r, restoreInto(store))
	return contents.Objects, contents.Control, err
}
