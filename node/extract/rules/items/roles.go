package items

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// columnRoles records which printed column of a line item table holds each kind of value. Each field is a column
// index, or -1 if the table has no such column.
type columnRoles struct {
	// The columns of the item number, description, quantity, unit price, tax rate and line total.
	pos, text, quantity, price, rate, total int
}

// rolesFromHeader determines from the headings which table columns hold the position, description, quantity,
// price, tax rate and total. A numeric column must also contain numbers in lines.
func (r *Reader) rolesFromHeader(h *tableHeader, lines []tableLine) columnRoles {
	lines = lines[:min(len(lines), grid.MaxSampleRows)]
	figures := func(c int) int { return count(lines, func(l tableLine) bool { return r.hasFigureIn(c, l) }) }
	amounts := func(c int) int { return count(lines, func(l tableLine) bool { return r.hasAmount(l, c) }) }
	taken := map[int]bool{}
	best := func(name string, share func(c int) float64) int {
		found, bestScore := -1, 0.0
		for c, col := range h.Columns {
			if col.Names[name] == 0 || taken[c] {
				continue
			}
			if w := col.Names[name] * share(c); w > 0 && w >= bestScore {
				found, bestScore = c, w
			}
		}
		taken[found] = true
		return found
	}
	some := func(c int) float64 { return float64(min(figures(c), 1)) }
	roles := columnRoles{pos: best("pos", func(c int) float64 { // "Item" heads numbers or texts
		if h.Columns[c].Names["description"] > 0 && !hasPositionNumber(c, lines...) {
			return 0
		}
		return 1
	})}
	roles.text = h.findTextColumn(lines, roles.pos)
	taken[roles.text] = true
	roles.total = best("line_total", func(c int) float64 { return float64(amounts(c)) }) // amounts in a second currency are on some rows only
	roles.price, roles.quantity = best("unit_price", some), best("quantity", func(c int) float64 { return float64(figures(c)) })
	roles.rate = best("tax_rate", func(c int) float64 { // "VAT" can head rates or tax amounts
		rates := count(lines, func(l tableLine) bool {
			return hasPercentIn(l, c) || l.anyPiece(c, func(p layout.Piece) bool { return r.parseTaxRate(p.Text) != "" })
		})
		return float64(rates) / float64(max(figures(c), rates, 1))
	})
	for c := len(h.Columns) - 1; roles.total < 0 && c >= 0; c-- { // no heading for the totals: take the rightmost amounts
		if !taken[c] && amounts(c) > 0 {
			roles.total = c
		}
	}
	return roles
}

// Limits of the role search: the columns considered and the items sampled.
const (
	maxFigureColumns = 8
	maxSampledItems  = 40
)

// How much a product counts that does not hold exactly.
const (
	roundedProduct  = 0.8 // with more decimals of the price
	adjustedProduct = 0.3 // with a tax or a discount
)

// Scores for an assignment of column roles. A matching heading scores up to 1.
const (
	productsHold = 2.5  // products match in all rows; outweighs two headings
	amountLast   = 0.1  // the total is right of the other figures
	usualOrder   = 0.05 // quantity precedes price; also the bonus for the header's assignment
	emptyFit     = 0.3  // score of an empty column
	mostlyFits   = 0.6  // score of a column in which most values are valid
	leastFit     = 0.1  // score of a column with no valid value; its heading still counts
)

