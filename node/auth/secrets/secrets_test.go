package secrets

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// box is one member; others are those it can ask.
type box struct {
	*Keyring
	others map[string]*box
	away   bool
	paused sync.Mutex // while it is held, requests for a key wait
}

func (b *box) Others() (out []string) {
	for id := range b.others {
		out = append(out, id)
	}
	return out
}

func (b *box) Get(_ context.Context, id, path string, _ int64, into any) error {
	o := b.others[id]
	o.paused.Lock()
	defer o.paused.Unlock()
	if o.away {
		return doc.Errorf(doc.Unavailable, "away")
	}
	a, err := o.Key(strings.TrimPrefix(path, Path))
	*into.(*Answer) = a
	return err
}

func member(t *testing.T, s setting.Store, dir string, others map[string]*box) *box {
	t.Helper()
	b := &box{others: others}
	var err error
	if b.Keyring, err = Open(dir, s, b, slog.New(slog.DiscardHandler)); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(b.Close)
	return b
}

const secret = `{"secret":"opensesame"}`

func TestSettings_AreSealedAndOpenOnAllMembers(t *testing.T) {
	t.Parallel()
	s := settingtest.New()
	s.Seed("bucket", "old", []byte(`{"plain":1}`))
	dir := t.TempDir()
	a := member(t, s, dir, nil)
	b := member(t, s, t.TempDir(), map[string]*box{"a": a})
	a.paused.Lock() // or the key would arrive before Get
	if err := a.Settings().Put(t.Context(), "bucket", "x", []byte(secret), 0); err != nil {
		t.Fatal(err)
	}
	for k, v := range s.List("bucket") {
		if strings.Contains(string(v), "opensesame") {
			t.Errorf("%s is not sealed: %s", k, v)
		}
	}
	came, stop := b.Settings().Watch("bucket")
	defer stop()
	early, _, ok := b.Settings().Get("bucket", "x")
	a.paused.Unlock()
	if !ok || string(early) == secret {
		t.Fatalf("opened without its key: %q, %v", early, ok)
	}
	select {
	case <-came:
	case <-time.After(30 * time.Second):
		t.Fatal("nobody tells that the key has come")
	}
	if v, _, _ := b.Settings().Get("bucket", "x"); string(v) != secret {
		t.Errorf("another member reads %q", v)
	}
	if v := a.Settings().List("bucket"); string(v["x"]) != secret || string(v["old"]) != `{"plain":1}` {
		t.Errorf("list: %q", v)
	}
	// Another member seals with the same key, and a restart keeps it.
	if err := b.Settings().Put(t.Context(), "bucket", "y", []byte(secret), 0); err != nil {
		t.Fatal(err)
	}
	again := member(t, s, dir, nil)
	if v, _, _ := again.Settings().Get("bucket", "y"); string(v) != secret {
		t.Errorf("after a restart: %q", v)
	}
	// A value that was moved to another place does not open there.
	s.Seed("bucket", "z", s.List("bucket")["y"])
	if v, _, _ := a.Settings().Get("bucket", "z"); string(v) == secret {
		t.Error("a sealed value opens at another place")
	}
	if info, err := os.Stat(filepath.Join(dir, keyFile)); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("the key's file: %v, %v", info, err)
	}
}

func TestSettings_WhenNobodyHasTheKey(t *testing.T) {
	t.Parallel()
	s := settingtest.New()
	old := member(t, s, t.TempDir(), nil)
	if err := old.Settings().Put(t.Context(), "bucket", "x", []byte(secret), 0); err != nil {
		t.Fatal(err)
	}
	old.away = true
	next := member(t, s, t.TempDir(), map[string]*box{"old": old}) // as after a restore elsewhere
	if err := next.Settings().Put(t.Context(), "bucket", "y", []byte(secret), 0); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("a second key while the first may come back: %v", err)
	}
	next = member(t, s, t.TempDir(), nil)
	if err := next.Settings().Put(t.Context(), "bucket", "y", []byte(secret), 0); err != nil {
		t.Fatal(err)
	}
	if v, _, _ := next.Settings().Get("bucket", "y"); string(v) != secret {
		t.Errorf("sealed with a new key: %q", v)
	}
}
