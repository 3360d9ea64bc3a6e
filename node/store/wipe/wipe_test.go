package wipe

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"go.etcd.io/bbolt"
)

var bucket = []byte("values")

type store struct {
	mu sync.RWMutex
	db *bbolt.DB
}

func openStore(t testing.TB, noFreelistSync bool) (*store, *Wiper) {
	t.Helper()
	db, err := bbolt.Open(filepath.Join(t.TempDir(), "test.db"), 0o600, &bbolt.Options{NoSync: true, NoFreelistSync: noFreelistSync, FreelistType: bbolt.FreelistMapType})
	if err != nil {
		t.Fatal(err)
	}
	s := &store{db: db}
	w := Start(func(ctx context.Context, fn func(*bbolt.DB) error) error {
		if err := Lock(ctx, &s.mu); err != nil {
			return err
		}
		defer s.mu.Unlock()
		return fn(db)
	}, slog.New(slog.DiscardHandler))
	t.Cleanup(func() {
		w.Stop(context.Background())
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return s, w
}

// set stores value under the keys from to to-1, or deletes them if value is nil.
func (s *store) set(t testing.TB, from, to int, value []byte) {
	t.Helper()
	s.mu.RLock()
	defer s.mu.RUnlock()
	err := s.db.Update(func(tx *bbolt.Tx) error {
		b, err := tx.CreateBucketIfNotExists(bucket)
		for i := from; i < to && err == nil; i++ {
			if key := fmt.Appendf(nil, "%08d", i); value == nil {
				err = b.Delete(key)
			} else {
				err = b.Put(key, value)
			}
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func (s *store) contains(t *testing.T, text string) bool {
	t.Helper()
	raw, err := os.ReadFile(s.db.Path())
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Contains(raw, []byte(text))
}

func TestFlushOverwritesOnlyDeletedValues(t *testing.T) {
	t.Parallel()
	for _, noFreelistSync := range []bool{false, true} {
		s, w := openStore(t, noFreelistSync)
		w.group.Stop() // only Flush wipes
		kept := bytes.Repeat([]byte("kept "), 100)
		s.set(t, 0, 1000, kept)
		s.set(t, 1000, 1600, bytes.Repeat([]byte("secret "), 2000)) // overflow pages, and more than one step
		s.set(t, 1000, 1600, nil)
		if !s.contains(t, "secret") {
			t.Fatal("the deleted values are gone before the wipe, so this test shows nothing")
		}
		var writer sync.WaitGroup
		writer.Go(func() { // reuses free pages during the wipe
			for i := 2000; i < 3000; i += 10 {
				s.set(t, i, i+10, kept)
			}
		})
		err := w.Flush(t.Context())
		writer.Wait()
		if err != nil || s.contains(t, "secret") {
			t.Fatalf("NoFreelistSync=%v: deleted values remain in the file (%v)", noFreelistSync, err)
		}
		intact := 0
		err = s.db.View(func(tx *bbolt.Tx) error {
			for err := range tx.Check() {
				t.Error(err)
			}
			return tx.Bucket(bucket).ForEach(func(_, v []byte) error {
				if bytes.Equal(v, kept) {
					intact++
				}
				return nil
			})
		})
		if err != nil || intact != 2000 {
			t.Errorf("%d of 2000 values are intact (%v)", intact, err)
		}
	}
}

// BenchmarkFlush wipes after one deletion from a million values of 1 kB.
func BenchmarkFlush(b *testing.B) {
	s, w := openStore(b, false)
	w.group.Stop()
	for i := 0; i < 1_000_000; i += 10_000 {
		s.set(b, i, i+10_000, bytes.Repeat([]byte("x"), 1000))
	}
	if err := w.Flush(b.Context()); err != nil {
		b.Fatal(err)
	}
	for i := 0; b.Loop(); i += 997 {
		s.set(b, i, i+1, nil)
		w.Request()
		if err := w.Flush(b.Context()); err != nil {
			b.Fatal(err)
		}
	}
}
