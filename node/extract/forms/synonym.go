package forms

import (
	_ "embed"
	"encoding/json"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/extract/value"
)

// People call a field by one word, and papers by another or in another language. words.json has those that mean the same on
// business papers, a group a line; a word may be in several.

//go:embed words.json
var synonyms []byte

// groups gives the numbers of the groups that a word is in.
var groups = sync.OnceValue(func() map[string][]int {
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

// longestPlural is how many letters the ending of a word has that is left off to find it: "fees", "Mieters".
const longestPlural = 2

// meaning gives the groups of a word: of the end of a German compound, too, as "Tag" in "Ablesetag".
func meaning(word string) []int {
	known := groups()
	for cut := 0; cut <= longestPlural && len(word)-cut >= leastStem; cut++ {
		if g := known[word[:len(word)-cut]]; g != nil {
			return g
		}
	}
	for from := leastStem; len(word)-from >= leastHead; from++ {
		if g := known[word[from:]]; g != nil {
			return g
		}
	}
	return nil
}

// means says whether two words mean the same on a business paper.
func means(a, b string) bool {
	return slices.ContainsFunc(meaning(a), func(group int) bool { return slices.Contains(meaning(b), group) })
}
