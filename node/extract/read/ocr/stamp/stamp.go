// Package stamp finds stamps, watermarks and handwritten notes on a page image and prepares them for OCR.
//
// OCR of a whole page misses lettering that is rotated, very large, faint or printed across other text. This package
// separates such lettering from the known words, by colour or by stroke width, and turns it level. It reads nothing.
package stamp

import (
	"cmp"
	"image"
	"math"
	"slices"
)

// Lengths are in pixels of the working image, which has 70 to 130 dpi on A4.
const (
	cellSide  = 12
	cellReach = 2 // cells that are at most this far apart belong to one mark
	minLength = 56
	minHeight = 10
	minAspect = 1.6 // length to height: logos, QR codes and signatures are squarer
	minFill   = 0.04
	maxFill   = 0.7

	minStrokes = 5 // crossed by a line along a short word; bands, rules and most icons have fewer

	maxMarks   = 3 // per page
	cropHeight = 48
	cropMargin = 32
)

// Mark is a strip of ink on a page, outside the recognised text, that may be the lettering of a stamp, watermark
// or handwritten note.
type Mark struct {
	Bounds image.Rectangle // in pixels of the page image

	layer          *layer
	points         []image.Point // the ink, in pixels of the layer
	x, y           float64       // centre
	sin, cos       float64       // direction of the long side
	length, height float64
	level          uint8 // typical strength of the ink
}

// Find returns up to three of the largest regions of img that may be stamps or watermarks. known are the boxes of
// the words that were already read. A mark for which skip returns true is left out; skip may be nil.
func Find(img image.Image, known []image.Rectangle, skip func(Mark) bool) []Mark {
	var marks []Mark
	for _, l := range inkLayers(img, known) {
		earlier := marks
		for _, points := range l.clusters(image.Rectangle{Max: img.Bounds().Size()}) {
			m, ok := l.measure(points)
			found := slices.ContainsFunc(earlier, func(o Mark) bool { return area(o.Bounds.Intersect(m.Bounds)) > area(m.Bounds)/2 })
			if ok && !found && (skip == nil || !skip(m)) {
				marks = append(marks, m)
			}
		}
	}
	slices.SortStableFunc(marks, func(a, b Mark) int { return cmp.Compare(b.length*b.height, a.length*a.height) })
	return marks[:min(len(marks), maxMarks)]
}

func area(r image.Rectangle) int { return r.Dx() * r.Dy() }

// Slanted reports whether the mark is more than 4 degrees off the horizontal.
func (m Mark) Slanted() bool { return math.Abs(m.sin) > math.Sin(4*math.Pi/180) }

// FitsLevel reports whether a level rectangle encloses the ink at least as tightly as the mark's own does. A mark that
// is Slanted then owes its direction to a symbol beside level lettering, as in a logo.
func (m Mark) FitsLevel() bool {
	xs, ys := make([]float64, len(m.points)), make([]float64, len(m.points))
	for i, p := range m.points {
		xs[i], ys[i] = float64(p.X), float64(p.Y)
	}
	_, width := extent(xs)
	_, height := extent(ys)
	return width >= height && width*height <= m.length*m.height
}

// Image returns the mark as an image for OCR: rotated to be horizontal, dark on white and scaled to a suitable
// size.
func (m Mark) Image() *image.Gray {
	const slack = 1.3 // ascenders and descenders lie outside the measured strip
	zoom := min(cropHeight/m.height, 3)
	w, h := int((m.length+m.height)*zoom), int(m.height*zoom*slack)
	out := image.NewGray(image.Rect(0, 0, w+2*cropMargin, h+2*cropMargin))
	for i := range out.Pix {
		out.Pix[i] = 0xff
	}
	samples := int(math.Ceil(2 / zoom))     // per pixel and direction
	offsets := func(pixels int) []float64 { // of each sample from the centre
		out := make([]float64, pixels*samples)
		for i := range out {
			out[i] = (float64(i/samples-pixels/2) + float64(i%samples)/float64(samples)) / zoom
		}
		return out
	}
	columns, rows := offsets(w), offsets(h)
	for v := range h {
		for u := range w {
			sum := 0.0
			for _, across := range rows[v*samples:][:samples] {
				for _, along := range columns[u*samples:][:samples] {
					if ink := m.layer.sample(m.x+along*m.cos-across*m.sin, m.y+along*m.sin+across*m.cos); ink > 0 {
						sum += min(1, ink/float64(m.level))
					}
				}
			}
			if sum > 0 {
				out.Pix[(v+cropMargin)*out.Stride+u+cropMargin] = uint8(255 * (1 - sum/float64(samples*samples)))
			}
		}
	}
	return out
}

