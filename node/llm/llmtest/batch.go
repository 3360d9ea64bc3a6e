package llmtest

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// batchStore holds the uploaded files and the jobs of the fake batch API.
type batchStore struct {
	mu sync.Mutex
	// files holds the content of each file, by file ID.
	files map[string][]byte
	all   []*batchJob
	// next is the counter from which new IDs are made.
	next    int
	uploads int // number of uploads
}

// batchJob is a batch as the provider's API represents it.
type batchJob struct {
	ID       string            `json:"id"`
	Object   string            `json:"object"`
	Endpoint string            `json:"endpoint"`
	Status   string            `json:"status"`
	Input    string            `json:"input_file_id"`
	Output   *string           `json:"output_file_id"`
	Errors   *string           `json:"error_file_id"`
	Window   string            `json:"completion_window"`
	Created  int64             `json:"created_at"`
	Metadata map[string]string `json:"metadata"`
	Counts   struct {
		Total     int `json:"total"`
		Completed int `json:"completed"`
		Failed    int `json:"failed"`
	} `json:"request_counts"`
	Refused object `json:"errors"` // why the whole batch failed
	// began is when the batch was created.
	began time.Time
	ends  time.Time // when cancellation completes
}

func (s *Server) registerBatchRoutes() {
	s.batches.files = map[string][]byte{}
	s.mux.HandleFunc("POST /v1/files", s.handleUpload)
	s.mux.HandleFunc("GET /v1/files/{id}/content", s.handleFileContent)
	s.mux.HandleFunc("DELETE /v1/files/{id}", s.handleDeleteFile)
	s.mux.HandleFunc("POST /v1/batches", s.handleCreateBatch)
	s.mux.HandleFunc("GET /v1/batches", s.handleListBatches)
	s.mux.HandleFunc("GET /v1/batches/{id}", s.handleBatch(s.advanceBatch))
	s.mux.HandleFunc("POST /v1/batches/{id}/cancel", s.handleBatch(s.cancelBatch))
}

// Files returns the number of files currently stored.
func (s *Server) Files() int {
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	return len(s.batches.files)
}

// Uploads returns the number of batch input files received.
func (s *Server) Uploads() int {
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	return s.batches.uploads
}

// addFile stores a file and returns its new ID. The caller must hold b.mu.
func (b *batchStore) addFile(content []byte) string {
	b.next++
	id := "file-" + strconv.Itoa(b.next)
	b.files[id] = content
	return id
}

// handleUpload stores an uploaded batch input file in the fake provider.
func (s *Server) handleUpload(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, maxBody)
	f, h, err := r.FormFile("file")
	if err != nil || r.FormValue("purpose") != "batch" {
		writeAPIError(w, http.StatusBadRequest, "invalid_request_error", "", "A file and the purpose 'batch' are required.")
		return
	}
	defer f.Close()
	content, err := io.ReadAll(f)
	if err != nil {
		writeAPIError(w, http.StatusBadRequest, "invalid_request_error", "", "The file could not be read.")
		return
	}
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	s.batches.uploads++
	writeJSON(w, http.StatusOK, map[string]any{"id": s.batches.addFile(content), "object": "file", "bytes": len(content), "filename": h.Filename, "purpose": "batch"})
}

// handleFileContent returns the content of a file stored in the fake provider.
func (s *Server) handleFileContent(w http.ResponseWriter, r *http.Request) {
	s.batches.mu.Lock()
	content, ok := s.batches.files[r.PathValue("id")]
	s.batches.mu.Unlock()
	if !ok {
		writeAPIError(w, http.StatusNotFound, "invalid_request_error", "", "No such file.")
		return
	}
	_, _ = w.Write(content) // the client may have disconnected
}

func (s *Server) handleDeleteFile(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	delete(s.batches.files, id)
	writeJSON(w, http.StatusOK, map[string]any{"id": id, "object": "file", "deleted": true})
}

// handleCreateBatch starts a fake batch job for an uploaded file.
func (s *Server) handleCreateBatch(w http.ResponseWriter, r *http.Request) {
	b := &batchJob{Object: "batch", Status: "in_progress", Created: time.Now().Unix(), began: time.Now()}
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	if json.NewDecoder(io.LimitReader(r.Body, maxBody)).Decode(b) != nil || s.batches.files[b.Input] == nil || b.Window != "24h" || !strings.HasSuffix(b.Endpoint, "/chat/completions") {
		writeAPIError(w, http.StatusBadRequest, "invalid_request_error", "", "A file, an endpoint and the window '24h' are required.")
		return
	}
	b.ID, b.Object, b.Status = "batch_"+strconv.Itoa(len(s.batches.all)+1), "batch", "in_progress"
	b.Counts.Total = bytes.Count(s.batches.files[b.Input], []byte("\n"))
	s.batches.all = append(s.batches.all, b)
	writeJSON(w, http.StatusOK, b) // like a real provider, report a rejection only later
	if s.cfg.NoBatches != "" {
		b.Status, b.Refused = "failed", object{"object": "list", "data": []object{{"code": s.cfg.NoBatches, "message": "The batch was refused."}}}
	}
}

