// Package sums reconciles the amounts of a document. From the candidates of the money fields it picks those that
// satisfy the document type's checks, such as net plus tax equals gross.
//
// It also derives amounts that are not printed but follow from the others: net amounts, taxes, discounts, charges
// and prepayments. Reconcile runs these steps in sequence; each step may reorder a field's candidates and mark the
// field as confirmed.
//
// The block of an invoice's totals is read as one running calculation: roles.go gives each line a role by its label,
// calculation.go follows the arithmetic, conclusive.go judges the result, and totals.go sets the fields. The other steps
// serve receipts, and invoices whose amounts are spread over tax tables, account summaries or several pages.
// lines.go lists the resulting calculation for doc.Result.Totals.
package sums

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/memo"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// Reader reconciles the amounts of one document. It caches its results and is not safe for concurrent use.
type Reader struct {
	page *page.Page

	language *locale.Language
	taxes    *taxes.Reader
	items    *items.Reader
	facts    *Facts  // see Facts
	blocks   []block // see findBlocks

	rowEntries memo.Table[*layout.Row, []entry] // see entriesOn
	pageItems  map[int][][]doc.Field            // see itemsOn

	// Working state of Reconcile; see validate.Sums. A field that the document type lacks has no candidates.
	checks validate.Sums
	fields []amountField
	// net, tax and gross are the fields of the equation net + tax = gross.
	net, tax, gross *amountField
	// total, paid and due are the fields of the equation total - paid = due.
	total, paid, due *amountField
	// balance is the field for what is still owed from earlier invoices.
	balance *amountField
	// base is the line item total, taken the discounts, added the surcharges, and adjusted the resulting net
	// total.
	base, taken, added, adjusted *amountField

	calculation *calculation // of the totals, or nil

	// discounted holds the amounts that are payable only on early payment.
	discounted map[string]bool

	Payment Payment // set by Reconcile
	// Account is set by Reconcile if the amount to pay includes more than the invoice's own charges.
	Account *Account
	// LocalTaxes is the sum, in hundredths, of the taxes if some are named only by place and rate. It is set by Reconcile.
	LocalTaxes int64
	// TaxMatchesRate is set by Reconcile if it calculated the net amount from a tax that the total includes at a printed rate.
	TaxMatchesRate bool
}

// New returns a Reader for p that uses the given tax and line item readers.
func New(p *page.Page, t *taxes.Reader, i *items.Reader) *Reader {
	return &Reader{page: p, taxes: t, items: i, language: locale.LanguageOf(p.Layout.RowTexts())}
}

// Reconciliation is the result of reconciling a document's amounts: the fields that sums confirm, and the rows that hold
// discounts and charges.
type Reconciliation struct {
	Proven  map[int]bool // fields confirmed by a sum, by index
	Changes map[int]bool // rows of discounts, charges and an account summary, which are not line items
}

// Reconcile cross-checks a document's amounts against each other, for example that net plus tax equals gross. ranked
// holds the candidates for each field of the document type t, by field index, and is modified in place. Amounts
// that add up move to the front, and amounts that follow from them are added. The result lists the fields that a
// sum confirmed.
func (r *Reader) Reconcile(t doc.Type, ranked [][]page.Scored) Reconciliation {
	r.initFields(t, ranked)
	r.dropCashDiscounts()
	r.dropDiscountedAmounts()
	r.due.removeCandidates(r.isDebtItem)
	r.Account = r.findAccount()
	r.preferDueAsTotal()
	r.applyNewCharges()
	r.dropItemsAsAdjustments()
	r.applySumChecks()
	r.applyTotalsRow()
	r.dropLineItemAmounts()
	r.applyTaxTable()
	r.deriveTaxes()
	r.applyBreakdown()
	r.applyDueAsTotal()
	r.applyNewCharges() // again, because the steps above prefer the largest total
	r.applyCalculation()
	r.applyDeductedAdvance()
	r.deriveNetOfIncludedTax()
	r.dropTaxOfDeduction()
	r.dropContradictedTax()
	r.deriveUntaxed()
	if r.Account != nil && r.Account.Separated {
		r.applyAccount()
	} else if !r.hasDeductions() {
		r.applyRoundedDue()
		r.applyPaymentLine()
		r.applyLabelledPayment()
		r.deriveCredit()
	}
	r.derivePaid()
	if !r.hasDeductions() {
		dropClaimedAmounts(r.paid, r.net, r.tax) // net and tax may have been confirmed in the meantime
		if r.tax.minor() != 0 {
			dropClaimedAmounts(r.due, r.tax)
		}
	}
	unresolved, adjustmentRows := r.deriveAdjustments()
	r.applyEqualityChecks(unresolved)
	confirmed := map[int]bool{}
	for i, f := range r.fields {
		ranked[i], confirmed[i] = f.list, f.proven
	}
	return Reconciliation{confirmed, r.Account.summaryRows(adjustmentRows)}
}

