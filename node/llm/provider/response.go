package provider

import (
	"encoding/json"
	"slices"
	"strings"

	openai "github.com/sashabaranov/go-openai"

	"github.com/recto-edge/recto/node/doc"
)

// usedTokens returns the tokens that a response is billed for. Gemini counts reasoning only in the total.
func usedTokens(u openai.Usage) doc.Cost {
	used := doc.Cost{TokensIn: u.PromptTokens, TokensOut: max(u.CompletionTokens, u.TotalTokens-u.PromptTokens)}
	if u.PromptTokensDetails != nil {
		used.Cached = u.PromptTokensDetails.CachedTokens
	}
	return used
}

// addReasoning adds to m the member "reasoning" of the first choice in the response body. vLLM and Ollama use that name,
// and the client library reads only "reasoning_content".
func addReasoning(m *openai.ChatCompletionMessage, body []byte) {
	var response struct {
		Choices []struct {
			Message struct {
				Reasoning string `json:"reasoning"`
			} `json:"message"`
		} `json:"choices"`
	}
	if json.Unmarshal(body, &response) == nil && len(response.Choices) > 0 {
		m.ReasoningContent += response.Choices[0].Message.Reasoning
	}
}

// responseText returns the text of the first choice in r without any reasoning, and a lower bound on the tokens that
// the model used for reasoning.
func responseText(r openai.ChatCompletionResponse) (text string, reasoning int) {
	if len(r.Choices) == 0 {
		return "", 0
	}
	m := r.Choices[0].Message
	text, showsReasoning := m.Content, m.ReasoningContent != ""
	for _, part := range m.MultiContent { // Mistral sends a list of chunks
		text += part.Text
		showsReasoning = showsReasoning || part.Type == "thinking"
	}
	if _, after, ok := strings.Cut(text, "</think>"); ok || strings.HasPrefix(strings.TrimSpace(text), "<think>") {
		text, showsReasoning = after, true
	}
	used := usedTokens(r.Usage).TokensOut
	reasoning = used - r.Usage.CompletionTokens
	if d := r.Usage.CompletionTokensDetails; d != nil {
		reasoning = max(reasoning, d.ReasoningTokens)
	}
	if showsReasoning { // a token has at least one byte
		reasoning = max(reasoning, used-len(text))
	}
	return text, reasoning
}

// extractJSON returns the JSON object in a model's response, or a fault. room is the number of tokens that the request
// allowed for reasoning. If the response is truncated or does not match the schema, the text comes with the fault.
func extractJSON(p doc.Provider, r openai.ChatCompletionResponse, schema []byte, room int) (string, *fault) {
	if len(r.Choices) == 0 {
		return "", notModelServerFault(p)
	}
	c := r.Choices[0]
	text, reasoning := responseText(r)
	switch {
	case c.FinishReason == "abort", c.FinishReason == "error": // vLLM and OpenRouter
		return "", serverFault(p, string(c.FinishReason))
	case strings.HasPrefix(string(c.FinishReason), string(openai.FinishReasonContentFilter)): // Gemini appends a reason
		return "", refusalFault(p, "the provider's content filter blocked the response")
	case c.Message.Refusal != "":
		return "", refusalFault(p, "the model refused to answer")
	case c.FinishReason == openai.FinishReasonLength && (strings.TrimSpace(text) == "" || reasoning > room):
		return "", reasoningFault(p)
	case c.FinishReason == openai.FinishReasonLength:
		f := unusableFault("the response was truncated",
			doc.NewCause(causeTruncates, "the responses of %[1]s are truncated", "raise the server's output limit, or choose another model with recto llm setup", p.Name))
		f.err.Detail = doc.DetailCloudTruncated
		return text, f
	}
	// Servers that do not enforce a schema may wrap the object in prose or a code fence.
	from, to := strings.IndexByte(text, '{'), strings.LastIndexByte(text, '}')
	if from < 0 || to < from || !hasRequiredFields([]byte(text[from:to+1]), schema) {
		return text, unusableFault("the response does not match the requested schema",
			doc.NewCause(causeFormat, "%[1]s does not respond in the requested format", "use another model", p.Name))
	}
	return text[from : to+1], nil
}

// hasRequiredFields reports whether text is a JSON object with all the properties that schema requires. A list may
// be missing, because a model without an enforced schema omits empty ones, and so may the statement on payment. The
// caller validates each value, so that one wrong value does not discard the others.
func hasRequiredFields(text, schema []byte) bool {
	var parsed struct {
		Required   []string `json:"required"`
		Properties map[string]struct {
			Type any `json:"type"`
		} `json:"properties"`
	}
	var got map[string]json.RawMessage
	if json.Unmarshal(schema, &parsed) != nil || json.Unmarshal(text, &got) != nil {
		return false
	}
	for _, name := range parsed.Required {
		if _, ok := got[name]; !ok && parsed.Properties[name].Type != "array" && name != "payment" {
			return false
		}
	}
	return true
}

// Codes of the causes for which a model responds, but not usably.
const (
	causeReasons   = "model_thinks"
	causeTruncates = "model_truncates"
	causeFormat    = "model_form"
	causeRefuses   = "model_refuses"
	causeContext   = "model_context"
)

// isUnusable reports whether cause, which may be nil, means that a model responds, but not usably.
func isUnusable(cause *doc.Cause) bool {
	return cause != nil &&
		slices.Contains([]string{causeReasons, causeTruncates, causeFormat, causeRefuses, causeContext}, cause.Code)
}

// unusableFault returns the fault for a response that cannot be used.
func unusableFault(message string, cause *doc.Cause) *fault {
	return &fault{err: &doc.Error{Code: doc.Invalid, Detail: doc.DetailCloudAway, Message: message}, cause: cause}
}

// refusalFault returns the fault for a response that the model or its provider withheld.
func refusalFault(p doc.Provider, message string) *fault {
	return unusableFault(message, doc.NewCause(causeRefuses, "%[1]s refuses to read documents", "choose another model with recto llm setup", p.Name))
}

// reasoningFault returns the fault for a response whose tokens were used up by reasoning.
func reasoningFault(p doc.Provider) *fault {
	cause := doc.NewCause(causeReasons, "%[1]s used all its output tokens for reasoning", "limit its reasoning with recto llm models add %[1]s --reasoning --effort low, then run recto llm requests retry", p.Name)
	if p.Abilities.Reasoning && p.Abilities.Effort == "low" {
		cause = doc.NewCause(causeReasons, "%[1]s used all its output tokens for reasoning", "choose another model with recto llm setup", p.Name)
	}
	return unusableFault("the model used all its output tokens for reasoning", cause)
}
