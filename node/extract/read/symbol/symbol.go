// Package symbol finds barcodes and two-dimensional codes on page images and
// reads what payment and trade codes mean.
//
// It guarantees that a page is looked at in bounded time and memory whatever
// its size, and that a code that cannot be told from print by chance is left
// out. The decoding itself is behind Decoder; this package opens nothing.
package symbol

import (
	"context"
	"image"
	"image/draw"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// Code is one code as a Decoder gives it.
type Code struct {
	Format  string // as ZXing writes it: "QR Code", "EAN-13"
	GS1     bool   // the text is a GS1 element string
	Text    string
	Corners [4]image.Point
}

// Decoder finds codes in a grey image whose bounds begin at 0, 0:
// two-dimensional ones however they are turned, linear ones upright or upside
// down. With harder it looks closer.
type Decoder interface {
	Decode(ctx context.Context, img *image.Gray, harder bool) ([]Code, error)
}

// most pixels that are looked at: more of them do not make codes of scans
// easier to read, only slower. An A4 page of 250 dpi stays as it is.
const most = 6 << 20

// Find gives the codes on a page, each with its Box in pixels of img. Format is
// ZXing's name in lower case with underscores (qr_code, code_128, ean_13), with
// gs1_ before it when the content is a GS1 element string. An error is the
// decoder's, or that of ctx, and may come with some of the codes.
func Find(ctx context.Context, decoder Decoder, img image.Image) ([]doc.Symbol, error) {
	return FindOutside(ctx, decoder, img, nil)
}

// FindOutside is like Find for a page whose words are known, with boxes in pixels of img. It searches the page only if
// the dense print outside the words holds a code, which is not so on most pages.
func FindOutside(ctx context.Context, decoder Decoder, img image.Image, words []doc.Word) ([]doc.Symbol, error) {
	gray, scale := prepare(img)
	if ok, err := mayHoldCode(ctx, decoder, gray, searchPlaces(gray, scale, words)); !ok {
		return nil, err
	}
	codes, err := decode(ctx, decoder, gray)
	return symbolsOf(codes, scale, img.Bounds()), err
}

// mayHoldCode reports whether one of places is the whole image or has a readable code. What is read there is not the result: the
// decoder takes its thresholds and scales from the image, so that it misses and misreads other codes in a part than on the page.
func mayHoldCode(ctx context.Context, decoder Decoder, gray *image.Gray, places []image.Rectangle) (bool, error) {
	if slices.Contains(places, gray.Rect) {
		return true, nil
	}
	for _, place := range places {
		codes, err := decode(ctx, decoder, grey.Of(gray.SubImage(place)))
		if found := slices.ContainsFunc(codes, func(c Code) bool { return !weak(c) }); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

// decode returns the codes in gray, in any direction. With an error, it returns the codes that it found before.
func decode(ctx context.Context, decoder Decoder, gray *image.Gray) ([]Code, error) {
	codes, err := decoder.Decode(ctx, gray, true)
	if err != nil {
		return nil, err
	}
	var sideways []Code // linear codes along the edge of a page stand sideways
	if !slices.ContainsFunc(codes, func(c Code) bool { return fillsImage(c, gray.Rect) }) {
		rest := turned(gray)
		for _, c := range codes { // decoding them again would only take time
			if b := box(c.Corners, 1, gray.Rect); c.Text != "" && !weak(c) {
				draw.Draw(rest, image.Rect(gray.Rect.Dy()-b[3], b[0], gray.Rect.Dy()-b[1], b[2]), image.White, image.Point{}, draw.Src)
			}
		}
		if sideways, err = decoder.Decode(ctx, rest, false); err != nil {
			return codes, err
		}
	}
	for _, c := range sideways {
		for n, p := range c.Corners {
			c.Corners[n] = image.Pt(p.Y, gray.Rect.Dy()-1-p.X)
		}
		codes = append(codes, c)
	}
	return codes, nil
}

// symbolsOf converts codes to symbols of an image that is scale times as large, without weak and repeated ones.
func symbolsOf(codes []Code, scale int, bounds image.Rectangle) []doc.Symbol {
	var out []doc.Symbol
	for _, c := range codes {
		if c.Text == "" || weak(c) {
			continue
		}
		format := strings.NewReplacer(" ", "_", "-", "_", "/", "_").Replace(strings.ToLower(c.Format))
		if c.GS1 && !strings.HasPrefix(format, "databar") {
			format = "gs1_" + format
		}
		s := doc.Symbol{Format: format, Text: c.Text, Box: box(c.Corners, scale, bounds)}
		if !slices.ContainsFunc(out, func(o doc.Symbol) bool { return o.Format == s.Format && o.Text == s.Text && o.Box.Overlaps(s.Box) }) {
			out = append(out, s)
		}
	}
	return out
}

// fillsImage reports whether c spans most of the width and height of an image, which leaves no room for another code.
func fillsImage(c Code, bounds image.Rectangle) bool {
	b := box(c.Corners, 1, bounds)
	return 3*b.W() >= 2*bounds.Dx() && 3*b.H() >= 2*bounds.Dy()
}

// turned gives img turned by 90 degrees clockwise.
func turned(img *image.Gray) *image.Gray {
	w, h := img.Rect.Dx(), img.Rect.Dy()
	out := image.NewGray(image.Rect(0, 0, h, w))
	for y := range h {
		row := img.Pix[y*img.Stride : y*img.Stride+w]
		for x, v := range row {
			out.Pix[x*out.Stride+h-1-y] = v
		}
	}
	return out
}

// prepare gives img in grey on white, halved until it has at most the most pixels,
// and says by what its coordinates are to be multiplied. Where it can, it shares
// the pixels of img.
func prepare(img image.Image) (*image.Gray, int) {
	b := img.Bounds()
	scale := 1
	for (b.Dx()/scale)*(b.Dy()/scale) > most {
		scale *= 2
	}
	full := grey.Of(img)
	if scale == 1 {
		return full, 1
	}
	gray := image.NewGray(image.Rect(0, 0, max(b.Dx()/scale, 1), max(b.Dy()/scale, 1)))
	for y := range gray.Rect.Dy() { // the mean of the four pixels in the middle of each block
		upper, lower := full.Pix[min(y*scale+scale/2-1, b.Dy()-1)*full.Stride:], full.Pix[min(y*scale+scale/2, b.Dy()-1)*full.Stride:]
		for x := range gray.Rect.Dx() {
			left, right := min(x*scale+scale/2-1, b.Dx()-1), min(x*scale+scale/2, b.Dx()-1)
			gray.Pix[y*gray.Stride+x] = uint8((int(upper[left]) + int(upper[right]) + int(lower[left]) + int(lower[right]) + 2) / 4)
		}
	}
	return gray, scale
}

func box(corners [4]image.Point, scale int, bounds image.Rectangle) doc.Box {
	r := image.Rectangle{Min: corners[0], Max: corners[0]}
	for _, c := range corners[1:] {
		r.Min.X, r.Min.Y = min(r.Min.X, c.X), min(r.Min.Y, c.Y)
		r.Max.X, r.Max.Y = max(r.Max.X, c.X), max(r.Max.Y, c.Y)
	}
	w, h := bounds.Dx(), bounds.Dy()
	return doc.Box{clamp(r.Min.X*scale, w), clamp(r.Min.Y*scale, h), clamp((r.Max.X+1)*scale, w), clamp((r.Max.Y+1)*scale, h)}
}

func clamp(v, most int) int { return max(0, min(v, most)) }

// weak says whether a reading may be chance: old linear codes have no check
// digit, and print that looks like a few bars is found on many a page.
func weak(c Code) bool {
	switch strings.ToLower(c.Format) {
	case "codabar":
		return len(c.Text) < 7
	case "itf", "telepen", "telepen alpha", "telepen numeric":
		return len(c.Text) < 6
	case "code 39", "code 39 standard", "code 39 extended":
		return len(c.Text) < 3
	}
	return false
}
