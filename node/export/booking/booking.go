// Package booking decides what an invoice adds to the accounts. Of derives the amounts of one invoice, and a Planner
// decides which of several invoices are booked. The accounting formats only render the result.
package booking

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/find/validate"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/export/invoicekind"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/internal/derive"
)

// maxRounding is the largest difference, in cents, that counts as rounding. Some countries round totals to whole units.
const maxRounding = 99

// Booking holds the amounts of an invoice in cents. They are negative for a credit note. If an amount has a third
// decimal, all are in thousandths, and Problem is Precision.
type Booking struct {
	// Total is what the invoice adds to the supplier's account. It includes Withheld and Prepaid.
	Total int64
	// Lines has one line for each tax class, and at least one. Lines, Other and Rounding add up exactly to Total.
	Lines []Line
	// Other is the untaxed sum of the charges, allowances and duties that follow the tax.
	Other int64
	// Rounding is the untaxed difference by which the supplier rounded the total or the amount due.
	Rounding int64
	// Withheld is the tax that the buyer pays to the state, and Prepaid what else is no longer payable.
	Withheld, Prepaid int64
	// StatesTax is false if the invoice has a total but says nothing about tax.
	StatesTax bool
	// Problem is the reason why the invoice cannot be booked, or "". With TotalsDiffer or NegativeTax, Lines holds the
	// stated net total and tax, which must not be booked. With Precision, see HasTotal. With any other problem, all amounts are zero.
	Problem Reason

	deducted      deduction
	inThousandths bool
}

// HasTotal reports whether the total and the amount due are known, even if the invoice cannot be booked.
func (b Booking) HasTotal() bool {
	return b.Problem != NoAmount && (b.Problem != Precision || b.inThousandths)
}

// Format returns one of the amounts of b in canonical form.
func (b Booking) Format(n int64) string {
	if b.inThousandths {
		return value.FormatScaled(n, value.MaxDecimals)
	}
	return FormatCents(n)
}

// Due returns the amount that remains payable to the supplier, without the balance of earlier invoices.
func (b Booking) Due() int64 { return b.Total - b.Withheld - b.Prepaid }

// NetAndTax returns the sums of the lines.
func (b Booking) NetAndTax() (net, tax int64) { return sumLines(b.Lines) }

// Invoice reads the values of an invoice with the signs that they have in the accounts.
type Invoice struct {
	*doc.Result
	Facts doc.Facts

	inThousandths bool
}

// NewInvoice returns the Invoice for r, which may be nil.
func NewInvoice(r *doc.Result) Invoice {
	if r == nil {
		r = &doc.Result{}
	}
	v := Invoice{Result: r, Facts: r.Facts()}
	v.inThousandths = slices.ContainsFunc(slices.Concat(r.Fields, slices.Concat(v.Rows("taxes")...)), hasThirdDecimal)
	return v
}

// hasThirdDecimal reports whether f is an amount that is a whole number of thousandths, but not of cents.
func hasThirdDecimal(f doc.Field) bool {
	n, ok := doc.Thousandths(f.Value)
	return f.Type == doc.Money && ok && n%10 != 0
}

// parse returns an amount in the unit of the invoice's booking.
func (v Invoice) parse(amount string) (int64, bool) {
	if v.inThousandths {
		return doc.Thousandths(amount)
	}
	return doc.Cents(amount)
}

// Number returns the invoice number with its series.
func (v Invoice) Number() string { return invoiceno.Of(v.Result).String() }

// Value returns the value of the named field, or "".
func (v Invoice) Value(field string) string { return strings.TrimSpace(v.FieldOrZero(field).Value) }

// FieldOrZero returns the named field, or the zero value if there is none.
func (v Invoice) FieldOrZero(name string) doc.Field {
	if f := v.Field(name); f != nil {
		return *f
	}
	return doc.Field{}
}

// Rows returns the rows of a table field.
func (v Invoice) Rows(table string) (rows [][]doc.Field) {
	for _, f := range v.Fields {
		if f.Name == table {
			rows = append(rows, f.Rows...)
		}
	}
	return rows
}

