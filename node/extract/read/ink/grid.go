package ink

import (
	"image"
	"math"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/scratch"
)

// The flags of a cell.
const (
	inked    = 1 << iota
	straight // part of a short horizontal or vertical edge
	removed  // part of a ruling, explained, or already visited
	tracedAcross
	tracedDown
)

// border is the number of empty cells around a grid, which spare the checks of bounds.
const border = 3

// grid is an image reduced to square cells, each of which is inked if one of its pixels is.
type grid struct {
	w, h   int // with the border
	cells  []uint8
	ink    []int32 // the indices of the inked cells
	step   int     // pixels for each cell
	unit   float64 // cells for each text height
	bounds image.Rectangle
}

// newGrid binarises img by comparing each pixel with the paper around it.
func newGrid(img *image.Gray, step, textHeight int) *grid {
	const inkBrightness = 0.75 // relative to the paper
	w, h, tile := img.Rect.Dx(), img.Rect.Dy(), (2*textHeight+7)/8*8
	g := &grid{w: w/step + 1 + 2*border, h: h/step + 1 + 2*border, step: step, unit: float64(textHeight) / float64(step), bounds: img.Rect}
	g.cells = scratch.Bytes.Get(g.w * g.h)
	levels := make([]uint8, w/tile+1)
	for y := range h {
		if y%tile == 0 {
			for i := range levels {
				levels[i] = uint8(inkBrightness * float64(percentile(img, image.Rect(i*tile, y, (i+1)*tile, y+tile), tile/8, 75)))
			}
		}
		row, first := img.Pix[y*img.Stride:][:w], (y/step+border)*g.w+border
		for i, level := range levels {
			part := row[:min(w, (i+1)*tile)]
			for x := grey.SkipWhite(part, i*tile); x < len(part); x++ {
				if part[x] >= level {
					continue
				}
				if at := first + x/step; g.cells[at] == 0 {
					g.cells[at], g.ink = inked, append(g.ink, int32(at))
				}
			}
		}
	}
	return g
}

func (g *grid) release() { scratch.Bytes.Put(g.cells) }

// markRuns removes the rulings, and flags the shorter horizontal and vertical edges as straight.
func (g *grid) markRuns(skew float64) {
	g.markRunsAlong(1, g.w, skew, tracedAcross, minAcross)
	g.markRunsAlong(g.w, 1, -skew, tracedDown, minDown)
}

// markRunsAlong is markRuns for one direction. along and aside are the offsets of the next cell in that direction and across it.
func (g *grid) markRunsAlong(along, aside int, slope float64, traced uint8, minRuling float64) {
	const maxSlope = 0.5
	slope = max(-maxSlope, min(maxSlope, slope))
	var run []int
	for _, start := range g.ink {
		if g.cells[start]&traced != 0 {
			continue
		}
		run = g.follow(append(run[:0], int(start)), int(start), along, aside, slope, traced)
		run = g.follow(run, int(start), -along, -aside, slope, traced)
		length := float64(len(run)) / g.unit
		isRuling := length >= 2*minRuling || length >= minRuling && g.isThin(run, aside)
		for _, at := range run {
			if g.cells[at] |= traced; isRuling { // with its ragged edges
				g.cells[at-aside] |= removed
				g.cells[at] |= removed
				g.cells[at+aside] |= removed
			} else if length >= minEdge {
				g.cells[at] |= straight
			}
		}
	}
}

// isThin reports whether much of run has paper on both sides, unlike the joined loops of small writing.
func (g *grid) isThin(run []int, aside int) bool {
	free := 0
	for _, at := range run {
		if (g.cells[at-border*aside]|g.cells[at+border*aside])&inked == 0 {
			free++
		}
	}
	return 2*free >= len(run)
}

