package booking

// Reason is the reason why an export leaves out a document. Its values are stable codes, which batches store.
type Reason string

// Unread is the reason why a file that no node has checked has no amount to pay. No export meets it.
const Unread Reason = "unread"

// The reasons that apply to every format. A format may define further reasons.
const (
	Exported           Reason = "exported"          // only in a download: a batch contains it
	Rejected           Reason = "rejected"          // rejected, or confirmed as a duplicate
	Failed             Reason = "failed"            // could not be processed
	Container          Reason = "container"         // split into separate documents
	Waiting            Reason = "waiting"           // not done yet
	SettlementOpen     Reason = "settlement"        // finished without an answer about its settlement
	PaymentUnchecked   Reason = "payment_unchecked" // finished without its payment questions
	Withdrawn          Reason = "withdrawn"         // finished, but fraud, a block, a copy or an email has withdrawn the payment
	SuspectedDuplicate Reason = "doubled"           // undecided duplicate
	Duplicate          Reason = "duplicate"         // the export already books the same invoice
	NotPayable         Reason = "not_payable"       // a pro forma invoice, or a type code that requests no payment
	NoAmount           Reason = "amount"            // no gross amount
	Precision          Reason = "precision"         // an amount is not a whole number of cents
	TotalsDiffer       Reason = "totals"            // net and tax do not add up to the total
	DueDiffers         Reason = "amount_due"        // nothing explains why the amount due differs from the total
	NegativeTax        Reason = "negative_tax"      // a discount or another deduction was read as tax
	TaxedReverseCharge Reason = "tax_treatment"     // a reverse charge on which the supplier charges tax
	Correction         Reason = "correction"        // a correction that cannot be matched with the invoice that it replaces
	Replaced           Reason = "replaced"          // a correction takes its place
	DepositDeducted    Reason = "deposit"           // a final invoice that deducts an invoiced deposit
	OutsideYear        Reason = "outside_year"      // no invoice date in the period
	OriginalExported   Reason = "original_exported" // repeats, corrects or replaces an invoice of an earlier batch
	FinalExported      Reason = "final_exported"    // a deposit that an invoice of an earlier batch may include
)

var explanations = map[Reason]string{
	Exported:           "is in an export batch: to include it, pass --all or all=true",
	Rejected:           "was rejected or is a duplicate",
	Failed:             "could not be processed: open the document to see why",
	Container:          "was split into separate documents",
	Waiting:            "is waiting for review or still being processed",
	SettlementOpen:     "may be paid already or collected by the supplier: choose its payment method",
	PaymentUnchecked:   "has finished without payment checks: reprocess it while payments are switched on",
	Withdrawn:          "must not be paid because of fraud, a block, a waiting copy or a waiting email: open it to see why",
	SuspectedDuplicate: "is a suspected duplicate: review it",
	Duplicate:          "repeats another invoice: reject one of them",
	NotPayable:         "is a pro forma invoice or another document that is not payable",
	NoAmount:           "has no gross amount",
	Precision:          "has an amount with more than two decimal places or too many digits: post it manually",
	TotalsDiffer:       "has a net total and tax that do not add up to its total: correct the amounts, enter a fee as charges, or post it manually",
	DueDiffers:         "has an amount due that does not follow from its total: enter the deduction, or post it manually",
	NegativeTax:        "has a negative tax, which is probably a discount: correct the tax and the net total, or post it manually",
	TaxedReverseCharge: "is marked as a reverse charge, but charges tax: correct the tax or the tax treatment",
	Correction:         "corrects or cancels another invoice: set its type code to 381 if it is a refund, or book it manually",
	Replaced:           "is replaced by a correction, which is booked instead",
	DepositDeducted:    "deducts a deposit or an earlier payment: book it manually",
	OutsideYear:        "has no invoice date in the financial year of this batch",
	OriginalExported:   "repeats, corrects or replaces an invoice that was already exported: book any difference manually",
	FinalExported:      "is a deposit that a paid invoice in an earlier batch may include: book it manually",
}

// Explanation returns an English phrase that follows the name of the document, or "" for the reason of a format.
func (r Reason) Explanation() string { return explanations[r] }
