// Package pdfimage converts images to image objects that PDF/A-2 allows, without recompressing them where possible.
package pdfimage

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"

	"github.com/recto-edge/recto/node/extract/read/decode"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

const (
	grey = pdf.Name("DeviceGray")
	rgb  = pdf.Name("DeviceRGB")

	jpegQuality = 85
)

func newImage(width, height, bits int, space pdf.Object, filter pdf.Name, data []byte) *pdf.Stream {
	return &pdf.Stream{Data: data, Dict: pdf.Dict{
		"Type": pdf.Name("XObject"), "Subtype": pdf.Name("Image"), "Width": width, "Height": height,
		"BitsPerComponent": bits, "ColorSpace": space, "Filter": filter,
	}}
}

// Wrap returns an image object with the compressed data of s, or nil if PDF/A cannot hold that data.
func Wrap(s decode.StoredImage) *pdf.Stream {
	switch {
	case s.Encoding == decode.EncodingJPEG:
		return wrapJPEG(joinJPEGs(s.Strips))
	case s.Encoding == decode.EncodingFax1D || s.Encoding == decode.EncodingFax2D: // each row starts with a code that synchronises the decoder
		return newFax(s, pdf.Dict{"K": int(s.Encoding - decode.EncodingFax1D), "EndOfLine": true}, bytes.Join(s.Strips, nil))
	case len(s.Strips) != 1:
		return nil
	case s.Encoding == decode.EncodingFax4:
		return newFax(s, pdf.Dict{"K": -1}, s.Strips[0])
	case s.Encoding == decode.EncodingPNG:
		return wrapPNG(s.Strips[0])
	case s.Encoding == decode.EncodingJPEG2000:
		return wrapJPEG2000(stripJPEG2000(s.Strips[0]))
	case s.Encoding == decode.EncodingDeflate:
		return wrapDeflate(s)
	}
	return nil
}

func newFax(s decode.StoredImage, parameters pdf.Dict, data []byte) *pdf.Stream {
	img := newImage(s.Width, s.Height, 1, grey, "CCITTFaxDecode", data)
	parameters["Columns"], parameters["Rows"] = s.Width, s.Height
	if img.Dict["DecodeParms"] = parameters; s.BlackIsZero {
		img.Dict["Decode"] = pdf.Array{1, 0}
	}
	return img
}

func wrapDeflate(s decode.StoredImage) *pdf.Stream {
	img := newImage(s.Width, s.Height, 8, map[int]pdf.Name{1: grey, 3: rgb}[s.Samples], "FlateDecode", s.Strips[0])
	if s.Differenced {
		img.Dict["DecodeParms"] = pdf.Dict{"Predictor": 2, "Colors": s.Samples, "Columns": s.Width}
	}
	if !s.BlackIsZero {
		img.Dict["Decode"] = pdf.Array{1, 0}
	}
	return img
}

// wrapPNG returns nil for an interlaced or transparent image.
func wrapPNG(file []byte) *pdf.Stream {
	chunks := map[string][]byte{}
	for rest := file[min(8, len(file)):]; len(rest) >= 12; {
		size, kind := int(binary.BigEndian.Uint32(rest)), string(rest[4:8])
		if size > len(rest)-12 || kind == "IEND" {
			break
		}
		chunks[kind], rest = append(chunks[kind], rest[8:8+size]...), rest[12+size:]
	}
	header, palette := chunks["IHDR"], chunks["PLTE"]
	if len(header) != 13 || header[12] != 0 || chunks["tRNS"] != nil || chunks["IDAT"] == nil {
		return nil
	}
	var space pdf.Object
	width, bits, colours := int(binary.BigEndian.Uint32(header)), int(header[8]), 1
	switch colourType := header[9]; {
	case colourType == 0:
		space = grey
	case colourType == 2:
		space, colours = rgb, 3
	case colourType == 3 && len(palette) >= 3:
		space = pdf.Array{pdf.Name("Indexed"), rgb, len(palette)/3 - 1, &pdf.Stream{Data: palette}}
	default:
		return nil
	}
	img := newImage(width, int(binary.BigEndian.Uint32(header[4:])), bits, space, "FlateDecode", chunks["IDAT"])
	img.Dict["DecodeParms"] = pdf.Dict{"Predictor": 15, "Colors": colours, "BitsPerComponent": bits, "Columns": width}
	return img
}

