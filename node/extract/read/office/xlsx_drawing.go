package office

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// The size of a default cell in points, for objects that state only the cells that they cover.
const defaultCellWidth, defaultCellHeight = 48, 15

// readPageSetup adds the page breaks, headers and footers of the sheet element n to l.
func (l *sheetLayout) readPageSetup(n *markup.Node) {
	for b := range n.At("rowBreaks/brk") {
		l.breaksAfter = append(l.breaksAfter, b.Int("id"))
	}
	all := n.First("headerFooter")
	codes := func(prefix string) marginCodes {
		header, footer := rawText(all.First(prefix+"Header")), rawText(all.First(prefix+"Footer"))
		return marginCodes{unescapeExcel(header), unescapeExcel(footer)}
	}
	l.margins = map[pageKind]marginCodes{otherPages: codes("odd")}
	if isTrue(all.Attr("differentFirst")) {
		l.margins[firstPage] = codes("first")
	}
	if isTrue(all.Attr("differentOddEven")) {
		l.margins[evenPages] = codes("even")
	}
}

// rawText returns all text in n, which may be nil.
func rawText(n *markup.Node) string {
	if n == nil {
		return ""
	}
	parts := []string{n.Text}
	for _, k := range n.Kids {
		if k.Name == "br" || k.Name == "div" {
			parts = append(parts, " ")
		}
		parts = append(parts, rawText(k), k.Tail)
	}
	return strings.Join(parts, "")
}

// xlsxDrawing reads the objects on a sheet of an .xlsx workbook.
type xlsxDrawing struct {
	*xlsxReader
	sheetDrawing
	out     *Document
	targets map[string]string // of the relationships of the part that is being read, by ID
}

// readDrawing returns the objects of the sheet element in the given part, and records in out what it does not read.
func (x *xlsxReader) readDrawing(out *Document, part string, sheet *markup.Node) (sheetDrawing, error) {
	d := xlsxDrawing{xlsxReader: x, out: out, sheetDrawing: sheetDrawing{marginPictures: map[string][]Block{}}}
	if sheet == nil {
		out.omit("a sheet")
	}
	if hasDescendant(sheet, "oleObject") {
		out.omit(omittedObject)
	}
	for rule := range sheet.At("conditionalFormatting/cfRule") {
		if rule.HasAttr("dxfId") && x.setsUnit[rule.Int("dxfId")] {
			out.omit("a currency or unit in a conditional format")
		}
	}
	targets := x.readTargets(part)
	if background := sheet.First("picture"); background != nil {
		d.add(cellPosition{}, d.convertBackdrop(targets[background.Attr("id")], 0, 0))
	}
	for _, kind := range []struct {
		element, path string
		read          func(*markup.Node)
	}{
		{"drawing", "wsDr/*", d.readAnchor},
		{"legacyDrawing", "xml/shape", d.readControl},
		{"legacyDrawingHF", "xml/shape", d.readMarginPicture},
	} {
		link := sheet.First(kind.element)
		if link == nil {
			continue
		}
		tree, err := x.p.parsePart(targets[link.Attr("id")])
		if errors.Is(err, ErrLarge) {
			return sheetDrawing{}, err
		} else if err != nil || tree == nil {
			out.omit(omittedDrawing)
		}
		d.targets = x.readTargets(targets[link.Attr("id")])
		for n := range tree.At(kind.path) {
			kind.read(n)
		}
	}
	return d.sheetDrawing, nil
}

// readTargets returns the parts to which a part refers, by the ID of the relationship.
func (x *xlsxReader) readTargets(part string) map[string]string {
	links, _ := x.p.relations(part) // the callers report a missing target
	targets := map[string]string{}
	for _, l := range links {
		targets[l.id] = l.target
	}
	return targets
}

// readAnchor reads an element that attaches a shape to the cells.
func (d *xlsxDrawing) readAnchor(anchor *markup.Node) {
	if anchor.Name == "AlternateContent" {
		anchor = chooseAlternative(anchor).First("*")
	}
	number := func(path string) int { return atoiOrZero(anchor.Str(path)) }
	at := cellPosition{number("from/row") + 1, number("from/col")}
	width, height := shapeSize(anchor.First("ext"))
	if anchor.First("to") != nil {
		width, height = sizeOfCells(at, cellPosition{number("to/row") + 1, number("to/col")})
	}
	d.add(at, d.appendShapes(nil, anchor, width, height))
}

func atoiOrZero(text string) int {
	n, _ := strconv.Atoi(strings.TrimSpace(text)) // 0 for a malformed number
	return n
}

// sizeOfCells estimates the size in points of an object that reaches from one cell into another.
func sizeOfCells(from, to cellPosition) (width, height float64) {
	return float64(to.column-from.column+1) * defaultCellWidth, float64(to.row-from.row+1) * defaultCellHeight
}

// shapeSize returns the size that an ext element states, in points.
func shapeSize(extent *markup.Node) (width, height float64) {
	const perPoint = 12700
	return float64(extent.Int("cx")) / perPoint, float64(extent.Int("cy")) / perPoint
}

