package template

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
)

func TestWithSamples_EqualsANewSet(t *testing.T) {
	t.Parallel()
	random := testenv.Rand(t, 1, 2)
	var all []*Sample
	for i := range 60 { // cell 1 is on every sample, and the other posting lists are around their limit
		cells := []hash{1, hash(10 + random.IntN(4)), hash(20 + random.IntN(12))}
		all = append(all, &Sample{ID: fmt.Sprint(i), At: time.Unix(int64(random.IntN(40)), 0), Cells: cells})
	}
	var set *Set
	var previous []*Sample
	for range 200 {
		share := random.IntN(10)
		chosen := slices.DeleteFunc(slices.Clone(all), func(*Sample) bool { return random.IntN(10) < share })
		next := set.WithSamples(chosen)
		expectSet(t, next, chosen, all)
		expectSet(t, set, previous, all)
		set, previous = next, chosen
	}
}

// expectSet compares got with a new Set of the given samples, under the keys of all samples.
func expectSet(t *testing.T, got *Set, samples, all []*Sample) {
	t.Helper()
	want := &Set{}
	for _, sample := range samples {
		want.Add(sample)
	}
	if got.Digest() != want.Digest() || got.Len() != want.Len() {
		t.Fatalf("%d samples with digest %s, want %d with %s", got.Len(), got.Digest(), want.Len(), want.Digest())
	}
	for _, sample := range all {
		for _, key := range sample.indexKeys() {
			if !slices.Equal(got.lookup(key), want.lookup(key)) {
				t.Fatalf("key %d has the samples %v, want %v", key, got.lookup(key), want.lookup(key))
			}
		}
	}
}
