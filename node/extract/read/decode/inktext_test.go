package decode_test

import (
	"fmt"
	"strings"
	"testing"
)

// strokes draws a line of little bars that looks like writing from afar, as curves.
func strokes(x, y, n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "%d %d 2 8 re f ", x+4*i, y)
	}
	return b.String()
}

func TestWritingBesideTheTextIsFound(t *testing.T) {
	const table = "40 600 m 500 600 l S 40 500 460 60 re S 0.9 g 40 400 460 40 re f 0 g "
	text := visible + "BT /F 12 Tf 50 640 Td (Enough words to be the text of a page, so that it is believed) Tj 0 -16 Td (and a second line of them) Tj ET "
	if p := firstPage(t, pdf(page{text: text + table})); len(p.Rest) != 0 || len(p.Doubts) != 0 {
		t.Errorf("rules and areas are taken for writing: %v, %v", p.Rest, p.Doubts)
	}
	p := firstPage(t, pdf(page{text: text + table + strokes(300, 300, 20) + strokes(300, 286, 12)}))
	if !p.TextOK || len(p.Rest) != 1 {
		t.Fatalf("ok %v, %v", p.TextOK, p.Rest)
	}
	if b := p.Rest[0]; b[0] > 840 || b[2] < 1040 || b[1] > 1490 || b[3] < 1540 { // at 200 dpi
		t.Errorf("it stands elsewhere: %v", b)
	}
}

func TestNameInLargeLettersIsReadAndALogoIsNot(t *testing.T) {
	large := func(n int) string {
		return "q 2 0 0 2 0 0 cm " + strokes(30, 390, n) + " Q "
	}
	text := visible + "BT /F 12 Tf 50 640 Td " + strings.Repeat("(Enough words to be the text of a page, so that it is believed) Tj 0 -16 Td ", 8) + "ET "
	if p := firstPage(t, pdf(page{text: text + large(8)})); !p.TextOK || len(p.Rest) != 0 {
		t.Errorf("a logo: ok %v, %v", p.TextOK, p.Rest)
	}
	if p := firstPage(t, pdf(page{text: text + large(30)})); !p.TextOK || len(p.Rest) != 1 {
		t.Errorf("a name: ok %v, %v", p.TextOK, p.Rest)
	}
}

func TestWhatIsTypedIntoAFormIsOnThePage(t *testing.T) {
	more := []string{
		"<</Type /Annot /Subtype /Widget /FT /Tx /T (total) /V (476,00 EUR) /DA (/F 12 Tf 0 g) /Rect [200 495 320 515] /F 4>>",
		"<</Type /Annot /Subtype /Widget /FT /Tx /T (secret) /V (999,00 EUR) /DA (/F 12 Tf 0 g) /Rect [200 395 320 415] /F 2>>",
	}
	b := pdfWith("/AcroForm <</NeedAppearances true /Fields [14 0 R 15 0 R] /DR <</Font <</F 3 0 R>>>> /DA (/F 12 Tf 0 g)>>", more,
		page{text: visible + "BT /F 12 Tf 50 500 Td (Amount due) Tj ET", dict: "/Annots [14 0 R 15 0 R]"})
	p := firstPage(t, b)
	if !p.TextOK || texts(p) != "Invoice number 4711 Total 119,00 Amount due 476,00 EUR" {
		t.Errorf("ok %v, %q", p.TextOK, texts(p))
	}
}
