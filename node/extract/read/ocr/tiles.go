package ocr

import (
	"context"
	"image"
	"math"
)

// A till roll can be ten times as long as it is wide. Scaled down to the detector's input size, its text would be
// unreadable, so it is processed in tiles. The tiles overlap, so that a line cut by one tile is whole in the next.
const (
	maxUntiledAspect = 3   // pages with a greater length-to-width ratio are tiled
	tileAspect       = 2   // tile length as a multiple of the page width
	tileOverlap      = 0.2 // overlap as a fraction of the tile length
)

// splitIntoTiles splits a long page of w×h pixels into overlapping tiles, from top to bottom. side is the
// detector's input size. A page that is short enough gives one tile.
func splitIntoTiles(w, h, side int) []image.Rectangle {
	if h <= maxUntiledAspect*w || h <= side {
		return []image.Rectangle{image.Rect(0, 0, w, h)}
	}
	length := max(tileAspect*w, side)
	step := length - int(tileOverlap*float64(length))
	n := (h-length+step-1)/step + 1
	out := make([]image.Rectangle, n)
	for i := range out {
		from := i * (h - length) / max(1, n-1)
		out[i] = image.Rect(0, from, w, from+length)
	}
	return out
}

// isLongPageSideways reports whether a very wide page is a long page on its side, judging by the text lines in its
// middle.
func (e *Engine) isLongPageSideways(ctx context.Context, r raster) (bool, error) {
	w, h := r.size()
	if w <= maxUntiledAspect*h || w <= e.cfg.DetectorSide {
		return false, nil
	}
	found, err := e.findIn(ctx, r, image.Rect(w/2-h, 0, w/2+h, h))
	return sideways(found), err
}

// detectLines returns the text lines of an upright image, merging lines that were found in two tiles.
func (e *Engine) detectLines(ctx context.Context, r raster) ([]quad, error) {
	w, h := r.size()
	var out []quad
	var last image.Rectangle
	from := 0 // index of the previous tile's first line
	for _, tile := range splitIntoTiles(w, h, e.cfg.DetectorSide) {
		found, err := e.findIn(ctx, r, tile)
		if err != nil {
			return nil, err
		}
		next := len(out)
		for _, q := range found {
			duplicate := false
			for k := from; k < next && !duplicate; k++ {
				if duplicate = out[k].isSameLine(q); duplicate && distanceToTileEdge(q, tile) > distanceToTileEdge(out[k], last) {
					out[k] = q
				}
			}
			if !duplicate {
				out = append(out, q)
			}
		}
		from, last = next, tile
	}
	return out, nil
}

// isSameLine reports whether the boxes q and o are the same text line detected twice: the centre of one lies in
// the other.
func (q quad) isSameLine(o quad) bool {
	return q.containsPoint(o.cx, o.cy) || o.containsPoint(q.cx, q.cy)
}

func (q quad) containsPoint(x, y float64) bool {
	sin, cos := math.Sincos(q.angle)
	dx, dy := x-q.cx, y-q.cy
	return math.Abs(dx*cos+dy*sin) <= q.w/2 && math.Abs(dy*cos-dx*sin) <= q.h/2
}

// distanceToTileEdge returns the distance from the centre of q to the nearer of the top and bottom edges of its
// tile.
func distanceToTileEdge(q quad, tile image.Rectangle) float64 {
	return min(q.cy-float64(tile.Min.Y), float64(tile.Max.Y)-q.cy)
}