func (s *Server) handleListBatches(w http.ResponseWriter, _ *http.Request) {
	s.batches.mu.Lock()
	defer s.batches.mu.Unlock()
	writeJSON(w, http.StatusOK, map[string]any{"object": "list", "data": s.batches.all, "has_more": false})
}

// handleBatch returns the handler that applies change to the batch in the request's path, and returns its status.
func (s *Server) handleBatch(change func(*batchJob)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		s.batches.mu.Lock()
		defer s.batches.mu.Unlock()
		i := slices.IndexFunc(s.batches.all, func(b *batchJob) bool { return b.ID == r.PathValue("id") })
		if i < 0 {
			writeAPIError(w, http.StatusNotFound, "invalid_request_error", "", "No such batch.")
			return
		}
		change(s.batches.all[i])
		writeJSON(w, http.StatusOK, s.batches.all[i])
	}
}

// advanceBatch finishes a batch or its cancellation if the configured time has elapsed.
func (s *Server) advanceBatch(b *batchJob) {
	if b.Status == "in_progress" && time.Since(b.began) >= s.cfg.BatchTakes {
		s.runBatch(b, 1-s.cfg.Expires)
		if b.Status = "completed"; s.cfg.Expires > 0 {
			b.Status = "expired"
		}
	}
	if b.Status == "cancelling" && time.Now().After(b.ends) {
		b.Status = "cancelled"
	}
}

func (s *Server) cancelBatch(b *batchJob) {
	if b.Status == "in_progress" {
		s.runBatch(b, min(1, time.Since(b.began).Seconds()/max(0.001, s.cfg.BatchTakes.Seconds())))
		b.Status, b.ends = "cancelling", time.Now().Add(s.cfg.Cancelling)
	}
}

// runBatch answers the given fraction (0 to 1) of a batch's requests, from the start. The remaining requests, and
// those that fail, go to the error file.
func (s *Server) runBatch(b *batchJob, fraction float64) {
	var out, errFile bytes.Buffer
	lines := bufio.NewScanner(bytes.NewReader(s.batches.files[b.Input]))
	lines.Buffer(nil, maxBody)
	for n := 0; lines.Scan(); n++ {
		var q struct {
			ID   string          `json:"custom_id"`
			Body json.RawMessage `json:"body"`
		}
		var req chatRequest
		if json.Unmarshal(lines.Bytes(), &q) != nil || json.Unmarshal(q.Body, &req) != nil {
			continue
		}
		line := map[string]any{"id": "batch_req_" + strconv.Itoa(n), "custom_id": q.ID, "response": nil, "error": nil}
		if float64(n) >= fraction*float64(b.Counts.Total) {
			line["error"] = map[string]string{"code": "batch_expired", "message": "This request could not be executed before the completion window expired."}
			writeJSONLine(&errFile, line)
			continue
		}
		f := s.chooseFault(q.Body)
		s.recordRequest(Request{Path: "/v1/batches", Body: q.Body, Fault: f})
		status, response, err := s.completeChat(req, "", f)
		var body any = response
		if f != None && f != Cut && f != Refusal && f != Schema {
			status, body = http.StatusInternalServerError, nil
		} else if err != nil {
			body = map[string]any{"error": map[string]string{"message": err.Error()}}
		}
		line["response"] = map[string]any{"status_code": status, "request_id": "", "body": body}
		if status == http.StatusOK {
			b.Counts.Completed++
			writeJSONLine(&out, line)
		} else {
			b.Counts.Failed++
			writeJSONLine(&errFile, line)
		}
	}
	if out.Len() > 0 {
		id := s.batches.addFile(out.Bytes())
		b.Output = &id
	}
	if errFile.Len() > 0 {
		id := s.batches.addFile(errFile.Bytes())
		b.Errors = &id
	}
}

func writeJSONLine(to *bytes.Buffer, line any) { _ = json.NewEncoder(to).Encode(line) } // maps of JSON values always encode
