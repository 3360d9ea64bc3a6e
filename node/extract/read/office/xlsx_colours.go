package office

import (
	"cmp"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// palette resolves the colours of an .xlsx workbook.
type palette struct{ theme, indexed []colour.Colour }

func newPalette(theme, styles *markup.Node) (p palette) {
	for name := range strings.FieldsSeq("lt1 dk1 lt2 dk2 accent1 accent2 accent3 accent4 accent5 accent6") {
		c := theme.First("theme/themeElements/clrScheme/" + name + "/*")
		p.theme = append(p.theme, colour.Parse(cmp.Or(c.Attr("lastClr"), c.Attr("val"))))
	}
	p.theme[0] = cmp.Or(p.theme[0], colour.White)
	for c := range styles.At("styleSheet/colors/indexedColors/rgbColor") {
		p.indexed = append(p.indexed, p.resolve(c))
	}
	return p
}

// standardColour returns a colour of Excel's default palette. Only white matters, as the colour of the sheet.
func standardColour(index int) colour.Colour {
	if index == 1 || index == 9 {
		return colour.White
	}
	return colour.Unknown
}

// resolve returns the colour that the element n specifies.
func (p palette) resolve(n *markup.Node) colour.Colour {
	switch argb, theme, index := n.Attr("rgb"), n.Int("theme"), n.Int("indexed"); {
	case strings.Trim(n.Attr("tint"), "0.") != "":
		return colour.Unknown
	case n.HasAttr("theme") && theme >= 0 && theme < len(p.theme):
		return cmp.Or(p.theme[theme], colour.Unknown)
	case argb != "":
		return colour.Parse(argb[max(0, len(argb)-len("rrggbb")):]) // Excel ignores the opacity
	case n.HasAttr("indexed") && index >= 0 && index < len(p.indexed):
		return p.indexed[index]
	default:
		return standardColour(index)
	}
}

// font returns the formatting in a font, or in the properties of a run.
func (p palette) font(n *markup.Node) textFormat {
	f := wordFormat(n)
	f.ink, f.font = p.resolve(n.First("color")), n.First("name|rFont").Attr("val")
	if size, ok := parseLength(n.First("sz").Attr("val")); ok {
		f.size = size
	}
	return f
}

// fill returns the background that the fill element n paints, or 0.
func (p palette) fill(n *markup.Node) colour.Colour {
	switch pattern := n.First("patternFill").Attr("patternType"); {
	case pattern == "solid":
		return p.resolve(n.First("patternFill/fgColor"))
	case pattern != "" && pattern != "none", n.First("gradientFill") != nil:
		return colour.Unknown
	}
	return 0
}
