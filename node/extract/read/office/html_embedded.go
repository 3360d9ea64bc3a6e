package office

import (
	"cmp"
	"encoding/base64"
	"strings"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/cascade"
)

// embeddedElements are the elements that display something other than HTML text.
var embeddedElements = setOf("img svg math iframe frame object embed canvas")

// convertEmbedded converts one of embeddedElements, or records it as omitted.
func (w *htmlConverter) convertEmbedded(e element) {
	w.text.separateDigits()
	width, height := e.length("width"), e.length("height")
	switch {
	case e.style.IsInvisible():
	case e.Data == "math":
		w.write(w.document.formatMathML(w.toMarkup(e)), e.style)
	case e.Data == "svg":
		w.convertSVG(e)
	case e.Data == "img":
		w.convertImage(e, width, height)
	case width >= 0 && width <= maxIconSide, height >= 0 && height <= maxRuleWidth:
	default:
		w.document.omit(omittedObject)
	}
	w.text.separateDigits()
}

// length returns the "width" or "height" of e in points, or -1 if e states no absolute length.
func (e element) length(name string) float64 {
	stated := cmp.Or(e.style.Declared(name), e.attribute(name))
	if pixels, ok := parseLength(strings.TrimSuffix(stated, "px")); ok {
		return pixels * pointsPerPixel
	}
	return cmp.Or(parsePoints(stated), -1)
}

// convertImage appends an image that the file contains. A linked image is never fetched. It counts as omitted if it is
// displayed as large as a document, unless it is an attachment of the same e-mail.
func (w *htmlConverter) convertImage(e element, width, height float64) {
	const minDocumentWidth, minDocumentHeight = 200, 400 // points
	source, _ := cascade.Attribute(e.Node, "src")
	if kind, encoded, _ := strings.Cut(source, ";base64,"); strings.HasPrefix(kind, "data:") {
		data, err := base64.StdEncoding.DecodeString(strings.Join(strings.Fields(encoded), ""))
		var own Document
		if blocks := own.appendImage(nil, data, width, height); err == nil && len(own.Omitted) == 0 && !own.HasUnreadLogo {
			w.out = append(w.out, blocks...)
			return
		}
	}
	switch {
	case strings.HasPrefix(source, "cid:"), width >= 0 && width <= maxIconSide, height >= 0 && height <= maxRuleWidth:
	case width >= minDocumentWidth && height >= minDocumentHeight:
		w.document.omit(omittedImage)
	default:
		w.document.HasUnreadLogo = true
	}
}

// convertSVG converts the text of a drawing.
func (w *htmlConverter) convertSVG(e element) {
	for k := range w.children(e) {
		switch {
		case k.Type != html.ElementNode, k.Data == "defs", k.Data == "symbol", k.attribute("display") == "none":
		case k.Data == "text", k.Data == "foreignObject":
			w.convertBlock(k)
		case k.Data == "image":
			w.convertImage(k, k.length("width"), k.length("height"))
		default:
			w.convertSVG(k)
		}
	}
}

// toMarkup returns the displayed elements and text of e as an XML tree.
func (p *htmlPage) toMarkup(e element) *markup.Node {
	n := &markup.Node{Name: e.Data}
	var text strings.Builder
	for k := range p.children(e) {
		if k.Type == html.ElementNode {
			n.Kids = append(n.Kids, p.toMarkup(k))
		} else if !k.style.HidesText() {
			text.WriteString(k.Data)
		}
	}
	n.Text = text.String()
	return n
}

// breakPage begins a new page if the style of e asks for that on the side "before" or "after".
func (w *htmlConverter) breakPage(e element, side string) {
	if e.Type != html.ElementNode {
		return
	}
	switch cmp.Or(e.style.Declared("break-"+side), e.style.Declared("page-break-"+side)) {
	case "always", "page", "left", "right":
		w.endParagraph()
		w.out = append(w.out, pageBreak())
	}
}
