package off

import (
	"fmt"
	"slices"
	"sync"
)

var (
	begun bool
	asked []int // lists of words that went into what is being made
)

// Begin says that all files are read, and that one goroutine answers from now on.
func Begin() { begun = true }

// Words is Goes for a list of words.
func Words(n int) bool {
	if making > 0 && !slices.Contains(asked, n) {
		asked = append(asked, n)
	}
	reached[n] = true
	return !left[n]
}

// Once stands in for sync.OnceValue. What is made of lists of words is made again when one of them is left
// out, and a paper that asks for it comes to them.
func Once[T any](build func() T) func() T {
	early := sync.OnceValue(build)
	var lists []int
	made := map[string]T{} // by the lists that are left out
	key := func() (out string) {
		for _, n := range lists {
			if !Words(n) {
				out += fmt.Sprint(n, " ")
			}
		}
		return out
	}
	return func() T {
		if !begun {
			return early()
		}
		v, ok := made[key()]
		if !ok {
			outer := asked
			asked = nil
			making++
			v = build()
			making--
			lists, asked = asked, outer
			made[key()] = v
		}
		return v
	}
}
