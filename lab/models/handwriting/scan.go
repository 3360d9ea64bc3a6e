package main

import (
	"bytes"
	"image"
	"image/color"
	"image/jpeg"
	"math"
	"slices"
)

// Print and handwriting are degraded alike, so that poor print does not pass for handwriting.

// blur returns a copy of img that is blurred by about radius pixels.
func blur(img *image.Alpha, radius float64) *image.Alpha {
	small := image.Rect(0, 0, 1+int(float64(img.Rect.Dx())/radius), 1+int(float64(img.Rect.Dy())/radius))
	return scale(scale(img, small), img.Rect)
}

// varyWeight may return ink with thicker or thinner strokes.
func (g generator) varyWeight(ink *image.Alpha) *image.Alpha {
	if g.chance(0.5) {
		return ink
	}
	ink = blur(ink, g.between(1.2, 2.5))
	middle := g.between(0.15, 0.6) * float64(slices.Max(ink.Pix))
	for i, v := range ink.Pix {
		ink.Pix[i] = uint8(max(0, min(255, 255*(float64(v)-middle/2)/(middle+1))))
	}
	return ink
}

// applyDotMatrix redraws ink with the dots of a needle printer or a thermal printer.
func (g generator) applyDotMatrix(ink *image.Alpha) {
	pitch, radius := 3+g.IntN(2), g.between(0.45, 0.8)
	dots := scale(ink, image.Rect(0, 0, 1+ink.Rect.Dx()/pitch, 1+ink.Rect.Dy()/pitch))
	level := slices.Max(dots.Pix) / 5 * 2
	clear(ink.Pix)
	for i, v := range dots.Pix {
		if v > level {
			drawDot(ink, point{float64(ink.Rect.Min.X + i%dots.Stride*pitch + 1), float64(ink.Rect.Min.Y + i/dots.Stride*pitch + 1)}, radius*float64(pitch))
		}
	}
}

// fade removes ink in patches, and in the columns of a worn print head.
func (g generator) fade(ink *image.Alpha) {
	size := 2 + g.IntN(8)
	patches := image.NewAlpha(image.Rect(0, 0, 1+ink.Rect.Dx()/size, 1+ink.Rect.Dy()/pick(g, []int{size, size, canvasHeight})))
	depth := g.between(100, 330)
	for i := range patches.Pix {
		patches.Pix[i] = uint8(max(0, 255-depth*g.Float64()*g.Float64()))
	}
	for i, v := range scale(patches, ink.Rect).Pix {
		ink.Pix[i] = uint8(int(ink.Pix[i]) * int(v) / 255)
	}
}

// scan returns ink as a scanner, a fax or a camera would show it.
func (g generator) scan(ink *image.Alpha) (image.Image, error) {
	if g.chance(0.35) {
		g.fade(ink)
	}
	height := math.Exp(g.between(math.Log(13), math.Log(64)))
	isBilevel, bounds := g.chance(0.3), image.Rect(0, 0, 1+int(height*float64(ink.Rect.Dx())/float64(ink.Rect.Dy())), int(height))
	if isBilevel {
		ink = scale(ink, image.Rect(0, 0, 2*bounds.Dx(), pick(g, []int{1, 2, 2})*bounds.Dy()))
		level, noise := g.between(0.2, 0.55)*float64(slices.Max(ink.Pix)), g.between(0, 0.4)
		for i, v := range ink.Pix {
			if ink.Pix[i] = 0; float64(v) > level*(1+noise*g.NormFloat64()) {
				ink.Pix[i] = 255
			}
		}
	}
	if ink = scale(ink, bounds); height > 24 && g.chance(0.3) {
		ink = blur(ink, g.between(1, height/16))
	}
	pen := pick(g, [][3]float64{{0, 0, 0}, {0, 0, 0}, {30, 30, 30}, {70, 70, 70}, {130, 130, 130}, {30, 50, 160}, {90, 80, 170}, {180, 40, 40}})
	paper, noise := pick(g, []float64{255, 255, 255, 240, 215, 185}), pick(g, []float64{0, 0, 3, 8})
	img, isInverted := image.NewRGBA(bounds), g.chance(0.03)
	for i, v := range ink.Pix {
		if isInverted {
			v = 255 - v
		}
		grain := noise * g.NormFloat64()
		shade := func(c int) uint8 { return uint8(max(0, min(255, paper*(1-float64(v)/255*(1-pen[c]/255))+grain))) }
		img.SetRGBA(i%ink.Stride, i/ink.Stride, color.RGBA{shade(0), shade(1), shade(2), 255})
	}
	if g.chance(0.4) {
		return img, nil
	}
	var file bytes.Buffer
	if err := jpeg.Encode(&file, img, &jpeg.Options{Quality: 35 + g.IntN(60)}); err != nil {
		return nil, err
	}
	return jpeg.Decode(&file)
}
