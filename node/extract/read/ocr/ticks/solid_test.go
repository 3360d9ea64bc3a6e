package ticks

import (
	"image"
	"image/color"
	"image/draw"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func shade(x, y, w, h int, brightness uint8) func(*image.Gray) {
	return func(img *image.Gray) {
		draw.Draw(img, image.Rect(x, y, x+w, y+h), image.NewUniform(color.Gray{Y: brightness}), image.Point{}, draw.Src)
	}
}

func TestFindTellsSolidShapesFromBoxes(t *testing.T) {
	type marks = []func(*image.Gray)
	empty := frame(340, 80, 24, 24)
	for name, tc := range map[string]struct {
		marks marks
		want  string // x for a ticked box, o for an empty one
	}{
		"shaded row":                {marks{shade(40, 32, 250, 32, 190), empty}, "o"},
		"shaded column":             {marks{shade(40, 10, 24, 100, 150), empty}, "o"},
		"stroke of a logo":          {marks{shade(10, 10, 90, 20, 30), shade(40, 30, 24, 50, 30), empty}, "o"},
		"marker on a curve":         {marks{shade(40, 40, 24, 24, 30), shade(50, 0, 4, 120, 30)}, ""},
		"sample in a legend":        {marks{shade(40, 40, 24, 24, 120)}, ""},
		"box filled in with pencil": {marks{shade(40, 40, 24, 24, 120), frame(40, 40, 24, 24), empty}, "xo"},
		"box filled in too far":     {marks{shade(40, 40, 24, 24, 30), shade(50, 30, 4, 44, 30), empty}, "xo"},
		"only box, blacked out":     {marks{shade(40, 40, 24, 24, 30)}, "x"},
		"only box, white on colour": {marks{shade(40, 40, 24, 24, 110), shade(50, 46, 3, 12, 255)}, "x"},
		"box in a shaded cell":      {marks{shade(0, 0, 400, 120, 190), frame(40, 40, 24, 24), cross(44, 44, 14)}, "x"},
	} {
		got := ""
		boxes, _ := Find(sheet(tc.marks...), 22)
		for _, box := range boxes {
			got += map[bool]string{true: "x", false: "o"}[box.On]
		}
		if got != tc.want {
			t.Errorf("%s: found %q, want %q", name, got, tc.want)
		}
	}
}

func TestMedianBrightnessAgreesWithSorting(t *testing.T) {
	t.Parallel()
	const side = 12
	img := image.NewGray(image.Rect(0, 0, side, side))
	for i := range img.Pix {
		img.Pix[i] = uint8(i * i % 6 * 51)
	}
	for width := range side + 2 {
		for height := range side + 2 {
			a := solidArea{ink: &inkMap{w: side, h: side}, img: img, box: doc.Box{1, -1, 1 + width, height - 1}}
			if got, want := a.medianBrightness(), Median(slices.Collect(a.pixels(a.box))); got != want {
				t.Errorf("medianBrightness of %v = %d, want %d", a.box, got, want)
			}
		}
	}
}
