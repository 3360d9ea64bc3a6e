package masterdata

import (
	"cmp"
	_ "embed" // for storedLegalForms
	"regexp"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// leastName is the minimum number of letters and digits that identifies a name.
const leastName = 4

// umlauts folds the two-letter spellings of umlauts to their base vowels.
var umlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")

// legalFormSet returns the set of legal forms that end a name, reduced to their letters.
var legalFormSet = sync.OnceValue(func() map[string]bool {
	out := map[string]bool{"co": true} // "& Co. KG"
	for _, w := range locale.Words("legal forms") {
		if !strings.HasPrefix(w, "/") && !strings.HasPrefix(w, "-") {
			out[value.Squash(w)] = true
		}
	}
	return out
})

// NameMatch grades how closely two company names agree. A greater value is a closer match.
type NameMatch int

// The results of CompareNames.
const (
	// NamesDiffer is the result for different companies, such as "Quellmoor GmbH" and "Quellmoor Logistik GmbH".
	NamesDiffer NameMatch = iota
	// NameShortened means that one whole name is a part of the other, as a brand or a truncated name is.
	NameShortened
	// NameMisspelt means that the names differ in a few misread or mistyped letters.
	NameMisspelt
	// NamesEqual means that the names differ only in case, accents, punctuation and legal form.
	NamesEqual
)

// CompareNames reports how closely two company names agree. An empty name differs from every name.
func CompareNames(a, b string) NameMatch {
	x, y := parseName(a), parseName(b)
	if len(x.whole) > len(y.whole) {
		x, y = y, x
	}
	maxTypos := max(utf8.RuneCountInString(x.key), utf8.RuneCountInString(y.key)) / lettersPerTypo
	if strings.ContainsFunc(x.key, locale.IsEastAsian) {
		maxTypos = 0 // one character is a word
	}
	switch {
	case x.key == "" || y.key == "", x.prefix != y.prefix && x.prefix != "" && y.prefix != "": // "AS Bau" is not "AB Bau"
		return NamesDiffer
	case x.key == y.key || x.whole == y.whole:
		return NamesEqual
	case maxTypos > 0 && min(value.Distance(x.key, y.key, maxTypos), value.Distance(x.whole, y.whole, maxTypos)) <= maxTypos:
		return NameMisspelt
	case x.whole == y.firstWord || len(x.whole) >= leastName && strings.Contains(y.whole, x.whole):
		return NameShortened
	}
	return NamesDiffer
}

// SameName reports whether a and b are the same company name, ignoring legal forms.
func SameName(a, b string) bool { return CompareNames(a, b) == NamesEqual }

// RelatedNames reports whether a and b may name one company: they are equal, or one is misspelt or shortened.
func RelatedNames(a, b string) bool { return CompareNames(a, b) != NamesDiffer }

// MatchesName reports whether name matches one of the company's names, allowing for a few misread or mistyped letters.
func (id Identity) MatchesName(name string) bool {
	matches := func(own string) bool { return CompareNames(name, own) >= NameMisspelt }
	return isDistinctive(name) && (matches(id.Name) || slices.ContainsFunc(id.Also, matches))
}

// isDistinctive reports whether name is long enough to identify a company among the other words on a page.
func isDistinctive(name string) bool { return len(value.Squash(name)) >= leastName }

// lettersPerTypo is the number of letters of a name for each wrong letter that is tolerated.
const lettersPerTypo = 8

// longestForm is the largest number of words in a legal form: "spol. s r. o.".
const longestForm = 5

// initials matches legal forms that are abbreviated to single letters: "e. K.", "v.o.s.", "I/S".
var initials = regexp.MustCompile(`^\pL(?:[./] ?\pL)+\.?$`)

// parsedName is a company name without case, accents, punctuation and spaces.
type parsedName struct {
	key       string // without legal forms
	whole     string // with legal forms
	prefix    string // a legal form before the name, which may also be its initials
	firstWord string
}

func parseName(name string) parsedName {
	words, _ := withoutLegalForm(name)
	if len(words) == 0 {
		return parsedName{}
	}
	n := parsedName{whole: umlauts.Replace(value.Squash(name)), firstWord: umlauts.Replace(words[0])}
	if len(words) > 1 && legalFormSet()[words[0]] {
		n.prefix, words = words[0], words[1:]
	}
	n.key = umlauts.Replace(strings.Join(words, ""))
	return n
}

// NameKey returns a name in the form in which companies are looked up: without case, accents, punctuation, and legal
// forms at either end. The key may change between releases and must not be stored.
func NameKey(name string) string { return parseName(name).key }

// StoredNameKey returns the form of a name from which supplier IDs and stored or exported hashes are computed. These
// cannot be recomputed, so the result must never change. Use CompareNames or NameKey for everything else.
func StoredNameKey(name string) string {
	return cmp.Or(storedSquash(storedLegalForm().ReplaceAllString(name, "")), storedSquash(name))
}

// storedLegalForms is a regular expression, broken into lines, for the legal forms that StoredNameKey removes. It is a
// frozen copy, so that package locale can gain legal forms.
//
//go:embed stored-legal-forms.txt
var storedLegalForms string

var storedLegalForm = sync.OnceValue(func() *pattern.Pattern { return pattern.New(`(?i)` + strings.ReplaceAll(storedLegalForms, "\n", "")) })

// storedSquash is the frozen form of value.Squash for StoredNameKey. It removes all marks, and keeps all digits as they are.
func storedSquash(s string) string {
	decomposed := norm.NFKD.String(strings.ReplaceAll(strings.ToLower(s), "ß", "ss"))
	return strings.Join(strings.FieldsFunc(decomposed, func(r rune) bool { return !value.IsAlnum(r) }), "")
}

// HasLegalForm reports whether a name ends with a legal form.
func HasLegalForm(name string) bool {
	_, found := withoutLegalForm(name)
	return found
}

// withoutLegalForm returns the normalised words of a company name without its trailing legal form, and reports
// whether it had one.
func withoutLegalForm(name string) (rest []string, found bool) {
	words := strings.Fields(name)
	squashed := make([]string, len(words))
	for i, w := range words {
		squashed[i] = value.Squash(w)
	}
	end := len(words)
	for n := min(longestForm, end-1); n > 0; n-- {
		form := strings.Join(squashed[end-n:end], "")
		if form == "" || legalFormSet()[form] || len(form) < longestForm && initials.MatchString(strings.Join(words[end-n:end], " ")) {
			end, found = end-n, found || form != ""
			n = min(longestForm, end-1) + 1 // another legal form may precede it
		}
	}
	return squashed[:end], found
}
