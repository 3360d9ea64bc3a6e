package site

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// leastName is how many letters and digits a name has beside its legal form before it can be told from others.
const leastName = 4

// umlauts are written with two letters where there is no other way.
var umlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")

// ends are the legal forms that names end in, by their letters alone.
var ends = sync.OnceValue(func() map[string]bool {
	out := map[string]bool{"co": true} // "& Co. KG"
	for _, w := range locale.Words("legal forms") {
		if !strings.HasPrefix(w, "/") && !strings.HasPrefix(w, "-") {
			out[value.Squash(w)] = true
		}
	}
	return out
})

// longestEnd is how many letters a legal form has at most.
const longestEnd = 24

// core gives a name as it is compared: without its legal form, marks and blanks. It may cut off the end of a word that looks like
// a legal form, of all names alike: a pattern for words would take a second for fifty thousand suppliers.
func core(name string) string {
	c := value.Squash(name)
	for n := longestEnd; n > 1; n-- {
		if len(c)-n >= leastName && ends()[c[len(c)-n:]] {
			c, n = c[:len(c)-n], longestEnd+1 // there may be another before it
		}
	}
	return umlauts.Replace(c)
}

// SameName says whether two names are those of one company, though one may lack the legal form.
func SameName(a, b string) bool { return core(a) == core(b) && core(a) != "" }

// Called says whether a name is one of those that a company has, but for a letter or two that were misread or mistyped.
func (id Identity) Called(name string) bool {
	c := core(name)
	return len(c) >= leastName && slices.ContainsFunc(append([]string{id.Name}, id.Also...), func(own string) bool {
		o := core(own)
		slips := len(o) / lettersPerSlip
		return c == o || slips > 0 && value.Distance(c, o, slips) <= slips
	})
}

// lettersPerSlip is of how many letters of a name one may be wrong.
const lettersPerSlip = 8

// longestForm is the largest number of words in a legal form: "spol. s r. o.".
const longestForm = 5

// initials matches legal forms that are abbreviated to single letters: "e. K.", "v.o.s.", "I/S".
var initials = regexp.MustCompile(`^\pL(?:[./] ?\pL)+\.?$`)

// NameKey returns a name in the form in which suppliers are looked up: without case, accents, punctuation, and legal
// forms at either end.
func NameKey(name string) string {
	words, _ := withoutLegalForm(name)
	if len(words) > 1 && ends()[words[0]] {
		words = words[1:]
	}
	return umlauts.Replace(strings.Join(words, ""))
}

// HasLegalForm reports whether a name ends with a legal form.
func HasLegalForm(name string) bool {
	_, found := withoutLegalForm(name)
	return found
}

// withoutLegalForm returns the squashed words of a name up to its legal form, and whether it has one.
func withoutLegalForm(name string) (rest []string, found bool) {
	words := strings.Fields(name)
	squashed := make([]string, len(words))
	for i, w := range words {
		squashed[i] = value.Squash(w)
	}
	end := len(words)
	for n := min(longestForm, end-1); n > 0; n-- {
		form := strings.Join(squashed[end-n:end], "")
		if form == "" || ends()[form] || len(form) < longestForm && initials.MatchString(strings.Join(words[end-n:end], " ")) {
			end, found = end-n, found || form != ""
			n = min(longestForm, end-1) + 1 // another legal form may precede it
		}
	}
	return squashed[:end], found
}
