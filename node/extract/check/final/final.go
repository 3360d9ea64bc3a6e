// Package final implements the last check of an invoice: its values must be what its pages state. The check depends
// on no layout and no label, and applies whether rules, a template, a language model or XML supplied the values.
//
// Code that changes the values of an invoice, or accepts more of them, must call Apply afterwards. Only a reviewer's
// values are exempt.
package final

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check/lineitems"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// Failure is a condition of the check that an invoice does not meet.
type Failure struct {
	// Field names the value that a reviewer has to check.
	Field   string
	Warning doc.Warning

	cause doc.Field // its page, box and printed text locate the failure
	habit string    // see doc.ReviewHold.Habit

	covers []string // see doc.ReviewHold.Covers
}

// describe links the hold h to the field, the place and the habit of f.
func (f Failure) describe(h *doc.ReviewHold) {
	h.Field, h.Page, h.Box, h.Quote, h.Habit = f.Field, f.cause.Page, f.cause.Box, f.cause.Raw, f.habit
	h.Covers = f.covers
}

// Check returns the failures of res, a document of type t with the given pages. Only invoices and receipts can fail.
func Check(t doc.Type, res doc.Result, pages []doc.Page) []Failure {
	lineitems.Withdraw(t, &res)
	storeAmounts(t, &res, pages, nil, nil)
	return append(checkValues(t, res, pages), checkLooseAmounts(t, res)...)
}

// isInvoice reports whether t is the invoice type, in any revision, or another type of its kind.
func isInvoice(t doc.Type) bool { return t.Name == types.Invoice || t.IsInvoice() }

// checkValues is Check without the loose amounts.
func checkValues(t doc.Type, res doc.Result, pages []doc.Page) []Failure {
	if t.Name == types.Receipt {
		return newInvoice(t, res, pages).checkReceipt()
	}
	if !isInvoice(t) {
		return nil
	}
	v := newInvoice(t, res, pages)
	var failures []Failure
	switch total, _ := payableFields(t); {
	case t.Name == types.Invoice:
		failures = slices.Concat(
			v.checkAmountsArePrinted(),
			v.checkAmountsAreWhole(),
			v.checkTotals(),
			v.checkInferences(),
			v.checkPayment(),
			v.checkXMLMatchesPage(),
			v.checkSeller(),
		)
	case total == grossField && v.total().Source != doc.FromXML: // a copy stores no lines and no payment instruction
		failures = slices.Concat(v.checkAmountsArePrinted(), v.checkAmountsAreWhole(), v.checkTax(), v.checkInferences(),
			v.checkPaymentOfCopy(), v.checkSeller())
	}
	failures = slices.Concat(failures, v.checkRoles(), v.checkPaymentCodes())
	seen := map[[2]string]bool{} // two conditions may fail for one cause
	return slices.DeleteFunc(failures, func(f Failure) bool {
		key := [2]string{f.Field, f.Warning.Text}
		isRepeated := seen[key]
		seen[key] = true
		return isRepeated || isReviewed(v.field(f.Field))
	})
}

// Apply replaces the outcome of an earlier check of res: each failure holds the invoice, and makes its value
// unverified. Apply also stores the payment instruction and the status of the line items. Call DeriveRoute afterwards.
func Apply(t doc.Type, res *doc.Result, pages []doc.Page) { ApplyWithLayout(t, res, pages, nil, nil) }

// ApplyWithLayout is like Apply for an invoice in a learned layout. It does not ask about the amounts that the approvals
// in match have answered, and it requires an explanation for each amount in payable; see template.Reading.Payable. res
// stores both outcomes for later calls of Apply. match may be nil.
func ApplyWithLayout(t doc.Type, res *doc.Result, pages []doc.Page, match *template.Match, payable []int64) {
	defer payment.Store(res)
	defer lineitems.Check(t, res, pages)
	if Withdraw(t, res) {
		res.Fields = accept.Decide(t, res.Fields)
	}
	hasMore := storeAmounts(t, res, pages, match, payable)
	failures := checkValues(t, *res, pages)
	holdLooseAmounts(t, res, hasMore)
	if len(failures) == 0 {
		return
	}
	res.Fields = slices.Clone(res.Fields)
	for _, failure := range failures {
		// An unverified value keeps only its own doubts, which a reviewer can dismiss for later invoices.
		if f := res.Field(failure.Field); f != nil && f.Accepted {
			accept.Record(f, accept.FinalCheck)
		}
		addHold(res, failure)
	}
	res.Fields = accept.Decide(t, res.Fields)
}

// Withdraw removes the outcome of an earlier check from res, so that another reader can replace or confirm the values
// that failed. It reports whether there was a failure. Call Apply afterwards.
func Withdraw(t doc.Type, res *doc.Result) bool {
	lineitems.Withdraw(t, res)
	if !isInvoice(t) && t.Name != types.Receipt || !res.HasHold(doc.HoldFinalCheck, doc.HoldLooseAmount) {
		return false
	}
	res.ResetFinalCheck()
	res.Fields = slices.Clone(res.Fields)
	for i := range res.Fields {
		accept.Withdraw(&res.Fields[i], accept.FinalCheck.Code)
	}
	return true
}

// addHold adds the warning of a failure to res, and links the warning's hold to its field and its place.
func addHold(res *doc.Result, f Failure) {
	if slices.ContainsFunc(res.WarningDetails, f.Warning.Equal) {
		return
	}
	res.AddWarnings(f.Warning)
	res.DescribeHolds(func(h *doc.ReviewHold) {
		if h.Warning == f.Warning.Code && h.Text == f.Warning.Text {
			f.describe(h)
		}
	})
}
