package api

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// Who saw a document, and who took it away, is written down: once, however often a page asks.
func TestWhoSawWhat(t *testing.T) {
	t.Parallel()
	var mu sync.Mutex
	var told []doc.AuditEvent
	w := start(t, func(c *Config) {
		c.Deed = func(_ context.Context, d doc.AuditEvent) error {
			mu.Lock()
			defer mu.Unlock()
			told = append(told, d)
			return nil
		}
	})
	id := w.put("scan.pdf", "x").ID
	for range 3 {
		w.as(auth.Reader, "GET", docs+"/"+string(id), "")
	}
	w.as(auth.Reader, "GET", docs+"/"+string(id)+"/original", "")
	w.as(auth.Reader, "GET", docs+"/00000000000000000000000000", "") // there is none
	w.as(auth.Reader, "GET", docs, "")
	got := func() (out []string) {
		mu.Lock()
		defer mu.Unlock()
		for _, d := range told {
			if d.Document != id || d.Name == "" || d.From == "" {
				t.Errorf("%+v", d)
			}
			out = append(out, d.Action)
		}
		slices.Sort(out)
		return out
	}
	for end := time.Now().Add(20 * time.Second); len(got()) < 2 && time.Now().Before(end); <-time.After(5 * time.Millisecond) {
	}
	if all := got(); !slices.Equal(all, []string{"document.download", "document.view"}) {
		t.Errorf("written down: %q", all)
	}
}

// Where a site asks for it, nobody sees a document before that is written down, however often they try.
func TestStrictReadsAreWrittenDownFirst(t *testing.T) {
	t.Parallel()
	var full atomic.Bool
	var told atomic.Int32
	w := start(t, func(c *Config) {
		c.StrictReads = true
		c.Deed = func(context.Context, doc.AuditEvent) error {
			if full.Load() {
				return errors.New("the disk is full")
			}
			told.Add(1)
			return nil
		}
	})
	original := docs + "/" + string(w.put("scan.pdf", "a diagnosis").ID) + "/original"
	full.Store(true)
	for range 2 {
		a := w.as(auth.Reader, "GET", original, "")
		if a.StatusCode != http.StatusServiceUnavailable || strings.Contains(a.text, "diagnosis") || a.Header.Get("Content-Disposition") != "" {
			t.Errorf("while nothing can be written: %d %v %s", a.StatusCode, a.Header, a.text)
		}
	}
	full.Store(false)
	for range 2 {
		if a := w.as(auth.Reader, "GET", original, ""); a.text != "a diagnosis" || told.Load() != 1 {
			t.Errorf("%d %s, with %d lines", a.StatusCode, a.text, told.Load())
		}
	}
}
