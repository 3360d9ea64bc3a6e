package provider

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"

	openai "github.com/sashabaranov/go-openai"

	"github.com/recto-edge/recto/node/doc"
)

// BatchGate is the egress gate for batch requests, and the only path by which they reach a provider.
type BatchGate interface {
	// Upload sends the permitted requests as one file and records in each line its egress log entry or why it was
	// blocked. It returns the provider's file ID, or "" if no request may be sent.
	Upload(ctx context.Context, p doc.Provider, name string, lines []doc.BatchLine) (file string, err error)
	// CallBatchAPI makes a request about a file or batch and returns the response body. The request contains no document
	// data; reason is recorded in the egress log.
	CallBatchAPI(ctx context.Context, p doc.Provider, method, path string, body []byte, reason string) ([]byte, error)
	// RecordOutcome records the outcome of one line and returns its cost.
	RecordOutcome(ctx context.Context, p doc.Provider, l doc.BatchLine, o doc.EgressOutcome) (doc.Cost, error)
}

// Batches is a client for a provider's batch API, which responds within a day at a lower price. It is stateless:
// the caller stores the batch IDs.
type Batches struct{ gate BatchGate }

// NewBatches returns a Batches that sends through gate.
func NewBatches(gate BatchGate) Batches { return Batches{gate} }

// RequestBody returns the JSON chat completion request for q.
func RequestBody(p doc.Provider, q doc.LLMRequest) ([]byte, error) {
	body, err := json.Marshal(buildChatRequest(p, q, tuning{}))
	if err == nil && mayStore(p) {
		body = addParameters(body, noStoreParameter)
	}
	return body, err
}

// ParseUserMessage returns a request with the User and the Pictures of body, which is a result of RequestBody.
func ParseUserMessage(body []byte) (q doc.LLMRequest, err error) {
	var chat struct {
		Messages []openai.ChatCompletionMessage `json:"messages"`
	}
	if err := json.Unmarshal(body, &chat); err != nil {
		return q, fmt.Errorf("decode chat request: %w", err)
	}
	for _, m := range chat.Messages {
		if m.Role != openai.ChatMessageRoleUser {
			continue
		}
		q.User += m.Content
		for _, part := range m.MultiContent {
			if q.User += part.Text; part.ImageURL == nil {
				continue
			}
			jpeg, err := base64.StdEncoding.DecodeString(strings.TrimPrefix(part.ImageURL.URL, imageURLPrefix))
			if err != nil {
				return q, fmt.Errorf("decode image of chat request: %w", err)
			}
			q.Pictures = append(q.Pictures, jpeg)
		}
	}
	return q, nil
}

// Batch is the status of a batch job as the provider reports it.
type Batch struct {
	ID     string `json:"id"`
	Status string `json:"status"`
	Input  string `json:"input_file_id"`
	Output string `json:"output_file_id"`
	Errors string `json:"error_file_id"`
	// Marks holds the metadata set at submission, including the batch's tag.
	Marks map[string]string `json:"metadata"`
	// Wrong holds the errors for which the provider rejected the whole batch.
	Wrong struct {
		Data []struct {
			Code string `json:"code"`
		} `json:"data"`
	} `json:"errors"`
}

// Code returns the provider's error code for rejecting the whole batch, or "" if there is none.
func (b Batch) Code() string {
	for _, e := range b.Wrong.Data {
		if e.Code != "" {
			return e.Code
		}
	}
	return ""
}

// Ended reports whether the batch is in a final state.
func (b Batch) Ended() bool {
	return b.Status == "completed" || b.Status == "expired" || b.Status == "cancelled" || b.Status == "failed"
}

// markName is the metadata key under which a batch carries the caller's tag.
const markName = "recto"

// Submit submits the LLM requests in lines to provider p as one batch job. It returns the job's ID, or "" if
// nothing was sent. tag is a name chosen by the caller, with which Find can locate the job later.
func (s Batches) Submit(ctx context.Context, p doc.Provider, tag string, lines []doc.BatchLine) (id string, err error) {
	file, err := s.gate.Upload(ctx, p, tag+".jsonl", lines)
	if err != nil || file == "" {
		return "", err
	}
	body, err := json.Marshal(map[string]any{
		"input_file_id": file, "endpoint": openai.BatchEndpointChatCompletions, "completion_window": "24h", "metadata": map[string]string{markName: tag},
	})
	if err != nil {
		return "", err
	}
	b, err := s.callBatchAPI(ctx, p, http.MethodPost, "/batches", body, "create a batch from the uploaded file")
	if doc.CodeOf(err) == doc.Invalid { // the uploaded file will never be processed
		err = errors.Join(err, s.DeleteFiles(ctx, p, Batch{Input: file}))
	}
	return b.ID, err
}

// Status returns the current status of the batch job with the given ID.
func (s Batches) Status(ctx context.Context, p doc.Provider, id string) (Batch, error) {
	return s.callBatchAPI(ctx, p, http.MethodGet, "/batches/"+url.PathEscape(id), nil, "check the batch status")
}

// Cancel cancels a batch. The responses completed so far become available shortly afterwards.
func (s Batches) Cancel(ctx context.Context, p doc.Provider, id string) error {
	_, err := s.callBatchAPI(ctx, p, http.MethodPost, "/batches/"+url.PathEscape(id)+"/cancel", []byte("{}"), "cancel the batch: the responses would arrive too late")
	return err
}

