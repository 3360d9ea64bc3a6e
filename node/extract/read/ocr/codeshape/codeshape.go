// Package codeshape recognises the shape of a barcode or a two-dimensional code, at a fraction of the cost of decoding
// it. Logos, signatures and lines of text lack that shape. The tests are independent of the size of a code.
package codeshape

import (
	"image"
	"slices"
)

const (
	minContrast = 24 // grey levels between a bar and a space

	barEdges = 10 // consecutive edges that must run parallel; the stop pattern of PDF417 has no more

	matrixEdges  = 7  // consecutive edges that span the square to be tested
	matrixProbes = 8  // lines across that square in each direction
	minCrossings = 72 // edges on all those lines

	timingEdges = 8 // evenly spaced, on the border of the smallest Data Matrix code or in the centre of an Aztec code
	minModule   = 3 // pixels; smaller modules are spaced like the strokes of small print
)

// lines holds the positions of the edges between dark and light on each row, or on each column, of an image.
type lines [][]int

// In reports whether img shows anything that may be a code.
func In(img *image.Gray) bool {
	w, h := img.Rect.Dx(), img.Rect.Dy()
	rows, columns := findEdges(img.Pix, h, img.Stride, w, 1), findEdges(img.Pix, w, 1, h, img.Stride)
	return hasMatrix(rows, columns) || rows.hasTimingPattern() && columns.hasTimingPattern() || rows.hasBars() || columns.hasBars()
}

// findEdges returns the edges on n lines of pix, each of length pixels. It places an edge at the steepest step between
// a local minimum and a local maximum, so that blurred and faint bars count too.
func findEdges(pix []uint8, n, lineStride, length, pixelStride int) lines {
	out, all := make(lines, n), []int(nil)
	for line := range out {
		first, sign, extreme, previous, steepest := len(all), 0, 0xff, 0xff, 0
		for x, i := 0, line*lineStride; x < length; x, i = x+1, i+pixelStride {
			v := int(pix[i])
			if v == previous {
				continue
			}
			if d := v - extreme; d*sign > 0 {
				extreme = v
			} else if d >= minContrast || d <= -minContrast {
				all, sign, extreme, steepest = append(all, x), d/max(d, -d), v, 0
			}
			if step := (v - previous) * sign; step > steepest {
				all[len(all)-1], steepest = x, step
			}
			previous = v
		}
		out[line] = all[first:]
	}
	return out
}

// within returns the edges of a line between two positions, inclusive.
func (l lines) within(line, from, to int) []int {
	i, _ := slices.BinarySearch(l[line], from)
	j, _ := slices.BinarySearch(l[line], to+1)
	return l[line][i:j]
}

// hasMatrix reports whether some square has several edges on every line across it. In text, blank lines separate the
// characters and the rows.
func hasMatrix(rows, columns lines) bool {
	for y, edges := range rows {
		for i := 0; i+matrixEdges <= len(edges); i += 2 {
			x, side := edges[i], edges[i+matrixEdges-1]-edges[i]
			if y+side >= len(rows) {
				continue
			}
			crossings, probe := 0, 1
			for ; probe <= matrixProbes; probe++ {
				offset := side * (2*probe - 1) / (2 * matrixProbes)
				across, down := len(rows.within(y+offset, x, x+side)), len(columns.within(x+offset, y, y+side))
				if crossings += across + down; min(across, down) < 2 {
					break
				}
			}
			if probe > matrixProbes && crossings >= minCrossings {
				return true
			}
		}
	}
	return false
}

// hasTimingPattern reports whether dark and light modules of one size alternate on some line. It finds the codes that
// have too few modules for hasMatrix.
func (l lines) hasTimingPattern() bool {
	for _, edges := range l {
		for ; len(edges) >= timingEdges; edges = edges[1:] {
			narrowest, widest := edges[1]-edges[0], 0
			for i := 1; i < timingEdges; i++ {
				narrowest, widest = min(narrowest, edges[i]-edges[i-1]), max(widest, edges[i]-edges[i-1])
			}
			if narrowest >= minModule && widest-narrowest <= 1+narrowest/10 {
				return true
			}
		}
	}
	return false
}

// hasBars reports whether a series of edges recurs on further lines, up to a distance that is large for the width of
// the bars. The strokes of letters bend or end sooner.
func (l lines) hasBars() bool {
	for y, edges := range l {
		for i := 0; i+barEdges <= len(edges); i += 2 {
			series := edges[i : i+barEdges]
			reach := max(4, (series[barEdges-1]-series[0])/4)
			if y+reach < len(l) && l.recurs(series, y+reach, reach) && l.recurs(series, y+reach/2, reach/2) {
				return true
			}
		}
	}
	return false
}

// recurs reports whether a line has edges with the spacing of series, displaced by at most slant.
func (l lines) recurs(series []int, line, slant int) bool {
	tolerance := 1 + (series[barEdges-1]-series[0])/(8*barEdges)
	for edges := l.within(line, series[0]-slant, series[barEdges-1]+2*slant); len(edges) >= barEdges && edges[0] <= series[0]+slant; edges = edges[1:] {
		shift := edges[0] - series[0]
		if slices.EqualFunc(series, edges[:barEdges], func(a, b int) bool { return max(a+shift-b, b-a-shift) <= tolerance }) {
			return true
		}
	}
	return false
}
