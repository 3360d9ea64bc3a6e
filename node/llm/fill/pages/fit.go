package pages

import (
	"cmp"
	_ "embed"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file compares properties with headings that are not their labels: similar words, and translations.

// describedFit is the weight of a heading's word that only the description of a property has.
const describedFit = 0.5

// fitOf returns the share of the words of a heading that resemble the words of property c.
func (t *tableMatcher) fitOf(c int, heading string) (fit float64) {
	words := slices.DeleteFunc(splitWords(heading), func(word string) bool { return !value.HasLetters(word, 2) || scopeWords()[word] == "fillers" })
	named, described := slices.Concat(t.labels[c]...), readScope(doc.FieldSpec{Description: t.specs[c].Description}).named
	for _, word := range words {
		if slices.ContainsFunc(named, func(own string) bool { return resembles(word, own) }) {
			fit++
		} else if described[word] {
			fit += describedFit
		}
	}
	return fit / float64(max(1, len(words)))
}

// Lengths of the words that resemble a longer one.
const (
	minStem         = 3
	maxAbbreviation = 4
)

//go:embed translations.json
var translationsJSON []byte

// translations returns the English word for each normalised heading of translations.json.
var translations = sync.OnceValue(func() map[string]string { return readMeanings(translationsJSON) })

// translate returns the English word for a heading or for the end of a compound such as "Einzelpreis", or else word.
func translate(word string) string {
	const minEnding = 5
	plain := withoutUmlauts.Replace(word)
	english := translations()[word]
	for i := 0; english == "" && (i == 0 || i <= len(plain)-minEnding); i++ {
		english = translations()[plain[i:]]
	}
	return cmp.Or(english, word)
}

// withoutUmlauts normalises a spelling such as "stueck" to the form that value.Squash returns for "Stück".
var withoutUmlauts = strings.NewReplacer("ae", "a", "oe", "o", "ue", "u")

// resembles reports whether two words have the same meaning, or one is the beginning or an abbreviation of the other, as
// "qty" is of "quantity".
func resembles(a, b string) bool {
	if meaning := scopeWords()[a]; translate(a) == translate(b) || (meaning == "current" || meaning == "prior") && meaning == scopeWords()[b] {
		return true
	}
	if len(a) > len(b) {
		a, b = b, a
	}
	if len(a) < minStem || a[0] != b[0] {
		return false
	}
	if strings.HasPrefix(b, a) {
		return true
	}
	rest, isAbbreviation := b, len(a) <= maxAbbreviation && !strings.ContainsAny(a[1:], "aeiou")
	for _, letter := range a {
		_, after, found := strings.Cut(rest, string(letter))
		rest, isAbbreviation = after, isAbbreviation && found
	}
	return isAbbreviation
}

// markSwappedColumns records that two properties of m with the same kind of values fit each other's heading clearly better
// than their own. A total is exempt unless both do, because any of its factors may be headed "Cost" or "Amount".
func (t *tableMatcher) markSwappedColumns(m *mapping) {
	fits := make([][]float64, len(m.columns)) // by property, and by the property that has the column
	for c := range fits {
		fits[c] = make([]float64, len(m.columns))
		for d, col := range m.columns {
			if m.table != nil && col.slot != noSlot && col.isFirm {
				fits[c][d] = t.fitOf(c, m.table.Columns[col.column].Heading())
			}
		}
	}
	for c, own := range m.columns {
		if t.countsMoney(m, c) {
			m.columns[c].isBelowOtherHeading = true
		}
		for d, other := range m.columns {
			if own.slot == noSlot || other.slot == noSlot || own.isBelowHeading || other.isBelowHeading || own.votes == 0 || other.votes == 0 ||
				IsNumeric(t.specs[c].Type) != IsNumeric(t.specs[d].Type) {
				continue
			}
			gain, otherGain := fits[c][d]-fits[c][c], fits[d][c]-fits[d][d]
			isMutual := gain > 0 && otherGain > 0 && gain+otherGain >= 1
			isEvident := gain == 1 && fits[d][d] == 0 && !mentions(t.specs[c], "totals")
			if isMutual || isEvident {
				m.columns[c].isBelowOtherHeading, m.columns[d].isBelowOtherHeading = true, true
			}
		}
	}
}

// countsMoney reports whether the name of property c means a count or a serial number, while most of its cells in m are printed
// with a currency sign and those of another number are not.
func (t *tableMatcher) countsMoney(m *mapping, c int) bool {
	isMoney := func(d int) bool {
		return 2*count(m.rows, func(i int) bool {
			printed := t.printed[i].textIn(m.columns[d].slot, nil)
			return printed != nil && strings.ContainsFunc(printed.Raw, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
		}) > len(m.rows)
	}
	words := splitWords(t.specs[c].Name)
	if !IsNumeric(t.specs[c].Type) || len(words) == 0 || scopeWords()[words[len(words)-1]] != "counts" || !isMoney(c) {
		return false
	}
	for d, other := range m.columns {
		if IsNumeric(t.specs[d].Type) && other.votes > 0 && !isMoney(d) {
			return true
		}
	}
	return false
}
