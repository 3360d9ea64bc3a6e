// Package cascade computes the CSS properties that decide whether and how the text of an HTML element is displayed.
//
// It applies style elements and style attributes as a browser does on a desktop screen, with specificity, inheritance,
// !important and media queries. It loads nothing, and ignores variables, nested rules and selectors that Cascadia does
// not know. Its work is bounded.
package cascade

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/tdewolff/parse/v2"
	"github.com/tdewolff/parse/v2/css"
	"golang.org/x/net/html"
)

// MaxSteps limits the comparisons of selectors with elements in one document.
const MaxSteps = 50_000_000

// ErrTooComplex is returned for a document that needs more than MaxSteps.
var ErrTooComplex = errors.New("the style sheets are too complex")

// Sheet holds the style rules of a document.
type Sheet struct {
	rules      map[string][]rule // by the key of their selector
	count      int
	steps      int
	siblings   map[*html.Node]int           // the number of children of an element
	inline     map[string]map[string]string // the results of cascade for elements that no rule matches, by style attribute
	quirks     bool                         // the document has no doctype
	incomplete bool                         // the document loads further rules
}

type rule struct {
	selector
	order        int
	declarations []declaration
}

type declaration struct {
	property, value string
	important       bool
}

// New returns the rules in the style elements of the document root.
func New(root *html.Node) *Sheet {
	s := &Sheet{rules: map[string][]rule{}, siblings: map[*html.Node]int{}, inline: map[string]map[string]string{}, quirks: true}
	for n := range root.Descendants() {
		s.quirks = s.quirks && n.Type != html.DoctypeNode
		s.incomplete = s.incomplete || n.Type == html.ElementNode && loadsStyles(n)
		if n.Type == html.ElementNode && n.Data == "style" && n.FirstChild != nil && n.Parent.Data != "template" {
			if media, _ := Attribute(n, "media"); matchesMedia(media) {
				s.parse(n.FirstChild.Data)
			}
		}
	}
	return s
}

// Err returns ErrTooComplex if s has stopped applying its rules.
func (s *Sheet) Err() error {
	if s.steps > MaxSteps {
		return ErrTooComplex
	}
	return nil
}

// Attribute returns the value of an attribute of n, and whether n has the attribute.
func Attribute(n *html.Node, key string) (value string, ok bool) {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val, true
		}
	}
	return "", false
}

// parse adds the rules of a style sheet.
func (s *Sheet) parse(text string) {
	var selectors []css.Token
	var declarations []declaration
	open, ignoredFrom := 0, 0 // numbers of enclosing blocks; ignoredFrom is 0 outside blocks that do not apply
	for p := css.NewParser(parse.NewInputString(text), false); ; {
		switch kind, _, data := p.Next(); kind {
		case css.ErrorGrammar:
			if !p.HasParseError() {
				return
			}
		case css.BeginAtRuleGrammar, css.BeginRulesetGrammar:
			open++
			if ignoredFrom == 0 && (selectors != nil || kind == css.BeginAtRuleGrammar && !applies(string(data), join(p.Values()))) {
				ignoredFrom = open
			} else if ignoredFrom == 0 && kind == css.BeginRulesetGrammar {
				selectors = append([]css.Token{}, p.Values()...)
			}
		case css.DeclarationGrammar:
			if ignoredFrom == 0 && selectors != nil {
				declarations = appendDeclaration(declarations, string(data), p.Values())
			}
		case css.EndAtRuleGrammar, css.EndRulesetGrammar:
			if ignoredFrom == 0 {
				s.addRules(selectors, declarations)
				selectors, declarations = nil, nil
			} else if ignoredFrom == open {
				ignoredFrom = 0
			}
			open = max(open-1, 0)
		}
	}
}

// applies reports whether the rules within an at-rule apply.
func applies(name, prelude string) bool {
	return name == "@media" && matchesMedia(prelude) || name == "@layer" || name == "@supports" && !strings.HasPrefix(prelude, "not")
}

// join returns the text of tokens.
func join(tokens []css.Token) string {
	var text strings.Builder
	for _, t := range tokens {
		text.Write(t.Data)
	}
	return strings.TrimSpace(text.String())
}

// appendDeclaration appends a declaration to list, with a shorthand replaced by the properties that Style needs.
func appendDeclaration(list []declaration, property string, tokens []css.Token) []declaration {
	const maxValueBytes = 1000 // a value is interpreted for each element
	if !isRelevant(property) {
		return list
	}
	value, important := join(tokens), false
	if at := len(value) - len("!important"); at >= 0 && strings.EqualFold(value[at:], "!important") {
		value, important = strings.TrimSpace(value[:at]), true
	}
	if property != "content" {
		value = strings.ToLower(value)
	}
	if value != "" && len(value) <= maxValueBytes {
		expandShorthand(property, value, func(property, value string) { list = append(list, declaration{property, value, important}) })
	}
	return list
}

// addRules adds a rule for each selector in a list.
func (s *Sheet) addRules(list []css.Token, declarations []declaration) {
	if len(declarations) == 0 {
		return
	}
	for _, sel := range parseSelectors(list) {
		s.count++
		s.rules[sel.key] = append(s.rules[sel.key], rule{sel, s.count, declarations})
	}
}

// findRules returns the rules that match n or its pseudo-elements, from the weakest to the strongest.
func (s *Sheet) findRules(n *html.Node) (found []rule) {
	if s.count == 0 {
		return nil
	}
	id, _ := Attribute(n, "id")
	classes, _ := Attribute(n, "class")
	keys := []string{"", n.Data, "#" + id}
	for class := range strings.FieldsSeq(classes) {
		keys = append(keys, "."+class)
	}
	for _, key := range keys {
		for _, r := range s.rules[key] {
			if s.Err() != nil {
				return nil
			}
			if s.matches(r.compounds, n) {
				found, s.steps = append(found, r), s.steps+len(r.declarations)
			}
		}
	}
	slices.SortFunc(found, func(a, b rule) int {
		return cmp.Or(slices.Compare(a.specificity[:], b.specificity[:]), a.order-b.order)
	})
	return found
}

// cascade returns the winning value of each property that is declared for n. The properties of a pseudo-element have
// a prefix such as "before:". The result must not be modified.
func (s *Sheet) cascade(n *html.Node) map[string]string {
	const maxCached = 1000
	rules := s.findRules(n)
	text, _ := Attribute(n, "style")
	if len(rules) > 0 {
		return winningValues(rules, text)
	}
	values, ok := s.inline[text] // the cells of an exported table repeat a few styles
	if !ok {
		if values = winningValues(nil, text); len(s.inline) < maxCached {
			s.inline[text] = values
		}
	}
	return values
}

// winningValues returns the value of each property in rules and in the style attribute text.
func winningValues(rules []rule, text string) map[string]string {
	if text != "" {
		rules = append(rules, rule{declarations: parseInline(text)})
	}
	if len(rules) == 0 {
		return nil
	}
	values := map[string]string{}
	for _, important := range []bool{false, true} {
		for _, r := range rules {
			for _, d := range r.declarations {
				if d.important == important {
					values[r.prefix+d.property] = d.value
				}
			}
		}
	}
	return values
}

// parseInline returns the declarations of a style attribute.
func parseInline(text string) (list []declaration) {
	for p := css.NewParser(parse.NewInputString(text), true); ; {
		switch kind, _, data := p.Next(); {
		case kind == css.DeclarationGrammar:
			list = appendDeclaration(list, string(data), p.Values())
		case kind == css.ErrorGrammar && !p.HasParseError():
			return list
		}
	}
}
