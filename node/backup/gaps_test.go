package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/store/blob"
)

func TestWrite_DamagedObjectMakesTheBackupIncomplete(t *testing.T) {
	t.Parallel()
	store, dir := open(t)
	put(t, store, "records/a/1-x.json")
	sum, _, _, err := store.Ingest(t.Context(), strings.NewReader("original"), 0)
	if err == nil {
		err = os.WriteFile(filepath.Join(dir, blob.OriginalKey(sum)), []byte("0riginal"), 0o600)
	}
	if err != nil {
		t.Fatal(err)
	}
	source := Source{Control: func(w io.Writer) error { _, err := io.WriteString(w, "control"); return err }}
	var file bytes.Buffer
	if err := Write(t.Context(), &file, store, source, time.Time{}); !errors.Is(err, ErrIncomplete) {
		t.Errorf("got %v, want ErrIncomplete", err)
	}
	if !strings.Contains(file.String(), `"incomplete":["`+blob.OriginalKey(sum)) {
		t.Error("the end mark does not name the damaged object")
	}
	target, _ := open(t)
	if n, _, err := restoreAll(t.Context(), &file, target); n != 1 || err != nil {
		t.Errorf("restored %d objects, want the intact one: %v", n, err)
	}
}

// unreadableStore cannot open the objects whose keys begin with prefix.
type unreadableStore struct {
	blob.Store
	prefix string
}

func (s unreadableStore) Open(ctx context.Context, key string) (blob.File, error) {
	if strings.HasPrefix(key, s.prefix) {
		return nil, os.ErrPermission
	}
	return s.Store.Open(ctx, key)
}

func TestWrite_SkipsAnUnreadableObjectButEndsInAnOutage(t *testing.T) {
	t.Parallel()
	store, _ := open(t)
	var index testIndex
	_, key := index.add(t, store, "unreadable")
	for i := range maxConsecutiveFailures {
		index.add(t, store, fmt.Sprint(i))
	}
	_, keys, err := index.backUp(t.Context(), t, unreadableStore{store, key}, time.Time{})
	if !errors.Is(err, ErrIncomplete) || !strings.Contains(err.Error(), key) || len(keys) != 2*len(index.records)-1 {
		t.Errorf("with one unreadable object, the backup has %d objects: %v", len(keys), err)
	}
	if _, _, err := index.backUp(t.Context(), t, unreadableStore{store, ""}, time.Time{}); !errors.Is(err, os.ErrPermission) {
		t.Errorf("without a readable object: %v", err)
	}
}
