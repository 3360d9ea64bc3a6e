package reader

import (
	"context"
	"errors"
	"image"
	"path/filepath"
	"sync"

	"github.com/recto-edge/recto/embedded/heic"
)

// photoReader decodes HEIC and AVIF photos. It implements decode.Photographs.
type photoReader struct{ heic, avif lazyDecoder }

// newPhotoReader returns a photoReader that caches its compiled decoders below engineDir.
func newPhotoReader(engineDir string) *photoReader {
	return &photoReader{
		heic: lazyDecoder{dir: filepath.Join(engineDir, "heic"), open: heic.Open},
		avif: lazyDecoder{dir: filepath.Join(engineDir, "avif"), open: heic.OpenAVIF},
	}
}

// DecodeHEIC decodes a HEIC photo. allow receives its dimensions in pixels and can reject it by returning an
// error.
func (p *photoReader) DecodeHEIC(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error) {
	return p.heic.decode(ctx, file, allow)
}

// DecodeAVIF is like DecodeHEIC for an AVIF image, but does not apply the file's rotation.
func (p *photoReader) DecodeAVIF(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error) {
	return p.avif.decode(ctx, file, allow)
}

// Close releases the decoders that were opened.
func (p *photoReader) Close() error { return errors.Join(p.heic.close(), p.avif.close()) }

// lazyDecoder is an image decoder that is loaded on first use.
type lazyDecoder struct {
	dir    string // cache directory for compiled code
	open   func(ctx context.Context, dir string) (*heic.Engine, error)
	mu     sync.Mutex
	engine *heic.Engine
}

// decode decodes an image file, if allow accepts its dimensions.
func (d *lazyDecoder) decode(ctx context.Context, file []byte, allow func(w, h int) error) (image.Image, error) {
	engine, err := d.loadEngine()
	if err != nil {
		return nil, err
	}
	return engine.Decode(ctx, file, allow)
}

// loadEngine returns the decoder, compiling it on first use.
func (d *lazyDecoder) loadEngine() (*heic.Engine, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.engine == nil {
		// Not the page's context: the compiled decoder is shared by all pages.
		engine, err := d.open(context.Background(), d.dir)
		if err != nil {
			return nil, err
		}
		d.engine = engine
	}
	return d.engine, nil
}

// close releases the engine, if it was ever opened.
func (d *lazyDecoder) close() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.engine == nil {
		return nil
	}
	return d.engine.Close()
}