// clusters groups the layer's ink pixels into clusters of nearby pixels, each of which may be a stamp. Pixels
// inside words that were already read are left out. It searches the cells that overlap area, a part of the page image.
func (l *layer) clusters(area image.Rectangle) [][]image.Point {
	cols, rows := l.w/cellSide, l.h/cellSide
	cells := make([][]image.Point, cols*rows)
	side := cellSide * l.step
	for row := area.Min.Y / side; row < rows && row*side < area.Max.Y; row++ {
		if !slices.Contains(l.inked[row*cellSide:][:cellSide], true) {
			continue
		}
		for col := area.Min.X / side; col < cols && col*side < area.Max.X; col++ {
			cells[row*cols+col] = l.strokes(col*cellSide, row*cellSide)
		}
	}
	var out [][]image.Point
	for first := range cells {
		if cells[first] == nil {
			continue
		}
		parts := [][]image.Point{cells[first]}
		cells[first] = nil
		for queue := []int{first}; len(queue) > 0; queue = queue[1:] {
			col, row := queue[0]%cols, queue[0]/cols
			for y := max(0, row-cellReach); y <= min(rows-1, row+cellReach); y++ {
				for x := max(0, col-cellReach); x <= min(cols-1, col+cellReach); x++ {
					if i := y*cols + x; cells[i] != nil {
						parts, queue, cells[i] = append(parts, cells[i]), append(queue, i), nil
					}
				}
			}
		}
		out = append(out, slices.Concat(parts...))
	}
	return out
}

// strokes returns the ink pixels in one small square of the page that may belong to the lettering of a stamp. (x0,
// y0) is the square's top left corner. Pixels inside words that were already read are left out. It returns nil if
// the ink could be just a ruled line, a crossing of ruled lines or dust.
func (l *layer) strokes(x0, y0 int) []image.Point {
	const minLines = 4 // rows and columns with ink
	var perRow, perColumn [cellSide]int
	var found [cellSide * cellSide][2]uint8
	n := 0
	for y := range cellSide {
		i := (y0+y)*l.w + x0
		row, known := (*[cellSide]uint8)(l.ink[i:]), (*[cellSide]bool)(l.known[i:])
		if *row == [cellSide]uint8{} {
			continue
		}
		for x, strength := range row {
			if !known[x] && strength > 0 {
				perRow[y]++
				perColumn[x]++
				found[n] = [2]uint8{uint8(x), uint8(y)}
				n++
			}
		}
	}
	if n == 0 || partlyInked(perRow) < minLines || partlyInked(perColumn) < minLines {
		return nil
	}
	points := make([]image.Point, n)
	for i, p := range found[:n] {
		points[i] = image.Pt(x0+int(p[0]), y0+int(p[1]))
	}
	return points
}

// partlyInked helps to distinguish lettering from a ruled line in a small square of the image. counts holds the
// number of ink pixels in each pixel row, or each pixel column, of the square. It returns how many of the counts
// are above the smallest count or above three. A ruled line yields a low result.
func partlyInked(counts [cellSide]int) int {
	lowest, n := slices.Min(counts[:]), 0
	for _, c := range counts {
		if c > lowest || c > 3 {
			n++
		}
	}
	return n
}

