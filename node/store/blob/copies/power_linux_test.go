package copies_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/chaos/volume"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/copies"
)

// TestNothingKeptIsLostWithThePower writes objects that share syncs to a disk that then
// loses all that the file system had not handed to it.
func TestNothingKeptIsLostWithThePower(t *testing.T) {
	t.Parallel()
	testenv.Root(t)
	base, remove, err := volume.Base(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := remove(); err != nil {
			t.Error(err)
		}
	})
	disk, err := volume.New(base, "disk", volume.Image, 96<<20)
	if errors.Is(err, volume.ErrUnavailable) {
		testenv.Permission(t, "a mount", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	kept, gone := map[string][]byte{}, map[string]bool{}
	for round := range 4 {
		files, err := blob.OpenFiles(filepath.Join(disk.Dir, "blobs"))
		if err != nil {
			t.Fatal(err)
		}
		c, err := copies.Open(copies.Config{Local: files, Self: "n1", Client: &http.Client{}, ScrubRate: -1})
		if err != nil {
			t.Fatal(err)
		}
		for key, body := range kept {
			if got, err := blob.ReadAll(t.Context(), c, key, 1<<20); err != nil || !bytes.Equal(got, body) {
				t.Errorf("round %d: %s with %d bytes: %v", round, key, len(body), err)
			}
		}
		for key := range gone {
			if _, err := c.Stat(t.Context(), key); doc.CodeOf(err) != doc.NotFound {
				t.Errorf("round %d: %s was deleted and is there: %v", round, key, err)
			}
		}
		var writers sync.WaitGroup
		for w := range 8 {
			writers.Go(func() {
				r := testenv.Rand(t, uint64(round), uint64(w))
				for i := range 20 {
					body := bytes.Repeat(fmt.Appendf(nil, "%d.%d.%d ", round, w, i), 1+r.IntN(2000))
					if r.IntN(10) == 0 {
						body = bytes.Repeat(body, 1+300_000/len(body)) // too large to share
					}
					sum, _, _, err := c.Ingest(t.Context(), bytes.NewReader(body), 0)
					if err != nil {
						t.Error(err)
						return
					}
					key := blob.OriginalKey(sum)
					mu.Lock()
					kept[key] = body
					mu.Unlock()
					switch r.IntN(20) {
					case 0:
						if err := c.Delete(t.Context(), key); err != nil {
							t.Error(err)
						}
						mu.Lock()
						delete(kept, key)
						gone[key] = true
						mu.Unlock()
					case 1:
						if err := files.FlushJournal(); err != nil {
							t.Error(err)
						}
					}
				}
			})
		}
		writers.Wait()
		if err := disk.Snapshot(); err != nil {
			t.Fatal(err)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
		if err := disk.PowerLoss(); err != nil {
			t.Fatal(err)
		}
	}
}
