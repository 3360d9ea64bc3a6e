package ocr

import (
	"image"
	"math"

	"github.com/recto-edge/recto/node/extract/read/scratch"
)

const (
	stripHeight = 48   // pixels, with paper above and below the print
	stripMin    = 16   // narrowest strip
	stripMax    = 3200 // widest: some 250 characters
)

// strip is one line of text cut out and turned level.
type strip struct {
	w    int       // pixels, a multiple of 8; the height is stripHeight
	data []float32 // planes blue, green, red, -1..1
	ink  []bool    // which pixels are print
}

// stripBuffers holds the data of strips that were recognised.
var stripBuffers scratch.Pool[float32]

// cut samples the line q as read (see quad.along) from the full-size image,
// drawn out by stretch along the text.
func cut(r raster, q quad, stretch float64) strip {
	w := int(math.Ceil(stripHeight * q.w / math.Max(q.h, 1) * stretch))
	w = (max(stripMin, min(stripMax, w)) + 7) / 8 * 8
	s := strip{w: w, data: stripBuffers.Get(3 * w * stripHeight), ink: make([]bool, w*stripHeight)}

	x0, y0, x1, y1 := q.bounds(0, 0, q.w, q.h)
	rect := image.Rect(int(x0)-1, int(y0)-1, int(x1)+2, int(y1)+2)
	pw, ph := r.size()
	rect = rect.Intersect(image.Rect(0, 0, pw, ph))
	by := max(1, int(q.h/stripHeight))
	p := r.window(rect, by)
	if p.w == 0 || p.h == 0 {
		return s
	}
	// One step along and one across the strip, in pixels of the patch.
	scale := 1 / float64(by)
	sin, cos := math.Sincos(q.angle)
	du, dv := q.w/float64(w)*scale, q.h/stripHeight*scale
	first := q.at(0.5*q.w/float64(w), 0.5*q.h/stripHeight)
	ox, oy := (first.x-float64(rect.Min.X))*scale-0.5, (first.y-float64(rect.Min.Y))*scale-0.5
	gray := make([]uint8, w*stripHeight)
	if q.angle == 0 { // most lines; all rows of the strip then sample the same columns
		scaled := p.newScaler(w, func(x int) float64 { return ox + float64(x)*du })
		for y := range stripHeight {
			scaled.fillRow(oy+float64(y)*dv, s.row(y))
		}
	} else {
		for y := range stripHeight {
			fv, row := float64(y)*dv, s.row(y)
			px, py := ox-fv*sin, oy+fv*cos
			for x := range w {
				fu := float64(x) * du
				row[2][x], row[1][x], row[0][x] = p.sample(px+fu*cos, py+fu*sin)
			}
		}
	}
	for y := range stripHeight {
		s.row(y).normalise(gray[y*w:][:w])
	}
	markInk(s.ink, gray)
	return s
}

// colourRow is a row of pixels in three planes: blue, green and red.
type colourRow [3][]float32

// rowOf returns row y of an image of three planes, each of w×h pixels.
func rowOf(planes []float32, w, h, y int) colourRow {
	return colourRow{planes[y*w:][:w], planes[(h+y)*w:][:w], planes[(2*h+y)*w:][:w]}
}

func (s strip) row(y int) colourRow { return rowOf(s.data, s.w, stripHeight, y) }

// normalise converts levels from 0 to 255 to the range from -1 to 1, and sets gray to the brightness of each pixel.
func (c colourRow) normalise(gray []uint8) {
	blue, green, red := c[0][:len(gray)], c[1][:len(gray)], c[2][:len(gray)]
	for x := range gray {
		b, g, r := blue[x], green[x], red[x]
		gray[x] = uint8(0.299*r + 0.587*g + 0.114*b)
		blue[x], green[x], red[x] = b/127.5-1, g/127.5-1, r/127.5-1
	}
}

// scaler samples a patch at fixed columns, with the same results as patch.sample. It interpolates each row of the patch
// only once if it is asked for rows from top to bottom.
type scaler struct {
	patch   patch
	columns []tap
	rows    []float32 // two adjacent rows of the patch, interpolated at the columns
	held    [2]int    // the numbers of those rows, the even one first
}

// newScaler returns a scaler for w columns, where column x lies at position(x) in p.
func (p patch) newScaler(w int, position func(x int) float64) *scaler {
	s := &scaler{patch: p, columns: make([]tap, w), rows: make([]float32, 3*2*w), held: [2]int{-1, -1}}
	for x := range s.columns {
		s.columns[x] = tapAt(position(x), p.w)
	}
	return s
}

