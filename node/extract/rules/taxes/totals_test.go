package taxes

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// TestBasesOf: the search finds what trying each amount does.
func TestBasesOf(t *testing.T) {
	t.Parallel()
	var sorted []page.Candidate
	for n := int64(-20); n < 1500; n++ {
		sorted = append(sorted, page.Candidate{Value: value.FromMinor(n)})
	}
	found := 0
	for _, rate := range []int64{25, 700, 1900, 2700} {
		for tax := int64(1); tax < 120; tax++ {
			want := slices.DeleteFunc(slices.Clone(sorted), func(b page.Candidate) bool { _, fits := taxFits(rate, b.Minor(), tax); return !fits })
			got := matchingBases(tax, rate, sorted)
			if found += len(got); !slices.EqualFunc(got, want, func(a, b page.Candidate) bool { return a.Value == b.Value }) {
				t.Errorf("%d at %d: %d bases, want %d", tax, rate, len(got), len(want))
			}
		}
	}
	if found == 0 {
		t.Error("no tax has a basis")
	}
}
