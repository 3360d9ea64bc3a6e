package decode

import (
	"context"
	"image"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/ocr/stamp"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/read/rulings"
)

// scanPixels is to how many pixels a scan in a PDF is reduced when it has more:
// A3 at 300 dpi.
const scanPixels = 18_000_000

// hugeImage is how many times the pixel limit an image within a page may have:
// it is reduced while it is painted, but every pixel costs time.
const hugeImage = 8

// pdfPages reads the pages of a PDF.
type pdfPages struct {
	d      PDFDocument
	limits Limits
	source Input
}

func (f *File) openPDF(ctx context.Context, in Input, engine PDF) error {
	if engine == nil {
		return &doc.Error{Code: doc.Unavailable, Message: "no PDF engine is available"}
	}
	d, mended, err := openDocument(ctx, in, engine)
	if err != nil {
		return err
	}
	if mended || isTruncatedPDF(in) || hasDamagedSource(in) {
		f.addWarning(doc.NewWarning(doc.WarnPDFDamaged))
	}
	f.pages = &pdfPages{d: d, limits: f.limits, source: in}
	f.NumPages = d.NumPages()
	switch {
	case f.NumPages == 0:
		return noPages()
	case f.NumPages > f.limits.MaxPages:
		return tooManyPages(f.NumPages, f.limits.MaxPages)
	}
	files, omitted, err := d.Attachments(ctx, f.limits.MaxParts, f.limits.MaxUnpacked)
	if err != nil {
		f.addWarning(doc.NewWarning(doc.WarnAttachmentListDamaged))
	}
	if omitted > 0 {
		f.addWarning(doc.NewWarning(doc.WarnAttachmentsOmitted, omitted))
	}
	f.Attachments = files
	for _, a := range files {
		f.addAttachment(a)
	}
	return nil
}

func (p *pdfPages) close() error { return p.d.Close() }

func (p *pdfPages) page(ctx context.Context, n int) (*Page, error) {
	pg, src, err := p.load(ctx, n)
	if err != nil {
		return nil, err
	}
	return pg, p.analyse(ctx, pg, n, src)
}

// pageForImage is like page, but analyses the text layer only if that may turn the page.
func (p *pdfPages) pageForImage(ctx context.Context, n int) (*Page, error) {
	pg, src, err := p.load(ctx, n)
	if err == nil && slices.ContainsFunc(src.Words, func(w PDFWord) bool { return w.Angle != 0 }) {
		err = p.analyse(ctx, pg, n, src)
	}
	return pg, err
}

// load returns page n with its size and the functions that render it, and what the PDF states about it.
func (p *pdfPages) load(ctx context.Context, n int) (*Page, *PDFPage, error) {
	src, err := p.d.Page(ctx, n-1)
	if err != nil {
		return nil, nil, err
	}
	if err := p.checkLimits(src); err != nil {
		return nil, nil, err
	}
	pg := &Page{}
	dpi, gray := p.limits.resolution(src)
	if pg.DPI, err = p.limits.fitResolution(pg, src.Width, src.Height, dpi); err != nil {
		return nil, nil, err
	}
	pg.Width, pg.Height = pixels(src.Width, pg.DPI), pixels(src.Height, pg.DPI)
	type renderer func(ctx context.Context, i, width, height int, gray bool) (image.Image, error)
	renderWith := func(ctx context.Context, render renderer, size image.Point, plain bool) (image.Image, error) {
		ctx, budget := withCPULimit(ctx, p.limits.PageTimeout)
		defer budget.stop()
		size = turnSize(size, pg.Rotation)
		img, err := render(ctx, n-1, size.X, size.Y, gray || plain)
		if err != nil {
			return nil, err
		}
		return turn(img, pg.Rotation), nil
	}
	pg.render = func(ctx context.Context, plain bool) (image.Image, error) {
		return renderWith(ctx, p.d.Render, image.Pt(pg.Width, pg.Height), plain)
	}
	if d, ok := p.d.(DisplayRenderer); ok {
		pg.renderForDisplay = func(ctx context.Context, size image.Point) (image.Image, error) {
			return renderWith(ctx, d.RenderForDisplay, size, false)
		}
	}
	return pg, src, nil
}

