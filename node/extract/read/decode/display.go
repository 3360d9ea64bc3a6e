package decode

import (
	"context"
	"image"
	"image/draw"
)

// DisplayRenderer is a PDFDocument that can draw characters whose font is not embedded, and which Render leaves blank.
type DisplayRenderer interface {
	// RenderForDisplay is like Render, with fallback fonts.
	RenderForDisplay(ctx context.Context, i, width, height int, gray bool) (image.Image, error)
}

// DisplayImage returns the page for people to look at, turned clockwise and at most maxWidth pixels wide; 0 sets no limit.
// Unlike Image, it uses fallback fonts. A rendered page without colour is an *image.Gray.
func (p *Page) DisplayImage(ctx context.Context, turned, maxWidth int) (image.Image, error) {
	size := turnSize(thumbSize(turnSize(image.Pt(p.Width, p.Height), turned), maxWidth), turned)
	render := p.renderForDisplay
	if render == nil {
		render = p.reducedImage
	}
	img, err := render(ctx, size)
	if err != nil {
		return nil, explain(ctx, err)
	}
	return turn(grayIfColourless(img), turned), nil
}

// reducedImage returns Image at the given size, which is at most that of the page.
func (p *Page) reducedImage(ctx context.Context, size image.Point) (image.Image, error) {
	img, err := p.Image(ctx)
	if err != nil || img.Bounds().Size() == size {
		return img, err
	}
	if photo, ok := img.(*image.YCbCr); ok { // resize is several times faster for RGBA
		converted := image.NewRGBA(photo.Rect)
		draw.Draw(converted, photo.Rect, photo, photo.Rect.Min, draw.Src)
		img = converted
	}
	return resize(img, size), nil
}

// grayIfColourless returns an *image.RGBA whose pixels are all grey as an *image.Gray, and any other image as it is.
func grayIfColourless(img image.Image) image.Image {
	colour, ok := img.(*image.RGBA)
	if !ok {
		return img
	}
	gray := image.NewGray(colour.Rect)
	for y := range colour.Rect.Dy() {
		from, to := colour.Pix[y*colour.Stride:], gray.Pix[y*gray.Stride:][:gray.Stride]
		for x := range to {
			pixel := from[4*x:][:3]
			if pixel[0] != pixel[1] || pixel[0] != pixel[2] {
				return img
			}
			to[x] = pixel[0]
		}
	}
	return gray
}
