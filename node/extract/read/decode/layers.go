package decode

import (
	"context"
	"image"
	"image/color"
	"image/draw"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// The cache of OCR results recognises an image by its pixels. This file renders a repeated image to the same
// pixels on every invoice, wherever it stands and whatever text is printed over it. Anything else that is drawn over the
// image, and any mask or colour setting of the image, changes the pixels and is therefore read.

// LayerRenderer is a PDFDocument that can render the text and the graphics of a page separately. Its parameters are
// those of a RegionRenderer.
type LayerRenderer interface {
	// RenderShifted renders a region in colour, with the content moved by a fraction of a pixel, and with or without
	// the page's text objects.
	RenderShifted(ctx context.Context, i, width, height int, region image.Rectangle, dx, dy float64, text bool) (image.Image, error)
	// RenderTextMask returns where the text objects of a region paint.
	RenderTextMask(ctx context.Context, i, width, height int, region image.Rectangle) (*image.Alpha, error)
}

// Lengths are in pixels of the page image.
const (
	restMargin   = 8    // what OCR needs around text
	previewSlack = 6    // by which a box from the preview may exceed the image that it surrounds
	extensionBy  = 16   // a region that is larger than its images grows in steps of this size
	imagePhase   = 0.05 // from a pixel's edge to the corner of an aligned image; rounding errors do not cross the edge
)

// pageLayers renders the layers of an upright page.
type pageLayers struct {
	images, fields []PDFRect // in pixels
	shifted        func(ctx context.Context, region image.Rectangle, dx, dy float64, text bool) (image.Image, error)
	textMask       func(ctx context.Context, region image.Rectangle) (*image.Alpha, error)
}

// attachLayers sets the functions with which an upright page renders its layers, and its Overprint.
func (p *pdfPages) attachLayers(pg *Page, n int, src *PDFPage, l layer, fields []PDFField) {
	engine, ok := p.d.(LayerRenderer)
	if !ok || l.angle != 0 || !l.ok && !l.partial {
		return
	}
	pg.layers = &pageLayers{
		shifted: func(ctx context.Context, region image.Rectangle, dx, dy float64, text bool) (image.Image, error) {
			ctx, budget := withCPULimit(ctx, p.limits.PageTimeout)
			defer budget.stop()
			return engine.RenderShifted(ctx, n-1, pg.Width, pg.Height, region, dx, dy, text)
		},
		textMask: func(ctx context.Context, region image.Rectangle) (*image.Alpha, error) {
			ctx, budget := withCPULimit(ctx, p.limits.PageTimeout)
			defer budget.stop()
			return engine.RenderTextMask(ctx, n-1, pg.Width, pg.Height, region)
		},
	}
	sx, sy := float64(pg.Width)/src.Width, float64(pg.Height)/src.Height
	toPixels := func(r PDFRect) PDFRect { return PDFRect{r.X0 * sx, r.Y0 * sy, r.X1 * sx, r.Y1 * sy} }
	for _, pic := range src.Pictures {
		pg.layers.images = append(pg.layers.images, toPixels(pic.Box))
	}
	for _, f := range fields {
		pg.layers.fields = append(pg.layers.fields, toPixels(f.Box))
	}
	if l.partial {
		pg.Overprint = lines(l.words, placer{scale: pg.DPI / 72, width: float64(pg.Width), height: float64(pg.Height)})
	}
}

// isPlainText reports whether the page image adds nothing to words: none is garbled, slanted like a stamp, printed over
// another word, or a symbol that may be a check box.
func isPlainText(words []PDFWord) bool {
	const maxWords = 2000 // all pairs are compared
	if len(words) > maxWords || !readable(words) {
		return false
	}
	isShape := func(c rune) bool { return c >= '■' && c <= '➿' }
	for i, w := range words {
		overlaps := func(o PDFWord) bool {
			return min(w.Box.X1, o.Box.X1)-max(w.Box.X0, o.Box.X0) > w.Size/4 && min(w.Box.Y1, o.Box.Y1)-max(w.Box.Y0, o.Box.Y0) > w.Size/4
		}
		if w.Garbled || w.Slanted || strings.ContainsFunc(w.Text, isShape) || slices.ContainsFunc(words[:i], overlaps) {
			return false
		}
	}
	return true
}

// LazyImage is a page image, or a part of one, that is not rendered yet. The File must be open while it is used.
type LazyImage struct {
	// Render returns the image, in the coordinates of the page.
	Render func(ctx context.Context) (image.Image, error)
}

// Graphics returns the page image without the words of Overprint. It returns the zero LazyImage if they cannot be
// separated from the rest. The File must be open.
func (p *Page) Graphics(ctx context.Context) (LazyImage, error) {
	if len(p.Overprint) == 0 {
		return LazyImage{}, nil
	}
	page := image.Rect(0, 0, p.Width, p.Height)
	if p.layers == nil { // a laid-out page, whose words lie beside its images
		return LazyImage{Render: func(context.Context) (image.Image, error) {
			img := copyRegion(p.image, page.Min, page)
			eraseWords(img, p.Overprint)
			return img, nil
		}}, nil
	}
	if only, err := p.layers.paintsOnly(ctx, page, p.Overprint); !only {
		return LazyImage{}, err
	}
	render := func(ctx context.Context) (image.Image, error) {
		img, err := p.layers.shifted(ctx, page, 0, 0, false)
		if err != nil {
			return nil, explain(ctx, err)
		}
		return img, nil
	}
	return LazyImage{render}, nil
}

// RestImage returns the part of the page image around rest, an element of Rest, without the words of the text layer
// where possible. Its content may be displaced by less than a pixel. The File must be open.
func (p *Page) RestImage(ctx context.Context, rest doc.Box) (LazyImage, error) {
	page, l := image.Rect(0, 0, p.Width, p.Height), p.layers
	bounds := image.Rect(rest[0], rest[1], rest[2], rest[3]).Inset(-restMargin).Intersect(page)
	if l == nil || p.regionRenders >= maxRegionRenders || !touchesAny(bounds, l.images) || touchesAny(bounds, l.fields) {
		return LazyImage{Render: func(ctx context.Context) (image.Image, error) {
			img, err := p.Region(ctx, bounds, false)
			if err == nil {
				eraseWords(img, p.Words)
			}
			return img, err
		}}, nil
	}
	p.regionRenders++
	core, dx, dy := l.alignImages(bounds, page)
	bounds = extend(core, bounds).Intersect(page)
	hideText := false
	if slices.ContainsFunc(p.Words, func(w doc.Word) bool { return touchesAny(wordBounds(w).Intersect(bounds), l.images) }) {
		var err error
		if hideText, err = l.paintsOnly(ctx, bounds, p.Words); err != nil {
			return LazyImage{}, err
		}
	}
	var erased []doc.Word
	for _, w := range p.Words {
		if !hideText && wordBounds(w).Overlaps(bounds) {
			erased = append(erased, doc.Word{Box: w.Box})
		}
	}
	view := bounds.Inset(-regionMargin).Intersect(page)
	render := func(ctx context.Context) (image.Image, error) {
		rendered, err := l.shifted(ctx, view, dx, dy, !hideText)
		if err != nil {
			return nil, explain(ctx, err)
		}
		if !hideText && p.canKeep(bounds) {
			p.keptRegions = append(p.keptRegions, rendered)
		}
		img := copyRegion(rendered, bounds.Min, bounds)
		eraseWords(img, erased)
		if trimmed := trimPlainSides(img, core); trimmed != bounds {
			img = copyRegion(img, trimmed.Min, trimmed)
		}
		return img, nil
	}
	return LazyImage{render}, nil
}

// alignImages returns the shift that aligns the images within bounds with the pixel grid, and their bounds after that
// shift, with a margin. If there are no such images, it returns bounds and no shift.
func (l *pageLayers) alignImages(bounds, page image.Rectangle) (core image.Rectangle, dx, dy float64) {
	all := PDFRect{math.Inf(1), math.Inf(1), math.Inf(-1), math.Inf(-1)}
	for _, r := range l.images {
		if visible := outerPixels(r).Intersect(page); !visible.Empty() && visible.In(bounds) {
			all = PDFRect{min(all.X0, r.X0), min(all.Y0, r.Y0), max(all.X1, r.X1), max(all.Y1, r.Y1)}
		}
	}
	if all.X0 > all.X1 {
		return bounds, 0, 0
	}
	dx, dy = math.Round(all.X0)+imagePhase-all.X0, math.Round(all.Y0)+imagePhase-all.Y0
	return outerPixels(PDFRect{all.X0 + dx, all.Y0 + dy, all.X1 + dx, all.Y1 + dy}).Inset(-restMargin).Intersect(page), dx, dy
}

// extend enlarges core in whole steps until it contains bounds, but for previewSlack.
func extend(core, bounds image.Rectangle) image.Rectangle {
	steps := func(beyond int) int {
		if beyond <= previewSlack {
			return 0
		}
		return (beyond + extensionBy - 1) / extensionBy * extensionBy
	}
	return image.Rect(core.Min.X-steps(core.Min.X-bounds.Min.X), core.Min.Y-steps(core.Min.Y-bounds.Min.Y),
		core.Max.X+steps(bounds.Max.X-core.Max.X), core.Max.Y+steps(bounds.Max.Y-core.Max.Y))
}

// trimPlainSides returns the bounds of img without each side beyond core that has only one colour.
func trimPlainSides(img *image.RGBA, core image.Rectangle) image.Rectangle {
	isPlain := func(x0, y0, x1, y1 int) bool {
		first := img.RGBAAt(x0, y0)
		for y := y0; y < y1; y++ {
			for x := x0; x < x1; x++ {
				if img.RGBAAt(x, y) != first {
					return false
				}
			}
		}
		return true
	}
	b := img.Rect
	if isPlain(b.Min.X, b.Min.Y, b.Max.X, core.Min.Y) {
		b.Min.Y = core.Min.Y
	}
	if isPlain(b.Min.X, core.Max.Y, b.Max.X, b.Max.Y) {
		b.Max.Y = core.Max.Y
	}
	if isPlain(b.Min.X, b.Min.Y, core.Min.X, b.Max.Y) {
		b.Min.X = core.Min.X
	}
	if isPlain(core.Max.X, b.Min.Y, b.Max.X, b.Max.Y) {
		b.Max.X = core.Max.X
	}
	return b
}

// paintsOnly reports whether the page's text objects paint nothing in region but words. Otherwise they may show
// characters that the text layer lacks, which OCR must see.
func (l *pageLayers) paintsOnly(ctx context.Context, region image.Rectangle, words []doc.Word) (bool, error) {
	mask, err := l.textMask(ctx, region)
	if err != nil {
		return false, explain(ctx, err)
	}
	for _, w := range words {
		b := wordBounds(w).Intersect(region)
		for y := b.Min.Y; y < b.Max.Y; y++ {
			clear(mask.Pix[mask.PixOffset(b.Min.X, y):][:b.Dx()])
		}
	}
	return slices.Max(mask.Pix) < 2*contrast, nil
}

// wordBounds returns the pixels that a word of the text layer may touch.
func wordBounds(w doc.Word) image.Rectangle {
	return image.Rect(w.Box[0], w.Box[1], w.Box[2], w.Box[3]).Inset(-2)
}

func outerPixels(r PDFRect) image.Rectangle {
	return image.Rect(int(math.Floor(r.X0)), int(math.Floor(r.Y0)), int(math.Ceil(r.X1)), int(math.Ceil(r.Y1)))
}

func touchesAny(b image.Rectangle, others []PDFRect) bool {
	return !b.Empty() && slices.ContainsFunc(others, func(r PDFRect) bool { return outerPixels(r).Overlaps(b) })
}

// eraseWords paints over the words of the text layer in img, a region of the page, so that OCR does not spend time on
// them. It leaves a word whose background is not plain.
func eraseWords(img image.Image, words []doc.Word) {
	canvas, ok := img.(draw.Image)
	if !ok {
		return
	}
	for _, w := range words {
		if b := wordBounds(w).Intersect(img.Bounds()); !b.Empty() {
			corners := []color.Color{img.At(b.Min.X, b.Min.Y), img.At(b.Max.X-1, b.Min.Y), img.At(b.Min.X, b.Max.Y-1), img.At(b.Max.X-1, b.Max.Y-1)}
			if len(slices.Compact(corners)) == 1 {
				draw.Draw(canvas, b, image.NewUniform(corners[0]), image.Point{}, draw.Src)
			}
		}
	}
}
