package locale

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Pattern is a regular expression that includes locale word lists.
type Pattern struct{ *pattern.Pattern }

// placeholder matches a word list reference such as "{taxes}". Braces around lower-case letters have no meaning in
// RE2.
var placeholder = pattern.New(`\{-?[a-z][a-z ]{2,}-?\}`)

// NewPattern returns a regular expression in which a placeholder such as "{taxes}" stands for a word list. The
// placeholder matches any word of that list, in any language. A hyphen allows the word to be part of a longer one:
// "{-taxes}" also matches at the end of a word. The expression is compiled on first use, which panics if expr or a
// list name is invalid.
func NewPattern(expr string) *Pattern { return newPatternByScript(func(bool) string { return expr }) }

// newPatternByScript is like NewPattern for an expression that has a variant for Latin text; see pattern.LazyByScript.
func newPatternByScript(expr func(latinOnly bool) string) *Pattern {
	expand := func(latinOnly bool) func() string {
		return func() string {
			return placeholder.ReplaceAllStringFunc(expr(latinOnly), func(s string) string { return cachedListExpr(Kind(s[1:len(s)-1]), latinOnly) })
		}
	}
	return &Pattern{pattern.LazyByScript(expand(false), expand(true))}
}

// Has reports whether s contains a word from the word list k, such as "taxes", in any language.
func Has(k Kind, s string) bool { return matchersFor(k).has.MatchString(s) }

// HasPrefix reports whether s begins with a word from the word list k, such as "taxes", ignoring leading punctuation.
func HasPrefix(k Kind, s string) bool { return matchersFor(k).begins.matchesEitherScript(s) }

// Is reports whether s consists of one word from the word list k, such as "taxes", ignoring surrounding
// punctuation.
func Is(k Kind, s string) bool { return matchersFor(k).is.matchesEitherScript(s) }

// matchesEitherScript reports whether p matches s, or the other half of a bilingual text such as "发票 Invoice".
func (p *Pattern) matchesEitherScript(s string) bool {
	return p.MatchString(s) || strings.ContainsFunc(s, IsCaseless) && p.MatchString(withoutCaseless(s))
}

// IsExactly reports whether word is in the list k, matching case-sensitively: "de" links the parts of a name,
// whereas "De" begins one.
func IsExactly(k Kind, word string) bool { return matchersFor(k).words()[word] }

// kindMatchers holds the matchers for one word list. Each is built on first use.
type kindMatchers struct {
	has, begins, is *Pattern
	words           func() map[string]bool
}

// mark matches a character that HasPrefix and Is ignore around a word.
const mark = `(?i:[^\p{Latin}\p{Greek}\p{Cyrillic}\p{Lo}\d])`

// latinMark returns mark for Latin text. Compiling mark takes longer than compiling most word lists.
var latinMark = sync.OnceValue(func() string { return pattern.RestrictToLatin(mark) })

func marksExpr(latinOnly bool) string {
	if latinOnly {
		return latinMark() + `*`
	}
	return mark + `*`
}

var matchersByKind = sync.OnceValue(func() map[Kind]*kindMatchers {
	out := map[Kind]*kindMatchers{}
	for k := range Kinds {
		word := "{" + string(k) + "}"
		begins := func(latinOnly bool) string { return `(?i)^` + marksExpr(latinOnly) + word }
		is := func(latinOnly bool) string { return begins(latinOnly) + marksExpr(latinOnly) + `$` }
		out[k] = &kindMatchers{NewPattern(`(?i)` + word), newPatternByScript(begins), newPatternByScript(is),
			sync.OnceValue(func() map[string]bool {
				set := map[string]bool{}
				for _, w := range Words(k) {
					set[w] = true
				}
				return set
			})}
	}
	return out
})

// matchersFor returns the compiled matchers for the word list k. It panics if k is unknown.
func matchersFor(k Kind) *kindMatchers {
	l := matchersByKind()[k]
	if l == nil {
		panic("locale: unknown word list " + string(k))
	}
	return l
}

// Any returns a parenthesised regular expression that matches any word in the word list k, such as "taxes".
//
// Two special lists are built from the currencies and match without word boundaries. "money signs" matches
// currency codes and alphabetic currency symbols in upper case. "money letters" matches only the symbols, as
// written.
func Any(k Kind) string { return cachedListExpr(k, false) }

// listExprs holds the results of listExpr. Many patterns use the same word lists.
var listExprs sync.Map

func cachedListExpr(k Kind, latinOnly bool) string {
	key := [2]any{k, latinOnly}
	cached, _ := listExprs.Load(key)
	expr, ok := cached.(string)
	if !ok {
		expr = listExpr(k, latinOnly)
		listExprs.Store(key, expr)
	}
	return expr
}

