package items

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// columnRoles says which columns hold the figures of an item, by index; -1 where none does.
type columnRoles struct {
	pos, text, quantity, price, rate, total int
}

// rolesByHead takes the roles from the head alone, as far as the lines hold
// figures there.
func (r *Reader) rolesByHead(h *head, lines []tableLine) columnRoles {
	lines = lines[:min(len(lines), maxBandRows)]
	figures := func(c int) int { return count(lines, func(l tableLine) bool { return r.filled(c, l) }) }
	amounts := func(c int) int { return count(lines, func(l tableLine) bool { return r.hasAmount(l, c) }) }
	taken := map[int]bool{}
	best := func(name string, share func(c int) float64) int {
		found, most := -1, 0.0
		for c, col := range h.columns {
			if col.named[name] == 0 || taken[c] {
				continue
			}
			if w := col.named[name] * share(c); w > 0 && w >= most {
				found, most = c, w
			}
		}
		taken[found] = true
		return found
	}
	all := func(int) float64 { return 1 }
	some := func(c int) float64 { return float64(min(figures(c), 1)) }
	g := columnRoles{pos: best("pos", all), text: best("description", all)}
	g.total = best("line_total", func(c int) float64 { return float64(amounts(c)) }) // another currency's stand on some rows only
	g.price, g.quantity = best("unit_price", some), best("quantity", some)
	g.rate = best("tax_rate", func(c int) float64 { // "VAT" stands over rates and over amounts of tax
		rates := count(lines, func(l tableLine) bool {
			return percentIn(l, c) || l.has(c, func(p layout.Piece) bool { return r.rateOf(p.Text) != "" })
		})
		return float64(rates) / float64(max(figures(c), rates, 1))
	})
	for c := len(h.columns) - 1; g.total < 0 && c >= 0; c-- { // no head over the amounts: they stand rightmost
		if !taken[c] && amounts(c) > 0 {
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

// rolesByValues tries which columns are quantity, price and amount, and takes
// those under which most products hold, unless the head says otherwise.
func (r *Reader) rolesByValues(h *head, its []item, g columnRoles) columnRoles {
	if !hasFigureColumns(h.spec) {
		return g
	}
	its = its[:min(len(its), maxTried)]
	var columns []int
	values := make([][][]float64, len(h.columns)) // by column and item
	for c := range h.columns {
		for _, it := range its {
			values[c] = append(values[c], floats(r.numbers(it.pieces(c, true))))
		}
		n := count(values[c], func(v []float64) bool { return len(v) > 0 })
		if n*3 >= len(its) && n > 0 && c != g.pos && c != g.text && c != g.rate && !percents(its, c) && len(columns) < maxFigureColumns {
			columns = append(columns, c)
		}
	}
	best, most := g, h.fit(values, g)+usualOrder
	for _, g.quantity = range columns {
		for _, g.price = range columns {
			for _, g.total = range columns {
				if g.quantity == g.price || g.price == g.total || g.quantity == g.total {
					continue
				}
				if f := h.fit(values, g); f > most {
					best, most = g, f
				}
			}
		}
	}
	return best
}

var figureColumns = []string{"quantity", "unit_price", "line_total"}

func hasFigureColumns(spec doc.FieldSpec) bool {
	return !slices.ContainsFunc(figureColumns, func(name string) bool { return check.Column(spec, name) < 0 })
}

// fit says how well head and arithmetic agree with a choice of columns.
func (h *head) fit(values [][][]float64, g columnRoles) (score float64) {
	for i, c := range []int{g.quantity, g.price, g.total} {
		if c < 0 {
			continue
		}
		named := h.columns[c].named
		if w := named[figureColumns[i]]; w > 0 {
			score += w
		} else if len(named) > 0 { // it is named as another one
			score -= slices.Max(slices.Collect(maps.Values(named)))
		}
	}
	if g.quantity < 0 || g.price < 0 || g.total < 0 {
		return score
	}
	if g.total > g.price && g.total > g.quantity {
		score += amountLast
	}
	if g.quantity < g.price {
		score += usualOrder
	}
	held, all := 0, 0
	for i, ts := range values[g.total] {
		if qs, ps := values[g.quantity][i], values[g.price][i]; anyProduct(qs, ps, ts) {
			held, all = held+1, all+1
		} else if len(qs)*len(ps)*len(ts) > 0 {
			all++
		}
	}
	return score + productsHold*float64(held)/float64(max(all, 1))
}

// floats gives numbers in the form in which many products are tried quickly.
func floats(ns []number) (out []float64) {
	for _, n := range ns {
		f, _ := n.v.Float64()
		out = append(out, f)
	}
	return out
}

// halfCent is how far a product may be from its rounded amount, and a little for the error of floats.
const halfCent = 0.00501

func anyProduct(qs, ps, ts []float64) bool {
	for _, q := range qs {
		for _, p := range ps {
			if slices.ContainsFunc(ts, func(t float64) bool { return math.Abs(q*p-t) < halfCent }) {
				return true
			}
		}
	}
	return false
}

func percentIn(l tableLine, c int) bool {
	return l.has(c, func(p layout.Piece) bool { return strings.Contains(p.Text, "%") })
}

// percents says whether a column holds percentages.
func percents(its []item, c int) bool {
	return 2*count(its, func(it item) bool { return percentIn(it.line(), c) }) >= len(its)
}

// giveRoles writes into the head which column holds what: the figures as found,
// then the others, the best named and fitting first.
func (r *Reader) giveRoles(h *head, its []item, g columnRoles) {
	for c, col := range slices.Backward(h.columns) {
		if g.rate < 0 && c != g.quantity && c != g.price && c != g.total && len(col.named) == 0 && percents(its, c) && !offKey.MatchString(col.words) {
			g.rate = c
		}
	}
	type option struct {
		column int
		role   string
		fit    float64
	}
	var others []option
	for c, col := range h.columns {
		for _, spec := range h.spec.Columns {
			if w := col.named[spec.Name]; w > 0 {
				others = append(others, option{c, spec.Name, w * r.holds(spec, its, c)})
			}
		}
	}
	slices.SortStableFunc(others, func(a, b option) int { return cmp.Compare(b.fit, a.fit) })
	given := map[string]bool{}
	for _, o := range append([]option{{g.quantity, "quantity", 0}, {g.price, "unit_price", 0}, {g.total, "line_total", 0}, {g.rate, "tax_rate", 0}}, others...) {
		if o.column >= 0 && h.columns[o.column].role == "" && !given[o.role] && check.Column(h.spec, o.role) >= 0 {
			h.columns[o.column].role, given[o.role] = o.role, true
		}
	}
}

// holds says how well what stands in a column is of the kind of a column of the type.
func (r *Reader) holds(col doc.FieldSpec, its []item, c int) float64 {
	var cells [][]layout.Piece
	for _, it := range its[:min(len(its), maxTried)] {
		if ps := it.pieces(c, true); len(ps) > 0 {
			cells = append(cells, ps)
		}
	}
	if len(cells) == 0 {
		return emptyFit
	}
	fit := count(cells, func(ps []layout.Piece) bool {
		switch text := ps[0].Text; {
		case col.Name == "pos":
			return isPosition(text)
		case col.Type == doc.Identifier:
			return slices.ContainsFunc(ps, func(p layout.Piece) bool { return value.HasDigit(p.Text) })
		case col.Name == "unit":
			return page.Unitish.MatchString(text)
		case col.Type == doc.Text || col.Type == doc.Name:
			return value.HasLetters(text, 1) && (col.Name != "description" || !isCode(text)) // a head may name both the code and the text
		}
		_, ok := r.columnValue(col.Type, ps[0].Text)
		return ok
	})
	return leastFit + (1-leastFit)*float64(fit)/float64(len(cells))
}
