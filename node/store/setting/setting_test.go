package setting_test

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

type limits struct {
	Pages int `json:"pages"`
	Bytes int `json:"bytes"`
}

func TestPutStoresJSONAndComparesVersions(t *testing.T) {
	t.Parallel()
	store := settingtest.New()
	s := setting.New[limits](store, "limits", "upload")
	if got, version, err := s.Get(); got != (limits{}) || version != 0 || err != nil || s.Exists() {
		t.Fatalf("missing setting: got %v, version %d, error %v", got, version, err)
	}
	if err := s.Put(t.Context(), limits{Pages: 3}, 0); err != nil {
		t.Fatal(err)
	}
	if raw, _, _ := store.Get("limits", "upload"); string(raw) != `{"pages":3,"bytes":0}` {
		t.Errorf("stored %s", raw)
	}
	if err := s.Put(t.Context(), limits{Pages: 4}, 0); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("Put with a stale version: got %v, want a conflict", err)
	}
	if got, ok := s.Lookup(); !ok || got.Pages != 3 {
		t.Errorf("Lookup = %v, %t, want 3 pages", got, ok)
	}
	if err := s.Delete(t.Context()); err != nil || s.Exists() {
		t.Errorf("Delete: error %v, exists %t", err, s.Exists())
	}
}

func TestUndecodableValueIsReportedAndCanBeReplaced(t *testing.T) {
	t.Parallel()
	store := settingtest.New()
	store.Seed("limits", "upload", []byte(`{"pages":3,"bytes":"many"}`))
	s := setting.New[limits](store, "limits", "upload")
	if got, version, err := s.Get(); got != (limits{}) || version == 0 || err == nil {
		t.Errorf("Get = %v, %d, %v, want the zero value, a version and an error", got, version, err)
	}
	if _, ok := s.Lookup(); ok || !s.Exists() {
		t.Errorf("Lookup reports %t and Exists %t, want false and true", ok, s.Exists())
	}
	if err := s.Set(t.Context(), limits{Pages: 1}); err != nil {
		t.Errorf("Set: %v", err)
	}
}

func TestUpdateRetriesAfterAConcurrentWrite(t *testing.T) {
	t.Parallel()
	s := setting.New[int](settingtest.New(), "counter", "a")
	err := s.Update(t.Context(), func(old int, version uint64, _ error) (int, error) {
		if version == 0 {
			return old + 1, s.Set(t.Context(), 10)
		}
		return old + 1, nil
	})
	if got, _ := s.Lookup(); err != nil || got != 11 {
		t.Errorf("got %d, error %v, want 11", got, err)
	}
}

func TestUpdateStops(t *testing.T) {
	t.Parallel()
	store := settingtest.New()
	s := setting.New[int](store, "counter", "a")
	refusal := doc.Errorf(doc.Conflict, "refused by the caller")
	if err := s.Update(t.Context(), func(int, uint64, error) (int, error) { return 1, refusal }); !errors.Is(err, refusal) || s.Exists() {
		t.Errorf("an error of change: got %v, stored %t", err, s.Exists())
	}
	store.FailWrites(doc.Errorf(doc.Unavailable, "no leader"))
	if err := s.Overwrite(t.Context(), 1); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("an unavailable store: got %v", err)
	}
	store.FailWrites(doc.Errorf(doc.Conflict, "fenced"))
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := s.Overwrite(ctx, 1); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a cancelled context: got %v", err)
	}
}

func TestGroupListsByPrefixInKeyOrder(t *testing.T) {
	t.Parallel()
	store := settingtest.New()
	for key, raw := range map[string]string{"a/2": "2", "a/1": "1", "a/3": "sealed:x", "b/1": "4"} {
		store.Seed("counter", key, []byte(raw))
	}
	store.Seed("other", "a/0", []byte("5"))
	g := setting.NewGroup[int](store, "counter")
	if got, want := g.Keys("a/"), []string{"a/1", "a/2", "a/3"}; !slices.Equal(got, want) {
		t.Errorf("Keys = %v, want %v", got, want)
	}
	got := g.List("a/")
	if len(got) != 3 || got[0] != (setting.Entry[int]{Key: "a/1", Value: 1}) || got[1].Value != 2 || got[2].Err == nil {
		t.Errorf("List = %v, want 1, 2 and an undecodable entry", got)
	}
}
