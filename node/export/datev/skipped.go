package datev

import "github.com/recto-edge/recto/node/doc"

// Reason is the reason why an invoice is left out of a batch.
type Reason string

// The reasons.
const (
	SuspectedDuplicate Reason = "doubled"  // undecided duplicate
	NoAccount          Reason = "account"  // no vendor account
	NoExpense          Reason = "expense"  // no expense account
	NoAmount           Reason = "amount"   // no gross amount
	NoRate             Reason = "currency" // not in euros

	Rejected        Reason = "rejected"         // rejected, or confirmed as a duplicate
	Failed          Reason = "failed"           // could not be processed
	Duplicate       Reason = "duplicate"        // the batch already books the same invoice
	NotPayable      Reason = "not_payable"      // a pro forma invoice, or a type code that requests no payment
	Correction      Reason = "correction"       // a correction that cannot be matched with the invoice that it replaces
	Replaced        Reason = "replaced"         // a correction in the batch takes its place
	DepositDeducted Reason = "deposit"          // a final invoice that deducts earlier payments
	ReverseCharge   Reason = "reverse_charge"   // the buyer owes the tax, and the settings have no key for that
	ForeignTax      Reason = "foreign_tax"      // another country's VAT
	ForeignUntaxed  Reason = "foreign_untaxed"  // a foreign supplier charges no tax, so the buyer may owe it
	NoTaxKey        Reason = "tax_key"          // the tax rate is unknown or has no key
	AccountRate     Reason = "account_rate"     // the automatic account applies another tax rate
	OtherCompany    Reason = "other_company"    // not known to be addressed to the batch's company
	SisterCompany   Reason = "sister_company"   // addressed to another of the organisation's companies
	NoCompanyChosen Reason = "company_required" // the invoices are addressed to several companies

	// Only numbered batches have the following reasons.

	Waiting          Reason = "waiting"           // not done yet
	OutsideYear      Reason = "outside_year"      // no invoice date in the financial year
	OriginalExported Reason = "original_exported" // repeats, corrects or replaces an invoice of an earlier batch
	FinalExported    Reason = "final_exported"    // a deposit that an invoice of an earlier batch may include
)

// explanations holds the English text of each reason.
var explanations = map[Reason]string{
	Rejected:        "was rejected or is a duplicate",
	Failed:          "could not be processed: open the document to see why",
	Duplicate:       "repeats another invoice: reject one of them",
	NotPayable:      "is a pro forma invoice or another document that is not payable",
	Correction:      "corrects or cancels another invoice: set its type code to 381 if it is a refund, or book it manually",
	Replaced:        "is replaced by a correction, which is booked instead",
	DepositDeducted: "deducts a deposit or an earlier payment: book it manually",
	ReverseCharge:   `is a reverse charge or intra-community purchase: add the tax key "AE" or "K"`,
	ForeignTax:      `charges foreign VAT: book it manually or add the tax key "` + keyForeign + `"`,
	ForeignUntaxed:  `is from abroad and charges no VAT, so you may owe the tax: book it manually or add the tax key "` + keyForeignUntaxed + `"`,
	NoTaxKey:        "has a tax rate that is unknown or has no tax key",
	AccountRate:     "has a tax rate that its automatic account does not apply: use tax keys or another expense account",
	OtherCompany:    "is not addressed to the company of this batch",
	SisterCompany:   "is addressed to another of your companies",
	NoCompanyChosen: `cannot be assigned to a client: set "company"`,

	Waiting:          "is waiting for review or still being processed",
	OutsideYear:      "has no invoice date in the financial year of this batch",
	OriginalExported: "repeats, corrects or replaces an invoice that was already exported: book any difference manually",
	FinalExported:    "is a deposit that a paid invoice in an earlier batch may include: book it manually",

	SuspectedDuplicate: "is a suspected duplicate: review it",
	NoAccount:          "has no supplier account: add one to the DATEV settings",
	NoExpense:          "has no expense account: add one to the DATEV settings",
	NoAmount:           "has no gross amount",
	NoRate:             "is not in euros: book it manually",
}

// Explanation returns an English phrase that explains the reason after the name of an invoice.
func (r Reason) Explanation() string { return explanations[r] }

// Skipped is an invoice that is left out of a batch, with the reason.
type Skipped struct {
	Document      doc.ID
	Why           Reason
	Vendor, TaxID string
	Currency      string
	// Supplier is the vendor's number in the supplier list, if any.
	Supplier string
}

// String returns the reason as an English phrase that names the invoice or its vendor.
func (l Skipped) String() string {
	switch l.Why {
	case SuspectedDuplicate:
		return "suspected duplicate invoice: review " + string(l.Document)
	case NoAccount:
		if l.Supplier != "" {
			return "no account for " + l.Vendor + " (supplier number " + l.Supplier + " is outside the creditor range)"
		}
		return "no account for " + l.Vendor
	case NoExpense:
		return "no expense account for " + l.Vendor
	case NoRate:
		return "no exchange rate for " + l.Currency + " on " + string(l.Document)
	case NoAmount:
		return "no gross amount on " + string(l.Document)
	}
	return string(l.Document) + " " + explanations[l.Why]
}
