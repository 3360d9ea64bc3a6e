package office

import (
	"cmp"
	"math"
	"path"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// odfShapes are the drawing elements that may hold text, an image or an object.
var odfShapes = setOf(`frame text-box g custom-shape rect ellipse circle polygon regular-polygon polyline path line
	connector caption measure control`)

var odfRotation = regexp.MustCompile(`rotate ?\(([^)]*)\)`)

// odfDegrees returns the clockwise rotation of a shape.
func odfDegrees(shape *markup.Node) float64 {
	if m := odfRotation.FindStringSubmatch(shape.Attr("transform")); m != nil {
		if radians, ok := parseLength(m[1]); ok {
			return -radians * 180 / math.Pi
		}
	}
	return 0
}

// appendShape appends the text and the picture of a drawing to out, and records its other content as omitted.
func (o *odfReader) appendShape(out []Block, n *markup.Node, in odfContext) []Block {
	switch {
	case n.Attr("display") == "none":
		return out
	case n.Name == "control":
		return append(out, Block{Text: o.formatControl(n)})
	case n.First("object|object-ole|plugin|applet|floating-frame") != nil:
		var text styledText
		text.writeEquation(o.formatObject(n), textFormat{})
		return append(out, text.paragraph(Block{}))
	case n.First("image") != nil:
		var p Picture
		for version := range n.At("image") {
			if p.Open == nil {
				p = o.pkg.findPicture(path.Clean(version.Attr("href")))
			}
		}
		p.Turns, p.IsBackdrop = quarterTurns(odfDegrees(n)), in.inMargin
		out = o.appendMeasured(out, p, parsePoints(n.Attr("width")), parsePoints(n.Attr("height")))
	}
	in = odfContext{inCell: true, inMargin: in.inMargin, inFontwork: isTrue(n.First("enhanced-geometry").Attr("text-path"))}
	isWatermark := isSlanted(odfDegrees(n)) || in.inMargin && in.inFontwork
	return o.appendShapeText(out, o.appendBlocks(nil, n, in), isWatermark)
}

// formatObject returns the equation in a frame. It records any other object as omitted.
func (o *odfReader) formatObject(frame *markup.Node) string {
	object := frame.First("object")
	if folder := object.Attr("href"); folder != "" && !o.repeated.exceeded() {
		object, _ = o.pkg.parsePart(path.Join(folder, "content.xml")) // a damaged object is reported as omitted
	}
	switch {
	case object != nil && !o.repeated.add(measureNode(object)):
	case object.First("math") != nil:
		return o.formatMathML(object.First("math"))
	case object.First("*/body/chart") != nil:
		o.omit("a chart")
	default:
		o.omit(omittedObject)
	}
	return ""
}

// collectControls records the form controls below n by their ID.
func (o *odfReader) collectControls(n *markup.Node) {
	for k := range n.At("*") {
		o.controls[k.Attr("id")] = k
		o.collectControls(k)
	}
}

// formatControl returns what the form control displays to which the shape n refers.
func (o *odfReader) formatControl(n *markup.Node) (text string) {
	switch c := cmp.Or(o.controls[n.Attr("control")], n); c.Name {
	case "checkbox", "radio":
		text = tickBox(c.Attr("current-state") == "checked" || isTrue(c.Attr("current-selected"))) + c.Attr("label")
	case "text", "textarea", "formatted-text", "number", "date", "time", "combobox", "fixed-text", "button", "frame":
		text = cmp.Or(c.Attr("current-value"), c.Attr("label"), c.Attr("value"))
	default:
		o.omit(omittedObject)
	}
	if !o.repeated.add(len(text)) {
		return ""
	}
	return text
}

// newSection returns a section that begins with the named master page, or else with the default one.
func (s *odfStyles) newSection(name string, firstNumber int) *section {
	first := cmp.Or(s.masters[name], s.masters["Standard"], s.masters["Default"], s.firstMaster)
	return &section{firstNumber: firstNumber, margins: func(index, number int) (margins [2]*markup.Node) {
		master := first
		if index > 0 {
			master = cmp.Or(s.masters[first.Attr("next-style-name")], first)
		}
		for i, side := range []string{"header", "footer"} {
			shown := func(variant string, applies bool) *markup.Node {
				if n := master.First(side + variant); applies && n.Attr("display") != "false" {
					return n
				}
				return nil
			}
			margins[i] = cmp.Or(shown("-first", index == 0), shown("-left", number%2 == 0), shown("", true))
		}
		return margins
	}}
}

// appendPaged appends the paragraph or table n to out, with the page breaks and the page style that its style sets.
func (o *odfReader) appendPaged(out []Block, n *markup.Node, in odfContext) []Block {
	family, convert := "paragraph", o.appendParagraph
	if n.Name == "table" {
		family, convert = "table", o.appendTable
	}
	if in.inCell || in.inMargin || in.depth > 0 {
		return convert(out, n, in)
	}
	style := o.styles.resolve(family, n.Attr("style-name"), 0)
	if style.master != "" {
		out = append(out, pageBreak(), Block{section: o.styles.newSection(style.master, style.firstNumber)})
	} else if strings.HasSuffix(style.breakBefore, "page") {
		out = append(out, pageBreak())
	}
	if out = convert(out, n, in); len(out) > 0 && hasDescendant(n, "soft-page-break") {
		out[len(out)-1].overflows = true
	}
	if strings.HasSuffix(style.breakAfter, "page") {
		out = append(out, pageBreak())
	}
	return out
}