// analyse adds the text layer and the form fields of page n to pg, and turns pg so that its text is upright.
func (p *pdfPages) analyse(ctx context.Context, pg *Page, n int, src *PDFPage) error {
	dpi, width, height, turned := pg.DPI, pg.Width, pg.Height, 0
	fields, err := p.d.Fields(ctx, n-1)
	if err != nil {
		pg.addWarning(doc.NewWarning(doc.WarnFormDamaged))
	}
	layer, err := p.agree(ctx, n, src, fields)
	if err != nil {
		return err
	}
	pg.Dropped, pg.Blank, pg.TextOK, pg.Overlays = layer.dropped, layer.blank, layer.ok, overlays(src, layer)
	pg.OverlayObjects = countOverlayObjects(src, layer)
	pg.ocrLayer = locateOCRLayer(src, placer{scale: dpi / 72, width: float64(width), height: float64(height)})
	addLayerWarnings(pg, layer)
	if src.MissingFont {
		pg.addWarning(doc.NewWarning(doc.WarnFontMissing))
	}
	if pg.TextOK {
		turned = (360 - layer.angle) % 360
		pg.Rotation = turned
		if turned%180 == 90 {
			pg.Width, pg.Height = height, width
		}
		place := placer{scale: dpi / 72, width: float64(width), height: float64(height), turn: turned}
		body := withoutWatermarks(layer.words)
		markRaised(body)
		pg.Words = lines(layer.small.separateStruck(body, src.Strokes), place)
		pg.Rulings = rulings.FindInRendering(grey.Of(turn(layer.small.img, turned)), pg.Words, place.scale/layer.small.scale)
		pg.Drawings = layer.small.findGraphics(layer.words, src.Annotations, place)
		pg.Garbled = locateGarbled(layer.garbled, pg.Words, place)
		p.attachImages(pg, n, src, layer, place)
		for _, pic := range src.Pictures {
			if b := place.box(pic.Box); b.W() >= 8 && b.H() >= 8 {
				pg.Pictures = append(pg.Pictures, b)
			}
		}
		for _, r := range layer.rest {
			pg.Rest = append(pg.Rest, place.box(r))
		}
		pg.Ticks = placeTicks(layer, pg.Words, place)
		for _, r := range layer.doubts {
			pg.Doubts = append(pg.Doubts, place.box(r))
		}
	}
	p.attachLayers(pg, n, src, layer, fields)
	fill(pg, n, fields, placer{scale: dpi / 72, width: float64(width), height: float64(height), turn: turned})
	return nil
}

// addLayerWarnings reports on pg what was left out of its text layer.
func addLayerWarnings(pg *Page, layer layer) {
	if layer.hidden > 0 {
		pg.addWarning(doc.NewWarning(doc.WarnHiddenText, layer.hidden))
	}
	if layer.tooManyTicks {
		pg.addWarning(doc.NewWarning(doc.WarnTickBoxesOmitted, ticks.MaxBoxes))
	}
}

// placeTicks returns the check boxes of l in the pixels of the page image, without drawn boxes that are letters of words.
func placeTicks(l layer, words []doc.Word, place placer) (out []doc.Tick) {
	var drawn []doc.Tick
	for _, t := range l.ticks {
		if one := (doc.Tick{Box: place.box(t.at), On: t.on}); t.drawn {
			drawn = append(drawn, one)
		} else {
			out = append(out, one)
		}
	}
	return append(out, ticks.DropLetters(drawn, words, true)...)
}

// attachImages sets the functions with which a page that has a trusted text layer renders regions and analyses its
// preview. n is the page number.
func (p *pdfPages) attachImages(pg *Page, n int, src *PDFPage, l layer, place placer) {
	pg.preview = func() image.Image { return turn(l.small.img, place.turn) }
	pg.stamps = func() []stamp.Mark { return l.small.stamps(src, l.words) }
	pg.markRegions = func() (out []image.Rectangle) {
		for _, r := range l.small.marks(l.words) {
			b := place.box(l.small.points(r.Inset(-cell)))
			out = append(out, image.Rect(b[0], b[1], b[2], b[3]))
		}
		return out
	}
	if place.turn != 0 {
		return
	}
	pg.shaded = func(b doc.Box) bool { return l.small.shaded(b, 1/place.scale) }
	pg.darkShare = func(b doc.Box) float64 { return l.small.darkShare(b, 1/place.scale) }
	pg.mayHoldCode = func(b doc.Box) bool { return l.small.mayHoldCode(b, 1/place.scale) }
	if engine, ok := p.d.(RegionRenderer); ok {
		pg.renderRegion = func(ctx context.Context, bounds image.Rectangle, gray bool) (image.Image, error) {
			ctx, budget := withCPULimit(ctx, p.limits.PageTimeout)
			defer budget.stop()
			return engine.RenderRegion(ctx, n-1, pg.Width, pg.Height, bounds, gray)
		}
	}
}

