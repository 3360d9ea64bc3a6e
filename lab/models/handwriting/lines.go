package main

import (
	"image"
	"math/rand/v2"
	"strings"

	"golang.org/x/image/draw"
	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
)

// Lines are composed at one size, in pixels, and then scaled.
const (
	canvasHeight = 160
	baseline     = 100
	fontSize     = 44
)

// inkLevel is the opacity above which a pixel counts as ink.
const inkLevel = 90

// generator makes random lines of text.
type generator struct {
	*rand.Rand
	names []name
	fonts []*opentype.Font
}

// span is a part of a line. Its ends are fractions of the line's width.
type span struct {
	from, to      float64
	isHandwritten bool
}

func (g generator) between(low, high float64) float64 { return low + (high-low)*g.Float64() }

func (g generator) chance(p float64) bool { return g.Float64() < p }

func pick[T any](g generator, choices []T) T { return choices[g.IntN(len(choices))] }

// composeLine returns the scan of a line of print, of handwriting or of both, with the margins that the detector leaves.
func (g generator) composeLine() (image.Image, []span, error) {
	canvas := image.NewAlpha(image.Rect(0, 0, 2400, canvasHeight))
	var spans []span
	var all image.Rectangle
	x := 80
	for _, kind := range pick(g, []string{"p", "p", "p", "p", "p", "h", "h", "h", "ph", "ph", "hp"}) {
		var ink *image.Alpha
		var err error
		if kind == 'h' {
			ink = g.write()
		} else if ink, err = g.print(); err != nil {
			return nil, nil, err
		}
		place := ink.Rect.Add(image.Pt(x-ink.Rect.Min.X, 0))
		draw.Draw(canvas, place, ink, ink.Rect.Min, draw.Over)
		spans = append(spans, span{float64(place.Min.X), float64(place.Max.X), kind == 'h'})
		all, x = all.Union(place), place.Max.X+4+g.IntN(50)
	}
	g.addRulings(canvas, all)
	margin := func() int { return int(float64(all.Dy()) * g.between(0.08, 0.42)) }
	all = image.Rect(all.Min.X-margin(), all.Min.Y-margin(), all.Max.X+margin(), all.Max.Y+margin()).Intersect(canvas.Rect)
	if g.chance(0.3) { // the detector's box is wider around short text
		all.Min.X, all.Max.X = all.Min.X-margin(), all.Max.X+margin()
	}
	for i, s := range spans {
		spans[i].from, spans[i].to = (s.from-float64(all.Min.X))/float64(all.Dx()), (s.to-float64(all.Min.X))/float64(all.Dx())
	}
	img, err := g.scan(crop(canvas, all))
	return img, spans, err
}

// addRulings may draw the line on which an entry is written, and the border of a cell, around text.
func (g generator) addRulings(canvas *image.Alpha, text image.Rectangle) {
	if g.chance(0.25) {
		y, thickness, period := baseline+g.IntN(14), 1+g.IntN(3), pick(g, []int{3, 3, 8, 12})
		for x := 0; x < canvas.Rect.Dx(); x += period {
			draw.Draw(canvas, image.Rect(x, y, x+3, y+thickness), image.Opaque, image.Point{}, draw.Src)
		}
	}
	if g.chance(0.1) {
		x := pick(g, []int{text.Min.X - 4 - g.IntN(10), text.Max.X + 2 + g.IntN(10)})
		draw.Draw(canvas, image.Rect(x, 0, x+2, canvasHeight), image.Opaque, image.Point{}, draw.Src)
	}
}

// write returns handwriting near the baseline.
func (g generator) write() *image.Alpha {
	var ink *image.Alpha
	switch n := g.Float64(); {
	case n < 0.5:
		ink = pick(g, g.names).ink
		if part := ink.Rect; g.chance(0.6) { // as short as a number
			width := min(part.Dx(), int(float64(part.Dy())*g.between(1, 4)))
			part.Min.X += g.IntN(part.Dx() - width + 1)
			part.Max.X = part.Min.X + width
			ink = trim(crop(ink, part))
		}
	case n < 0.88:
		ink = g.simulateWriting(g.number())
	case n < 0.95:
		ink = g.simulateWriting(strings.ToUpper(g.word()))
	default:
		ink = g.simulateScrawl()
	}
	height := g.between(34, 72)
	width := min(900, height*float64(ink.Rect.Dx())/float64(ink.Rect.Dy())*g.between(0.85, 1.3))
	bottom := baseline + g.IntN(20) - 6
	return g.varyWeight(scale(ink, image.Rect(0, bottom-int(height), int(width)+1, bottom)))
}

