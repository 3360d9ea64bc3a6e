package office

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// wordRunFormat returns the formatting in Word's run properties, with the font size and the colours.
func wordRunFormat(properties *markup.Node) textFormat {
	f := wordFormat(properties)
	if halfPoints, ok := parseLength(properties.First("sz").Attr("val")); ok {
		f.size = halfPoints / 2
	}
	fonts := properties.First("rFonts")
	f.font = cmp.Or(fonts.Attr("asciiTheme"), fonts.Attr("ascii"))
	f.ink = colour.Parse(properties.First("color").Attr("val"))
	f.ground = cmp.Or(colour.ParseBackground(properties.First("highlight").Attr("val")), wordShading(properties))
	switch {
	case properties.First("textOutline/solidFill|gradFill") != nil, isOn(properties.First("outline|shadow|emboss|imprint")):
		f.ink = colour.Unknown
	case properties.First("textFill/noFill") != nil:
		f.ink = colour.Transparent
	}
	return f
}

// wordShading returns the background in the properties of a run, paragraph, cell or table, or 0 if they set none.
func wordShading(properties *markup.Node) colour.Colour {
	shading := properties.First("shd")
	switch shading.Attr("val") {
	case "", "clear", "nil":
		fill := colour.ParseBackground(shading.Attr("fill"))
		if fill != 0 || !shading.HasAttr("themeFill") {
			return fill
		}
	}
	return colour.Unknown
}

// tableShading returns the background in a table's properties. That of a table style depends on the row and the column,
// and counts as unknown.
func (s wordStyles) tableShading(properties *markup.Node) colour.Colour {
	if s.resolve(properties.First("tblStyle").Attr("val"), 0).shadesCells {
		return colour.Unknown
	}
	return wordShading(properties)
}

// hasDescendant reports whether an element below n has one of the names.
func hasDescendant(n *markup.Node, names ...string) bool {
	return n != nil && slices.ContainsFunc(n.Kids, func(k *markup.Node) bool {
		return slices.Contains(names, k.Name) || hasDescendant(k, names...)
	})
}

// noteDrawings makes the background of the page unknown if part has a floating drawing, which may lie behind any text.
func (r *wordReader) noteDrawings(part *markup.Node) {
	if hasDescendant(part, "anchor", "pict") {
		r.ground = colour.Unknown
	}
}

// appendBlocksOn is like appendBlocks, for content with its own background. ground is 0 if there is none.
func (r *wordReader) appendBlocksOn(ground colour.Colour, out []Block, n *markup.Node) []Block {
	outer := r.ground
	defer func() { r.ground = outer }()
	r.ground = cmp.Or(ground, outer)
	return r.appendBlocks(out, n)
}
