package read

import (
	"context"
	"fmt"
	"image"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// boxRecogniser is a Recogniser that can read words at known positions; see ocr.Engine.ReadBoxes.
type boxRecogniser interface {
	ReadBoxes(ctx context.Context, img image.Image, boxes []doc.Box) ([]doc.Word, error)
}

// maxSymbolLength is the length of the longest garbled word that may be illegible, as a bullet or an icon is.
const maxSymbolLength = 1

// repairGarbledWords returns the words of the page's text layer, with the garbled ones read from the image. ok is false
// if one of those is illegible; the caller must then read the whole page from its image.
func (r *Reader) repairGarbledWords(ctx context.Context, src pageSource) (words []doc.Word, ok bool, err error) {
	if len(src.Garbled) == 0 {
		return src.Words, true, nil
	}
	engine, ok := r.cfg.OCR.(boxRecogniser)
	if !ok {
		return nil, false, nil
	}
	var all doc.Box
	for _, g := range src.Garbled {
		all = all.Union(g.Strip)
	}
	img, err := src.region(ctx, around(all, 0, 0), true)
	if img == nil {
		return nil, false, err
	}
	boxes := make([]doc.Box, len(src.Garbled))
	for i, g := range src.Garbled {
		boxes[i] = placed(g.Strip, 1, img.Bounds().Min.Mul(-1))
	}
	defer src.sw.Stage("ocr")()
	read, err := engine.ReadBoxes(ctx, img, boxes)
	if err != nil {
		return nil, false, fmt.Errorf("verify the text layer of page %d: %w", src.Number, err)
	}
	words = slices.Clone(src.Words)
	for i, g := range src.Garbled {
		w := &words[g.Index]
		if read[i].Text == "" && utf8.RuneCountInString(src.Words[g.Index].Text) > maxSymbolLength {
			return nil, false, nil
		}
		w.Text, w.Confidence, w.Weakest, w.Source = read[i].Text, read[i].Confidence, read[i].Weakest, doc.FromOCR
	}
	return slices.DeleteFunc(words, func(w doc.Word) bool { return w.Text == "" }), true, nil
}
