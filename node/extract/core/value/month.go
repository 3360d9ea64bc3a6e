package value

import (
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/locale"
)

// Maps to month numbers from full month names and from sufficient name prefixes, normalised with Squash.
var months, monthPrefixes = monthTable(false), monthTable(true)

// monthTable creates a lookup table from month names in all languages to month numbers, 1 to 12. The returned
// function builds the table on first use. If prefixes is true, the keys are the beginnings of month names;
// otherwise they are whole names.
func monthTable(prefixes bool) func() map[string]int {
	return lazyLocaleMap(func(e *locale.Entry, to map[string]int) {
		for i, forms := range e.Months {
			for _, f := range strings.Fields(forms) {
				if strings.HasSuffix(f, "-") == prefixes {
					to[Squash(f)] = i + 1
				}
			}
		}
	})
}

// longestMonth returns, by month number, the length of the longest name that may be abbreviated.
var longestMonth = sync.OnceValue(func() (out [13]int) {
	for name, n := range months() {
		if monthByPrefix(name) > 0 {
			out[n] = max(out[n], len(name))
		}
	}
	return out
})

// monthByPrefix returns the number of the month whose name prefix s starts with, or 0.
func monthByPrefix(s string) int {
	for s != "" && monthPrefixes()[s] == 0 {
		s = s[:len(s)-1]
	}
	return monthPrefixes()[s]
}

// monthsNearLength returns the month names by the lengths, in characters, that one wrong character can give them.
var monthsNearLength = sync.OnceValue(func() map[int][]string {
	out := map[int][]string{}
	for name := range months() {
		length := utf8.RuneCountInString(name)
		for n := length - 1; n <= length+1; n++ {
			out[n] = append(out[n], name)
		}
	}
	return out
})

// sharesEnd reports whether a and b begin or end alike, as words do that differ in one of several characters.
func sharesEnd(a, b string) bool {
	return substitutionCost(firstRune(a), firstRune(b)) == 0 || substitutionCost(lastRune(a), lastRune(b)) == 0
}

// leastMonth is the minimum length of a month name for one misread letter to be tolerated.
const leastMonth = 6

// parseMonthName returns the number of the month called name, which may be abbreviated or have one wrong letter.
// It returns 0 if there is no unique match.
func parseMonthName(name string) int {
	s := strings.Map(func(r rune) rune { return Swap(r, "01", "ol") }, Squash(name))
	if n := months()[s]; n > 0 {
		return n
	}
	if n := monthByPrefix(s); len(s) <= longestMonth()[n] {
		return n
	}
	length := utf8.RuneCountInString(s)
	if length < leastMonth {
		return 0
	}
	found := 0
	for _, full := range monthsNearLength()[length] {
		if !sharesEnd(s, full) || Distance(s, full, 1) > 1 {
			continue
		}
		if n := months()[full]; n != found {
			if found != 0 {
				return 0
			}
			found = n
		}
	}
	return found
}

// IsMonth reports whether s is exactly a month name or its abbreviation. Near matches do not count: Gent and Mayen
// are towns.
func IsMonth(s string) bool {
	s = Squash(s)
	return months()[s] > 0 || monthPrefixes()[s] > 0
}