// rolesFromArithmetic determines which table columns hold the quantity, unit price and line total. roles is the
// initial guess. It tries every assignment of columns and returns the best. An assignment scores well if the
// headings match and if quantity times price equals the total in the items.
func (r *Reader) rolesFromArithmetic(h *tableHeader, items []item, roles columnRoles) columnRoles {
	if !hasFigureColumns(h.spec) {
		return roles
	}
	items = items[:min(len(items), maxSampledItems)]
	var columns []int
	values := make([][][]float64, len(h.Columns)) // by column and item
	for c := range h.Columns {
		for _, it := range items {
			values[c] = append(values[c], toFloats(r.cellNumbers(it.columnPieces(c, true))))
		}
		n := count(values[c], func(v []float64) bool { return len(v) > 0 })
		if n*3 >= len(items) && n > 0 && c != roles.pos && c != roles.text && c != roles.rate && !isPercentColumn(items, c) && len(columns) < columnLimit(h.Columns[c]) {
			columns = append(columns, c)
		}
	}
	rates := make([][]float64, len(items))
	for i, it := range items {
		rates[i] = r.percentagesOn(it.anchorLine().row)
	}
	best, bestScore := roles, h.scoreRoles(values, rates, roles)+usualOrder
	for _, roles.quantity = range columns {
		for _, roles.price = range columns {
			for _, roles.total = range columns {
				if roles.quantity == roles.price || roles.price == roles.total || roles.quantity == roles.total {
					continue
				}
				if f := h.scoreRoles(values, rates, roles); f > bestScore {
					best, bestScore = roles, f
				}
			}
		}
	}
	return best
}

// columnLimit returns the number of candidates at which the role search no longer adds col. The limit is higher for the
// heading of a quantity, a price or an amount, which may follow many other figures, such as the days of a timesheet.
func columnLimit(col grid.Column) int {
	if slices.ContainsFunc(figureColumns, func(name string) bool { return col.Names[name] > 0 }) {
		return maxFigureColumns + len(figureColumns)
	}
	return maxFigureColumns
}

// withAmountsFrom returns roles with the line totals in column c. It returns false if they are there already, or if the
// column holds something else, such as taxes or discounts.
func (h *tableHeader) withAmountsFrom(c int, roles columnRoles) (columnRoles, bool) {
	if c < 0 || c >= len(h.Columns) || slices.Contains([]int{roles.pos, roles.text, roles.quantity, roles.rate, roles.total}, c) {
		return roles, false
	}
	if col := h.Columns[c]; col.Names["line_total"] == 0 && (isTaxColumn(col) || discountKey.MatchString(col.Heading())) {
		return roles, false
	}
	if roles.total = c; roles.price == c {
		roles.price = -1
	}
	return roles, true
}

// findDiscountedColumn returns the column that holds the amounts of roles.total less the discounts of another column,
// or roles.total if there is none. Quantity times price leads to the amount before the discount.
func (r *Reader) findDiscountedColumn(h *tableHeader, items []item, roles columnRoles) int {
	items = items[:min(len(items), maxSampledItems)]
	figure := func(it item, col int) float64 {
		for _, p := range it.columnPieces(col, true) {
			if v := r.parseFigure(strings.Trim(p.Text, "% ")); v != nil {
				f, _ := v.Float64()
				return math.Abs(f)
			}
		}
		return 0
	}
	for d, col := range h.Columns {
		if roles.total < 0 || d == roles.total || !discountKey.MatchString(col.Heading()) ||
			!slices.ContainsFunc(items, func(it item) bool { return figure(it, d) > 0 }) {
			continue
		}
		for c := max(d, roles.total) + 1; c < len(h.Columns); c++ {
			if c != roles.quantity && c != roles.price && !slices.ContainsFunc(items, func(it item) bool {
				before, discount := figure(it, roles.total), figure(it, d)
				off := before - figure(it, c)
				return math.Abs(off-discount) > halfCent && math.Abs(off-before*discount/100) > 2*halfCent
			}) {
				return c
			}
		}
	}
	return roles.total
}

// findTextColumn returns the column of the descriptions, or -1. Among the columns with such a heading it prefers the one
// with more text that differs from line to line. Without such a heading, it takes the column with the most text.
func (h *tableHeader) findTextColumn(lines []tableLine, pos int) int {
	found, best := -1, 0.0
	isHeaded := h.HasHeading("description")
	for c, col := range h.Columns {
		letters, seen := 0, map[string]bool{}
		for _, l := range lines {
			for _, p := range l.piecesIn(c) {
				if _, n := value.Counts(p.Text); n >= minTextLetters && !seen[p.Text] && hasFigures(l.row) && !followsFigure(p) {
					letters, seen[p.Text] = letters+n, true
				}
			}
		}
		score := col.Names["description"] * math.Sqrt(float64(minTextLetters+letters))
		if !isHeaded && (len(col.Names) == 0 || col.Names["article_no"] > 0 && h.countHeadings("article_no") > 1) {
			score = float64(letters)
		}
		if score > 0 && score >= best && c != pos && !col.Excluded {
			found, best = c, score
		}
	}
	return found
}

