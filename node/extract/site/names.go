package site

import (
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
