package read

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/graphics"
	"github.com/recto-edge/recto/node/extract/read/ocr/stamp"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/read/patchcode"
)

// certainWord is the confidence from which a word needs no second reading as part of a stamp.
const certainWord = 0.9

// clearOverlayWord is the confidence below which OCR has usually made up a word from a chart, a logo or a signature.
const clearOverlayWord = 0.7

// readStamps runs OCR on stamp-like regions of a page and adds them to out. toPage converts their positions.
func (r *Reader) readStamps(ctx context.Context, marks []stamp.Mark, toPage func(doc.Box) doc.Box, out *doc.Page) error {
	for _, m := range marks {
		if !m.HasStrokes() {
			continue
		}
		words, err := r.readRegion(ctx, m.Image(), false)
		if err != nil {
			return fmt.Errorf("read a stamp on page %d: %w", out.Number, err)
		}
		addMark(out, toPage(boundsOf(m)), words)
	}
	return nil
}

func boundsOf(m stamp.Mark) doc.Box {
	return doc.Box{m.Bounds.Min.X, m.Bounds.Min.Y, m.Bounds.Max.X, m.Bounds.Max.Y}
}

// addMark appends the mark at place to out.Marks, and each line of its words to out.Overlays.
func addMark(out *doc.Page, place doc.Box, words []doc.Word) {
	mark := doc.Mark{Box: place}
	var line []string
	for i, w := range words {
		if w.Confidence < clearOverlayWord {
			mark.Unclear = append(mark.Unclear, w.Text)
		} else {
			mark.Clear = append(mark.Clear, w.Text)
		}
		if line = append(line, w.Text); i+1 == len(words) || words[i+1].Line != w.Line {
			out.Overlays, line = append(slices.Clip(out.Overlays), strings.Join(line, " ")), nil
		}
	}
	out.Marks = append(out.Marks, mark)
}

// unreadStamps returns the possible stamps on a page with a text layer that still need OCR. uncovered holds the words
// that OCR has read outside the text layer, from a finer image than a mark has. They are not read twice: those within
// a mark are appended to out.Overlays, and only the part of the mark that they do not explain is returned.
func unreadStamps(src pageSource, uncovered []doc.Word, out *doc.Page) (unread []stamp.Mark) {
	const minConfidence, minCover = 0.8, 0.5
	marks := src.Stamps()
	if len(uncovered)+len(out.Symbols) == 0 || src.Rotation != 0 { // marks are located on the page before it is turned
		return marks
	}
	preview := src.Preview()
	for _, m := range marks {
		place := src.fromPreview(boundsOf(m), preview)
		if slices.ContainsFunc(out.Symbols, func(s doc.Symbol) bool { return isPartOfCode(place, s) }) {
			continue
		}
		crossesText := slices.ContainsFunc(src.Words, func(w doc.Word) bool { return w.Box.Overlaps(place) })
		var inside []doc.Word
		var explained []image.Rectangle
		covered := 0
		for _, w := range uncovered {
			common := around(w.Box, 0, 0).Intersect(around(place, 0, 0))
			if common.Empty() {
				continue
			}
			if inside = append(inside, w); w.Confidence >= minConfidence {
				covered += common.Dx() * common.Dy()
			}
			if isSmallPrint(w, place, src.DPI) || !crossesText && isClearLevelWord(w) { // across text, OCR may have seen only a part
				explained = append(explained, src.toPreview(w.Box, preview))
			}
		}
		if len(inside) > 0 {
			addMark(out, place, inside)
		}
		if m.Slanted() || float64(covered) < minCover*float64(place.W()*place.H()) {
			unread = append(unread, m.Without(explained)...)
		}
	}
	return unread
}

// isPartOfCode reports whether the mark at place lies within a code that was decoded. Its bars or modules look like
// strokes, and differ on every invoice.
func isPartOfCode(place doc.Box, s doc.Symbol) bool {
	const slack, caption = 6, 30 // pixels; marks are located at a low resolution, and a barcode has a line of digits
	x, y := slack, slack
	switch {
	case strings.HasPrefix(s.Format, patchcode.PatchFormat):
		return false
	case s.Box.W() > 2*s.Box.H():
		y += caption
	case s.Box.H() > 2*s.Box.W():
		x += caption
	}
	return around(place, 0, 0).In(around(s.Box, x, y))
}

// findScannedGraphics returns the graphics on the upright image of a scan, outside words. They have no pattern, because no two
// scans of a stamp are alike.
func findScannedGraphics(upright *image.Gray, words []doc.Box) (out []doc.Graphic) {
	known := make([]image.Rectangle, len(words))
	for i, b := range words {
		known[i] = around(b, 0, 0)
	}
	for _, r := range graphics.FindInScan(upright, known) {
		out = append(out, doc.Graphic{Box: doc.Box{r.Min.X, r.Min.Y, r.Max.X, r.Max.Y}})
	}
	return out
}

// listUnexplainedGraphics returns the graphics that are neither a barcode of p, nor mostly words that OCR has read on p.
func listUnexplainedGraphics(all []doc.Graphic, p doc.Page) (out []doc.Graphic) {
	const minCover = 0.7
	for _, g := range all {
		covered := 0
		for _, w := range p.Words {
			if w.Source == doc.FromOCR && w.Confidence >= certainWord {
				common := around(w.Box, w.Box.H()/4, 0).Intersect(around(g.Box, 0, 0))
				covered += common.Dx() * common.Dy()
			}
		}
		isCode := slices.ContainsFunc(p.Symbols, func(s doc.Symbol) bool { return isPartOfCode(g.Box, s) })
		if !isCode && float64(covered) < minCover*float64(g.Box.W()*g.Box.H()) {
			out = append(out, g)
		}
	}
	return out
}

// isSmallPrint reports whether w is one of several small lines in the mark at place, as in a company's address stamp.
// Such lines are barely legible in the mark's image.
func isSmallPrint(w doc.Word, place doc.Box, dpi float64) bool {
	const maxPoints = 14
	return float64(w.Box.H()) <= maxPoints*dpi/72 && 2*w.Box.H() <= place.H()
}

// isClearLevelWord reports whether OCR is certain of w, and its box has the proportions of nearly level text. Turning
// such a word level would not change how it is read.
func isClearLevelWord(w doc.Word) bool {
	const minLetters, minLetterWidth = 3, 0.4 // the width is relative to the box's height
	letters := utf8.RuneCountInString(w.Text)
	return w.Confidence >= certainWord && letters >= minLetters && float64(w.Box.W()) >= minLetterWidth*float64(letters*w.Box.H())
}

// medianHeight returns the median height of words, or 0 if there are none.
func medianHeight(words []doc.Word) int {
	heights := make([]int, len(words))
	for i, w := range words {
		heights[i] = w.Box.H()
	}
	return ticks.Median(heights)
}

// scannedStamps returns the regions of a scanned page that look like stamps and that OCR did not read as ordinary
// text. usual is the median height of the page's words.
func scannedStamps(upright image.Image, page scannedPage, usual int) []stamp.Mark {
	if usual == 0 && len(page.showThrough) == 0 {
		return nil
	}
	var known []image.Rectangle
	for _, b := range page.showThrough {
		known = append(known, around(b, 0, 0))
	}
	for _, w := range page.shown {
		if 2*w.Box.H() <= 3*usual || w.Confidence >= certainWord && w.Box.H() <= 3*usual {
			known = append(known, around(w.Box, 0, 0))
		}
	}
	return stamp.Find(upright, known, nil)
}
