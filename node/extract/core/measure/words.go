// Package measure compares the unit, scale and sign that a field of a user's type asks for with those that a page prints.
//
// Its words are data (words.json).
package measure

import (
	_ "embed"
	"encoding/json"
	"regexp"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/value"
)

//go:embed words.json
var wordsJSON []byte

// Unit is a unit of measure. A quantity n in it is (n + Offset) × Factor in the base unit of its dimension.
type Unit struct {
	Dimension      string
	Factor, Offset float64
	Words          []string
}

// vocabulary is the content of words.json. Its words are normalised by value.Squash.
type vocabulary struct {
	Meanings    map[string][]string
	Multipliers map[string]float64 // letters after a number, besides the words that package value knows
	FieldScales map[string]float64 // words with which a field asks for multiples or fractions
	// PageScales holds the patterns with which a page states the scale of its figures.
	PageScales []struct {
		Factor  float64
		Pattern *regexp.Regexp
		IsVague bool // ordinary text has the pattern too
	}
	Units []Unit
	// Modifiers holds the beginnings of compounds and inflected words, each with the word that it stands for. None begins with another.
	Modifiers map[string]string
	Bases     map[string][][]string // groups of words that exclude each other, such as those for net and for gross
}

var loadWords = sync.OnceValue(func() (v vocabulary) {
	if err := json.Unmarshal(wordsJSON, &v); err != nil {
		panic(err) // the file is embedded
	}
	return v
})

// has reports whether one of words has the given meaning.
func has(words []string, meaning string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return is(word, meaning) })
}

func is(word, meaning string) bool { return slices.Contains(loadWords().Meanings[meaning], word) }

// TokenPattern matches a run of letters or of digits.
var TokenPattern = regexp.MustCompile(`\p{Nd}+|[\pL\pM]+`)

// Tokens returns the normalised runs of letters and of digits in text.
func Tokens(text string) []string {
	tokens := TokenPattern.FindAllString(text, -1)
	for i := range tokens {
		tokens[i] = value.Squash(tokens[i])
	}
	return tokens
}

// UnitsIn returns the units that the normalised words name.
func UnitsIn(words []string) (out []Unit) {
	for _, u := range loadWords().Units {
		if slices.ContainsFunc(u.Words, func(word string) bool { return slices.Contains(words, word) }) {
			out = append(out, u)
		}
	}
	return out
}

// wordAt returns words[i], or "" if there is none.
func wordAt(words []string, i int) string {
	if i < 0 || i >= len(words) {
		return ""
	}
	return words[i]
}
