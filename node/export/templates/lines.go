package templates

import (
	"cmp"
	"math"
	"math/big"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accounting"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
)

// otherRate is the key of the tax code for amounts whose rate is unknown or mixed.
const otherRate = "other"

// billLine is a row of a bill. Quantity times price is exactly the net amount.
type billLine struct {
	booking.Line
	description, article string
	quantity             string
	price                int64
}

// taxKey returns the key of the line in a template's tax codes.
func (l billLine) taxKey() string { return cmp.Or(l.Category, l.Rate, otherRate) }

// taxLabel returns a name such as "19%" or "0% AE", which an import can map to its own tax code.
func (l billLine) taxLabel() string {
	if l.Rate == "" {
		return otherRate
	}
	return strings.TrimSpace(l.Rate + "% " + l.Category)
}

func newBillLine(class booking.TaxClass, description string, net int64) billLine {
	return billLine{Line: booking.Line{TaxClass: class, Net: net}, description: description}
}

// billLines renders the booking of an invoice as rows. For a template t with bill lines, they are the line items if
// those are complete and add up; otherwise there is one row for each tax rate.
func billLines(d *documentData, t accounting.ExportTemplate, translate export.Translator) ([]billLine, booking.Reason) {
	b := d.booking()
	if b.Problem != "" {
		return nil, b.Problem
	}
	lines := linesByTaxKey(b, strings.TrimSpace(d.facts.Vendor+" "+d.invoice.Number()))
	if t.Rows == accounting.RowsBillLines {
		if items := itemise(d, lines, translate); items != nil {
			lines = items
		} else if d.invoice.LineItemStatus.IsIncomplete() {
			lines[0].description += " (" + translate("template_line", "items_incomplete") + ")"
		}
	}
	untaxed := booking.TaxClass{Rate: booking.ZeroRate}
	lines = appendAmounts(lines, translate, newBillLine(untaxed, "discount_after_tax", b.Discount),
		newBillLine(untaxed, "other_amounts", b.Other), newBillLine(untaxed, "rounding", b.Rounding))
	lines[0].description += describePayment(b, needsBasisRemark(t), translate)
	for i := range lines {
		lines[i].setPrice()
	}
	return lines, ""
}

// linesByTaxKey returns a row for each line of b. Tax codes do not distinguish why an amount is exempt.
func linesByTaxKey(b booking.Booking, description string) (lines []billLine) {
	var merged []booking.Line
	for _, l := range b.Lines {
		if !l.BuyerOwesTax() {
			l.Category = ""
		}
		merged = totals.Merge(merged, l)
	}
	for _, l := range merged {
		line := billLine{Line: l, description: description}
		if len(merged) > 1 {
			line.description += " (" + line.taxLabel() + ")"
		}
		lines = append(lines, line)
	}
	return lines
}

// appendAmounts appends those of extra that have an amount, and translates their descriptions.
func appendAmounts(lines []billLine, translate export.Translator, extra ...billLine) []billLine {
	for _, l := range extra {
		if l.Net != 0 {
			l.description = translate("template_line", l.description)
			lines = append(lines, l)
		}
	}
	return lines
}

// itemise returns the line items of d with their share of the tax, or nil unless the items of each tax rate add up to
// that rate's line in byRate, before or after tax.
func itemise(d *documentData, byRate []billLine, translate export.Translator) []billLine {
	var items []billLine
	for _, row := range d.invoice.Items() {
		amount, ok := d.invoice.Cents(booking.Cell(row, "line_total"))
		if !ok || amount == 0 {
			continue
		}
		group, rate := byRate[0], totals.ShortestDecimal(booking.Cell(row, "tax_rate"))
		if rate != "" || len(byRate) > 1 {
			i := slices.IndexFunc(byRate, func(l billLine) bool { return l.Rate == rate })
			if i < 0 {
				return nil
			}
			group = byRate[i]
		}
		article := booking.Cell(row, "article_no")
		description := cmp.Or(strings.Join(strings.Fields(booking.Cell(row, "description")), " "), article, group.description)
		item := newBillLine(group.TaxClass, description, amount)
		item.article, item.quantity = article, pricedQuantity(row)
		items = append(items, item)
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

// pricedQuantity returns the quantity of a line item, or "" if it is unverified and has no unit price. Such a number may
// count something else, and would give the line a price that the invoice does not state.
func pricedQuantity(row []doc.Field) string {
	for _, cell := range row {
		if cell.Name == "quantity" && (cell.IsVerified() || booking.Cell(row, "unit_price") != "") {
			return cell.Value
		}
	}
	return ""
}

// withAdjustments appends the invoice's charges and allowances to items if they make the items add up to whole.
func withAdjustments(d *documentData, items []billLine, whole billLine, translate export.Translator) []billLine {
	charge, allowance := d.invoice.Amount("charge_total"), d.invoice.Amount("allowance_total")
	if sumOf(items, whole.TaxClass)+charge-allowance != whole.Net {
		return items
	}
	return appendAmounts(items, translate, newBillLine(whole.TaxClass, "charges", charge), newBillLine(whole.TaxClass, "allowances", -allowance))
}

// sumOf returns the sum of the net amounts of the items in a tax class.
func sumOf(items []billLine, class booking.TaxClass) (sum int64) {
	for _, l := range items {
		if l.TaxClass == class {
			sum += l.Net
		}
	}
	return sum
}

// allocateTax divides the tax of group among its items in proportion to their amounts, and deducts it from amounts that
// include tax. It reports whether the items add up to group.
func allocateTax(items []billLine, group billLine) bool {
	sum := sumOf(items, group.TaxClass)
	if sum == 0 || sum != group.Net && sum != group.Net+group.Tax {
		return false
	}
	var running, allocated int64
	for i := range items {
		if l := &items[i]; l.TaxClass == group.TaxClass {
			running += l.Net // rounding the running share makes the last item complete the tax
			share := int64(math.Round(float64(group.Tax) * (float64(running) / float64(sum))))
			if l.Tax, allocated = share-allocated, share; sum != group.Net {
				l.Net -= l.Tax
			}
		}
	}
	return allocated == group.Tax
}

// setPrice sets the unit price. Importers round prices to cents and multiply, so a line keeps its quantity only if that
// gives exactly its net amount.
func (l *billLine) setPrice() {
	l.quantity = strings.TrimPrefix(l.quantity, "-")
	if hundredths, ok := doc.Cents(l.quantity); ok && hundredths > 0 {
		price := new(big.Rat).Mul(big.NewRat(l.Net, hundredths), big.NewRat(100, 1))
		if price.IsInt() && price.Num().IsInt64() {
			l.quantity, l.price = totals.ShortestDecimal(l.quantity), price.Num().Int64()
			return
		}
	}
	l.quantity, l.price = "1", l.Net
}
