package backup

import (
	"bytes"
	"context"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

// An object that the captured control state refers to is in the backup, even if it arrived during the backup.
func TestReferencedObjectsFollowControlState(t *testing.T) {
	t.Parallel()
	files, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	store := blob.ByteStore{Store: files}
	if err := store.Put(t.Context(), "exports/early.json", []byte("1")); err != nil {
		t.Fatal(err)
	}
	source := Source{Referenced: "exports/", Control: func(io.Writer) error { return store.Put(t.Context(), "exports/late.json", []byte("2")) }}
	var stream bytes.Buffer
	if err := Write(t.Context(), &stream, files, source, time.Time{}); err != nil {
		t.Fatal(err)
	}
	var keys []string
	_, err = Scan(t.Context(), &stream, func(_ context.Context, key string, _ int64, _ io.Reader) error {
		keys = append(keys, key)
		return nil
	})
	if want := []string{"exports/early.json", "exports/late.json"}; err != nil || !slices.Equal(keys, want) {
		t.Errorf("the backup holds %v, want %v: %v", keys, want, err)
	}
}
