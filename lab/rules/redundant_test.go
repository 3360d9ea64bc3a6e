package main

import (
	"slices"
	"testing"
)

func TestOfTwoThatDoTheSameTheLaterStays(t *testing.T) {
	parts := make([]int, 1000)
	for i := range parts {
		parts[i] = i
	}
	asked := 0
	got := findRequired(parts, func(out []int) bool {
		asked++
		gone := func(n int) bool { return slices.Contains(out, n) }
		return !gone(0) && !gone(3) && !gone(999) && (!gone(5) || !gone(40))
	})
	if !slices.Equal(got, []int{0, 3, 40, 999}) || asked > 50 {
		t.Errorf("%v are needed, after %d answers", got, asked)
	}
}
