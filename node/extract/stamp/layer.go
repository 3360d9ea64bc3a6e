package stamp

import (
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

// layer is one kind of ink on the working image.
type layer struct {
	w, h  int
	step  int     // page pixels per working pixel
	ink   []uint8 // strength; 0 for paper
	inked []bool  // by row: the row has ink
	known []bool  // the pixel lies in a word that was already read
	thin  bool    // the strokes of known words are in this layer too
}

// separate returns the layer of coloured ink, if img has colours, and the layer of all ink.
func separate(img image.Image, words []image.Rectangle) []*layer {
	b := img.Bounds()
	step := max(1, (max(b.Dx(), b.Dy())+workingSide/2)/workingSide)
	w, h := b.Dx()/step, b.Dy()/step
	if w < cellSide || h < cellSide {
		return nil
	}
	known := make([]bool, w*h)
	for _, r := range words {
		r = image.Rectangle{Min: r.Min.Div(step), Max: r.Max.Div(step)}.Inset(-2).Intersect(image.Rect(0, 0, w, h))
		for y := r.Min.Y; y < r.Max.Y; y++ {
			for x := r.Min.X; x < r.Max.X; x++ {
				known[y*w+x] = true
			}
		}
	}
	newLayer := func(thin bool) *layer {
		return &layer{w: w, h: h, step: step, ink: make([]uint8, w*h), inked: make([]bool, h), known: known, thin: thin}
	}
	at := sampler(img, step)
	paper, dark := paperColour(at, w, h), newLayer(true)
	layers := []*layer{dark}
	if gray, ok := img.(*image.Gray); ok {
		dark.fillGray(gray, paper[0])
	} else {
		layers = []*layer{newLayer(false), dark}
		fillColour(layers[0], dark, at, paper)
	}
	for _, l := range layers {
		l.dropLongRuns()
	}
	return layers
}

func (l *layer) fillGray(img *image.Gray, paper int) {
	for y := range l.h {
		row := img.Pix[y*l.step*img.Stride:]
		for x := range l.w {
			if d := paper - int(row[x*l.step]); d >= minDarkness {
				l.ink[y*l.w+x], l.inked[y] = uint8(d), true
			}
		}
	}
}

func fillColour(coloured, dark *layer, at func(x, y int) [3]int, paper [3]int) {
	for y := range dark.h {
		for x := range dark.w {
			c := at(x, y)
			r, g, b := paper[0]-c[0], paper[1]-c[1], paper[2]-c[2]
			if d := (r + 2*g + b) / 4; d >= minDarkness {
				dark.ink[y*dark.w+x], dark.inked[y] = uint8(d), true
			}
			if d := max(r, g, b) - min(r, g, b); d >= minColour {
				coloured.ink[y*dark.w+x], coloured.inked[y] = uint8(min(d, 255)), true
			}
		}
	}
}

// sampler returns a function that returns the red, green and blue of a pixel of the working image.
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

// paperColour returns the median of each channel on a coarse grid.
func paperColour(at func(x, y int) [3]int, w, h int) (paper [3]int) {
	const grid = 20
	var channels [3][]int
	for i := range grid * grid {
		for k, level := range at(i%grid*w/grid, i/grid*h/grid) {
			channels[k] = append(channels[k], level)
		}
	}
	for k, levels := range channels {
		slices.Sort(levels)
		paper[k] = levels[len(levels)/2]
	}
	return paper
}

// dropLongRuns removes horizontal rules. In a shaded band it subtracts the shade, which leaves what is printed on it.
func (l *layer) dropLongRuns() {
	for y := range l.h {
		row := l.ink[y*l.w:][:l.w]
		for from := 0; l.inked[y] && from < l.w; from++ {
			to := from
			for to < l.w && row[to] > 0 {
				to++
			}
			if to-from > maxRun {
				subtractMedian(row[from:to])
			}
			from = to
		}
	}
}

func subtractMedian(run []uint8) {
	shade := int(slices.Sorted(slices.Values(run))[len(run)/2])
	for x, strength := range run {
		if run[x] = 0; int(strength)-shade >= minDarkness {
			run[x] = strength - uint8(shade)
		}
	}
}

// at returns the strength of the ink at a pixel. Inside a known word only strokes wider than the word's own count.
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

// sample interpolates at between pixels.
func (l *layer) sample(x, y float64) float64 {
	x0, y0 := math.Floor(x), math.Floor(y)
	i, j, fx, fy := int(x0), int(y0), x-x0, y-y0
	return (l.at(i, j)*(1-fx)+l.at(i+1, j)*fx)*(1-fy) + (l.at(i, j+1)*(1-fx)+l.at(i+1, j+1)*fx)*fy
}
