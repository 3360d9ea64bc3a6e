package unattended

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"time"
)

// batchAPI is the state of the provider's batches. A batch has the ID of its input file.
type batchAPI struct {
	uploads    int
	results    map[string][]byte // by batch, until the node deletes the file
	claims     map[string]bool   // the numbers of the claims that were in a batch
	isFinished bool
}

func (p *provider) serveBatches(mux *http.ServeMux) {
	b := &p.batches
	b.results, b.claims = map[string][]byte{}, map[string]bool{}
	describe := func(id string) []byte {
		if !b.isFinished {
			return fmt.Appendf(nil, `{"id": %q, "status": "in_progress"}`, id)
		}
		return fmt.Appendf(nil, `{"id": %q, "status": "completed", "output_file_id": %[1]q}`, id)
	}
	for pattern, respond := range map[string]func(*http.Request) []byte{
		"POST /v1/files": p.receiveBatch,
		"POST /v1/batches": func(r *http.Request) []byte {
			var q struct {
				File string `json:"input_file_id"`
			}
			if err := json.NewDecoder(r.Body).Decode(&q); err != nil {
				p.t.Errorf("create a batch: %v", err)
			}
			return describe(q.File)
		},
		"GET /v1/batches/{id}":       func(r *http.Request) []byte { return describe(r.PathValue("id")) },
		"GET /v1/files/{id}/content": func(r *http.Request) []byte { return b.results[r.PathValue("id")] },
		"DELETE /v1/files/{id}":      func(r *http.Request) []byte { delete(b.results, r.PathValue("id")); return nil },
	} {
		mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
			p.change(func(*provider) { _, _ = w.Write(respond(r)) })
		})
	}
}

// receiveBatch answers and bills each request of an uploaded file like a single request, and keeps the results.
func (p *provider) receiveBatch(r *http.Request) []byte {
	file, _, err := r.FormFile("file")
	if err != nil {
		return nil // an erasure has interrupted the upload
	}
	defer func() { _ = file.Close() }()
	var results bytes.Buffer
	for lines := json.NewDecoder(file); lines.More() && err == nil; {
		var line struct {
			ID   string          `json:"custom_id"`
			Body json.RawMessage `json:"body"`
		}
		if err = lines.Decode(&line); err != nil {
			break
		}
		w := httptest.NewRecorder()
		p.respond(w, r, line.Body)
		p.batches.claims[string(claimNumber.Find(line.Body))] = true
		response := map[string]any{"status_code": w.Code, "body": json.RawMessage(w.Body.Bytes())}
		err = json.NewEncoder(&results).Encode(map[string]any{"custom_id": line.ID, "response": response})
	}
	if err != nil {
		p.t.Errorf("answer a batch: %v", err)
	}
	p.batches.uploads++
	id := fmt.Sprint("batch-", p.batches.uploads)
	p.batches.results[id] = results.Bytes()
	return fmt.Appendf(nil, `{"id": %q}`, id)
}

// runBatches defers documents to batches, and erases some before the upload and some while the provider has them.
func (s *site) runBatches() {
	s.log("defer to batches")
	s.admin("llm models add", model, "--batch")
	// A node checks a batch every five minutes, and ten minutes before its deadline: here, after 75 to 135 seconds.
	now := time.Now().UTC()
	from, due := now.Add(-time.Hour), now.Add(10*time.Minute+135*time.Second)
	s.admin("llm requests defer claim=" + from.Format("15:04") + "-" + due.Format("15:04"))
	first := len(s.claims)
	s.addClaims(2 * claimsPerEpisode)
	s.awaitArrivals()
	s.erase()
	s.forbidErased()
	s.awaitProvider("all documents are in a batch", func(p *provider) error {
		for _, c := range s.claims[first:] {
			if !c.isErased && !p.batches.claims[c.number] {
				return fmt.Errorf("%s is in none", c.name)
			}
		}
		return nil
	})
	s.log("erase documents during their batch")
	for _, c := range s.claims[first : first+3] { // at least one is not erased yet
		if !c.isErased {
			s.eraseClaim(c)
		}
	}
	s.forbidErased()
	billed := s.provider.billed()
	s.provider.change(func(p *provider) { p.batches.isFinished = true })
	s.awaitProvider("the results are collected and deleted", func(p *provider) error {
		if left := len(p.batches.results); left > 0 {
			return fmt.Errorf("%d files remain", left)
		}
		return nil
	})
	s.log("the batches have ended")
	s.awaitRecovery()
	if after := s.provider.billed(); after != billed {
		s.t.Errorf("the bill has grown from %+v to %+v although the batches had all answers", billed, after)
	}
	s.checkErasedObjects()
	s.admin("llm requests defer claim=")
}

func (s *site) awaitProvider(what string, check func(*provider) error) {
	s.t.Helper()
	s.await(what, func() (err error) {
		s.provider.change(func(p *provider) { err = check(p) })
		return err
	})
}

// checkErasedObjects fails the test if a stored object, such as a cached response, has a value of an erased document.
func (s *site) checkErasedObjects() {
	for _, n := range s.nodes {
		must(s.t, filepath.WalkDir(filepath.Join(n.data, "blobs"), func(path string, entry fs.DirEntry, err error) error {
			var content []byte
			if err == nil && !entry.IsDir() {
				content, err = os.ReadFile(path) //nolint:gosec // the test's own folder
			}
			for _, c := range s.claims {
				if c.isErased && bytes.Contains(content, fmt.Append(nil, c.values["defect"])) {
					s.t.Errorf("%s has a value of the erased %s", path, c.name)
				}
			}
			if errors.Is(err, fs.ErrNotExist) {
				return nil
			}
			return err
		}))
	}
}
