package read

import (
	"bytes"
	"context"
	"errors"
	"image"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/ocr"
)

// Picture returns page n as JPEG, turned clockwise and at most width pixels wide. A width of 0 sets no limit.
func (r *Reader) Picture(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.encodePage(ctx, in, n, func(p *decode.Page) (image.Image, error) {
		img, err := p.Image(ctx)
		if err != nil {
			return nil, err
		}
		return decode.Thumb(ocr.Upright(img, turned), width), nil
	})
}

// DisplayImage is like Picture, but also draws the characters that a PDF has no font for, and renders at the requested size.
func (r *Reader) DisplayImage(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.encodePage(ctx, in, n, func(p *decode.Page) (image.Image, error) { return p.DisplayImage(ctx, turned, width) })
}

// pageRenderer returns an image of a page.
type pageRenderer func(*decode.Page) (image.Image, error)

// encodePage returns the JPEG encoding of the image that render makes of page n.
func (r *Reader) encodePage(ctx context.Context, in Input, n int, render pageRenderer) ([]byte, error) {
	f, err := r.openForImage(ctx, in)
	if err != nil {
		return nil, err
	}
	img, err := pagePicture(ctx, f, n, render)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := decode.EncodeJPEG(&out, img); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

func pagePicture(ctx context.Context, f *decode.File, n int, render pageRenderer) (image.Image, error) {
	if f.NumPages == 0 {
		return nil, doc.Errorf(doc.NotFound, "this document has no pages to show: it contains only structured data")
	}
	p, err := f.PageForImage(ctx, n)
	if err != nil {
		return nil, err
	}
	return render(p)
}
