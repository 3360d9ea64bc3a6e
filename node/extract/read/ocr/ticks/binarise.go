package ticks

import (
	"bytes"
	"encoding/binary"
	"image"
	"math"

	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/scratch"
)

// inkMap is a binarised image: each pixel is ink or background.
type inkMap struct {
	w, h   int
	stride int      // words in a row, which ends with at least one bit of background
	ink    []uint64 // a bit for each pixel, the lowest bit first
}

func newInkMap(w, h int) *inkMap {
	stride := w/64 + 1
	return &inkMap{w: w, h: h, stride: stride, ink: inkBuffers.Get(stride * h)}
}

// inkBuffers holds the bits of inkMaps that are no longer used.
var inkBuffers scratch.Pool[uint64]

func (p *inkMap) row(y int) []uint64 { return p.ink[y*p.stride:][:p.stride] }

// fill marks the pixels of r as ink.
func (p *inkMap) fill(r image.Rectangle) {
	r = r.Intersect(image.Rect(0, 0, p.w, p.h))
	for x := r.Min.X; x < r.Max.X; x = x&^63 + 64 {
		mask := (uint64(1)<<min(64, r.Max.X-x) - 1) << (x & 63)
		for y := r.Min.Y; y < r.Max.Y; y++ {
			p.ink[y*p.stride+x/64] |= mask
		}
	}
}

// binarise converts img to an inkMap, comparing each pixel with the brightness of its surroundings.
func binarise(img image.Image) *inkMap {
	const tile = 32
	g, p := toGrey(img), newInkMap(img.Bounds().Dx(), img.Bounds().Dy())
	thresholds := make([]int, p.w/tile+1) // of a row of tiles, plus one; 0 until a tile has shown something
	for y := range p.h {
		if y%tile == 0 {
			clear(thresholds)
		}
		pixels, ink := g.Pix[y*g.Stride:][:p.w], p.row(y)
		if y%tile > 0 && bytes.Equal(pixels, g.Pix[(y-1)*g.Stride:][:p.w]) { // as between the lines of a rendered page
			copy(ink, p.row(y-1))
			continue
		}
		for x := grey.SkipWhite(pixels, 0); x < p.w; x = grey.SkipWhite(pixels, x+8) {
			threshold := &thresholds[x/tile]
			if *threshold == 0 {
				x0, y0 := x-x%tile, y-y%tile
				*threshold = 1 + int(math.Ceil(darker*float64(backgroundBrightness(g, x0, min(x0+tile, p.w), y0, min(y0+tile, p.h)))))
			}
			ink[x/64] |= bitsBelow(pixels[x:], uint8(*threshold-1)) << (x & 63)
		}
	}
	return p
}

// bitsBelow returns a bit for each of the first eight pixels, which is set if the pixel is below threshold.
func bitsBelow(pixels []uint8, threshold uint8) (bits uint64) {
	const low, ones, gather = 0x00ff00ff00ff00ff, 0x0001000100010001, 0x0102040810204080
	if len(pixels) >= 8 {
		v, limit := binary.LittleEndian.Uint64(pixels), (0xff+uint64(threshold))*ones // subtracting a darker pixel leaves bit 8 set
		return ((limit-v&low)>>8&ones | (limit-v>>8&low)&(ones<<8)) * gather >> 56
	}
	for x, v := range pixels {
		if v < threshold {
			bits |= 1 << x
		}
	}
	return bits
}

// toGrey returns img in greyscale. For an RGBA image it uses the green channel, in which pale red boxes show best.
func toGrey(img image.Image) *image.Gray {
	colours, ok := img.(*image.RGBA)
	if !ok {
		return grey.Of(img)
	}
	b := img.Bounds()
	out := image.NewGray(image.Rect(0, 0, b.Dx(), b.Dy()))
	for y := range b.Dy() {
		row := colours.Pix[colours.PixOffset(b.Min.X, b.Min.Y+y):]
		for x := range b.Dx() {
			out.Pix[y*out.Stride+x] = row[4*x+1]
		}
	}
	return out
}

// backgroundBrightness returns the upper quartile of the brightness in a region of g.
func backgroundBrightness(g *image.Gray, x0, x1, y0, y1 int) int {
	white := 0
	for y := y0; y < y1; y += 2 {
		if white += bytes.Count(g.Pix[y*g.Stride+x0:y*g.Stride+x1], []byte{0xff}); white > (y1-y0+1)/2*(x1-x0)/4 {
			return 0xff
		}
	}
	var count [256]int
	n := 0
	for y := y0; y < y1; y += 2 {
		for _, v := range g.Pix[y*g.Stride+x0 : y*g.Stride+x1] {
			count[v]++
			n++
		}
	}
	left, v := n/4, 255
	for ; v > 0 && left >= count[v]; v-- {
		left -= count[v]
	}
	return v
}
