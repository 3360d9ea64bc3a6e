package pdfium

import (
	"fmt"
	"strings"
	"testing"
)

// Browsers print letter-spaced text one glyph at a time.
func TestLetterSpacedTextFormsWords(t *testing.T) {
	const glyphWidth, spaceWidth = 3.336, 1.668 // of these characters at 6 points
	for text, spacing := range map[string]float64{
		"banged up dune banded 4 5 pounded 9876 hounded": 1.8,
		strings.Repeat("1 2 3 ", 8) + "4":                0,
	} {
		var content strings.Builder
		x := 2.0
		for _, c := range text {
			fmt.Fprintf(&content, "BT /F 6 Tf 0.8 0 0 0.8 %.2f 50 Tm (%c) Tj ET\n", 0.8*x, c)
			if x += spacing + glyphWidth; c == ' ' {
				x += spaceWidth - glyphWidth
			}
		}
		p, err := openDocument(t, sharedEngine, pdf(1, content.String())).Page(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		var words []string
		for _, w := range p.Words {
			words = append(words, w.Text)
		}
		if got := strings.Join(words, " "); got != text {
			t.Errorf("got %q, want %q", got, text)
		}
	}
}

func TestWordEndsWhereItsDirectionChanges(t *testing.T) {
	const content = "BT /F 10 Tf 0 1 -1 0 30 20 Tm (tonnes) Tj ET BT /F 10 Tf 1 0 0 1 33 48 Tm (Output) Tj ET"
	p, err := openDocument(t, sharedEngine, pdf(1, content)).Page(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}
	if len(p.Words) != 2 || p.Words[0].Text != "tonnes" || p.Words[1].Text != "Output" || p.Words[1].Angle != 0 {
		t.Errorf("got %+v", p.Words)
	}
}
