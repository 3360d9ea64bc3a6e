package fields

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// TestLikelyEnough: a field that each document has is answered by the one candidate that
// stands out, and not by one of several that nothing tells apart.
func TestLikelyEnough(t *testing.T) {
	t.Parallel()
	of := func(method string, scores ...float64) (out []page.Scored) {
		for _, s := range scores {
			out = append(out, page.Scored{Score: s, Method: method})
		}
		return out
	}
	needed, free := doc.FieldSpec{Required: true}, doc.FieldSpec{}
	for _, c := range []struct {
		name   string
		spec   doc.FieldSpec
		ranked []page.Scored
		want   bool
	}{
		{"none", needed, nil, false},
		{"stands out", needed, of(page.ByScorer, 0.07, 0.003, 0.001), true},
		{"stands out, not required", free, of(page.ByScorer, 0.07, 0.003, 0.001), false},
		{"one of several", needed, of(page.ByScorer, 0.07, 0.05, 0.03), false},
		{"likely", free, of(page.ByScorer, 0.12, 0.11, 0.1), true},
		{"by rules", needed, of("label", 0.15, 0.01), false},
	} {
		if got := likelyEnough(c.spec, c.ranked); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}
