// Package booking decides what an invoice adds to the accounts. Of books the calculation of one invoice, and a Planner
// decides which of several invoices are booked. The accounting formats only render the result.
package booking

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/result/derive"
)

// Booking holds the amounts of an invoice in cents. They are negative for a credit note. If an amount has a third
// decimal, all are in thousandths, and Problem is Precision.
type Booking struct {
	// Total is what the invoice adds to the supplier's account. It includes everything that Due deducts.
	Total int64
	// Lines has one line for each tax class, and at least one. Lines, Discount, Other and Rounding add up exactly to Total.
	Lines []Line
	// Discount and Other are the discount and the untaxed charges or duties that follow the tax.
	Discount, Other int64
	// Rounding is the untaxed difference by which the supplier rounded the total or the amount due.
	Rounding int64
	// Withheld is the tax that the buyer pays to the state, and Retained is payable later. Credit is settled by a
	// credit note or a voucher, and Prepaid by a payment.
	Withheld, Retained, Credit, Prepaid int64
	// Unexplained is what the stated amount due deducts besides these.
	Unexplained int64
	// Payment is the instruction that formats copy. It is zero if the invoice has no total.
	Payment doc.PaymentInstruction
	// StatesTax is false if the invoice has a total but says nothing about tax.
	StatesTax bool
	// Problem is the reason why the invoice cannot be booked, or "". With TotalsDiffer, NegativeTax or TaxedReverseCharge,
	// Lines holds the stated net total and tax, which must not be booked. Without a usable total, all amounts are zero.
	Problem Reason

	inThousandths bool
}

// Format returns one of the amounts of b in canonical form.
func (b Booking) Format(n int64) string {
	if b.inThousandths {
		return value.FormatScaled(n, value.MaxDecimals)
	}
	return FormatCents(n)
}

// Due returns the balance of the booking. Outputs take the amount to pay from Payment.
func (b Booking) Due() int64 {
	return b.Total - b.Withheld - b.Retained - b.Credit - b.Prepaid - b.Unexplained
}

// NetAndTax returns the sums of the lines.
func (b Booking) NetAndTax() (net, tax int64) { return totals.SumTaxes(b.Lines) }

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
	r = withoutAttachedVATID(r)
	v := Invoice{Result: r, Facts: r.Facts()}
	v.inThousandths = totals.Decimals(r) == value.MaxDecimals
	return v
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

// Items returns the line items that may be booked, without any rows that only repeat the tax. It returns nil if they
// are incomplete.
func (v Invoice) Items() [][]doc.Field {
	if v.LineItemStatus.IsIncomplete() {
		return nil
	}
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

// Of returns the booking of the invoice v: its calculation, with the signs that the amounts have in the accounts.
func Of(v Invoice) Booking {
	c := totals.Of(v.Result)
	switch {
	case !c.HasTotal && doc.IsDecimal(v.Facts.Gross):
		return Booking{Problem: Precision}
	case !c.HasTotal:
		return Booking{Problem: NoAmount}
	}
	sign := int64(1)
	if v.Facts.Credit && c.Gross() >= 0 {
		sign = -1
	}
	b := Booking{
		Total: sign * c.Gross(), Discount: sign * c.Discount, Other: sign * (c.Charge + c.TotalGap),
		Withheld: -sign * c.Withheld, Retained: -sign * c.Retained, Credit: -sign * c.Credit, Prepaid: -sign * c.Paid,
		Unexplained: -sign * c.DueGap, StatesTax: c.Tax != 0 || v.Facts.Tax != "" || len(v.Rows("taxes")) > 0,
	}
	if derive.HasNegativeTax(v.Result) {
		b.Problem = NegativeTax
	} else if c.TotalGap != 0 {
		b.Problem = TotalsDiffer
	}
	if b.Problem != "" {
		c.Taxes = []Line{{Net: c.Net, Tax: c.Tax}}
	}
	for _, l := range c.Taxes {
		b.Lines = append(b.Lines, Line{TaxClass: l.TaxClass, Net: sign * l.Net, Tax: sign * l.Tax})
	}
	b.Payment = payment.Of(v.Result)
	b.applyPayment()
	net, tax := b.NetAndTax() // the tax table may be rounded differently from the net total
	b.Rounding = b.Total - net - tax - b.Discount - b.Other
	if v.inThousandths { // no accounting format has a third decimal
		b.Problem, b.inThousandths = Precision, true
	}
	return b
}

// SignedTotal returns the total of r before withheld tax, retention and credits, as invoicekind.SignedTotal signs it.
func SignedTotal(r *doc.Result) string { return invoicekind.WithSign(r, totals.BeforeDeductions(r)) }

// FormatCents returns an amount in canonical form.
func FormatCents(n int64) string { return value.FromMinor(n) }
