package office

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/markup"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// odfStyle is an OpenDocument style, including what it inherits.
type odfStyle struct {
	format     textFormat
	isTitle    bool
	unnumbered bool // the style turns off the numbering of headings

	master                  string // the master page that the paragraph or table begins
	firstNumber             int    // see section
	breakBefore, breakAfter string
}

type odfStyleName struct{ family, name string }

// odfStyles holds the styles of an OpenDocument file.
type odfStyles struct {
	declared map[odfStyleName]*markup.Node
	resolved map[odfStyleName]odfStyle
	lists    map[string]odfListStyle
	outline  odfListStyle // the numbering of headings

	masters     map[string]*markup.Node // the master pages by name
	firstMaster *markup.Node
}

// newODFStyles collects the styles in the XML parts of a file. A later part overrides an earlier one.
func newODFStyles(parts ...*markup.Node) *odfStyles {
	s := &odfStyles{declared: map[odfStyleName]*markup.Node{}, resolved: map[odfStyleName]odfStyle{}, lists: map[string]odfListStyle{}}
	s.masters = map[string]*markup.Node{}
	for _, part := range parts {
		for n := range part.At("*/master-styles/master-page") {
			s.masters[n.Attr("name")], s.firstMaster = n, cmp.Or(s.firstMaster, n)
		}
		for n := range part.At("*/styles|automatic-styles/*") {
			switch n.Name {
			case "style":
				s.declared[odfStyleName{n.Attr("family"), n.Attr("name")}] = n
			case "list-style":
				s.lists[n.Attr("name")] = newODFListStyle(n)
			case "outline-style":
				s.outline = newODFListStyle(n)
				s.lists[n.Attr("name")] = s.outline
			}
		}
	}
	return s
}

// resolve returns the style with the given family and name. depth is the number of styles that are being resolved.
func (s *odfStyles) resolve(family, name string, depth int) odfStyle {
	key := odfStyleName{family, name}
	style, known := s.resolved[key]
	if known || name == "" || depth > maxStyleDepth {
		return style
	}
	n := s.declared[key]
	style = s.resolve(family, n.Attr("parent-style-name"), depth+1)
	if n.HasAttr("master-page-name") {
		style.master = n.Attr("master-page-name")
	}
	properties := n.First("paragraph-properties|table-properties|table-row-properties")
	style.firstNumber = properties.Int("page-number")
	style.breakBefore = cmp.Or(properties.Attr("break-before"), style.breakBefore)
	style.breakAfter = cmp.Or(properties.Attr("break-after"), style.breakAfter)
	style.isTitle = style.isTitle || name == "Title"
	if n.HasAttr("list-style-name") {
		style.unnumbered = n.Attr("list-style-name") == ""
	}
	style.format = style.format.with(odfFormat(n.First("text-properties")))
	if style.format.ground = cmp.Or(odfBackground(n), style.format.ground); n.First("map") != nil {
		style.format.ground = colour.Unknown // a condition selects another style
	}
	if n.First("table-properties").Attr("display") == "false" {
		style.format.hidden = true
	}
	s.resolved[key] = style
	return style
}

// odfFormat returns the formatting in a text-properties element.
func odfFormat(n *markup.Node) (f textFormat) {
	f.font = cmp.Or(n.Attr("font-family"), strings.TrimSuffix(n.Attr("font-name"), "1")) // Symbol1 is a variant of Symbol
	if weight := n.Attr("font-weight"); weight != "" {
		f.set(doc.StyleBold, weight == "bold" || n.Int("font-weight") >= 600)
	}
	if slant := n.Attr("font-style"); slant != "" {
		f.set(doc.StyleItalic, slant != "normal")
	}
	if line := cmp.Or(n.Attr("text-line-through-style"), n.Attr("text-line-through-type")); line != "" {
		f.set(doc.StyleStruck, line != "none")
	}
	if position := n.Attr("text-position"); position != "" {
		percent, _, _ := strings.Cut(position, "%")
		rise, _ := strconv.ParseFloat(percent, 64) // 0 for a keyword
		f.set(doc.StyleRaised, strings.HasPrefix(position, "super") || rise >= 20)
	}
	if display := n.Attr("display"); display != "" {
		f.hidden, f.mentionsHidden = display == "none", true
	}
	if points, ok := strings.CutSuffix(n.Attr("font-size"), "pt"); ok {
		f.size, _ = strconv.ParseFloat(points, 64) // 0 for a malformed number
	}
	if f.ink = colour.Parse(n.Attr("color")); isTrue(n.Attr("use-window-font-color")) {
		f.ink = colour.Unknown
	}
	return f
}

// odfBackground returns the background that a style sets, or 0.
func odfBackground(style *markup.Node) (ground colour.Colour) {
	for properties := range style.At("*") {
		own := colour.ParseBackground(properties.Attr("background-color"))
		if fill := properties.Attr("fill"); fill == "solid" {
			own = cmp.Or(colour.Parse(properties.Attr("fill-color")), colour.Unknown)
		} else if fill != "" && fill != "none" || properties.First("background-image").HasAttr("href") {
			own = colour.Unknown
		}
		ground = cmp.Or(own, ground)
	}
	return ground
}

// odfPageBackground returns the background of text whose styles set none. It is unknown if drawings, conditional formats
// or the styles of pages and sections may paint another one.
func odfPageBackground(parts ...*markup.Node) colour.Colour {
	for _, part := range parts {
		if hasDescendant(part, "frame", "custom-shape", "rect", "polygon", "path", "ellipse", "conditional-format") {
			return colour.Unknown
		}
		for _, n := range part.All("*/automatic-styles/*", "*/automatic-styles/page-layout/*") {
			isArea := n.Name != "style" || n.Attr("family") == "section" || n.Attr("family") == "drawing-page"
			if ground := odfBackground(n); isArea && ground != 0 && ground != colour.White {
				return colour.Unknown
			}
		}
	}
	return 0
}

// odfLevel defines one level of a list.
type odfLevel struct {
	prefix, suffix string
	first          string // see formatOrdinal; empty if the level has no numbers
	start, shown   int    // shown is the number of levels whose numbers the marker has
}

// odfListStyle holds the levels of a list, from 0.
type odfListStyle map[int]odfLevel

func newODFListStyle(n *markup.Node) odfListStyle {
	style := odfListStyle{}
	for k := range n.At("*") {
		level := odfLevel{prefix: bullet}
		if k.Name == "list-level-style-number" || k.Name == "outline-level-style" {
			level = odfLevel{k.RawAttr("num-prefix"), k.RawAttr("num-suffix"), k.Attr("num-format"), 1, max(k.Int("display-levels"), 1)}
		}
		if k.Attr("start-value") != "" {
			level.start = k.Int("start-value")
		}
		if len(level.prefix)+len(level.suffix) <= maxMarkerBytes {
			style[k.Int("level")-1] = level
		}
	}
	return style
}

// next counts an item at the 0-based level and returns its marker, which may be empty.
func (s odfListStyle) next(counter *listCounter, level int) string {
	if s == nil {
		return ""
	}
	own := s[level]
	counter.advance(level, own.start)
	var numbers []string
	for i := max(level+1-own.shown, 0); i <= level; i++ {
		if n := counter.number(i, s[i].start); s[i].first != "" && own.first != "" {
			numbers = append(numbers, formatOrdinal(n, s[i].first))
		}
	}
	return cleanMarker(own.prefix + strings.Join(numbers, ".") + own.suffix)
}
