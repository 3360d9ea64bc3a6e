package local

import (
	"context"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/durable/durabletest"
)

func TestDownloadIsRepeatableAndRepairsDamage(t *testing.T) {
	m, files := tinyModel(t)
	store, hub := newTestStore(t), newTestHub(t, files, nil)
	for range 2 {
		must(t, store.Download(t.Context(), m, hub.Hub))
	}
	hub.wantRanges(t, "")
	wantFiles(t, store.dir, m.GGUF.Name)
	if info, err := os.Stat(store.Path(m)); err != nil || info.Mode() != 0o644 {
		t.Errorf("the service could not read the model: %v, %v", info, err)
	}
	must(t, os.Truncate(store.Path(m), 100))
	wantError(t, store.Verify(t.Context(), m), "wrong SHA-256")
	must(t, store.Download(t.Context(), m, hub.Hub))
	must(t, store.Verify(t.Context(), m))
}

// sendPart announces the whole content, but sends only its first 1,000 bytes.
func sendPart(w http.ResponseWriter, content []byte) {
	w.Header().Set("Content-Length", strconv.Itoa(len(content)))
	w.Write(content[:1000])
}

func TestDownloadResumesAfterFailures(t *testing.T) {
	m, files := tinyModel(t)
	store := newTestStore(t)
	hub := newTestHub(t, files, func(n int, w http.ResponseWriter, _ *http.Request) bool {
		if n == 0 {
			sendPart(w, files[weightsName])
		} else if n <= maxFailedAttempts {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
		return n <= maxFailedAttempts
	})
	wantError(t, store.Download(t.Context(), m, hub.Hub), "503 Service Unavailable: run the command again")
	wantFiles(t, store.dir, m.GGUF.Name+workSuffix)
	must(t, store.Download(t.Context(), m, hub.Hub))
	const rest = "bytes=1000-"
	hub.wantRanges(t, "", rest, rest, rest, rest, rest)
}

func TestDownloadFromHubThatIgnoresRanges(t *testing.T) {
	m, files := tinyModel(t)
	hub := newTestHub(t, files, func(n int, w http.ResponseWriter, r *http.Request) bool {
		r.Header.Del("Range")
		if n == 0 {
			sendPart(w, files[weightsName])
		}
		return n == 0
	})
	must(t, newTestStore(t).Download(t.Context(), m, hub.Hub))
	hub.wantRanges(t, "", "bytes=1000-")
}

func TestDownloadFailuresLeaveNoModel(t *testing.T) {
	m, files := tinyModel(t)
	for want, respond := range map[string]http.HandlerFunc{
		"403 Forbidden: check HF_TOKEN":    func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusForbidden) },
		"404 Not Found: check HF_ENDPOINT": http.NotFound,
		"the download is discarded":        func(w http.ResponseWriter, _ *http.Request) { w.Write(make([]byte, 2*len(files[weightsName]))) },
	} {
		store := newTestStore(t)
		hub := newTestHub(t, files, func(_ int, w http.ResponseWriter, r *http.Request) bool { respond(w, r); return true })
		wantError(t, store.Download(t.Context(), m, hub.Hub), want)
		hub.wantRanges(t, "")
		wantFiles(t, store.dir, m.GGUF.Name+workSuffix)
		wantFiles(t, store.Path(m)+workSuffix, "config.json")
	}
}

func TestStalledDownloadEnds(t *testing.T) {
	m, files := tinyModel(t)
	hub := newTestHub(t, files, func(_ int, _ http.ResponseWriter, r *http.Request) bool { <-r.Context().Done(); return true })
	hub.stallTimeout = time.Millisecond
	m.Sources = m.Sources[1:2] // only the weights, which never arrive
	wantError(t, newTestStore(t).Download(t.Context(), m, hub.Hub), "no data received")
}

