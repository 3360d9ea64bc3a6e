// Package rgb unpacks rows of an image to three bytes per pixel, quickly for the image types that decoders return.
package rgb

import (
	"bytes"
	"image"
	"image/color"
)

// Row fills dst with the red, green and blue of every step-th pixel of row y, from column x on. Transparent pixels
// are composited on white. All the pixels must lie within the bounds of img.
func Row(dst []uint8, img image.Image, x, y, step int) {
	switch m := img.(type) {
	case *image.Gray:
		rowGray(dst, m.Pix[m.PixOffset(x, y):], step)
	case *image.RGBA:
		for i := m.PixOffset(x, y); len(dst) >= 3; dst, i = dst[3:], i+4*step {
			p := m.Pix[i : i+4 : i+4]
			white := 0xff - p[3]
			dst[0], dst[1], dst[2] = p[0]+white, p[1]+white, p[2]+white
		}
	case *image.YCbCr:
		rowYCbCr(dst, m, x, y, step)
	default:
		for ; len(dst) >= 3; dst, x = dst[3:], x+step {
			r, g, b, a := m.At(x, y).RGBA()
			white := 0xffff - a
			dst[0], dst[1], dst[2] = uint8((r+white)>>8), uint8((g+white)>>8), uint8((b+white)>>8)
		}
	}
}

func rowGray(dst, levels []uint8, step int) {
	for i, k := 0, 0; k+3 <= len(dst); i, k = i+step, k+3 {
		v, pixel := levels[i], dst[k:k+3:k+3]
		pixel[0], pixel[1], pixel[2] = v, v, v
	}
}

func rowYCbCr(dst []uint8, m *image.YCbCr, x, y, step int) {
	const neutral = 0x80
	shift := ChromaShift(m) & 3 // the mask spares a range check
	lumaRow, chromaRow := m.YOffset(x, y)-x, m.COffset(m.Rect.Min.X, y)-m.Rect.Min.X>>shift
	luma, blue, red := m.Y, m.Cb, m.Cr
	if last := x + (len(dst)/3-1)*step; last >= x {
		from, to := chromaRow+x>>shift, chromaRow+last>>shift+1
		if bytes.Count(blue[from:to], []byte{neutral})+bytes.Count(red[from:to], []byte{neutral}) == 2*(to-from) {
			rowGray(dst, luma[lumaRow+x:], step)
			return
		}
	}
	for ; len(dst) >= 3; dst, x = dst[3:], x+step {
		v, cb, cr := luma[lumaRow+x], blue[chromaRow+x>>shift], red[chromaRow+x>>shift]
		if cb == neutral && cr == neutral { // like most of a scan
			dst[0], dst[1], dst[2] = v, v, v
		} else {
			dst[0], dst[1], dst[2] = color.YCbCrToRGB(v, cb, cr)
		}
	}
}

// ChromaShift returns the number of bits by which a column of m is shifted right to index its chroma planes.
func ChromaShift(m *image.YCbCr) int {
	switch m.SubsampleRatio {
	case image.YCbCrSubsampleRatio422, image.YCbCrSubsampleRatio420:
		return 1
	case image.YCbCrSubsampleRatio411, image.YCbCrSubsampleRatio410:
		return 2
	default:
		return 0
	}
}
