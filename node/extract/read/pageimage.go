package read

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"image"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/stopwatch"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/ink"
	"github.com/recto-edge/recto/node/extract/read/ocr"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/ocr/legible"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
	"github.com/recto-edge/recto/node/extract/read/rulings"
	"github.com/recto-edge/recto/node/extract/read/symbol"
)

// scannedPage is the image of a whole page with the result of OCR.
type scannedPage struct {
	img      image.Image
	shown    []doc.Word // on img
	words    []doc.Word // shown, and those that are printed over img
	rotation int        // that makes img upright
	unread   []doc.Warning
	skew     *float64      // see doc.Page.Skew
	letters  []image.Point // see ocr.Page.Letters

	showThrough []doc.Box // see ocr.Page.ShowThrough
	discarded   []doc.Box // see ocr.Page.Discarded
}

// readPageImage runs OCR on a whole page.
//
// A page of advertisements or terms repeats from month to month but for a few words in its text layer, such as the
// invoice number. Such a page is read without those words, so that the result is found in the cache.
func (r *Reader) readPageImage(ctx context.Context, in Input, src pageSource) (scannedPage, error) {
	if len(src.Overprint) > 0 && !in.PictureOnly {
		page, err := r.scan(ctx, src, src.Graphics)
		if err != nil {
			return page, err
		}
		if page.img != nil && page.rotation == 0 {
			if all, ok := addOverprint(page.shown, src.Overprint); ok {
				page.words = all
				return page, nil
			}
		}
	}
	return r.scan(ctx, src, func(context.Context) (decode.LazyImage, error) { return decode.LazyImage{Render: src.Image}, nil })
}

// scan runs OCR on the page image that prepare returns, if there is one.
func (r *Reader) scan(ctx context.Context, src pageSource, prepare func(context.Context) (decode.LazyImage, error)) (page scannedPage, err error) {
	if page.img, err = src.renderLazy(ctx, prepare); err != nil || page.img == nil {
		return page, err
	}
	defer src.sw.Stage("ocr")()
	read, err := r.recognisePage(ctx, page.img)
	if err != nil && !errors.Is(err, ocr.ErrIncomplete) { // if it is incomplete, a warning in read holds the document
		return page, fmt.Errorf("recognise page %d: %w", src.Number, err)
	}
	page.shown, page.words, page.rotation, page.unread = read.Words, read.Words, read.Rotation, read.Warnings
	page.skew, page.letters, page.showThrough, page.discarded = read.Skew, read.Letters, read.ShowThrough, read.Discarded
	return page, nil
}

// pageRecogniser is a Recogniser that reports the text that it could not read; see ocr.Engine.ReadPage.
type pageRecogniser interface {
	ReadPage(ctx context.Context, img image.Image) (ocr.Page, error)
}

// recognisePage runs OCR on the image of a whole page. Results are cached, but not one that comes with ocr.ErrIncomplete.
func (r *Reader) recognisePage(ctx context.Context, img image.Image) (ocr.Page, error) {
	return cached(r.regions, "whole page", img, func() (page ocr.Page, err error) {
		if engine, ok := r.cfg.OCR.(pageRecogniser); ok {
			page, err = engine.ReadPage(ctx, img)
			return page, cmp.Or(err, page.Failure())
		}
		page.Words, page.Rotation, err = r.cfg.OCR.Read(ctx, img)
		return page, err
	})
}

