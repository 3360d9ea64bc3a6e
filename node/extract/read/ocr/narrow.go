package ocr

import (
	"context"
	"math"
	"slices"
)

// A single character in a table cell is taller than wide, and the detector may join such cells from several rows. Both look
// like text that is set sideways, so they are also read upright.

// usualHeight returns the median height of the level lines among quads, or 0 if they are too few.
func usualHeight(quads []quad) float64 {
	const minLines = 5
	var heights []float64
	for _, q := range quads {
		if q.w > q.h {
			heights = append(heights, q.h)
		}
	}
	if len(heights) < minLines {
		return 0
	}
	slices.Sort(heights)
	return heights[len(heights)/2]
}

// readNarrow reads q, which is tall or spans several rows, as upright cells or else as one line. lineHeight is the page's
// usualHeight.
func (p *page) readNarrow(ctx context.Context, q quad, lineHeight float64) ([]line, error) {
	const minConfidence, clearConfidence = 0.7, 0.95
	var cells []line
	for _, cell := range p.splitIntoCells(q, lineHeight) {
		l, err := p.e.readLine(ctx, p.r, cell)
		if err != nil {
			return nil, err
		}
		if !l.isLegible() {
			cells = nil
			break
		}
		cells = append(cells, l)
	}
	if len(cells) > 0 && q.tall() && mean(cells) >= clearConfidence {
		return cells, nil
	}
	whole, err := p.readEitherWay(ctx, q)
	if _, foreign := whole.script(); mean(cells) > max(minConfidence, whole.conf) && foreign < minStraySteps {
		return cells, err
	}
	return []line{whole}, err
}

// readEitherWay reads q as one line. Text that is set sideways may run up or down.
func (p *page) readEitherWay(ctx context.Context, q quad) (line, error) {
	l, err := p.e.readLine(ctx, p.r, q.along(false))
	if err != nil || !q.tall() || l.conf >= sure {
		return l, err
	}
	other, err := p.e.readLine(ctx, p.r, q.along(true))
	if other.conf > l.conf {
		return other, err
	}
	return l, err
}

// splitIntoCells returns a rectangle for each band of ink in q, from top to bottom. It returns nil unless the bands have the
// height and spacing of rows of text.
func (p *page) splitIntoCells(q quad, lineHeight float64) (cells []quad) {
	const minInk, minPitch, withMargins = 0.3, 0.6, 1.7 // the first two are in line heights
	down := quad{cx: q.cx, cy: q.cy, w: q.h, h: q.w, angle: q.angle + math.Pi/2}
	s := cut(p.r, down, 1)
	defer stripBuffers.Put(s.data)
	s.eraseRulings()
	ink, unit := columns(s.ink, s.w), q.h/float64(s.w)
	for from, to := 0, 0; from < s.w; from = to + 1 {
		for to = from; to < s.w && ink[to] > 0; {
			to++
		}
		height, centre := float64(to-from)*unit, q.at(q.w/2, float64(from+to)/2*unit)
		switch {
		case height > lineHeight:
			return nil
		case height < minInk*lineHeight/2 || from == 0 || to == s.w: // a speck, or part of a neighbouring row
			continue
		case height < minInk*lineHeight, len(cells) > 0 && centre.y-cells[len(cells)-1].cy < minPitch*lineHeight:
			return nil
		}
		cells = append(cells, quad{cx: centre.x, cy: centre.y, w: q.w, h: withMargins * height, angle: q.angle, score: q.score})
	}
	return cells
}
