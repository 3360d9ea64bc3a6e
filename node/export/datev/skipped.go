package datev

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// The reasons for which only DATEV leaves out an invoice.
const (
	NoAccount       booking.Reason = "account"          // no vendor account
	NoExpense       booking.Reason = "expense"          // no expense account
	NoRate          booking.Reason = "currency"         // not in euros
	ReverseCharge   booking.Reason = "reverse_charge"   // the buyer owes the tax, and the settings have no key for that
	ForeignTax      booking.Reason = "foreign_tax"      // another country's VAT
	ForeignUntaxed  booking.Reason = "foreign_untaxed"  // a foreign supplier charges no tax, so the buyer may owe it
	UnknownRate     booking.Reason = "tax_rate"         // the tax cannot be divided among rates
	NoTaxKey        booking.Reason = "tax_key"          // the tax rate has no key; a stored batch may also mean UnknownRate
	AccountRate     booking.Reason = "account_rate"     // the automatic account applies another tax rate
	OtherCompany    booking.Reason = "other_company"    // not known to be addressed to the batch's company
	SisterCompany   booking.Reason = "sister_company"   // addressed to another of the organisation's companies
	NoCompanyChosen booking.Reason = "company_required" // the invoices are addressed to several companies
)

// explanations holds the English text of each reason.
var explanations = map[booking.Reason]string{
	NoAccount:       "has no supplier account: add one to the DATEV settings",
	NoExpense:       "has no expense account: add one to the DATEV settings",
	NoRate:          "is not in euros: book it manually",
	ReverseCharge:   `is a reverse charge or intra-community purchase: add the tax key "AE" or "K"`,
	ForeignTax:      `charges foreign VAT: book it manually or add the tax key "` + keyForeign + `"`,
	ForeignUntaxed:  `is from abroad and charges no VAT, so you may owe the tax: book it manually or add the tax key "` + keyForeignUntaxed + `"`,
	UnknownRate:     "has a tax that fits no stated tax rate: enter the rate in its tax table, or book it manually",
	NoTaxKey:        "has a tax rate that is unknown or has no tax key",
	AccountRate:     "has a tax rate that its automatic account does not apply: use tax keys or another expense account",
	OtherCompany:    "is not addressed to the company of this batch",
	SisterCompany:   "is addressed to another of your companies",
	NoCompanyChosen: `cannot be assigned to a client: set "company"`,
}

// Explain returns an English phrase that explains a reason of DATEV or of package booking, after the name of an invoice.
func Explain(why booking.Reason) string { return cmp.Or(explanations[why], why.Explanation()) }

// Skipped is an invoice that is left out of a batch, with the reason.
type Skipped struct {
	Document      doc.ID
	Why           booking.Reason
	Vendor, TaxID string
	Currency      string
	// Supplier is the vendor's number in the supplier list, if any.
	Supplier string
}

// String returns the reason as an English phrase that names the invoice or its vendor.
func (l Skipped) String() string {
	switch l.Why {
	case booking.SuspectedDuplicate:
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
	case booking.NoAmount:
		return "no gross amount on " + string(l.Document)
	}
	return string(l.Document) + " " + Explain(l.Why)
}
