package backup

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

// A backup has the object that its control state refers to, even if that was replaced during the backup, and no unused one.
func TestCurrentObjectsFollowControlState(t *testing.T) {
	t.Parallel()
	files, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range []string{"lists/unused.json", "lists/new.json"} {
		if err := (blob.ByteStore{Store: files}).Put(t.Context(), key, []byte("1")); err != nil {
			t.Fatal(err)
		}
	}
	current := "lists/deleted.json"
	source := Source{
		CurrentPrefix: "lists/", Current: func() []string { return []string{current} },
		Control: func(io.Writer) error { current = "lists/new.json"; return nil },
	}
	var stream bytes.Buffer
	if err := Write(t.Context(), &stream, files, source, time.Time{}); err != nil {
		t.Fatal(err)
	}
	var keys []string
	_, err = Scan(t.Context(), &stream, func(_ context.Context, key string, _ int64, _ io.Reader) error {
		keys = append(keys, key)
		return nil
	})
	if want := []string{"lists/new.json"}; err != nil || !slices.Equal(keys, want) {
		t.Errorf("the backup holds %v, want %v: %v", keys, want, err)
	}
	source.Current = func() []string { return []string{"lists/lost.json"} }
	if err := Write(t.Context(), io.Discard, files, source, time.Time{}); !errors.Is(err, ErrIncomplete) {
		t.Errorf("a backup without a current object gives %v", err)
	}
}
