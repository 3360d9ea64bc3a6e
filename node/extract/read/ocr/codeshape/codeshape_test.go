package codeshape

import (
	"image"
	"image/png"
	"math"
	"os"
	"testing"

	"golang.org/x/image/draw"
	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/f64"
	"golang.org/x/image/math/fixed"
)

func whitePage(w, h int) *image.Gray {
	page := image.NewGray(image.Rect(0, 0, w, h))
	draw.Draw(page, page.Rect, image.White, image.Point{}, draw.Src)
	return page
}

func readPNG(t *testing.T, path string) image.Image {
	t.Helper()
	f, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	img, err := png.Decode(f)
	if _ = f.Close(); err != nil {
		t.Fatal(err)
	}
	return img
}

// In a PDF417 code with a short payload, only the start and stop patterns continue from row to row.
func TestShortPDF417(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"pdf417-6-characters-turned", "pdf417-14-characters"} {
		code := readPNG(t, "testdata/"+name+".png")
		page := image.NewGray(code.Bounds())
		draw.Draw(page, page.Rect, code, image.Point{}, draw.Src)
		if !In(page) {
			t.Errorf("%s is not recognised", name)
		}
	}
}

func TestCodesAtAnySizeAndAngle(t *testing.T) {
	t.Parallel()
	for _, name := range []string{
		"aztec", "code128", "code39", "datamatrix", "microqr", "databar",
	} {
		code := readPNG(t, "../../../../../embedded/zxing/testdata/"+name+".png")
		for _, side := range []float64{250, 500} {
			for _, degrees := range []float64{0, 8, 90} {
				page, w, h := whitePage(600, 600), float64(code.Bounds().Dx()), float64(code.Bounds().Dy())
				sin, cos := math.Sincos(degrees * math.Pi / 180)
				sin, cos = sin*side/max(w, h), cos*side/max(w, h)
				draw.ApproxBiLinear.Transform(page, f64.Aff3{cos, -sin, 300 - (w*cos-h*sin)/2, sin, cos, 300 - (w*sin+h*cos)/2}, code, code.Bounds(), draw.Over, nil)
				if !In(page) {
					t.Errorf("%s of %v pixels at %v degrees is not recognised", name, side, degrees)
				}
			}
		}
	}
}

func TestLetteringIsNoCode(t *testing.T) {
	t.Parallel()
	bold, err := opentype.Parse(gobold.TTF)
	if err != nil {
		t.Fatal(err)
	}
	for _, size := range []float64{36, 60} {
		face, err := opentype.NewFace(bold, &opentype.FaceOptions{Size: size, DPI: 72})
		if err != nil {
			t.Fatal(err)
		}
		page := whitePage(600, 120)
		(&font.Drawer{Dst: page, Src: image.Black, Face: face, Dot: fixed.P(10, 80)}).DrawString("KRANICH GmbH")
		if In(page) {
			t.Errorf("lettering of %v pixels is taken for a code", size)
		}
	}
}
