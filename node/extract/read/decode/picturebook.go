package decode

import (
	"bytes"
	"compress/zlib"
	"context"
	"fmt"
	"image"
	"image/jpeg"
	"slices"
	"strconv"
	"strings"
)

// bookDPI is the resolution of a picture that does not say its own.
const bookDPI = 200

// bookQuality is that of the JPEG in which coloured pictures are kept.
const bookQuality = 92

// pictureBook is a PDF in the making, with a picture a page.
type pictureBook struct {
	objects [][]byte // from object 3 on: page, content and picture of each page
	// negatives has, by their indexes, the pictures that are stored inverted, without the instruction to invert them.
	negatives map[int][]byte
}

// withNegatives returns the book that shows the inverted pictures as they are stored. Its ID may be that of a stored document.
func (b *pictureBook) withNegatives() *pictureBook {
	former := &pictureBook{objects: slices.Clone(b.objects)}
	for i, object := range b.negatives {
		former.objects[i] = object
	}
	return former
}

// bookPoints returns the length in points of a side of an image. dpi is the resolution that its file states, or 0.
func bookPoints(pixels int, dpi float64) float64 {
	if dpi <= 0 {
		dpi = bookDPI
	}
	return float64(pixels) * 72 / dpi
}

// ExtractedSize returns the size and the resolution at which an image is read in a PDF that [Assemble] makes of one file.
// dpi is the resolution that the file states, or 0. ok is false if the page is so small that the PDF engine may rescale
// it, or so large that it is read with a warning or not at all.
func (l Limits) ExtractedSize(width, height int, dpi float64) (size image.Point, extracted float64, ok bool) {
	const leastPoints = 4 * 72
	stored := func(pixels int) float64 { // as add writes it and the PDF engine parses it
		points, _ := strconv.ParseFloat(fmt.Sprintf("%.2f", bookPoints(pixels, dpi)), 32)
		return points
	}
	w, h := stored(width), stored(height)
	if min(w, h) <= 0 || max(w, h) < leastPoints {
		return image.Point{}, 0, false
	}
	l = l.withDefaults()
	extracted, _ = l.resolution(&PDFPage{
		Width: w, Height: h, Objects: 1, Pictures: []PDFPicture{{Box: PDFRect{X1: w, Y1: h}, Width: width, Height: height}},
	})
	fitted, err := l.fitResolution(&Page{}, w, h, extracted)
	return image.Pt(pixels(w, extracted), pixels(h, extracted)), extracted, err == nil && fitted == extracted
}

// add puts page n of f into the book.
func (b *pictureBook) add(ctx context.Context, f *File, n int) error {
	p, err := f.Page(ctx, n)
	if err != nil {
		return err
	}
	img, err := p.Image(ctx)
	if err != nil {
		return err
	}
	if gray, ok := img.(*image.Gray); ok && p.wasInverted {
		img = inverted(gray)
	}
	pic, err := encodePicture(img)
	if err != nil {
		return err
	}
	w, h := bookPoints(p.Width, p.DPI), bookPoints(p.Height, p.DPI)
	id := 3 + len(b.objects)
	content := fmt.Sprintf("%.2f 0 0 %.2f 0 0 cm /I Do", w, h)
	b.objects = append(b.objects,
		fmt.Appendf(nil, "<</Type /Page /Parent 2 0 R /MediaBox [0 0 %.2f %.2f] /Contents %d 0 R /Resources <</XObject <</I %d 0 R>>>>>>", w, h, id+1, id+2),
		fmt.Appendf(nil, "<</Length %d>>\nstream\n%s\nendstream", len(content), content),
		pic.object(p.Width, p.Height, ""))
	if last := len(b.objects) - 1; p.wasInverted {
		if b.negatives == nil {
			b.negatives = map[int][]byte{}
		}
		b.negatives[last], b.objects[last] = b.objects[last], pic.object(p.Width, p.Height, " /Decode [1 0]")
	}
	return nil
}

// encodedPicture is an image as a PDF stores it.
type encodedPicture struct {
	space, filter string
	bits          int // per component
	data          []byte
}

// object returns the PDF object of the image, with further entries for its dictionary.
func (p encodedPicture) object(width, height int, entries string) []byte {
	const format = "<</Type /XObject /Subtype /Image /Width %d /Height %d /ColorSpace /%s /BitsPerComponent %d%s /Filter /%s /Length %d>>\nstream\n%s\nendstream"
	return fmt.Appendf(nil, format, width, height, p.space, p.bits, entries, p.filter, len(p.data), p.data)
}

// encodePicture gives a picture as a PDF stores it: fax pages as bits and grey
// ones as bytes, both without loss, colour as JPEG.
func encodePicture(img image.Image) (_ encodedPicture, err error) {
	var out bytes.Buffer
	gray, ok := img.(*image.Gray)
	if !ok {
		err = jpeg.Encode(&out, img, &jpeg.Options{Quality: bookQuality})
		return encodedPicture{"DeviceRGB", "DCTDecode", 8, out.Bytes()}, err
	}
	w, h := gray.Rect.Dx(), gray.Rect.Dy()
	bits := 8
	if twoValued(gray) {
		bits = 1
	}
	z := zlib.NewWriter(&out)
	line := make([]byte, (w*bits+7)/8)
	for y := range h {
		row := gray.Pix[y*gray.Stride : y*gray.Stride+w]
		if bits == 8 {
			copy(line, row)
		} else {
			clear(line)
			for x, v := range row {
				line[x/8] |= v & (0x80 >> (x % 8)) // 255 or 0
			}
		}
		if _, err := z.Write(line); err != nil {
			return encodedPicture{}, err
		}
	}
	err = z.Close()
	return encodedPicture{"DeviceGray", "FlateDecode", bits, out.Bytes()}, err
}

func twoValued(img *image.Gray) bool {
	for y := range img.Rect.Dy() {
		for _, v := range img.Pix[y*img.Stride : y*img.Stride+img.Rect.Dx()] {
			if v != 0 && v != 255 {
				return false
			}
		}
	}
	return true
}

// bytes gives the finished PDF.
func (b *pictureBook) bytes() []byte {
	var kids strings.Builder
	for id := 3; id < 3+len(b.objects); id += 3 {
		fmt.Fprintf(&kids, "%d 0 R ", id)
	}
	objects := append([][]byte{
		[]byte("<</Type /Catalog /Pages 2 0 R>>"),
		fmt.Appendf(nil, "<</Type /Pages /Kids [%s] /Count %d>>", strings.TrimSpace(kids.String()), len(b.objects)/3),
	}, b.objects...)
	var out bytes.Buffer
	out.WriteString("%PDF-1.7\n")
	at := make([]int, len(objects))
	for i, body := range objects {
		at[i] = out.Len()
		fmt.Fprintf(&out, "%d 0 obj\n", i+1)
		out.Write(body)
		out.WriteString("\nendobj\n")
	}
	xref := out.Len()
	fmt.Fprintf(&out, "xref\n0 %d\n0000000000 65535 f \n", len(objects)+1)
	for _, off := range at {
		fmt.Fprintf(&out, "%010d 00000 n \n", off)
	}
	fmt.Fprintf(&out, "trailer\n<</Size %d /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(objects)+1, xref)
	return out.Bytes()
}
