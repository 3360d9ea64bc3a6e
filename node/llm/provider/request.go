package provider

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"unicode"

	openai "github.com/sashabaranov/go-openai"

	"github.com/recto-edge/recto/node/doc"
)

// nearZeroTemperature stands in for a temperature of 0, which the library omits, so that providers would default
// to 1.
const nearZeroTemperature = 0.0001

// reasoningTokenBudget is the number of tokens allowed for reasoning, in addition to the response, by reasoning
// effort.
var reasoningTokenBudget = map[string]int{"minimal": 1000, "low": 2000, "medium": 8000, "high": 25000, "xhigh": 32000, "max": 32000}

// Bounds on the tokens for reasoning when a request is repeated because reasoning used up the limit.
const (
	minRetryRoom = 8000
	maxRetryRoom = 32000
)

// tuning holds what earlier responses have shown about a model, beyond its settings.
type tuning struct {
	omitEffort bool // the server rejects the parameters that turn reasoning off
	room       int  // tokens that the model needs for reasoning
}

// reasoningRoom returns the number of tokens that the model of p may use for reasoning.
func (t tuning) reasoningRoom(p doc.Provider) int {
	if p.Abilities.Reasoning {
		return max(t.room, reasoningTokenBudget[p.Abilities.Effort])
	}
	return t.room
}

// buildChatRequest converts the LLM request q to the chat completions API format, using only features that the
// model of p supports. For a server on the local network it turns reasoning off, because reasoning is on by
// default there and uses up the token limit. Some servers reject the parameters that do so; t.omitEffort leaves them
// out.
func buildChatRequest(p doc.Provider, q doc.LLMRequest, t tuning) openai.ChatCompletionRequest {
	user := openai.ChatCompletionMessage{Role: openai.ChatMessageRoleUser, Content: q.User}
	if len(q.Pictures) > 0 {
		user.Content = ""
		user.MultiContent = []openai.ChatMessagePart{{Type: openai.ChatMessagePartTypeText, Text: q.User}}
		for _, jpeg := range q.Pictures {
			user.MultiContent = append(user.MultiContent, openai.ChatMessagePart{
				Type:     openai.ChatMessagePartTypeImageURL,
				ImageURL: &openai.ChatMessageImageURL{URL: "data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(jpeg)},
			})
		}
	}
	r := openai.ChatCompletionRequest{Model: p.Model, Messages: []openai.ChatCompletionMessage{{Role: openai.ChatMessageRoleSystem, Content: q.System}, user}}
	if p.Abilities.Reasoning {
		r.ReasoningEffort = cmp.Or(p.Abilities.Effort, openai.ReasoningEffortNone)
		r.MaxCompletionTokens = q.Longest + t.reasoningRoom(p)
	} else {
		r.MaxTokens, r.Temperature = q.Longest+t.reasoningRoom(p), nearZeroTemperature //nolint:staticcheck // servers on the network know no other limit
		if p.LAN && !t.omitEffort {
			// Ollama reads the first parameter; llama.cpp and vLLM read the second.
			r.ReasoningEffort, r.ChatTemplateKwargs = openai.ReasoningEffortNone, map[string]any{"enable_thinking": false}
		}
	}
	if p.Abilities.Schema {
		r.ResponseFormat = &openai.ChatCompletionResponseFormat{
			Type:       openai.ChatCompletionResponseFormatTypeJSONSchema,
			JSONSchema: &openai.ChatCompletionResponseFormatJSONSchema{Name: "fields", Strict: true, Schema: json.RawMessage(q.Schema)},
		}
	} else {
		r.Messages[0].Content += "\nAnswer with one JSON object of this schema and nothing else:\n" + string(q.Schema)
	}
	return r
}

// minTruncatedTokens is the fewest tokens that truncation leaves: half of the smallest context window. A lower
// count may merely exclude a prefix that the server had cached.
const minTruncatedTokens = 1000

// wasPromptTruncated reports whether an LLM server dropped part of the prompt in q. tokens is the prompt's token
// count as the server reported it; an impossibly low count reveals the loss. Some servers silently drop the start
// of a prompt that exceeds the context window, and with it the instructions.
func wasPromptTruncated(q doc.LLMRequest, tokens int) bool {
	return tokens >= minTruncatedTokens && tokens < minTokenCount(q.System+"\n"+q.User)
}

// minTokenCount returns a lower bound on the number of LLM tokens in text. It assumes that a token covers at most
// one word or three digits, and that punctuation can share a token only with the next word. For document pages the
// bound is about two thirds of the real count. That is enough to detect a server's truncation of the prompt, which
// leaves half.
func minTokenCount(text string) int {
	letter := func(r rune) bool { return unicode.IsLetter(r) || unicode.IsMark(r) }
	punct := func(r rune) bool { return !letter(r) && !unicode.IsDigit(r) && !unicode.IsSpace(r) }
	n, digits, prev := 0, 0, ' '
	for _, r := range text + " " {
		if punct(prev) && !punct(r) && !letter(r) || letter(r) && !letter(prev) {
			n++
		}
		if !unicode.IsDigit(r) {
			digits = 0
		} else if digits++; digits%3 == 1 {
			n++
		}
		prev = r
	}
	return n
}
