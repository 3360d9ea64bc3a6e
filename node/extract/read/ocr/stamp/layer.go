package stamp

import (
	"bytes"
	"image"

	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/ocr/rgb"
)

const (
	workingSide = 1100 // the long side of the working image, roughly
	minDarkness = 16   // brightness levels by which ink differs from the paper
	minColour   = 30   // levels by which the channels of coloured ink differ
	maxRun      = 200  // a longer horizontal run of ink is a rule or a shaded band
)

// layer records how much ink is at each pixel of a scaled-down page image. It is used to find stamps. A layer
// holds either the coloured ink only, or all ink.
type layer struct {
	// w and h are the width and height of the scaled-down image in pixels.
	w, h  int
	step  int     // scale factor: page pixels per pixel of the layer
	ink   []uint8 // ink strength of each pixel, row by row; 0 for blank paper
	inked []bool  // for each pixel row, whether it has any ink
	known []bool  // for each pixel, whether it lies in a word that was already read
	thin  bool    // the layer includes ordinary text, whose thin strokes are ignored inside words already read
}

// inkLayers scales a page image down and measures the ink at each pixel, in preparation for finding stamps. It
// returns a layer with only the coloured ink, unless img is greyscale, and then a layer with all ink. words holds
// the bounding boxes of the text that was already read. It returns nil for a tiny image.
func inkLayers(img image.Image, words []image.Rectangle) []*layer {
	b := img.Bounds()
	step := max(1, (max(b.Dx(), b.Dy())+workingSide/2)/workingSide)
	w, h := b.Dx()/step, b.Dy()/step
	if w < cellSide || h < cellSide {
		return nil
	}
	known := make([]bool, w*h)
	markWords(known, w, h, step, words)
	newLayer := func(thin bool) *layer {
		return &layer{w: w, h: h, step: step, ink: make([]uint8, w*h), inked: make([]bool, h), known: known, thin: thin}
	}
	dark := newLayer(true)
	background, layers := dark.backgroundColour(img), []*layer{dark}
	if gray, ok := img.(*image.Gray); ok {
		dark.fillGray(gray, background[0])
	} else {
		layers = []*layer{newLayer(false), dark}
		fillColour(layers[0], dark, img, background)
	}
	for _, l := range layers {
		l.dropLongRuns()
	}
	return layers
}

// markWords sets the elements of known, a w×h layer, that lie in or next to words. words are in pixels of the page
// image, which is step times as large.
func markWords(known []bool, w, h, step int, words []image.Rectangle) {
	for _, r := range words {
		r = image.Rectangle{Min: r.Min.Div(step), Max: r.Max.Div(step)}.Inset(-2).Intersect(image.Rect(0, 0, w, h))
		for y := r.Min.Y; y < r.Max.Y; y++ {
			row := known[y*w+r.Min.X:][:r.Dx()]
			for x := range row {
				row[x] = true
			}
		}
	}
}

// fillGray sets the layer's ink strength from a greyscale page image: how much darker each pixel is than the
// background level.
func (l *layer) fillGray(img *image.Gray, background int) {
	for y := range l.h {
		row, ink := img.Pix[y*l.step*img.Stride:], l.ink[y*l.w:][:l.w]
		if n := l.w * l.step; y > 0 && bytes.Equal(row[:n], img.Pix[(y-1)*l.step*img.Stride:][:n]) {
			copy(ink, l.ink[(y-1)*l.w:])
			l.inked[y] = l.inked[y-1]
			continue
		}
		for x := 0; x < len(ink); x++ {
			if l.step == 1 && x%8 == 0 {
				if x = grey.SkipWhite(row[:len(ink)], x); x == len(ink) {
					break
				}
			}
			if d := background - int(row[x*l.step]); d >= minDarkness {
				ink[x], l.inked[y] = uint8(d), true
			}
		}
	}
}

