package worker

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
	"github.com/recto-edge/recto/node/store/blob"
)

// slowStore delays the opening of all files but one until release is closed.
type slowStore struct {
	*surroundings
	quick            string
	entered, release chan struct{}
}

func (s slowStore) Open(ctx context.Context, key string) (blob.File, error) {
	if key != s.quick {
		s.entered <- struct{}{}
		<-s.release
	}
	return s.surroundings.Open(ctx, key)
}

func TestRenditionOfCachedWordsDoesNotWaitForReading(t *testing.T) {
	t.Parallel()
	s, files := &surroundings{}, map[string][]byte{}
	w := s.open(t)
	add := func(text string) doc.Record {
		files[blob.OriginalKey(sha256.Sum256([]byte(text)))] = []byte(text)
		r := s.keep([]byte(text))
		r.Name, s.bytes = "letter.txt", files
		return r
	}
	const letter = "A letter that has been read before.\n"
	cached := add(letter)
	unread := make([]doc.Record, cap(w.renditions.reading))
	for i := range unread {
		unread[i] = add(fmt.Sprintf("Letter %d has not been read on this node.\n", i))
	}
	store := slowStore{s, blob.OriginalKey(sha256.Sum256([]byte(letter))), make(chan struct{}, 2*len(unread)), make(chan struct{})}
	w.files.store = store
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	render := func(r doc.Record) {
		f, _, err := w.Rendition(ctx, r, rendition.Markdown)
		if err != nil {
			t.Error(err)
			return
		}
		defer func() { _ = f.Close() }()
		if text, err := io.ReadAll(blob.Reader(f)); err != nil || !strings.Contains(string(text), "been read") {
			t.Errorf("the rendition is %q: %v", text, err)
		}
	}
	w.cfg.SpoolDir = t.TempDir()
	render(cached)
	var slow sync.WaitGroup
	for _, r := range unread {
		slow.Go(func() { render(r) })
		<-store.entered
	}
	render(cached)
	close(store.release)
	slow.Wait()
}
