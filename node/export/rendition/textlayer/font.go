package textlayer

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"unicode/utf16"

	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// The metrics of the font's only glyph, in thousandths of the font size.
const (
	em      = 1000
	advance = 500
	ascent  = 800
	descent = ascent - em
)

// Font is the font of a file's text layers. Every character is shown as the same glyph, and has a code of its own that
// maps to Unicode. The zero value is ready to use.
type Font struct {
	codes map[rune]uint16
	runes []rune // by code - 1
}

// encode returns the code of r. It reserves the last code for all characters beyond the capacity of the font.
func (f *Font) encode(r rune) uint16 {
	if _, known := f.codes[r]; !known && len(f.runes) >= 0xfffd {
		r = '\ufffd'
	}
	if f.codes[r] == 0 {
		if f.codes == nil {
			f.codes = map[rune]uint16{}
		}
		f.runes = append(f.runes, r)
		f.codes[r] = uint16(len(f.runes))
	}
	return f.codes[r]
}

// Write writes the font as the object id. Call it after the last Content.
func (f *Font) Write(w *pdf.Writer, id pdf.ID) {
	program := buildTrueType()
	descriptor := pdf.Dict{
		"FontBBox": pdf.Array{0, descent, advance, ascent}, "FontFile2": &pdf.Stream{Dict: pdf.Dict{"Length1": len(program)}, Data: program},
	}
	glyphs := append([]byte{0, 0}, bytes.Repeat([]byte{0, 1}, len(f.runes))...)
	f.write(w, id, "RectoGlyphless", descriptor, pdf.Dict{"DW": advance, "CIDToGIDMap": &pdf.Stream{Data: glyphs}})
}

// write completes a font descriptor and a CID font with the entries that all fonts share, and writes them as the object id.
func (f *Font) write(w *pdf.Writer, id pdf.ID, name pdf.Name, descriptor, cidFont pdf.Dict) {
	maps.Copy(descriptor, pdf.Dict{
		"Type": pdf.Name("FontDescriptor"), "FontName": name, "Flags": 4,
		"ItalicAngle": 0, "Ascent": ascent, "Descent": descent, "CapHeight": ascent, "StemV": 80,
	})
	maps.Copy(cidFont, pdf.Dict{
		"Type": pdf.Name("Font"), "Subtype": pdf.Name("CIDFontType2"), "BaseFont": name, "FontDescriptor": w.Add(descriptor),
		"CIDSystemInfo": pdf.Dict{"Registry": pdf.Literal("(Adobe)"), "Ordering": pdf.Literal("(Identity)"), "Supplement": 0},
	})
	glyphs := w.Add(cidFont)
	w.Set(id, pdf.Dict{
		"Type": pdf.Name("Font"), "Subtype": pdf.Name("Type0"), "BaseFont": name, "Encoding": pdf.Name("Identity-H"),
		"DescendantFonts": pdf.Array{glyphs}, "ToUnicode": &pdf.Stream{Data: f.buildCMap()},
	})
}

func (f *Font) buildCMap() []byte {
	b := []byte("/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n" +
		"/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def\n/CMapName /Adobe-Identity-UCS def\n/CMapType 2 def\n" +
		"1 begincodespacerange\n<0000> <FFFF>\nendcodespacerange\n")
	for section := range slices.Chunk(f.runes, 100) {
		b = fmt.Appendf(b, "%d beginbfchar\n", len(section))
		for _, r := range section {
			b = fmt.Appendf(b, "<%04X> <%X>\n", f.codes[r], pack(utf16.AppendRune(nil, r)))
		}
		b = append(b, "endbfchar\n"...)
	}
	return append(b, "endcmap\nCMapName currentdict /CMap defineresource pop\nend\nend\n"...)
}

// pack returns fixed-size values in big-endian order.
func pack(values ...any) (b []byte) {
	for _, v := range values {
		b, _ = binary.Append(b, binary.BigEndian, v) // fails only for a type without a fixed size
	}
	return b
}

// buildTrueType returns a font with an empty glyph 0 and a rectangle as glyph 1. The rectangle is never painted, but viewers
// derive the selectable area from its outline.
func buildTrueType() []byte {
	type words = []int16
	bounds := words{0, descent, advance, ascent}
	glyph := pack(words{1}, bounds, words{3, 0}, []byte{1, 1, 1, 1}, words{0, 0, advance, 0}, words{descent, em, 0, -em})
	tables := map[string][]byte{
		"cmap": pack(words{0, 1, 3, 1, 0, 12}, words{4, 24, 0, 2, 2, 0, 0, -1, 0, -1, 1, 0}),
		"glyf": glyph,
		"head": pack(words{1, 0, 1, 0, 0, 0, 0x5f0f, 0x3cf5, 3, em}, make(words, 8), bounds, words{0, 8, 2, 0, 0}),
		"hhea": pack(words{1, 0, ascent, descent, 0, advance, 0, 0, advance, 1}, make(words, 7), words{2}),
		"hmtx": pack(words{advance, 0, advance, 0}),
		"loca": pack(words{0, 0, int16(len(glyph) / 2)}),
		"maxp": pack(words{1, 0, 2, 4, 1, 0, 0, 1}, make(words, 8)),
		"name": pack(words{0, 1, 18, 3, 1, 0x409, 6, 28, 0}, utf16.Encode([]rune("RectoGlyphless"))),
		"post": pack(words{3, 0, 0, 0, 0, 0, 0, 1}, make(words, 8)),
	}
	n := int16(len(tables))
	level := int16(bits.Len(uint(n)) - 1)
	directory := pack(words{1, 0, n, 16 << level, level, 16*n - 16<<level})
	var body []byte
	var head int
	for _, tag := range slices.Sorted(maps.Keys(tables)) {
		offset, padded := 12+16*len(tables)+len(body), append(tables[tag], make([]byte, -len(tables[tag])&3)...)
		if tag == "head" {
			head = offset
		}
		directory = append(directory, pack([]byte(tag), checksum(padded), uint32(offset), uint32(len(tables[tag])))...)
		body = append(body, padded...)
	}
	font := slices.Concat(directory, body)
	binary.BigEndian.PutUint32(font[head+8:], 0xb1b0afba-checksum(font))
	return font
}

func checksum(b []byte) (sum uint32) {
	for word := range slices.Chunk(b, 4) {
		sum += binary.BigEndian.Uint32(word)
	}
	return sum
}
