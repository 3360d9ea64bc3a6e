package ticks

import (
	"image"
	"slices"
	"testing"
)

func TestBitsBelow(t *testing.T) {
	t.Parallel()
	pixels := make([]uint8, 259)
	for i := range pixels {
		pixels[i] = uint8(i * 37)
	}
	for threshold := range 256 {
		for i, v := range pixels {
			if bits := bitsBelow(pixels[i&^7:], uint8(threshold)); bits > 0xff || (bits>>(i&7)&1 == 1) != (int(v) < threshold) {
				t.Fatalf("pixel %d of brightness %d has the bits %b at threshold %d", i, v, bits, threshold)
			}
		}
	}
}

func TestHorizontalRunsBridgeOnePixel(t *testing.T) {
	t.Parallel()
	p, skip := newInkMap(256, 2), newInkMap(256, 1)
	for _, r := range [][2]int{{-5, 3}, {5, 63}, {64, 128}, {129, 140}, {150, 300}} {
		p.fill(image.Rect(r[0], 1, r[1], 2))
	}
	skip.fill(image.Rect(190, 0, 200, 1))
	level := make([]uint64, p.stride)
	p.markHorizontalInk(0, skip.row(0), level)
	var got [][2]int
	for from, to := nextRun(level, 0); from < to; from, to = nextRun(level, to) {
		got = append(got, [2]int{from, to})
	}
	if want := [][2]int{{0, 3}, {5, 140}, {150, 190}, {200, 256}}; !slices.Equal(got, want) {
		t.Errorf("runs %v, want %v", got, want)
	}
}
