package pdfium

import (
	"bytes"
	"fmt"
	"image"
	"reflect"
	"testing"
)

// unembeddedPDF returns a page that shows the character c in a CID font that is not embedded, between the drawing
// operators before and after. The character's code is a glyph index, as office programs write it.
func unembeddedPDF(font string, c rune, before, after string) Source {
	return withFont(
		stream(before+" BT /F 60 Tf 50 50 Td <00FE> Tj ET "+after),
		"<</Type /Font /Subtype /Type0 /BaseFont /"+font+" /Encoding /Identity-H /DescendantFonts [6 0 R] /ToUnicode 7 0 R>>",
		"<</Type /Font /Subtype /CIDFontType2 /BaseFont /"+font+" /CIDToGIDMap /Identity /DW 700"+
			" /CIDSystemInfo <</Registry (Adobe) /Ordering (Identity) /Supplement 0>>"+
			" /FontDescriptor <</Type /FontDescriptor /FontName /"+font+" /Flags 32 /StemV 80>>>>",
		stream(fmt.Sprintf("begincmap 1 begincodespacerange <0000> <FFFF> endcodespacerange 1 beginbfchar <00FE> <%04X> endbfchar endcmap", c)),
	)
}

func stream(s string) string { return fmt.Sprintf("<</Length %d>>\nstream\n%s\nendstream", len(s), s) }

// withFont returns a PDF of one page. objects are numbered from 4, and start with the content and the font F.
func withFont(objects ...string) Source {
	b := bytes.NewBufferString("%PDF-1.7\n")
	var offsets []int
	for i, body := range append([]string{
		"<</Type /Catalog /Pages 2 0 R>>",
		"<</Type /Pages /Count 1 /Kids [3 0 R]>>",
		"<</Type /Page /Parent 2 0 R /MediaBox [0 0 200 200] /Contents 4 0 R /Resources <</Font <</F 5 0 R>>>>>>",
	}, objects...) {
		offsets = append(offsets, b.Len())
		fmt.Fprintf(b, "%d 0 obj\n%s\nendobj\n", i+1, body)
	}
	xref := b.Len()
	fmt.Fprintf(b, "xref\n0 %d\n0000000000 65535 f \n", len(offsets)+1)
	for _, offset := range offsets {
		fmt.Fprintf(b, "%010d 00000 n \n", offset)
	}
	fmt.Fprintf(b, "trailer\n<</Size %d /Root 1 0 R>>\nstartxref\n%d\n%%%%EOF\n", len(offsets)+1, xref)
	return Source{R: bytes.NewReader(b.Bytes()), Size: int64(b.Len())}
}

// displayed returns the pixels of a page as it is displayed. It checks that displaying changes nothing for extraction.
func displayed(t *testing.T, e *Engine, src Source) []byte {
	t.Helper()
	d, err := e.Open(t.Context(), src)
	if err != nil {
		t.Fatal(err)
	}
	defer d.Close()
	extracted := func() []any {
		page, pageErr := d.Page(t.Context(), 0)
		img, err := d.Render(t.Context(), 0, 200, 200, true)
		if pageErr != nil || err != nil {
			t.Fatal(pageErr, err)
		}
		return []any{page, img}
	}
	before := extracted()
	img, err := d.RenderForDisplay(t.Context(), 0, 200, 200, true)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(extracted(), before) {
		t.Error("the fallback fonts changed the words or the image for extraction")
	}
	return img.(*image.Gray).Pix
}

func TestFallbackFonts(t *testing.T) {
	t.Parallel()
	e := start(t, Config{Instances: 1})
	blank := bytes.Repeat([]byte{0xff}, 200*200)
	for _, font := range []string{"Arial", "Arial,Bold", "Tahoma", "Segoe#20UI-BoldItalic", "TimesNewRomanPSMT", "CourierNew"} {
		shapes := map[string]rune{string(blank): ' '}
		for _, c := range "řłΣЖ" {
			pixels := string(displayed(t, e, unembeddedPDF(font, c, "", "")))
			if other, ok := shapes[pixels]; ok {
				t.Errorf("%s: %q looks like %q", font, c, other)
			}
			shapes[pixels] = c
		}
	}
	for name, src := range map[string]Source{
		"invisible": unembeddedPDF("Tahoma", 'Ж', "3 Tr", ""),
		"covered":   unembeddedPDF("Tahoma", 'Ж', "", "1 g 0 0 200 200 re f"),
		"clipped":   unembeddedPDF("Tahoma", 'Ж', "0 0 10 10 re W n", ""),
	} {
		if !bytes.Equal(displayed(t, e, src), blank) {
			t.Errorf("%s text is displayed", name)
		}
	}
}

// TestCJKWithoutEmbeddedFont is not parallel, because it changes systemFonts.
func TestCJKWithoutEmbeddedFont(t *testing.T) {
	e, installed := start(t, Config{Instances: 1}), systemFonts
	defer func() { systemFonts = installed }()
	for range 2 {
		src := unembeddedPDF("SimSun", '发', "", "")
		p, err := openDocument(t, start(t, Config{}), src).Page(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if len(p.Words) != 1 || p.Words[0].Text != "发" || p.Words[0].Box.W() < 30 || p.MissingFont == HasCJKFont() {
			t.Errorf("with a system font: %v; page %+v", HasCJKFont(), p)
		}
		pixels := displayed(t, e, src)
		if !bytes.Contains(pixels, []byte{0}) || bytes.Equal(pixels, displayed(t, e, unembeddedPDF("SimSun", '票', "", ""))) == HasCJKFont() {
			t.Errorf("with a system font: %v; the characters are not displayed accordingly", HasCJKFont())
		}
		systemFonts = nil
	}
}