// print returns print on the baseline.
func (g generator) print() (*image.Alpha, error) {
	face, err := opentype.NewFace(pick(g, g.fonts), &opentype.FaceOptions{Size: fontSize, DPI: 72})
	if err != nil {
		return nil, err
	}
	defer face.Close()
	ink := image.NewAlpha(image.Rect(0, 0, 900, canvasHeight))
	d := font.Drawer{Dst: ink, Src: image.Opaque, Face: face, Dot: fixed.P(20, baseline)}
	spacing, wobble := pick(g, []float64{0, 0, 0, -1.5, 2, 5}), pick(g, []float64{0, 0, 0, 1.5}) // a typewriter wobbles
	for _, r := range g.text() {
		d.DrawString(string(r))
		d.Dot.X += fixed.Int26_6(64 * spacing)
		d.Dot.Y = fixed.Int26_6(64 * (baseline + g.between(-wobble, wobble)))
	}
	text := g.varyWeight(trim(ink))
	if g.chance(0.15) {
		g.applyDotMatrix(text)
	}
	if g.chance(0.12) {
		text = g.addPenMark(text)
	}
	b := text.Rect
	b.Max.X = b.Min.X + 1 + int(float64(b.Dx())*pick(g, []float64{1, 1, 1, 0.6, 0.8, 1.2}))
	return scale(text, b), nil
}

// addPenMark returns text with a stroke through it, or with a part of a tick or a circle. Such text remains print.
func (g generator) addPenMark(text *image.Alpha) *image.Alpha {
	b := text.Rect
	at := func(x, y float64) point {
		return point{float64(b.Min.X) + x*float64(b.Dx()), float64(b.Min.Y) + y*float64(b.Dy())}
	}
	stroke := []point{at(-0.1, g.between(0.2, 0.8)), at(1.1, g.between(0.2, 0.8))}
	if x := g.Float64(); g.chance(0.5) {
		stroke = []point{at(x+g.between(-0.3, 0.3), -0.5), at(x, 0.5), at(x+g.between(-0.3, 0.3), 1.5)}
	}
	text = crop(text, b.Inset(-10))
	drawStroke(text, stroke, g.between(1, 2.5))
	return trim(text)
}

// text returns a few words and numbers. The words are those of the handwriting, so that the layer cannot learn a language.
func (g generator) text() string {
	if g.chance(0.15) { // as in a column of quantities
		return g.fill(pick(g, []string{"1", "1", "9", "9", "99", "A", "9."}))
	}
	var parts []string
	for range 1 + g.IntN(2) {
		switch w := g.word(); g.IntN(8) {
		case 0, 1, 2:
			parts = append(parts, g.number())
		case 3:
			parts = append(parts, strings.ToUpper(w))
		case 4:
			parts = append(parts, w+":")
		case 5:
			parts = append(parts, g.fill(pick(g, []string{"A", "a", "AA", "aa", "(A)", "AA-999", "#99", "9%", "$9.99", "@ 9", "a/a", "*9*", "9 x", "A.A.", "& aaa,", "=9", "<A>", "aaaaa"})))
		default:
			parts = append(parts, w)
		}
	}
	return strings.Join(parts, " ")
}

// word returns a word of a name, or its beginning.
func (g generator) word() string {
	letters := []rune(pick(g, strings.Fields(pick(g, g.names).text)))
	return string(letters[:min(len(letters), 2+g.IntN(10))])
}

func (g generator) number() string {
	return g.fill(pick(g, []string{"9", "9", "99", "99", "999", "999", "990", "900", "9999", "99999", "9.99", "99,99", "9.00", "9/9/99", "99.99.99", "99-999"}))
}

// fill replaces each 9, A and a in pattern with a random digit, capital and small letter.
func (g generator) fill(pattern string) string {
	return strings.Map(func(r rune) rune {
		switch r {
		case '9':
			return '0' + g.Int32N(10)
		case 'A', 'a':
			return r + g.Int32N(26)
		}
		return r
	}, pattern)
}

// trim returns the smallest part of img that contains all its ink, or img if it has none.
func trim(img *image.Alpha) *image.Alpha {
	var b image.Rectangle
	for y := img.Rect.Min.Y; y < img.Rect.Max.Y; y++ {
		for x := img.Rect.Min.X; x < img.Rect.Max.X; x++ {
			if img.AlphaAt(x, y).A > inkLevel {
				b = b.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	if b.Empty() {
		return img
	}
	return crop(img, b)
}

// crop returns a copy of the part b of img, which may reach beyond img.
func crop(img *image.Alpha, b image.Rectangle) *image.Alpha {
	out := image.NewAlpha(b)
	draw.Draw(out, b, img, b.Min, draw.Src)
	return out
}

// scale returns img scaled to the bounds b.
func scale(img *image.Alpha, b image.Rectangle) *image.Alpha {
	out := image.NewAlpha(b)
	draw.BiLinear.Scale(out, b, img, img.Rect, draw.Src, nil)
	return out
}
