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
		words, _, err := r.cfg.OCR.Read(ctx, m.Image())
		if err != nil {
			return fmt.Errorf("read a stamp on page %d: %w", out.Number, err)
		}
		var line []string
		for i, w := range words {
			if line = append(line, w.Text); i+1 == len(words) || words[i+1].Line != w.Line {
				out.Overlays, line = append(slices.Clip(out.Overlays), strings.Join(line, " ")), nil
			}
		}
	}
	return nil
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
