package scratch

import (
	"slices"
	"testing"
)

func TestGetReturnsZeros(t *testing.T) {
	t.Parallel()
	var p Pool[int]
	for _, n := range []int{4, 2, 4, 9, 0} {
		s := p.Get(n)
		if !slices.Equal(s, make([]int, n)) {
			t.Fatalf("Get(%d) = %v", n, s)
		}
		for i := range s {
			s[i] = 1
		}
		p.Put(s)
	}
}
