package pages

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// This file finds the numbers that are only some digit groups of a printed number, as 531,62 is of "12 531,62".

// IsPartOfNumber reports whether the number text of type t is printed only as a part of longer numbers.
func (f *Finder) IsPartOfNumber(t doc.FieldType, text string) bool {
	places := f.Find(t, text)
	return len(places) > 0 && !slices.ContainsFunc(places, func(p Location) bool { return !f.isPartOfNumber(p) })
}

// isPartOfNumber reports whether the digits at p belong to a longer number. A space may also separate two numbers, as in
// "Box 1 450.00", so the longer one needs a decimal comma, an apostrophe, a group with a leading zero, or a currency or
// colon before it.
func (f *Finder) isPartOfNumber(p Location) bool {
	line := f.text.Rows[p.Row]
	at := locate.TokensIn(line, p.Box)
	if at.To == 0 {
		return false
	}
	start := line.Starts[at.From] + max(0, strings.IndexFunc(line.TextOf(at), value.IsDigit))
	return slices.ContainsFunc(value.NumberSpans(line.Text), func(span [2]int) bool {
		whole, before := line.Text[span[0]:span[1]], strings.Fields("\t:"+line.Text[:span[0]])
		if start < span[0] || start >= span[1] || len(digitsOf(whole)) <= len(digitsOf(p.Raw)) {
			return false
		}
		last := before[len(before)-1]
		return strings.ContainsAny(whole, ",'’") || strings.Contains(strings.Join(strings.Fields(whole), " "), " 0") ||
			strings.HasSuffix(last, ":") || strings.HasSuffix(line.Text[:span[0]], "\t") || len(value.FindCurrencies(last, f.hints)) > 0
	})
}

// IsGroupIn reports whether the canonical number v is a part of a number in word whose digits are grouped by apostrophes or
// no-break spaces.
func IsGroupIn(word, v string) bool {
	return slices.ContainsFunc(value.NumberSpans(word), func(span [2]int) bool {
		whole := word[span[0]:span[1]]
		isGrouped := strings.ContainsAny(whole, "'’") || strings.ContainsFunc(whole, unicode.IsSpace)
		return isGrouped && digitsOf(whole) != digitsOf(v) && strings.Contains(digitsOf(whole), digitsOf(v))
	})
}

func digitsOf(text string) string {
	return strings.Join(strings.FieldsFunc(text, func(r rune) bool { return !value.IsDigit(r) }), "")
}
