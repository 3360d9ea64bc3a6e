package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const (
	supportDepth = 3   // candidates tried for each other field
	supportScore = 0.3 // their minimum score: unlabelled amounts can add up by chance
)

// Support computes the amounts that a field could have according to the document type's equations. For example,
// "paid-change=total" yields a total from the candidates for paid and change. field is an index into the type's
// fields.
//
// The map's keys are the computed amounts, in hundredths. Each value is the lowest score (0..1) among the
// candidates used in that computation.
func (r *Reader) Support(field int) map[int64]float64 {
	if s, ok := r.supports[field]; ok {
		return s
	}
	out := map[int64]float64{}
	r.supports[field] = out
	for _, c := range r.Page.Type.Checks {
		terms, ok := validate.ParseSum(r.Page.Type, c)
		if !ok {
			continue
		}
		for k, t := range terms {
			if t.Field == field {
				r.solveTerm(terms, k, out)
			}
		}
	}
	return out
}

// OtherSupport returns a score (0..1) for how well amount fits some other money field than the one at index field.
// The score comes from the document type's equations. For example, an amount equal to the total plus the change
// fits the field for the amount tendered. amount is in hundredths.
func (r *Reader) OtherSupport(field int, amount int64) float64 {
	best := 0.0
	for j, spec := range r.Page.Fields {
		if j != field && spec.Type == doc.Money {
			best = max(best, r.Support(j)[amount])
		}
	}
	return best
}

// solveTerm solves an equation between amount fields for terms[unknown], trying every combination of the best
// candidates for the other terms. It records each solution, in hundredths, with its score in out.
func (r *Reader) solveTerm(terms []validate.Term, unknown int, out map[int64]float64) {
	var try func(n int, sum int64, minScore float64, known int)
	try = func(n int, sum int64, minScore float64, known int) {
		if n == len(terms) {
			if v := -sum * terms[unknown].Sign; known >= 2 || known == 1 && len(terms) == 2 {
				out[v] = max(out[v], minScore)
			}
			return
		}
		if n == unknown {
			try(n+1, sum, minScore, known)
			return
		}
		for _, c := range r.topAmounts(terms[n].Field) {
			if v, ok := value.Minor(c.Value); ok && v != 0 {
				try(n+1, sum+terms[n].Sign*v, min(minScore, c.Score), known+1)
			}
		}
		if terms[n].Optional {
			try(n+1, sum, minScore, known)
		}
	}
	try(0, 0, 1, 0)
}

// topAmounts returns the best candidate amounts for the field at the given index: at most supportDepth, each
// scoring at least supportScore. It returns nil unless the field is a money field.
func (r *Reader) topAmounts(field int) []page.Scored {
	if r.Page.Fields[field].Type != doc.Money {
		return nil
	}
	list := r.Candidates(field)
	for k := range list {
		if k == supportDepth || list[k].Score < supportScore {
			return list[:k]
		}
	}
	return list
}
