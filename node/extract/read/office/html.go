package office

import (
	"cmp"
	"iter"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office/cascade"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// MaxHTMLBytes is the size limit of an HTML file or the HTML body of an e-mail.
const MaxHTMLBytes = 16 << 20

var errStyles = NewLimitError("the style sheets need more than %d million comparisons: save the document as PDF", cascade.MaxSteps/1_000_000)

// HTML converts an HTML file, or the HTML body of an e-mail, to the blocks that a browser displays.
func HTML(s string) (Document, error) {
	if len(s) > MaxHTMLBytes {
		return Document{}, NewSizeError(MaxHTMLBytes)
	}
	return (&htmlPage{maxElements: maxElements, maxText: maxText, maxColumns: maxColumns}).parse(s)
}

// htmlPage holds what the converters of one document share.
type htmlPage struct {
	maxElements, maxText, maxColumns int

	document  Document
	sheet     *cascade.Sheet
	textBytes int
	tooDeep   bool
	spare     *htmlConverter // finished, and reused for the next cell, because a converter is large

	hiddenWords int
	counted     map[*html.Node]bool // the nodes in hiddenWords, since the children of an element are visited repeatedly

	visit    RowVisitor // if not nil, receives the rows of the tables, which document then lacks
	visitErr error
	tables   int
}

// parse converts the HTML in s.
func (p *htmlPage) parse(s string) (Document, error) {
	if err := checkHTMLSize(s, p.maxElements); err != nil {
		return Document{}, err
	}
	root, err := html.Parse(strings.NewReader(s))
	if err != nil { // a string can be read, so only its depth can be at fault
		return Document{}, errNesting
	}
	p.sheet, p.counted = cascade.New(root), map[*html.Node]bool{}
	blocks := p.convert(element{Node: root}, (*htmlConverter).convertChildren)
	switch {
	case p.sheet.Err() != nil:
		return Document{}, errStyles
	case p.textBytes > p.maxText:
		return Document{}, ErrTextSize
	case p.tooDeep:
		return Document{}, errNesting
	}
	p.document.Blocks, p.document.HiddenWords = blocks, p.hiddenWords
	return p.document, nil
}

// countHidden adds the words in n to the number of hidden words.
func (p *htmlPage) countHidden(n *html.Node) {
	if p.counted[n] || n.Type == html.ElementNode && (undisplayed[n.Data] || embeddedElements[n.Data]) {
		return
	}
	if p.counted[n] = true; n.Type == html.TextNode {
		p.hiddenWords += len(strings.Fields(StripInvisible(n.Data)))
	}
	for k := range n.ChildNodes() {
		p.countHidden(k)
	}
}

// element is a displayed element or text node, with its style.
type element struct {
	*html.Node
	style       cascade.Style
	depth       int
	isHiddenRow bool // only a RowVisitor receives such a row
}

// undisplayed are the elements whose content is never text of the page.
var undisplayed = setOf("head script style title noscript template datalist rp noembed noframes")

// blockElements are the elements that start a new paragraph unless a style says otherwise.
var blockElements = setOf(`p div h1 h2 h3 h4 h5 h6 li ul ol hr blockquote section article header footer main address center pre
	dl dt dd form fieldset legend aside nav figure figcaption caption details summary dialog hgroup menu`)

func setOf(names string) map[string]bool {
	set := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		set[name] = true
	}
	return set
}

// children yields the displayed children of e. An element without a box of its own is replaced by its children.
func (p *htmlPage) children(e element) iter.Seq[element] {
	return func(yield func(element) bool) { p.yieldChildren(e, yield) }
}

func (p *htmlPage) yieldChildren(e element, yield func(element) bool) bool {
	if p.tooDeep = p.tooDeep || e.depth > maxNesting; p.tooDeep || p.textBytes > p.maxText {
		return false
	}
	for n := range e.ChildNodes() {
		k := element{Node: n, style: e.style, depth: e.depth + 1}
		if n.Type == html.ElementNode && !undisplayed[n.Data] {
			k.style = p.sheet.Compute(n, e.style)
		} else if n.Type != html.TextNode {
			continue
		}
		if k.style.Removed && p.visit != nil && n.Type == html.ElementNode && n.Data == "tr" {
			k.style.Removed, k.isHiddenRow = false, true
		}
		if k.style.Removed || n.Type == html.TextNode && k.style.HidesText() {
			p.countHidden(n)
		}
		switch {
		case k.style.Removed:
		case n.Type == html.ElementNode && k.style.Display == "contents":
			if !p.yieldChildren(k, yield) {
				return false
			}
		case !yield(k):
			return false
		}
	}
	return true
}