// initFields resets the working state for the document type t and its ranked candidates.
func (r *Reader) initFields(t doc.Type, ranked [][]page.Scored) {
	s := validate.SumsOf(t)
	r.checks, r.fields, r.Payment, r.calculation = s, make([]amountField, len(ranked)), Unpaid, nil
	r.discounted, r.Account, r.LocalTaxes, r.TaxMatchesRate = map[string]bool{}, nil, 0, false
	for i := range ranked {
		r.fields[i].list, ranked[i] = ranked[i], nil // or a list that is replaced would stay in memory
	}
	r.net, r.tax, r.gross = r.fieldAt(s.Net), r.fieldAt(s.Tax), r.fieldAt(s.Gross)
	r.total, r.paid, r.due = r.fieldAt(s.Total), r.fieldAt(s.Paid), r.fieldAt(s.Due)
	r.balance = r.fieldAt(s.Balance)
	r.balance.removeCandidates(func(c page.Scored) bool { return c.Relation == page.NoLabel })
	for _, role := range deductionRoles {
		r.fieldAt(r.fieldOfRole(role)).removeCandidates(func(c page.Scored) bool { return c.Relation == page.NoLabel })
	}
	r.base, r.taken, r.added, r.adjusted = r.fieldAt(s.Base), r.fieldAt(s.Taken), r.fieldAt(s.Added), r.fieldAt(s.Adjusted)
}

// fieldAt returns the working state of the field at index i of the document type, or an empty field if i is
// negative.
func (r *Reader) fieldAt(i int) *amountField {
	if i < 0 {
		return &amountField{}
	}
	return &r.fields[i]
}

// fieldWithRole returns the working state of the field with the given role, or an empty field.
func (r *Reader) fieldWithRole(role doc.Role) *amountField {
	return r.fieldAt(r.page.FieldWithRole(role))
}

const (
	// ProvenScore is the minimum score at which an amount may confirm others.
	ProvenScore = 0.5

	summedScore  = 0.7 // for an amount promoted by a sum: confirms others, but scores below a clear label
	refutedScore = 0.3 // for an amount that a sum contradicts: still a result, but confirms nothing
	sumDepth     = 5   // candidates tried per field
)

// amountField holds the candidates for one amount field, such as the tax, while a document's amounts are checked
// against each other.
type amountField struct {
	list []page.Scored // candidates, best first
	// proven is true if a sum has confirmed the first candidate.
	proven bool
	// calculated is the amount, in hundredths, that the calculation of the totals confirms, or nil.
	calculated *int64
}

// best returns the first candidate, or the zero value if there is none.
func (f *amountField) best() page.Scored {
	if len(f.list) == 0 {
		return page.Scored{}
	}
	return f.list[0]
}

// minor returns the amount of the best candidate in hundredths.
func (f *amountField) minor() int64 { return f.best().Minor() }

// hasValue reports whether the best candidate scores high enough to be a result.
func (f *amountField) hasValue() bool { return f.best().Score >= page.MinScore }

// isConfident reports whether the best candidate scores high enough to confirm other amounts.
func (f *amountField) isConfident() bool { return f.best().Score >= ProvenScore }

