// Package grey converts images to greyscale for the detection of barcodes, bars and checkboxes.
package grey

import (
	"encoding/binary"
	"image"
	"image/color"
	"image/draw"
	"math"
)

// At returns the brightness of a pixel, from 0 to 255.
func At(img image.Image, x, y int) int {
	if fast, ok := img.(image.RGBA64Image); ok { // allocates nothing
		c := fast.RGBA64At(x, y)
		return int((19595*uint32(c.R) + 38470*uint32(c.G) + 7471*uint32(c.B) + 1<<15) >> 24)
	}
	return int(color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y)
}

// Of returns img in greyscale on a white background, with its origin at (0, 0). The result shares pixels with img
// where possible.
func Of(img image.Image) *image.Gray {
	b := img.Bounds()
	if b.Empty() {
		return image.NewGray(image.Rect(0, 0, 1, 1))
	}
	rect := image.Rect(0, 0, b.Dx(), b.Dy())
	switch src := img.(type) {
	case *image.Gray:
		return &image.Gray{Pix: src.Pix[src.PixOffset(b.Min.X, b.Min.Y):], Stride: src.Stride, Rect: rect}
	case *image.YCbCr:
		return &image.Gray{Pix: src.Y[src.YOffset(b.Min.X, b.Min.Y):], Stride: src.YStride, Rect: rect}
	}
	gray := image.NewGray(rect)
	if src, ok := img.(*image.RGBA); ok {
		for y := range rect.Dy() {
			row := src.Pix[src.PixOffset(b.Min.X, b.Min.Y+y):]
			for x := range rect.Dx() {
				p := row[4*x : 4*x+4 : 4*x+4]
				luma := 19595*uint32(p[0]) + 38470*uint32(p[1]) + 7471*uint32(p[2]) // the weights of color.GrayModel
				gray.Pix[y*gray.Stride+x] = uint8((0x101*luma+1<<15)>>24) + 255 - p[3]
			}
		}
		return gray
	}
	draw.Draw(gray, rect, image.White, image.Point{}, draw.Src)
	draw.Draw(gray, rect, img, b.Min, draw.Over)
	return gray
}

// SkipWhite advances x in steps of eight for as long as the eight pixels of row at x are white, as most of a page is.
func SkipWhite(row []uint8, x int) int {
	for x+8 <= len(row) && binary.LittleEndian.Uint64(row[x:x+8]) == math.MaxUint64 {
		x += 8
	}
	return x
}