// fillRow sets out to the colours at the height y of the patch.
func (s *scaler) fillRow(y float64, out colourRow) {
	at := tapAt(y, s.patch.h)
	upper, lower := s.interpolateRow(at.i), s.interpolateRow(at.j)
	for c, plane := range out {
		top, low := upper[c][:len(plane)], lower[c][:len(plane)]
		for x := range plane {
			plane[x] = mix(top[x], low[x], at.f)
		}
	}
}

// interpolateRow returns row y of the patch at the columns of s.
func (s *scaler) interpolateRow(y int) colourRow {
	n := len(s.columns)
	row := rowOf(s.rows, n, 2, y%2)
	if s.held[y%2] == y {
		return row
	}
	s.held[y%2] = y
	pix, blue, green, red := s.patch.pix[y*s.patch.w*3:], row[0][:n], row[1][:n], row[2][:n]
	for x, col := range s.columns {
		a, b := pix[3*col.i:3*col.i+3:3*col.i+3], pix[3*col.j:3*col.j+3:3*col.j+3]
		red[x] = mix(levels[a[0]], levels[b[0]], col.f)
		green[x] = mix(levels[a[1]], levels[b[1]], col.f)
		blue[x] = mix(levels[a[2]], levels[b[2]], col.f)
	}
	return row
}

// mix returns the value f of the way from a to b.
func mix(a, b, f float32) float32 { return a + (b-a)*f }

// sample is the colour at x,y between pixel centres; outside, that of the edge.
func (p patch) sample(x, y float64) (red, green, blue float32) {
	x, y = clamp(x, float64(p.w-1)), clamp(y, float64(p.h-1))
	ix, iy := int(x), int(y)
	fx, fy := float32(x-float64(ix)), float32(y-float64(iy))
	a := (iy*p.w + ix) * 3
	b, down := a+3, p.w*3
	if ix == p.w-1 {
		b = a
	}
	if iy == p.h-1 {
		down = 0
	}
	top, topNext := p.pix[a:a+3:a+3], p.pix[b:b+3:b+3]
	low, lowNext := p.pix[a+down:a+down+3:a+down+3], p.pix[b+down:b+down+3:b+down+3]
	return between(top[0], topNext[0], low[0], lowNext[0], fx, fy),
		between(top[1], topNext[1], low[1], lowNext[1], fx, fy),
		between(top[2], topNext[2], low[2], lowNext[2], fx, fy)
}

// clamp limits v to the range from 0 to limit. It is faster than min and max, which handle NaN and negative zero.
func clamp(v, limit float64) float64 {
	switch {
	case v > limit:
		return limit
	case v > 0:
		return v
	}
	return 0
}

// between is the value fx of the way from left to right and fy of the way down, among the
// values of four pixels.
func between(upperLeft, upperRight, lowerLeft, lowerRight uint8, fx, fy float32) float32 {
	top := levels[upperLeft] + (levels[upperRight]-levels[upperLeft])*fx
	return top + (levels[lowerLeft]+(levels[lowerRight]-levels[lowerLeft])*fx-top)*fy
}

// levels holds each byte as a float. On amd64, a lookup is faster than a conversion.
var levels = func() (table [256]float32) {
	for i := range table {
		table[i] = float32(i)
	}
	return table
}()

// markInk sets ink for the pixels of gray that are print: darker than Otsu's threshold, or lighter where light print
// stands on a dark ground.
func markInk(ink []bool, gray []uint8) {
	var histogram [256]int
	for _, v := range gray {
		histogram[v]++
	}
	threshold, dark := otsu(&histogram), 0
	for _, n := range histogram[:int(threshold)+1] {
		dark += n
	}
	isInverted := dark > len(gray)/2
	for i, v := range gray[:len(ink)] {
		ink[i] = (v <= threshold) != isInverted
	}
}

// otsu returns the grey level that best divides the pixels of a histogram into two classes.
func otsu(histogram *[256]int) uint8 {
	var sum, below, best float64
	pixels := 0
	for i, k := range histogram {
		pixels, sum = pixels+k, sum+float64(i*k)
	}
	n, at := 0, 128
	for i, k := range histogram {
		n += k
		below += float64(i * k)
		if n == 0 || n == pixels {
			continue
		}
		d := below/float64(n) - (sum-below)/float64(pixels-n)
		if v := float64(n) * float64(pixels-n) * d * d; v > best {
			best, at = v, i
		}
	}
	return uint8(at)
}

// countOf returns 1 for ink and 0 for paper. Adding it avoids a branch that the processor cannot predict.
func countOf(isInk bool) int {
	if isInk {
		return 1
	}
	return 0
}
