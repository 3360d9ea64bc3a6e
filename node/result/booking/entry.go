package booking

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/doc/invoiceno"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/identity"
)

// Entry is a document that was selected for an export, reduced to what is needed to compare it with the others. Only
// invoices have a kind, an amount and references.
type Entry struct {
	ID doc.ID
	// Why is the reason why the document is left out, or "" if it is booked.
	Why Reason
	// ReplacedBy is the correction in the same export that takes the place of the invoice, if any.
	ReplacedBy doc.ID
	// Supplier identifies the supplier within the export. It is the name, unless the format knows an account.
	Supplier string
	// Foreign is set if the invoice belongs in the books of another company, and so affects no other invoice.
	Foreign bool

	kind   invoicekind.Kind
	issued string
	// cents is the gross amount. It is negative for a credit note.
	cents int64
	// number and fiscalID are what a correction may refer to.
	number   invoiceno.Number
	fiscalID string
	// preceding is the number or fiscal ID of the earlier invoice that an e-invoice refers to.
	preceding string
	// prepaid is set if the invoice deducts a payment, or an amount that may be a deposit.
	prepaid bool
	// partPayments holds the payments on an invoice that is not paid in full.
	partPayments []int64
	// identity finds the invoice's copies in the export, and distinct lists those that a reviewer found to differ.
	identity identity.Identity
	distinct []doc.ID
	// repeats is the entry of which this one is a Duplicate, if any.
	repeats doc.ID
	// replacedInReview is set if a reviewer answered that the invoice corrects another one, which was then rejected.
	replacedInReview bool
	// account is the account to which the invoice is to be transferred, if any. changesAccount is set if a reviewer
	// confirmed it as the supplier's changed account.
	account        string
	changesAccount bool
	// exported is set if an earlier batch contains the invoice.
	exported bool
	// replacedEarlier is set if an earlier batch contains a correction in place of the invoice.
	replacedEarlier bool
}

// IsVoid reports whether the document was rejected or has failed, and so must not affect other documents.
func (e *Entry) IsVoid() bool { return e.Why == Rejected || e.Why == Failed }

// LeaveOut records why the document is not booked, unless it already has a reason or has been exported.
func (e *Entry) LeaveOut(why Reason) {
	if !e.exported {
		e.Why = cmp.Or(e.Why, why)
	}
}

// newEntry returns the entry of r, with any reason not to book it that depends neither on other documents nor on the format.
func newEntry(r doc.Record) *Entry {
	e := &Entry{ID: r.ID, distinct: identity.Answered(r, doc.TwinAnother), issued: r.Result.Facts().Issued}
	switch status := listing.StatusOf(r); {
	case status == listing.Status(doc.StateFailed):
		e.Why = Failed
	case r.State == doc.StateFailed:
		e.Why = Rejected
	case r.HasUnresolvedDuplicate():
		e.Why = SuspectedDuplicate
	case status == listing.Container && r.Kind() != doc.TypeBooked:
		e.Why = Container
	}
	if r.Kind() == doc.TypeBooked {
		e.describeInvoice(r)
	}
	return e
}

// HasUnexplainedDue reports whether accounting formats leave r out because its amount due does not follow from its total.
func HasUnexplainedDue(r doc.Record) bool { return newEntry(r).Why == DueDiffers }

func (e *Entry) describeInvoice(r doc.Record) {
	v := NewInvoice(r.Result)
	e.kind, e.Supplier, e.number = invoicekind.Of(r.Result), v.Facts.Vendor, invoiceno.Of(v.Result)
	e.fiscalID, e.preceding = identity.FiscalKey(v.Value("fiscal_id")), v.Value("preceding_invoice")
	e.replacedInReview = len(identity.Answered(r, doc.TwinCorrection)) > 0
	b := Of(v)
	if b.Payment.Method == doc.PayByTransfer && !v.Facts.Credit {
		e.account = b.Payment.Account
	}
	e.changesAccount = r.Paid != nil && r.Paid.Answer == doc.AccountRight && !r.Paid.First
	if e.cents, _ = v.parse(v.Signed(v.FactField("gross"), totals.BeforeDeductions(v.Result))); v.inThousandths {
		e.cents /= 10 // only to match refunds; such an invoice is never booked
	}
	paid := b.Prepaid
	if stated := v.Amount(totals.FieldPaid); paid == 0 && stated != b.Withheld {
		paid = max(stated, -stated) // a stated prepayment counts even if the amount due ignores it
	}
	isPaidInFull := paid == b.Total || paid > 0 && b.Due() == 0 && b.Retained == 0 && b.Unexplained == 0
	// A higher amount due includes other debts, unless a correction has caused the difference.
	isCorrected := slices.ContainsFunc(v.Fields, func(f doc.Field) bool {
		return f.Type == doc.Money && f.Source == doc.FromPerson
	})
	e.prepaid = e.cents > 0 && (paid > 0 || b.Credit > totals.MaxRounding || b.Unexplained > 0)
	if e.prepaid && paid > 0 && !isPaidInFull {
		e.partPayments = partPaymentsOf(v, paid)
	}
	// The booking is open if the amount due ignores the payment, or if a part invoice may repeat earlier ones.
	isOpen := !isPaidInFull && (b.Prepaid == 0 || e.kind == invoicekind.Advance)
	switch {
	case !e.kind.Payable():
		e.LeaveOut(NotPayable)
	case !doc.IsDecimal(v.Facts.Gross):
		e.LeaveOut(NoAmount)
	case e.prepaid && paid > 0 && (isOpen || e.preceding != "" || deductsInvoice(v)):
		e.LeaveOut(DepositDeducted)
	case e.prepaid && b.Unexplained > 0, b.Unexplained != 0 && isCorrected:
		e.LeaveOut(DueDiffers)
	}
}
