package read

import (
	"context"
	"io"
	"sync"

	"github.com/recto-edge/recto/node/extract/read/decode"
)

// LayoutCache holds the pages of one text or Office file between requests for page images. Opening such a file lays
// out all its pages, so without the cache the time to view it grows with the square of its length. The zero value is
// ready for use, and safe for concurrent use.
type LayoutCache struct {
	mu          sync.Mutex
	file        *decode.File
	hasNoLayout bool // the file is of another kind, such as a PDF
}

// Attach returns content as an Input.R whose page images use the cache. The content and the options of the Input must
// be the same each time.
func (c *LayoutCache) Attach(content io.ReaderAt) io.ReaderAt { return cachedContent{content, c} }

type cachedContent struct {
	io.ReaderAt
	cache *LayoutCache
}

// openForImage is like Open, but uses the LayoutCache that is attached to in.R, if there is one.
func (r *Reader) openForImage(ctx context.Context, in Input) (*decode.File, error) {
	content, ok := in.R.(cachedContent)
	if !ok || in.Password != "" || in.Encoding.Chosen != "" {
		return r.Open(ctx, in)
	}
	in.R = content.ReaderAt
	c := content.cache
	c.mu.Lock()
	if c.hasNoLayout {
		c.mu.Unlock()
		return r.Open(ctx, in)
	}
	defer c.mu.Unlock()
	if c.file == nil {
		f, err := r.Open(ctx, in)
		if err != nil {
			return nil, err
		}
		if c.hasNoLayout = f.Kind != decode.KindText && f.Kind != decode.KindOffice; c.hasNoLayout {
			return f, nil
		}
		c.file = f
	}
	// Each copy has its own time limit. The copies share the pages, which neither rendering nor Close changes.
	return new(*c.file), nil
}
