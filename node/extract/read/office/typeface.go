package office

import (
	"slices"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gomono"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
)

// Typeface is one of the two fonts of the pages, for callers that embed it in a file.
type Typeface struct {
	Fixed bool // monospaced
}

// Program returns the font's name and its TrueType file, which must not be modified.
func (t Typeface) Program() (name string, file []byte) {
	if t.Fixed {
		return "GoMono", gomono.TTF
	}
	return "GoRegular", goregular.TTF
}

// Glyph returns the index of the glyph for r and its width in thousandths of the font size. ok is false if the font lacks r.
func (t Typeface) Glyph(r rune) (index uint16, width int, ok bool) {
	var buf sfnt.Buffer
	f := faceOf(t.Fixed).font
	glyph, err := f.GlyphIndex(&buf, r)
	if err != nil || glyph == 0 {
		return 0, 0, false
	}
	advance, err := f.GlyphAdvance(&buf, glyph, fixed.I(1000), font.HintingNone)
	return uint16(glyph), advance.Round(), err == nil
}

// Painted returns all that the page shows: its words in reading order, and then the bullets of its lists.
func (p Page) Painted() []Word { return slices.Concat(p.Words, p.bullets) }