// measure fits a rotated rectangle around a cluster of ink pixels and returns it as a possible stamp. ok is false
// if the rectangle's size, proportions or ink density do not suit a line of lettering.
func (l *layer) measure(points []image.Point) (m Mark, ok bool) {
	low, high := points[0], points[0]
	for _, p := range points {
		low, high = image.Pt(min(low.X, p.X), min(low.Y, p.Y)), image.Pt(max(high.X, p.X), max(high.Y, p.Y))
	}
	m.Bounds = image.Rectangle{Min: low.Mul(l.step), Max: high.Add(image.Pt(1, 1)).Mul(l.step)}
	if size := m.Bounds.Size().Div(l.step); math.Hypot(float64(size.X), float64(size.Y))+1 < minLength {
		return m, false
	}
	n := float64(len(points))
	var x, y, xx, xy, yy float64
	levels := make([]uint8, len(points))
	for i, p := range points {
		px, py := float64(p.X), float64(p.Y)
		x, y, xx, xy, yy = x+px/n, y+py/n, xx+px*px/n, xy+px*py/n, yy+py*py/n
		levels[i] = l.ink[p.Y*l.w+p.X]
	}
	m.sin, m.cos = math.Sincos(math.Atan2(2*(xy-x*y), xx-x*x-yy+y*y) / 2)
	along, across := make([]float64, len(points)), make([]float64, len(points))
	for i, p := range points {
		dx, dy := float64(p.X)-x, float64(p.Y)-y
		along[i], across[i] = dx*m.cos+dy*m.sin, dy*m.cos-dx*m.sin
	}
	u, length := extent(along)
	v, height := extent(across)
	m.layer, m.length, m.height, m.level = l, length, height, nthLevel(levels, len(levels)*2/3)
	m.x, m.y = x+u*m.cos-v*m.sin, y+u*m.sin+v*m.cos
	fill := n / (length * height)
	m.points = points
	return m, length >= minLength && height >= minHeight && length >= minAspect*height && fill >= minFill && fill <= maxFill
}

// HasStrokes reports whether ink and paper alternate along the mark, as they do in lettering. OCR finds nothing in a
// mark without strokes.
func (m Mark) HasStrokes() bool {
	const lines, paper = 7, 0.6 // paper is the strongest ink, relative to the mark's, that separates strokes
	for line := range lines {
		across := m.height * ((float64(line)+0.5)/lines - 0.5)
		strokes, inStroke := 0, false
		for along := -m.length / 2; along <= m.length/2; along += 0.5 {
			ink := m.layer.sample(m.x+along*m.cos-across*m.sin, m.y+along*m.sin+across*m.cos) > paper*float64(m.level)
			if ink && !inStroke {
				strokes++
			}
			inStroke = ink
		}
		if strokes >= minStrokes {
			return true
		}
	}
	return false
}

// Without returns the marks that remain of m without the ink in words, the boxes of text that was read in
// another way. If that ink is only a small part of m, it returns m.
func (m Mark) Without(words []image.Rectangle) []Mark {
	const minShare = 0.2
	l := *m.layer
	l.known = slices.Clone(l.known)
	markWords(l.known, l.w, l.h, l.step, words)
	rest := slices.DeleteFunc(slices.Clone(m.points), func(p image.Point) bool { return l.known[p.Y*l.w+p.X] })
	if float64(len(m.points)-len(rest)) < minShare*float64(len(m.points)) {
		return []Mark{m}
	}
	var marks []Mark
	for _, points := range l.clusters(m.Bounds) {
		if part, ok := l.measure(points); ok && len(marks) < maxMarks {
			marks = append(marks, part)
		}
	}
	return marks
}

// extent returns the midpoint and the width of the range of values. It ignores outliers: the lowest and the
// highest 0.5% of the values.
func extent(values []float64) (middle, size float64) {
	outliers := len(values) / 200
	low, high := nthLowest(values, outliers, 1), -nthLowest(values, outliers, -1)
	return (low + high) / 2, high - low + 1
}

// nthLowest returns the number that would be at index n if values were multiplied by sign and sorted. It is fast
// for a small n.
func nthLowest(values []float64, n int, sign float64) float64 {
	lowest, limit := make([]float64, 0, 4*(n+1)), math.Inf(1)
	ordered := slices.All(values)
	if sign*values[0] > sign*values[len(values)-1] { // values lie along a mark, so starting at its low end rules out most
		ordered = slices.Backward(values)
	}
	for _, v := range ordered {
		if v *= sign; v >= limit {
			continue
		}
		if lowest = append(lowest, v); len(lowest) == cap(lowest) {
			slices.Sort(lowest)
			lowest, limit = lowest[:n+1], lowest[n]
		}
	}
	slices.Sort(lowest)
	return lowest[n]
}
