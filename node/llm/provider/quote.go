package provider

import (
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// A provider's error message may repeat the API key or a part of the request. Errors reach the status pages and the log,
// which no erasure covers, so a message is quoted only without both.

const (
	maxQuoteLength = 300 // in characters
	omission       = "…"
	// minFragmentLength is the length from which a word counts as the document's even if it is only part of one there.
	minFragmentLength = 4
)

var (
	// secretPattern matches credentials in a URL or a header, the usual API keys, and encoded data.
	secretPattern = regexp.MustCompile(`(?i)[^\s/]+:[^\s/]+@|bearer \S+|\b(sk-|AIza|gsk_|hf_)\S+|[a-z0-9+=_]{32,}\S*`)
	// spaceEscapePattern and escapedWordPattern match the escapes in a request that a server repeats as JSON or Python.
	spaceEscapePattern = regexp.MustCompile(`\\+[nrt]`)
	escapedWordPattern = regexp.MustCompile(`\S*\\[ux][0-9a-fA-F]{2}\S*`)
	wordPattern        = regexp.MustCompile(`[\pL\pM\pN]+`)
	omissionsPattern   = regexp.MustCompile(omission + `([^\pL\pN]*` + omission + `)+`)
)

// sentKey returns the API key that the gate has added to the request of resp, or "".
func sentKey(resp *http.Response) string {
	if resp.Request == nil {
		return ""
	}
	h := resp.Request.Header
	return strings.TrimPrefix(h.Get("Authorization"), "Bearer ") + h.Get("Api-Key")
}

// quoteReply returns the provider's error message for q in quotation marks, without secrets and without the document's
// words. It returns "" if nothing remains.
func quoteReply(message, key string, q doc.LLMRequest) string {
	if key != "" {
		message = strings.ReplaceAll(message, key, omission)
	}
	message = secretPattern.ReplaceAllString(spaceEscapePattern.ReplaceAllString(message, " "), omission)
	message = strings.Join(strings.FieldsFunc(message, func(r rune) bool { return r == ' ' || !unicode.IsPrint(r) }), " ")
	if runes := []rune(message); len(runes) > maxQuoteLength {
		message = string(runes[:maxQuoteLength]) + omission
	}
	if !isTest(q) {
		message = omitDocumentWords(escapedWordPattern.ReplaceAllString(message, omission), q)
	}
	if !wordPattern.MatchString(message) {
		return ""
	}
	return strconv.Quote(omissionsPattern.ReplaceAllString(message, omission))
}

// omitDocumentWords replaces the words of message that the text of q contains, except the words of its instructions.
func omitDocumentWords(message string, q doc.LLMRequest) string {
	text := strings.ToLower(q.User)
	inText, inInstructions := collectWords(text), collectWords(strings.ToLower(q.System))
	return wordPattern.ReplaceAllStringFunc(message, func(word string) string {
		lower := strings.ToLower(word)
		isCommon := inInstructions[lower] && !strings.ContainsFunc(lower, unicode.IsDigit)
		if !isCommon && (inText[lower] || len(lower) >= minFragmentLength && strings.Contains(text, lower)) {
			return omission
		}
		return word
	})
}

func collectWords(text string) map[string]bool {
	words := map[string]bool{}
	for _, word := range wordPattern.FindAllString(text, -1) {
		words[word] = true
	}
	return words
}
