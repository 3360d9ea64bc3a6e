package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// Users and documents often use different words or languages for the same field. words.json lists synonyms in
// business documents, one group per line. A word may be in several groups. A leading hyphen marks a
// German or Dutch word that can end a compound: "Lieferdatum" is a "-datum", but a discount is no count.

//go:embed words.json
var synonyms []byte

// synonymEntry describes a word in words.json.
type synonymEntry struct {
	groups        []int // indexes of the word's groups
	endsCompounds bool
}

// synonymIndex returns the entry of each word.
var synonymIndex = sync.OnceValue(func() map[string]synonymEntry {
	var all [][]string
	if err := json.Unmarshal(synonyms, &all); err != nil {
		panic("forms: words.json: " + err.Error())
	}
	out := map[string]synonymEntry{}
	for i, words := range all {
		for _, w := range words {
			out[value.Squash(w)] = synonymEntry{append(out[value.Squash(w)].groups, i), strings.HasPrefix(w, "-")}
		}
	}
	return out
})

// mayEndCompound reports whether word can be the final part of a compound. A word that words.json lacks can.
func mayEndCompound(word string) bool {
	entry, isKnown := synonymIndex()[word]
	return !isKnown || entry.endsCompounds
}

// maxEndingLen is the number of trailing letters that may be dropped to look up a word: "fees", "Mieters".
const maxEndingLen = 2

// synonymGroups returns the groups of synonyms that word belongs to, as indexes into the groups in words.json. A
// German compound is also looked up by its final part. The result is nil for an unknown word.
func synonymGroups(word string) []int {
	known := synonymIndex()
	for cut := 0; cut <= maxEndingLen && len(word)-cut >= minStemLen; cut++ {
		if g := known[word[:len(word)-cut]].groups; g != nil {
			return g
		}
	}
	return headOf(word).groups
}

// headOf returns the entry of the final part of a compound, or zero if word is not a known compound.
func headOf(word string) synonymEntry {
	known := synonymIndex()
	for from := minStemLen; len(word)-from >= minCompoundPartLen; from++ {
		if entry := known[word[from:]]; entry.endsCompounds {
			return entry
		}
	}
	return synonymEntry{}
}

// areSynonyms reports whether a and b mean the same in a business document.
func areSynonyms(a, b string) bool {
	return slices.ContainsFunc(synonymGroups(a), func(group int) bool { return slices.Contains(synonymGroups(b), group) })
}

// HasCompound reports whether name has a compound such as "Kaltmiete". Labels match a compound by its final part, so
// "Garagenmiete" resembles it too.
func HasCompound(name string) bool {
	return slices.ContainsFunc(significantWords(name), func(word string) bool { return headOf(word).endsCompounds })
}