// analyseScan sets the words of a scanned page, turns the page upright, and adds its check boxes, defects and stamps.
func (r *Reader) analyseScan(ctx context.Context, page scannedPage, out *doc.Page, sw *stopwatch.Stopwatch) error {
	if out.Source, out.Words = doc.FromOCR, page.words; out.Words == nil {
		out.Words = []doc.Word{}
	}
	if page.rotation%180 != 0 {
		out.Width, out.Height = out.Height, out.Width
	}
	out.Rotation = (out.Rotation + page.rotation) % 360
	out.Turned, out.Skew = page.rotation, page.skew
	isWordless := out.Blank || len(page.words)+len(page.unread) == 0
	out.Blank = out.Blank || len(page.unread) == 0 && !legible.HasText(legible.Texts(page.words)) &&
		!legible.HasInk(page.img, len(page.showThrough) > 0)
	out.AddWarnings(page.unread...)
	type findings struct {
		Graphics []doc.Graphic
		Ticks    []doc.Tick
		Defects  []doc.Warning
		Overlays []string
		Marks    []doc.Mark
		Rulings  []doc.Box
		Ink      []doc.Box
	}
	// Of the words printed over the image, only their number and their effect on the usual heights matter.
	tickHeight, stampHeight := ticks.WordHeight(page.words), medianHeight(page.words)
	operation := fmt.Sprintln("findings", len(page.words), tickHeight, stampHeight, isWordless)
	found, err := cached(r.regions, operation, page.img, func() (f findings, err error) {
		defer sw.Stage("ocr")()
		upright, stamps := ocr.Upright(page.img, page.rotation), doc.Page{Number: out.Number}
		tooManyTicks, shades := false, grey.Of(upright)
		skew := layout.SkewOf(doc.Page{Source: doc.FromOCR, Words: page.shown, Skew: page.skew})
		if !isWordless {
			f.Ticks, tooManyTicks = ticks.Find(upright, tickHeight)
			f.Ticks = ticks.DropAt(f.Ticks, page.letters)
			f.Rulings = rulings.FindInScan(shades, page.shown, stampHeight, skew)
		}
		f.Ink = ink.Find(shades, ink.Page{
			Explained: append(boxesOf(page.shown), page.showThrough...), Discarded: page.discarded, TextHeight: stampHeight, Skew: skew,
		})
		f.Graphics = findScannedGraphics(shades, append(boxesOf(page.shown), page.showThrough...))
		err = r.readStamps(ctx, scannedStamps(upright, page, stampHeight), func(b doc.Box) doc.Box { return b }, &stamps)
		f.Defects, f.Overlays, f.Marks = legible.Defects(upright, page.words), stamps.Overlays, stamps.Marks
		if tooManyTicks {
			f.Defects = append(f.Defects, doc.NewWarning(doc.WarnTickBoxesOmitted, ticks.MaxBoxes))
		}
		return f, err
	})
	if err := warnIfIncomplete(out, err); err != nil {
		return err
	}
	out.Ticks, out.Overlays = ticks.DropLetters(found.Ticks, page.words, false), append(slices.Clip(out.Overlays), found.Overlays...)
	out.Marks, out.Rulings = append(out.Marks, found.Marks...), found.Rulings
	if !out.Blank {
		out.Ink, out.Graphics = found.Ink, found.Graphics
	}
	out.AddWarnings(found.Defects...)
	return r.lookCloser(ctx, page, out, sw)
}

// findScannedCodes adds the barcodes and patch codes of a scanned page to out.
func (r *Reader) findScannedCodes(ctx context.Context, in Input, page scannedPage, out *doc.Page, sw *stopwatch.Stopwatch) {
	defer sw.Stage("symbols")()
	var all []doc.Symbol
	img := grey.Of(page.img) // once, for bars and for codes
	if in.batch {
		all = patchcode.Patches(img)
	}
	codes, err := r.readScannedCodes(ctx, img, page)
	for _, s := range append(all, codes...) {
		s.Box = turn(s.Box, page.rotation, img.Bounds().Dx(), img.Bounds().Dy())
		out.Symbols = append(out.Symbols, s)
	}
	warnOfCodeFailure(out, err)
}

// readScannedCodes returns the codes on img, the image of page before it was turned upright. Results are cached.
func (r *Reader) readScannedCodes(ctx context.Context, img image.Image, page scannedPage) ([]doc.Symbol, error) {
	words, w, h := slices.Clone(page.shown), img.Bounds().Dx(), img.Bounds().Dy()
	if page.rotation%180 != 0 {
		w, h = h, w
	}
	for i := range words {
		words[i].Box = turn(words[i].Box, (360-page.rotation)%360, w, h)
	}
	return cached(r.regions, "codes outside words", img, func() ([]doc.Symbol, error) { return symbol.FindOutside(ctx, r.cfg.Codes, img, words) })
}

// addOverprint returns the words of a page's graphics together with those of its text layer. ok is false if legible words
// of the two overlap, because only the image of the whole page shows which of them a person sees.
func addOverprint(graphics, text []doc.Word) (all []doc.Word, ok bool) {
	const minConfidence = 0.8
	var kept []doc.Word
	for _, w := range graphics {
		if !slices.ContainsFunc(text, func(t doc.Word) bool { return BoxesOverlap(t.Box, w.Box) }) {
			kept = append(kept, w)
		} else if w.Confidence >= minConfidence && utf8.RuneCountInString(w.Text) > 1 {
			return nil, false
		}
	}
	text = slices.Clone(text)
	for i := range text {
		text[i].Source = doc.FromText
	}
	if len(kept) < len(text) {
		return mergeIntoLines(text, kept), true
	}
	return mergeIntoLines(kept, text), true // the lines of a skewed scan are known only to OCR
}

// warnIfIncomplete returns err, unless err reports that Tesseract failed on a part of page. It then adds the warning that
// holds the document and keeps the page out of the cache.
func warnIfIncomplete(page *doc.Page, err error) error {
	if !errors.Is(err, ocr.ErrIncomplete) {
		return err
	}
	if !page.HasWarning(doc.WarnRecogniserFailed) {
		page.AddWarnings(doc.NewWarning(doc.WarnRecogniserFailed, err.Error()))
	}
	return nil
}
