package reader

import (
	"context"
	"image"
	"sync"

	"github.com/recto-edge/recto/embedded/heic"
)

// photoReader decodes HEIC photos from phones. It loads the decoder on first use.
type photoReader struct {
	dir    string // cache directory for compiled code
	mu     sync.Mutex
	engine *heic.Engine
}

// DecodeHEIC decodes a HEIC photo. allow receives its dimensions in pixels and can reject it by returning an
// error. DecodeHEIC implements decode.Photographs.
func (p *photoReader) DecodeHEIC(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error) {
	engine, err := p.loadEngine()
	if err != nil {
		return nil, err
	}
	return engine.Decode(ctx, file, allow)
}

// loadEngine returns the HEIC decoder, compiling it on first use.
func (p *photoReader) loadEngine() (*heic.Engine, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.engine == nil {
		// Not the page's context: the compiled decoder is shared by all pages.
		engine, err := heic.Open(context.Background(), p.dir)
		if err != nil {
			return nil, err
		}
		p.engine = engine
	}
	return p.engine, nil
}

// Close releases the engine, if it was ever opened.
func (p *photoReader) Close() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.engine == nil {
		return nil
	}
	return p.engine.Close()
}