// checkLimits returns an error if a page has too much text or too large an image.
func (p *pdfPages) checkLimits(src *PDFPage) error {
	if src.Truncated {
		return doc.Errorf(doc.TooLarge, "the page has more than 200,000 characters: save the document with smaller pages")
	}
	for _, pic := range src.Pictures {
		if most := hugeImage * p.limits.MaxPixels; pic.Width > most || pic.Height > most || pic.Width*pic.Height > most {
			return tooManyPixels(pic.Width, pic.Height, most)
		}
	}
	return nil
}

// fill notes what was filled into the form on the page.
func fill(pg *Page, n int, fields []PDFField, place placer) {
	for _, f := range fields {
		pg.Fields = append(pg.Fields, FormField{Name: f.Name, Value: strings.TrimSpace(f.Value), Page: n, Box: place.box(f.Box)})
	}
}

func pixels(points, dpi float64) int { return max(1, int(math.Ceil(points*dpi/72-0.01))) }

// resolution decides how finely a page is painted: a scan at its own
// resolution, since painting it finer adds nothing, and anything else at the
// usual one.
func (l Limits) resolution(src *PDFPage) (dpi float64, gray bool) {
	dpi = l.DPI
	area := src.Width * src.Height / 72 / 72
	if pic, ok := scan(src); ok && (pic.dpi() >= poorScan || src.Objects < 2) {
		most := l.MaxDPI
		if long := math.Max(src.Width, src.Height); long < postcard && pic.dpi() > 2*most {
			most *= a4Side / long // so many pixels on so little paper: its size is not true
		}
		dpi = math.Max(math.Min(math.Min(pic.dpi(), most), math.Sqrt(scanPixels/area)), minDPI)
		gray = pic.Bits == 1 && src.Objects == 1
	}
	return dpi, gray
}

const (
	// poorScan is the resolution below which a picture is the paper that something
	// else stands on: compact scans keep it in few pixels, and the writing in many.
	poorScan = 90
	postcard = 420 // points: the long side of A6
	a4Side   = 842
)

func (p PDFPicture) dpi() float64 {
	return math.Max(float64(p.Width)/(p.Box.X1-p.Box.X0), float64(p.Height)/(p.Box.Y1-p.Box.Y0)) * 72
}

// scan finds the picture that is the page: one that covers nearly all of it, and of
// several the finest.
func scan(src *PDFPage) (best PDFPicture, ok bool) {
	for _, pic := range src.Pictures {
		w := math.Min(pic.Box.X1, src.Width) - math.Max(pic.Box.X0, 0)
		h := math.Min(pic.Box.Y1, src.Height) - math.Max(pic.Box.Y0, 0)
		if w > 0 && h > 0 && w*h >= 0.8*src.Width*src.Height && pic.Width > 1 && pic.Height > 1 && (!ok || pic.dpi() > best.dpi()) {
			best, ok = pic, true
		}
	}
	return best, ok
}

// placer turns points on a page into pixels of its upright picture.
type placer struct {
	scale         float64
	width, height float64 // pixels before turning
	turn          int     // degrees clockwise
}

func (t placer) point(x, y float64) (float64, float64) {
	x, y = x*t.scale, y*t.scale
	switch t.turn {
	case 90:
		return t.height - y, x
	case 180:
		return t.width - x, t.height - y
	case 270:
		return y, t.width - x
	}
	return x, y
}

// box gives the pixels that r touches, cut at the page's edges.
func (t placer) box(r PDFRect) doc.Box {
	x0, y0 := t.point(r.X0, r.Y0)
	x1, y1 := t.point(r.X1, r.Y1)
	w, h := t.width, t.height
	if t.turn%180 == 90 {
		w, h = h, w
	}
	at := func(v, limit float64) int { return int(math.Min(math.Max(v, 0), limit)) }
	return doc.Box{
		at(math.Floor(math.Min(x0, x1)), w), at(math.Floor(math.Min(y0, y1)), h),
		at(math.Ceil(math.Max(x0, x1)), w), at(math.Ceil(math.Max(y0, y1)), h),
	}
}
