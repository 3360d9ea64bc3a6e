package grey_test

import (
	"image"
	"image/color"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// TestGrey: the quick ways to grey give what the slow one does.
func TestGrey(t *testing.T) {
	whole := image.Rect(3, 5, 40, 30)
	part := image.Rect(10, 7, 31, 28)
	rgba, gray, ycc := image.NewRGBA(whole), image.NewGray(whole), image.NewYCbCr(whole, image.YCbCrSubsampleRatio420)
	for i := range rgba.Pix {
		rgba.Pix[i] = uint8(i * i >> 3)
		if i%4 == 3 {
			rgba.Pix[i] = 255
		}
	}
	for i := range gray.Pix {
		gray.Pix[i] = uint8(i * 7)
	}
	for i := range ycc.Y {
		ycc.Y[i] = uint8(i * 7)
	}
	for i := range ycc.Cb {
		ycc.Cb[i], ycc.Cr[i] = 128, 128
	}
	for _, img := range []image.Image{rgba.SubImage(part), gray.SubImage(part), ycc.SubImage(part)} {
		got := grey.Of(img)
		if got.Rect != part.Sub(part.Min) {
			t.Fatalf("%T: bounds %v", img, got.Rect)
		}
		for y := range got.Rect.Dy() {
			for x := range got.Rect.Dx() {
				if want := color.GrayModel.Convert(img.At(part.Min.X+x, part.Min.Y+y)); got.At(x, y) != want {
					t.Fatalf("%T at %d, %d: %v, want %v", img, x, y, got.At(x, y), want)
				}
			}
		}
	}
	if got := grey.Of(&image.Gray{}); got.Rect.Empty() {
		t.Error("an empty picture stays empty")
	}
}
