package decode

import (
	"context"
	"crypto/sha256"
	"fmt"
	"image"
	"slices"
)

// ImageCache stores renderings of images for later files that repeat them.
type ImageCache interface {
	Get(key [sha256.Size]byte) (value []byte, found bool)
	Put(key [sha256.Size]byte, value []byte)
}

// ViewDigester is a PDFDocument that recognises embedded images by their streams, without decoding them.
type ViewDigester interface {
	// DigestView returns a digest of what LayerRenderer.RenderShifted would paint, or nil if only rendering can tell.
	DigestView(ctx context.Context, i, width, height int, region image.Rectangle, dx, dy float64, text bool) ([]byte, error)
	// RenderCached is like Render in greyscale, but takes the large images of the page from cache where possible.
	RenderCached(ctx context.Context, i, width, height int, cache ImageCache) (image.Image, error)
}

// LazyImage is a page image, or a part of one, that is not rendered yet. The File must be open while it is used.
type LazyImage struct {
	// Render returns the image, in the coordinates of the page.
	Render func(ctx context.Context) (image.Image, error)
	digest func(ctx context.Context) ([]byte, error) // may be nil
}

// Digest returns a digest of the images, drawings and placement that determine the pixels, or nil if there is none. It
// decodes no image.
func (l LazyImage) Digest(ctx context.Context) ([]byte, error) {
	if l.digest == nil {
		return nil, nil
	}
	return l.digest(ctx)
}

// LazyPage returns the result of Image as a LazyImage.
func (p *Page) LazyPage() LazyImage {
	return LazyImage{p.Image, p.digester(image.Rect(0, 0, p.Width, p.Height), 0, 0, true, "page")}
}

// LazyGreyRegion returns the result of Region, possibly without colour, as a LazyImage.
func (p *Page) LazyGreyRegion(bounds image.Rectangle) LazyImage {
	render := func(ctx context.Context) (image.Image, error) { return p.Region(ctx, bounds, true) }
	return LazyImage{render, p.digester(bounds.Intersect(image.Rect(0, 0, p.Width, p.Height)), 0, 0, true, "grey")}
}

// digester returns the digest function of an image that is derived from a view of the page. derivation must hold all else
// that the image depends on.
func (p *Page) digester(region image.Rectangle, dx, dy float64, text bool, derivation ...any) func(context.Context) ([]byte, error) {
	if p.digestView == nil {
		return nil
	}
	return func(ctx context.Context) ([]byte, error) {
		view, err := p.digestView(ctx, region, dx, dy, text)
		if err != nil {
			return nil, explain(ctx, err)
		}
		if view == nil {
			return nil, nil
		}
		digest := sha256.Sum256(fmt.Appendln(view, derivation...))
		return digest[:], nil
	}
}

// digesterFor returns the engine that recognises the images of a page, or nil if there is no cache or the images are so
// small that rendering them is faster.
func (p *pdfPages) digesterFor(src *PDFPage) ViewDigester {
	const minPixels, minSquarePoints = 60_000, 20_000
	isLarge := func(pic PDFPicture) bool {
		return pic.Width*pic.Height >= minPixels || (pic.Box.X1-pic.Box.X0)*(pic.Box.Y1-pic.Box.Y0) >= minSquarePoints
	}
	if p.images == nil || !slices.ContainsFunc(src.Pictures, isLarge) {
		return nil
	}
	engine, _ := p.d.(ViewDigester)
	return engine
}

// attachDigester sets the function with which page n digests its views, unless the page is turned.
func (p *pdfPages) attachDigester(pg *Page, n int, src *PDFPage) {
	if engine := p.digesterFor(src); engine != nil && pg.Rotation == 0 {
		pg.digestView = func(ctx context.Context, region image.Rectangle, dx, dy float64, text bool) ([]byte, error) {
			ctx, budget := withCPULimit(ctx, p.limits.PageTimeout)
			defer budget.stop()
			return engine.DigestView(ctx, n-1, pg.Width, pg.Height, region, dx, dy, text)
		}
	}
}

// renderGrey renders page n in greyscale, with its large images from the cache where possible.
func (p *pdfPages) renderGrey(ctx context.Context, n int, src *PDFPage, width, height int) (image.Image, error) {
	if engine := p.digesterFor(src); engine != nil {
		return engine.RenderCached(ctx, n-1, width, height, p.images)
	}
	return p.d.Render(ctx, n-1, width, height, true)
}
