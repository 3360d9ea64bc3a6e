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
	f, err := r.open(ctx, in)
	if err != nil {
		return nil, err
	}
	img, err := pagePicture(ctx, f, n)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := decode.EncodeJPEG(&out, ocr.Upright(img, turned), width); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

func pagePicture(ctx context.Context, f *decode.File, n int) (image.Image, error) {
	if f.NumPages == 0 {
		return nil, doc.Errorf(doc.NotFound, "this document has no pages to show: it contains only structured data")
	}
	p, err := f.Page(ctx, n)
	if err != nil {
		return nil, err
	}
	return p.Image(ctx)
}
