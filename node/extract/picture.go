package extract

import (
	"bytes"
	"context"
	"errors"
	"image"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/decode"
	"github.com/recto-edge/recto/node/extract/ocr"
)

// Picture gives page n (1 for the first) as JPEG, at most width pixels wide (0:
// as it was read), turned clockwise by turned degrees as reading its words asked
// for (doc.Page.Turned).
func (r *Reader) Picture(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.encodePage(ctx, in, n, turned, width, (*decode.Page).Image)
}

// DisplayImage is like Picture, but also draws the characters that a PDF has no font for. The image may show text
// outside the boxes of the page's words, so it must not be redacted by those boxes.
func (r *Reader) DisplayImage(ctx context.Context, in Input, n, turned, width int) ([]byte, error) {
	return r.encodePage(ctx, in, n, turned, width, (*decode.Page).DisplayImage)
}

// pageRenderer returns an image of a page.
type pageRenderer func(*decode.Page, context.Context) (image.Image, error)

// encodePage returns the JPEG encoding of the image that render makes of page n.
func (r *Reader) encodePage(ctx context.Context, in Input, n, turned, width int, render pageRenderer) ([]byte, error) {
	f, err := r.open(ctx, in)
	if err != nil {
		return nil, err
	}
	img, err := pagePicture(ctx, f, n, render)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := decode.EncodeJPEG(&out, ocr.Upright(img, turned), width); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

func pagePicture(ctx context.Context, f *decode.File, n int, render pageRenderer) (image.Image, error) {
	if f.NumPages == 0 {
		return nil, doc.Errorf(doc.NotFound, "this document has no pages to show: it contains only structured data")
	}
	p, err := f.Page(ctx, n)
	if err != nil {
		return nil, err
	}
	return render(p, ctx)
}

// OpenFile opens a file with the reader's engines and limits. The caller closes the file.
func (r *Reader) OpenFile(ctx context.Context, in Input) (*decode.File, error) {
	return r.open(ctx, in)
}
