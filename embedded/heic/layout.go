package heic

import "image"

// libheif's constants for colour spaces and chroma subsampling.
const (
	colourYCbCr = 0
	colourGrey  = 2
	chroma422   = 2
	chroma444   = 3
)

// pixelLayout describes how a decoded image's pixels are laid out in memory. Rows are padded to a multiple of 16
// bytes.
type pixelLayout struct {
	w, h int
	// colour is libheif's constant for the colour space.
	colour int
	ratio  image.YCbCrSubsampleRatio
}

// newPixelLayout returns the memory layout of a decoded image that is w pixels wide and h pixels high. colour is
// libheif's constant for the colour space, and chroma is its constant for the chroma subsampling.
func newPixelLayout(w, h, colour, chroma int) pixelLayout {
	s := pixelLayout{w: w, h: h, colour: colour, ratio: image.YCbCrSubsampleRatio420}
	switch chroma {
	case chroma422:
		s.ratio = image.YCbCrSubsampleRatio422
	case chroma444:
		s.ratio = image.YCbCrSubsampleRatio444
	}
	return s
}

// alignTo16 rounds n up to a multiple of 16.
func alignTo16(n int) int { return (n + 15) &^ 15 }

// chromaPlaneSize returns the stride and row count of each chroma plane of a YCbCr image.
func (s pixelLayout) chromaPlaneSize() (stride, rows int) {
	switch s.ratio {
	case image.YCbCrSubsampleRatio444:
		return alignTo16(s.w), s.h
	case image.YCbCrSubsampleRatio422:
		return alignTo16((s.w + 1) / 2), s.h
	}
	return alignTo16((s.w + 1) / 2), (s.h + 1) / 2
}

// size returns the size of the pixel data in bytes.
func (s pixelLayout) size() int {
	switch s.colour {
	case colourYCbCr:
		stride, rows := s.chromaPlaneSize()
		return alignTo16(s.w)*s.h + 2*stride*rows
	case colourGrey:
		return alignTo16(s.w) * s.h
	}
	return alignTo16(4*s.w) * s.h
}

// image wraps pix, without copying, in the image type that matches the layout.
func (s pixelLayout) image(pix []byte) image.Image {
	r := image.Rect(0, 0, s.w, s.h)
	switch s.colour {
	case colourYCbCr:
		stride, rows := s.chromaPlaneSize()
		y, c := alignTo16(s.w)*s.h, stride*rows
		return &image.YCbCr{Y: pix[:y:y], Cb: pix[y : y+c : y+c], Cr: pix[y+c : y+2*c], YStride: alignTo16(s.w), CStride: stride, SubsampleRatio: s.ratio, Rect: r}
	case colourGrey:
		return &image.Gray{Pix: pix, Stride: alignTo16(s.w), Rect: r}
	}
	return &image.NRGBA{Pix: pix, Stride: alignTo16(4 * s.w), Rect: r}
}
