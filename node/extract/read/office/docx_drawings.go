package office

import (
	"cmp"
	"io"
	"math"
	"path"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// wordShape is what the content of a drawing inherits from the shapes around it.
type wordShape struct {
	width, height float64 // in points
	degrees       float64 // of rotation
	isBehindText  bool
}

// with returns s overridden by the size, rotation and layer that the DrawingML or VML element n states.
func (s wordShape) with(n *markup.Node) wordShape {
	const unitsPerPoint, unitsPerDegree = 12700, 60000
	if extent := n.First("extent"); extent != nil {
		s.width, s.height = float64(extent.Int("cx"))/unitsPerPoint, float64(extent.Int("cy"))/unitsPerPoint
	}
	if transform := n.First("spPr/xfrm"); transform != nil {
		s.degrees = float64(transform.Int("rot")) / unitsPerDegree
	}
	s.width = cmp.Or(parsePoints(vmlProperty(n, "width")), s.width)
	s.height = cmp.Or(parsePoints(vmlProperty(n, "height")), s.height)
	if degrees, ok := parseLength(vmlProperty(n, "rotation")); ok {
		s.degrees = degrees
	}
	s.isBehindText = s.isBehindText || isTrue(n.Attr("behindDoc")) || strings.HasPrefix(vmlProperty(n, "z-index"), "-")
	return s
}

// isSlanted reports whether text that is rotated by degrees is neither horizontal nor vertical.
func isSlanted(degrees float64) bool { return math.Abs(math.Remainder(degrees, 90)) > 5 }

func quarterTurns(degrees float64) int { return int(math.Round(degrees/90)) & 3 }

// vmlProperty returns a property in the style attribute of n, or "".
func vmlProperty(n *markup.Node, property string) string {
	for declaration := range strings.SplitSeq(n.Attr("style"), ";") {
		if name, value, _ := strings.Cut(declaration, ":"); strings.TrimSpace(name) == property {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

var pointsPerUnit = map[string]float64{"pt": 1, "pc": 12, "in": 72, "cm": 72 / 2.54, "mm": 72 / 25.4, "px": pointsPerPixel}

// parsePoints converts a length such as "2.5cm" to points. It returns 0 for a length without an absolute unit.
func parsePoints(length string) float64 {
	at := max(len(length)-2, 0)
	if x, ok := parseLength(length[:at]); ok {
		return x * pointsPerUnit[length[at:]]
	}
	return 0
}

// chooseAlternative returns the one version of an AlternateContent element that is read.
func chooseAlternative(n *markup.Node) *markup.Node {
	if choice := n.First("Choice"); choice != nil && !hasDescendant(choice, "contentPart", "symEx") {
		return choice
	}
	return cmp.Or(n.First("Fallback"), n.First("Choice"))
}

// appendDrawing appends the text boxes and pictures of the drawing n to out, and records its other content as omitted.
func (r *wordReader) appendDrawing(out []Block, n *markup.Node, shape wordShape) []Block {
	if n == nil || isTrue(n.First("docPr").Attr("hidden")) || vmlProperty(n, "visibility") == "hidden" {
		return out
	}
	switch shape = shape.with(n); n.Name {
	case "AlternateContent":
		return r.appendDrawing(out, chooseAlternative(n), shape)
	case "txbxContent":
		return r.appendShapeText(out, r.appendBlocksOn(colour.Unknown, nil, n), isSlanted(shape.degrees))
	case "textpath":
		isWatermark := isSlanted(shape.degrees) || r.inMargin && shape.isBehindText
		return r.appendShapeText(out, []Block{{Kind: doc.BlockParagraph, Text: n.Attr("string")}}, isWatermark)
	case "blipFill", "imagedata":
		return r.appendShapePicture(out, n, shape)
	case "OLEObject", "objectEmbed", "objectLink", "control":
		r.omit(omittedObject)
	case "contentPart", "ink":
		r.omit("handwriting")
	case "t":
		r.omit(omittedContent)
	case "chart":
		r.omit("a chart")
	case "graphicData":
		switch path.Base(n.Attr("uri")) {
		case ".", "picture", "chart", "chartex", "wordprocessingShape", "wordprocessingGroup", "wordprocessingCanvas":
		case "diagram":
			r.omit("a diagram")
		default:
			r.omit(omittedContent)
		}
	}
	for _, k := range n.Kids {
		out = r.appendDrawing(out, k, shape)
	}
	return out
}

// appendShapeText appends the text of a shape to out, or records it as a watermark. Text with digits is appended in
// either case, because no values are taken from watermarks.
func (d *Document) appendShapeText(out, blocks []Block, isWatermark bool) []Block {
	if isWatermark && new(expansion).addBlocks(blocks) {
		text := cellText(Cell{Blocks: blocks})
		if d.addWatermark(text); text != "" && !strings.ContainsAny(text, "0123456789") {
			return out
		}
	}
	if Empty(blocks) {
		return out
	}
	return append(out, blocks...)
}

// appendShapePicture appends the picture to which the element blipFill or imagedata refers.
func (r *wordReader) appendShapePicture(out []Block, n *markup.Node, shape wordShape) []Block {
	const cropUnits, vmlCropUnits = 100_000, 65536
	blip := n.First("blip")
	id := cmp.Or(blip.Attr("embed"), blip.Attr("link"), n.Attr("id"), n.Attr("relid"), n.Attr("src"))
	if id == "" {
		return out
	}
	p := r.pkg.findPicture(r.links[id])
	p.Turns, p.IsBackdrop = quarterTurns(shape.degrees), r.inMargin
	for i, side := range []string{"left", "top", "right", "bottom"} {
		p.Crop[i] = float64(n.First("srcRect").Int(side[:1])) / cropUnits
		number, isFixedPoint := strings.CutSuffix(n.Attr("crop"+side), "f")
		if x, ok := parseLength(number); ok && isFixedPoint {
			p.Crop[i] = x / vmlCropUnits
		} else if ok {
			p.Crop[i] = x
		}
	}
	return r.appendMeasured(out, p, shape.width, shape.height)
}

// appendInserted appends the HTML or plain text in a part that Word merges into the document when it opens the file.
func (r *wordReader) appendInserted(out []Block, part string) []Block {
	part = strings.ToLower(part)
	text, ok := r.readInserted(part)
	switch extension := path.Ext(part); {
	case ok && extension == ".txt":
		return append(out, Plain(text)...)
	case ok && (strings.Contains(extension, "htm") || extension == ".dat") && strings.HasPrefix(text, "<"):
		inserted, err := HTML(text)
		r.err, r.HiddenWords = cmp.Or(r.err, err), r.HiddenWords+inserted.HiddenWords
		r.HasUnreadLogo = r.HasUnreadLogo || inserted.HasUnreadLogo
		for _, name := range inserted.Omitted {
			r.omit(name)
		}
		return append(out, inserted.Blocks...)
	}
	r.omit(omittedDocument)
	return out
}

// readInserted returns the text of a part. ok is false if the part is missing, too large or not in UTF-8.
func (r *wordReader) readInserted(part string) (text string, ok bool) {
	f := r.pkg.parts[part]
	if f == nil || f.UncompressedSize64 > MaxHTMLBytes || r.err != nil || !r.loaded.add(int(f.UncompressedSize64)) {
		return "", false
	}
	file, err := f.Open()
	if err != nil {
		return "", false
	}
	defer file.Close()
	data, err := io.ReadAll(file)
	return strings.TrimLeft(string(data), "\ufeff \t\r\n"), err == nil && utf8.Valid(data)
}
