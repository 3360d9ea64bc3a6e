package page

import (
	"cmp"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
)

func TestSortByScore_IsStable(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 60 {
		got := make([]Scored, n)
		for i := range got {
			got[i].Row, got[i].Score = i, float64(random.IntN(8))
		}
		want := slices.Clone(got)
		slices.SortStableFunc(want, func(a, b Scored) int { return cmp.Compare(b.Score, a.Score) })
		if SortByScore(got); !reflect.DeepEqual(got, want) {
			t.Fatalf("%d candidates are not in the order of a stable sort", n)
		}
	}
}
