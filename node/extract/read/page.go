package read

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/mrz"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// readPage reads one decoded page: its words from the text layer when that can
// be trusted, else from the picture, and the codes on it. file guards what the
// page still needs of its file.
func (r *Reader) readPage(ctx context.Context, in Input, page *decode.Page, file *sync.Mutex, sw *stopwatch.Stopwatch) (doc.Page, error) {
	out := doc.Page{
		Number: page.Number, Width: page.Width, Height: page.Height, DPI: page.DPI, Rotation: page.Rotation,
		Blank: page.Blank, Source: doc.FromText, Words: page.Words, Ticks: page.Ticks, Form: formOf(page),
		Overlays: page.Overlays, OverlayObjects: page.OverlayObjects, Rulings: page.Rulings, Blocks: page.Blocks,
	}
	out.AddWarnings(page.WarningDetails...)
	if page.TextOK {
		warnOfInvisibleWords(&out, page.Dropped)
	}
	if !in.hasText { // the pixels of a scan never repeat
		r = &Reader{cfg: r.cfg}
	} else if in.Regions != nil {
		r = &Reader{cfg: r.cfg, regions: in.Regions}
	}
	src := pageSource{page, file, sw}
	if page.TextOK && !in.PictureOnly {
		if trusted, err := r.readTextPage(ctx, in, src, &out); trusted || err != nil {
			dropExplainedInk(&out)
			out.Graphics = listUnexplainedGraphics(page.Drawings, out)
			return out, err
		}
	}
	scanned, err := r.readPageImage(ctx, in, src)
	if !page.TextOK {
		warnOfInvisibleWords(&out, page.CountUnprinted(scanned.img))
	}
	if err == nil {
		err = r.analyseScan(ctx, scanned, &out, sw)
	}
	if err == nil {
		r.findScannedCodes(ctx, in, scanned, &out, sw)
		dropExplainedInk(&out)
		out.Graphics = listUnexplainedGraphics(out.Graphics, out)
	}
	return out, err
}

// warnOfInvisibleWords adds a warning to out if count is not zero.
func warnOfInvisibleWords(out *doc.Page, count int) {
	if count > 0 && !out.HasWarning(doc.WarnHiddenText) { // both warnings would be about the same words
		out.AddWarnings(doc.NewWarning(doc.WarnInvisibleWords, count))
	}
}

// warnOfCodeFailure adds a warning to out if err is not nil. The words are worth having without the codes.
func warnOfCodeFailure(out *doc.Page, err error) {
	if err != nil {
		out.AddWarnings(doc.NewWarning(doc.WarnBarcodesFailed, err.Error()))
	}
}

// placed gives the place on the whole picture of a box on a part of it, which begins at a point and was enlarged so many times.
func placed(b doc.Box, times int, at image.Point) doc.Box {
	return doc.Box{b[0]/times + at.X, b[1]/times + at.Y, b[2]/times + at.X, b[3]/times + at.Y}
}

// around gives a box with a margin.
func around(b doc.Box, x, y int) image.Rectangle { return image.Rect(b[0]-x, b[1]-y, b[2]+x, b[3]+y) }

// A code is not smaller than minCode pixels across, and a picture that covers
// more than half of a page of text is its background.
const minCode = 40

// minCodeDark is the fraction of dark pixels in the preview below which an image cannot be twoToned.
const minCodeDark = 0.08

// codePlaces gives where images stand on a page of text that may hold a code.
func codePlaces(page *decode.Page) []image.Rectangle {
	var out []image.Rectangle
	for _, b := range page.Pictures {
		if b.W() >= minCode && b.H() >= minCode/2 && 2*b.W()*b.H() <= page.Width*page.Height {
			quiet := minCode / 4 // a code needs some white around it
			place := around(b, quiet, quiet).Intersect(image.Rect(0, 0, page.Width, page.Height))
			box := doc.Box{place.Min.X, place.Min.Y, place.Max.X, place.Max.Y}
			if page.DarkShare(box) >= minCodeDark && !page.Shaded(box) && page.MayHoldCode(box) {
				out = append(out, place)
			}
		}
	}
	return out
}

// twoToned says whether a picture is mostly light and dark with little between,
// as a printed code is and most logos and photographs are not. Every third pixel
// of every third row is asked.
func twoToned(img image.Image) bool {
	const most = 0.3 // of all pixels may lie between
	g := grey.Of(img)
	b := g.Bounds()
	dark, between, all := 0, 0, 0
	for y := b.Min.Y; y < b.Max.Y; y += 3 {
		for x := b.Min.X; x < b.Max.X; x += 3 {
			switch luma := g.Pix[y*g.Stride+x]; {
			case luma < 80:
				dark++
			case luma < 176:
				between++
			}
			all++
		}
	}
	return 10*dark > all && float64(between) <= most*float64(all)
}

// closer is how much larger a machine-readable zone is looked at again, and
// smallZone the width in pixels above which that shows nothing new.
const (
	closer    = 2
	smallZone = 1600
)

// lookCloser reads a machine-readable zone a second time, enlarged: its lines have
// no words a reader could guess from, and each wrong character costs a field.
func (r *Reader) lookCloser(ctx context.Context, page scannedPage, out *doc.Page, sw *stopwatch.Stopwatch) error {
	band, ok := mrz.Band(*out)
	if !ok || band.W() > smallZone {
		return nil
	}
	defer sw.Stage("ocr")()
	upright := ocr.Upright(page.img, page.rotation)
	var err error
	if out.Zone, err = r.ocrRegion(ctx, upright, around(band, 0, 0).Add(upright.Bounds().Min), closer); err != nil {
		return fmt.Errorf("recognise the machine-readable zone of page %d at higher resolution: %w", out.Number, err)
	}
	moveWords(out.Zone, image.Point{}.Sub(upright.Bounds().Min))
	return nil
}

// Zones gives the pages in the forms in which a machine-readable zone may be
// read best: as they are, and with what a closer look found.
func Zones(pages []doc.Page) []doc.Page {
	out := slices.Clone(pages)
	for _, p := range pages {
		if len(p.Zone) > 0 {
			p.Words = p.Zone
			out = append(out, p)
		}
	}
	return out
}

// turn gives the place of box after its w×h picture was turned clockwise.
func turn(b doc.Box, degrees, w, h int) doc.Box {
	switch degrees {
	case 90:
		return doc.Box{h - b[3], b[0], h - b[1], b[2]}
	case 180:
		return doc.Box{w - b[2], h - b[3], w - b[0], h - b[1]}
	case 270:
		return doc.Box{b[1], w - b[2], b[3], w - b[0]}
	}
	return b
}

// formOf gives the filled-in form fields of a page as fields.
func formOf(page *decode.Page) []doc.Field {
	var out []doc.Field
	for _, f := range page.Fields {
		name := slug(f.Name)
		if name == "" || strings.TrimSpace(f.Value) == "" {
			continue
		}
		out = append(out, doc.Field{
			Name: name, Value: strings.TrimSpace(f.Value), Raw: f.Value, Type: doc.Text, Confidence: 1,
			Page: f.Page, Box: &f.Box, Source: doc.FromForm, Method: "form",
		})
	}
	return out
}

// slug makes a field name of what a form calls its field.
func slug(s string) string {
	out := strings.Join(strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return (r < 'a' || r > 'z') && !value.IsDigit(r) }), "_")
	if out != "" && value.IsDigit(rune(out[0])) {
		out = "field_" + out
	}
	return out[:min(len(out), 63)]
}
