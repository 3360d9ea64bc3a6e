package pdfium

import (
	"bytes"
	"context"
	"fmt"
	"image"

	"github.com/tetratelabs/wazero/api"
)

// Bitmap formats and render flags, as PDFium numbers them.
const (
	bitmapGray   = 1
	bitmapBGRx   = 3
	bitmapBGRA   = 4
	drawAnnots   = 0x01
	reverseBytes = 0x10
	white        = 0xffffffff
)

// Render paints page i (0 for the first) upright, at width x height pixels, as
// *image.Gray or *image.RGBA. The caller has decided that so many pixels may be
// had: 1 byte (grey) or 4 bytes each, once in the instance and once here.
func (d *Document) Render(ctx context.Context, i, width, height int, gray bool) (image.Image, error) {
	return d.RenderRegion(ctx, i, width, height, image.Rect(0, 0, width, height), gray)
}

// RenderRegion returns one region of the image that Render would return, with region as its bounds. Objects outside
// the region cost nothing; in particular, their images are not decoded.
func (d *Document) RenderRegion(ctx context.Context, i, width, height int, region image.Rectangle, gray bool) (image.Image, error) {
	return d.RenderView(ctx, i, View{Width: width, Height: height, Region: region, Gray: gray})
}

// RenderView renders a view of page i (0 for the first). The image has the bounds v.Region.
func (d *Document) RenderView(ctx context.Context, i int, v View) (img image.Image, err error) {
	if err = v.validate(); err == nil {
		err = d.do(ctx, func(in *instance) (err error) {
			if err = d.open(ctx, in, i); err == nil {
				img, err = d.paintLayer(ctx, in, v)
			}
			return err
		})
	}
	if err != nil {
		return nil, fmt.Errorf("render page %d: %w", i+1, err)
	}
	return img, nil
}

// paint renders a view of the current page with its annotations and form fields.
func (d *Document) paint(ctx context.Context, in *instance, v View) (image.Image, error) {
	format, flags := uint64(bitmapBGRx), uint64(drawAnnots|reverseBytes)
	if v.Layer == Text {
		format, flags = bitmapBGRA, 0
	} else if v.Gray {
		format, flags = bitmapGray, drawAnnots
	}
	return paintBitmap(ctx, in, v, format, func(bitmap uint64) error {
		if err := d.paintObjects(ctx, in, bitmap, v, flags); err != nil || !d.form || v.Layer == Text || v.isShifted() {
			return err
		}
		if err := d.forms(ctx, in); err != nil {
			return err
		}
		_, err := in.long(ctx, "FPDF_FFLDraw", uint64(d.formEnv), bitmap, uint64(d.page),
			intArg(-v.Region.Min.X), intArg(-v.Region.Min.Y), intArg(v.Width), intArg(v.Height), 0, flags)
		return err
	})
}

// paintObjects paints the objects of the current page that are not hidden on bitmap.
func (d *Document) paintObjects(ctx context.Context, in *instance, bitmap uint64, v View, flags uint64) error {
	if v.isShifted() {
		return d.renderShifted(ctx, in, bitmap, v, flags)
	}
	_, err := in.long(ctx, "FPDF_RenderPageBitmap", bitmap, uint64(d.page),
		intArg(-v.Region.Min.X), intArg(-v.Region.Min.Y), intArg(v.Width), intArg(v.Height), 0, flags)
	return err
}

// paintBitmap calls paint with an empty bitmap of the size of v.Region, and returns the result.
func paintBitmap(ctx context.Context, in *instance, v View, format uint64, paint func(bitmap uint64) error) (image.Image, error) {
	w, h, background := intArg(v.Region.Dx()), intArg(v.Region.Dy()), uint64(white)
	if format == bitmapBGRA {
		background = 0
	}
	bitmap, err := in.long(ctx, "FPDFBitmap_CreateEx", w, h, format, 0, 0)
	if err != nil {
		return nil, err
	}
	if uint32(bitmap) == 0 {
		return nil, ErrMemory
	}
	if _, err = in.long(ctx, "FPDFBitmap_FillRect", bitmap, 0, 0, w, h, background); err != nil {
		return nil, err
	}
	if err := paint(bitmap); err != nil {
		return nil, err
	}
	img, err := copyOut(in, bitmap, v.Region, format)
	if err != nil {
		return nil, err
	}
	_, err = in.long(ctx, "FPDFBitmap_Destroy", bitmap)
	return img, err
}

func intArg(n int) uint64 { return api.EncodeI32(int32(n)) }

// bitmapRows returns the first rows of a bitmap in the instance's memory. They are valid until the next call of PDFium.
func (in *instance) bitmapRows(bitmap uint64, rows int) (pixels []byte, stride int, err error) {
	size, err := in.quick("FPDFBitmap_GetStride", bitmap)
	if err != nil {
		return nil, 0, err
	}
	buf, err := in.quick("FPDFBitmap_GetBuffer", bitmap)
	if err != nil {
		return nil, 0, err
	}
	pixels, ok := in.mem.Read(uint32(buf), uint32(size)*uint32(rows))
	if !ok {
		return nil, 0, ErrTrapped
	}
	return pixels, int(uint32(size)), nil
}

// copyOut makes a Go image of a bitmap: the instance's memory must not be seen
// from outside.
func copyOut(in *instance, bitmap uint64, bounds image.Rectangle, format uint64) (image.Image, error) {
	height := bounds.Dy()
	view, stride, err := in.bitmapRows(bitmap, height)
	if err != nil {
		return nil, err
	}
	if format == bitmapBGRA {
		img := image.NewAlpha(bounds)
		for y := range height {
			row, from := img.Pix[y*img.Stride:(y+1)*img.Stride], view[y*stride:]
			for x := range row {
				row[x] = from[4*x+3]
			}
		}
		return img, nil
	}
	if format == bitmapGray {
		rows := make([][]byte, height)
		for y := range rows {
			rows[y] = view[y*stride:][:bounds.Dx()]
		}
		return &image.Gray{Pix: bytes.Join(rows, nil), Stride: bounds.Dx(), Rect: bounds}, nil // Join does not clear its result first
	}
	img := image.NewRGBA(bounds)
	for y := range height {
		row := img.Pix[y*img.Stride : (y+1)*img.Stride]
		copy(row, view[y*stride:])
		for x := 3; x < len(row); x += 4 {
			row[x] = 0xff
		}
	}
	return img, nil
}