// Items returns the line items, without any rows that only repeat the tax.
func (v Invoice) Items() [][]doc.Field {
	return validate.WithoutTaxRows(v.Rows("line_items"), v.Fields)
}

// Cell returns the value of a column in a table row, or "".
func Cell(row []doc.Field, column string) string {
	for _, f := range row {
		if f.Name == column {
			return f.Value
		}
	}
	return ""
}

// Signed returns the amount of a field with the sign that it has in the accounts. field is empty for a table cell. Some
// credit notes print a minus sign only on the total, or only on the other amounts; these then follow the net total.
func (v Invoice) Signed(field, amount string) string {
	negativeTotal := strings.HasPrefix(v.Facts.Gross, "-")
	negate := v.Facts.Credit && !negativeTotal
	if doc.IsDecimal(v.Facts.Net) && field != v.FactField("gross") && field != "due_total" && field != "prepaid_total" {
		negate = (v.Facts.Credit || negativeTotal) && !strings.HasPrefix(v.Facts.Net, "-")
	}
	if !negate || !doc.IsDecimal(amount) || strings.Trim(amount, "-0.") == "" {
		return amount
	}
	if positive, ok := strings.CutPrefix(amount, "-"); ok {
		return positive
	}
	return "-" + amount
}

// Cents returns a net amount or a tax in the unit of the booking, with the sign that it has in the accounts.
func (v Invoice) Cents(amount string) (int64, bool) { return v.parse(v.Signed("", amount)) }

// Amount is like Cents for the value of a field. It returns 0 if the field holds no amount.
func (v Invoice) Amount(field string) int64 {
	n, _ := v.Cents(v.Value(field))
	return n
}

// Of returns the booking of the invoice v.
func Of(v Invoice) Booking {
	total, problem := v.total()
	if problem != "" {
		return Booking{Problem: problem}
	}
	net, tax := v.netAndTax(total)
	b := Booking{Total: total, Lines: v.splitTax(net, tax), StatesTax: tax != 0 || v.Facts.Tax != "" || len(v.Rows("taxes")) > 0}
	if rest := total - net - tax; abs(rest) > maxRounding {
		if b.Other = rest; !v.explainsRest(rest) {
			b.Problem, b.Lines = TotalsDiffer, []Line{{Net: net, Tax: tax}}
		}
	}
	if derive.HasNegativeTax(v.Result) {
		b.Problem, b.Lines = NegativeTax, []Line{{Net: net, Tax: tax}}
	}
	net, tax = b.NetAndTax() // the tax table may be rounded differently from the net total
	b.Rounding = total - net - tax - b.Other
	if b.settle(v); v.inThousandths { // no accounting format has a third decimal
		b.Problem, b.inThousandths = Precision, true
	}
	return b
}

// total returns the signed total before withheld taxes, or the reason why there is none.
func (v Invoice) total() (int64, Reason) {
	stated := v.Signed(v.FactField("gross"), invoicekind.BookedTotal(v.Result))
	if total, ok := v.parse(stated); ok {
		return total, ""
	}
	if doc.IsDecimal(stated) {
		return 0, Precision
	}
	net, hasNet := v.Cents(v.Facts.Net)
	tax, hasTax := v.Cents(v.Facts.Tax)
	if stated != "" || !hasNet || !hasTax {
		return 0, NoAmount
	}
	return net + tax, ""
}

// explainsRest reports whether the invoice states why its total differs by rest from net plus tax: charges or allowances
// after the tax, or the adjustment of an e-invoice, such as stamp duty.
func (v Invoice) explainsRest(rest int64) bool {
	charge, allowance, adjustment := v.Amount("charge_total"), v.Amount("allowance_total"), v.Amount("gross_adjustment")
	if adjustment != 0 && v.Amount("net_total")+v.Amount("tax_total")+adjustment == v.Amount("gross_total") {
		return true
	}
	return rest == charge || rest == -allowance || rest == charge-allowance
}

// FormatCents returns an amount in canonical form.
func FormatCents(n int64) string { return value.FromMinor(n) }

func abs(n int64) int64 { return max(n, -n) }
