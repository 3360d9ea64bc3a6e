package ticks

import "testing"

func TestMarkBelow(t *testing.T) {
	t.Parallel()
	pixels, ink := make([]uint8, 259), make([]uint8, 259)
	for i := range pixels {
		pixels[i] = uint8(i * 37)
	}
	for threshold := range 256 {
		markBelow(ink, pixels, uint8(threshold))
		for i, v := range pixels {
			if ink[i] > 1 || (ink[i] == 1) != (int(v) < threshold) {
				t.Fatalf("pixel %d of brightness %d is marked %d at threshold %d", i, v, ink[i], threshold)
			}
		}
	}
}