// followsFigure reports whether p is a single word after a figure in its cell, such as the unit of a price.
func followsFigure(p layout.Piece) bool {
	cell := p.Row.CellOf(p.At.From)
	return cell.To-cell.From > 1 && value.HasDigit(p.Row.Tokens[cell.To-2].Text) && count(p.Row.Tokens[cell.From:cell.To], func(t layout.Token) bool {
		return value.HasLetters(t.Text, 1)
	}) == 1
}

// countHeadings returns how many headings match the named column of the table's definition.
func (h *tableHeader) countHeadings(name string) int {
	return count(h.Columns, func(c grid.Column) bool { return c.Names[name] > 0 })
}

var figureColumns = []string{"quantity", "unit_price", "line_total"}

// hasFigureColumns reports whether spec has quantity, unit price and line total columns.
func hasFigureColumns(spec doc.FieldSpec) bool {
	return !slices.ContainsFunc(figureColumns, func(name string) bool { return validate.Column(spec, name) < 0 })
}

// scoreRoles scores how well a choice of quantity, price and total columns agrees with the table's headings and
// arithmetic; higher is better. values holds the candidate numbers by column and item, and rates the percentages of
// each item.
func (h *tableHeader) scoreRoles(values [][][]float64, rates [][]float64, roles columnRoles) (score float64) {
	for i, c := range []int{roles.quantity, roles.price, roles.total} {
		if c < 0 {
			continue
		}
		named := h.Columns[c].Names
		if w := named[figureColumns[i]]; w > 0 {
			score += w
		} else if len(named) > 0 { // the heading names a different column
			score -= slices.Max(slices.Collect(maps.Values(named)))
		}
	}
	if roles.quantity < 0 || roles.price < 0 || roles.total < 0 {
		return score
	}
	if roles.total > roles.price && roles.total > roles.quantity {
		score += amountLast
	}
	if roles.quantity < roles.price {
		score += usualOrder
	}
	matching, all := 0.0, 0.0
	for i, ts := range values[roles.total] {
		switch qs, ps := values[roles.quantity][i], values[roles.price][i]; {
		case anyProduct(qs, ps, ts):
			matching, all = matching+1, all+1
		case anyRoundedProduct(qs, ps, ts):
			matching, all = matching+roundedProduct, all+1
		case anyProduct(qs, adjustPrices(ps, rates[i]), ts):
			matching, all = matching+adjustedProduct, all+1
		case len(qs)*len(ps)*len(ts) > 0:
			all++
		}
	}
	isUnheaded := func(c int) bool { return len(h.Columns[c].Names) == 0 }
	if matching == 0 && slices.ContainsFunc([]int{roles.quantity, roles.price}, isUnheaded) {
		return score - amountLast - 2*usualOrder // nothing shows what such a column holds
	}
	return score + productsHold*matching/max(all, 1)
}

// percentagesOn returns the percentages that are printed in rw, and the document's tax rates.
func (r *Reader) percentagesOn(rw *layout.Row) (out []float64) {
	for _, t := range r.taxes.Find() {
		out = append(out, float64(value.Hundredths(t.Rate.Value))/100)
	}
	for _, c := range r.page.CandidatesOnRow(rw.Index, doc.Percent) {
		out = append(out, float64(value.Hundredths(c.Value))/100)
	}
	return out
}

