package decode

import (
	"context"
	"image"
)

// DisplayRenderer is a PDFDocument that can draw characters whose font is not embedded, and which Render leaves blank.
type DisplayRenderer interface {
	// RenderForDisplay is like Render, with fallback fonts.
	RenderForDisplay(ctx context.Context, i, width, height int, gray bool) (image.Image, error)
}

// DisplayImage returns the upright image for people to look at. It differs from Image only by its fallback fonts.
func (p *Page) DisplayImage(ctx context.Context) (image.Image, error) {
	if p.renderForDisplay == nil {
		return p.Image(ctx)
	}
	img, err := p.renderForDisplay(ctx)
	if err != nil {
		return nil, explain(ctx, err)
	}
	return img, nil
}
