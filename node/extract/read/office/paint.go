package office

import (
	"image"
	"image/draw"
	"math"
	"slices"
	"sync"
	"unicode/utf8"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/gomono"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"

	"github.com/recto-edge/recto/node/doc"
)

// face is a font for measuring and drawing text. It is safe for concurrent use.
type face struct {
	font  *sfnt.Font
	ascii [utf8.RuneSelf]fixed.Int26_6 // the advances of the commonest characters
}

var faces = sync.OnceValue(func() [2]*face {
	var out [2]*face
	for i, ttf := range [][]byte{goregular.TTF, gomono.TTF} {
		f, err := opentype.Parse(ttf)
		if err != nil {
			panic("flow: parse embedded font: " + err.Error()) // a broken build, found by the tests
		}
		out[i] = &face{font: f}
		for c := range out[i].ascii {
			out[i].ascii[c] = out[i].advance(rune(c))
		}
	}
	return out
})

// faceOf returns the monospaced font if fixed is true, and otherwise the proportional font.
func faceOf(fixed bool) *face {
	if fixed {
		return faces()[1]
	}
	return faces()[0]
}

// glyphBuffers holds buffers of several kilobytes, which would otherwise be allocated for each word.
var glyphBuffers = sync.Pool{New: func() any { return new(sfnt.Buffer) }}

// em is the font size at which advances are measured.
const em = 1000

// advance returns the width of a character.
func (f *face) advance(c rune) fixed.Int26_6 {
	buf := glyphBuffers.Get().(*sfnt.Buffer)
	defer glyphBuffers.Put(buf)
	if g, err := f.font.GlyphIndex(buf, c); err == nil {
		if a, err := f.font.GlyphAdvance(buf, g, fixed.I(em), font.HintingNone); err == nil {
			return a
		}
	}
	return fixed.I(em / 2)
}

// width returns the width of text, in points, at the given font size.
func (f *face) width(text string, size float64) float64 {
	var width float64
	for _, c := range text {
		if c < utf8.RuneSelf {
			width += float64(f.ascii[c]) / 64
		} else {
			width += float64(f.advance(c)) / 64
		}
	}
	return width / em * size
}

// Points returns the size of the page in points.
func (p Page) Points() (width, height float64) { return p.width, paperHeight }

// Size returns the size of the page in pixels at the given resolution.
func (p Page) Size(dpi float64) (w, h int) {
	return int(math.Ceil(p.width * dpi / 72)), int(math.Ceil(paperHeight * dpi / 72))
}

// Paint renders the page as a greyscale image.
func (p Page) Paint(dpi float64) (*image.Gray, error) {
	w, h := p.Size(dpi)
	img := image.NewGray(image.Rect(0, 0, w, h))
	for i := range img.Pix {
		img.Pix[i] = 0xff
	}
	type look struct {
		size  float64
		fixed bool
	}
	drawers := map[look]*font.Drawer{}
	scale := dpi / 72
	for _, word := range slices.Concat(p.Words, p.bullets) {
		key := look{word.Size, word.Fixed}
		d := drawers[key]
		if d == nil {
			f, err := opentype.NewFace(faceOf(word.Fixed).font, &opentype.FaceOptions{Size: word.Size, DPI: dpi, Hinting: font.HintingNone})
			if err != nil {
				return nil, err
			}
			d = &font.Drawer{Dst: img, Src: image.Black, Face: f}
			drawers[key] = d
		}
		d.Dot = fixed.Point26_6{X: fixed.Int26_6(word.X * scale * 64), Y: fixed.Int26_6(word.Y * scale * 64)}
		d.DrawString(word.Text)
		if word.Style&doc.StyleStruck != 0 {
			y := int((word.Y - word.Ascent/2.5) * scale)
			line := image.Rect(int(word.X*scale), y, int((word.X+word.Width)*scale), y+max(1, int(scale)))
			draw.Draw(img, line, image.Black, image.Point{}, draw.Src)
		}
	}
	return img, nil
}
