package cascade

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// Style is the computed style of an element. The zero Style is that of the root's parent.
type Style struct {
	// Removed reports that neither the element nor any descendant is displayed.
	Removed bool
	// Display is the declared value of the property display, or "".
	Display string

	Bold, Italic, Raised, Struck bool
	// WhiteSpace and ListStyle are the inherited values of white-space and list-style-type, or "".
	WhiteSpace, ListStyle string
	// Font is the first of the inherited font families, or "".
	Font string

	invisible, tiny bool
	ink, ground     colour.Colour // of the text and of its background
	declared        map[string]string
}

// HidesText reports whether the element's own text cannot be seen, although that of a descendant may be.
func (s Style) HidesText() bool { return s.invisible || s.tiny || s.Contrast() == colour.Invisible }

// IsInvisible reports whether the property visibility hides the element.
func (s Style) IsInvisible() bool { return s.invisible }

// IsTiny reports whether the element's text is too small to be seen or to take up space.
func (s Style) IsTiny() bool { return s.tiny }

// Declared returns the winning declaration of a property for the element itself, or "".
func (s Style) Declared(property string) string { return s.declared[property] }

// IsSpaced reports whether the element keeps a distance from the text on its "left" or "right" side.
func (s Style) IsSpaced(side string) bool {
	return isPositive(s.declared["margin-"+side]) || isPositive(s.declared["padding-"+side]) || s.declared["margin-"+side] == "auto" ||
		s.isOutOfFlow() || strings.HasPrefix(s.Display, "inline-") && s.HasWidth()
}

// HasWidth reports whether the element's width does not follow from its content.
func (s Style) HasWidth() bool {
	return slices.ContainsFunc([]string{"width", "min-width", "flex-basis", "flex-grow"}, func(p string) bool { return isPositive(s.declared[p]) })
}

func (s Style) isOutOfFlow() bool {
	float, position := s.declared["float"], s.declared["position"]
	return float == "left" || float == "right" || position == "absolute" || position == "fixed"
}

// Content returns the literal text that the pseudo-element "before" or "after" adds.
func (s Style) Content(pseudoElement string) string {
	content := s.declared[pseudoElement+":content"]
	if content == "" || s.declared[pseudoElement+":display"] == "none" || !onlyStrings.MatchString(content) {
		return ""
	}
	var text strings.Builder
	for _, literal := range quotedString.FindAllString(content, -1) {
		text.WriteString(unescape(literal[1 : len(literal)-1]))
	}
	return text.String()
}

// Compute returns the style of the element n, whose parent has the given style.
func (s *Sheet) Compute(n *html.Node, parent Style) Style {
	style := parent
	style.declared = s.cascade(n)
	style.Display = style.declared["display"]
	if n.Data != "html" && n.Data != "body" { // a whole page is hidden only until a script shows it
		style.Removed = style.isRemoved(n)
		switch visibility := style.declared["visibility"]; visibility {
		case "hidden", "collapse", "visible", "initial":
			style.invisible = visibility == "hidden" || visibility == "collapse"
		}
	}
	style.applyFontSize(n, s.quirks)
	style.applyEmphasis(n)
	style.applyColours(n, s)
	if n.Data == "pre" || n.Data == "textarea" {
		style.WhiteSpace = "pre"
	} else if n.Data == "ol" || n.Data == "ul" {
		style.ListStyle = ""
	}
	face, _ := Attribute(n, "face")
	style.Font, _, _ = strings.Cut(inherit(cmp.Or(style.declared["font-family"], face), style.Font), ",")
	style.WhiteSpace = inherit(style.declared["white-space"], style.WhiteSpace)
	style.ListStyle = inherit(style.declared["list-style-type"], style.ListStyle)
	return style
}

// inherit returns the declared value of a property, or else the inherited value.
func inherit(declared, inherited string) string {
	if declared == "" || declared == "inherit" || declared == "unset" {
		return inherited
	}
	return declared
}

