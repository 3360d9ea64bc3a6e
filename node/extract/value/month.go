package value

import (
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/locale"
)

// monthNames are the names of months, all in the form of Squash.
type monthNames struct {
	whole   map[string]int
	begins  []string       // what is enough of a name, without regard to how it ends
	month   map[string]int // of each of begins
	longest [13]int        // letters that a name has which begins so
}

var months = sync.OnceValue(func() monthNames {
	out := monthNames{whole: map[string]int{}, month: map[string]int{}}
	for _, e := range locale.All() {
		for i, forms := range e.Months {
			for _, f := range strings.Fields(forms) {
				name := Squash(f)
				if !strings.HasSuffix(f, "-") {
					out.whole[name] = i + 1
				} else if out.month[name] == 0 {
					out.begins, out.month[name] = append(out.begins, name), i+1
				}
			}
		}
	}
	for name, n := range out.whole {
		for _, b := range out.begins {
			if strings.HasPrefix(name, b) {
				out.longest[n] = max(out.longest[n], len(name))
			}
		}
	}
	return out
})

// leastMonth is how many letters a name has at least of which one may be misread.
const leastMonth = 6

// monthOf gives the month of a name, which may be cut short or have one wrong letter.
func monthOf(name string) (int, bool) {
	s := strings.NewReplacer("0", "o", "1", "l").Replace(Squash(name))
	if n := months().whole[s]; n > 0 {
		return n, true
	}
	for _, b := range months().begins {
		if n := months().month[b]; strings.HasPrefix(s, b) && len(s) <= months().longest[n] {
			return n, true
		}
	}
	if len(s) < leastMonth {
		return 0, false
	}
	found := 0
	for full, n := range months().whole {
		if Distance(s, full, 1) <= 1 {
			if found != 0 && found != n {
				return 0, false
			}
			found = n
		}
	}
	return found, found != 0
}

// IsMonth says whether a text is the name of a month as it is written, whole or in its first letters, and
// not only like one: Gent and Mayen are towns.
func IsMonth(s string) bool {
	form := Squash(s)
	return months().whole[form] > 0 || months().month[form] > 0
}
