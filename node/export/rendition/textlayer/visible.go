package textlayer

import (
	"fmt"
	"math"
	"slices"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/read/office"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// missingGlyph is shown for a character that the font lacks. PDF/A forbids a font's own glyph for that purpose.
const missingGlyph = '□'

// Typesetter writes the pages of a text or Office file as visible text, with embedded fonts.
type Typesetter struct {
	w     *pdf.Writer
	fonts []*visibleFont // in the order of their first use
}

// visibleFont is a font whose characters keep their Unicode values even if it has no glyphs for them.
type visibleFont struct {
	Font
	face office.Typeface
	id   pdf.ID
}

// NewTypesetter returns a Typesetter whose fonts are objects of w. Call Close after the last page.
func NewTypesetter(w *pdf.Writer) *Typesetter { return &Typesetter{w: w} }

func (t *Typesetter) fontOf(face office.Typeface) *visibleFont {
	if i := slices.IndexFunc(t.fonts, func(f *visibleFont) bool { return f.face == face }); i >= 0 {
		return t.fonts[i]
	}
	t.fonts = append(t.fonts, &visibleFont{face: face, id: t.w.Reserve()})
	return t.fonts[len(t.fonts)-1]
}

func (f *visibleFont) glyph(r rune) (index uint16, width int, ok bool) {
	if index, width, ok = f.face.Glyph(r); !ok {
		index, width, _ = f.face.Glyph(missingGlyph)
	}
	return index, width, ok
}

// Content returns the operations that show a page, in points, and the fonts that they use. missing is the number of
// characters that appear as boxes.
func (t *Typesetter) Content(page office.Page) (content []byte, fonts pdf.Dict, missing int) {
	_, height := page.Points()
	content, fonts = []byte("BT\n"), pdf.Dict{}
	var lines []byte // through struck-out words
	var state string
	var x, y int // in hundredths of a point, so that the offsets add up exactly
	for _, w := range page.Painted() {
		f := t.fontOf(office.Typeface{Fixed: w.Fixed})
		runes := slices.DeleteFunc([]rune(direction.Flip(w.Text)), isInvisible)
		runes = runes[:min(len(runes), maxRunes)]
		natural := 0
		for _, r := range runes {
			_, width, ok := f.glyph(r)
			if natural += width; !ok {
				missing++
			}
		}
		if natural == 0 {
			continue
		}
		name, _ := f.face.Program()
		scale := 100.0
		if w.Width > 0 {
			scale *= w.Width * em / (w.Size * float64(natural))
		}
		if next := fmt.Sprintf("/%s %.2f Tf %.0f Tz ", name, w.Size, scale); next != state {
			state, content, fonts[pdf.Name(name)] = next, append(content, next...), f.id
		}
		left, baseline := int(math.Round(100*w.X)), int(math.Round(100*(height-w.Y)))
		content = fmt.Appendf(content, "%g %g Td(", float64(left-x)/100, float64(baseline-y)/100)
		content, x, y = append(f.appendCodes(content, append(runes, ' ')), ")Tj\n"...), left, baseline
		if w.Style&doc.StyleStruck != 0 {
			lines = fmt.Appendf(lines, "%.2f %.2f %.2f 0.7 re f\n", w.X, height-w.Y+w.Ascent/3, w.Width)
		}
	}
	return slices.Concat(content, []byte("ET\n"), lines), fonts, missing
}

// isInvisible reports whether r only controls how its neighbours are shown.
func isInvisible(r rune) bool {
	return unicode.In(r, unicode.Cc, unicode.Cf, unicode.Variation_Selector)
}

// Close writes the fonts.
func (t *Typesetter) Close() {
	for _, f := range t.fonts {
		name, program := f.face.Program()
		glyphs, widths := []byte{0, 0}, pdf.Array{}
		for _, r := range f.runes {
			index, width, _ := f.glyph(r)
			glyphs, widths = append(glyphs, pack(index)...), append(widths, width)
		}
		descriptor := pdf.Dict{
			"FontBBox": pdf.Array{-250, -300, 1200, 1150}, "FontFile2": &pdf.Stream{Dict: pdf.Dict{"Length1": len(program)}, Data: program},
		}
		f.write(t.w, f.id, pdf.Name(name), descriptor, pdf.Dict{"W": pdf.Array{1, widths}, "CIDToGIDMap": &pdf.Stream{Data: glyphs}})
	}
}
