package read

import (
	"context"
	"image"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// pageSource is a decoded page of an open file.
type pageSource struct {
	*decode.Page
	file *sync.Mutex // a file renders one image at a time
	sw   *stopwatch.Stopwatch
}

// render calls paint with the file locked, and counts its time as rendering.
func (s pageSource) render(paint func() (image.Image, error)) (image.Image, error) {
	s.file.Lock()
	defer s.file.Unlock()
	defer s.sw.Stage("render")()
	return paint()
}

// renderLazy renders the image that prepare returns. It returns nil if prepare returns no image.
func (s pageSource) renderLazy(ctx context.Context, prepare func(context.Context) (decode.LazyImage, error)) (image.Image, error) {
	return s.render(func() (image.Image, error) {
		lazy, err := prepare(ctx)
		if err != nil || lazy.Render == nil {
			return nil, err
		}
		return lazy.Render(ctx)
	})
}

// region renders the part of the page within bounds. It returns nil if that part is too small to hold text or a code.
func (s pageSource) region(ctx context.Context, bounds image.Rectangle, gray bool) (image.Image, error) {
	if b := bounds.Intersect(s.bounds()); b.Dx() < minRegionSide || b.Dy() < minRegionSide {
		return nil, nil
	}
	return s.render(func() (image.Image, error) { return s.Region(ctx, bounds, gray) })
}

func (s pageSource) bounds() image.Rectangle { return image.Rect(0, 0, s.Width, s.Height) }

// fromPreview converts a rectangle from the pixels of the page's preview to those of the page image.
func (s pageSource) fromPreview(b doc.Box, preview image.Image) doc.Box {
	for i := range b {
		b[i] = b[i] * s.Width / preview.Bounds().Dx()
	}
	return b
}

// toPreview is the inverse of fromPreview.
func (s pageSource) toPreview(b doc.Box, preview image.Image) image.Rectangle {
	for i := range b {
		b[i] = b[i] * preview.Bounds().Dx() / s.Width
	}
	return around(b, 0, 0)
}

// readTextPage adds to out what a page with a text layer shows besides that layer: text in images, stamps and codes.
// It renders only the regions that may hold them. trusted is false if the text layer contradicts the page, which the
// caller must then read from its image.
func (r *Reader) readTextPage(ctx context.Context, in Input, src pageSource, out *doc.Page) (trusted bool, err error) {
	uncovered, trusted, err := r.verifyTextLayer(ctx, in, src, out)
	if err != nil {
		return trusted, err
	}
	if trusted {
		if err := r.findCodes(ctx, in, src, out); err != nil {
			return true, err
		}
	}
	defer src.sw.Stage("stamps")()
	toPage := func(b doc.Box) doc.Box {
		if src.Rotation != 0 { // marks are located on the page before it is turned
			return doc.Box{0, 0, src.Width, src.Height}
		}
		return src.fromPreview(b, src.Preview())
	}
	return trusted, warnIfIncomplete(out, r.readStamps(ctx, unreadStamps(src, uncovered, out), toPage, out))
}

// findCodes adds the barcodes and patch codes of a page with a text layer to out.
func (r *Reader) findCodes(ctx context.Context, in Input, src pageSource, out *doc.Page) error {
	pictures, marks := codePlaces(src.Page), []image.Rectangle(nil)
	if in.batch {
		marks = findSeparatorMarks(src, len(pictures) > 0, out)
	}
	for i, place := range slices.Concat(marks, pictures) {
		isPicture := i >= len(marks)
		if isPicture && slices.ContainsFunc(marks, place.In) {
			continue
		}
		img, err := src.region(ctx, place, true)
		if err != nil {
			return err
		}
		if img == nil {
			continue
		}
		var found []doc.Symbol
		stop := src.sw.Stage("symbols")
		if shades := grey.Of(img); !isPicture || twoToned(shades) {
			found, err = r.readCodes(ctx, shades)
		}
		if stop(); err != nil {
			warnOfCodeFailure(out, err)
			break
		}
		for _, s := range found {
			s.Box = placed(s.Box, 1, img.Bounds().Min)
			if !slices.ContainsFunc(out.Symbols, func(o doc.Symbol) bool { return o.Text == s.Text && o.Box.Overlaps(s.Box) }) {
				out.Symbols = append(out.Symbols, s)
			}
		}
	}
	return nil
}

// readCodes returns the codes on img, with boxes relative to its top left corner. Results are cached.
func (r *Reader) readCodes(ctx context.Context, img image.Image) ([]doc.Symbol, error) {
	return cached(r.regions, "codes", img, func() ([]doc.Symbol, error) { return symbol.Find(ctx, r.cfg.Codes, img) })
}

// maxMarkRegions is the number of marked regions above which the whole page is searched for codes in one pass.
const maxMarkRegions = 6

// findSeparatorMarks adds the patch codes of a page with a text layer to out. If the page may be a separator sheet,
// which has few words and a drawn or scanned code, it returns the regions to search for barcodes.
func findSeparatorMarks(src pageSource, hasPictures bool, out *doc.Page) (marks []image.Rectangle) {
	defer src.sw.Stage("symbols")()
	if len(src.Words) <= patchcode.SheetWords {
		marks = src.MarkRegions()
	}
	if len(marks)+len(src.Rest) == 0 && !hasPictures {
		return nil
	}
	preview := src.Preview()
	patches := patchcode.Patches(preview)
	for _, s := range patches {
		s.Box = src.fromPreview(s.Box, preview)
		out.Symbols = append(out.Symbols, s)
	}
	if len(marks) > maxMarkRegions || len(marks) > 0 && len(patches) > 0 {
		return []image.Rectangle{src.bounds()}
	}
	return slices.DeleteFunc(marks, func(r image.Rectangle) bool { return !src.MayHoldCode(doc.Box{r.Min.X, r.Min.Y, r.Max.X, r.Max.Y}) })
}
