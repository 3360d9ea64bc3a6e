package jsonschema

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	validator "github.com/santhosh-tekuri/jsonschema/v6"
)

// pattern is a regular expression of a schema, compiled on first use. Go's expressions run in linear time, and so have no
// lookarounds. The lookaheads that follow an initial ^ are checked as expressions of their own, and others are left out.
// An expression that Go cannot compile even then matches everything.
type pattern struct {
	source     string
	conditions func() []condition
}

// condition is an expression that a text must match or, if isNegated is set, must not match.
type condition struct {
	*regexp.Regexp
	isNegated bool
}

var (
	unicodeEscape = regexp.MustCompile(`\\u(?:([0-9a-fA-F]{4})|\{([0-9a-fA-F]+)\})`)
	lookaround    = regexp.MustCompile(`^\(\?<?[=!]`)
)

func newPattern(source string) (validator.Regexp, error) {
	return pattern{source, sync.OnceValue(func() (conditions []condition) {
		if len(source) > maxPattern {
			return nil
		}
		add := func(expression string, isNegated bool) {
			if re, err := regexp.Compile(unicodeEscape.ReplaceAllString(expression, `\x{$1$2}`)); err == nil {
				conditions = append(conditions, condition{re, isNegated})
			}
		}
		rest, lookaheads := cutLookarounds(source)
		add(rest, false)
		for _, group := range lookaheads {
			add("^(?:"+group[len("(?="):], strings.HasPrefix(group, "(?!"))
		}
		return conditions
	})}, nil
}

func (p pattern) String() string { return p.source }

func (p pattern) MatchString(s string) bool {
	return !slices.ContainsFunc(p.conditions(), func(c condition) bool { return c.MatchString(s) == c.isNegated })
}

// cutLookarounds returns an expression without lookarounds that matches at least what source matches. It also returns
// the lookaheads, with their parentheses, that every match must satisfy at the start of the text.
func cutLookarounds(source string) (rest string, leading []string) {
	var out strings.Builder
	depth, inClass, hasAlternatives := 0, false, false
	cutFrom, cutDepth := -1, 0 // of the lookaround that is being left out
	for i := 0; i < len(source); i++ {
		start := i
		switch c := source[i]; {
		case c == '\\':
			i = min(i+1, len(source)-1)
		case inClass || c == '[':
			inClass = c != ']'
		case c == '|' && depth == 0:
			hasAlternatives = true
		case c == '(':
			if cutFrom < 0 && lookaround.MatchString(source[i:]) {
				cutFrom, cutDepth = i, depth
			}
			depth++
		case c == ')':
			if depth--; cutFrom >= 0 && depth == cutDepth {
				if out.String() == "^" && source[cutFrom+2] != '<' {
					leading = append(leading, source[cutFrom:i+1])
				}
				cutFrom = -1
				continue
			}
		}
		if cutFrom < 0 {
			out.WriteString(source[start : i+1])
		}
	}
	if hasAlternatives {
		leading = nil
	}
	return out.String(), leading
}
