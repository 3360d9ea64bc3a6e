package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/extract/value"
)

// Users and documents often use different words or languages for the same field. words.json lists synonyms in
// business documents, one group per line. A word may be in several groups.

//go:embed words.json
var synonyms []byte

// synonymIndex returns a map from each word to the indexes of its synonym groups.
var synonymIndex = sync.OnceValue(func() map[string][]int {
	var all [][]string
	if err := json.Unmarshal(synonyms, &all); err != nil {
		panic("forms: words.json: " + err.Error())
	}
	out := map[string][]int{}
	for i, words := range all {
		for _, w := range words {
			out[value.Squash(w)] = append(out[value.Squash(w)], i)
		}
	}
	return out
})

// maxEndingLen is the number of trailing letters that may be dropped to look up a word: "fees", "Mieters".
const maxEndingLen = 2

// synonymGroups returns the groups of synonyms that word belongs to, as indexes into the groups in words.json. A
// German compound is also looked up by its final part. The result is nil for an unknown word.
func synonymGroups(word string) []int {
	known := synonymIndex()
	for cut := 0; cut <= maxEndingLen && len(word)-cut >= minStemLen; cut++ {
		if g := known[word[:len(word)-cut]]; g != nil {
			return g
		}
	}
	for from := minStemLen; len(word)-from >= minCompoundPartLen; from++ {
		if g := known[word[from:]]; g != nil {
			return g
		}
	}
	return nil
}

// areSynonyms reports whether a and b mean the same in a business document.
func areSynonyms(a, b string) bool {
	return slices.ContainsFunc(synonymGroups(a), func(group int) bool { return slices.Contains(synonymGroups(b), group) })
}