// callBatchAPI makes an HTTP request to the batch API of provider p and returns the batch status in the response.
// path is relative to the provider's base URL. reason is recorded in the egress log.
func (s Batches) callBatchAPI(ctx context.Context, p doc.Provider, method, path string, body []byte, reason string) (b Batch, err error) {
	raw, err := s.gate.CallBatchAPI(ctx, p, method, path, body, reason)
	if err == nil && (json.Unmarshal(raw, &b) != nil || b.ID == "") {
		err = doc.Errorf(doc.Unavailable, "%s did not return a valid batch API response", p.Name)
	}
	return b, err
}

// Find returns the batch job that was submitted with tag, among the provider's latest 100 batches, or false if
// there is none.
func (s Batches) Find(ctx context.Context, p doc.Provider, tag string) (Batch, bool, error) {
	raw, err := s.gate.CallBatchAPI(ctx, p, http.MethodGet, "/batches?limit=100", nil, "look for a batch created before this node stopped")
	var list struct {
		Data []Batch `json:"data"`
	}
	if err == nil && json.Unmarshal(raw, &list) != nil {
		err = doc.Errorf(doc.Unavailable, "%s did not return a valid batch API response", p.Name)
	}
	for _, b := range list.Data {
		if b.Marks[markName] == tag {
			return b, true, nil
		}
	}
	return Batch{}, false, err
}

// Responses downloads the LLM responses of the finished batch b. lines holds the requests that were submitted, and
// the result is keyed by index in lines. A request that the provider did not process has no entry. The outcome of
// every request is recorded in the egress log.
func (s Batches) Responses(ctx context.Context, p doc.Provider, b Batch, lines []doc.BatchLine) (map[int]doc.LLMResponse, error) {
	out := map[int]doc.LLMResponse{}
	outcomes := map[int]doc.EgressOutcome{}
	for _, file := range []string{b.Output, b.Errors} {
		if file == "" {
			continue
		}
		raw, err := s.gate.CallBatchAPI(ctx, p, http.MethodGet, "/files/"+url.PathEscape(file)+"/content", nil, "download the batch responses")
		if err != nil {
			return nil, err
		}
		for line := range bytes.Lines(raw) {
			i, a, o, ok := parseResponseLine(p, line, lines)
			if ok {
				outcomes[i] = o
			}
			if ok && (a.Text != "" || a.None != "") {
				out[i] = a
			}
		}
	}
	for i, l := range lines {
		o, ok := outcomes[i]
		if !ok {
			o.Error = "the provider did not process the request: " + b.Status
		}
		cost, err := s.gate.RecordOutcome(ctx, p, l, o)
		if err != nil {
			return nil, err
		}
		if a, ok := out[i]; ok {
			a.Cost = cost
			out[i] = a
		}
	}
	return out, nil
}

// parseResponseLine parses raw, one line of a batch's output or error file. lines holds the requests that were
// submitted, and i is the index of the request that raw answers. a is the model's answer, and o is the outcome for
// the egress log. ok is false if raw is malformed.
func parseResponseLine(p doc.Provider, raw []byte, lines []doc.BatchLine) (i int, a doc.LLMResponse, o doc.EgressOutcome, ok bool) {
	var got struct {
		ID       string `json:"custom_id"`
		Response *struct {
			Status int             `json:"status_code"`
			Body   json.RawMessage `json:"body"`
		} `json:"response"`
		Error *struct {
			Code string `json:"code"`
		} `json:"error"`
	}
	if json.Unmarshal(raw, &got) != nil {
		return 0, a, o, false
	}
	i, err := strconv.Atoi(got.ID)
	if err != nil || i < 0 || i >= len(lines) {
		return 0, a, o, false
	}
	if got.Response == nil {
		o.Error = "the provider did not process the request"
		return i, a, o, true
	}
	o.Status = got.Response.Status
	var resp openai.ChatCompletionResponse
	if o.Status != http.StatusOK || json.Unmarshal(got.Response.Body, &resp) != nil {
		o.Error = fmt.Sprintf("the provider returned status %d", o.Status)
		body := parseErrorBody(got.Response.Body)
		o.Rejected = body.isTooLarge(o.Status) || body.rejectsFormat(o.Status) // sent individually, it is divided or simplified
		if o.Status < http.StatusInternalServerError && o.Status != http.StatusTooManyRequests && !o.Rejected {
			a.None = "the provider rejected the request (status " + strconv.Itoa(o.Status) + ")" // it is repeated individually
		}
		return i, a, o, true
	}
	o.Cost = usedTokens(resp.Usage)
	text, failure := extractJSON(p, resp, []byte("{}"), tuning{}.reasoningRoom(p))
	if failure != nil {
		a.None, a.Truncated, o.Error = failure.err.Message, failure.is(causeTruncates), failure.err.Message
		return i, a, o, true
	}
	a.Text = text
	return i, a, o, true
}

// DeleteFiles deletes the files of a batch at the provider. A failure is harmless, because providers eventually
// delete the files themselves.
func (s Batches) DeleteFiles(ctx context.Context, p doc.Provider, b Batch) error {
	for _, file := range []string{b.Input, b.Output, b.Errors} {
		if file == "" {
			continue
		}
		if _, err := s.gate.CallBatchAPI(ctx, p, http.MethodDelete, "/files/"+url.PathEscape(file), nil, "delete a batch file that is no longer needed"); err != nil {
			return err
		}
	}
	return nil
}
