package extract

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
	"github.com/recto-edge/recto/node/extract/decode"
)

const (
	maxSpotChecks      = 3   // suspicious words compared per page
	minWordMargin      = 40  // pixels that OCR needs around a word
	minExtraConfidence = 0.6 // for a word outside the text layer
)

// verifyTextLayer uses OCR to check the embedded text (the text layer) of a PDF page against img, the rendered
// page. It verifies suspicious words, and adds to out any text that the layer lacks. trusted is false if the layer
// contradicts the image. The caller must then read the page from the image alone.
func (r *Reader) verifyTextLayer(ctx context.Context, in Input, img image.Image, page *decode.Page, out *doc.Page, sw *stopwatch) (trusted bool, err error) {
	if (len(page.Rest) == 0 || in.exact) && len(page.Doubts) == 0 {
		return true, nil
	}
	defer sw.stage("ocr")()
	wrong, err := r.imageContradictsText(ctx, img, page)
	if err != nil {
		return true, fmt.Errorf("verify the text layer of page %d: %w", page.Number, err)
	}
	if wrong {
		out.Warnings = append(out.Warnings, "the file's text layer differs from what the page shows; the page image was read instead")
		return false, nil
	}
	if in.exact {
		return true, nil
	}
	if err := r.addUncoveredText(ctx, img, page, out); err != nil {
		return true, fmt.Errorf("read text outside the text layer of page %d: %w", page.Number, err)
	}
	return true, nil
}

// imageContradictsText reports whether a PDF page visibly shows different digits from those in its embedded text
// layer. It runs OCR on img, the rendered page, but only where words were flagged as suspicious. A word that OCR
// cannot read is ignored.
func (r *Reader) imageContradictsText(ctx context.Context, img image.Image, page *decode.Page) (bool, error) {
	for _, b := range page.Doubts[:min(len(page.Doubts), maxSpotChecks)] {
		margin := max(2*b.H(), minWordMargin) // small, so that neighbouring lines cost little
		words, err := r.ocrRegion(ctx, img, around(b, 2*margin, margin), 1)
		if err != nil {
			return false, err
		}
		inLayer, shown := digitsAt(page.Words, b), digitsAt(words, b)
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

// ocrRegion runs OCR on a region of an upright image, enlarged by the factor scale. The words' boxes are in the
// coordinates of the whole image.
func (r *Reader) ocrRegion(ctx context.Context, img image.Image, region image.Rectangle, scale int) ([]doc.Word, error) {
	from := region.Add(img.Bounds().Min).Intersect(img.Bounds())
	if from.Dx() < 8 || from.Dy() < 8 {
		return nil, nil
	}
	part := image.NewRGBA(image.Rectangle{Max: from.Size().Mul(scale)})
	if scale == 1 {
		draw.Draw(part, part.Rect, img, from.Min, draw.Src)
	} else {
		draw.CatmullRom.Scale(part, part.Rect, img, from, draw.Src, nil)
	}
	words, rotation, err := r.cfg.OCR.Read(ctx, part)
	if err != nil || rotation != 0 { // orientation detection is unreliable on so little text
		return nil, err
	}
	for i := range words {
		words[i].Box = placed(words[i].Box, scale, from.Min.Sub(img.Bounds().Min))
	}
	return words, nil
}

// addUncoveredText runs OCR on the regions that the text layer does not cover and merges the words found into out.
func (r *Reader) addUncoveredText(ctx context.Context, img image.Image, page *decode.Page, out *doc.Page) error {
	var found []doc.Word
	for _, b := range page.Rest {
		words, err := r.ocrRegion(ctx, img, around(b, 8, 8), 1)
		if err != nil {
			return err
		}
		for _, w := range words {
			if w.Confidence >= minExtraConfidence && !slices.ContainsFunc(page.Words, func(t doc.Word) bool { return boxesOverlap(t.Box, w.Box) }) {
				found = append(found, w)
			}
		}
	}
	if len(found) > 0 {
		out.Words = mergeIntoLines(page.Words, found)
	}
	return nil
}

// boxesOverlap reports whether the box of a text layer word and that of an OCR word overlap by more than a third
// of the smaller one.
func boxesOverlap(text, read doc.Box) bool {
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
		near := own
		for _, r := range rows {
			if distance := math.Abs(r.middle - own.middle); distance < sameRowTolerance*min(max(r.high, own.high), 2*own.high) && (near == own || distance < math.Abs(near.middle-own.middle)) {
				near = r
			}
		}
		if near == own { // a new line, which further words may join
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
	return out
}

// sameRowTolerance is the maximum vertical distance between the centres of words on one row, as a fraction of
// their height. From a half on, a word is closer to the next row.
const sameRowTolerance = 0.4