// attribute returns the value of an attribute in lower case and without spaces, or "" if e lacks the attribute.
func (e element) attribute(key string) string {
	value, _ := cascade.Attribute(e.Node, key)
	return strings.ReplaceAll(strings.ToLower(value), " ", "")
}

// has reports whether e has an attribute.
func (e element) has(key string) bool {
	_, ok := cascade.Attribute(e.Node, key)
	return ok
}

// isBlock reports whether e starts a new paragraph.
func (e element) isBlock() bool {
	if display := e.style.Display; e.Type != html.ElementNode || display == "inline" {
		return false
	} else if display == "block" || display == "flex" || display == "grid" || display == "list-item" || strings.HasPrefix(display, "table") {
		return true
	}
	return blockElements[e.Data]
}

// convert returns the blocks that a new converter collects from e.
func (p *htmlPage) convert(e element, collect func(*htmlConverter, element)) []Block {
	w := p.spare
	if p.spare = nil; w == nil {
		w = new(htmlConverter)
	}
	*w = htmlConverter{htmlPage: p}
	collect(w, e)
	w.endParagraph()
	p.spare = w
	return w.out
}

// htmlConverter collects HTML text into blocks.
type htmlConverter struct {
	*htmlPage
	out  []Block
	text styledText
	gap  string // the space or line break that precedes any further text of the paragraph
	role Block  // the kind, level and marker of the paragraph
	list htmlList
	// rowsEnd is the length of out after the last row of a flexbox or grid.
	rowsEnd int
}

// endParagraph appends the collected text, if any, as a block.
func (w *htmlConverter) endParagraph() {
	if len(w.text.text) > 0 {
		b := w.text.paragraph(w.role)
		w.hiddenWords += w.text.hiddenWords()
		b.Kind, w.role.Marker = cmp.Or(b.Kind, doc.BlockParagraph), ""
		if w.out = append(w.out, b); b.Kind == doc.BlockListItem {
			w.role = Block{}
		}
	}
	w.text, w.gap = styledText{}, ""
}

// convertChildren converts the content of e.
func (w *htmlConverter) convertChildren(e element) {
	w.writeGenerated(e, "before")
	for k := range w.children(e) {
		w.convertNode(k)
	}
	w.writeGenerated(e, "after")
}

// writeGenerated writes the text that a style sheet adds before or after the content of e, without the glyphs of icon
// fonts.
func (w *htmlConverter) writeGenerated(e element, pseudoElement string) {
	if text := e.style.Content(pseudoElement); !strings.ContainsFunc(text, func(r rune) bool { return unicode.Is(unicode.Co, r) }) {
		w.write(text, e.style)
	}
}

// convertNode converts an element or a text node.
func (w *htmlConverter) convertNode(e element) {
	w.breakPage(e, "before")
	defer w.breakPage(e, "after")
	switch {
	case e.Type == html.TextNode:
		w.write(e.Data, e.style)
	case embeddedElements[e.Data]:
		w.convertEmbedded(e)
	case e.Data == "sub" || e.Data == "tspan":
		w.text.separateDigits()
		w.convertContent(e)
		w.text.separateDigits()
	case e.Data == "br":
		if w.gap = "\n"; strings.HasPrefix(e.style.WhiteSpace, "pre") {
			w.write("\n", e.style)
		}
	case e.Data == "input" || e.Data == "select":
		w.write(" "+w.controlText(e)+" ", e.style)
	case e.Data == "table":
		w.endParagraph()
		w.convertTable(e)
	case e.isBlock():
		w.convertBlock(e)
	default:
		isControl := e.Data == "button" || e.Data == "textarea"
		w.separateIf(isControl || e.style.IsSpaced("left") && !e.style.Raised)
		w.convertContent(e)
		w.separateIf(isControl || e.style.IsSpaced("right") && !e.style.Raised)
	}
}

// separateIf puts a space before any further text of the paragraph if isSpaced is true.
func (w *htmlConverter) separateIf(isSpaced bool) {
	if isSpaced {
		w.gap = cmp.Or(w.gap, " ")
	}
}

