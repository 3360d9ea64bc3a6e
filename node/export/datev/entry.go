package datev

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/export/identity"
	"github.com/recto-edge/recto/node/export/invoicekind"
)

// booking is one row of a DATEV accounting export. It credits an amount to a vendor account and debits an expense
// account.
type booking struct {
	// cents is the gross amount. It is negative for a credit note.
	cents int64
	// account and expense are the vendor and expense account numbers. key is the DATEV tax key, and day is the
	// invoice date.
	account, expense, key, day string
	// number is the invoice number, vendor the vendor's name and delivered the delivery date.
	number, vendor, delivered string
	// due is the due date.
	due      string
	document doc.ID
	// automaticRate is the tax rate that the expense account must apply by itself. It is empty if the settings
	// have a key for the booking, or the invoice states no tax.
	automaticRate string
}

// entry is an invoice that was selected for a batch, reduced to what is needed to compare it with the others.
type entry struct {
	id    doc.ID
	facts doc.Facts
	kind  invoicekind.Kind
	buyer buyer
	// supplier identifies the vendor within the batch: its account, or else its name.
	supplier string
	// cents is the gross amount. It is negative for a credit note.
	cents int64
	// number and fiscalID are what a correction may refer to.
	number   invoiceno.Number
	fiscalID string
	// preceding is the number or fiscal ID of the earlier invoice that an e-invoice refers to.
	preceding string
	// prepaid is set if the invoice deducts a payment.
	prepaid bool
	rows    []booking
	// why is the reason why the invoice is left out, or "" if rows are booked.
	why Reason
	// identity finds the invoice's copies in the batch, and distinct lists those that a reviewer found to differ.
	identity identity.Identity
	distinct []doc.ID
	// replacedInReview is set if a reviewer answered that the invoice corrects another one, which was then rejected.
	replacedInReview bool
	// exported is set if an earlier batch contains the invoice.
	exported bool
	// replacedEarlier is set if an earlier batch contains a correction in place of the invoice.
	replacedEarlier bool
}

// isVoid reports whether the invoice was rejected or has failed, and so must not affect other invoices.
func (e *entry) isVoid() bool { return e.why == Rejected || e.why == Failed }

// leaveOut records why the invoice is not booked, unless it already has a reason or has been exported.
func (e *entry) leaveOut(why Reason) {
	if !e.exported {
		e.why = cmp.Or(e.why, why)
	}
}

// newEntry returns an invoice's bookings, one per tax rate, or a reason not to book it that does not depend on
// other invoices.
func (b *batch) newEntry(r doc.Record) *entry {
	f := r.Result.Facts()
	v := b.accountsFor(f)
	gross, hasGross := doc.Cents(invoicekind.BookedTotal(r.Result))
	e := &entry{
		id: r.ID, facts: f, kind: invoicekind.Of(r.Result), buyer: buyerOf(r), supplier: cmp.Or(v.Account, f.Vendor), cents: gross,
		preceding: fieldOf(r.Result, "preceding_invoice").Value,
		number:    invoiceno.Of(r.Result), fiscalID: identity.FiscalKey(fieldOf(r.Result, "fiscal_id").Value),
		distinct: identity.Answered(r, doc.TwinAnother), replacedInReview: len(identity.Answered(r, doc.TwinCorrection)) > 0,
	}
	sign := int64(1)
	if f.Credit && gross > 0 {
		sign, e.cents = -1, -gross
	}
	deducted := deductionOf(r.Result, gross)
	e.prepaid = deducted != noDeduction && e.cents > 0
	switch {
	case listing.StatusOf(r) == listing.Status(doc.StateFailed):
		e.why = Failed
	case r.State == doc.StateFailed:
		e.why = Rejected
	case r.HasUnresolvedDuplicate():
		e.why = SuspectedDuplicate
	case !e.kind.Payable():
		e.why = NotPayable
	case b.withoutBookings:
		if !doc.IsDecimal(f.Gross) {
			e.why = NoAmount
		}
	case v.Account == "":
		e.why = NoAccount
	case !hasGross:
		e.why = NoAmount
	case f.Currency != "" && f.Currency != "EUR":
		e.why = NoRate
	case v.Expense == "":
		e.why = NoExpense
	}
	if e.prepaid && (deducted == partPaid || deducted == fullyPaid && e.preceding != "") { // an invoice that was simply paid in full is booked
		e.leaveOut(DepositDeducted)
	}
	if e.why != "" || b.withoutBookings {
		return e
	}
	row := booking{
		account: v.Account, expense: v.Expense, day: f.Issued, number: f.Number, vendor: f.Vendor, due: f.Due, document: r.ID,
		delivered: fieldOf(r.Result, "delivery_date").Value,
	}
	for _, part := range taxParts(r.Result, f, gross) {
		var why Reason
		row.cents = sign * part.cents
		row.key, row.automaticRate, why = b.chooseTaxKey(r.Result, part)
		e.leaveOut(why)
		e.rows = append(e.rows, row)
	}
	return e
}

// accountsFor returns a vendor's accounts from the settings, the supplier list and the default expense account. An
// account that none of them provides is empty.
func (b *batch) accountsFor(f doc.Facts) doc.DatevVendor {
	i := slices.IndexFunc(b.set.Vendors, func(v doc.DatevVendor) bool {
		return v.TaxID != "" && strings.EqualFold(v.TaxID, f.TaxID) || v.Name != "" && strings.EqualFold(v.Name, f.Vendor)
	})
	var v doc.DatevVendor
	if i >= 0 {
		v = b.set.Vendors[i]
	} else if !b.withoutBookings && isCreditorAccount(f.Supplier, b.set.Digits) { // in supplier lists from DATEV, the number is the account
		v.Account = f.Supplier
	}
	v.Expense = cmp.Or(v.Expense, b.set.Expense)
	return v
}

// isCreditorAccount reports whether number is in DATEV's creditor range: it begins with 7, 8 or 9 and has one digit
// more than a general ledger account.
func isCreditorAccount(number string, ledgerDigits int) bool {
	return number != "" && len(number) == ledgerDigits+1 && number[0] >= '7' && strings.Trim(number, "0123456789") == ""
}

// fieldOf returns the named field of r, or the zero value if there is none.
func fieldOf(r *doc.Result, name string) doc.Field {
	if r != nil {
		if f := r.Field(name); f != nil {
			return *f
		}
	}
	return doc.Field{}
}
