package reader

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/store/cache"
)

// sample gives a file of packaging/samples to read, and counts the pages that are read
// of it.
func sample(t *testing.T, name string) (in extract.Input, pages *int) {
	t.Helper()
	b, err := os.ReadFile(filepath.Join("../../packaging/samples", name))
	if err != nil {
		t.Fatal(err)
	}
	sum := sha256.Sum256(b)
	pages = new(int)
	return extract.Input{
		Name: name, R: bytes.NewReader(b), Size: int64(len(b)), SHA256: hex.EncodeToString(sum[:]),
		Question: extract.Question{Types: types.Shipped()},
		Progress: func(stage string, _, _ int) {
			if stage == "pages" {
				*pages++
			}
		},
	}, pages
}

func openReader(t *testing.T) *Reader {
	t.Helper()
	db, err := cache.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{MaxBytes: 1 << 30})
	if err != nil {
		t.Fatal(err)
	}
	r, err := Open(Config{Cache: db.Values(), Parallel: 1})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := r.Close(); err != nil {
			t.Error(err)
		}
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	return r
}

// TestWords_AreReadOnce looks at a document whose words are not known, as a page view
// does, and again: what a password opened is remembered too, in memory alone.
func TestWords_AreReadOnce(t *testing.T) {
	t.Parallel()
	for name, password := range map[string]string{"open": "", "encrypted": "sesame"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := openReader(t)
			in, pages := sample(t, "consulting-agreement.pdf")
			in.Password = password
			first, err := r.Words(t.Context(), in)
			if err != nil || *pages == 0 {
				t.Fatalf("%d pages read, %v", *pages, err)
			}
			read := *pages
			again, err := r.Words(t.Context(), in)
			if err != nil || *pages != read {
				t.Errorf("%d pages were read again, %v", *pages-read, err)
			}
			if d := cmp.Diff(first.Reading, again.Reading); d != "" {
				t.Errorf("what is remembered is not what was read: %s", d)
			}
			if _, onDisk := r.cache.Reading(r.WordsKey(in.SHA256)); onDisk != (password == "") {
				t.Errorf("with password %q the words are on disk: %t", password, onDisk)
			}
			r.EvictPages(in.SHA256)
			if _, ok := r.CachedPages(in.SHA256); ok && password != "" {
				t.Error("words of an encrypted document are still there after they were forgotten")
			}
		})
	}
}

// TestAnswer_IsFoundFromWords asks twice about the same words; the second answer
// opens no file and is the first but for the time it took.
func TestAnswer_IsFoundFromWords(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	in, pages := sample(t, "e-invoice.pdf")
	words, err := r.Words(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	read := *pages
	whole, err := r.Read(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	in.R = nil // nobody may ask for it
	out, err := r.ExtractFields(words, in.Question)
	if err != nil || *pages != read {
		t.Fatalf("%d pages were read again, %v", *pages-read, err)
	}
	whole.Result.TimingsMS, out.Result.TimingsMS = nil, nil
	if d := cmp.Diff(whole.Result, out.Result); d != "" || out.Result.Type != "invoice" {
		t.Errorf("%s: %s", out.Result.Type, d)
	}
	in.Type = "receipt"
	if out, err = r.ExtractFields(words, in.Question); err != nil || out.Result.Type != "receipt" {
		t.Errorf("asked as a receipt: %s, %v", out.Result.Type, err)
	}
}

func TestSecretPages_AreBounded(t *testing.T) {
	t.Parallel()
	pages := func(text string) doc.Reading {
		return doc.Reading{Pages: []doc.Page{{Words: []doc.Word{{Text: text}}}}}
	}
	packed, err := marshalCompressed(pages("a"))
	if err != nil {
		t.Fatal(err)
	}
	s := decryptedPageCache{max: 2*len(packed) + len(packed)/2}
	s.put("a/1", pages("a"))
	s.put("b/1", pages("b"))
	if _, ok := s.get("a/1"); !ok { // looked at: b is the oldest now
		t.Fatal("a is not kept")
	}
	s.put("c/1", pages("c"))
	kept := ""
	for _, key := range []string{"a/1", "b/1", "c/1"} {
		if got, ok := s.get(key); ok && strings.HasPrefix(key, got.Pages[0].Words[0].Text) {
			kept += key[:1]
		}
	}
	if kept != "ac" {
		t.Errorf("kept are %q, want the two looked at last", kept)
	}
	s.deletePrefix("a/")
	s.deletePrefix("c/")
	if s.size != 0 || len(s.entries) != 0 {
		t.Errorf("%d bytes in %d entries after all was forgotten", s.size, len(s.entries))
	}
}
