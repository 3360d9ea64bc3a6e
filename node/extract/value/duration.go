package value

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// Spans of time as contracts state them: "three (3) years", "18 months", "zwei Jahre". The
// canonical form is the number and the unit in English, "3 years": ISO 8601 has P3Y, which few
// people can read.

// numerals are numbers as words, up to which contracts write them out.
var numerals = table(func(e *locale.Entry, to map[string]int) {
	for word, n := range e.Numerals {
		to[Squash(word)] = n
	}
})

// times are the words for units of time, with the unit they are.
var times = table(func(e *locale.Entry, to map[string]string) {
	for unit, words := range e.Times {
		for _, w := range words {
			to[strings.ToLower(w)] = unit
		}
	}
})

var durationForm = sync.OnceValue(func() *pattern.Pattern {
	words := slices.Sorted(maps.Keys(times()))
	slices.Reverse(words) // the longer ones first
	return pattern.New(`(?i)(\d{1,3}|[\p{L}]+(?:-\p{L}+)?)\s*(?:[(\[]\s*(\d{1,3})\s*[)\]]\s*)?-?\s*(?:` + locale.Any("-whole times") + ` )?` +
		`(` + strings.Join(words, "|") + `)(?:[^\p{L}\d]|$)`)
})

// findDurations finds all spans of time in s.
func findDurations(s string) []Found {
	var out []Found
	for m := findFrom(durationForm(), s, 0); m != nil; {
		word := s[m[2]:m[3]]
		if m[4] >= 0 { // "three (3) years": the figure counts
			word = s[m[4]:m[5]]
		}
		n, _ := strconv.Atoi(word)
		next := m[3] // "period of two years": the next word may be the number
		if n = cmp.Or(n, numerals()[Squash(word)]); n > 0 {
			span := strconv.Itoa(n) + " " + times()[strings.ToLower(s[m[6]:m[7]])]
			if n > 1 {
				span += "s"
			}
			out, next = append(out, Found{span, m[2], m[7]}), m[7]
		}
		m = findFrom(durationForm(), s, next)
	}
	return out
}

func canonicalDuration(s string) (string, bool) {
	found := findDurations(Tidy(s))
	if len(found) == 0 {
		return "", false
	}
	return found[0].Value, true
}
