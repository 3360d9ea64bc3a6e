package extract

import (
	"context"
	"fmt"
	"image"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/stamp"
)

// readStamps runs OCR on stamp-like regions of a page and appends each line of their text to out.Overlays.
func (r *Reader) readStamps(ctx context.Context, marks []stamp.Mark, out *doc.Page) error {
	for _, m := range marks {
		words, err := r.readRegion(ctx, m.Image(), false)
		if err != nil {
			return fmt.Errorf("read a stamp on page %d: %w", out.Number, err)
		}
		addOverlays(out, words)
	}
	return nil
}

// addOverlays appends each line of words to out.Overlays.
func addOverlays(out *doc.Page, words []doc.Word) {
	var line []string
	for i, w := range words {
		if line = append(line, w.Text); i+1 == len(words) || words[i+1].Line != w.Line {
			out.Overlays, line = append(slices.Clip(out.Overlays), strings.Join(line, " ")), nil
		}
	}
}

// unreadStamps returns the possible stamps on a page with a text layer that still need OCR. uncovered holds the words
// that OCR has read outside the text layer. A level mark that consists of such words is not read twice: the words
// are appended to out.Overlays.
func unreadStamps(src pageSource, uncovered []doc.Word, out *doc.Page) []stamp.Mark {
	const minConfidence, minCover = 0.8, 0.5
	marks := src.Stamps()
	if len(uncovered) == 0 || src.Rotation != 0 { // marks are located on the page before it is turned
		return marks
	}
	return slices.DeleteFunc(marks, func(m stamp.Mark) bool {
		bounds := around(src.fromPreview(doc.Box{m.Bounds.Min.X, m.Bounds.Min.Y, m.Bounds.Max.X, m.Bounds.Max.Y}, src.Preview()), 0, 0)
		var inside []doc.Word
		covered := 0
		for _, w := range uncovered {
			if common := around(w.Box, 0, 0).Intersect(bounds); !common.Empty() {
				if inside = append(inside, w); w.Confidence >= minConfidence {
					covered += common.Dx() * common.Dy()
				}
			}
		}
		if m.Slanted() || float64(covered) < minCover*float64(bounds.Dx()*bounds.Dy()) {
			return false
		}
		addOverlays(out, inside)
		return true
	})
}

// scannedStamps returns the regions of a scanned page that look like stamps and that OCR did not read as ordinary
// text.
func scannedStamps(upright image.Image, words []doc.Word) []stamp.Mark {
	const certain = 0.9
	if len(words) == 0 {
		return nil
	}
	heights := make([]int, len(words))
	for i, w := range words {
		heights[i] = w.Box.H()
	}
	slices.Sort(heights)
	usual := heights[len(heights)/2]
	var known []image.Rectangle
	for _, w := range words {
		if 2*w.Box.H() <= 3*usual || w.Confidence >= certain && w.Box.H() <= 3*usual {
			known = append(known, around(w.Box, 0, 0))
		}
	}
	return stamp.Find(upright, known, nil)
}
