package measure

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Scale is a factor that a page states for its figures, as with "in thousands".
type Scale struct {
	Factor  float64
	IsVague bool // the words may be ordinary text: "thousands of customers"
}

// ScalesIn returns the scales that text states.
func ScalesIn(text string) (out []Scale) {
	for _, scale := range loadWords().PageScales {
		if scale.Pattern.MatchString(text) {
			out = append(out, Scale{scale.Factor, scale.IsVague || countsThings(text)})
		}
	}
	return out
}

// countsThings reports whether text has a phrase such as "thousands of homes", and no currency.
func countsThings(text string) bool {
	words := Tokens(text)
	i := slices.IndexFunc(words, isMultiple)
	return i >= 0 && is(wordAt(words, i+1), "in") && !has(words, "currencies") && len(value.FindCurrencies(text, value.Hints{})) == 0
}

var plainCurrency = regexp.MustCompile(`(?:\(|\b(?:in|en) )(\p{Sc}|\pL+)\)?[\s:]*$`)

// StatesNoScale reports whether label ends in a plain currency, as "Share capital (EUR)" does.
func StatesNoScale(label string) bool {
	match := plainCurrency.FindStringSubmatch(label)
	return match != nil && (!value.HasLetters(match[1], 1) || is(value.Squash(match[1]), "currencies"))
}

var wordAfterNumber = regexp.MustCompile(`^(\s*)(\pL+)(\.? ?\p{Sc})?`)

// MultiplierAfter returns the multiplier with which text, the rest of a cell after a number, begins, or 1. isUnclear reports
// that the letters may be a unit or a code instead, as in "5 m".
func MultiplierAfter(text string) (factor float64, isUnclear bool) {
	match := wordAfterNumber.FindStringSubmatch(text)
	if match == nil {
		return 1, false
	}
	isAttached, word, hasCurrency := match[1] == "", match[2], match[3] != ""
	known, _ := value.Parse(doc.Number, "1 "+word, value.Hints{})
	if factor, _ = strconv.ParseFloat(known.Value, 64); factor > 1 { // 0 if the word is unknown
		return factor, false
	}
	if factor = loadWords().Multipliers[value.Squash(word)]; factor == 0 {
		return 1, false
	}
	return factor, len(word) <= len("mm") && !hasCurrency && (!isAttached || UnitsIn([]string{word}) != nil)
}

// HasCurrency reports whether a currency stands beside the digits text[start:end], or after their multiplier. A currency
// between two numbers may belong to the other number, and does not count.
func HasCurrency(text string, start, end int) bool {
	if factor, _ := MultiplierAfter(text[end:]); factor > 1 {
		end += wordAfterNumber.FindStringSubmatchIndex(text[end:])[5]
	}
	if match := wordAfterNumber.FindStringSubmatch(text[end:]); match != nil && is(value.Squash(match[2]), "currencies") {
		return !startsWithNumber.MatchString(text[end+len(match[0]):])
	}
	return slices.ContainsFunc(value.FindCurrencies(text, value.Hints{}), func(c value.Found) bool {
		if c.End <= start {
			return strings.Trim(text[c.End:start], " \u00a0(-") == "" && !endsInNumber.MatchString(text[:c.Start])
		}
		return c.Start >= end && strings.TrimSpace(text[end:c.Start]) == "" && !startsWithNumber.MatchString(text[c.End:])
	})
}

var (
	endsInNumber     = regexp.MustCompile(`\d ?$`)
	startsWithNumber = regexp.MustCompile(`^\s*\d`)
	letterM          = regexp.MustCompile(`^([ \x{a0}]?)[mM](?:$|[^\pL\pN/])`)
)

// IsAmountInMillions reports whether the digits text[start:end] have a currency and an "m", which is then no metre. The
// exception is a price such as "EUR 4.50 m".
func IsAmountInMillions(text string, start, end int) bool {
	match := letterM.FindStringSubmatch(text[end:])
	return match != nil && (match[1] == "" || value.DecimalsIn(text[start:end]) != value.UsualDecimals) && HasCurrency(text, start, end)
}

// NamesFraction reports whether text has a word such as "cents".
func NamesFraction(text string) bool {
	isFraction := func(word string) bool { return loadWords().FieldScales[word] > 0 && !isMultiple(word) }
	return slices.ContainsFunc(Tokens(text), isFraction) || strings.Contains(text, "¢")
}