// follow appends to run the inked cells after at. A run moves aside to stay on the ink, but no further than a slightly
// bent ruling of the given slope would.
func (g *grid) follow(run []int, at, along, aside int, slope float64, traced uint8) []int {
	const maxBend = 0.04
	for n, moved := 1.0, 0; ; n++ {
		at += along
		canMove := func(d int) bool {
			return g.cells[at+d*aside]&(inked|traced) == inked && math.Abs(float64(moved+d)-slope*n) <= 1+maxBend*n
		}
		switch {
		case g.cells[at]&(inked|traced) == inked:
		case canMove(-1):
			moved, at = moved-1, at-aside
		case canMove(1):
			moved, at = moved+1, at+aside
		default:
			return run
		}
		run = append(run, at)
	}
}

// erase removes the ink within r, which is in pixels.
func (g *grid) erase(r image.Rectangle) {
	if r = r.Intersect(g.bounds); r.Empty() {
		return
	}
	for y := r.Min.Y / g.step; y <= (r.Max.Y-1)/g.step; y++ {
		clear(g.cells[(y+border)*g.w+border:][r.Min.X/g.step : (r.Max.X-1)/g.step+1])
	}
}

// piece is connected ink.
type piece struct {
	bounds          image.Rectangle // in cells, without the border
	cells, straight int
	grainy          int // cells that are one cell of paper away from other ink
}

// findWriting returns the boxes of the pieces of ink that look like writing, and of those that may be a part of
// it, in pixels.
func (g *grid) findWriting() (writing, fragments []doc.Box) {
	var stack []int
	for _, start := range g.ink {
		if g.cells[start]&(inked|removed) != inked {
			continue
		}
		var p piece
		g.cells[start] |= removed
		for stack = append(stack, int(start)); len(stack) > 0; {
			at := stack[len(stack)-1]
			stack = g.appendNeighbours(stack[:len(stack)-1], at)
			g.addCell(&p, at)
		}
		r := image.Rectangle{p.bounds.Min.Mul(g.step), p.bounds.Max.Mul(g.step)}.Intersect(g.bounds)
		switch box := (doc.Box{r.Min.X, r.Min.Y, r.Max.X, r.Max.Y}); {
		case p.isWriting(g.unit):
			writing = append(writing, box)
		case p.isFragment(g.unit):
			fragments = append(fragments, box)
		}
	}
	return writing, fragments
}

func (g *grid) addCell(p *piece, at int) {
	x, y := at%g.w-border, at/g.w-border
	p.bounds, p.cells = p.bounds.Union(image.Rect(x, y, x+1, y+1)), p.cells+1
	if g.cells[at]&straight != 0 {
		p.straight++
	}
	if (g.cells[at+2]&^g.cells[at+1]|g.cells[at+2*g.w]&^g.cells[at+g.w])&inked != 0 {
		p.grainy++
	}
}

// appendNeighbours appends the inked cells around at to stack, and removes them from g.
func (g *grid) appendNeighbours(stack []int, at int) []int {
	for _, row := range [...]int{at - g.w, at, at + g.w} {
		for i := row - 1; i <= row+1; i++ {
			if g.cells[i]&(inked|removed) == inked {
				g.cells[i] |= removed
				stack = append(stack, i)
			}
		}
	}
	return stack
}

// isWriting reports whether p has the size and the curves of writing. Tick boxes, frames, bars and solid areas consist of
// straight edges, and shading is grainy. unit is the text height in cells.
func (p piece) isWriting(unit float64) bool {
	const maxStraight, maxGrainy = 0.85, 0.22
	w, h := float64(p.bounds.Dx())/unit, float64(p.bounds.Dy())/unit
	return h >= minHeight && h <= maxHeight && w >= minWidth && float64(p.straight) <= maxStraight*float64(p.cells) &&
		float64(p.grainy) <= maxGrainy*float64(p.cells)
}

// isFragment reports whether p has the size of a small letter or of a single stroke.
func (p piece) isFragment(unit float64) bool {
	w, h := float64(p.bounds.Dx())/unit, float64(p.bounds.Dy())/unit
	return h >= minFragment && max(w, h) <= maxFragment
}
