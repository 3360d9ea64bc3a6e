package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	supportDepth = 3   // candidates tried for each other field
	supportScore = 0.3 // their minimum score: unlabelled amounts can add up by chance
)

// Support returns the amounts, in hundredths, that would make field i satisfy a sum check of the document type,
// given the rule-based candidates for the other fields. Each amount maps to the lowest score (0..1) of the
// candidates used. For example, "paid-change=total" yields the total if paid and change are known.
func (r *Reader) Support(i int) map[int64]float64 {
	if s, ok := r.supports[i]; ok {
		return s
	}
	out := map[int64]float64{}
	r.supports[i] = out
	for _, c := range r.Page.Type.Checks {
		terms, ok := check.ParseSum(r.Page.Type, c)
		if !ok {
			continue
		}
		for k, t := range terms {
			if t.Field == i {
				r.solveTerm(terms, k, out)
			}
		}
	}
	return out
}

// OtherSupport returns the best Support score of amount n for any money field other than i. For example, n is the
// amount tendered if the total and the change add up to n.
func (r *Reader) OtherSupport(i int, n int64) float64 {
	best := 0.0
	for j, spec := range r.Page.Fields {
		if j != i && spec.Type == doc.Money {
			best = max(best, r.Support(j)[n])
		}
	}
	return best
}

// solveTerm solves a sum for term k with every combination of candidates for the other terms, and records each
// solution and its score in out.
func (r *Reader) solveTerm(terms []check.Term, k int, out map[int64]float64) {
	var try func(n int, sum int64, least float64, known int)
	try = func(n int, sum int64, least float64, known int) {
		if n == len(terms) {
			if v := -sum * terms[k].Sign; known >= 2 || known == 1 && len(terms) == 2 {
				out[v] = max(out[v], least)
			}
			return
		}
		if n == k {
			try(n+1, sum, least, known)
			return
		}
		for _, c := range r.topAmounts(terms[n].Field) {
			if v, ok := value.Minor(c.Value); ok && v != 0 {
				try(n+1, sum+terms[n].Sign*v, min(least, c.Score), known+1)
			}
		}
		if terms[n].Optional {
			try(n+1, sum, least, known)
		}
	}
	try(0, 0, 1, 0)
}

// topAmounts returns the best rule-ranked candidates for field i: at most supportDepth, each scoring at least
// supportScore. It returns nil unless i is a money field.
func (r *Reader) topAmounts(i int) []page.Scored {
	if r.Page.Fields[i].Type != doc.Money {
		return nil
	}
	list := r.Of(i)
	for k, c := range list {
		if k == supportDepth || c.Score < supportScore {
			return list[:k]
		}
	}
	return list
}
