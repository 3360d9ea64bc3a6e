package decode

import (
	"bytes"
	"compress/zlib"
	"context"
	"image"
	"io"

	"github.com/recto-edge/recto/node/extract/read/pdffile"
)

// mergedDPI returns the resolution that an image has in a PDF of several files. dpi is the one that its own file states.
// A small image becomes a larger page, so that it is read with its own pixels: a scan in a PDF is read at 300 dpi at most,
// and the PDF engine rescales tiny pages.
func mergedDPI(width, height int, dpi float64) float64 {
	const usual, letterInches, leastInches = 300, 11, 4
	if dpi <= 0 {
		dpi = bookDPI
	}
	long := float64(max(width, height))
	return min(dpi, max(usual, long/letterInches), long/leastInches)
}

// MergedResolution returns the resolution of an image in a PDF that [Assemble] makes of several files, and reports whether
// that page is read with the same pixels as the image. dpi is the resolution that the image's own file states, or 0.
func (l Limits) MergedResolution(width, height int, dpi float64) (merged float64, samePixels bool) {
	l, merged = l.withDefaults(), mergedDPI(width, height, dpi)
	pixels := width * height
	return merged, merged >= minDPI && merged <= l.MaxDPI && pixels <= min(scanPixels, l.MaxPixels/100*99)
}

// orientations has, for each EXIF orientation, the transformation of the unit square that shows a stored image upright.
var orientations = [9]pdffile.Matrix{
	1: {1, 0, 0, 1, 0, 0}, 2: {-1, 0, 0, 1, 1, 0}, 3: {-1, 0, 0, -1, 1, 1}, 4: {1, 0, 0, -1, 0, 1},
	5: {0, -1, -1, 0, 1, 1}, 6: {0, -1, 1, 0, 0, 1}, 7: {0, 1, 1, 0, 0, 0}, 8: {0, 1, -1, 0, 1, 0},
}

// imagePage returns a PDF page that shows p, a page of f.
func imagePage(ctx context.Context, f *File, p *Page) (pdffile.Dict, error) {
	stream, orientation, err := imageStream(ctx, f, p)
	if err != nil {
		return nil, err
	}
	scale := 72 / mergedDPI(p.Width, p.Height, p.DPI)
	width, height := float64(p.Width)*scale, float64(p.Height)*scale
	place := orientations[orientation].Then(pdffile.Matrix{width, 0, 0, height, 0, 0})
	return pdffile.Dict{
		"MediaBox":  pdffile.Array{0, 0, width, height},
		"Contents":  &pdffile.Stream{Data: []byte(place.String() + " cm /I Do")},
		"Resources": pdffile.Dict{"XObject": pdffile.Dict{"I": stream}},
	}, nil
}

// imageStream returns the image of p with its EXIF orientation. An intact JPEG is not encoded again, and a PNG loses nothing.
func imageStream(ctx context.Context, f *File, p *Page) (_ *pdffile.Stream, orientation int, err error) {
	if file, ok := f.pages.(*picture); ok && f.Kind == KindJPEG && len(p.WarningDetails) == 0 {
		a := file.about()
		if space := map[int]string{1: "DeviceGray", 3: "DeviceRGB"}[a.components]; space != "" {
			data, err := io.ReadAll(io.NewSectionReader(file.in.R, 0, file.in.Size))
			return encodedPicture{space, "DCTDecode", 8, data}.stream(a.width, a.height), a.orientation, err
		}
	}
	img, err := p.Image(ctx)
	if err != nil {
		return nil, 0, err
	}
	if colour, ok := img.(*image.RGBA); ok && f.Kind == KindPNG {
		return losslessStream(colour), 1, nil
	}
	pic, err := encodePicture(img)
	return pic.stream(p.Width, p.Height), 1, err
}

func (p encodedPicture) stream(width, height int) *pdffile.Stream {
	return &pdffile.Stream{Data: p.data, Dict: pdffile.Dict{
		"Type": pdffile.Name("XObject"), "Subtype": pdffile.Name("Image"), "Width": width, "Height": height,
		"ColorSpace": pdffile.Name(p.space), "BitsPerComponent": p.bits, "Filter": pdffile.Name(p.filter),
	}}
}

// losslessStream returns an opaque colour image, compressed as the differences between neighbouring pixels.
func losslessStream(img *image.RGBA) *pdffile.Stream {
	const tiffPredictor = 2
	width, height := img.Rect.Dx(), img.Rect.Dy()
	var out bytes.Buffer
	z, line := zlib.NewWriter(&out), make([]byte, 3*width)
	for y := range height {
		row := img.Pix[y*img.Stride:]
		copy(line, row[:3])
		for x := 1; x < width; x++ {
			for c := range 3 {
				line[3*x+c] = row[4*x+c] - row[4*(x-1)+c]
			}
		}
		_, _ = z.Write(line) // a bytes.Buffer accepts everything
	}
	_ = z.Close()
	s := encodedPicture{"DeviceRGB", "FlateDecode", 8, out.Bytes()}.stream(width, height)
	s.Dict["DecodeParms"] = pdffile.Dict{"Predictor": tiffPredictor, "Colors": 3, "Columns": width}
	return s
}
