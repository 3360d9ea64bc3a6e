package request

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/llm/redact"
)

// ImageWidth is the greatest width of an image, in pixels. A wider image of Input.Picture has to be encoded again.
const ImageWidth = 1536

// Limits on images.
const (
	maxLineImages    = 2
	lowOCRConfidence = 0.75      // the line of a word below this confidence is sent as an image
	maxBytesOfImages = 2_600_000 // in one request, whose body may have 4 MB with the images in Base64
)

// pageImage returns the page with the given number as a JPEG image. If that fails, it logs the error and returns nil.
func (r *reader) pageImage(ctx context.Context, number int) []byte {
	page, ok := r.images[number]
	if ok {
		return page
	}
	page, err := r.Picture(ctx, number)
	if err == nil {
		page, err = shrinkJPEG(page, maxBytesOfImages/min(loadOf(r.lines).images, r.limits().images))
	}
	if err != nil {
		r.Logger.Warn("cannot render a page; sending its text to the LLM instead", "id", r.Document, "error", err)
		page = nil
	}
	r.images[number] = page
	return page
}

// shrinkJPEG returns a JPEG image that is at most ImageWidth pixels wide and maxBytes long.
func shrinkJPEG(data []byte, maxBytes int) ([]byte, error) {
	size, err := jpeg.DecodeConfig(bytes.NewReader(data))
	if err != nil || size.Width <= ImageWidth && len(data) <= maxBytes {
		return data, err
	}
	img, err := jpeg.Decode(bytes.NewReader(data))
	if err != nil {
		return nil, err
	}
	if _, isGrey := img.(*image.Gray); !isGrey { // decode.Thumb needs far more memory for other formats
		rgba := image.NewRGBA(img.Bounds())
		draw.Draw(rgba, rgba.Bounds(), img, img.Bounds().Min, draw.Src)
		img = rgba
	}
	return encodeJPEG(img, maxBytes)
}

// encodeJPEG encodes img in at most maxBytes. It lowers the quality before it goes below ImageWidth.
func encodeJPEG(img image.Image, maxBytes int) ([]byte, error) {
	for width := min(img.Bounds().Dx(), ImageWidth); ; width = max(1, width*4/5) {
		scaled := decode.Thumb(img, width)
		for _, quality := range []int{80, 60, 40} {
			var b bytes.Buffer
			if err := jpeg.Encode(&b, scaled, &jpeg.Options{Quality: quality}); err != nil || b.Len() <= maxBytes || width == 1 {
				return b.Bytes(), err
			}
		}
	}
}

// rowsNeedingImages picks the text rows to send to an LLM as images, because their OCR text may be wrong. It
// returns at most maxLineImages row indexes, up to one for each field in unverified. If the field has a value in
// r, its row is picked if OCR had low confidence there. If the field has no value, the row with its label is
// picked.
func rowsNeedingImages(f *fields.Finder, r doc.Result, unverified []doc.FieldSpec) []int {
	var out []int
	for _, s := range unverified {
		row := -1
		if x := r.Field(s.Name); x != nil && x.Box != nil {
			if at, ok := f.Holds(fields.Place{Page: x.Page, Box: *x.Box}); ok && hasLowConfidenceWord(f.Text().Rows[at], *x.Box) {
				row = at
			}
		} else if x == nil {
			row, _ = findLabel(f, s)
		}
		if row >= 0 && !slices.Contains(out, row) {
			out = append(out, row)
		}
	}
	return out[:min(len(out), maxLineImages)]
}

// hasLowConfidenceWord reports whether a word of rw that overlaps box has low OCR confidence.
func hasLowConfidenceWord(rw *layout.Row, box doc.Box) bool {
	return slices.ContainsFunc(rw.Tokens, func(t layout.Token) bool { return t.Conf < lowOCRConfidence && t.Box.Overlaps(box) })
}

