package decode

import (
	"fmt"
	"image"
	"image/jpeg"
	"io"

	"golang.org/x/image/draw"
)

// EncodeJPEG writes img as a JPEG. It is meant for showing pages, not for storing them.
func EncodeJPEG(w io.Writer, img image.Image) error {
	if err := jpeg.Encode(w, img, &jpeg.Options{Quality: 80}); err != nil {
		return fmt.Errorf("encode page image: %w", err)
	}
	return nil
}

// Thumb reduces img to at most maxWidth pixels across; a smaller one is given
// back as it is.
func Thumb(img image.Image, maxWidth int) image.Image {
	return resize(img, thumbSize(img.Bounds().Size(), maxWidth))
}

// thumbSize returns size, reduced to at most maxWidth pixels across if that is positive.
func thumbSize(size image.Point, maxWidth int) image.Point {
	if maxWidth <= 0 || size.X <= maxWidth {
		return size
	}
	return image.Pt(maxWidth, max(1, size.Y*maxWidth/size.X))
}

// resize reduces img to the given size.
func resize(img image.Image, size image.Point) image.Image {
	b, r := img.Bounds(), image.Rectangle{Max: size}
	if b.Size() == size {
		return img
	}
	switch img := img.(type) { // those that pages of PDFs are painted as
	case *image.Gray:
		out := image.NewGray(r)
		shrink(out.Pix, r.Dx(), r.Dy(), img.Pix[img.PixOffset(b.Min.X, b.Min.Y):], img.Stride, b.Dx(), b.Dy(), 1)
		return out
	case *image.RGBA:
		out := image.NewRGBA(r)
		shrink(out.Pix, r.Dx(), r.Dy(), img.Pix[img.PixOffset(b.Min.X, b.Min.Y):], img.Stride, b.Dx(), b.Dy(), 4)
		return out
	}
	out := image.NewRGBA(r)
	draw.BiLinear.Scale(out, r, img, b, draw.Src, nil) // averages, so that thin strokes stay
	return out
}

// shrink gives each pixel of a smaller picture the average of what it covers, so that thin
// strokes stay. Both have n bytes a pixel; rows of src begin every stride bytes. It counts in
// parts of which a pixel of src is dw wide and dh high, and one of dst w wide and h high.
func shrink(dst []uint8, dw, dh int, src []uint8, stride, w, h, n int) {
	rows := make([]uint64, w*n)
	for y := range dh {
		clear(rows)
		for from, k := y*h, y*h/dh; from < (y+1)*h; k++ {
			to := min((k+1)*dh, (y+1)*h)
			part := uint64(to - from)
			for i, v := range src[k*stride:][:w*n] {
				rows[i] += part * uint64(v)
			}
			from = to
		}
		for x := range dw {
			for c := range n {
				sum := uint64(w*h) / 2
				for from, k := x*w, x*w/dw; from < (x+1)*w; k++ {
					to := min((k+1)*dw, (x+1)*w)
					sum += uint64(to-from) * rows[k*n+c]
					from = to
				}
				dst[(y*dw+x)*n+c] = uint8(sum / uint64(w*h))
			}
		}
	}
}