// adjustPrices returns each of the prices with each of the percentages added as a tax, and deducted as a discount.
func adjustPrices(prices, percentages []float64) []float64 {
	out := make([]float64, 0, 2*len(prices)*len(percentages))
	for _, p := range prices {
		for _, rate := range percentages {
			out = append(out, p*(1+rate/100), p*(1-rate/100))
		}
	}
	return out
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

// anyProduct reports whether some quantity times some price equals one of the totals, within half a cent.
func anyProduct(quantities, prices, totals []float64) bool {
	for _, q := range quantities {
		for _, p := range prices {
			if slices.ContainsFunc(totals, func(t float64) bool { return math.Abs(q*p-t) < halfCent }) {
				return true
			}
		}
	}
	return false
}

// anyRoundedProduct reports whether one of the totals, divided by some quantity, rounds to some price.
func anyRoundedProduct(quantities, prices, totals []float64) bool {
	return slices.ContainsFunc(quantities, func(q float64) bool {
		return q != 0 && anyProduct([]float64{1 / q}, totals, slices.DeleteFunc(slices.Clone(prices), func(p float64) bool { return p == 0 }))
	})
}

func hasPercentIn(l tableLine, col int) bool {
	return l.anyPiece(col, func(p layout.Piece) bool { return strings.Contains(p.Text, "%") })
}

// isPercentColumn reports whether at least half of the line items have a percentage in the column at index col.
func isPercentColumn(items []item, col int) bool {
	return 2*count(items, func(it item) bool { return hasPercentIn(it.anchorLine(), col) }) >= len(items)
}

// assignRoles sets the role of each printed column in h, that is, which column of the document type it holds. The
// numeric columns are taken from roles. The remaining columns are assigned by how well their heading and their
// content in items match, best first.
func (r *Reader) assignRoles(h *tableHeader, items []item, roles columnRoles) {
	for c, col := range slices.Backward(h.Columns) {
		if roles.rate < 0 && c != roles.quantity && c != roles.price && c != roles.total && len(col.Names) == 0 && isPercentColumn(items, c) && !discountKey.MatchString(col.Heading()) {
			roles.rate = c
		}
	}
	type option struct {
		column int
		role   string
		fit    float64
	}
	var others []option
	for c, col := range h.Columns {
		for _, spec := range h.spec.Columns {
			if w := col.Names[spec.Name]; w > 0 && (spec.Name != "unit_price" || roles.price >= 0 || c < roles.total) {
				others = append(others, option{c, spec.Name, w * r.scoreContent(spec, items, c)})
			}
		}
	}
	if k := validate.Column(h.spec, "description"); k >= 0 && roles.text >= 0 && r.scoreContent(h.spec.Columns[k], items, roles.text) > mostlyFits {
		others = append(others, option{roles.text, "description", math.Inf(1)})
	}
	slices.SortStableFunc(others, func(a, b option) int { return cmp.Compare(b.fit, a.fit) })
	given := map[string]bool{}
	h.roles = make([]string, len(h.Columns))
	for _, o := range append([]option{{roles.quantity, "quantity", 0}, {roles.price, "unit_price", 0}, {roles.total, "line_total", 0}, {roles.rate, "tax_rate", 0}}, others...) {
		if o.column >= 0 && h.roles[o.column] == "" && !given[o.role] && validate.Column(h.spec, o.role) >= 0 {
			h.roles[o.column], given[o.role] = o.role, true
		}
	}
}

// scoreContent rates how well the values in a printed table column suit the column definition col. printedCol is
// the index of the printed column, and items supplies its values. The best score is 1.
func (r *Reader) scoreContent(col doc.FieldSpec, items []item, printedCol int) float64 {
	var cells [][]layout.Piece
	for _, it := range items[:min(len(items), maxSampledItems)] {
		if ps := it.columnPieces(printedCol, true); len(ps) > 0 {
			cells = append(cells, ps)
		}
	}
	if len(cells) == 0 {
		return emptyFit
	}
	fit := count(cells, func(ps []layout.Piece) bool {
		switch text := ps[0].Text; {
		case col.Name == "pos":
			return grid.IsPosition(text)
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
