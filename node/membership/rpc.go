package membership

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/recto-edge/recto/node/doc"
)

// Answer writes v as the JSON response to another node's request.
func Answer(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	_ = json.NewEncoder(w).Encode(v) // fails only if the caller has disconnected
}

// WriteError writes err as a JSON doc.Error response to another node's request.
func WriteError(w http.ResponseWriter, err error) {
	reason := doc.Error{Code: doc.Internal, Message: err.Error()}
	if e := (*doc.Error)(nil); errors.As(err, &e) {
		reason = doc.Error{Code: e.Code, Detail: e.Detail, Message: e.Message}
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(reason.Code.HTTPStatus())
	_ = json.NewEncoder(w).Encode(reason)
}

// Answering adapts handle to an HTTP handler that decodes a JSON request from another node and encodes the result
// or error.
func Answering[Q, A any](handle func(context.Context, Q) (A, error)) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var q Q
		if err := json.NewDecoder(io.LimitReader(r.Body, 1<<20)).Decode(&q); err != nil {
			WriteError(w, doc.Errorf(doc.Invalid, "this node cannot parse the request: %w", err))
			return
		}
		a, err := handle(r.Context(), q)
		if err != nil {
			WriteError(w, err)
			return
		}
		Answer(w, a)
	})
}

// Stream responds with err or, if err is nil, with content, which it closes. The receiver must detect truncation.
func Stream(w http.ResponseWriter, content io.ReadCloser, err error) {
	if err != nil {
		WriteError(w, err)
		return
	}
	defer content.Close()
	_, _ = io.Copy(w, content)
}

// Download returns the body of a GET request to the node id. The caller closes the body.
func (m *Members) Download(ctx context.Context, id, path string) (io.ReadCloser, error) {
	resp, err := m.sendRequest(ctx, http.MethodGet, id, path, nil)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode != http.StatusOK {
		defer resp.Body.Close()
		return nil, doc.Errorf(doc.Unavailable, "another node returned %s", resp.Status)
	}
	return resp.Body, nil
}

// Post sends a POST request to another node. id is the node's ID and path is the URL path. body is sent as JSON.
// The JSON response may have up to limit bytes, and is decoded into result unless result is nil.
func (m *Members) Post(ctx context.Context, id, path string, body any, limit int64, result any) error {
	raw, err := json.Marshal(body)
	if err != nil {
		return fmt.Errorf("request %s: %w", path, err)
	}
	return m.callNode(ctx, http.MethodPost, id, path, bytes.NewReader(raw), limit, result)
}

// Get sends a GET request to another node and decodes the JSON response into result. id is the node's ID and path
// is the URL path. The response may have up to limit bytes.
func (m *Members) Get(ctx context.Context, id, path string, limit int64, result any) error {
	return m.callNode(ctx, http.MethodGet, id, path, nil, limit, result)
}

// sendRequest sends an HTTP request to the node with the given ID. The caller closes the response's body.
func (m *Members) sendRequest(ctx context.Context, method, id, path string, body io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, "https://"+id+path, body)
	if err != nil {
		return nil, fmt.Errorf("request %s: %w", path, err)
	}
	resp, err := m.control.HTTP().Do(req)
	if err != nil {
		return nil, fmt.Errorf("call another node: %w", err)
	}
	return resp, nil
}

// callNode sends an HTTP request to the node with the given ID. The JSON response may have up to limit bytes, and
// is decoded into result unless result is nil. An error response is returned as a *doc.Error.
func (m *Members) callNode(ctx context.Context, method, id, path string, body io.Reader, limit int64, result any) error {
	resp, err := m.sendRequest(ctx, method, id, path, body)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	raw, err := io.ReadAll(io.LimitReader(resp.Body, limit+1))
	if err != nil {
		return fmt.Errorf("call another node: %w", err)
	}
	if int64(len(raw)) > limit {
		return doc.Errorf(doc.TooLarge, "the response from another node exceeds %d bytes", limit)
	}
	if resp.StatusCode >= 300 {
		var e doc.Error
		if json.Unmarshal(raw, &e) != nil || e.Code == "" {
			e = doc.Error{Code: doc.Unavailable, Message: "another node returned " + resp.Status}
		}
		return &e
	}
	if result == nil {
		return nil
	}
	if err := json.Unmarshal(raw, result); err != nil {
		return fmt.Errorf("decode response from another node: %w", err)
	}
	return nil
}
