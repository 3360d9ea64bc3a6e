package booking

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/accept"
	"github.com/recto-edge/recto/node/doc"
)

// The tax categories (UNTDID 5305) in which the buyer owes the tax.
const (
	ReverseChargeCategory  = "AE"
	IntraCommunityCategory = "K"
)

// ZeroRate is the rate of untaxed amounts.
const ZeroRate = "0"

// If an invoice states no tax, the difference between its totals is the tax only if it is a percentage in this range.
const minImpliedRate, maxImpliedRate = 5, 27

// maxTaxError is how far, in cents, a tax may be from its rate unless a tax table states both. Suppliers round each item.
const maxTaxError = 2

// TaxClass is the tax treatment of an amount.
type TaxClass struct {
	Rate     string // such as "19" or "5.5"; empty if unknown or mixed
	Category string // the stated reason why the supplier charges no tax (UNTDID 5305), or empty
}

// BuyerOwesTax reports whether c is a reverse charge or an intra-community purchase.
func (c TaxClass) BuyerOwesTax() bool {
	return c.Category == ReverseChargeCategory || c.Category == IntraCommunityCategory
}

// Line is the share of an invoice that has one tax class.
type Line struct {
	TaxClass
	Net, Tax int64
}

// Merge adds l to the line of its tax class in lines, or appends l if there is none.
func Merge(lines []Line, l Line) []Line {
	i := slices.IndexFunc(lines, func(o Line) bool { return o.TaxClass == l.TaxClass })
	if i < 0 {
		return append(lines, l)
	}
	lines[i].Net, lines[i].Tax = lines[i].Net+l.Net, lines[i].Tax+l.Tax
	return lines
}

func sumLines(lines []Line) (net, tax int64) {
	for _, l := range lines {
		net, tax = net+l.Net, tax+l.Tax
	}
	return net, tax
}

// taxAtRate returns the unrounded tax that the rate of l yields, or NaN if l has no valid rate.
func (l Line) taxAtRate() float64 {
	rate, err := strconv.ParseFloat(l.Rate, 64)
	if err != nil || rate < 0 || rate >= 100 {
		return math.NaN()
	}
	return float64(l.Net) * rate / 100
}

// fitsRate reports whether the rate of l yields its tax, within a tolerance in cents.
func (l Line) fitsRate(tolerance float64) bool {
	if l.BuyerOwesTax() || l.Rate == ZeroRate || l.Net == 0 {
		return l.Tax == 0
	}
	return math.Abs(l.taxAtRate()-float64(l.Tax)) <= tolerance
}

// withTaxAtRate returns l with the tax that its rate yields.
func (l Line) withTaxAtRate() Line {
	if tax := l.taxAtRate(); !math.IsNaN(tax) && !l.BuyerOwesTax() {
		l.Tax = int64(math.Round(tax))
	}
	return l
}

// ShortestDecimal returns a number without trailing zeros, or "" if number is not a decimal.
func ShortestDecimal(number string) string {
	if !doc.IsDecimal(number) {
		return ""
	}
	if strings.Contains(number, ".") {
		return cmp.Or(strings.TrimSuffix(strings.TrimRight(number, "0"), "."), "0")
	}
	return number
}

// taxTable returns the rows of the invoice's tax table.
func (v Invoice) taxTable() (rows []Line) {
	for _, row := range v.Rows("taxes") {
		l := Line{TaxClass: TaxClass{ShortestDecimal(Cell(row, "rate")), strings.TrimSpace(Cell(row, "category"))}}
		l.Net, _ = v.Cents(Cell(row, "basis"))
		var hasTax bool
		if l.Tax, hasTax = v.Cents(Cell(row, "amount")); !hasTax {
			l = l.withTaxAtRate()
		}
		if l.Tax == 0 && (l.BuyerOwesTax() || l.Rate == "" && l.Category != "") {
			l.Rate = ZeroRate
		}
		if l.Rate != ZeroRate && !l.BuyerOwesTax() {
			l.Category = ""
		}
		rows = append(rows, l)
	}
	return rows
}

// netAndTax returns the net total and the tax of the invoice. The tax table and total supply what it does not state.
func (v Invoice) netAndTax(total int64) (net, tax int64) {
	table := v.taxTable()
	tax, hasTax := v.Cents(v.Facts.Tax)
	if !hasTax {
		_, tax = sumLines(table)
	}
	net, hasNet := v.Cents(v.Facts.Net)
	if !hasNet {
		return total - tax, tax
	}
	if !hasTax && tax == 0 && net != 0 && !v.explainsRest(total-net) {
		l := withSingleRate(Line{Net: net, Tax: total - net}, table)
		if percent := 100 * float64(l.Tax) / float64(net); l.fitsRate(1) && percent > minImpliedRate-0.25 && percent < maxImpliedRate+0.25 {
			tax = l.Tax
		}
	}
	return net, tax
}