// isRemoved reports whether n has no box, or a box that is transparent, clipped away or far outside the page.
func (s Style) isRemoved(n *html.Node) bool {
	const farOutside = -999 // pixels
	atMost := func(limit float64, properties ...string) bool {
		return slices.ContainsFunc(properties, func(property string) bool {
			x, ok := pixels(s.declared[property])
			return ok && x <= limit
		})
	}
	_, hidden := Attribute(n, "hidden")
	_, open := Attribute(n, "open")
	if s.Display == "none" || s.Display == "" && (hidden || n.Data == "dialog" && !open) {
		return true
	}
	if s.declared == nil {
		return false
	}
	clips := (s.declared["overflow"] == "hidden" || s.declared["overflow"] == "clip") && !s.canGrow(n)
	isPositioned := s.declared["position"] != "" && s.declared["position"] != "static"
	return atMost(colour.MinOpacity, "opacity") && s.declared["animation"] == "" || clips && atMost(1, "height", "max-height", "width", "max-width") ||
		isPositioned && atMost(farOutside, "left", "top") || atMost(farOutside, "text-indent") || emptyClip.MatchString(s.declared["clip"])
}

// canGrow reports whether the box of n may be larger than its declared width and height.
func (s Style) canGrow(n *html.Node) bool {
	return slices.Contains([]string{"td", "th", "tr", "table"}, n.Data) || strings.HasPrefix(s.Display, "table") ||
		isPositive(s.declared["flex-grow"]) || isPositive(s.declared["min-width"])
}

// applyFontSize records whether the text of n is too small to be seen.
func (s *Style) applyFontSize(n *html.Node, quirks bool) {
	size := s.declared["font-size"]
	x, isLength := pixels(size)
	_, hasSize := Attribute(n, "size")
	isRelative := strings.HasSuffix(size, "%") || strings.HasSuffix(size, "em") && !strings.HasSuffix(size, "rem") || size == "inherit" || size == "smaller"
	switch {
	case isLength && x <= 2:
		s.tiny = true
	case size != "" && !isRelative, size == "" && (n.Data == "table" && quirks || n.Data == "font" && hasSize):
		s.tiny = false
	}
}

// applyEmphasis sets whether the text of n is bold, italic, raised or struck out.
func (s *Style) applyEmphasis(n *html.Node) {
	line, align := s.declared["text-decoration-line"], s.declared["vertical-align"]
	if strings.HasPrefix(s.Display, "inline-") || s.isOutOfFlow() { // a line is not drawn through these
		s.Struck = false
	}
	isInline := s.Display == "inline" || s.Display == "inline-block"
	switch n.Data {
	case "b", "strong", "th", "h1", "h2", "h3", "h4", "h5", "h6":
		s.Bold = true
	case "i", "em", "cite":
		s.Italic = true
	case "s", "strike", "del":
		line = cmp.Or(line, "line-through")
	case "sup":
		s.Raised = true
	case "span", "small", "a", "font":
		isInline = isInline || s.Display == ""
	}
	s.Struck = s.Struck || strings.Contains(line, "line-through")
	if weight := inherit(s.declared["font-weight"], ""); weight != "" {
		number, _ := strconv.Atoi(weight) // 0 for a keyword
		s.Bold = strings.HasPrefix(weight, "bold") || number >= 600
	}
	if slant := inherit(s.declared["font-style"], ""); slant != "" {
		s.Italic = slant != "normal"
	}
	top, _ := pixels(s.declared["top"])
	isLifted := !s.HasWidth() && (align == "top" || align == "text-top" || isPositive(align) || top < 0 && s.declared["position"] == "relative")
	s.Raised = s.Raised || isInline && (align == "super" || isLifted && isSuffix(n) && (n.Data == "small" || isReduced(s.declared["font-size"])))
}

// isSuffix reports whether n holds only a few characters, which follow other content without a space. Longer text at the
// top of its line is a column, not a superscript.
func isSuffix(n *html.Node) bool {
	const maxBytes = 3
	text, previous := n.FirstChild, n.PrevSibling
	return text != nil && text.NextSibling == nil && text.Type == html.TextNode && len(text.Data) <= maxBytes &&
		previous != nil && (previous.Type != html.TextNode || strings.TrimRight(previous.Data, " \t\r\n") == previous.Data)
}

// isReduced reports whether a font size is smaller than that of ordinary text.
func isReduced(size string) bool {
	if percent, ok := strings.CutSuffix(size, "%"); ok {
		x, _ := strconv.ParseFloat(percent, 64) // 0 for a malformed number
		return x < 100
	}
	x, ok := pixels(size)
	return ok && (x < 12 || x < fontPixels && strings.HasSuffix(size, "em")) || strings.Contains(size, "small")
}

