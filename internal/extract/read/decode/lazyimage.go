package decode

import (
	"context"
	"crypto/sha256"
	"image"
)

// LazyImage is a page image, or a part of one, that is not rendered yet. The File must be open while it is used.
type LazyImage struct {
	// Render returns the image, in the coordinates of the page.
	Render func(ctx context.Context) (image.Image, error)
}

// Digest returns nil.
//
// Deprecated: Images are recognised by their pixels.
func (l LazyImage) Digest(context.Context) ([]byte, error) { return nil, nil }

// LazyPage returns the result of Image as a LazyImage.
//
// Deprecated: Use Image.
func (p *Page) LazyPage() LazyImage { return LazyImage{p.Image} }

// LazyGreyRegion returns the result of Region, possibly without colour, as a LazyImage.
//
// Deprecated: Use Region.
func (p *Page) LazyGreyRegion(bounds image.Rectangle) LazyImage {
	return LazyImage{func(ctx context.Context) (image.Image, error) { return p.Region(ctx, bounds, true) }}
}

// ImageCache is the type of Input.Images.
//
// Deprecated: Renderings are not cached.
type ImageCache interface {
	Get(key [sha256.Size]byte) (value []byte, found bool)
	Put(key [sha256.Size]byte, value []byte)
}

// ViewDigester is a PDFDocument that recognises embedded images by their streams.
//
// Deprecated: Its methods are never called.
type ViewDigester interface {
	DigestView(ctx context.Context, i, width, height int, region image.Rectangle, dx, dy float64, text bool) ([]byte, error)
	RenderCached(ctx context.Context, i, width, height int, cache ImageCache) (image.Image, error)
}
