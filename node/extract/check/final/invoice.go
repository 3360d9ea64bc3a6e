package final

import (
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/ink"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read"
	"github.com/recto-edge/recto/node/extract/rules/terms"
)

// Fields of an invoice.
const (
	itemSumField  = "line_total"
	discountField = "allowance_total"
	chargeField   = "charge_total"
	netField      = totals.FieldNet
	taxField      = totals.FieldTax
	grossField    = totals.FieldGross
	paidField     = totals.FieldPaid
	dueField      = totals.FieldDue
	currencyField = "currency"
	accountField  = "account_number"
	itemsTable    = "line_items"
	taxesTable    = totals.FieldTaxes
)

// Amounts and percentages are integers in thousandths, which suit every currency.
const (
	cent           = 10
	unit           = 1000
	hundredPercent = 100 * unit
)

// invoice is a result with the text of its pages.
type invoice struct {
	doc.Result
	docType     doc.Type
	calculation totals.Calculation
	text        *layout.Text
	// payable lists the amounts, in hundredths, that stand where the learned layout has the total or the amount due.
	payable []int64
	// allNumbers returns the numbers on all pages. Most invoices need only the numbers among their totals.
	allNumbers func() []number
	// paymentText returns the sentences of all pages.
	paymentText func() *terms.Text
	unreadIBAN  func() (doc.Field, bool)
}

func newInvoice(t doc.Type, res doc.Result, pages []doc.Page) *invoice {
	v := &invoice{Result: res, docType: t, text: layout.Arrange(doc.Reading{Pages: pages})}
	v.calculation = totals.Of(&res)
	v.Totals = v.calculation.Lines
	v.allNumbers = sync.OnceValue(func() []number { return v.numbersOn(v.text.Rows) })
	v.paymentText = sync.OnceValue(func() *terms.Text { return terms.Read(pages) })
	v.unreadIBAN = func() (doc.Field, bool) { return ink.FindUnreadIBAN(pages) }
	return v
}

// field returns the named field, or a zero Field.
func (v *invoice) field(name string) doc.Field { return lookup.FieldOrZero(v.Fields, name) }

// amount returns the absolute value of the named field, or 0.
func (v *invoice) amount(name string) int64 { return magnitude(v.field(name).Value) }

// amountFields returns the fields that have an amount other than zero.
func (v *invoice) amountFields() []doc.Field {
	return slices.DeleteFunc(slices.Clone(v.Fields), func(f doc.Field) bool {
		return f.Type != doc.Money || signed(f.Value) == 0
	})
}

// column returns the signed numbers in a column of a table, with 0 for an empty cell.
func (v *invoice) column(table, name string) (out []int64) {
	for _, row := range v.field(table).Rows {
		out = append(out, signed(lookup.FieldOrZero(row, name).Value))
	}
	return out
}

// awaitsReview reports whether the invoice already waits for a reviewer to check the named field.
func (v *invoice) awaitsReview(name string) bool {
	f := v.Field(name)
	return f != nil && !f.Accepted && v.docType.RequiresVerified(name)
}

// rowsAt returns the rows of text in which the value of f stands.
func (v *invoice) rowsAt(f doc.Field) (rows []*layout.Row) {
	isInValue := func(t layout.Token) bool { return read.BoxesOverlap(t.Box, *f.Box) }
	for _, row := range v.text.Rows {
		if f.Box != nil && v.text.Pages[row.Page].Number == f.Page && slices.ContainsFunc(row.Tokens, isInValue) {
			rows = append(rows, row)
		}
	}
	return rows
}

// newFailure returns a failure that is located at its own field.
func newFailure(f doc.Field, code doc.WarningCode, args ...any) Failure {
	return Failure{Field: f.Name, Warning: doc.NewWarning(code, args...), cause: f}
}

// isReviewed reports whether a reviewer has entered or checked f.
func isReviewed(f doc.Field) bool {
	return f.Source == doc.FromPerson || accept.Has(f, accept.Reviewed)
}

// isExact reports whether f is data, or a reviewer's value, rather than an interpretation of the page.
func isExact(f doc.Field) bool {
	return f.Source == doc.FromXML || f.Source == doc.FromBarcode || f.Source == doc.FromForm || isReviewed(f)
}

// hasEvidence reports whether any of the given reasons counts for f.
func hasEvidence(f doc.Field, reasons ...*accept.Reason) bool {
	return slices.ContainsFunc(reasons, func(r *accept.Reason) bool { return accept.Has(f, r) })
}

// signed returns a decimal in thousandths, or 0 if it is empty.
func signed(decimal string) int64 {
	n, _ := value.Scaled(value.PadDecimals(decimal, value.MaxDecimals), value.MaxDecimals)
	return n
}

func magnitude(decimal string) int64 { return value.Abs(signed(decimal)) }

func sum(amounts []int64) (total int64) {
	for _, n := range amounts {
		total += n
	}
	return total
}

// isSumOf reports whether adding or subtracting at most maxTerms of terms gives amount.
func isSumOf(amount int64, terms []int64, maxTerms int) bool {
	for i := 0; i < len(terms) && maxTerms > 0 && amount != 0; i++ {
		if isSumOf(amount-terms[i], terms[i+1:], maxTerms-1) || isSumOf(amount+terms[i], terms[i+1:], maxTerms-1) {
			return true
		}
	}
	return amount == 0
}
