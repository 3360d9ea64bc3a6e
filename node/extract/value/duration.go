package value

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
)

// Spans of time as contracts state them: "three (3) years", "18 months", "zwei Jahre". The
// canonical form is the number and the unit in English, "3 years": ISO 8601 has P3Y, which few
// people can read.

// numerals are numbers as words, up to which contracts write them out.
var numerals = sync.OnceValue(func() map[string]int {
	out := map[string]int{}
	for _, e := range locale.All() {
		for word, n := range e.Numerals {
			out[Squash(word)] = n
		}
	}
	return out
})

// times are the words for units of time, with the unit they are.
var times = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, e := range locale.All() {
		for unit, words := range e.Times {
			for _, w := range words {
				out[strings.ToLower(w)] = unit
			}
		}
	}
	return out
})

var durationForm = sync.OnceValue(func() *regexp.Regexp {
	words := slices.Sorted(maps.Keys(times()))
	slices.Reverse(words) // the longer ones first
	return regexp.MustCompile(`(?i)(\d{1,3}|[\p{L}]+(?:-\p{L}+)?)\s*(?:[(\[]\s*(\d{1,3})\s*[)\]]\s*)?-?\s*(?:` + locale.Any("-whole times") + ` )?` +
		`(` + strings.Join(words, "|") + `)(?:[^\p{L}\d]|$)`)
})

// FindDurations finds all spans of time in s.
func FindDurations(s string) []Found {
	var out []Found
	for at := 0; at < len(s); {
		m := durationForm().FindStringSubmatchIndex(s[at:])
		if m == nil {
			break
		}
		word, unit := s[at+m[2]:at+m[3]], strings.ToLower(s[at+m[6]:at+m[7]])
		n, ok := numeral(word)
		if m[4] >= 0 { // "three (3) years": the figure counts
			n, _ = strconv.Atoi(s[at+m[4] : at+m[5]])
			ok = n > 0
		}
		if ok {
			out = append(out, Found{spanOfTime(n, unit), at + m[2], at + m[7]})
			at += m[7]
			continue
		}
		at += m[2] + len(word) // "period of two years": the next word may be the number
	}
	return out
}

func numeral(word string) (int, bool) {
	if n, err := strconv.Atoi(word); err == nil {
		return n, n > 0
	}
	n, ok := numerals()[Squash(word)]
	return n, ok
}

func spanOfTime(n int, unit string) string {
	s := strconv.Itoa(n) + " " + times()[unit]
	if n != 1 {
		s += "s"
	}
	return s
}

func canonicalDuration(s string) (string, bool) {
	found := FindDurations(Tidy(s))
	if len(found) == 0 {
		return "", false
	}
	return found[0].Value, true
}