// wrapJPEG2000 returns nil unless file is a JP2 file with one or three channels of equal depth, in sRGB, sYCC or grey.
func wrapJPEG2000(file []byte) *pdf.Stream {
	findBoxes := func(b []byte, kind string) (bodies [][]byte) {
		for len(b) >= 8 {
			size := int(binary.BigEndian.Uint32(b))
			if size < 8 || size > len(b) {
				break
			}
			if string(b[4:8]) == kind {
				bodies = append(bodies, b[8:size])
			}
			b = b[size:]
		}
		return bodies
	}
	header := bytes.Join(findBoxes(file, "jp2h"), nil)
	size, colour := bytes.Join(findBoxes(header, "ihdr"), nil), bytes.Join(findBoxes(header, "colr"), nil)
	if len(size) != 14 || size[10]&0x7f > 15 || len(colour) != 7 || colour[0] != 1 {
		return nil
	}
	if channels := map[uint32]uint16{16: 3, 17: 1, 18: 3}[binary.BigEndian.Uint32(colour[3:])]; channels == 0 || channels != binary.BigEndian.Uint16(size[8:]) {
		return nil
	}
	img := newImage(int(binary.BigEndian.Uint32(size[4:])), int(binary.BigEndian.Uint32(size)), 0, nil, "JPXDecode", file)
	delete(img.Dict, "BitsPerComponent")
	return img
}

// IsAllowedJPEG2000 reports whether PDF/A-2 is known to allow a JPEG 2000 file.
func IsAllowedJPEG2000(file []byte) bool { return wrapJPEG2000(file) != nil }

// Encode compresses an opaque image: as JPEG if lossy is set, and otherwise without loss.
func Encode(img image.Image, lossy bool) (*pdf.Stream, error) {
	var b bytes.Buffer
	if lossy {
		err := jpeg.Encode(&b, img, &jpeg.Options{Quality: jpegQuality})
		return wrapJPEG(b.Bytes()), err
	}
	if g, ok := img.(*image.Gray); ok && isBilevel(g) {
		return newFax(decode.StoredImage{Width: g.Rect.Dx(), Height: g.Rect.Dy()}, pdf.Dict{"K": -1}, encodeGroup4(g)), nil
	}
	err := png.Encode(&b, reduceColours(img))
	return wrapPNG(b.Bytes()), err
}

func isBilevel(img *image.Gray) bool {
	for y := range img.Rect.Dy() {
		for _, v := range img.Pix[y*img.Stride:][:img.Rect.Dx()] {
			if v != 0 && v != 255 {
				return false
			}
		}
	}
	return true
}

// reduceColours returns img with a palette if that saves space without loss.
func reduceColours(img image.Image) image.Image {
	limit := 256
	if _, ok := img.(*image.Gray); ok {
		limit = 16
	}
	bounds, indexes := img.Bounds(), map[color.RGBA64]uint8{}
	out := image.NewPaletted(bounds, nil)
	pixels, ok := img.(image.RGBA64Image)
	if !ok {
		return img
	}
	var last color.RGBA64 // transparent, unlike all pixels
	var index uint8
	for y := bounds.Min.Y; y < bounds.Max.Y; y++ {
		for x := bounds.Min.X; x < bounds.Max.X; x++ {
			if c := pixels.RGBA64At(x, y); c != last {
				if _, known := indexes[c]; !known {
					if len(indexes) == limit {
						return img
					}
					indexes[c], out.Palette = uint8(len(out.Palette)), append(out.Palette, c)
				}
				last, index = c, indexes[c]
			}
			out.SetColorIndex(x, y, index)
		}
	}
	return out
}
