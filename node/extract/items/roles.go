package items

import (
	"math"
	"math/big"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// columnRoles says which columns hold the figures of an item, by index; -1 where none does.
type columnRoles struct {
	pos, text, quantity, price, rate, total int
}

// figure reads the number in the text of a cell, whatever stands beside it.
func (r *Reader) figure(s string) (*big.Rat, bool) {
	v, ok := r.columnValue(doc.FieldSpec{Type: doc.Number}, s)
	if !ok {
		return nil, false
	}
	return new(big.Rat).SetString(v)
}

// rolesByHead takes the roles from the head alone, as far as the lines hold
// figures there.
func (r *Reader) rolesByHead(spec doc.FieldSpec, h *head, lines []tableLine) columnRoles {
	figures, amounts, rates := make([]int, len(h.columns)), make([]int, len(h.columns)), make([]int, len(h.columns))
	for _, l := range lines[:min(len(lines), maxBandRows)] {
		for c := range h.columns {
			if r.filled(l, c) {
				figures[c]++
			}
			if r.hasAmount(l, c) {
				amounts[c]++
			}
			if slices.ContainsFunc(l.cells[c], func(p layout.Piece) bool { return r.isRate(p.Text) }) {
				rates[c]++
			}
		}
	}
	taken := map[int]bool{}
	best := func(name string, share func(c int) float64) int {
		k := columnIndex(spec, name)
		found, most := -1, 0.0
		for c := range h.columns {
			if w := h.columns[c].named[k] * share(c); !taken[c] && w > 0 && w >= most {
				found, most = c, w
			}
		}
		if found >= 0 {
			taken[found] = true
		}
		return found
	}
	all := func(int) float64 { return 1 }
	some := func(n []int) func(c int) float64 { return func(c int) float64 { return float64(min(n[c], 1)) } }
	most := float64(max(1, slices.Max(amounts)))
	g := columnRoles{pos: best("pos", all), text: best("description", all)}
	g.total = best("line_total", func(c int) float64 { return float64(amounts[c]) / most }) // another currency's stand on some rows only
	g.price = best("unit_price", some(figures))
	g.quantity = best("quantity", some(figures))
	// "VAT" stands over rates and over amounts of tax.
	g.rate = best("tax_rate", func(c int) float64 { return float64(rates[c]) / float64(max(figures[c], rates[c], 1)) })
	for c := len(h.columns) - 1; g.total < 0 && c >= 0; c-- { // no head over the amounts: they stand rightmost
		if amounts[c] > 0 && !taken[c] {
			g.total = c
		}
	}
	return g
}

// Bounds of the search for roles: columns, and items on which they are tried.
const (
	maxFigureColumns = 8
	maxTried         = 40
)

// What speaks for a choice of columns. A head that names its column counts up to 1.
const (
	productsHold = 2.5  // in all rows: more than two heads
	amountLast   = 0.1  // the amount stands right of the others
	usualOrder   = 0.05 // the quantity stands before the price; as much speaks for the choice of the head
	emptyFit     = 0.3  // how well a column fits in which nothing stands
	leastFit     = 0.1  // and one in which nothing is of its kind: its head still counts
)

// halfCent is how far a product may be from its rounded amount, and a little for the error of floats.
const halfCent = 0.00501

// rolesByValues tries which columns are quantity, price and amount, and takes
// those under which most products hold, unless the head says otherwise.
func (r *Reader) rolesByValues(spec doc.FieldSpec, h *head, its []item, g columnRoles) columnRoles {
	its = its[:min(len(its), maxTried)]
	var columns []int
	values := make([][][]float64, len(h.columns))
	for c := range h.columns {
		values[c] = r.figuresOf(its, c)
		if n := countFilled(values[c]); n*3 >= len(its) && n > 0 && c != g.pos && c != g.text && !percents(its, c) && len(columns) < maxFigureColumns {
			columns = append(columns, c)
		}
	}
	q, p, t := columnIndex(spec, "quantity"), columnIndex(spec, "unit_price"), columnIndex(spec, "line_total")
	if q < 0 || p < 0 || t < 0 {
		return g
	}
	best, most := g, h.fit(values, g, q, p, t)+usualOrder
	for _, a := range columns {
		for _, b := range columns {
			for _, c := range columns {
				if a == b || b == c || a == c || g.rate == a || g.rate == b || g.rate == c {
					continue
				}
				try := g
				try.quantity, try.price, try.total = a, b, c
				if f := h.fit(values, try, q, p, t); f > most {
					best, most = try, f
				}
			}
		}
	}
	return best
}

// fit says how well head and arithmetic agree with a choice of columns.
func (h *head) fit(values [][][]float64, g columnRoles, q, p, t int) float64 {
	score := 0.0
	for _, x := range []struct{ column, spec int }{{g.quantity, q}, {g.price, p}, {g.total, t}} {
		if x.column < 0 {
			continue
		}
		named := h.columns[x.column].named
		other := 0.0
		for k, w := range named {
			if k != x.spec {
				other = max(other, w)
			}
		}
		score += named[x.spec]
		if named[x.spec] == 0 {
			score -= other
		}
	}
	if g.quantity < 0 || g.price < 0 || g.total < 0 {
		return score
	}
	held, all := 0, 0
	for i := range values[g.total] {
		if len(values[g.total][i]) == 0 || len(values[g.quantity][i]) == 0 || len(values[g.price][i]) == 0 {
			continue
		}
		all++
		if anyProduct(values[g.quantity][i], values[g.price][i], values[g.total][i]) {
			held++
		}
	}
	if g.total > g.price && g.total > g.quantity {
		score += amountLast
	}
	if g.quantity < g.price {
		score += usualOrder
	}
	if all == 0 {
		return score
	}
	return score + productsHold*float64(held)/float64(all)
}

func anyProduct(qs, ps, ts []float64) bool {
	for _, q := range qs {
		for _, p := range ps {
			for _, t := range ts {
				if math.Abs(q*p-t) < halfCent {
					return true
				}
			}
		}
	}
	return false
}

// isProduct says whether q times p is t, rounded to two digits.
func isProduct(q, p, t *big.Rat) bool {
	return new(big.Rat).Mul(q, p).FloatString(2) == t.FloatString(2)
}

// figuresOf gives the figures of each item in a column, at most three.
func (r *Reader) figuresOf(its []item, c int) [][]float64 {
	out := make([][]float64, len(its))
	for i, it := range its {
		for _, p := range it.pieces(c, true) {
			if v, ok := r.figure(p.Text); ok && len(out[i]) < 3 {
				f, _ := v.Float64()
				out[i] = append(out[i], f)
			}
		}
	}
	return out
}

func countFilled(vs [][]float64) int {
	n := 0
	for _, v := range vs {
		if len(v) > 0 {
			n++
		}
	}
	return n
}

// percents says whether a column holds percentages.
func percents(its []item, c int) bool {
	n := 0
	for _, it := range its {
		if slices.ContainsFunc(it.lines[it.anchor].cells[c], func(p layout.Piece) bool { return strings.Contains(p.Text, "%") }) {
			n++
		}
	}
	return 2*n >= len(its)
}

// giveRoles writes into the head which column holds what: the figures as found,
// then the others, the best named and fitting first.
func (r *Reader) giveRoles(spec doc.FieldSpec, h *head, its []item, g columnRoles) {
	if g.rate < 0 {
		for c := range h.columns {
			if c != g.quantity && c != g.price && c != g.total && len(h.columns[c].named) == 0 && percents(its, c) && !offKey.MatchString(h.columns[c].words) {
				g.rate = c
			}
		}
	}
	given := map[int]bool{}
	for c := range h.columns {
		h.columns[c].spec = -1
	}
	for _, x := range []struct {
		column int
		name   string
	}{{g.quantity, "quantity"}, {g.price, "unit_price"}, {g.total, "line_total"}, {g.rate, "tax_rate"}} {
		if k := columnIndex(spec, x.name); x.column >= 0 && k >= 0 {
			h.columns[x.column].spec = k
			given[k] = true
		}
	}
	for {
		at, as, most := -1, -1, 0.0
		for c := range h.columns {
			if h.columns[c].spec >= 0 {
				continue
			}
			for k, w := range h.columns[c].named {
				if f := w * r.holds(spec.Columns[k], its, c); !given[k] && (f > most || f == most && at == c && k < as) {
					at, as, most = c, k, f
				}
			}
		}
		if at < 0 {
			break
		}
		h.columns[at].spec = as
		given[as] = true
	}
}

// holds says how well what stands in a column is of the kind of a column of the type.
func (r *Reader) holds(col doc.FieldSpec, its []item, c int) float64 {
	fit, all := 0, 0
	for _, it := range its[:min(len(its), maxTried)] {
		ps := it.pieces(c, true)
		if len(ps) == 0 {
			continue
		}
		all++
		text := ps[0].Text
		ok := false
		switch {
		case col.Name == "pos":
			ok = isPosition(text)
		case col.Type == doc.Identifier:
			ok = slices.ContainsFunc(ps, func(p layout.Piece) bool { return value.HasDigit(p.Text) })
		case col.Name == "unit":
			ok = page.Unitish.MatchString(text)
		case col.Name == "description": // a head may name both the code and the text
			ok = strings.ContainsFunc(text, unicode.IsLetter) && !ownCode.MatchString(text) && !letterCode.MatchString(text)
		case col.Type == doc.Text || col.Type == doc.Name:
			ok = strings.ContainsFunc(text, unicode.IsLetter)
		default:
			_, ok = r.columnValue(col, text)
		}
		if ok {
			fit++
		}
	}
	if all == 0 {
		return emptyFit
	}
	return leastFit + (1-leastFit)*float64(fit)/float64(all)
}