// findLabel returns the first row that contains a label of field s and the index of the word after the label. The
// row is -1 if no label is found.
func findLabel(f *fields.Finder, s doc.FieldSpec) (row, end int) {
	const shortest = 4
	for _, rw := range f.Text().Rows {
		for _, l := range s.Labels {
			w := value.Squash(l)
			if len(w) < shortest || !strings.Contains(value.Squash(rw.Text), w) {
				continue
			}
			for from := range rw.Tokens {
				if to, rest := layout.MatchTokens(rw, from, w); to > from && rest == "" {
					return rw.Index, to
				}
			}
			return rw.Index, 0
		}
	}
	return -1, 0
}

// cropLines returns the images of the lines that are to be cropped, top to bottom. If an image cannot be produced, it
// logs the error and sends the line as text only.
func (r *reader) cropLines(ctx context.Context, lines []line) (images [][]byte) {
	r.out.RowImages = nil
	for i, l := range lines {
		if !l.isCropped {
			continue
		}
		page, err := r.Picture(ctx, l.page)
		if err == nil {
			page, err = r.cropLine(l, page)
		}
		if lines[i].isCropped = err == nil; err != nil {
			r.Logger.Warn("cannot crop line image; sending LLM request without it", "id", r.Document, "error", err)
			continue
		}
		images, r.out.RowImages = append(images, page), append(r.out.RowImages, l.row.Index)
	}
	return images
}

// cropLine cuts line l, with a margin above and below, out of the JPEG image of its page, blacks out the redacted
// words and returns the result as JPEG.
func (r *reader) cropLine(l line, page []byte) ([]byte, error) {
	img, err := jpeg.Decode(bytes.NewReader(page))
	if err != nil {
		return nil, err
	}
	size, p := img.Bounds(), r.Finder.Text().Pages[l.row.Page]
	if p.Width <= 0 || p.Height <= 0 {
		return nil, fmt.Errorf("the page has no size")
	}
	scaled := func(b doc.Box) image.Rectangle {
		return image.Rect(b[0]*size.Dx()/p.Width, b[1]*size.Dy()/p.Height, (b[2]*size.Dx()+p.Width-1)/p.Width, (b[3]*size.Dy()+p.Height-1)/p.Height).Add(size.Min)
	}
	height := max(l.row.Box.H(), 12)
	cut := scaled(doc.Box{max(0, l.row.Box[0]-height), l.row.Box[1] - height, p.Width, l.row.Box[3] + height}).Intersect(size)
	if cut.Empty() {
		return nil, fmt.Errorf("the line lies outside its page")
	}
	out := image.NewRGBA(image.Rect(0, 0, cut.Dx(), cut.Dy()))
	draw.Draw(out, out.Bounds(), img, cut.Min, draw.Src)
	for _, rw := range r.Finder.Text().Rows {
		if r.mask == nil || rw.Page != l.row.Page {
			continue
		}
		if rw != l.row && scaled(rw.Box).Inset(-2).Intersect(cut).Empty() {
			continue
		}
		for i, seen := range r.mask.visibleInImage(rw, rw == l.row) {
			if at := scaled(rw.Tokens[i].Box).Inset(-2).Intersect(cut); !seen && !at.Empty() {
				draw.Draw(out, at.Sub(cut.Min), image.NewUniform(color.Black), image.Point{}, draw.Src)
			}
		}
	}
	return encodeJPEG(out, maxBytesOfImages/maxLineImages)
}

// visibleInImage decides which words of row rw may be shown in an image that is sent to an LLM. It returns one
// bool per word. Words that are not redacted in the text are visible. isRequestedLine is true for the line that
// the image is meant to show. There, poorly recognised words that may hold a requested value are visible too,
// except for names and identifiers.
func (m *mask) visibleInImage(rw *layout.Row, isRequestedLine bool) []bool {
	out := make([]bool, len(rw.Tokens))
	for _, p := range m.segments(rw) {
		for i := p.From; i < p.To; i++ {
			nonIdentifying := p.kind == "" || p.kind == redact.Text || p.kind == redact.Number || p.kind == redact.Date || p.kind == redact.Amount
			out[i] = p.kind == "" || isRequestedLine && nonIdentifying && m.valueAreas[rw.Index][i] && rw.Tokens[i].Conf < lowOCRConfidence
		}
	}
	return out
}
