package ocr

import (
	"context"
	"image"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// ReadBoxes recognises the level text in each of boxes, without detecting lines. The boxes are relative to the top left
// corner of img. The result has one word for each box, which may contain spaces, and is empty if nothing is legible
// or the text is not Latin. The text is taken for print.
func (e *Engine) ReadBoxes(ctx context.Context, img image.Image, boxes []doc.Box) ([]doc.Word, error) {
	lines := make([]line, len(boxes))
	for i, b := range boxes {
		if b.Empty() {
			continue
		}
		q := quad{cx: float64(b[0]+b[2]) / 2, cy: float64(b[1]+b[3]) / 2, w: float64(b.W()), h: float64(b.H())}
		var err error
		if lines[i], err = e.readLine(ctx, raster{img: img}, q); err != nil {
			return nil, err
		}
	}
	e.spelling().proofread(lines)
	settle(lines, e.cfg.Languages)
	words := make([]doc.Word, len(boxes))
	for i, l := range lines {
		if l.conf < poor || l.isStray() {
			continue
		}
		var texts []string
		confidence, weakest := 1.0, 1.0
		for _, w := range l.words {
			texts, confidence, weakest = append(texts, w.text), min(confidence, w.conf), min(weakest, w.findWeakest())
		}
		words[i] = doc.Word{Text: strings.Join(texts, " "), Box: boxes[i], Confidence: confidence, Weakest: roundWeakest(weakest)}
	}
	return words, nil
}
