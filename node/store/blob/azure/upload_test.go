package azure_test

import (
	"bytes"
	"crypto/sha256"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/azure"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// The SDK unmaps its buffer when an upload fails. A later read crashes most reliably under the race detector.
func TestPutOriginal_RefusedWhileSending(t *testing.T) {
	t.Parallel()
	content := make([]byte, 8<<20)
	sum := sha256.Sum256(content)
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			w.Header().Set("X-Ms-Error-Code", "BlobNotFound")
			w.WriteHeader(http.StatusNotFound)
			return
		}
		w.Header().Set("X-Ms-Error-Code", "AuthorizationPermissionMismatch")
		respondEarly(t, w, r, http.StatusForbidden)
	}))
	defer srv.Close()
	s := open(t, azure.Config{URL: srv.URL + "/account/papers", Key: "d3Jvbmc="})
	for range 20 {
		_, err := s.PutOriginal(t.Context(), sum, bytes.NewReader(content), int64(len(content)), func() {})
		if doc.CodeOf(err) != doc.Unavailable {
			t.Fatalf("got %v, want the code %s", err, doc.Unavailable)
		}
		blobtest.WantInText(t, err, "rejected the key")
	}
}

func TestPut_SendsTheWholeBodyAgain(t *testing.T) {
	t.Parallel()
	content := make([]byte, 4<<20)
	for i := range content {
		content[i] = byte(i % 251)
	}
	for name, status := range map[string]int{"retry": http.StatusServiceUnavailable, "redirect": http.StatusTemporaryRedirect} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var requests atomic.Int32
			srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if requests.Add(1) == 1 {
					w.Header().Set("Location", r.URL.String())
					respondEarly(t, w, r, status)
					return
				}
				if got, err := io.ReadAll(r.Body); err != nil || !bytes.Equal(got, content) {
					t.Errorf("the second request has another body, of %d bytes: %v", len(got), err)
				}
				w.WriteHeader(http.StatusCreated)
			}))
			defer srv.Close()
			s := open(t, azure.Config{URL: srv.URL + "/account/papers", Key: "d3Jvbmc="})
			if err := s.PutBytes(t.Context(), "models/invoice/1.json", content, func() {}); err != nil || requests.Load() != 2 {
				t.Errorf("after %d requests: %v", requests.Load(), err)
			}
		})
	}
}

// respondEarly sends a response on seeing a request's headers, and discards the body afterwards.
func respondEarly(t *testing.T, w http.ResponseWriter, r *http.Request, status int) {
	t.Helper()
	response := http.NewResponseController(w)
	if err := response.EnableFullDuplex(); err != nil {
		t.Error(err)
	}
	w.Header().Set("Content-Length", "0")
	w.WriteHeader(status)
	_ = response.Flush()
	_, _ = io.Copy(io.Discard, r.Body)
}
