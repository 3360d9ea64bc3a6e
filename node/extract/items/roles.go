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

// columnRoles holds the index of the column for each part of an item, or -1 if there is none.
type columnRoles struct {
	pos, text, quantity, price, rate, total int
}

// rolesFromHeader assigns column roles by their headings. A figure column must also contain figures.
func (r *Reader) rolesFromHeader(h *tableHeader, lines []tableLine) columnRoles {
	lines = lines[:min(len(lines), maxBandRows)]
	figures := func(c int) int { return count(lines, func(l tableLine) bool { return r.hasFigureIn(c, l) }) }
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
	g.total = best("line_total", func(c int) float64 { return float64(amounts(c)) }) // amounts in a second currency are on some rows only
	g.price, g.quantity = best("unit_price", some), best("quantity", some)
	g.rate = best("tax_rate", func(c int) float64 { // "VAT" can head rates or tax amounts
		rates := count(lines, func(l tableLine) bool {
			return hasPercentIn(l, c) || l.anyPiece(c, func(p layout.Piece) bool { return r.parseTaxRate(p.Text) != "" })
		})
		return float64(rates) / float64(max(figures(c), rates, 1))
	})
	for c := len(h.columns) - 1; g.total < 0 && c >= 0; c-- { // no heading for the totals: take the rightmost amounts
		if !taken[c] && amounts(c) > 0 {
			g.total = c
		}
	}
	return g
}

// Limits of the role search: the columns considered and the items sampled.
const (
	maxFigureColumns = 8
	maxSampledItems  = 40
)

// Scores for an assignment of column roles. A matching heading scores up to 1.
const (
	productsHold = 2.5  // products match in all rows; outweighs two headings
	amountLast   = 0.1  // the total is right of the other figures
	usualOrder   = 0.05 // quantity precedes price; also the bonus for the header's assignment
	emptyFit     = 0.3  // score of an empty column
	leastFit     = 0.1  // score of a column with no valid value; its heading still counts
)

// rolesFromArithmetic tries all assignments of the quantity, price and total columns and returns the one that
// scores best by matching products and headings.
func (r *Reader) rolesFromArithmetic(h *tableHeader, its []item, g columnRoles) columnRoles {
	if !hasFigureColumns(h.spec) {
		return g
	}
	its = its[:min(len(its), maxSampledItems)]
	var columns []int
	values := make([][][]float64, len(h.columns)) // by column and item
	for c := range h.columns {
		for _, it := range its {
			values[c] = append(values[c], toFloats(r.cellNumbers(it.columnPieces(c, true))))
		}
		n := count(values[c], func(v []float64) bool { return len(v) > 0 })
		if n*3 >= len(its) && n > 0 && c != g.pos && c != g.text && c != g.rate && !isPercentColumn(its, c) && len(columns) < maxFigureColumns {
			columns = append(columns, c)
		}
	}
	best, most := g, h.scoreRoles(values, g)+usualOrder
	for _, g.quantity = range columns {
		for _, g.price = range columns {
			for _, g.total = range columns {
				if g.quantity == g.price || g.price == g.total || g.quantity == g.total {
					continue
				}
				if f := h.scoreRoles(values, g); f > most {
					best, most = g, f
				}
			}
		}
	}
	return best
}

var figureColumns = []string{"quantity", "unit_price", "line_total"}

// hasFigureColumns reports whether spec has quantity, unit price and line total columns.
func hasFigureColumns(spec doc.FieldSpec) bool {
	return !slices.ContainsFunc(figureColumns, func(name string) bool { return check.Column(spec, name) < 0 })
}

// scoreRoles scores how well the headings and the arithmetic agree with the assignment g.
func (h *tableHeader) scoreRoles(values [][][]float64, g columnRoles) (score float64) {
	for i, c := range []int{g.quantity, g.price, g.total} {
		if c < 0 {
			continue
		}
		named := h.columns[c].named
		if w := named[figureColumns[i]]; w > 0 {
			score += w
		} else if len(named) > 0 { // the heading names a different column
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

// toFloats converts ns to float64, so that many products can be tested quickly.
func toFloats(ns []cellNumber) (out []float64) {
	for _, n := range ns {
		f, _ := n.v.Float64()
		out = append(out, f)
	}
	return out
}

// halfCent is the tolerance between a product and its rounded amount, including floating-point error.
const halfCent = 0.00501

// anyProduct reports whether some quantity in qs times some price in ps equals a total in ts, within halfCent.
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

func hasPercentIn(l tableLine, c int) bool {
	return l.anyPiece(c, func(p layout.Piece) bool { return strings.Contains(p.Text, "%") })
}

// isPercentColumn reports whether at least half of the items have a percentage in column c.
func isPercentColumn(its []item, c int) bool {
	return 2*count(its, func(it item) bool { return hasPercentIn(it.anchorLine(), c) }) >= len(its)
}

// assignRoles sets the role of each column in h: first the figure columns from g, then the others in order of how
// well their heading and content match.
func (r *Reader) assignRoles(h *tableHeader, its []item, g columnRoles) {
	for c, col := range slices.Backward(h.columns) {
		if g.rate < 0 && c != g.quantity && c != g.price && c != g.total && len(col.named) == 0 && isPercentColumn(its, c) && !discountKey.MatchString(col.words) {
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
				others = append(others, option{c, spec.Name, w * r.scoreContent(spec, its, c)})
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

// scoreContent scores, up to 1, how well the content of column c suits the column col of the document type.
func (r *Reader) scoreContent(col doc.FieldSpec, its []item, c int) float64 {
	var cells [][]layout.Piece
	for _, it := range its[:min(len(its), maxSampledItems)] {
		if ps := it.columnPieces(c, true); len(ps) > 0 {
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
			return value.HasLetters(text, 1) && (col.Name != "description" || !isArticleCode(text)) // a heading may name both the code and the description
		}
		_, ok := r.parseCellValue(col.Type, ps[0].Text)
		return ok
	})
	return leastFit + (1-leastFit)*float64(fit)/float64(len(cells))
}
