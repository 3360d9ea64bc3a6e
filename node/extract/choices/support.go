package choices

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	supportDepth = 3   // candidates of each other field that are tried
	supportScore = 0.3 // their least score: among amounts that no caption leads to, some add up by chance
)

// Support gives the amounts, in hundredths, that a check of the type asks of
// field i when the other fields are what the rules find for them, each with the
// least score among those: 0..1. "paid-change=total" says what the total is where
// the paid and the change are known.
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
				r.solve(terms, k, out)
			}
		}
	}
	return out
}

// OtherSupport is how well an amount would do as another field than i: what was
// handed over, where what was to be paid and the change add up to it.
func (r *Reader) OtherSupport(i int, n int64) float64 {
	best := 0.0
	for j, spec := range r.Page.Fields {
		if j != i && spec.Type == doc.Money {
			best = max(best, r.Support(j)[n])
		}
	}
	return best
}

// solve gives term k every value that the others leave for it.
func (r *Reader) solve(terms []check.Term, k int, out map[int64]float64) {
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
		for _, c := range r.ruled(terms[n].Field) {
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

// ruled gives the first candidates of an amount as the rules rank them.
func (r *Reader) ruled(i int) []page.Scored {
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
