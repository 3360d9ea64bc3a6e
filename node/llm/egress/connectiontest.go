package egress

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// The fixed request of the connection test. It contains no document data, so it may be sent before the policy
// allows anything. The emergency stop, the spending limits and the egress log still apply.
const (
	trialSource = "trial"
	trialAnswer = "1.487,50"
	trialSystem = "You copy values out of numbered lines of one business document. For each field give the number of the line and the characters exactly as printed there."
	trialUser   = "total_gross: amount to pay (money)\n16|62,68|MwSt 19 % 237,50 EUR\n17|62,71|Gesamtbetrag " + trialAnswer + " EUR"
	trialSchema = `{"type":"object","additionalProperties":false,"required":["total_gross"],"properties":{"total_gross":{"$ref":"#/$defs/found"}},` +
		`"$defs":{"found":{"anyOf":[{"type":"object","additionalProperties":false,"required":["line","text"],"properties":{"line":{"type":"integer"},"text":{"type":"string"}}},{"type":"null"}]}}}`
	trialForm   = "\nAnswer with one JSON object of this schema and nothing else:\n" // for models without schema support, as in package provider
	trialLength = 80                                                                 // response tokens, as for a request about one field
)

// ConnectionTestRequest returns the fixed LLM request that tests the connection to a provider. It contains no
// document data, and is sent like any other request.
func ConnectionTestRequest() doc.LLMRequest {
	return doc.LLMRequest{
		System: trialSystem, User: trialUser, Schema: []byte(trialSchema), Longest: trialLength,
		Sending: doc.EgressRequest{Source: trialSource, Why: "connection test without a document", Form: doc.CloudText},
	}
}

// LongContextTestRequest is like ConnectionTestRequest, but the amount is followed by several pages of text. A
// server whose context window is too small silently drops the beginning.
func LongContextTestRequest() doc.LLMRequest {
	q := ConnectionTestRequest()
	q.User = longTestPrompt
	return q
}

// longTestPrompt has about 9,000 tokens; few documents need more.
var longTestPrompt = func() string {
	const lines, first = 420, 18
	var b strings.Builder
	b.WriteString(trialUser)
	for n := range lines {
		fmt.Fprintf(&b, "\n%d|10,72|Ohne Berechnung geliefert wie am Vortag vereinbart", n+first)
	}
	return b.String()
}()

// IsCorrectTestResponse reports whether a response to a test request contains the expected amount.
func IsCorrectTestResponse(text string) bool { return strings.Contains(text, trialAnswer) }

// isConnectionTest reports whether an LLM request is exactly one of the fixed connection tests, and so contains no
// document data. s describes the request, and body is its JSON body.
func isConnectionTest(s doc.EgressRequest, body []byte) bool {
	var q struct {
		Messages []struct {
			Role    string `json:"role"`
			Content string `json:"content"`
		} `json:"messages"`
	}
	if s.Source != trialSource || s.Document != "" || json.Unmarshal(body, &q) != nil || len(q.Messages) != 2 {
		return false
	}
	system := q.Messages[0].Content
	return (system == trialSystem || system == trialSystem+trialForm+trialSchema) && (q.Messages[1].Content == trialUser || q.Messages[1].Content == longTestPrompt)
}

// statusAdvice returns advice for an HTTP error status. The provider's own message is not shown because it may
// echo the prompt.
func statusAdvice(status int, p doc.Provider) string {
	switch status {
	case http.StatusUnauthorized, http.StatusForbidden:
		return "the API key is missing or wrong: set it with recto llm key " + p.Name
	case http.StatusNotFound:
		return "the provider has no model " + p.Model + ", or the URL is wrong"
	case http.StatusTooManyRequests:
		return "too many requests, or the account has no credit left"
	case http.StatusBadRequest:
		return "the provider rejected the request; check its configured abilities"
	}
	return "try again later"
}
