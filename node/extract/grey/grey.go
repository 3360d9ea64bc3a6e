// Package grey gives the brightness of pictures, for those who look for codes, bars and boxes on them.
package grey

import (
	"image"
	"image/color"
	"image/draw"
)

// At gives the brightness of one pixel, 0 to 255.
func At(img image.Image, x, y int) int {
	return int(color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y)
}

// Of gives img in grey on white, with bounds that begin at 0, 0. Where it can, it shares the pixels of img.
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
				luma := 19595*uint32(p[0]) + 38470*uint32(p[1]) + 7471*uint32(p[2]) // as color.GrayModel has it
				gray.Pix[y*gray.Stride+x] = uint8((0x101*luma+1<<15)>>24) + 255 - p[3]
			}
		}
		return gray
	}
	draw.Draw(gray, rect, image.White, image.Point{}, draw.Src)
	draw.Draw(gray, rect, img, b.Min, draw.Over)
	return gray
}
