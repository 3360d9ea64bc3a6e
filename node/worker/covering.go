package worker

import (
	"context"
	"crypto/sha256"
	"fmt"
	"sync"

	"github.com/recto-edge/recto/internal/extract/read/decode"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/extract"
)

const (
	// maxCoveringDepth limits the nested documents whose emails cover one attachment.
	maxCoveringDepth = 8
	// maxCoveringCache limits the text in a coveringCache, in bytes.
	maxCoveringCache = 32 << 20
)

// coveringEmailOf returns the reference to the email that covers a part of rec, or nil.
func coveringEmailOf(rec doc.Record, part extract.Part) *doc.CoveringEmail {
	if part.CoveringText == "" {
		return rec.CoveringEmail
	}
	return &doc.CoveringEmail{Document: rec.ID, SHA256: digestText(part.CoveringText)}
}

func digestText(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }

// CoveringText returns the subject and the text of the emails to which r was attached, regardless of the access scope.
// It reads them from their original files, which hold the only stored copy. [decode.CoveringTextOmitted] stands for
// an email that is erased or cannot be read. Callers must not store the text.
func (w *Worker) CoveringText(ctx context.Context, r doc.Record) (text string) {
	ctx = sight.Unrestricted(ctx)
	for ref, depth := r.CoveringEmail, 0; ref != nil; depth++ {
		email, _, err := w.cfg.Log.Latest(ctx, ref.Document)
		var texts map[string]string
		if err == nil && email.State != doc.StateErased && depth < maxCoveringDepth {
			texts, err = w.loadCoveringTexts(ctx, email)
		}
		if err != nil {
			w.log.Warn("cannot read the covering email of a document", "id", r.ID, "email", ref.Document, "error", err)
		}
		outer, ok := texts[ref.SHA256]
		if !ok {
			return decode.JoinCoveringTexts(decode.CoveringTextOmitted, text)
		}
		text, ref = decode.JoinCoveringTexts(outer, text), email.CoveringEmail
	}
	return text
}

// loadCoveringTexts returns the covering texts of the parts of email, by digest.
func (w *Worker) loadCoveringTexts(ctx context.Context, email doc.Record) (map[string]string, error) {
	if texts, ok := w.covering.get(email.ID); ok {
		return texts, nil
	}
	ctx, cancel := context.WithTimeout(ctx, w.cfg.FileTimeout)
	defer cancel()
	in, done, err := w.openInput(ctx, email)
	if err != nil {
		return nil, err
	}
	defer done()
	in.SHA256 = "" // cached words have no parts
	words, err := w.cfg.Reader().Words(ctx, in)
	if err != nil {
		return nil, err
	}
	return w.covering.put(email.ID, words.Parts), nil
}

// coveringCache holds covering texts in memory, so that an email is not unpacked again for each of its attachments.
// The zero value is ready for use.
type coveringCache struct {
	mu    sync.Mutex
	texts map[doc.ID]map[string]string // by document, then by digest
	size  int                          // of all texts that were added since the cache was last emptied
}

func (c *coveringCache) get(id doc.ID) (map[string]string, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	texts, ok := c.texts[id]
	return texts, ok
}

// put caches and returns the covering texts of the parts of a document. A full cache is emptied first.
func (c *coveringCache) put(id doc.ID, parts []extract.Part) map[string]string {
	texts, size := map[string]string{}, 0
	for _, part := range parts {
		if digest := digestText(part.CoveringText); part.CoveringText != "" && texts[digest] == "" {
			texts[digest], size = part.CoveringText, size+len(digest)+len(part.CoveringText)
		}
	}
	if len(texts) == 0 {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.size += size; c.texts == nil || c.size > maxCoveringCache {
		c.texts, c.size = map[doc.ID]map[string]string{}, size
	}
	c.texts[id] = texts
	return texts
}

func (c *coveringCache) remove(id doc.ID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.texts, id)
}
