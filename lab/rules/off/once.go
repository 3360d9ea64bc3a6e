package off

import (
	"fmt"
	"slices"
	"sync"
)

var (
	begun     bool
	usedLists []int // word lists used by the value being built
)

// Begin signals that all files have been read and that a single goroutine runs extraction from now on.
func Begin() { begun = true }

// Words reports whether word list n is enabled and records that it was reached, like Goes.
func Words(n int) bool {
	if building > 0 && !slices.Contains(usedLists, n) {
		usedLists = append(usedLists, n)
	}
	reached[n] = true
	return !disabled[n]
}

// Once replaces sync.OnceValue in the instrumented rules. A value built from word lists is rebuilt when one of
// those lists is disabled, and using the value counts as reaching the lists.
func Once[T any](build func() T) func() T {
	early := sync.OnceValue(build)
	var lists []int
	made := map[string]T{} // keyed by the disabled lists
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
			outer := usedLists
			usedLists = nil
			building++
			v = build()
			building--
			lists, usedLists = usedLists, outer
			made[key()] = v
		}
		return v
	}
}
