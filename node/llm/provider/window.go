package provider

import (
	"context"
	"time"
	"unicode"

	openai "github.com/sashabaranov/go-openai"

	"github.com/recto-edge/recto/node/doc"
)

// Ollama silently drops the start of a prompt that exceeds its context window, and with it the instructions. The only
// sign is the prompt's token count in the response: it is the size of the window or, since Ollama 0.30.11, half of it
// plus two.
//
// Ollama also makes the text and each image a message of its own, and first drops the oldest messages that do not fit. It
// then keeps the images without the document's text, and the count shows nothing.

const (
	// minTruncatedTokens is the fewest tokens that truncation leaves: half of the smallest context window. A lower
	// count may merely exclude a prefix that the server had cached.
	minTruncatedTokens = 1000
	// minUnconfirmedTokens is the count from which a connection test is taken as truncated without a second request.
	minUnconfirmedTokens = 2000
	// halfWindowExtra is the number of tokens that Ollama keeps beyond half of the window.
	halfWindowExtra = 2
	// windowTTL is how long a context window is remembered. An administrator may raise it meanwhile.
	windowTTL = 10 * time.Minute
	// ollamaFingerprint is the system_fingerprint of Ollama's responses.
	ollamaFingerprint = "fp_ollama"
	// probePadding makes a prompt longer by more tokens than halfWindowExtra.
	probePadding = "\nFollow these instructions for every value that the request names."
)

// contextWindow describes the context window of a server that has truncated a prompt.
type contextWindow struct {
	kept    int // the tokens that remained
	tooLong int // the minTokenCount from which prompts are expected to be truncated
	at      time.Time
}

// isKnown reports whether the window was seen recently.
func (w contextWindow) isKnown(now time.Time) bool { return now.Sub(w.at) < windowTTL }

// size returns the tokens that the window holds at most.
func (w contextWindow) size() int {
	if w.kept%512 == 0 || (w.kept+1)%512 == 0 || w.kept%500 == 0 {
		return w.kept + 1
	}
	return 2 * w.kept
}

// excludes reports whether q is so long that sending it would only waste the server's time.
func (w contextWindow) excludes(q doc.LLMRequest, now time.Time) bool {
	return w.isKnown(now) && minPromptTokens(q) >= w.tooLong
}

// wasPromptTruncated reports whether the server of p dropped part of the prompt in q, to which it gave the response r.
// It remembers the window, so that longer requests are divided without being sent.
func (c *Client) wasPromptTruncated(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning, r openai.ChatCompletionResponse) bool {
	isOllama, tokens, least, now := r.SystemFingerprint == ollamaFingerprint, r.Usage.PromptTokens, minPromptTokens(q), time.Now()
	if t.isProbe || !p.LAN && !isOllama {
		return false
	}
	if isOllama && len(q.Pictures) > 0 && !isTest(q) && c.wasTextDropped(ctx, p, q, t, tokens) {
		return true // the text may fit with fewer images, so no window is remembered
	}
	known := c.facts.of(p).window
	var isTruncated bool
	switch {
	case tokens < minTruncatedTokens:
	case tokens < least, known.isKnown(now) && tokens == known.kept:
		isTruncated = true
	case known.isKnown(now) && !isTest(q) && tokens+r.Usage.CompletionTokens > known.size():
		return true // the server dropped the start while it wrote the response
	case !resemblesWindow(tokens, isOllama):
	case isTest(q): // the gate allows no probe
		isTruncated = tokens >= minUnconfirmedTokens
	default:
		isTruncated = c.probeWindow(ctx, p, q, t, tokens)
	}
	c.facts.update(p, func(facts *modelFacts) {
		facts.isOllama = isOllama
		switch w := &facts.window; {
		case isTruncated && !isTest(q):
			// The lower bound keeps one request with unusually many tokens from having all others divided.
			*w = contextWindow{kept: tokens, tooLong: max(least, tokens*2/3), at: now}
		case !isTruncated && least >= w.tooLong: // the window has been raised
			*w = contextWindow{}
		}
	})
	return isTruncated
}

// hasFilledWindow reports whether a truncated response to q ended because the context window was full, as llama-server
// ends it. A shorter prompt helps then, and a higher limit for the response does not.
func hasFilledWindow(p doc.Provider, q doc.LLMRequest, used openai.Usage) bool {
	total := used.PromptTokens + used.CompletionTokens
	return p.LAN && used.CompletionTokens < q.Longest && total >= minTruncatedTokens && resemblesWindow(total, false)
}

// resemblesWindow reports whether a token count is what truncation leaves of a usual context window.
func resemblesWindow(tokens int, isOllama bool) bool {
	for _, size := range []int{tokens, tokens + 1, tokens - halfWindowExtra} {
		if size%512 == 0 || isOllama && size%500 == 0 {
			return true
		}
	}
	return false
}

// probeWindow reports whether the prompt of q, of which the server counted the given tokens, was truncated rather than
// that long by chance. It sends a slightly longer prompt, whose count is the same only after truncation.
func (c *Client) probeWindow(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning, tokens int) bool {
	q.System += probePadding
	return c.countsNoMore(ctx, p, q, t, tokens)
}

// wasTextDropped is like probeWindow, but lengthens the text that precedes the images of q.
func (c *Client) wasTextDropped(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning, tokens int) bool {
	q.User += probePadding
	return tokens > 0 && c.countsNoMore(ctx, p, q, t, tokens)
}

// countsNoMore sends the prompt of q, and reports whether the server counts at most the given tokens.
func (c *Client) countsNoMore(ctx context.Context, p doc.Provider, q doc.LLMRequest, t tuning, tokens int) bool {
	q.Longest, q.Sending.Why = 1, "check whether the server truncated the prompt"
	t.isProbe = true
	// A response of one token always has a fault. Without any response, the first one cannot be trusted.
	response, _ := c.sendOnce(ctx, p, q, t)
	return response.Cost.TokensIn <= tokens
}

func minPromptTokens(q doc.LLMRequest) int { return minTokenCount(q.System + "\n" + q.User) }

// minTokenCount returns a lower bound on the number of LLM tokens in text. It assumes that a token covers at most
// one word or three digits, and that punctuation can share a token only with the next word. For document pages the
// bound is about two thirds of the real count.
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
