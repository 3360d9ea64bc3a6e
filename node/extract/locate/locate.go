// Package locate finds a known value on the pages of a document, and ranks its occurrences: whole words as spelled,
// then whole words in another spelling, then parts of words. Callers choose among the occurrences by label, column or click.
package locate

import (
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Grade is how closely an occurrence matches a text. A lower grade is a closer match.
type Grade int

// The grades, with an occurrence of "Nordholm".
const (
	AsSpelled  Grade = iota // Nordholm
	Respelled               // NORDHOLM
	WithinWord              // 2026_nordholm
)

// Rate returns the grade of printed, an occurrence of text between before and after. The case of a text in only capitals
// or only small letters is ignored, because canonical forms and language models produce such texts.
func Rate(before, printed, after, text string) Grade {
	const wordBreaks = " :："
	if value.HasAlnum(before[strings.LastIndexAny(before, wordBreaks)+1:] + after[:strings.IndexAny(after+" ", wordBreaks)]) {
		return WithinWord
	}
	got, want := withoutSeparators(printed), withoutSeparators(text)
	hasOneCase := want == strings.ToUpper(want) || want == strings.ToLower(want)
	if (got == want || hasOneCase && strings.EqualFold(got, want)) && !value.LacksSigns(printed, text) {
		return AsSpelled
	}
	return Respelled
}

func isSeparator(r rune) bool { return !value.IsAlnum(r) && !unicode.IsMark(r) }

func withoutSeparators(s string) string { return strings.Join(strings.FieldsFunc(s, isSeparator), "") }

// Best returns the occurrences with the best grade, in their order.
func Best[T any](all []T, grade func(T) Grade) []T {
	byGrade, best := map[Grade][]T{}, WithinWord
	for _, o := range all {
		g := grade(o)
		byGrade[g], best = append(byGrade[g], o), min(best, g)
	}
	return byGrade[best]
}

// Spell returns the number of leading tokens that spell the beginning of want, and the rest of want. The function
// squashed returns a token in the normal form of want, such as that of [value.Squash].
func Spell[T any](tokens []T, squashed func(T) string, want string) (n int, rest string) {
	for rest = want; n < len(tokens) && rest != "" && strings.HasPrefix(rest, squashed(tokens[n])); n++ {
		rest = rest[len(squashed(tokens[n])):]
	}
	return n, rest
}

// Starts returns the entries of index whose key is a prefix of want, with at most maxKey bytes.
func Starts[T any](index map[string][]T, maxKey int, want string) (out []T) {
	for n := 1; n <= min(len(want), maxKey); n++ {
		out = append(out, index[want[:n]]...)
	}
	return out
}
