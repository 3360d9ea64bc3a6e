package pdfium

import (
	"bytes"
	"encoding/binary"
	"io"
	"os"
	"slices"
	"sync"
	"unicode"
)

// Chinese, Japanese and Korean (CJK) fonts are large, so many PDFs only name them, and Recto contains none. For text
// extraction, PDFium finds a placeholder font that draws every CJK character as two bars. Words therefore have boxes, the
// checks for hidden text apply, and the result is the same on every node. Images for people use a font of the system.

// cjkFamily is the family name of the placeholder and of the system font. PDFium selects a font for Adobe's character
// collections by its code pages, and for other encodings by searching its family name for the name in the PDF.
const cjkFamily = "SimSun NSimSun SimHei KaiTi FangSong DengXian MicrosoftYaHei MicrosoftJhengHei PMingLiU MS-Mincho MS-PMincho MS-Gothic MS-PGothic " +
	"MSMincho MSPMincho MSGothic MSPGothic Meiryo YuGothic YuMincho MalgunGothic Batang Gulim Dotum"

// systemFonts are the files in which distributions install a font for all three languages.
var systemFonts = []struct {
	path  string
	faces map[rune]int // the font of the collection by cjkVariant; 0 by default
}{
	{"/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc", notoFaces},              // Debian, Ubuntu
	{"/usr/share/fonts/google-noto-sans-cjk-fonts/NotoSansCJK-Regular.ttc", notoFaces}, // Fedora
	{"/usr/share/fonts/google-noto-cjk/NotoSansCJK-Regular.ttc", notoFaces},            // Red Hat
	{"/usr/share/fonts/noto-cjk/NotoSansCJK-Regular.ttc", notoFaces},                   // Arch
	{"/usr/share/fonts/noto/NotoSansCJK-Regular.ttc", notoFaces},                       // Alpine
	{"/usr/local/share/fonts/NotoSansCJK-Regular.ttc", notoFaces},                      // installed by hand
	{"/usr/share/fonts/truetype/wqy/wqy-microhei.ttc", nil},                            // Debian, Ubuntu
	{"/System/Library/Fonts/Supplemental/Arial Unicode.ttf", nil},                      // macOS
}

var notoFaces = map[rune]int{'j': 0, 'k': 1, 'c': 2}

// findSystemFont returns the path of an installed CJK font, or "", and its face for a result of cjkVariant.
func findSystemFont(variant rune) (path string, face int) {
	for _, f := range systemFonts {
		if info, err := os.Stat(f.path); err == nil && info.Mode().IsRegular() {
			return f.path, f.faces[variant]
		}
	}
	return "", 0
}

// HasCJKFont reports whether a system font is installed with which RenderForDisplay can draw Chinese, Japanese and Korean.
func HasCJKFont() bool {
	path, _ := findSystemFont(0)
	return path != ""
}

func isCJK(c rune) bool {
	return c >= 0x1100 && (c >= 0xff01 && c <= 0xffe6 || unicode.In(c, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul))
}

// cjkVariant returns 'j', 'k' or 'c' for the language whose forms of the ideographs suit chars.
func cjkVariant(chars []rune) rune {
	for _, c := range chars {
		if unicode.In(c, unicode.Hiragana, unicode.Katakana) {
			return 'j'
		} else if unicode.Is(unicode.Hangul, c) {
			return 'k'
		}
	}
	return 'c'
}

// substitutedCJKFonts returns the names of the fonts of the page's CJK characters that are not embedded.
func (r *textReader) substitutedCJKFonts(chars []rune) (names []string, err error) {
	seen := map[uint32]bool{0: true}
	for i, c := range chars {
		if !isCJK(c) {
			continue
		}
		font, err := r.in.fontAt(r.page, i)
		if err != nil {
			return nil, err
		}
		if seen[uint32(font)] {
			continue
		}
		seen[uint32(font)] = true
		name, err := r.in.substitutedFontName(font)
		if err != nil {
			return nil, err
		}
		if name != "" {
			names = append(names, name)
		}
	}
	return names, nil
}

// openSystemFont opens the installed CJK font under the name cjkFamily.
func openSystemFont(variant rune) (*io.SectionReader, io.Closer, error) {
	path, face := findSystemFont(variant)
	file, err := os.Open(path)
	if err != nil {
		return nil, nil, err
	}
	size, err := file.Seek(0, io.SeekEnd)
	var font *io.SectionReader
	if err == nil {
		font, err = withTables(io.NewSectionReader(file, 0, size), face, trueType{"name": namingTable(cjkFamily, "Regular")})
	}
	if err != nil {
		_ = file.Close() // only read
		return nil, nil, err
	}
	return font, file, nil
}

func inMemoryFont(file []byte) *io.SectionReader {
	return io.NewSectionReader(bytes.NewReader(file), 0, int64(len(file)))
}

// placeholderFont returns Liberation Sans, changed to draw two bars for every character that it lacks.
var placeholderFont = sync.OnceValues(func() (*io.SectionReader, error) {
	file := slices.Clone(sansFonts[0])
	font := parseTrueType(file)
	bars := glyphIndex(font.characterMap(), '▒') // an outline that is large enough to be overwritten
	const left, right, bottom, top, thickness = 160, 1888, -160, 1640, 420
	outline := appendUint16s(nil, 2, left, bottom, right, top, 3, 7, 0) // contours, bounds, last points, no instructions
	outline = append(outline, bytes.Repeat([]byte{1}, 8)...)            // all points are on the curve
	outline = appendUint16s(outline, left, 0, right-left, 0, left-right, 0, right-left, 0)
	outline = appendUint16s(outline, bottom, thickness, 0, -thickness, top-bottom-thickness, thickness, 0, -thickness)
	copy(font.outline(bars), outline)
	copy(font["hmtx"][4*bars:], appendUint16s(nil, 2048, left))
	font["OS/2"][79] |= 0b11110 // the code pages of Japanese, Simplified Chinese, Korean and Traditional Chinese
	return withTables(inMemoryFont(file), 0, trueType{"name": namingTable(cjkFamily, "Regular"), "cmap": placeholderMap(font.characterMap(), bars)})
})

// placeholderMap returns a cmap table, in format 13, that extends the character map latin with the glyph bars.
func placeholderMap(latin table, bars int) table {
	const firstCJK, ideographicSpace = 0x2e80, 0x3000
	var groups [][3]int // first character, last character, glyph
	for c := ' '; c < firstCJK; c++ {
		glyph := glyphIndex(latin, c)
		if glyph == 0 && unicode.IsPrint(c) && !unicode.IsMark(c) {
			glyph = bars
		}
		if n := len(groups) - 1; n >= 0 && groups[n][2] == glyph {
			groups[n][1] = int(c)
		} else {
			groups = append(groups, [3]int{int(c), int(c), glyph})
		}
	}
	groups = append(groups, [3]int{firstCJK, ideographicSpace - 1, bars}, [3]int{ideographicSpace, ideographicSpace, glyphIndex(latin, ' ')},
		[3]int{ideographicSpace + 1, 0x3ffff, bars})
	cmap := appendUint16s(nil, 0, 1, 3, 10, 0, 12, 13, 0)                                         // one subtable for all of Unicode, at offset 12
	for _, group := range slices.Insert(groups, 0, [3]int{16 + 12*len(groups), 0, len(groups)}) { // length, language, count
		for _, v := range group {
			cmap = binary.BigEndian.AppendUint32(cmap, uint32(v))
		}
	}
	return cmap
}