// topCandidates returns the first sumDepth candidates.
func (f *amountField) topCandidates() []page.Scored { return f.list[:min(len(f.list), sumDepth)] }

// pushFront makes c the first candidate.
func (f *amountField) pushFront(c page.Scored) { f.list = append([]page.Scored{c}, f.list...) }

// removeCandidates removes the candidates for which wrong returns true, without modifying the original slice.
func (f *amountField) removeCandidates(wrong func(page.Scored) bool) {
	var kept []int
	for i := range f.list {
		if !wrong(f.list[i]) {
			kept = append(kept, i)
		}
	}
	list := make([]page.Scored, len(kept))
	for k, i := range kept {
		list[k] = f.list[i]
	}
	f.list = list
}

// moveToFront makes candidate k the first and raises its score to at least score.
func (f *amountField) moveToFront(k int, score float64) {
	f.list = slices.Concat(f.list[k:k+1], f.list[:k], f.list[k+1:])
	f.list[0].Score = max(f.list[0].Score, score)
}

// negate flips the sign of the first candidate.
func (f *amountField) negate() { f.list[0].Value = value.Negate(f.list[0].Value) }

// promoteAmount makes amount, in hundredths, the first candidate of f if it is printed in the document, and
// reports whether it is.
func (r *Reader) promoteAmount(f *amountField, amount int64) bool {
	if k := slices.IndexFunc(f.list, func(c page.Scored) bool { return c.Value == r.page.FormatAmount(amount) }); k >= 0 {
		f.moveToFront(k, summedScore)
		return true
	}
	c := r.page.LastAmount(amount)
	if c != nil {
		r.setFromParts(f, *c)
	}
	return c != nil
}

// setToSum makes the sum of parts the first candidate of f. It uses the printed sum if the document has one.
func (r *Reader) setToSum(f *amountField, parts ...page.Candidate) {
	if !r.promoteAmount(f, taxes.Sum(parts)) {
		r.setFromParts(f, parts...)
	}
}

// setFromParts adds up the amounts in parts and makes the sum the first candidate of f. The new candidate's
// bounding box covers the parts on the page.
func (r *Reader) setFromParts(f *amountField, parts ...page.Candidate) {
	c, method := parts[0], "sum"
	for _, p := range parts[1:] {
		c.Raw, c.Conf, method = c.Raw+validate.PartSeparator+p.Raw, min(c.Conf, p.Conf), page.Derived
		if p.Page == c.Page {
			c.Box = c.Box.Union(p.Box)
		}
	}
	c.Value = r.page.FormatAmount(taxes.Sum(parts))
	f.pushFront(page.Scored{Candidate: c, Features: r.page.FeaturesOf(c), Score: summedScore, Method: method})
}

// derivedZero returns a candidate for an amount of 0.00 that is inferred and not printed. Its position on the page
// is the byte range [from, to) of the text of row rw.
func (r *Reader) derivedZero(rw *layout.Row, from, to int) page.Scored {
	c := r.page.LineValue(doc.Money, rw, rw.SpanAt(from, to), rw.Text[from:to], ProvenScore)
	c.Value, c.Method, c.Decimals = r.page.FormatAmount(0), page.Derived, 2
	return c
}

// asDerived returns c marked as a derived value, for use in another field.
func asDerived(c page.Scored) page.Scored {
	c.Score, c.Method = ProvenScore, page.Derived
	return c
}

// withoutSign returns c without its minus sign, which is optional on deductions.
func withoutSign(c page.Candidate) page.Candidate {
	c.Value = strings.TrimPrefix(c.Value, "-")
	return c
}

// samePosition reports whether two candidates are the same text on the page.
func samePosition(a, b page.Candidate) bool { return a.Row == b.Row && a.At == b.At }

// rowText returns the text of the row that c is on.
func (r *Reader) rowText(c page.Candidate) string { return r.page.Layout.Rows[c.Row].Text }

// textBefore returns the text that precedes c on its row.
func (r *Reader) textBefore(c page.Candidate) string {
	return r.page.Layout.Rows[c.Row].TextOf(layout.Span{To: c.At.From})
}
