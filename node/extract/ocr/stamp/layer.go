package stamp

import (
	"bytes"
	"encoding/binary"
	"image"
	"image/color"
	"math"
	"slices"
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
	pixelAt := sampler(img, step)
	background, dark := backgroundColour(pixelAt, w, h), newLayer(true)
	layers := []*layer{dark}
	if gray, ok := img.(*image.Gray); ok {
		dark.fillGray(gray, background[0])
	} else {
		layers = []*layer{newLayer(false), dark}
		fillColour(layers[0], dark, pixelAt, background)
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
		for x := 0; x < len(ink); x++ {
			if l.step == 1 && x%8 == 0 && x+8 <= len(ink) && binary.LittleEndian.Uint64(row[x:]) == math.MaxUint64 {
				x += 7 // white, like most of a page
			} else if d := background - int(row[x*l.step]); d >= minDarkness {
				ink[x], l.inked[y] = uint8(d), true
			}
		}
	}
}

// fillColour fills two ink layers from a colour image. pixelAt returns the RGB value of a pixel, and background is
// the paper's RGB colour. The layer coloured receives how much each pixel's hue differs from the paper. The layer
// dark receives how much darker each pixel is than the paper.
func fillColour(coloured, dark *layer, pixelAt func(x, y int) [3]int, background [3]int) {
	for y := range dark.h {
		for x := range dark.w {
			c := pixelAt(x, y)
			r, g, b := background[0]-c[0], background[1]-c[1], background[2]-c[2]
			if d := (r + 2*g + b) / 4; d >= minDarkness {
				dark.ink[y*dark.w+x], dark.inked[y] = uint8(d), true
			}
			if d := max(r, g, b) - min(r, g, b); d >= minColour {
				coloured.ink[y*dark.w+x], coloured.inked[y] = uint8(min(d, 255)), true
			}
		}
	}
}

// sampler returns a function that returns the red, green and blue (0..255) of a pixel of img scaled down by the
// factor step.
func sampler(img image.Image, step int) func(x, y int) [3]int {
	origin := img.Bounds().Min
	switch src := img.(type) {
	case *image.RGBA:
		return func(x, y int) [3]int {
			p := src.Pix[y*step*src.Stride+4*x*step:]
			return [3]int{int(p[0]), int(p[1]), int(p[2])}
		}
	case *image.YCbCr:
		return func(x, y int) [3]int {
			c := src.YCbCrAt(origin.X+x*step, origin.Y+y*step)
			r, g, b := color.YCbCrToRGB(c.Y, c.Cb, c.Cr)
			return [3]int{int(r), int(g), int(b)}
		}
	}
	return func(x, y int) [3]int {
		r, g, b, _ := img.At(origin.X+x*step, origin.Y+y*step).RGBA()
		return [3]int{int(r >> 8), int(g >> 8), int(b >> 8)}
	}
}

// backgroundColour estimates the RGB background colour of a w×h image as the median of each channel on a coarse
// grid of the pixels that pixelAt returns.
func backgroundColour(pixelAt func(x, y int) [3]int, w, h int) (background [3]int) {
	const grid = 20
	var channels [3][]int
	for i := range grid * grid {
		for k, level := range pixelAt(i%grid*w/grid, i/grid*h/grid) {
			channels[k] = append(channels[k], level)
		}
	}
	for k, levels := range channels {
		slices.Sort(levels)
		background[k] = levels[len(levels)/2]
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
		return float64(min(slices.Min(l.ink[i-l.w-1:][:3]), slices.Min(l.ink[i-1:][:3]), slices.Min(l.ink[i+l.w-1:][:3])))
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
