package decode_test

import (
	"fmt"
	"image/color"
	"image/png"
	"os"
	"strings"
	"testing"
)

// TestMarks: what may be a code or the bars of a separator sheet is told from what
// invoices are made of, without painting the page.
func TestMarks(t *testing.T) {
	t.Parallel()
	var text, grid, bars strings.Builder
	for i := range 14 { // enough to be taken as all there is to read
		fmt.Fprintf(&text, "BT /F 14 Tf 70 %d Td (Please pay 119.00 EUR within 30 days to our account) Tj ET\n", 660-20*i)
	}
	for i := range 12 {
		fmt.Fprintf(&grid, "70 %d 450 1 re f %d 40 1 330 re f\n", 40+30*i, 70+40*i)
	}
	for i := range 60 {
		fmt.Fprintf(&bars, "%.1f 700 %.1f 40 re f\n", 100+2.8*float64(i), 0.7+0.7*float64(i%3))
	}
	for name, c := range map[string]struct {
		drawn string
		want  bool
	}{
		"text alone":                   {"", false},
		"a table":                      {grid.String(), false},
		"a heading on a coloured band": {"0.2 0.3 0.6 rg 50 680 500 50 re f 1 g BT /F 20 Tf 70 695 Td (Invoice of our house) Tj ET 0 g\n", false},
		"a patch code":                 {"100 790 400 6 re 100 770 400 14.4 re 100 758 400 6 re 100 738 400 14.4 re f", true},
		"a short patch code, sideways": {"10 90 6 54 re 21.5 90 14.4 54 re 41.5 90 6 54 re 53 90 14.4 54 re f", true},
		"a bar code":                   {bars.String(), true},
		"a QR code":                    {qrCode(t, 1.2), true},
	} {
		p := firstPage(t, pdf(page{text: c.drawn + "\n" + text.String()}))
		if !p.TextOK {
			t.Errorf("%s: the text is not taken", name)
		}
		if got := p.Marks(); got != c.want {
			t.Errorf("%s: marks %v, want %v", name, got, c.want)
		}
	}
}

// qrCode draws a QR code with modules of a size in points.
func qrCode(t *testing.T, module float64) string {
	t.Helper()
	f, err := os.Open("../../detect/split/testdata/separator-qr.png")
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	img, err := png.Decode(f)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for y := range img.Bounds().Dy() {
		for x := range img.Bounds().Dx() {
			if color.GrayModel.Convert(img.At(x, y)).(color.Gray).Y < 128 {
				fmt.Fprintf(&b, "%.1f %.1f %.1f %.1f re f\n", 200+module*float64(x), 780-module*float64(y), module, module)
			}
		}
	}
	return b.String()
}
