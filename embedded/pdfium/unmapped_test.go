package pdfium

import (
	"bytes"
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
		p, err := openDocument(t, Source{R: bytes.NewReader(file), Size: int64(len(file))}).Page(t.Context(), 0)
		if err != nil {
			t.Fatal(err)
		}
		if len(p.Words) != 1 || p.Words[0].Garbled != garbled || (p.Words[0].Broken > 0) != garbled {
			t.Errorf("codes %s: words %+v, want one with Garbled %v", codes, p.Words, garbled)
		}
	}
}
