package locale

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/pattern"
)

// Pattern is a regular expression that holds the words of some kinds.
type Pattern struct{ *pattern.Pattern }

// placeholder stands in a pattern for all words of a kind. RE2 gives braces around small letters no meaning.
var placeholder = pattern.New(`\{-?[a-z][a-z ]{2,}-?\}`)

// NewPattern prepares a regular expression in which "{taxes}" stands for the words of that kind in
// all countries and languages. A hyphen means what it does in a word: "{-taxes}" may end a longer one.
// The expression and the kinds must be right, or it panics when used.
func NewPattern(expr string) *Pattern {
	return &Pattern{pattern.Lazy(func() string {
		return placeholder.ReplaceAllStringFunc(expr, func(s string) string { return Any(Kind(s[1 : len(s)-1])) })
	})}
}

// Has says whether a word of a kind stands in s.
func Has(k Kind, s string) bool { return listOf(k).has.MatchString(s) }

// Begins says whether s begins with a word of a kind. Marks before it do not count.
func Begins(k Kind, s string) bool { return listOf(k).begins.MatchString(s) }

// Is says whether s is a word of a kind and nothing else. Marks around it do not count.
func Is(k Kind, s string) bool { return listOf(k).is.MatchString(s) }

// Exactly says whether a word is one of a kind letter by letter: "de" links the parts of a name, and "De" begins one.
func Exactly(k Kind, word string) bool { return listOf(k).words()[word] }

// list holds the ways to look for the words of one kind. Each is made when it is first used.
type list struct {
	has, begins, is *Pattern
	words           func() map[string]bool
}

var lists = sync.OnceValue(func() map[Kind]*list {
	const marks = `[^\p{Latin}\p{Greek}\d]*` // and scripts of which no words are known: papers in two languages print "发票 Invoice"
	out := map[Kind]*list{}
	for k := range Kinds {
		word := "{" + string(k) + "}"
		out[k] = &list{NewPattern(`(?i)` + word), NewPattern(`(?i)^` + marks + word), NewPattern(`(?i)^` + marks + word + marks + `$`),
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

func listOf(k Kind) *list {
	l := lists()[k]
	if l == nil {
		panic("locale: there are no words of the kind " + string(k))
	}
	return l
}

// Any gives the words of a kind as one regular expression, in brackets. Two kinds are made of the
// currencies, without the edges of words: "money signs" are the letters beside amounts, codes too, in
// capitals, and "money letters" only those that are no codes, as they are written.
func Any(k Kind) string {
	switch {
	case k == "money signs":
		return moneySigns(func(c Currency) []string {
			if c.Word {
				return slices.Concat(c.Signs, c.Shared)
			}
			return slices.Concat([]string{c.Code}, c.Signs, c.Shared)
		}, strings.ToUpper)
	case k == "money letters":
		return moneySigns(func(c Currency) []string { return slices.Concat(c.Signs, c.Shared) }, func(s string) string { return s })
	}
	name, goesOn := strings.CutSuffix(string(k), "-")
	name, within := strings.CutPrefix(name, "-")
	if Kinds[Kind(name)] == "" {
		panic("locale: there are no words of the kind " + name)
	}
	words := Words(Kind(name))
	for i, w := range words {
		if within && w[0] != '/' {
			words[i] = "-" + strings.TrimPrefix(w, "-")
		}
		if goesOn && w[0] != '/' {
			words[i] = strings.TrimSuffix(words[i], "-") + "-"
		}
	}
	return OneOf(words)
}

// longestSign is how many letters a sign has at most; "euros" belongs to what stands before the amount.
const longestSign = 4

func moneySigns(of func(Currency) []string, write func(string) string) string {
	var out, units []string
	for _, e := range All() {
		for _, words := range e.Units {
			units = append(units, words...) // 10 ft are no forints
		}
	}
	for _, e := range All() {
		for _, c := range e.Currencies {
			for _, s := range of(c) {
				letters := strings.TrimSuffix(s, ".")
				other := strings.ContainsFunc(letters, func(r rune) bool { return !unicode.IsLetter(r) }) || len(letters) > longestSign
				mixed := letters != strings.ToUpper(letters) && letters != strings.ToLower(letters) // "Ft" are forints all the same
				if !other && (!slices.Contains(units, strings.ToLower(letters)) || mixed && write(letters) == letters) {
					out = append(out, write(letters)+`\.?`)
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b string) int { return cmp.Compare(b, a) }) // the longer ones first
	return `(?:` + strings.Join(slices.Compact(out), `|`) + `)`
}

// Words gives the words of a kind in all countries and languages.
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

// OneOf writes words as one regular expression, in brackets, that is to be used without regard to capitals.
func OneOf(words []string) string {
	all := make([]shape, len(words))
	for i, w := range words {
		s, err := shapeOf(w)
		if err != nil {
			panic("locale: " + err.Error()) // a broken build, found by the package's tests
		}
		all[i] = s
	}
	return anyOf(all)
}

// MatchString says whether the expression is found in s.
func (p *Pattern) MatchString(s string) bool {
	wide := func(r rune) bool { return r >= utf8.RuneSelf }
	return p.Pattern.MatchString(s) && (!strings.ContainsFunc(s, wide) || p.FindStringIndex(s) != nil)
}

// FindString gives the text that FindStringIndex finds; "" for none.
func (p *Pattern) FindString(s string) string {
	if at := p.FindStringIndex(s); at != nil {
		return s[at[0]:at[1]]
	}
	return ""
}

// FindStringIndex gives where the expression is first found. To package regexp a word ends before a letter that is not of ASCII, so that
// the tax HST would stand in "Frühstück".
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

// withinWord says whether a letter stands before a place in s that is not of ASCII, and one behind it.
func withinWord(s string, at int) bool {
	before, _ := utf8.DecodeLastRuneInString(s[:at])
	next, _ := utf8.DecodeRuneInString(s[at:])
	return before >= utf8.RuneSelf && before != utf8.RuneError && unicode.IsLetter(before) && unicode.IsLetter(next)
}
