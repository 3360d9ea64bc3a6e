package read

import (
	"context"
	"image"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// readAsExtracted is like readPage for an image that may become a page of a PDF when its file is split. It reads the
// image at the resolution of that page, so that the part need not be read again. The boxes are in the image's own pixels.
func (r *Reader) readAsExtracted(ctx context.Context, in Input, page *decode.Page, file *sync.Mutex, sw *stopwatch.Stopwatch) (doc.Page, error) {
	size, dpi, ok := r.cfg.Limits.ExtractedSize(page.Width, page.Height, page.DPI)
	if !ok || size.X >= page.Width || size.Y >= page.Height {
		return r.readPage(ctx, in, page, file, sw)
	}
	own, ownDPI := image.Pt(page.Width, page.Height), page.DPI
	stop := sw.Stage("decode")
	err := page.Reduce(ctx, size, dpi)
	if stop(); err != nil {
		return doc.Page{}, err
	}
	out, err := r.readPage(ctx, in, page, file, sw)
	if out.DPI = ownDPI; out.Turned%180 != 0 {
		own.X, own.Y = own.Y, own.X
	}
	return scaleScan(out, own), err
}

// asExtractedImage returns p, the reading of an image, in the pixels of the page that the image becomes in a PDF of one
// file. ok is false if that page has to be read itself.
func (r *Reader) asExtractedImage(p doc.Page) (_ doc.Page, ok bool) {
	size, dpi, ok := r.cfg.Limits.ExtractedSize(p.Width, p.Height, p.DPI)
	if !ok {
		return p, false
	}
	p = scaleScan(p, size)
	p.DPI, p.Rotation = dpi, p.Turned // the PDF applies the EXIF orientation
	return p, true
}

// scaleScan returns a copy of a page that OCR has read, with its boxes on an image of the given size.
func scaleScan(p doc.Page, size image.Point) doc.Page {
	from := image.Pt(p.Width, p.Height)
	p.Width, p.Height = size.X, size.Y
	p.Words, p.Zone = scaleBoxes(p.Words, from, size, wordBox), scaleBoxes(p.Zone, from, size, wordBox)
	p.Rulings, p.Ink = scaleBoxes(p.Rulings, from, size, ownBox), scaleBoxes(p.Ink, from, size, ownBox)
	p.Symbols = scaleBoxes(p.Symbols, from, size, func(s *doc.Symbol) *doc.Box { return &s.Box })
	p.Ticks = scaleBoxes(p.Ticks, from, size, func(t *doc.Tick) *doc.Box { return &t.Box })
	p.Graphics = scaleBoxes(p.Graphics, from, size, func(g *doc.Graphic) *doc.Box { return &g.Box })
	p.Marks = scaleBoxes(p.Marks, from, size, func(m *doc.Mark) *doc.Box { return &m.Box })
	return p
}

func wordBox(w *doc.Word) *doc.Box { return &w.Box }
func ownBox(b *doc.Box) *doc.Box   { return b }

// scaleBoxes returns a copy of items whose boxes are moved from an image of one size to one of another.
func scaleBoxes[T any](items []T, from, to image.Point, boxOf func(*T) *doc.Box) []T {
	items = slices.Clone(items)
	for i := range items {
		b := boxOf(&items[i])
		b[0], b[2] = scaleSpan(b[0], b[2], from.X, to.X)
		b[1], b[3] = scaleSpan(b[1], b[3], from.Y, to.Y)
	}
	return items
}

// scaleSpan multiplies the ends of a span of pixels by to/from. A span that is not empty keeps at least one pixel.
func scaleSpan(start, end, from, to int) (scaledStart, scaledEnd int) {
	scaledStart, scaledEnd = (start*to+from/2)/from, (end*to+from/2)/from
	if scaledStart == scaledEnd && start < end {
		scaledStart = min(scaledStart, to-1)
		scaledEnd = scaledStart + 1
	}
	return scaledStart, scaledEnd
}
