package cascade

import (
	"regexp"
	"strings"

	"github.com/andybalholm/cascadia"
	"github.com/tdewolff/parse/v2/css"
	"golang.org/x/net/html"
)

// Cascadia matches the compound selectors. This file follows the combinators between them and counts the steps, because
// Cascadia's search for ancestors takes exponential time in a deep document.

// maxSelectorTokens limits the length of one selector.
const maxSelectorTokens = 200

// selector is a sequence of compound selectors.
type selector struct {
	compounds   []compound
	specificity cascadia.Specificity
	key         string // "#id", ".class" or the tag that a matching element must have, or ""
	prefix      string // of the properties of a pseudo-element
}

// compound is a selector without combinators, such as td.total.
type compound struct {
	cascadia.Sel
	combinator   byte // ' ', '>', '+' or '~', which relates the compound to the previous one
	cost         int  // number of tokens
	countsOthers int  // number of pseudo-classes that look at all siblings
}

// unbounded matches pseudo-classes that search a subtree or contain a combinator.
var unbounded = regexp.MustCompile(`(?i):(?:has|contains|matches)|#=|:not\(.*[^,][ >+~]`)

// parseSelectors returns the supported selectors of a comma-separated list.
func parseSelectors(list []css.Token) (out []selector) {
	splitTokens(list, ",", func(_ byte, tokens []css.Token) {
		if len(tokens) > maxSelectorTokens {
			return
		}
		sel, supported := selector{}, true
		splitTokens(tokens, " >+~", func(combinator byte, tokens []css.Token) {
			text := join(tokens)
			parsed, err := cascadia.ParseWithPseudoElement(text)
			if supported = supported && err == nil && !unbounded.MatchString(text); !supported {
				return
			}
			lower := strings.ToLower(text)
			sel.compounds = append(sel.compounds, compound{parsed, combinator, len(tokens), strings.Count(lower, "-child") + strings.Count(lower, "-of-type")})
			sel.specificity, sel.key = sel.specificity.Add(parsed.Specificity()), findKey(tokens)
			if name := parsed.PseudoElement(); name != "" {
				sel.prefix = name + ":"
			}
		})
		if supported {
			out = append(out, sel)
		}
	})
	return out
}

// splitTokens calls visit for each part of tokens between separators that are outside brackets, and with the separator
// before that part.
func splitTokens(tokens []css.Token, separators string, visit func(separator byte, part []css.Token)) {
	depth, from, separator := 0, 0, byte(0)
	for i, t := range tokens {
		switch t.TokenType {
		case css.FunctionToken, css.LeftParenthesisToken, css.LeftBracketToken:
			depth++
		case css.RightParenthesisToken, css.RightBracketToken:
			depth--
		default:
			if depth == 0 && len(t.Data) == 1 && strings.IndexByte(separators, t.Data[0]) >= 0 {
				visit(separator, tokens[from:i])
				from, separator = i+1, t.Data[0]
			}
		}
	}
	visit(separator, tokens[from:])
}

// findKey returns the key of a compound selector.
func findKey(tokens []css.Token) (key string) {
	for i, t := range tokens {
		switch text := string(t.Data); {
		case t.TokenType == css.ColonToken || t.TokenType == css.LeftBracketToken:
			return key
		case t.TokenType == css.HashToken && !strings.Contains(text, `\`):
			return text
		case t.TokenType == css.IdentToken && i == 0:
			key = strings.ToLower(text)
		case t.TokenType == css.IdentToken && !hexEscape.MatchString(text):
			return "." + unescape(text)
		}
	}
	return key
}

// matches reports whether n matches the last of compounds, in the context that the others require.
func (s *Sheet) matches(compounds []compound, n *html.Node) bool {
	last, before := compounds[len(compounds)-1], compounds[:len(compounds)-1]
	if s.steps++; n.Type != html.ElementNode || !s.spend(last, n) || !last.Match(n) {
		return false
	}
	if len(before) == 0 {
		return true
	}
	for s.Err() == nil {
		if last.combinator == ' ' || last.combinator == '>' {
			n = n.Parent
		} else {
			n = n.PrevSibling
		}
		switch {
		case n == nil:
			return false
		case s.matches(before, n):
			return true
		case n.Type == html.ElementNode && (last.combinator == '>' || last.combinator == '+'):
			return false
		}
	}
	return false
}

// spend counts the steps that a comparison of c with n takes, and reports whether they are within the limit.
func (s *Sheet) spend(c compound, n *html.Node) bool {
	const bytesPerStep, siblingsPerStep = 64, 16
	size := 0
	for _, a := range n.Attr {
		size += len(a.Key) + len(a.Val)
	}
	s.steps += len(n.Attr)/4 + c.cost*(bytesPerStep+size)/(2*bytesPerStep)
	if c.countsOthers > 0 && n.Parent != nil {
		if s.siblings[n.Parent] == 0 {
			for range n.Parent.ChildNodes() {
				s.siblings[n.Parent]++
			}
		}
		s.steps += c.countsOthers * s.siblings[n.Parent] / siblingsPerStep
	}
	return s.Err() == nil
}
