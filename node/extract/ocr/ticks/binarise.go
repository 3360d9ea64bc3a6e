package ticks

import (
	"bytes"
	"encoding/binary"
	"image"
	"math"
	"sync"

	"github.com/recto-edge/recto/node/extract/ocr/grey"
)

// inkMap is a binarised image: each pixel is ink or background.
type inkMap struct {
	w, h int
	ink  []uint8 // 1 for ink, row by row
}

// inkMaps holds unused maps, which take megabytes each.
var inkMaps = sync.Pool{New: func() any { return &inkMap{} }}

// binarise converts img to an inkMap, comparing each pixel with the brightness of its surroundings.
func binarise(img image.Image) *inkMap {
	b, g := img.Bounds(), toGrey(img)
	p := inkMaps.Get().(*inkMap)
	p.w, p.h = b.Dx(), b.Dy()
	p.ink = append(p.ink[:0], make([]uint8, p.w*p.h)...)
	const cell = 32
	columns := (p.w + cell - 1) / cell
	below := make([]uint8, columns) // ink threshold of each tile
	for y0 := 0; y0 < p.h; y0 += cell {
		y1 := min(y0+cell, p.h)
		for c := range below {
			if below[c] = 0; isBlankRegion(g, c*cell, min((c+1)*cell, p.w), y0, y1) {
				continue // blank, like most of a page
			}
			below[c] = uint8(math.Ceil(darker * float64(backgroundBrightness(g, c*cell, min((c+1)*cell, p.w), y0, y1))))
		}
		for y := y0; y < y1; y++ {
			for c, threshold := range below {
				if threshold == 0 {
					continue
				}
				from, to := c*cell, min((c+1)*cell, p.w)
				markBelow(p.ink[y*p.w+from:y*p.w+to], g.Pix[y*g.Stride+from:y*g.Stride+to], threshold)
			}
		}
	}
	return p
}

// markBelow sets each element of ink to 1 if the corresponding pixel is below threshold, and to 0 otherwise.
func markBelow(ink, pixels []uint8, threshold uint8) {
	const low, ones = 0x00ff00ff00ff00ff, 0x0001000100010001
	x, limit := 0, (0xff+uint64(threshold))*ones // subtracting a pixel leaves bit 8 set if it is below threshold
	for ; x+8 <= len(pixels); x += 8 {
		v := binary.LittleEndian.Uint64(pixels[x:])
		binary.LittleEndian.PutUint64(ink[x:], (limit-v&low)>>8&ones|(limit-v>>8&low)&(ones<<8))
	}
	for ; x < len(pixels); x++ {
		ink[x] = uint8((int(pixels[x]) - int(threshold)) >> 8 & 1)
	}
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

var whiteRow = bytes.Repeat([]byte{0xff}, 64)

// isBlankRegion reports whether a region of g is pure white. The region must be no wider than whiteRow.
func isBlankRegion(g *image.Gray, x0, x1, y0, y1 int) bool {
	for y := y0; y < y1; y++ {
		if !bytes.Equal(g.Pix[y*g.Stride+x0:y*g.Stride+x1], whiteRow[:x1-x0]) {
			return false
		}
	}
	return true
}

// backgroundBrightness returns the upper quartile of the brightness in a region of g.
func backgroundBrightness(g *image.Gray, x0, x1, y0, y1 int) int {
	white := 0
	for y := y0; y < y1; y += 2 {
		white += bytes.Count(g.Pix[y*g.Stride+x0:y*g.Stride+x1], whiteRow[:1])
	}
	if white > (y1-y0+1)/2*(x1-x0)/4 {
		return 0xff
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
