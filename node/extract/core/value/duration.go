package value

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// Durations as contracts state them: "three (3) years", "18 months", "zwei Jahre". The canonical form is the
// number and the English unit, "3 years", because few people can read ISO 8601's P3Y.

// numerals returns a map from number words, as contracts spell them out, to their values.
var numerals = lazyLocaleMap(func(e *locale.Entry, to map[string]int) {
	for word, n := range e.Numerals {
		to[Squash(word)] = n
	}
})

// timeUnits returns a map from the words for units of time to the English unit.
var timeUnits = lazyLocaleMap(func(e *locale.Entry, to map[string]string) {
	for unit, words := range e.Times {
		for _, w := range words {
			to[strings.ToLower(w)] = unit
		}
	}
})

var durationForm = sync.OnceValue(func() *pattern.Pattern {
	words := slices.Sorted(maps.Keys(timeUnits()))
	slices.Reverse(words) // longer words first
	return pattern.New(`(?i)(\d{1,3}|[\p{L}]+(?:-\p{L}+)?)\s*(?:[(\[]\s*(\d{1,3})\s*[)\]]\s*)?-?\s*(?:` + locale.Any("-whole times") + ` )?` +
		`(` + strings.Join(words, "|") + `)(?:[^\p{L}\d]|$)`)
})

// findDurations returns all durations in s, in canonical form.
func findDurations(s string) []Found {
	var out []Found
	for m := findFrom(durationForm(), s, 0); m != nil; {
		word := s[m[2]:m[3]]
		if m[4] >= 0 { // "three (3) years": the digits take precedence
			word = s[m[4]:m[5]]
		}
		n, _ := strconv.Atoi(word)
		next := m[3] // "period of two years": the next word may be the number
		if n = cmp.Or(n, numerals()[Squash(word)]); n > 0 {
			span := strconv.Itoa(n) + " " + timeUnits()[strings.ToLower(s[m[6]:m[7]])]
			if n > 1 {
				span += "s"
			}
			out, next = append(out, Found{span, m[2], m[7]}), m[7]
		}
		m = findFrom(durationForm(), s, next)
	}
	return out
}

// canonicalDuration returns the first duration in s as a number and an English unit, such as "3 years", or false
// if there is none.
func canonicalDuration(s string) (string, bool) {
	found := findDurations(Tidy(s))
	if len(found) == 0 {
		return "", false
	}
	return found[0].Value, true
}
