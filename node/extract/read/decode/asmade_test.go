package decode_test

import (
	"fmt"
	"math/rand"
	"strings"
	"testing"
)

// The pages here are as programs write them, not as the format's authors meant it.

// spread paints each letter by itself, in the order that a seed gives.
func spread(text string, x, y float64, seed int64) string {
	var parts []string
	for _, c := range text {
		if c != ' ' {
			parts = append(parts, fmt.Sprintf("1 0 0 1 %.1f %.1f Tm (%c) Tj", x, y, c))
		}
		x += 7.2 // Courier at 12 points
	}
	rand.New(rand.NewSource(seed)).Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
	return "BT /C 12 Tf " + strings.Join(parts, " ") + " ET "
}

func TestLettersInAnyOrderAreWords(t *testing.T) {
	const first, second = "Invoice number 4711 of 12 March", "Total 119,00 EUR due in 14 days"
	courier := `/Resources <</Font <</F 3 0 R /C <</Type /Font /Subtype /Type1 /BaseFont /Courier>>>>>>`
	for seed := range int64(5) {
		p := firstPage(t, pdf(page{text: spread(first, 50, 700, seed) + spread(second, 50, 680, seed), dict: courier}))
		if want := first + " " + second; !p.TextOK || texts(p) != want {
			t.Errorf("seed %d: ok %v, %q, want %q", seed, p.TextOK, texts(p), want)
		}
	}
}

func TestTextPaintedAgainIsReadOnce(t *testing.T) {
	const line = "BT /F 12 Tf %.2f %.2f Td (Invoice number 4711) Tj 0 -20 Td (Total 119,00) Tj ET "
	for name, text := range map[string]string{
		"thrice, for bold": fmt.Sprintf(line+line+line, 50., 700., 50.3, 700., 50.6, 700.),
		"with a shadow":    "0.6 g " + fmt.Sprintf(line, 51., 699.) + "0 g " + fmt.Sprintf(line, 50., 700.),
	} {
		if p := firstPage(t, pdf(page{text: text})); !p.TextOK || texts(p) != "Invoice number 4711 Total 119,00" {
			t.Errorf("%s: ok %v, %q", name, p.TextOK, texts(p))
		}
	}
	// What is said twice on the page stays.
	p := firstPage(t, pdf(page{text: "BT /F 12 Tf 50 700 Td (Copy Copy 11 11) Tj ET"}))
	if texts(p) != "Copy Copy 11 11" {
		t.Errorf("%q", texts(p))
	}
}

func TestTheCoarsestLayerDoesNotDecide(t *testing.T) {
	// The paper of compact scans and the background of letterheads have few pixels.
	p := firstPage(t, pdf(page{text: "q 595 0 0 842 0 0 cm /I Do Q " + visible, image: blank(20, 28)}))
	if p.DPI != 200 || texts(p) != "Invoice number 4711 Total 119,00" {
		t.Errorf("read at %v dpi: %q", p.DPI, texts(p))
	}
}

// blank is an image object of white pixels.
func blank(w, h int) string {
	return fmt.Sprintf("<</Type /XObject /Subtype /Image /Width %d /Height %d /BitsPerComponent 8 /ColorSpace /DeviceGray /Length %d>>\nstream\n%s\nendstream",
		w, h, w*h, strings.Repeat("\xff", w*h))
}

func TestPagesWithoutAUnitArePaper(t *testing.T) {
	tiny := "/MediaBox [0 0 59.5 84.2]"
	p := firstPage(t, pdf(page{text: "0.1 0 0 0.1 0 0 cm " + visible, dict: tiny}))
	if !p.TextOK || p.Width < 1600 || texts(p) != "Invoice number 4711 Total 119,00" {
		t.Errorf("text: ok %v, %d pixels wide, %q", p.TextOK, p.Width, texts(p))
	}
	p = firstPage(t, pdf(page{text: "q 59.5 0 0 84.2 0 0 cm /I Do Q", image: gray(1000, 1415), dict: tiny}))
	if p.TextOK || p.Width < 990 || p.Width > 1010 {
		t.Errorf("a scan of 1000 pixels is read at %d", p.Width)
	}
}
