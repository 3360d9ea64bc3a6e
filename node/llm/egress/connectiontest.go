package egress

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"image"
	"image/draw"
	"image/jpeg"
	"net/http"
	"reflect"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/value"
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
	return doc.LLMRequest{
		Sending: doc.EgressRequest{Source: trialSource, Why: "connection test without a document", Form: doc.CloudText},
		System:  "You extract fields from a business document. Copy each value exactly as printed, without its label. Answer with one line of JSON.",
		User: "--- fields\ngross_total: Gross total (money)\n--- document\nMwSt 19 % | 237,50 EUR\nGesamtbetrag | " + trialAnswer + " EUR\n" +
			strings.Repeat("Ohne Berechnung geliefert wie am Vortag vereinbart\n", fillerLines) + "--- answer format\n" + `{"gross_total":""}`,
		Schema:  []byte(`{"type":"object","properties":{"gross_total":{"type":"string"}},"required":["gross_total"],"additionalProperties":false}`),
		Longest: 80,
	}
}

// ConnectionTestRequest returns the fixed LLM request that tests the connection to a provider. It contains no
// document data, and is sent like any other request.
func ConnectionTestRequest() doc.LLMRequest { return testRequest(0) }

// LongContextTestRequest is like ConnectionTestRequest, but the amount is followed by several pages of text. A
// server whose context window is too small silently drops the beginning.
func LongContextTestRequest() doc.LLMRequest { return testRequest(longTestLines) }

// ImageTestRequest is like ConnectionTestRequest, but has a blank image attached.
func ImageTestRequest() doc.LLMRequest {
	q := testRequest(0)
	q.Pictures, q.Sending.Form = [][]byte{blankImage()}, doc.CloudImage
	return q
}

var blankImage = sync.OnceValue(func() []byte {
	const side = 64
	blank := image.NewGray(image.Rect(0, 0, side, side))
	draw.Draw(blank, blank.Bounds(), image.White, image.Point{}, draw.Src)
	var b bytes.Buffer
	_ = jpeg.Encode(&b, blank, nil) // a small image always encodes into a buffer
	return b.Bytes()
})

// IsCorrectTestResponse reports whether a response to a test request contains the expected amount. Punctuation is
// ignored, as it is when a value is located on a page.
func IsCorrectTestResponse(text string) bool {
	return strings.Contains(value.Squash(text), value.Squash(trialAnswer))
}

// isConnectionTest reports whether an LLM request is exactly one of the fixed connection tests, and so contains no
// document data. s describes the request, and body is its JSON body.
func isConnectionTest(s doc.EgressRequest, body []byte) bool {
	var q struct {
		Messages []struct {
			Content any `json:"content"`
		} `json:"messages"`
	}
	if s.Source != trialSource || s.Document != "" || json.Unmarshal(body, &q) != nil || len(q.Messages) != 2 {
		return false
	}
	system, user, test := q.Messages[0].Content, q.Messages[1].Content, ConnectionTestRequest()
	imageURL := map[string]any{"url": "data:image/jpeg;base64," + base64.StdEncoding.EncodeToString(blankImage())}
	withImage := []any{map[string]any{"type": "text", "text": test.User}, map[string]any{"type": "image_url", "image_url": imageURL}}
	return (system == test.System || system == test.System+trialForm+string(test.Schema)) &&
		(user == test.User || user == LongContextTestRequest().User || reflect.DeepEqual(user, withImage))
}

// statusAdvice returns advice for an HTTP error status. The provider's own message is not shown because it may
// echo the prompt.
func statusAdvice(status int, p doc.Provider) string {
	switch status {
	case http.StatusForbidden:
		return "access is denied: check the permissions and network rules of the account"
	case http.StatusGone:
		return "the provider has retired the model: choose another one with recto llm setup"
	case http.StatusUnauthorized:
		return "the API key is missing or wrong: set it with recto llm models key " + p.Name
	case http.StatusNotFound:
		return "the provider has no model " + p.Model + ", or the URL is wrong"
	case http.StatusTooManyRequests:
		return "too many requests, or the account has no credit left"
	case http.StatusBadRequest:
		return "the provider rejected the request; check its configured abilities"
	}
	return "try again later"
}