func TestCancelledConversionKeepsTheDownload(t *testing.T) {
	m, files := tinyModel(t)
	store, hub := newTestStore(t), newTestHub(t, files, nil)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	store.progress = func(step string, _, _ int64) {
		if step == "verifying tokenizer_config.json" { // the last source
			cancel()
		}
	}
	if err := store.Download(ctx, m, hub.Hub); !errors.Is(err, context.Canceled) {
		t.Fatalf("got the error %v", err)
	}
	wantFiles(t, store.dir, m.GGUF.Name+workSuffix)
	must(t, store.Download(t.Context(), m, hub.Hub))
	hub.wantRanges(t, "")
}

func TestFullDisk(t *testing.T) {
	m, files := tinyModel(t)
	small, hub := newTestStore(t), newTestHub(t, files, nil)
	small.freeBytes = func(string) (int64, error) { return diskReserve + m.GGUF.Size, nil }
	wantError(t, small.Download(t.Context(), m, hub.Hub), "free, but the installation needs")
	hub.wantRanges(t)

	filling, faults := newTestStore(t), &durabletest.Faults{}
	filling.files.FS = faults
	faults.SetFull(true)
	wantError(t, filling.Download(t.Context(), m, hub.Hub), "no space left on device: free some space")
	faults.SetFull(false)
	must(t, filling.Download(t.Context(), m, hub.Hub))
	hub.wantRanges(t, "")
}

func TestImport(t *testing.T) {
	m, files := tinyModel(t)
	folder, first := writeFolder(t, files), newTestStore(t)
	must(t, first.Import(t.Context(), m, folder))
	wantFiles(t, folder, "config.json", weightsName, "tokenizer.json", "tokenizer_config.json")
	for _, from := range []string{first.Path(m), first.dir} {
		second := newTestStore(t)
		must(t, second.Import(t.Context(), m, from))
		must(t, second.Verify(t.Context(), m))
	}

	store, other := newTestStore(t), m
	other.GGUF.SHA256 = strings.Repeat("0", 64)
	wantError(t, store.Import(t.Context(), other, folder), "the converted model has the wrong SHA-256")
	wantError(t, store.Import(t.Context(), other, first.Path(m)), "give its digest with --sha256")
	wantError(t, store.Import(t.Context(), m, filepath.Join(folder, weightsName)), "is not a GGUF file")
	wantError(t, store.Import(t.Context(), m, t.TempDir()), "copy config.json from revision r1 of maker/tiny")
	files[weightsName][5000]++
	wantError(t, store.Import(t.Context(), m, writeFolder(t, files)), weightsName+" has the wrong SHA-256")
	wantFiles(t, store.dir)

	unlock, err := store.lock()
	must(t, err)
	defer unlock()
	wantError(t, store.Import(t.Context(), m, folder), "another installation")
}

func TestRemoveAllDeletesOnlyModels(t *testing.T) {
	store := newTestStore(t)
	store.dir = writeFolder(t, map[string][]byte{"own.gguf": nil, "custom-0123456789ab.gguf": nil, models[0].GGUF.Name: nil})
	must(t, os.Mkdir(store.Path(models[0])+workSuffix, 0o755))
	if removed, err := store.RemoveAll(); err != nil || len(removed) != 3 {
		t.Errorf("removed %q: %v", removed, err)
	}
	wantFiles(t, store.dir, "own.gguf")
	must(t, os.Remove(filepath.Join(store.dir, "own.gguf")))
	for range 2 {
		_, err := store.RemoveAll()
		must(t, err)
	}
	if _, err := os.Stat(store.dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the empty folder remains: %v", err)
	}
}

func TestModelWithDigest(t *testing.T) {
	if m, err := ModelWithDigest(strings.ToUpper(models[0].GGUF.SHA256)); err != nil || m.Name != models[0].Name {
		t.Errorf("the digest of the default model selects %q: %v", m.Name, err)
	}
	if m, err := ModelWithDigest(digestOf(nil)); err != nil || m.Name != "custom-e3b0c44298fc" {
		t.Errorf("a custom model is named %q: %v", m.Name, err)
	}
	_, err := ModelWithDigest("../model")
	wantError(t, err, "not a SHA-256 digest")
}
