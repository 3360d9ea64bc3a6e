package decode

import (
	"fmt"
	"image"
	"math"
	"os"
	"strings"
	"testing"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gobold"
	"golang.org/x/image/font/gofont/gomono"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
)

// drawn gives a digit of a font as large as it stands on a page that is looked at.
func drawn(t *testing.T, ttf []byte, size float64, c rune) (img *image.Gray, x0, y0, x1, y1 float64) {
	t.Helper()
	f, err := opentype.Parse(ttf)
	if err != nil {
		t.Fatal(err)
	}
	face, err := opentype.NewFace(f, &opentype.FaceOptions{Size: size, DPI: 72, Hinting: font.HintingNone})
	if err != nil {
		t.Fatal(err)
	}
	img = image.NewGray(image.Rect(0, 0, 80, 80))
	for i := range img.Pix {
		img.Pix[i] = 255
	}
	d := font.Drawer{Dst: img, Src: image.Black, Face: face, Dot: fixed.P(20, 60)}
	b, _ := d.BoundString(string(c))
	d.DrawString(string(c))
	at := func(v fixed.Int26_6) float64 { return float64(v) / 64 }
	return img, at(b.Min.X), at(b.Min.Y), at(b.Max.X), at(b.Max.Y)
}

var typefaces = map[string][]byte{"regular": goregular.TTF, "bold": gobold.TTF, "mono": gomono.TTF}

// TestDigitShapes holds each digit of each typeface against all; with DIGITS=more.ttf:… it
// writes digits.txt anew, with these typefaces too.
func TestDigitShapes(t *testing.T) {
	if more := os.Getenv("DIGITS"); more != "" {
		var out strings.Builder
		faces := [][]byte{goregular.TTF, gobold.TTF, gomono.TTF}
		for _, path := range strings.Split(more, ":") {
			b, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			faces = append(faces, b)
		}
		for _, ttf := range faces {
			for c := '0'; c <= '9'; c++ {
				s, ok := sampleShape(drawn(t, ttf, 24, c))
				if !ok {
					t.Fatalf("no shape of %c", c)
				}
				fmt.Fprintf(&out, "%c %d ", c, int(math.Round(100*s.aspect)))
				for _, v := range s.ink {
					fmt.Fprintf(&out, "%x", v/17)
				}
				out.WriteByte('\n')
			}
		}
		if err := os.WriteFile("digits.txt", []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	for name, ttf := range typefaces {
		for is := '0'; is <= '9'; is++ {
			for _, size := range []float64{14, 17, 24} {
				s, ok := sampleShape(drawn(t, ttf, size, is))
				if !ok {
					t.Fatalf("%s %v: no shape of %c", name, size, is)
				}
				for says := '0'; says <= '9'; says++ {
					if s.resemblesOtherDigit(int(says-'0')) != (says != is) {
						t.Errorf("%s, size %v: %c that is said to be %c: %.2f from it, %.2f from itself", name, size, is, says, s.distanceTo(int(says-'0')), s.distanceTo(int(is-'0')))
					}
				}
			}
		}
	}
}

func TestSumOfDifferences(t *testing.T) {
	t.Parallel()
	const even, odd = 0x0001000100010001, 0x0100010001000100
	for a := range uint64(256) {
		for b := range uint64(256) {
			if got, want := sumOfDifferences(a*even|b*odd, b*even|a*odd), 8*int(max(a, b)-min(a, b)); got != want {
				t.Fatalf("bytes %d and %d: sum %d, want %d", a, b, got, want)
			}
		}
	}
}
