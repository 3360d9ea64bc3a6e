package egress

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// The fixed request of the connection test. It contains no document data, so it may be sent before the policy
// allows anything. The emergency stop, the spending limits and the egress log still apply.
const (
	trialSource = "trial"
	trialAnswer = "1.487,50"
	trialForm   = "\nAnswer with one JSON object of this schema and nothing else:\n" // for models without schema support, as in package provider
	// longTestLines is the number of filler lines in the long test, which then has up to 7,600 tokens. Few documents
	// need more.
	longTestLines = 360
)

// testRequest returns a request of the connection test, in which the amount is followed by filler lines.
func testRequest(fillerLines int) doc.LLMRequest {
	q := prompt.Values{
		Fields: []doc.FieldSpec{{Name: "gross_total", Title: "Gross total", Type: doc.Money}},
		Lines: append([]string{"MwSt 19 %\t237,50 EUR", "Gesamtbetrag\t" + trialAnswer + " EUR"},
			slices.Repeat([]string{"Ohne Berechnung geliefert wie am Vortag vereinbart"}, fillerLines)...),
	}.Request()
	q.Sending = doc.EgressRequest{Source: trialSource, Why: "connection test without a document", Form: doc.CloudText}
	return q
}

// ConnectionTestRequest returns the fixed LLM request that tests the connection to a provider. It contains no
// document data, and is sent like any other request.
func ConnectionTestRequest() doc.LLMRequest { return testRequest(0) }

// LongContextTestRequest is like ConnectionTestRequest, but the amount is followed by several pages of text. A
// server whose context window is too small silently drops the beginning.
func LongContextTestRequest() doc.LLMRequest { return testRequest(longTestLines) }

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
	system, user, test := q.Messages[0].Content, q.Messages[1].Content, ConnectionTestRequest()
	return (system == test.System || system == test.System+trialForm+string(test.Schema)) && (user == test.User || user == LongContextTestRequest().User)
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
