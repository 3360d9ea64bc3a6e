package record

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Whose index was lost must not say that a document is not there: a browser would give up what was typed into it.
func TestLostIndex_DeniesNothing(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	sum := sha256.Sum256([]byte("a"))
	r := doc.First(doc.Arrival{ID: doc.IDFromDigest(sum), SHA256: hex.EncodeToString(sum[:]), Size: 1, Name: "a.pdf", Channel: "http", Priority: doc.Normal, ReceivedAt: time.Now().UTC()})
	if _, err := l.Append(t.Context(), r); err != nil {
		t.Fatal(err)
	}
	stop()
	if err := os.Remove(s.dir + "/cache.db"); err != nil {
		t.Fatal(err)
	}
	l, q := s.open()
	if _, err := l.Get(t.Context(), r.ID); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("before the log is up: %v", err)
	}
	if err := l.Start(t.Context(), q); err != nil {
		t.Fatal(err)
	}
	if got, err := l.Get(t.Context(), r.ID); err != nil || got.Name != r.Name {
		t.Errorf("after it: %v", err)
	}
	if _, err := l.Get(t.Context(), "1ne77z6sbxz0jnj1jymwprk3w5"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("a document that never was: %v", err)
	}
}
