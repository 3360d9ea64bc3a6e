package read

import (
	"image"
	"image/color"
	"image/png"
	"os"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestTurn_BoxesGoWithThePicture(t *testing.T) {
	t.Parallel()
	// A box near the top left of a picture of 100 x 60 pixels.
	b := doc.Box{10, 5, 30, 15}
	for degrees, want := range map[int]doc.Box{
		0: b, 90: {45, 10, 55, 30}, 180: {70, 45, 90, 55}, 270: {5, 70, 15, 90},
	} {
		if got := turn(b, degrees, 100, 60); got != want {
			t.Errorf("turned by %d: %v, want %v", degrees, got, want)
		}
	}
}

func TestTwoToned_CodesAreAndPhotographsAreNot(t *testing.T) {
	t.Parallel()
	f, err := os.Open("../../../embedded/zxing/testdata/code39.png")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	code, err := png.Decode(f)
	if err != nil {
		t.Fatal(err)
	}
	if !twoToned(code) {
		t.Error("a bar code is not looked at")
	}
	slope := image.NewGray(image.Rect(0, 0, 256, 64))
	white := image.NewGray(slope.Rect)
	for y := range 64 {
		for x := range 256 {
			slope.SetGray(x, y, color.Gray{Y: uint8(64 + x/2)})
			white.SetGray(x, y, color.Gray{Y: 255})
		}
	}
	if twoToned(slope) || twoToned(white) {
		t.Error("grey or empty pictures are looked at")
	}
}

func TestSlug(t *testing.T) {
	t.Parallel()
	for in, want := range map[string]string{
		"Invoice No.": "invoice_no", "form1[0].#subform[2].Total": "form1_0_subform_2_total", "1st": "field_1st", "Straße": "stra_e", "€": "", "": "",
	} {
		if got := slug(in); got != want {
			t.Errorf("slug(%q) = %q, want %q", in, got, want)
		}
	}
}