// listExpr implements Any. If latinOnly is true, it omits the words that cannot occur in Latin text.
func listExpr(k Kind, latinOnly bool) string {
	switch {
	case k == "money signs":
		return currencySymbolExpr(func(c Currency) []string {
			if c.Word {
				return slices.Concat(c.Signs, c.Shared)
			}
			return slices.Concat([]string{c.Code}, c.Signs, c.Shared)
		}, strings.ToUpper)
	case k == "money letters":
		return currencySymbolExpr(func(c Currency) []string { return slices.Concat(c.Signs, c.Shared) }, func(s string) string { return s })
	}
	name, isPrefix := strings.CutSuffix(string(k), "-")
	name, isSuffix := strings.CutPrefix(name, "-")
	if Kinds[Kind(name)] == "" {
		panic("locale: unknown word list " + name)
	}
	words := wordsOfScript(Words(Kind(name)), latinOnly)
	if len(words) == 0 {
		return `(?:\b\B)` // matches nothing
	}
	for i, w := range words {
		if isSuffix && w[0] != '/' {
			words[i] = "-" + strings.TrimPrefix(w, "-")
		}
		if isPrefix && w[0] != '/' {
			words[i] = strings.TrimSuffix(words[i], "-") + "-"
		}
	}
	return OneOf(words)
}

// wordsOfScript removes the words that cannot occur in Latin text from words if latinOnly is true, and returns the rest.
func wordsOfScript(words []string, latinOnly bool) []string {
	return slices.DeleteFunc(words, func(w string) bool { return latinOnly && w[0] != '/' && HasNonLatin(w) })
}

// maxSymbolLen is the maximum length of an alphabetic currency symbol. A longer word such as "euros" is ordinary
// text.
const maxSymbolLen = 4

// currencySymbolExpr returns a regular expression that matches currency symbols made of letters, such as "kr".
// symbolsOf selects the symbols of each currency. transform is applied to each symbol, for example to make it
// upper case. Symbols that are also units of measure are left out.
func currencySymbolExpr(symbolsOf func(Currency) []string, transform func(string) string) string {
	var out, units []string
	for _, e := range All() {
		for _, words := range e.Units {
			units = append(units, words...) // 10 ft is not forints
		}
	}
	for _, e := range All() {
		for _, c := range e.Currencies {
			for _, s := range symbolsOf(c) {
				letters := strings.TrimSuffix(s, ".")
				other := strings.ContainsFunc(letters, func(r rune) bool { return !unicode.IsLetter(r) }) || utf8.RuneCountInString(letters) > maxSymbolLen
				mixed := letters != strings.ToUpper(letters) && letters != strings.ToLower(letters) // but "Ft" is forints
				if !other && (!slices.Contains(units, strings.ToLower(letters)) || mixed && transform(letters) == letters) {
					out = append(out, transform(letters)+`\.?`)
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b string) int { return cmp.Compare(b, a) }) // the longer ones first
	return `(?:` + strings.Join(slices.Compact(out), `|`) + `)`
}

// Words returns the words in the word list k, such as "taxes", from all countries and languages.
func Words(k Kind) []string { return slices.Clone(allWords()[k]) }

var allWords = sync.OnceValue(func() map[Kind][]string {
	out := map[Kind][]string{}
	for _, e := range All() {
		for k, words := range e.Words {
			out[k] = append(out[k], words...)
		}
	}
	return out
})

// OneOf returns a parenthesised regular expression that matches any of words. The expression is meant for
// case-insensitive use.
func OneOf(words []string) string {
	all := make([]wordExpr, len(words))
	for i, w := range words {
		s, err := parseWord(w)
		if err != nil {
			panic("locale: " + err.Error()) // a broken build, found by the package's tests
		}
		all[i] = s
	}
	return joinWordExprs(all)
}

// MatchString reports whether s contains a match of p.
func (p *Pattern) MatchString(s string) bool {
	wide := func(r rune) bool { return r >= utf8.RuneSelf }
	return p.Pattern.MatchString(s) && (!strings.ContainsFunc(s, wide) || p.FindStringIndex(s) != nil)
}

// FindString returns the text of the match that FindStringIndex finds, or "".
func (p *Pattern) FindString(s string) string {
	if at := p.FindStringIndex(s); at != nil {
		return s[at[0]:at[1]]
	}
	return ""
}

// FindStringIndex returns the position of the first match that does not start inside a word. Package regexp sees a
// word boundary at every non-ASCII letter, and would find the tax HST in "Frühstück".
func (p *Pattern) FindStringIndex(s string) []int {
	at := p.Pattern.FindStringIndex(s)
	if at == nil || !withinWord(s, at[0]) {
		return at
	}
	for _, at := range p.Pattern.FindAllStringIndex(s, -1) {
		if !withinWord(s, at[0]) {
			return at
		}
	}
	return nil
}

// withinWord reports whether the byte offset in s lies between a non-ASCII letter and another letter, in a
// script that separates its words.
func withinWord(s string, offset int) bool {
	before, _ := utf8.DecodeLastRuneInString(s[:offset])
	next, _ := utf8.DecodeRuneInString(s[offset:])
	return before >= utf8.RuneSelf && before != utf8.RuneError && unicode.IsLetter(before) && unicode.IsLetter(next) &&
		!IsUnspaced(before) && !IsUnspaced(next)
}