// convertBlock converts an element that starts a new paragraph.
func (w *htmlConverter) convertBlock(e element) {
	w.endParagraph()
	role, list := w.role, w.list
	switch e.Data {
	case "h1", "h2", "h3", "h4", "h5", "h6":
		w.role.Kind, w.role.Level = doc.BlockHeading, int(e.Data[1]-'0')
	case "pre":
		w.role = Block{Kind: doc.BlockCode, Fixed: true, Size: fixedSize}
	case "ol", "ul", "menu":
		w.list = w.startList(e)
	case "li":
		if w.role = (Block{Marker: w.list.nextMarker(e)}); w.role.Marker != "" {
			w.role.Kind, w.role.Level = doc.BlockListItem, max(w.list.depth, 1)
		}
		list = w.list
	}
	written := len(w.out)
	w.convertContent(e)
	if w.endParagraph(); len(w.out) > written && role.Marker != "" {
		role = Block{}
	}
	if w.role = role; e.Data == "ol" || e.Data == "ul" || e.Data == "menu" {
		w.list = list
	}
}

// htmlSpaces replaces the characters that a browser shows as a space or not at all.
var htmlSpaces = strings.NewReplacer("\r", "", "\u00a0", " ")

// write appends text to the paragraph, with its white space collapsed unless style preserves it.
func (w *htmlConverter) write(text string, style cascade.Style) {
	if text == "" || w.textBytes > w.maxText {
		return
	}
	if style.HidesText() {
		w.separateIf(!style.IsTiny() || strings.ContainsFunc(text, unicode.IsSpace))
		return
	}
	if text = htmlSpaces.Replace(StripInvisible(mapSymbols(text, style.Font))); text == "" {
		return
	}
	flags := setStyle(setStyle(0, doc.StyleBold, style.Bold), doc.StyleItalic, style.Italic)
	flags = setStyle(setStyle(flags, doc.StyleRaised, style.Raised), doc.StyleStruck, style.Struck)
	flags = setStyle(flags, styleDoubtful, style.Contrast() == colour.Doubtful)
	keepsSpaces := style.WhiteSpace == "pre" || style.WhiteSpace == "pre-wrap" || style.WhiteSpace == "break-spaces"
	if keepsSpaces && (len(w.text.text) > 0 || strings.TrimSpace(text) != "") {
		if w.gap == "\n" && strings.HasPrefix(text, "\n") {
			w.gap = ""
		}
		w.writeWord(text, flags)
		return
	}
	for text != "" {
		rest := strings.TrimLeftFunc(text, unicode.IsSpace)
		if space := text[:len(text)-len(rest)]; style.WhiteSpace == "pre-line" && strings.Contains(space, "\n") {
			w.gap = "\n"
		} else {
			w.separateIf(space != "")
		}
		end := strings.IndexFunc(rest, unicode.IsSpace)
		if end < 0 {
			end = len(rest)
		}
		if text = rest[end:]; end > 0 {
			w.writeWord(rest[:end], flags)
		}
	}
}

// writeWord appends the pending gap and word to the paragraph. A gap between words of the same style has that style.
func (w *htmlConverter) writeWord(word string, style doc.TextStyle) {
	if t := &w.text; len(t.text) > 0 {
		if last := len(t.styles) - 1; last >= 0 && t.styles[last].to == len(t.text) && t.styles[last].style == style && w.gap == " " {
			t.write(w.gap, style)
		} else {
			t.write(w.gap, 0)
		}
	}
	w.text.write(word, style)
	w.gap, w.textBytes = "", w.textBytes+len(w.gap)+len(word)
}

// controlText returns what a browser shows in the input or select element e.
func (w *htmlConverter) controlText(e element) string {
	if e.Data == "input" {
		switch e.attribute("type") {
		case "checkbox", "radio":
			return tickBox(e.has("checked"))
		case "hidden", "password":
			return ""
		}
		value, _ := cascade.Attribute(e.Node, "value")
		return value
	}
	var first, selected []string
	for n := range e.Descendants() {
		option := element{Node: n}
		if n.Type != html.ElementNode || n.Data != "option" {
			continue
		}
		text := cmp.Or(n.FirstChild, &html.Node{}).Data
		if option.has("selected") {
			selected = append(selected, text)
		} else if first == nil && !option.has("disabled") {
			first = []string{text}
		}
	}
	if !e.has("multiple") {
		selected = slices.Concat([]string{""}, first, selected)
		selected = selected[len(selected)-1:]
	}
	return strings.Join(selected, ", ")
}
