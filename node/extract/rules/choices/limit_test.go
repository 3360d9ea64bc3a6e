package choices

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/rules/page"
)

func TestLimitAmounts_KeepsPossibleTotals(t *testing.T) {
	amount := func(value string, pageIndex int, relation page.Relation) page.Scored {
		return page.Scored{Candidate: page.Candidate{Value: value}, Features: page.Features{PageIndex: pageIndex, Pages: 100, Relation: relation}}
	}
	ranked := append(slices.Repeat([]page.Scored{amount("item", 50, page.NoLabel)}, 2*maxAmounts),
		amount("first page", 0, page.NoLabel), amount("labelled", 50, page.RightOf), amount("last page", 99, page.NoLabel))
	var got []string
	for _, c := range limitAmounts(ranked)[maxAmounts:] {
		got = append(got, c.Value)
	}
	if want := []string{"first page", "labelled", "last page"}; !slices.Equal(got, want) {
		t.Errorf("got %q after the best amounts, want %q", got, want)
	}
}
