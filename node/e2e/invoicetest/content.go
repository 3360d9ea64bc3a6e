package invoicetest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
)

// hiding is a way to make text invisible. Each file format implements each in its own manner.
type hiding int

const (
	white hiding = iota
	tiny
	unpainted
	covered
)

// decoy is invisible text before or after the digits of each amount.
type decoy struct {
	before, after string
	hiding        hiding
}

func newDecoy(random *rand.Rand) decoy {
	d := pick(random, decoy{before: "9"}, decoy{before: "1"}, decoy{before: "-"}, decoy{after: "-"})
	d.hiding = pick(random, white, white, tiny, unpainted, covered)
	return d
}

// run is a part of a cell's text.
type run struct {
	text     string
	isHidden bool
}

// cell is a text or an amount.
type cell struct {
	runs  []run
	cents int    // the number of an Excel cell
	form  string // of an amount, with %s for its digits; empty for a text
}

func textCell(text string) cell { return cell{runs: []run{{text: text}}} }

// amountCell returns the cell of an amount, which is negative for a deduction.
func (v *Invoice) amountCell(cents int) cell {
	s, sign := v.Supplier, "%s"
	if v.Has(CreditNote) && s.negatesCredits {
		if cents = -cents; cents < 0 {
			sign = "-%s"
		}
	} else if cents < 0 {
		sign = s.deductionForm
	}
	size := max(cents, -cents)
	c := cell{cents: cents, form: fmt.Sprintf(sign, s.amountForm)}
	if sign == "%s" {
		c.cents = size
	}
	before, after, _ := strings.Cut(c.form, "%s")
	for i, text := range []string{before, v.decoy.before, s.formatDigits(size), v.decoy.after, after} {
		if text != "" {
			c.runs = append(c.runs, run{text, i%2 == 1})
		}
	}
	return c
}

// label returns the supplier's text for a purpose, with number in the place of its number sign.
func (v *Invoice) label(purpose string, number int) string {
	text := v.Supplier.labels[purpose]
	if rare := v.Supplier.wording.Rare[purpose]; rare != "" && v.Has(RareLabels) {
		text = rare
	}
	return strings.ReplaceAll(text, "#", strconv.Itoa(number))
}

// content is what an invoice displays, from top to bottom.
type content struct {
	parties []string
	title   string
	details []string
	items   [][]cell
	totals  [][]cell // a label and an amount
	notes   []string
	// overleaf holds the lines of a second page, which only a PDF has.
	overleaf []string
}

func (v *Invoice) content() content {
	w, title, number := v.Supplier.wording, "invoice", "number"
	if v.Has(CreditNote) {
		title, number = "credit note", "credit number"
	}
	seller := []string{v.Supplier.Name, w.Address, w.VAT + v.Supplier.VATID, "", ""}
	if v.Supplier.VATID == "" {
		seller[2] = "Steuernummer: 026 840 51177"
	}
	c := content{
		parties: slices.Concat(seller, w.Buyer, []string{w.VAT + vatID(w.Country, 9_999_017)}), title: v.label(title, 0),
		details: []string{v.label(number, 0) + " " + v.Number, v.label("date", v.day), ""},
		totals:  v.totals(), notes: []string{"", v.label("closing", 0)},
	}
	if v.Has(NoTax) {
		c.notes = append(c.notes, v.label("no tax", 0))
	}
	v.addSettlement(&c)
	v.addPaymentTerms(&c)
	addRow := func(description, quantity string, price cell, rate string, amount cell) {
		row := []cell{textCell(description), textCell(quantity), price}
		if v.Has(TwoRates) {
			row = append(row, textCell(rate))
		}
		c.items = append(c.items, append(row, amount))
	}
	addRow(w.Columns[0], w.Columns[1], textCell(w.Columns[2]), w.Columns[3], textCell(w.Columns[4]))
	for i, it := range v.items {
		price, amount := v.amountCell(it.price), v.amountCell(it.quantity*it.price)
		addRow(w.Goods[i%len(w.Goods)], strconv.Itoa(it.quantity), price, fmt.Sprint(it.rate, "%"), amount)
	}
	return c
}

func (v *Invoice) totals() (rows [][]cell) {
	add := func(purpose string, rate, cents int) {
		if cents != 0 {
			rows = append(rows, []cell{textCell(v.label(purpose, rate)), v.amountCell(cents)})
		}
	}
	addTerm := func(f Feature, sign int) { add(string(f), v.rates[f], sign*v.Amounts[f]) }
	net, _ := v.NetAndTax()
	isAdjusted := v.Has(Discount) || v.Has(Charge)
	if isAdjusted || !v.Supplier.printsNet {
		add("items", 0, net+v.Amounts[Discount]-v.Amounts[Charge])
	}
	addTerm(Discount, -1)
	addTerm(Charge, 1)
	if v.Supplier.printsNet {
		add("net", 0, net)
	}
	for _, t := range v.Taxes {
		add("tax", t.Rate, t.Tax)
	}
	addTerm(DiscountAfterTax, -1)
	addTerm(ChargeAfterTax, 1)
	total, later := v.Gross(), deductions
	if !v.Supplier.printsGross {
		addTerm(Withholding, -1)
		total, later = total-v.Amounts[Withholding], deductions[1:]
	}
	add("total", 0, total)
	if v.isPaidElsewhere() {
		return rows
	}
	for _, f := range later {
		addTerm(f, -1)
	}
	if v.Due() != total || v.Has(PrintsDue) {
		add("due", 0, v.Due())
	}
	return rows
}

// String describes v and its totals on one line, with invisible text in braces.
func (v *Invoice) String() string {
	text := fmt.Sprintf("%s.%s %q", v.Number, v.Supplier.Format, v.Features)
	if v.Supplier.Format == "xlsx" {
		text += " in the format " + v.Supplier.cellFormat
	}
	for _, row := range v.totals() {
		text += " | " + row[0].runs[0].text + " " + row[1].join("%s", "{%s}", strings.Clone)
	}
	return text
}

// join returns the escaped runs of c, each in the form for visible or for hidden text.
func (c cell) join(visible, hidden string, escape func(string) string) string {
	var out strings.Builder
	for _, r := range c.runs {
		form := visible
		if r.isHidden {
			form = hidden
		}
		fmt.Fprintf(&out, form, escape(r.text))
	}
	return out.String()
}
