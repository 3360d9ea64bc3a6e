package forms

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file recognises a heading that paraphrases a label: "Food & drink" for "Food and drink", or "Avg. weight in kg *"
// for "Average weight". Any other word may change the meaning, as in "Tax amount" for "Amount".

// termRole is what a word contributes to the meaning of a heading.
type termRole int

const (
	termName termRole = iota
	termLink          // "of" or "and" between other words
	termNote          // a unit, a number, the word "name", the letter of a footnote or a word in brackets
)

// term is a normalised word of a heading or a label.
type term struct {
	text          string
	role          termRole
	level         int // in a stacked heading
	isAbbreviated bool
}

// The terms for words and signs that have several spellings.
const termAnd, termNumber, termPercent = "&", "#", "%"

var (
	wrappedWord  = regexp.MustCompile(`(\pL)[-‐\x{ad}] (\p{Ll})`)
	compoundUnit = regexp.MustCompile(` ((?:\p{Ll}{1,3}|\p{Sc})/\pL+)$`)
	columnNumber = regexp.MustCompile(`^\pL\d{1,2}[:.)] `)
	termPattern  = regexp.MustCompile(`[\pL\pM]+\.?|\p{Nd}+|[&#%/()\[\]]`)
)

// parseTerms returns the terms of a heading, given from top to bottom. Asterisks and raised digits are left out.
func parseTerms(levels ...string) (terms []term) {
	for level, text := range levels {
		text = compoundUnit.ReplaceAllString(wrappedWord.ReplaceAllString(text, "$1$2"), " ($1)")
		words, depth := termPattern.FindAllString(text, -1), 0
		for i, word := range words {
			switch word {
			case "/":
			case "(", "[":
				depth++
			case ")", "]":
				depth = max(0, depth-1)
			default:
				t := newTerm(word, i == 0, i == len(words)-1 || strings.Contains("([", words[i+1]))
				isCount := i == 0 && t.text == termNumber && len(words) > 2 && locale.Is("joining words", words[1])
				if t.level = level; depth > 0 || isCount || i == 0 && columnNumber.MatchString(text) { // "Number of farms", "Q1: Farms"
					t.role = termNote
				} else if i > 0 && words[i-1] == "/" && !value.HasDigit(word) { // "Cost/kg" does not mean "Cost"
					t.role = termName
				}
				terms = append(terms, t)
			}
		}
	}
	return terms
}

func newTerm(printed string, isFirst, isLast bool) term {
	word, hasStop := strings.CutSuffix(printed, ".")
	t, isInner := term{text: value.Squash(word), isAbbreviated: hasStop}, !isFirst && !isLast
	switch {
	case word == termPercent || strings.HasPrefix(t.text, "percent") && locale.Is("shares", t.text) || locale.Is("per cent", t.text):
		t.text = termPercent
	case word == termNumber || isNumberWord(word):
		t.text = termNumber
	case word == termAnd || isInner && locale.Is("conjunctions", t.text):
		t.text, t.role = termAnd, termLink
	case locale.Is("joining words", word):
		if isInner { // unlike the last word of "Sold to"
			t.role = termLink
		}
	case value.HasDigit(word), locale.Is("names", word):
		t.role = termNote
	case !isFirst && isUnitSymbol(word), !isFirst && isLast && len(word) == 1 && word == t.text:
		t.role = termNote
	}
	return t
}

// isUnitSymbol reports whether word is a currency code or the symbol of a unit of measure.
func isUnitSymbol(word string) bool {
	if !strings.ContainsFunc(word, unicode.IsLower) {
		rest, currency := value.CutCurrency(word+" 1", value.Hints{})
		return currency == word && !value.HasLetters(rest, 1)
	}
	return locale.Is("measures", word) || locale.Is("unit symbols", strings.ToLower(word))
}

// spells reports whether the printed term t is word, its plural or singular, or its abbreviation.
func (t term) spells(word string) bool {
	const minSingular = 5 // "Units" is a quantity, and not a unit
	short, long := min(t.text, word), max(t.text, word)
	switch {
	case t.text == word:
		return true
	case value.HasDigit(word) || len(t.text) < minStemLen:
		return false
	case long == short+"s":
		return len(short) >= minSingular
	case t.isAbbreviated:
		isContraction := t.text[0] == word[0] && !strings.ContainsAny(t.text[1:], "aeiou") && hasLettersInOrder(word, t.text)
		return isContraction || strings.HasPrefix(word, t.text)
	}
	return len(t.text) == minStemLen && isAbbreviation(t.text, word)
}

func hasLettersInOrder(word, letters string) bool {
	for _, r := range letters {
		var found bool
		if _, word, found = strings.Cut(word, string(r)); !found {
			return false
		}
	}
	return true
}

func (t term) isLink() bool { return t.role == termLink }

// findTerms returns the index in heading of each term of label, or nil if a term is missing. Links may be missing from
// a heading that has no other links. Names are preferred to notes, and lower levels to upper ones.
func findTerms(label, heading []term) (found []int) {
	for _, want := range label {
		best := -1
		for i, t := range heading {
			isBetter := best < 0 || t.role < heading[best].role || t.role == heading[best].role && t.level > heading[best].level
			if isBetter && t.spells(want.text) && !slices.Contains(found, i) {
				best = i
			}
		}
		if best >= 0 {
			found = append(found, best)
		} else if !want.isLink() || slices.ContainsFunc(heading, term.isLink) {
			return nil
		}
	}
	return found
}

// scoreParaphrase returns paraphraseOfStack or paraphraseOfLevels if all or some levels of heading paraphrase label,
// wordsInHeading if heading merely has the words of label, and otherwise 0.
func scoreParaphrase(label, heading []term) float64 {
	found := findTerms(label, heading)
	if found == nil {
		return 0
	}
	names := count(found, func(i int) bool { return heading[i].role == termName })
	if names == 0 && slices.ContainsFunc(heading, func(t term) bool { return t.role == termName }) {
		return wordsInHeading
	}
	allowsAnyOrder := slices.ContainsFunc(slices.Concat(label, heading), func(t term) bool { // "Date of birth"
		return t.isLink() || t.text == termPercent
	})
	score := paraphraseOfStack
	for i, t := range heading {
		inLevel := slices.DeleteFunc(slices.Clone(found), func(k int) bool { return heading[k].level != t.level })
		switch {
		case !allowsAnyOrder && !slices.IsSorted(inLevel): // "Price unit" does not mean "Unit price"
			return wordsInHeading
		case t.role != termName || slices.Contains(found, i):
		case len(inLevel) == 0, names > 1 && isInRemark(heading, slices.Max(inLevel), i):
			score = paraphraseOfLevels
		default:
			return wordsInHeading
		}
	}
	return score
}

// isInRemark reports whether term i of heading follows a name that ends with the term last, and only states a date or a
// measure: "Projected population for March 2012".
func isInRemark(heading []term, last, i int) bool {
	if i < last || !heading[last+1].isLink() || heading[last+1].text == termAnd {
		return false
	}
	return value.IsMonth(heading[i].text) || heading[i].text == termPercent && value.HasDigit(heading[i-1].text)
}
