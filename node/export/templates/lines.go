package templates

import (
	"cmp"
	"fmt"
	"math"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

// maxRounding is the largest difference, in cents, that counts as rounding. Some countries round totals to whole units.
const maxRounding = 100

// If an invoice states no tax, the difference between its totals is the tax only if it is a whole percentage in this range.
const minImpliedRate, maxImpliedRate = 5, 27

// taxClass is the tax treatment of an amount.
type taxClass struct {
	rate     string // such as "19" or "5.5"; empty if unknown
	category string // "AE" or "K" if the buyer owes the tax, and otherwise empty
}

// taxKey returns the key of the class in a template's tax codes.
func (c taxClass) taxKey() string { return cmp.Or(c.category, c.rate, otherRate) }

// otherRate is the key of the tax code for amounts whose rate is unknown or mixed.
const otherRate = "other"

// taxLabel returns a name such as "19%" or "0% AE", which an import can map to its own tax code.
func (c taxClass) taxLabel() string {
	if c.rate == "" {
		return otherRate
	}
	return strings.TrimSpace(c.rate + "% " + c.category)
}

// billLine is a row of a bill. Amounts are in cents, and quantity times price is exactly net.
type billLine struct {
	taxClass
	description, article string
	quantity             string
	price, net, tax      int64
}

// billLines returns rows whose net amounts and taxes add up exactly to the booked total of an invoice, and are negative for
// a credit note. With itemised, they are the line items if those add up; otherwise there is one row for each tax rate.
func billLines(d *documentData, itemised bool, translate export.Translator) ([]billLine, datev.Reason) {
	total, ok := doc.Cents(invoicekind.BookedTotal(d.Result))
	if !ok {
		return nil, datev.NoAmount
	}
	if d.negates() {
		total = -total
	}
	net, tax := netAndTax(d, total)
	rest, restName := total-net-tax, "rounding"
	if abs(rest) > maxRounding {
		if restName = "other_amounts"; !explainsRest(d, rest) {
			return nil, TotalsDiffer
		}
	}
	lines := splitByRate(d, net, tax)
	for _, l := range lines {
		net -= l.net
	}
	rest += net // the tax table may be rounded differently from the net total
	for i := range lines {
		lines[i].description = strings.TrimSpace(d.facts.Vendor + " " + d.facts.Number)
		if len(lines) > 1 {
			lines[i].description += " (" + lines[i].taxLabel() + ")"
		}
	}
	if itemised {
		if items := itemise(d, lines, translate); items != nil {
			lines = items
		}
	}
	if rest != 0 {
		lines = append(lines, billLine{taxClass: taxClass{rate: "0"}, description: translate("template_line", restName), net: rest})
	}
	for i := range lines {
		lines[i].setPrice()
	}
	return lines, ""
}

// cents returns an amount of d in cents, with the sign that it has in the accounts.
func (d *documentData) cents(amount string) (int64, bool) { return doc.Cents(d.signed("", amount)) }

// netAndTax returns the net total and the tax of an invoice. The tax table and total supply what the invoice does not state.
func netAndTax(d *documentData, total int64) (net, tax int64) {
	tax, hasTax := d.cents(d.facts.Tax)
	if !hasTax {
		for _, row := range d.tableRows("taxes") {
			amount, _ := d.cents(cellValue(row, "amount"))
			tax += amount
		}
	}
	net, hasNet := d.cents(d.facts.Net)
	if !hasNet {
		return total - tax, tax
	}
	if !hasTax && tax == 0 && net != 0 && !explainsRest(d, total-net) {
		rate := math.Round(float64(total-net) / float64(net) * 100)
		if rate >= minImpliedRate && rate <= maxImpliedRate && math.Abs(float64(net)*rate/100-float64(total-net)) < 1 {
			tax = total - net
		}
	}
	return net, tax
}

// explainsRest reports whether the invoice states why its total differs by rest from net plus tax: charges or allowances
// after the tax, or the adjustment of an e-invoice, such as stamp duty.
func explainsRest(d *documentData, rest int64) bool {
	amount := func(field string) int64 {
		n, _ := d.cents(d.value(field))
		return n
	}
	charge, allowance, adjustment := amount("charge_total"), amount("allowance_total"), amount("gross_adjustment")
	if adjustment != 0 && amount("net_total")+amount("tax_total")+adjustment == amount("gross_total") {
		return true
	}
	return rest == charge || rest == -allowance || rest == charge-allowance
}

// splitByRate returns one line for each tax rate. The taxes add up to tax, and the net amounts to net except for rounding.
// If the tax table is incomplete, or applies several taxes to the same amount, there is a single line.
func splitByRate(d *documentData, net, tax int64) []billLine {
	var lines []billLine
	whole, complete := billLine{net: net, tax: tax}, true
	add := func(l billLine) {
		if i := slices.IndexFunc(lines, func(o billLine) bool { return o.taxClass == l.taxClass }); i >= 0 {
			lines[i].net, lines[i].tax = lines[i].net+l.net, lines[i].tax+l.tax
		} else if l.net != 0 || l.tax != 0 {
			lines = append(lines, l)
		}
		net, tax = net-l.net, tax-l.tax
	}
	var rates []string
	for _, row := range d.tableRows("taxes") {
		l := billLine{taxClass: taxClass{rate: shortestDecimal(cellValue(row, "rate"))}}
		if category := cellValue(row, "category"); category == "AE" || category == "K" {
			if l.category = category; whole.tax == 0 {
				whole.category = category
			}
		}
		l.net, _ = d.cents(cellValue(row, "basis"))
		l.tax, _ = d.cents(cellValue(row, "amount"))
		complete = complete && (fitsRate(l, maxRounding) && (l.net != 0 || l.tax == 0) || l.category != "")
		rates = append(rates, l.rate)
		add(l)
	}
	if complete && len(lines) > 0 && tax == 0 && (abs(net) <= maxRounding || (net > 0) == (whole.net > 0)) {
		if abs(net) > maxRounding { // many tax tables do not list untaxed amounts
			add(billLine{taxClass: taxClass{rate: "0"}, net: net})
		}
		return lines
	}
	if whole.tax == 0 {
		rates = []string{"0"}
	} else if whole.net != 0 && len(rates) < 2 { // the average of several rates is not a valid rate
		rates = append(rates, strconv.FormatFloat(math.Round(float64(whole.tax)/float64(whole.net)*200)/2, 'f', -1, 64))
	}
	for _, whole.rate = range rates {
		if fitsRate(whole, 2) {
			return []billLine{whole}
		}
	}
	whole.rate = ""
	return []billLine{whole}
}

// fitsRate reports whether the rate of l yields its tax, within a tolerance in cents.
func fitsRate(l billLine, tolerance float64) bool {
	rate, err := strconv.ParseFloat(l.rate, 64)
	return err == nil && math.Abs(float64(l.net)*rate/100-float64(l.tax)) <= tolerance
}

// shortestDecimal returns a number without trailing zeros, or "" if rate is not a number.
func shortestDecimal(rate string) string {
	if !doc.IsDecimal(rate) {
		return ""
	}
	if strings.Contains(rate, ".") {
		return cmp.Or(strings.TrimSuffix(strings.TrimRight(rate, "0"), "."), "0")
	}
	return rate
}

// itemise returns the line items of d with their share of the tax, or nil unless the items of each tax rate add up to
// that rate's line in byRate, before or after tax.
func itemise(d *documentData, byRate []billLine, translate export.Translator) []billLine {
	var items []billLine
	for _, row := range d.tableRows("line_items") {
		amount, ok := d.cents(cellValue(row, "line_total"))
		if !ok || amount == 0 {
			continue
		}
		group, rate := byRate[0], shortestDecimal(cellValue(row, "tax_rate"))
		if rate != "" || len(byRate) > 1 {
			i := slices.IndexFunc(byRate, func(l billLine) bool { return l.rate == rate })
			if i < 0 {
				return nil
			}
			group = byRate[i]
		}
		article := cellValue(row, "article_no")
		description := cmp.Or(strings.Join(strings.Fields(cellValue(row, "description")), " "), article, group.description)
		items = append(items, billLine{taxClass: group.taxClass, description: description, article: article, quantity: cellValue(row, "quantity"), net: amount})
	}
	if len(items) > 0 && len(byRate) == 1 {
		items = withAdjustments(d, items, byRate[0], translate)
	}
	for _, group := range byRate {
		if !allocateTax(items, group) {
			return nil
		}
	}
	return items
}

// withAdjustments appends the invoice's charges and allowances to items if they make the items add up to whole.
func withAdjustments(d *documentData, items []billLine, whole billLine, translate export.Translator) []billLine {
	charge, _ := d.cents(d.value("charge_total"))
	allowance, _ := d.cents(d.value("allowance_total"))
	if sumOf(items, whole.taxClass)+charge-allowance != whole.net {
		return items
	}
	for _, l := range []billLine{{description: "charges", net: charge}, {description: "allowances", net: -allowance}} {
		if l.net != 0 {
			items = append(items, billLine{taxClass: whole.taxClass, description: translate("template_line", l.description), net: l.net})
		}
	}
	return items
}

// sumOf returns the sum of the net amounts of the items in a tax class.
func sumOf(items []billLine, class taxClass) (sum int64) {
	for _, l := range items {
		if l.taxClass == class {
			sum += l.net
		}
	}
	return sum
}

// allocateTax divides the tax of group among its items in proportion to their amounts, and deducts it from amounts that
// include tax. It reports whether the items add up to group.
func allocateTax(items []billLine, group billLine) bool {
	sum := sumOf(items, group.taxClass)
	if sum == 0 || sum != group.net && sum != group.net+group.tax {
		return false
	}
	var running, allocated int64
	for i := range items {
		if l := &items[i]; l.taxClass == group.taxClass {
			running += l.net // rounding the running share makes the last item complete the tax
			share := int64(math.Round(float64(group.tax) * (float64(running) / float64(sum))))
			if l.tax, allocated = share-allocated, share; sum != group.net {
				l.net -= l.tax
			}
		}
	}
	return allocated == group.tax
}

// setPrice sets the unit price. Importers round prices to cents and multiply, so a line keeps its quantity only if that
// gives exactly its net amount.
func (l *billLine) setPrice() {
	l.quantity = strings.TrimPrefix(l.quantity, "-")
	if hundredths, ok := doc.Cents(l.quantity); ok && hundredths > 0 {
		price := new(big.Rat).Mul(big.NewRat(l.net, hundredths), big.NewRat(100, 1))
		if price.IsInt() && price.Num().IsInt64() {
			l.quantity, l.price = shortestDecimal(l.quantity), price.Num().Int64()
			return
		}
	}
	l.quantity, l.price = "1", l.net
}

// formatCents returns an amount in canonical form.
func formatCents(n int64) string {
	text := fmt.Sprintf("%d.%02d", abs(n)/100, abs(n)%100)
	if n < 0 {
		return "-" + text
	}
	return text
}

func abs(n int64) int64 { return max(n, -n) }
