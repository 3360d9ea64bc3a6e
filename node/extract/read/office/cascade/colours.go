package cascade

import (
	"cmp"
	"strings"

	"golang.org/x/net/html"

	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// Contrast returns the visibility that the element's text has by its colour.
func (s Style) Contrast() colour.Visibility { return s.ink.On(s.ground) }

// loadsStyles reports whether the element n may add rules that are not in the document.
func loadsStyles(n *html.Node) bool {
	relation, _ := Attribute(n, "rel")
	_, hasSource := Attribute(n, "src")
	return n.Data == "link" && strings.EqualFold(relation, "stylesheet") || n.Data == "script" && hasSource ||
		n.Data == "style" && n.FirstChild != nil && strings.Contains(n.FirstChild.Data, "@import")
}

// applyColours sets the colours of the text of n and of its background.
func (s *Style) applyColours(n *html.Node, sheet *Sheet) {
	attribute := func(key string) string {
		value, _ := Attribute(n, key)
		return value
	}
	switch n.Data {
	case "a", "button", "input", "select", "textarea", "mark": // browsers give these their own colours
		s.ink = colour.Unknown
	case "table":
		if sheet.quirks {
			s.ink = colour.Unknown
		}
	case "font":
		s.ink = cmp.Or(colour.Parse(attribute("color")), s.ink)
	}
	s.ink = cmp.Or(colour.Parse(inherit(s.declared["color"], "")), s.ink)

	has := func(property string) bool { return s.declared[property] != "" && s.declared[property] != "none" }
	isDecorated := has("background-image") || attribute("background") != "" || has("text-shadow") ||
		has("before:background-color") || has("after:background-color")
	mayOverlap := has("position") && s.declared["position"] != "static" || strings.HasPrefix(s.declared["margin-top"], "-")
	mayHaveOtherRules := sheet.incomplete && attribute("class")+attribute("id") != ""
	own := cmp.Or(colour.ParseBackground(s.declared["background-color"]), colour.ParseBackground(attribute("bgcolor")))
	if s.ground = cmp.Or(own, s.ground); isDecorated || mayHaveOtherRules || own == 0 && mayOverlap {
		s.ground = colour.Unknown
	}
}