// fillColour fills two ink layers from a colour image, whose paper has the RGB colour background. The layer coloured
// receives how much each pixel's hue differs from the paper. The layer dark receives how much darker each pixel is
// than the paper.
func fillColour(coloured, dark *layer, img image.Image, background [3]int) {
	origin, row := img.Bounds().Min, make([]uint8, 3*dark.w)
	for y := range dark.h {
		rgb.Row(row, img, origin.X, origin.Y+y*dark.step, dark.step)
		darkRow, colouredRow := dark.ink[y*dark.w:][:dark.w], coloured.ink[y*dark.w:][:dark.w]
		for x := range darkRow {
			c := row[3*x : 3*x+3 : 3*x+3]
			r, g, b := background[0]-int(c[0]), background[1]-int(c[1]), background[2]-int(c[2])
			if d := r + 2*g + b; d >= 4*minDarkness {
				darkRow[x], dark.inked[y] = uint8(d/4), true
			}
			if d := max(r, g, b) - min(r, g, b); d >= minColour {
				colouredRow[x], coloured.inked[y] = uint8(min(d, 255)), true
			}
		}
	}
}

// backgroundColour estimates the RGB background colour of img as the median of each channel on a coarse grid of the
// pixels of l.
func (l *layer) backgroundColour(img image.Image) (background [3]int) {
	const grid = 20
	var channels [3][grid * grid]uint8
	origin, pixel := img.Bounds().Min, make([]uint8, 3)
	for i := range grid * grid {
		rgb.Row(pixel, img, origin.X+i%grid*l.w/grid*l.step, origin.Y+i/grid*l.h/grid*l.step, 1)
		channels[0][i], channels[1][i], channels[2][i] = pixel[0], pixel[1], pixel[2]
	}
	for k := range channels {
		background[k] = int(nthLevel(channels[k][:], grid*grid/2))
	}
	return background
}

// dropLongRuns removes horizontal ruled lines from the ink layer. In a shaded band it subtracts the shade, which
// leaves what is printed on it.
func (l *layer) dropLongRuns() {
	for y := range l.h {
		row := l.ink[y*l.w:][:l.w]
		for from := 0; l.inked[y] && from+maxRun < l.w; {
			if gap := bytes.LastIndexByte(row[from:from+maxRun+1], 0); gap >= 0 {
				from += gap + 1
				continue
			}
			length := bytes.IndexByte(row[from:], 0)
			if length < 0 {
				length = l.w - from
			}
			subtractMedian(row[from:][:length])
			from += length + 1
		}
	}
}

// nthLevel returns the value that would be at index n if levels were sorted.
func nthLevel(levels []uint8, n int) (level uint8) {
	var count [256]int
	for _, v := range levels {
		count[v]++
	}
	for ; n >= count[level]; level++ {
		n -= count[level]
	}
	return level
}

// subtractMedian subtracts the median from a run of ink strengths in place, and zeroes results below minDarkness.
// This removes a shaded background.
func subtractMedian(run []uint8) {
	shade := int(nthLevel(run, len(run)/2))
	for x, strength := range run {
		if run[x] = 0; int(strength)-shade >= minDarkness {
			run[x] = strength - uint8(shade)
		}
	}
}

// at returns the strength of the ink at a pixel, from 0 to 255. Inside the box of a word that was already read,
// only strokes wider than ordinary text count.
func (l *layer) at(x, y int) float64 {
	if x < 1 || y < 1 || x >= l.w-1 || y >= l.h-1 {
		return 0
	}
	i := y*l.w + x
	if l.thin && l.known[i] {
		a, b, c := l.ink[i-l.w-1:][:3], l.ink[i-1:][:3], l.ink[i+l.w-1:][:3]
		return float64(min(a[0], a[1], a[2], b[0], b[1], b[2], c[0], c[1], c[2]))
	}
	return float64(l.ink[i])
}

// sample returns the ink strength at a fractional position, by bilinear interpolation.
func (l *layer) sample(x, y float64) float64 {
	if x < 0 || y < 0 || x >= float64(l.w-1) || y >= float64(l.h-1) {
		return 0
	}
	i, j := int(x), int(y)
	if k := j*l.w + i; l.ink[k]|l.ink[k+1]|l.ink[k+l.w]|l.ink[k+l.w+1] == 0 {
		return 0
	}
	fx, fy := x-float64(i), y-float64(j)
	return (l.at(i, j)*(1-fx)+l.at(i+1, j)*fx)*(1-fy) + (l.at(i, j+1)*(1-fx)+l.at(i+1, j+1)*fx)*fy
}
