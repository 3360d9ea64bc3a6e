package worker

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/reader"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// The shared setting takes precedence over the configuration, and words are cached separately for each set of languages.
func TestLanguages(t *testing.T) {
	t.Parallel()
	db, err := cache.Open(t.TempDir()+"/cache.db", cache.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	configured, err := reader.Open(reader.Config{Cache: db.Values(), Parallel: 1, Languages: []string{"de"}})
	if err != nil {
		t.Fatal(err)
	}
	defer configured.Close()
	const digest = "a1"
	configured.CachePages(digest, doc.Reading{Pages: make([]doc.Page, 1)})
	state := settingtest.New()
	here, other := NewLanguages(state, configured), NewLanguages(state, configured)
	w := &Worker{cfg: Config{Reader: here.Reader}}
	job := w.pinReader(t.Context())
	expect := func(err error, shared, cached bool, codes ...string) {
		t.Helper()
		_, isShared := here.Get()
		_, isCached := here.Reader().CachedPages(digest)
		if got := here.Reader().Languages(); err != nil || !slices.Equal(got, codes) || isShared != shared || isCached != cached {
			t.Errorf("languages %q, shared %t, cached %t, error %v; want %q, %t, %t", got, isShared, isCached, err, codes, shared, cached)
		}
	}
	expect(nil, false, true, "de")
	expect(other.Set(t.Context(), []string{"fr", "cs", "fr"}), true, false, "cs", "fr")
	if w.jobReader(job) != configured {
		t.Error("a job has changed its languages")
	}
	if _, err := w.ReadPagesForPeer(t.Context(), PagesRequest{Languages: languageSet(configured)}); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("a request for pages in other languages: %v", err)
	}
	if err := other.Set(t.Context(), []string{"xx"}); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("an unknown language: %v", err)
	}
	expect(other.Set(t.Context(), nil), true, false)
	expect(other.shared.Set(t.Context(), []string{"pl", "xx"}), true, false, "pl") // as a later release may store them
	expect(other.Reset(t.Context()), false, true, "de")
}
