package pdfium

import (
	"bytes"
	"fmt"
	"io"
	"testing"
)

func TestUnmappedCodes(t *testing.T) {
	const font = "/Subtype/Type0/BaseFont/Arial/Encoding/Identity-H/DescendantFonts[<</Type/Font/Subtype/CIDFontType2/BaseFont/Arial/DW 600>>]"
	for codes, garbled := range map[string]bool{"010C0158": false, "00FD011B": true} {
		src := pdf(1, "BT /F 12 Tf 20 50 Td <"+codes+"> Tj ET")
		file, err := io.ReadAll(io.NewSectionReader(src.R, 0, src.Size))
		if err != nil {
			t.Fatal(err)
		}
		file = bytes.Replace(file, []byte("/Subtype /Type1 /BaseFont /Helvetica"), []byte(font), 1)
		p, err := openDocument(t, sharedEngine, Source{R: bytes.NewReader(file), Size: int64(len(file))}).Page(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if len(p.Words) != 1 || p.Words[0].Garbled != garbled || (p.Words[0].Broken > 0) != garbled {
			t.Errorf("codes %s: words %+v, want one with Garbled %v", codes, p.Words, garbled)
		}
	}
}

// Both files declare the same identity range and draw the same text, but one has glyph indexes as its codes.
func TestIdentityRangeIsVerifiedAgainstTheFont(t *testing.T) {
	t.Parallel()
	const text = "СчётΣύνολο€"
	cmap := parseTrueType(sansFonts[0]).characterMap()
	for _, codesAreUnicode := range []bool{true, false} {
		codes, glyphs := "", make([]byte, 2<<16)
		for _, c := range text {
			code := glyphIndex(cmap, c)
			if codesAreUnicode {
				code = int(c)
			}
			codes += fmt.Sprintf("%04X", code)
			copy(glyphs[2*code:], appendUint16s(nil, glyphIndex(cmap, c)))
		}
		p, err := openDocument(t, sharedEngine, withFont(
			stream("BT /F 12 Tf 20 50 Td <"+codes+"> Tj ET"),
			"<</Type /Font /Subtype /Type0 /BaseFont /A /Encoding /Identity-H /DescendantFonts [6 0 R] /ToUnicode 7 0 R>>",
			"<</Type /Font /Subtype /CIDFontType2 /BaseFont /A /CIDToGIDMap 8 0 R /DW 700 /FontDescriptor <</FontName /A /Flags 4 /FontFile2 9 0 R>>>>",
			stream("begincmap 1 begincodespacerange <0000> <FFFF> endcodespacerange 1 beginbfrange <0000> <FFFF> <0000> endbfrange endcmap"),
			stream(string(glyphs)), stream(string(sansFonts[0])),
		)).Page(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if len(p.Words) == 0 || p.Words[0].Garbled == codesAreUnicode || (p.Words[0].Text == text) != codesAreUnicode {
			t.Errorf("codes are Unicode: %v; words %+v", codesAreUnicode, p.Words)
		}
	}
}

func TestGlyphMappedToZeroIsNoHyphen(t *testing.T) {
	t.Parallel()
	p, err := openDocument(t, sharedEngine, withFont(
		stream(`BT /F 12 Tf 20 90 Td (Sun\001ower pro-) Tj 0 -14 Td (ducts) Tj ET`),
		"<</Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding <</Differences [1 /fl]>> /ToUnicode 6 0 R>>",
		stream("begincmap 1 begincodespacerange <00> <FF> endcodespacerange 1 beginbfchar <01> <0000> endbfchar endcmap"),
	)).Page(t.Context(), 0)
	if err != nil {
		t.Fatal(err)
	}
	if w := p.Words; len(w) != 3 || w[0].Text != "Sun\ufffdower" || !w[0].Garbled || w[1].Text != "pro-" || w[1].Garbled {
		t.Errorf("words %+v, want a garbled word and a hyphenated word", w)
	}
}
