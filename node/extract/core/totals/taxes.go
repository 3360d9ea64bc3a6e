package totals

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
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

// maxTaxError is how far, in cents, a tax may be from its rate without an explanation, unless its base is stated.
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

// Tax is the share of an invoice that has one tax class.
type Tax struct {
	TaxClass
	Net, Tax int64
}

// Merge adds t to the share of its tax class in taxes, or appends t if there is none.
func Merge(taxes []Tax, t Tax) []Tax {
	i := slices.IndexFunc(taxes, func(o Tax) bool { return o.TaxClass == t.TaxClass })
	if i < 0 {
		return append(taxes, t)
	}
	taxes[i].Net, taxes[i].Tax = taxes[i].Net+t.Net, taxes[i].Tax+t.Tax
	return taxes
}

// SumTaxes returns the sums of the net amounts and of the taxes.
func SumTaxes(taxes []Tax) (net, tax int64) {
	for _, t := range taxes {
		net, tax = net+t.Net, tax+t.Tax
	}
	return net, tax
}

// taxAtRate returns the unrounded tax that the rate of t yields, or NaN if t has no valid rate.
func (t Tax) taxAtRate() float64 {
	rate, err := strconv.ParseFloat(t.Rate, 64)
	if err != nil || rate < 0 || rate >= 100 {
		return math.NaN()
	}
	return float64(t.Net) * rate / 100
}

// fitsRate reports whether the rate of t yields its tax, within a tolerance in cents.
func (t Tax) fitsRate(tolerance float64) bool {
	if t.BuyerOwesTax() || t.Rate == ZeroRate || t.Net == 0 {
		return t.Tax == 0
	}
	return math.Abs(t.taxAtRate()-float64(t.Tax)) <= tolerance
}

