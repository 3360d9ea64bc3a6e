package read

import (
	"cmp"
	"context"
	"fmt"
	"image"
	"math"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/image/draw"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

const (
	maxSpotChecks      = 3   // suspicious words compared per page
	minWordMargin      = 40  // pixels that OCR needs around a word
	minExtraConfidence = 0.6 // for a word outside the text layer
	minRegionSide      = 8   // pixels; a smaller region holds no text
)

// verifyTextLayer uses OCR to check the embedded text (the text layer) of a PDF page against the rendered page. It
// verifies suspicious words, and adds to out the words that the layer lacks, which it also returns as uncovered.
// trusted is false if the layer contradicts the image. The caller must then read the page from the image alone.
func (r *Reader) verifyTextLayer(ctx context.Context, in Input, src pageSource, out *doc.Page) (uncovered []doc.Word, trusted bool, err error) {
	wrong, err := r.imageContradictsText(ctx, src)
	if err != nil {
		return nil, true, fmt.Errorf("verify the text layer of page %d: %w", src.Number, err)
	}
	if wrong {
		out.AddWarnings(doc.NewWarning(doc.WarnTextLayerDiffers))
		return nil, false, nil
	}
	if out.Words, trusted, err = r.repairGarbledWords(ctx, src); !trusted || in.exact {
		return nil, trusted, err
	}
	if uncovered, out.Ink, err = r.readUncoveredText(ctx, src); warnIfIncomplete(out, err) != nil {
		return nil, true, fmt.Errorf("read text outside the text layer of page %d: %w", src.Number, err)
	}
	if len(uncovered) > 0 {
		out.Words = mergeIntoLines(out.Words, uncovered)
	}
	return uncovered, true, nil
}

// imageContradictsText reports whether a PDF page visibly shows different digits from those in its embedded text
// layer. It runs OCR only where words were flagged as suspicious. A word that OCR cannot read is ignored.
func (r *Reader) imageContradictsText(ctx context.Context, src pageSource) (bool, error) {
	for _, b := range src.Doubts[:min(len(src.Doubts), maxSpotChecks)] {
		margin := max(2*b.H(), minWordMargin) // small, so that neighbouring lines cost little
		img, err := src.region(ctx, around(b, 2*margin, margin), false)
		if err != nil {
			return false, err
		}
		if img == nil {
			continue
		}
		stop := src.sw.Stage("ocr")
		words, err := r.ocrRegion(ctx, img, img.Bounds(), 1)
		if stop(); err != nil {
			return false, err
		}
		inLayer, shown := digitsAt(src.Words, b), digitsAt(words, b)
		if shown != "" && inLayer != shown && strings.ContainsFunc(shown, unicode.IsDigit) {
			return true, nil
		}
	}
	return false, nil
}

// digitsAt returns the digits and decimal separators of the words that touch a box.
func digitsAt(words []doc.Word, box doc.Box) string {
	reach := box.H() / 2
	var b strings.Builder
	for _, w := range words {
		if w.Box[0] > box[2]+reach || w.Box[2] < box[0]-reach || (w.Box[1]+w.Box[3])/2 < box[1]-reach/2 || (w.Box[1]+w.Box[3])/2 > box[3]+reach/2 {
			continue
		}
		for _, c := range w.Text {
			if unicode.IsDigit(c) || c == ',' || c == '.' {
				b.WriteRune(c)
			}
		}
	}
	return strings.Trim(b.String(), ".,")
}

// ocrRegion runs OCR on a region of an upright image, enlarged by the factor scale. region and the words' boxes
// are in the coordinates of img.
func (r *Reader) ocrRegion(ctx context.Context, img image.Image, region image.Rectangle, scale int) ([]doc.Word, error) {
	from := region.Intersect(img.Bounds())
	if from.Dx() < minRegionSide || from.Dy() < minRegionSide {
		return nil, nil
	}
	part := image.NewRGBA(image.Rectangle{Max: from.Size().Mul(scale)})
	if scale == 1 {
		draw.Draw(part, part.Rect, img, from.Min, draw.Src)
	} else {
		draw.CatmullRom.Scale(part, part.Rect, img, from, draw.Src, nil)
	}
	words, rotation, err := r.readImage(ctx, part)
	if err != nil || rotation != 0 { // orientation detection is unreliable on so little text
		return nil, err
	}
	for i := range words {
		words[i].Box = placed(words[i].Box, scale, from.Min)
	}
	return words, nil
}

// ocrResult is what Recogniser.Read returns.
type ocrResult struct {
	Words    []doc.Word
	Rotation int
}

// readImage is like Recogniser.Read, but caches its results.
func (r *Reader) readImage(ctx context.Context, img image.Image) (words []doc.Word, rotation int, err error) {
	got, err := cached(r.regions, "page", img, func() (read ocrResult, err error) {
		read.Words, read.Rotation, err = r.cfg.OCR.Read(ctx, img)
		return read, err
	})
	return got.Words, got.Rotation, err
}

func moveWords(words []doc.Word, by image.Point) {
	for i := range words {
		words[i].Box = placed(words[i].Box, 1, by)
	}
}

// regionRecogniser is a Recogniser with a faster method for small parts of a page; see ocr.Engine.ReadRegion.
type regionRecogniser interface {
	ReadRegion(ctx context.Context, img image.Image, upright bool) ([]doc.Word, error)
}

// readRegion returns the words on a small part of a page, with boxes relative to its top left corner. If upright is
// true, only upright text is read. Results are cached.
func (r *Reader) readRegion(ctx context.Context, img image.Image, upright bool) ([]doc.Word, error) {
	return cached(r.regions, fmt.Sprint("words ", upright), img, func() ([]doc.Word, error) {
		if engine, ok := r.cfg.OCR.(regionRecogniser); ok {
			return engine.ReadRegion(ctx, img, upright)
		}
		words, rotation, err := r.cfg.OCR.Read(ctx, img)
		if upright && rotation != 0 {
			return nil, err
		}
		return words, err
	})
}

// readUncoveredText runs OCR on the regions that the text layer does not cover and returns the words found there, and
// the writing that remains unread.
func (r *Reader) readUncoveredText(ctx context.Context, src pageSource) (found []doc.Word, unread []doc.Box, err error) {
	for _, b := range src.Rest {
		img, err := src.renderLazy(ctx, func(ctx context.Context) (decode.LazyImage, error) { return src.RestImage(ctx, b) })
		if err != nil {
			return nil, nil, err
		}
		stop := src.sw.Stage("ocr")
		words, err := r.readRegion(ctx, img, true)
		if err == nil {
			words = slices.DeleteFunc(words, func(w doc.Word) bool { return w.Confidence < minExtraConfidence })
			unread, err = r.appendRegionInk(unread, img, words, medianHeight(src.Words))
		}
		if stop(); err != nil {
			return nil, nil, err
		}
		moveWords(words, img.Bounds().Min)
		for _, w := range words {
			if !slices.ContainsFunc(src.Words, func(t doc.Word) bool { return BoxesOverlap(t.Box, w.Box) }) {
				w.Source = doc.FromOCR
				found = append(found, w)
			}
		}
	}
	return found, unread, nil
}

// BoxesOverlap reports whether the box of a text layer word and that of an OCR word overlap by more than a third
// of the smaller one.
func BoxesOverlap(text, read doc.Box) bool {
	w := min(text[2], read[2]) - max(text[0], read[0])
	h := min(text[3], read[3]) - max(text[1], read[1])
	return w > 0 && h > 0 && 3*w*h > min(text.W()*text.H(), read.W()*read.H())
}

// mergeIntoLines adds newly recognised words, given as found, to a page's existing words. Each new word joins the
// nearest line of text or starts a new line. It returns all words in reading order, with the lines renumbered.
func mergeIntoLines(words, found []doc.Word) []doc.Word {
	type row struct{ middle, high float64 }
	type inRow struct {
		w    doc.Word
		line row
	}
	rows := map[int]row{}
	count := map[int]float64{}
	for _, w := range words {
		r, n := rows[w.Line], count[w.Line]
		r.middle = (r.middle*n + float64(w.Box[1]+w.Box[3])/2) / (n + 1)
		r.high = max(r.high, float64(w.Box.H()))
		rows[w.Line], count[w.Line] = r, n+1
	}
	all := make([]inRow, 0, len(words)+len(found))
	for _, w := range words {
		all = append(all, inRow{w, rows[w.Line]})
	}
	for _, w := range found {
		own := row{float64(w.Box[1]+w.Box[3]) / 2, float64(w.Box.H())}
		near, least := own, math.Inf(1)
		for _, r := range rows {
			distance := math.Abs(r.middle - own.middle)
			isNearer := distance < least || distance == least && r.middle < near.middle // whatever the map's order
			if isNearer && distance < sameRowTolerance*min(max(r.high, own.high), 2*own.high) {
				near, least = r, distance
			}
		}
		if math.IsInf(least, 1) { // a new line, which further words may join
			rows[-len(rows)-1] = own
		}
		all = append(all, inRow{w, near})
	}
	slices.SortStableFunc(all, func(a, b inRow) int {
		return cmp.Or(cmp.Compare(a.line.middle, b.line.middle), cmp.Compare(a.w.Box[0], b.w.Box[0]))
	})
	out := make([]doc.Word, len(all))
	line := 0
	for i, p := range all {
		if i > 0 && p.line.middle != all[i-1].line.middle {
			line++
		}
		p.w.Line = line
		out[i] = p.w
	}
	direction.Order(out)
	return out
}

// sameRowTolerance is the maximum vertical distance between the centres of words on one row, as a fraction of
// their height. From a half on, a word is closer to the next row.
const sameRowTolerance = 0.4
