package llmtest

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"image"
	_ "image/jpeg" // pictures arrive in these forms
	_ "image/png"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"
)

const maxBody = 32 << 20

// chatRequest holds the request fields that the fake server understands. Like real providers, it ignores the rest.
type chatRequest struct {
	Model               string    `json:"model"`
	Messages            []message `json:"messages"`
	MaxTokens           int       `json:"max_tokens"`
	MaxCompletionTokens int       `json:"max_completion_tokens"`
	Temperature         *float64  `json:"temperature"`
	ReasoningEffort     string    `json:"reasoning_effort"`
	Stream              bool      `json:"stream"`
	ResponseFormat      struct {
		Type       string `json:"type"`
		JSONSchema struct {
			Name   string          `json:"name"`
			Strict bool            `json:"strict"`
			Schema json.RawMessage `json:"schema"`
		} `json:"json_schema"`
	} `json:"response_format"`
}

type message struct {
	Role    string          `json:"role"`
	Content json.RawMessage `json:"content"`
}

// parseContent returns the text of a message and the dimensions of its images.
func (m message) parseContent() (text string, images []image.Config, err error) {
	if json.Unmarshal(m.Content, &text) == nil {
		return text, nil, nil
	}
	var list []struct {
		Type     string `json:"type"`
		Text     string `json:"text"`
		ImageURL struct {
			URL string `json:"url"`
		} `json:"image_url"`
	}
	if err := json.Unmarshal(m.Content, &list); err != nil {
		return "", nil, fmt.Errorf("content is neither a string nor a list of parts")
	}
	for _, p := range list {
		switch p.Type {
		case "text":
			text += p.Text
		case "image_url":
			_, data, ok := strings.Cut(p.ImageURL.URL, ";base64,")
			if !ok {
				return "", nil, fmt.Errorf("an image must be a data URL")
			}
			c, _, err := image.DecodeConfig(base64.NewDecoder(base64.StdEncoding, strings.NewReader(data)))
			if err != nil {
				return "", nil, fmt.Errorf("the image cannot be decoded")
			}
			images = append(images, c)
		default:
			return "", nil, fmt.Errorf("unknown part %q", p.Type)
		}
	}
	return text, images, nil
}

// handleChat serves POST /v1/chat/completions.
func (s *Server) handleChat(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxBody))
	if err != nil {
		writeAPIError(w, http.StatusRequestEntityTooLarge, "invalid_request_error", "", "The request is too large.")
		return
	}
	f := s.chooseFault(body)
	s.recordRequest(Request{Path: r.URL.Path, Body: body, Header: r.Header.Clone(), Fault: f})
	if injectHTTPFault(w, r, f) {
		return
	}
	var q chatRequest
	if err := json.Unmarshal(body, &q); err != nil {
		writeAPIError(w, http.StatusBadRequest, "invalid_request_error", "", "We could not parse the JSON body of your request.")
		return
	}
	status, answer, err := s.completeChat(q, r.Header.Get(DocumentHeader), f)
	var rejected rejection
	switch {
	case errors.As(err, &rejected):
		rejected.write(w)
	case err != nil:
		writeAPIError(w, status, "invalid_request_error", "", err.Error())
	case f == Trickle:
		b, err := json.Marshal(answer)
		if err == nil {
			trickleResponse(w, r, b)
		}
	default:
		writeJSON(w, http.StatusOK, answer)
	}
}

// object is a JSON object in a response.
type object = map[string]any

// completeChat produces the fake LLM's response to the chat request q. document is the key of the correct values
// in Config.Labels, or "" if unknown. f is the failure to simulate, if any. For a request that a real provider
// would reject, it returns that provider's HTTP status and error.
func (s *Server) completeChat(q chatRequest, document string, f Fault) (status int, out object, err error) {
	m, ok := s.findModel(q.Model)
	if !ok || !m.Ends.IsZero() && time.Now().After(m.Ends) {
		return http.StatusNotFound, out, fmt.Errorf("the model %q does not exist or you do not have access to it", q.Model)
	}
	if err := m.validateRequest(q); err != nil {
		return http.StatusBadRequest, out, err
	}
	if err := m.checkFormat(q); err != nil {
		return http.StatusBadRequest, out, err
	}
	text, system, tokens := "", "", 3
	for _, msg := range q.Messages {
		t, images, err := msg.parseContent()
		if err != nil {
			return http.StatusBadRequest, out, err
		}
		if len(images) > 0 && m.Blind {
			return http.StatusBadRequest, out, fmt.Errorf("%s does not support images", m.ID)
		}
		for _, p := range images {
			tokens += ImageTokens(p.Width, p.Height)
		}
		if msg.Role == "user" {
			text += t
		} else {
			system += t
		}
		tokens += 4 + Tokens(t)
	}
	schema := q.ResponseFormat.JSONSchema
	if err := checkStrictSchema(schema.Schema); err != nil && schema.Strict {
		return http.StatusBadRequest, out, fmt.Errorf("invalid schema for response_format %q: %w", schema.Name, err)
	}
	if !m.isOllama() { // which turns the schema into a grammar
		tokens += Tokens(string(schema.Schema))
	}
	kept, err := m.fitToContext(tokens, m.outputLimit(q))
	if err != nil {
		return http.StatusBadRequest, out, err
	}
	if kept < tokens {
		text, tokens = text[len(text)-len(text)*kept/max(kept, Tokens(text)):], kept
	}
	if schema.Schema == nil {
		schema.Schema = schemaIn(system)
	}
	message, finish, used := m.generate(q, s.responderFor(text).respond(text, schema.Schema, document), f)
	fingerprint := "fp_1"
	if m.isOllama() {
		fingerprint = "fp_ollama"
	}
	return http.StatusOK, object{
		"id": "chatcmpl-1", "system_fingerprint": fingerprint, "object": "chat.completion", "created": time.Now().Unix(), "model": m.ID,
		"choices": []object{{"index": 0, "message": message, "finish_reason": finish}},
		"usage":   object{"prompt_tokens": tokens, "completion_tokens": used, "total_tokens": tokens + used},
	}, nil
}

