package ubl

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
)

// invoiceLine is a line item of the e-invoice. Its total is in cents.
type invoiceLine struct {
	id, name, article string
	quantity, unit    string
	price             string
	total             int64
	tax               booking.TaxClass
}

// chooseLines sets the line items of the e-invoice. It uses the extracted line items if they add up to the taxable
// amount of each tax rate. Otherwise it creates one summary line per rate, because recipients reject an e-invoice
// whose lines do not add up.
func (b *invoiceBuilder) chooseLines() {
	lines, ok := b.extractedLines()
	if ok {
		b.allowance, b.charge = b.orient(b.Amount("allowance_total")), b.orient(b.Amount("charge_total"))
		if b.charge == b.orient(b.booked.Other) { // the charges follow the tax
			b.charge = 0
		}
		if len(b.taxes) > 1 && (b.allowance != 0 || b.charge != 0) || b.allowance < 0 || b.charge < 0 { // their tax rate is unknown
			b.allowance, b.charge = 0, 0
		}
		for _, g := range b.taxes {
			sum := b.charge - b.allowance
			for _, l := range lines {
				if l.tax == g.TaxClass {
					sum += l.total
				}
			}
			ok = ok && sum == g.Net
		}
	}
	if ok {
		b.lines = lines
		return
	}
	b.summed, b.allowance, b.charge = true, 0, 0
	for i, g := range b.taxes {
		name := "Total without tax"
		if g.Rate != "0" {
			name = "Total taxed at " + g.Rate + " %"
		}
		b.lines = append(b.lines, withConsistentPrice(invoiceLine{id: strconv.Itoa(i + 1), name: name, total: g.Net, tax: g.TaxClass}))
	}
}

func (b *invoiceBuilder) untaxedClass() booking.TaxClass {
	return b.withCategory(booking.TaxClass{Rate: booking.ZeroRate})
}

// addOtherAmounts adds the untaxed amounts that follow the tax to the tax breakdown, and the charges among them as a line.
func (b *invoiceBuilder) addOtherAmounts() {
	other, class := b.orient(b.booked.Other), b.untaxedClass()
	if b.booked.Discount != 0 {
		b.taxes = totals.Merge(b.taxes, booking.Line{TaxClass: class, Net: b.orient(b.booked.Discount)})
	}
	if other == 0 {
		return
	}
	b.taxes = totals.Merge(b.taxes, booking.Line{TaxClass: class, Net: other})
	b.lines = append(b.lines, withConsistentPrice(invoiceLine{id: strconv.Itoa(len(b.lines) + 1), name: "Other amounts", total: other, tax: class}))
}

// extractedLines converts the extracted line items. It returns false if there are none, or if one lacks a total, a
// name or a known tax rate.
func (b *invoiceBuilder) extractedLines() ([]invoiceLine, bool) {
	var out []invoiceLine
	for _, row := range b.Items() {
		cell := func(column string) string { return strings.TrimSpace(booking.Cell(row, column)) }
		total, ok := b.Cents(cell("line_total"))
		if !ok {
			return nil, false
		}
		l := invoiceLine{
			id: strconv.Itoa(len(out) + 1), name: cell("description"), article: cell("article_no"),
			quantity: cell("quantity"), unit: unitCode(cell("unit")), price: cell("unit_price"), total: b.orient(total), tax: b.taxes[0].TaxClass,
		}
		if l.name == "" {
			l.name = l.article
		}
		if len(b.taxes) > 1 {
			rate := totals.ShortestDecimal(cell("tax_rate"))
			i := slices.IndexFunc(b.taxes, func(g booking.Line) bool { return g.Rate == rate })
			if i < 0 {
				return nil, false
			}
			l.tax = b.taxes[i].TaxClass
		}
		if l.name == "" {
			return nil, false
		}
		out = append(out, withConsistentPrice(l))
	}
	return out, len(out) > 0
}

// withConsistentPrice ensures that quantity times price equals the total of the invoice line l. A line that
// already satisfies this is returned unchanged. Any other line is rewritten as one unit priced at the total. A
// price cannot be negative, so a negative total gets the quantity -1.
func withConsistentPrice(l invoiceLine) invoiceLine {
	q, err := strconv.ParseFloat(l.quantity, 64)
	p, err2 := strconv.ParseFloat(l.price, 64)
	if err == nil && err2 == nil && p >= 0 && math.Abs(q*p*100-float64(l.total)) <= 1 {
		return l
	}
	l.unit = "C62"
	l.quantity, l.price = "1", booking.FormatCents(l.total)
	if l.total < 0 {
		l.quantity, l.price = "-1", booking.FormatCents(-l.total)
	}
	return l
}

// unitCodes maps units printed on invoices to the codes of UN/ECE Recommendation 20.
var unitCodes = map[string]string{
	"h": "HUR", "std": "HUR", "stunde": "HUR", "stunden": "HUR", "hour": "HUR", "hours": "HUR", "hrs": "HUR", "heure": "HUR", "heures": "HUR", "ore": "HUR", "uur": "HUR", "hur": "HUR",
	"tag": "DAY", "tage": "DAY", "day": "DAY", "days": "DAY", "jour": "DAY", "jours": "DAY", "monat": "MON", "monate": "MON", "month": "MON", "months": "MON", "mois": "MON", "mon": "MON",
	"jahr": "ANN", "year": "ANN", "ann": "ANN", "woche": "WEE", "week": "WEE", "wee": "WEE", "min": "MIN", "kg": "KGM", "kgm": "KGM", "g": "GRM", "grm": "GRM", "t": "TNE", "tne": "TNE",
	"l": "LTR", "ltr": "LTR", "liter": "LTR", "litre": "LTR", "ml": "MLT", "m": "MTR", "mtr": "MTR", "lfm": "MTR", "cm": "CMT", "mm": "MMT", "km": "KMT", "kmt": "KMT",
	"m2": "MTK", "m²": "MTK", "qm": "MTK", "mtk": "MTK", "m3": "MTQ", "m³": "MTQ", "cbm": "MTQ", "mtq": "MTQ", "kwh": "KWH", "h87": "H87", "xpp": "XPP", "set": "SET", "ls": "LS", "pauschal": "LS", "psch": "LS",
}

// unitCode returns the UN/ECE code for a printed unit, or C62 (piece) if the unit is unknown.
func unitCode(s string) string {
	if code, ok := unitCodes[strings.ToLower(strings.Trim(s, ". "))]; ok {
		return code
	}
	return "C62"
}
