package mcpserver

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/modelcontextprotocol/go-sdk/mcp"

	"github.com/recto-edge/recto/node/doc"
)

const (
	maxPartBytes   = 32_000 // agents truncate or reject long responses
	maxLongResults = 16
	resultLifetime = 10 * time.Minute // since the last use
)

// pager divides long results into parts. It holds these results in memory, because a second extraction may cost money
// and may return other values. The zero value is ready to use, and is safe for concurrent use.
type pager struct {
	mu      sync.Mutex
	results []*longResult // oldest first
}

type longResult struct {
	id      string
	summary string
	parts   [][]string // the text blocks of each part
	expiry  *time.Timer
	about   []doc.ID // the stored documents whose content the result has
}

// respond returns the first part of a result that consists of a summary, details as JSON, and further text blocks.
func (p *pager) respond(summary string, details any, texts ...string) (*mcp.CallToolResult, error) {
	return p.respondAbout(nil, summary, details, texts...)
}

// respondAbout is like respond, for a result with the content of stored documents.
func (p *pager) respondAbout(about []doc.ID, summary string, details any, texts ...string) (*mcp.CallToolResult, error) {
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	if err := encoder.Encode(details); err != nil {
		return nil, fmt.Errorf("encode the result: %w", err)
	}
	parts := divide(append([]string{encoded.String()}, texts...))
	if len(parts) == 1 {
		return textResult(summary, parts[0]), nil
	}
	r := &longResult{id: rand.Text()[:10], summary: summary, parts: parts, about: about}
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.results) == maxLongResults {
		p.results[0].expiry.Stop()
		p.results = slices.Delete(p.results, 0, 1)
	}
	r.expiry = time.AfterFunc(resultLifetime, func() { p.remove(r) })
	p.results = append(p.results, r)
	return r.part(1), nil
}

func (p *pager) remove(r *longResult) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.results = slices.DeleteFunc(p.results, func(other *longResult) bool { return other == r })
}

// recheck calls check for each stored document of a long result, and discards the result unless check confirms that the
// document may still be read. An error of check leaves the result for another attempt.
func (p *pager) recheck(id string, check func(doc.ID) (isReadable bool, err error)) error {
	p.mu.Lock()
	results := slices.Clone(p.results)
	p.mu.Unlock()
	i := slices.IndexFunc(results, func(r *longResult) bool { return r.id == id })
	if i < 0 {
		return nil // part reports it
	}
	for _, document := range results[i].about {
		isReadable, err := check(document)
		if err != nil {
			return err
		}
		if !isReadable {
			p.remove(results[i])
			return fmt.Errorf("the result was discarded, because document %s is erased or no longer accessible", document)
		}
	}
	return nil
}

// part returns part n of a long result, counted from 1.
func (p *pager) part(id string, n int) (*mcp.CallToolResult, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	i := slices.IndexFunc(p.results, func(r *longResult) bool { return r.id == id })
	if i < 0 {
		return nil, errors.New("the result is unknown or has expired: repeat the original call")
	}
	r := p.results[i]
	if n < 1 || n > len(r.parts) {
		return nil, fmt.Errorf("part must be between 1 and %d", len(r.parts))
	}
	r.expiry.Reset(resultLifetime)
	return r.part(n), nil
}

func (r *longResult) part(n int) *mcp.CallToolResult {
	summary := fmt.Sprintf("%s\nThis is part %d of %d.", r.summary, n, len(r.parts))
	if n < len(r.parts) {
		summary += fmt.Sprintf(` For the next part, call continue_result with {"result":%q,"part":%d}.`, r.id, n+1)
	}
	return textResult(summary, r.parts[n-1])
}

func textResult(summary string, blocks []string) *mcp.CallToolResult {
	result := &mcp.CallToolResult{Content: []mcp.Content{&mcp.TextContent{Text: summary}}}
	for _, block := range blocks {
		result.Content = append(result.Content, &mcp.TextContent{Text: block})
	}
	return result
}

// divide distributes text blocks over parts of at most maxPartBytes.
func divide(blocks []string) (parts [][]string) {
	var part []string
	free := maxPartBytes
	for _, block := range blocks {
		for len(block) > free {
			if end := findBreak(block, free); end > 0 {
				part, block = append(part, block[:end]), block[end:]
			}
			parts, part, free = append(parts, part), nil, maxPartBytes
		}
		if block != "" {
			part, free = append(part, block), free-len(block)
		}
	}
	return append(parts, part)
}

// findBreak returns where to divide a text that is longer than limit. It prefers the end of a line, a JSON value or a
// word, so that no number is cut in two.
func findBreak(text string, limit int) int {
	for _, separator := range []string{"\n", "},", `",`, " ", ","} {
		if i := strings.LastIndex(text[:limit], separator); i > limit/2 {
			return i + len(separator)
		}
	}
	end := limit
	for end > max(0, limit-utf8.UTFMax) && !utf8.RuneStart(text[end]) {
		end--
	}
	return end
}
