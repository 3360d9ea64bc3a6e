package value

import (
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
)

// The months by their names, and by what is enough of a name however it ends, in the form of Squash.
var months, monthsBegun = monthTable(false), monthTable(true)

func monthTable(begun bool) func() map[string]int {
	return table(func(e *locale.Entry, to map[string]int) {
		for i, forms := range e.Months {
			for _, f := range strings.Fields(forms) {
				if strings.HasSuffix(f, "-") == begun {
					to[Squash(f)] = i + 1
				}
			}
		}
	})
}

// longestMonth is how many letters the names of each month have at most that may be cut short.
var longestMonth = sync.OnceValue(func() (out [13]int) {
	for name, n := range months() {
		if monthBegun(name) > 0 {
			out[n] = max(out[n], len(name))
		}
	}
	return out
})

// monthBegun gives the month of which a word begins with enough of the name; 0 for none.
func monthBegun(s string) int {
	for s != "" && monthsBegun()[s] == 0 {
		s = s[:len(s)-1]
	}
	return monthsBegun()[s]
}

// leastMonth is how many letters a name has at least of which one may be misread.
const leastMonth = 6

// monthOf gives the month of a name, which may be cut short or have one wrong letter; 0 for none.
func monthOf(name string) int {
	s := strings.Map(func(r rune) rune { return Swap(r, "01", "ol") }, Squash(name))
	if n := months()[s]; n > 0 {
		return n
	}
	if n := monthBegun(s); len(s) <= longestMonth()[n] {
		return n
	}
	if len(s) < leastMonth {
		return 0
	}
	found := 0
	for full, n := range months() {
		if n != found && Distance(s, full, 1) <= 1 {
			if found != 0 {
				return 0
			}
			found = n
		}
	}
	return found
}

// IsMonth says whether a text is the name of a month as it is written, whole or in its first letters, and
// not only like one: Gent and Mayen are towns.
func IsMonth(s string) bool { return months()[Squash(s)] > 0 || monthsBegun()[Squash(s)] > 0 }