// withTaxAtRate returns t with the tax that its rate yields.
func (t Tax) withTaxAtRate() Tax {
	if tax := t.taxAtRate(); !math.IsNaN(tax) && !t.BuyerOwesTax() {
		t.Tax = int64(math.Round(tax))
	}
	return t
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
func (v invoice) taxTable() (rows []Tax) {
	for _, row := range v.field(FieldTaxes).Rows {
		t := Tax{TaxClass: TaxClass{ShortestDecimal(cell(row, "rate")), strings.TrimSpace(cell(row, "category"))}}
		t.Net, _ = v.netAmount(cell(row, "basis"))
		var hasTax bool
		if t.Tax, hasTax = v.netAmount(cell(row, "amount")); !hasTax {
			t = t.withTaxAtRate()
		}
		if t.Tax == 0 && (t.BuyerOwesTax() || t.Rate == "" && t.Category != "") {
			t.Rate = ZeroRate
		}
		if t.Rate != ZeroRate && !t.BuyerOwesTax() {
			t.Category = ""
		}
		rows = append(rows, t)
	}
	return rows
}

// reconcile reports whether taxes fit their rates and add up to tax, and to net within netTolerance cents. If the supplier
// rounded the tax of each rate differently from their sum, the share with the most tax takes the difference.
func reconcile(taxes []Tax, net, tax, netTolerance int64) bool {
	if len(taxes) == 0 {
		return false
	}
	listedNet, listedTax := SumTaxes(taxes)
	if value.Abs(net-listedNet) > netTolerance || value.Abs(tax-listedTax) > maxTaxError {
		return false
	}
	largest := slices.MaxFunc(taxes, func(a, b Tax) int { return cmp.Compare(value.Abs(a.Tax), value.Abs(b.Tax)) })
	taxes[slices.Index(taxes, largest)].Tax += tax - listedTax
	return !slices.ContainsFunc(taxes, func(t Tax) bool { return t.Rate == "" || !t.fitsRate(MaxRounding) })
}

func (t Tax) percent() float64 { return 100 * float64(t.Tax) / float64(t.Net) }

// taxLines returns the stored tax lines that state a rate. A tax table that a reviewer entered replaces them.
func (v invoice) taxLines() (taxes []Tax) {
	for _, l := range v.Totals {
		if isTax(l) && l.Rate != "" && !v.isEntered(FieldTaxes) {
			t := Tax{TaxClass: TaxClass{Rate: ShortestDecimal(l.Rate)}}
			t.Net, _ = v.parse(l.Base)
			t.Tax, _ = v.parse(l.Amount)
			taxes = append(taxes, t)
		}
	}
	return taxes
}

// statedRates returns the rates of the tax lines and the tax table, each once.
func (v invoice) statedRates() (rates []string) {
	for _, t := range slices.Concat(v.taxLines(), v.taxTable()) {
		if t.Rate != "" && !slices.Contains(rates, t.Rate) {
			rates = append(rates, t.Rate)
		}
	}
	return rates
}

// splitTax divides the net total and the tax of c by tax class. It uses the first that fits of the tax table, the tax
// lines, the rates of the line items, a single stated rate, taxes on overlapping bases, and a tax that is rounded or
// charged on some of the items. If none fits, the only share has no rate.
func (v invoice) splitTax(c Calculation) []Tax {
	table, untaxed, whole := v.taxTable(), TaxClass{Rate: ZeroRate}, Tax{Net: c.Net, Tax: c.Tax}
	if v.hasAmbiguousBases(c.Net) {
		return []Tax{whole}
	}
	for _, t := range table {
		if t.Rate == ZeroRate && (t.BuyerOwesTax() || len(table) == 1) {
			untaxed = t.TaxClass
		}
	}
	if taxes, ok := v.complete(table, whole, untaxed); ok {
		return taxes
	}
	if c.Tax == 0 {
		return []Tax{{TaxClass: untaxed, Net: c.Net}}
	}
	if slices.ContainsFunc(table, Tax.BuyerOwesTax) { // the incomplete table hides which share is taxed
		return []Tax{whole}
	}
	items := v.taxesOfItems()
	itemsFit := reconcile(items, c.Net, c.Tax, 0)
	if taxes, ok := v.complete(v.taxLines(), whole, untaxed); ok {
		if itemsFit {
			return withNetsOf(items, taxes)
		}
		return taxes
	}
	if itemsFit {
		return items
	}
	if whole = v.withSingleRate(whole); whole.Rate != "" {
		return []Tax{whole}
	}
	candidates := [][]Tax{combineOverlapping(v.taxLines(), c.Net)}
	if v.isEntered(FieldTaxes) || v.isTaxApproved() {
		candidates = append(candidates, combineOverlapping(table, c.Net), withExcessBase(table, c.Net))
	}
	for _, shares := range append(candidates, v.findBases(c)) {
		if taxes, ok := v.complete(shares, whole, untaxed); ok {
			return taxes
		}
	}
	return []Tax{whole}
}

// withExcessBase returns a tax table with a negative untaxed share for the amount by which its bases exceed
// net. The value of an exchanged part is taxed, for example, but not charged. The result is nil for any other table.
func withExcessBase(table []Tax, net int64) []Tax {
	listed, _ := SumTaxes(table)
	if value.Abs(listed) <= value.Abs(net)+MaxRounding {
		return nil
	}
	return append(slices.Clone(table), Tax{TaxClass: TaxClass{Rate: ZeroRate}, Net: net - listed})
}

// hasAmbiguousBases reports whether two equal taxes with different names, such as a federal and a state tax, may apply
// either to the same part of net or to two parts of the same size.
func (v invoice) hasAmbiguousBases(net int64) bool {
	lines := slices.DeleteFunc(slices.Clone(v.Totals), func(l doc.TotalLine) bool { return !isTax(l) || l.Rate == "" })
	taxes := v.taxLines()
	if len(taxes) != 2 || taxes[0] != taxes[1] || lines[0].Label == lines[1].Label {
		return false
	}
	return taxes[0].Tax != 0 && taxes[0].Net != 0 && 2*value.Abs(taxes[0].Net) <= value.Abs(net)
}

// withNetsOf returns taxes with the net amounts of items, if both have the same tax in each class. The base of a tax
// line may have been calculated from its rounded tax, and is then a few cents off.
func withNetsOf(items, taxes []Tax) []Tax {
	exact := slices.Clone(taxes)
	for i, t := range taxes {
		k := slices.IndexFunc(items, func(o Tax) bool { return o.TaxClass == t.TaxClass && o.Tax == t.Tax })
		if k < 0 || len(items) != len(taxes) {
			return taxes
		}
		exact[i] = items[k]
	}
	return exact
}

// complete merges the stated shares by tax class, adds the untaxed rest, and reports whether they make up whole.
func (v invoice) complete(stated []Tax, whole Tax, untaxed TaxClass) (taxes []Tax, ok bool) {
	for _, t := range stated {
		if t.Net != 0 || t.Tax != 0 {
			taxes = Merge(taxes, t)
		}
	}
	listed, _ := SumTaxes(taxes)
	rest := whole.Net - listed
	reducesNet := func(n int64) bool { return n != 0 && (n > 0) != (whole.Net > 0) }
	hasDeduction := slices.ContainsFunc(taxes, func(t Tax) bool { return t.Rate == ZeroRate && reducesNet(t.Net) })
	isCorrected := v.isEntered(FieldNet) || accept.Has(v.field(FieldNet), accept.Recalculated)
	switch isRounding := value.Abs(rest) <= MaxRounding; {
	case len(taxes) > 0 && !isRounding && !hasDeduction && !reducesNet(rest):
		taxes = Merge(taxes, Tax{TaxClass: untaxed, Net: rest}) // many invoices do not list untaxed amounts
	case len(taxes) == 1 && isRounding && isCorrected && !v.isEntered(FieldTaxes):
		taxes[0].Net = whole.Net // the share repeats the net total as it was read
	}
	return taxes, reconcile(taxes, whole.Net, whole.Tax, MaxRounding)
}

// taxesOfItems returns the sums of the line items that state a tax rate, or nil if one of them has no total.
func (v invoice) taxesOfItems() (taxes []Tax) {
	for _, row := range v.field("line_items").Rows {
		rate := ShortestDecimal(cell(row, "tax_rate"))
		if rate == "" {
			continue
		}
		net, ok := v.netAmount(cell(row, "line_total"))
		if !ok {
			return nil
		}
		taxes = Merge(taxes, Tax{TaxClass: TaxClass{Rate: rate}, Net: net})
	}
	for i, t := range taxes {
		taxes[i] = t.withTaxAtRate()
	}
	return taxes
}

// withSingleRate returns whole with the stated rate that yields its tax, if there is one. Taxes on the same base, such
// as a federal and a state tax, have the sum of their rates.
func (v invoice) withSingleRate(whole Tax) Tax {
	rates := v.statedRates()
	if len(rates) == 0 {
		rates = v.closestRates(whole)
	}
	for _, t := range v.taxesOfItems() {
		rates = append(rates, t.Rate)
	}
	var combined int64
	for _, t := range v.taxLines() {
		if t.Net = whole.Net; t.fitsRate(maxTaxError) {
			rate, _ := doc.Thousandths(t.Rate)
			combined += rate
		}
	}
	rates = append(rates, ShortestDecimal(value.FormatScaled(combined, value.MaxDecimals)))
	for _, tolerance := range []float64{0.5, maxTaxError} {
		for _, rate := range rates {
			if t := (Tax{TaxClass{Rate: rate}, whole.Net, whole.Tax}); t.fitsRate(tolerance) {
				return t
			}
		}
	}
	return whole
}

// isImpliedTax reports whether t.Tax, the difference between the totals of an invoice without a tax amount, is its tax.
func (v invoice) isImpliedTax(t Tax) bool {
	isUsual := t.Net != 0 && t.percent() > minImpliedRate-0.25 && t.percent() < maxImpliedRate+0.25
	// An e-invoice defines its totals as excluding and including tax, so their difference needs no rate.
	isDefined := v.field(FieldNet).Source == doc.FromXML && v.field(FieldGross).Source == doc.FromXML
	return isUsual && (isDefined || v.withSingleRate(t).fitsRate(1))
}

// ListedTax returns the sum of the tax table of r in the unit of its calculation, or false if it lists no amount.
func ListedTax(r *doc.Result) (int64, bool) {
	table := newInvoice(r).taxTable()
	_, tax := SumTaxes(table)
	return tax, slices.ContainsFunc(table, func(t Tax) bool { return t.Net != 0 || t.Tax != 0 })
}
