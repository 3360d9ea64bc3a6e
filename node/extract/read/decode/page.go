package decode

import (
	"context"
	"fmt"
	"image"
	"math"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/stamp"
)

// Page is a decoded page. Its words and boxes are in pixels of the upright
// picture at DPI.
type Page struct {
	Number        int     // 1 for the first
	Width, Height int     // pixels of the upright picture
	DPI           float64 // 0 when the file does not say
	Rotation      int     // degrees clockwise by which it was turned because its text or EXIF says so

	// Words is the text layer, when TextOK: then it is all that can be read here,
	// but for what Pictures may hold. Otherwise the picture must be read.
	Words  []doc.Word
	TextOK bool
	// Blocks is the structure that an Office, HTML, Markdown or CSV file states.
	Blocks []doc.Block
	// Dropped counts words of the text layer that a reader of the printed page
	// would not see: invisible, covered, white on white, tiny or off the page.
	Dropped int
	// ocrLayer holds the dropped words that may be a scanner's own OCR text; see CountUnprinted.
	ocrLayer []doc.Word
	Blank    bool // nothing is painted here

	// Pictures are where images stand on a page whose text is good: a logo may
	// hold words, a code holds a value.
	Pictures []doc.Box
	// Rest is where something is written on a page whose text is good that is not in
	// Words: as a picture, as curves, or typed on.
	Rest []doc.Box
	// Doubts are words that do not look on the picture as the text says: a digit looks
	// like another one, or there is something where it has a blank.
	Doubts []doc.Box
	// Garbled are the Words whose text is wrong and must be read from the image.
	Garbled []GarbledWord
	// Overprint is the text layer of a page that is not TextOK only because images show much more than that text.
	Overprint []doc.Word

	// Rulings are the lines on a page that is TextOK.
	Rulings []doc.Box

	Fields   []FormField
	Ticks    []doc.Tick // boxes to tick, on a page whose text is good
	Warnings []string
	// WarningDetails has the code and parameters of each of Warnings.
	WarningDetails []doc.Warning
	// Overlays are the texts of annotations, and of stamps and watermarks in the text layer.
	Overlays []string
	// Drawings are the images, drawings and annotations on a page that is TextOK.
	Drawings []doc.Graphic
	// OverlayObjects is the number of annotations, and of images painted after a trusted text layer.
	OverlayObjects int

	stamps func() []stamp.Mark
	shaded func(doc.Box) bool
	image  image.Image
	render func(ctx context.Context, gray bool) (image.Image, error)

	renderForDisplay func(ctx context.Context, size image.Point) (image.Image, error) // nil if Image serves

	wasInverted bool // the TIFF decoder returned the negative of image

	darkShare     func(doc.Box) float64
	mayHoldCode   func(doc.Box) bool
	preview       func() image.Image
	markRegions   func() []image.Rectangle
	renderRegion  func(ctx context.Context, bounds image.Rectangle, gray bool) (image.Image, error) // nil if unsupported
	regionRenders int
	keptRegions   []image.Image // see Region
	layers        *pageLayers   // nil if unsupported
}

// Image gives the upright picture, Width x Height pixels, as *image.Gray,
// *image.RGBA (opaque) or *image.YCbCr. For a PDF page whose text is good it is
// painted at the first call, while the File is open; then it is kept.
func (p *Page) Image(ctx context.Context) (image.Image, error) {
	if p.image == nil {
		img, err := p.render(ctx, false)
		if err != nil {
			return nil, explain(ctx, err)
		}
		p.image = img
	}
	return p.image, nil
}

// Reduce replaces the image of a page without a text layer by a smaller one, which has the given size and resolution.
func (p *Page) Reduce(ctx context.Context, size image.Point, dpi float64) error {
	img, err := p.reducedImage(ctx, size)
	if err == nil {
		p.setImage(img)
		p.DPI = dpi
	}
	return err
}

// Gray is Image where only light and dark count: painting without colours takes a third of the time.
func (p *Page) Gray(ctx context.Context) (image.Image, error) {
	if p.image != nil {
		return p.image, nil
	}
	img, err := p.render(ctx, true)
	if err != nil {
		return nil, explain(ctx, err)
	}
	return img, nil
}

// Marks says whether something is printed on a page whose text is good that no
// word explains and that may be a code: bars, or the like. It paints nothing.
func (p *Page) Marks() bool { return len(p.MarkRegions()) > 0 }

// Shaded says whether a good part of a place on a page whose text is good is evenly of
// a middle brightness, as on logos and photographs and on no printed code. It paints nothing.
func (p *Page) Shaded(b doc.Box) bool { return p.shaded != nil && p.shaded(b) }

// Stamps returns the marks that may be stamps on a page whose text is good. It paints nothing.
func (p *Page) Stamps() []stamp.Mark {
	if p.stamps == nil {
		return nil
	}
	return p.stamps()
}

// minDPI is the lowest resolution at which a page is read.
const minDPI = 36

// fitResolution returns the highest resolution, up to dpi, at which a page of width x height points stays within
// MaxPixels. It adds a warning to pg if that is less than dpi, and fails if it is less than minDPI.
func (l Limits) fitResolution(pg *Page, width, height, dpi float64) (float64, error) {
	const margin = 0.99 // for rounding up to whole pixels
	if most := math.Sqrt(float64(l.MaxPixels) * margin / (width * height / 72 / 72)); dpi > most {
		dpi = most
		pg.addWarning(doc.NewWarning(doc.WarnResolutionReduced, dpi))
	}
	if dpi < minDPI {
		return 0, doc.Unreadable(doc.DetailTooManyPx, fmt.Sprintf(
			"the page measures %.0f x %.0f cm, which is too large to be read", width/72*2.54, height/72*2.54), nil)
	}
	return dpi, nil
}
