package site

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// leastName is the minimum number of letters and digits, without the legal form, that identifies a name.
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

// maxLegalFormLen is the maximum number of letters in a legal form.
const maxLegalFormLen = 24

// coreName reduces a company name to a form for comparison, without legal form, punctuation and spaces. It also
// cuts off a word ending that merely looks like a legal form, but does so for all names alike. Matching whole
// words with a pattern would take a second for 50,000 suppliers.
func coreName(name string) string {
	c := value.Squash(name)
	for n := maxLegalFormLen; n > 1; n-- {
		if len(c)-n >= leastName && legalFormSet()[c[len(c)-n:]] {
			c, n = c[:len(c)-n], maxLegalFormLen+1 // another legal form may precede it
		}
	}
	return umlauts.Replace(c)
}

// SameName reports whether a and b are the same company name, ignoring legal forms.
func SameName(a, b string) bool { return coreName(a) == coreName(b) && coreName(a) != "" }

// MatchesName reports whether name matches one of the company's names, allowing for a few misread or mistyped letters.
func (id Identity) MatchesName(name string) bool {
	c := coreName(name)
	return len(c) >= leastName && slices.ContainsFunc(append([]string{id.Name}, id.Also...), func(own string) bool {
		o := coreName(own)
		maxTypos := len(o) / lettersPerTypo
		return c == o || maxTypos > 0 && value.Distance(c, o, maxTypos) <= maxTypos
	})
}

// lettersPerTypo is the number of letters of a name for each wrong letter that is tolerated.
const lettersPerTypo = 8

// longestForm is the largest number of words in a legal form: "spol. s r. o.".
const longestForm = 5

// initials matches legal forms that are abbreviated to single letters: "e. K.", "v.o.s.", "I/S".
var initials = regexp.MustCompile(`^\pL(?:[./] ?\pL)+\.?$`)

// NameKey returns a name in the form in which suppliers are looked up: without case, accents, punctuation, and legal
// forms at either end.
func NameKey(name string) string {
	words, _ := withoutLegalForm(name)
	if len(words) > 1 && legalFormSet()[words[0]] {
		words = words[1:]
	}
	return umlauts.Replace(strings.Join(words, ""))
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