// appendShapes appends the text and the pictures of the shapes in n, whose anchor has the given size.
func (d *xlsxDrawing) appendShapes(out []Block, n *markup.Node, width, height float64) []Block {
	for shape := range n.At("*") {
		if isTrue(shape.First("*/cNvPr").Attr("hidden")) {
			continue
		}
		switch shape.Name {
		case "from", "to", "pos", "ext", "clientData", "cxnSp", "nvGrpSpPr", "grpSpPr", "extLst":
		case "grpSp":
			out = d.appendShapes(out, shape, width, height)
		case "AlternateContent":
			out = d.appendShapes(out, chooseAlternative(shape), width, height)
		case "sp", "pic":
			if ownWidth, ownHeight := shapeSize(shape.First("spPr/xfrm/ext")); n.Name != "grpSp" {
				width, height = cmp.Or(ownWidth, width), cmp.Or(ownHeight, height) // a group has its own units
			}
			out = d.appendShapePicture(out, shape, width, height)
			out = d.out.appendShapeText(out, d.convertText(shape), isSlanted(shapeDegrees(shape)))
		default:
			if hasDescendant(shape, "chart") {
				d.out.omit(omittedSheetChart)
			} else {
				d.out.omit(omittedDrawing)
			}
		}
	}
	return out
}

// appendShapePicture appends the image that fills a shape, if there is one.
func (d *xlsxDrawing) appendShapePicture(out []Block, shape *markup.Node, width, height float64) []Block {
	const whole = 100_000
	fill := findDescendant(shape, "blipFill")
	if fill == nil {
		return out
	}
	picture := d.p.findPicture(d.targets[fill.First("blip").Attr("embed")])
	for i, side := range []string{"l", "t", "r", "b"} {
		picture.Crop[i] = float64(min(max(fill.First("srcRect").Int(side), 0), whole)) / whole
	}
	picture.Turns = quarterTurns(shapeDegrees(shape))
	return d.out.appendMeasured(out, picture, width, height)
}

func shapeDegrees(shape *markup.Node) float64 {
	const perDegree = 60_000
	return float64(shape.First("spPr/xfrm").Int("rot")) / perDegree
}

// convertText returns the paragraphs of a shape.
func (d *xlsxDrawing) convertText(shape *markup.Node) (out []Block) {
	ground := d.palette.resolveFill(shape.First("spPr"))
	for p := range shape.At("txBody/p") {
		var text styledText
		size := 0.0
		for run := range p.At("*") {
			switch run.Name {
			case "pPr", "endParaRPr":
			case "br":
				text.write("\n", 0)
			case "r", "fld":
				font := d.palette.shapeFont(run.First("rPr"))
				font.ground, size = ground, max(size, font.size)
				text.writeFormatted(rawText(run.First("t")), font)
			default:
				text.write(" ", 0)
				d.out.omit(omittedContent)
			}
		}
		out = append(out, text.paragraph(Block{Kind: doc.BlockParagraph, Size: size}))
		d.out.HiddenWords += text.hiddenWords()
	}
	return out
}

// shapeFont returns the formatting in the properties of a run of a shape's text.
func (p palette) shapeFont(n *markup.Node) textFormat {
	f := textFormat{size: float64(n.Int("sz")) / 100, ink: p.resolveFill(n), font: n.First("latin").Attr("typeface")}
	if n.First("ln/solidFill") != nil { // outlined letters are visible on any background
		f.ink = colour.Unknown
	}
	f.set(doc.StyleBold, isTrue(n.Attr("b")))
	f.set(doc.StyleItalic, isTrue(n.Attr("i")))
	f.set(doc.StyleStruck, n.Attr("strike") == "sngStrike" || n.Attr("strike") == "dblStrike")
	f.set(doc.StyleRaised, atoiOrZero(strings.TrimSuffix(n.Attr("baseline"), "%")) > 0)
	return f
}

// resolveFill returns the plain colour in the properties of a shape or a run.
func (p palette) resolveFill(properties *markup.Node) colour.Colour {
	switch c := properties.First("solidFill/*"); {
	case c == nil || len(c.Kids) > 0:
	case c.Name == "srgbClr":
		return colour.Parse(c.Attr("val"))
	case c.Attr("val") == "lt1" || c.Attr("val") == "bg1":
		return p.theme[0]
	}
	return colour.Unknown
}

// readControl reads a form control, or a note that is always shown.
func (d *xlsxDrawing) readControl(shape *markup.Node) {
	data := shape.First("ClientData")
	var anchor [8]int // column, offset, row and offset of two corners
	for i, number := range strings.SplitN(data.Str("Anchor"), ",", len(anchor)) {
		anchor[i] = atoiOrZero(number)
	}
	at := cellPosition{(anchor[2]+anchor[6])/2 + 1, anchor[0]}
	label := strings.Join(strings.Fields(rawText(shape.First("textbox"))), " ")
	switch kind := data.Attr("ObjectType"); {
	case vmlProperty(shape, "visibility") == "hidden", kind == "Button", kind == "Spin", kind == "Scroll":
	case kind == "Checkbox" || kind == "Radio":
		d.addTickBox(at, data.Str("Checked") == "1", label)
	case kind == "Note":
		d.out.omit("a note on a cell")
	case kind == "Drop" || kind == "List" || kind == "Pict":
		d.out.omit(omittedControl)
	default:
		d.add(at, []Block{{Kind: doc.BlockParagraph, Text: label}})
	}
}

// readMarginPicture reads an image of a page header or footer.
func (d *xlsxDrawing) readMarginPicture(shape *markup.Node) {
	width, height := parsePoints(vmlProperty(shape, "width")), parsePoints(vmlProperty(shape, "height"))
	part := d.targets[cmp.Or(shape.First("imagedata").Attr("relid"), shape.First("imagedata").Attr("id"))]
	d.marginPictures[shape.Attr("id")] = d.convertBackdrop(part, width, height)
}

// convertBackdrop returns the image in a part, which the sheet displays behind its cells.
func (d *xlsxDrawing) convertBackdrop(part string, width, height float64) []Block {
	picture := d.p.findPicture(part)
	picture.IsBackdrop = true
	return d.out.appendMeasured(nil, picture, width, height)
}
