package induction

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// regrouping changes the separators in a code of one pattern, as from "HA8769866" to "HA-8769-866".
type regrouping struct{ from, to string }

// findRegrouping returns the regrouping that turns the code printed into want, if they differ only in separators.
func findRegrouping(printed, want string) (regrouping, bool) {
	if !value.HasDigit(want) || withoutSigns(printed) != withoutSigns(want) {
		return regrouping{}, false
	}
	return regrouping{codePattern(printed), codePattern(want)}, true
}

// apply returns text with its new separators. A text of another pattern is returned unchanged.
func (g regrouping) apply(text string) string {
	if g.from == "" || codePattern(text) != g.from {
		return text
	}
	rest := []rune(withoutSigns(text))
	return strings.Map(func(r rune) rune {
		if !isSign(r) {
			r, rest = rest[0], rest[1:]
		}
		return r
	}, g.to)
}

// misses reports whether g applies to another pattern than that of text, a result of apply.
func (g regrouping) misses(text string) bool { return g.to != "" && codePattern(text) != g.to }

// codePattern returns text with 9 for each digit and A for each letter.
func codePattern(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case isSign(r):
			return r
		case unicode.IsDigit(r):
			return '9'
		}
		return 'A'
	}, text)
}

func withoutSigns(text string) string { return strings.Join(strings.FieldsFunc(text, isSign), "") }
