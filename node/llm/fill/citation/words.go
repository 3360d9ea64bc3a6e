package citation

import (
	_ "embed"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
)

//go:embed words.json
var wordsJSON []byte

type unit = measure.Unit

// vocabulary is the content of words.json. Its words are normalised by value.Squash.
type vocabulary struct {
	Meanings map[string][]string // words of fields and passages, by their meaning
	Numerals map[string]float64  // the parts of numbers in words

	numeralParts []string // the keys of Numerals, the longest first
}

var loadWords = sync.OnceValue(func() (v vocabulary) {
	if err := json.Unmarshal(wordsJSON, &v); err != nil {
		panic(err) // the file is embedded
	}
	v.numeralParts = slices.SortedFunc(maps.Keys(v.Numerals), func(a, b string) int { return len(b) - len(a) })
	return v
})

// hasWord reports whether one of words has the given meaning.
func hasWord(words []string, meaning string) bool {
	return slices.ContainsFunc(loadWords().Meanings[meaning], func(word string) bool { return slices.Contains(words, word) })
}

var tokenPattern = measure.TokenPattern

// tokensOf returns the normalised runs of letters and of digits in text.
func tokensOf(text string) []string { return measure.Tokens(text) }

func nameWords(s doc.FieldSpec) []string { return tokensOf(s.Name + " " + s.Title) }

// fieldWords returns the words of the name and the description of s.
func fieldWords(s doc.FieldSpec) []string {
	return tokensOf(s.Name + " " + s.Title + " " + s.Description)
}

// unitsIn returns the units that words name, also as the first part of a compound such as "Jahresmiete".
func unitsIn(words []string) []unit { return measure.UnitsIn(measure.WithModifiers(words)) }

// splitNumeral returns the values of the parts of a number word such as "zweihundert", or nil for another word. A word
// that only joins numerals has the value -1.
func splitNumeral(word string) (parts []float64) {
	words := loadWords()
	for word != "" {
		i := slices.IndexFunc(words.numeralParts, func(part string) bool { return strings.HasPrefix(word, part) })
		if i < 0 {
			return nil
		}
		parts, word = append(parts, words.Numerals[words.numeralParts[i]]), word[len(words.numeralParts[i]):]
	}
	return parts
}

// numeral is a number in words, with the index of the token after it.
type numeral struct {
	n   float64
	end int
}

// findNumerals returns the numbers that tokens spell out. A multiplier after digits is not one.
func findNumerals(tokens []string) (out []numeral) {
	for i := 0; i < len(tokens); i++ {
		start, parts := i, []float64(nil)
		for ; i < len(tokens) && splitNumeral(tokens[i]) != nil && !isCent(tokens, i); i++ {
			parts = append(parts, splitNumeral(tokens[i])...)
		}
		first := slices.IndexFunc(parts, func(n float64) bool { return n >= 0 })
		if first >= 0 && (start == 0 || parts[first] < 100 || !value.HasDigit(tokens[start-1])) {
			out = append(out, numeral{joinNumeral(parts), i})
		}
	}
	return out
}

// isCent reports whether tokens[i] is the coin, or the end of "per cent", and not the French word for 100.
func isCent(tokens []string, i int) bool {
	if i == 0 || !hasWord(tokens[i:i+1], "cents") {
		return false
	}
	before := tokens[i-1 : i]
	return hasWord(before, "per") || splitNumeral(before[0]) != nil && !hasWord(before, "factors of cent")
}

// joinNumeral returns the number whose words have the given values.
func joinNumeral(parts []float64) float64 {
	total, group := 0.0, 0.0
	for i, n := range parts {
		switch {
		case n < 0:
		case n >= 1000:
			total, group = total+max(group, 1)*n, 0
		case n == 100:
			group = max(group, 1) * n
		case n == 20 && i > 0 && parts[i-1] == 4: // quatre-vingts
			group += 4*n - 4
		default:
			group += n
		}
	}
	return total + group
}