// relevant lists the properties that Style uses, and their shorthands.
var relevant = strings.Fields(`display visibility opacity animation overflow clip position left top text-indent float
	color background background-color background-image text-shadow margin-top
	font-family break-before break-after page-break-before page-break-after
	width min-width max-width height max-height margin margin-left margin-right padding padding-left padding-right
	font font-size font-weight font-style text-decoration text-decoration-line vertical-align white-space content list-style list-style-type
	flex flex-basis flex-grow flex-direction flex-wrap flex-flow justify-content gap column-gap grid-template-columns grid-auto-flow grid-column`)

func isRelevant(property string) bool { return slices.Contains(relevant, property) }

// expandShorthand calls set for a property, or for the relevant properties of which it is the shorthand.
func expandShorthand(property, value string, set func(property, value string)) {
	parts := strings.Fields(value)
	if len(parts) == 0 {
		return
	}
	switch property {
	case "background": // anything but a plain colour counts as an unknown one
		set("background-color", value)
	case "margin", "padding":
		set(property+"-top", parts[0])
		set(property+"-right", parts[min(1, len(parts)-1)])
		set(property+"-left", parts[[]int{0, 1, 1, 3}[min(len(parts), 4)-1]])
	case "font":
		size := "medium"
		if m := fontSize.FindStringSubmatch(value); m != nil {
			size = m[1]
		}
		set("font-size", size)
		set("font-weight", cmp.Or(fontWeight.FindString(value), "normal"))
	case "text-decoration":
		set("text-decoration-line", value)
	case "list-style":
		set("list-style-type", parts[max(0, slices.IndexFunc(parts, func(part string) bool { return part != "inside" && part != "outside" }))])
	case "flex":
		set("flex-grow", parts[0])
		set("flex-basis", parts[len(parts)-1])
	case "flex-flow":
		set("flex-direction", value)
		set("flex-wrap", value)
	case "gap":
		set("column-gap", parts[len(parts)-1])
	default:
		set(property, value)
	}
}

const (
	fontPixels = 16
	quoted     = `"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'`
)

var (
	unitPixels   = map[string]float64{"": 1, "px": 1, "pt": 4. / 3, "em": fontPixels, "rem": fontPixels, "ch": fontPixels / 2, "mm": 3.78, "cm": 37.8, "in": 96}
	fontSize     = regexp.MustCompile(`(?:^|\s)(0|[\d.]+(?:[a-z]+|%))(?:[/\s]|$)`)
	fontWeight   = regexp.MustCompile(`\b(?:bold|[1-9]00)\b`)
	emptyClip    = regexp.MustCompile(`^rect\((?:[01](?:px)?[, ]*){4}\)$`)
	quotedString = regexp.MustCompile(quoted)
	onlyStrings  = regexp.MustCompile(`^(?:\s*(?:` + quoted + `))+$`)
	hexEscape    = regexp.MustCompile(`\\[[:xdigit:]]`)
	escape       = regexp.MustCompile(`\\(?:[[:xdigit:]]{1,6} ?|.)`)
)

// pixels returns a length in pixels. ok is false for a keyword, and for a percentage other than 0.
func pixels(length string) (x float64, ok bool) {
	number := strings.TrimRight(length, "abcdefghijklmnopqrstuvwxyz%")
	if number == "" {
		return 0, false
	}
	x, err := strconv.ParseFloat(number, 64)
	factor, known := unitPixels[length[len(number):]]
	return x * factor, err == nil && (known || x == 0)
}

// isPositive reports whether value is a number, length or percentage above 0.
func isPositive(value string) bool {
	x, _ := pixels(strings.TrimSuffix(value, "%"))
	return x > 0
}

// unescape resolves the backslash escapes of a CSS identifier or string.
func unescape(text string) string {
	return escape.ReplaceAllStringFunc(text, func(sequence string) string {
		if code, err := strconv.ParseInt(strings.TrimSpace(sequence[1:]), 16, 32); err == nil {
			return string(rune(code))
		}
		return sequence[1:]
	})
}