// generate returns the message in which the model answers q with content, or fails with f, the reason why the message
// ends, and its tokens.
func (m Model) generate(q chatRequest, content string, f Fault) (message object, finish string, tokens int) {
	message, finish = object{"role": "assistant", "content": content, "refusal": nil}, "stop"
	limit, reasoning := m.outputLimit(q), m.reasoningTokens(q)
	switch tokens = Tokens(content) + reasoning; {
	case f == Refusal:
		message["content"], message["refusal"] = nil, "I'm sorry, but I can't help with that."
	case limit > 0 && tokens > limit: // reasoning may have used up all output tokens
		message["content"], finish, tokens = content[:len(content)*max(0, limit-reasoning)/max(1, Tokens(content))], "length", limit
	case f == Cut:
		message["content"], finish = content[:len(content)/2], "length"
	case f == Schema:
		message["content"] = `The answer is {"value": "12.00"}.`
	}
	return message, finish, tokens
}

// reasoningTokens returns the number of reasoning tokens that the model spends on a request.
func (m Model) reasoningTokens(q chatRequest) int {
	if q.ReasoningEffort == "none" && !m.Always {
		return 0
	}
	return m.Thinks
}

// validateRequest returns an error if the model does not support the request's parameters.
func (m Model) validateRequest(q chatRequest) error {
	switch {
	case len(q.Messages) == 0:
		return fmt.Errorf("messages must not be empty")
	case q.Stream:
		return fmt.Errorf("the fake provider does not support streaming")
	case len(m.Efforts) > 0 && !slices.Contains(m.Efforts, q.ReasoningEffort):
		return fmt.Errorf("unsupported value: 'reasoning_effort' does not support %q with this model", q.ReasoningEffort)
	case m.Plain:
		return nil
	case q.MaxTokens > 0:
		return fmt.Errorf("unsupported parameter: 'max_tokens' is not supported with this model, use 'max_completion_tokens' instead")
	case q.Temperature != nil && q.ReasoningEffort != "none":
		return fmt.Errorf("unsupported parameter: 'temperature' is not supported with this model")
	}
	return nil
}

// checkStrictSchema enforces the rules of a provider's strict mode on a JSON schema: every object must require all
// its properties and forbid others, and pattern and maxLength must not be used.
func checkStrictSchema(raw json.RawMessage) error {
	var n struct {
		Type                 any                        `json:"type"`
		Properties           map[string]json.RawMessage `json:"properties"`
		Required             []string                   `json:"required"`
		AdditionalProperties *bool                      `json:"additionalProperties"`
		Items                json.RawMessage            `json:"items"`
		AnyOf                []json.RawMessage          `json:"anyOf"`
		Defs                 map[string]json.RawMessage `json:"$defs"`
		Pattern              *string                    `json:"pattern"`
		MaxLength            *int                       `json:"maxLength"`
	}
	switch {
	case json.Unmarshal(raw, &n) != nil:
		return fmt.Errorf("not a valid JSON schema")
	case n.Type == "object" && (n.AdditionalProperties == nil || *n.AdditionalProperties):
		return fmt.Errorf("'additionalProperties' is required to be supplied and to be false")
	case n.Pattern != nil || n.MaxLength != nil:
		return fmt.Errorf("'pattern' and 'maxLength' are not permitted")
	}
	children := n.AnyOf
	if n.Items != nil {
		children = append(children, n.Items)
	}
	for _, definition := range n.Defs {
		children = append(children, definition)
	}
	for name, p := range n.Properties {
		if !slices.Contains(n.Required, name) {
			return fmt.Errorf("'required' is required to include every key in properties; missing %q", name)
		}
		children = append(children, p)
	}
	for _, child := range children {
		if err := checkStrictSchema(child); err != nil {
			return err
		}
	}
	return nil
}