// splitTax returns one line for each tax class. The taxes add up to tax, and the net amounts to net except for rounding.
// It uses the first that fits of the tax table, the rates of the line items, and a single rate.
func (v Invoice) splitTax(net, tax int64) []Line {
	table, untaxed := v.taxTable(), TaxClass{Rate: ZeroRate}
	var lines []Line
	for _, l := range table {
		if l.Net != 0 || l.Tax != 0 {
			lines = Merge(lines, l)
		}
		if l.Rate == ZeroRate && (l.BuyerOwesTax() || len(table) == 1) {
			untaxed = l.TaxClass
		}
	}
	listed, _ := sumLines(lines)
	hasDeduction := slices.ContainsFunc(lines, func(l Line) bool { return l.Rate == ZeroRate && l.Net != 0 && (l.Net > 0) != (net > 0) })
	if rest := net - listed; len(lines) > 0 && !hasDeduction && abs(rest) > maxRounding && (rest > 0) == (net > 0) {
		lines = Merge(lines, Line{TaxClass: untaxed, Net: rest}) // many tax tables do not list untaxed amounts
	}
	if len(lines) == 1 && abs(net-listed) <= maxRounding && v.isCorrected(v.FactField("net")) && !v.isCorrected("taxes") {
		lines[0].Net = net // the table repeats the net total as it was read, and the difference is no rounding
	}
	if reconcile(lines, net, tax, maxRounding) {
		return lines
	}
	if tax == 0 {
		return []Line{{TaxClass: untaxed, Net: net}}
	}
	if slices.ContainsFunc(table, Line.BuyerOwesTax) { // the incomplete table hides which share is taxed
		return []Line{{Net: net, Tax: tax}}
	}
	if lines = v.linesFromItems(); reconcile(lines, net, tax, 0) {
		return lines
	}
	return []Line{withSingleRate(Line{Net: net, Tax: tax}, table)}
}

// isCorrected reports whether a reviewer entered the named field, or a value from which it was derived.
func (v Invoice) isCorrected(name string) bool {
	f := v.FieldOrZero(name)
	return f.Source == doc.FromPerson || accept.Has(f, accept.Recalculated)
}

// linesFromItems returns the sums of the line items by their tax rate, or nil if an item has no total.
func (v Invoice) linesFromItems() (lines []Line) {
	for _, row := range v.Items() {
		net, ok := v.Cents(Cell(row, "line_total"))
		if !ok {
			return nil
		}
		lines = Merge(lines, Line{TaxClass: TaxClass{Rate: ShortestDecimal(Cell(row, "tax_rate"))}, Net: net})
	}
	for i, l := range lines {
		lines[i] = l.withTaxAtRate()
	}
	return lines
}

// reconcile reports whether lines fit their rates and add up to tax, and to net within netTolerance cents. If the supplier
// rounded the tax of each rate differently from their sum, the line with the most tax takes the difference.
func reconcile(lines []Line, net, tax, netTolerance int64) bool {
	if len(lines) == 0 {
		return false
	}
	listedNet, listedTax := sumLines(lines)
	if abs(net-listedNet) > netTolerance || abs(tax-listedTax) > maxTaxError {
		return false
	}
	largest := slices.MaxFunc(lines, func(a, b Line) int { return cmp.Compare(abs(a.Tax), abs(b.Tax)) })
	lines[slices.Index(lines, largest)].Tax += tax - listedTax
	return !slices.ContainsFunc(lines, func(l Line) bool { return l.Rate == "" || !l.fitsRate(maxRounding) })
}

// withSingleRate returns whole with the rate that yields its tax, if there is one: a rate of the tax table, or else a
// whole or half percentage. The average of several rates is not a valid rate.
func withSingleRate(whole Line, table []Line) Line {
	try := func(rate string, tolerance float64) {
		if l := (Line{TaxClass{Rate: rate}, whole.Net, whole.Tax}); whole.Rate == "" && l.fitsRate(tolerance) {
			whole = l
		}
	}
	for _, row := range table {
		try(row.Rate, maxTaxError)
	}
	if len(table) < 2 && whole.Net != 0 {
		nearest := func(step float64) string {
			return strconv.FormatFloat(math.Round(100*float64(whole.Tax)/float64(whole.Net)/step)*step, 'f', -1, 64)
		}
		try(nearest(1), 0.5)
		try(nearest(0.5), 0.5)
		try(nearest(1), maxTaxError)
		try(nearest(0.5), maxTaxError)
	}
	return whole
}
