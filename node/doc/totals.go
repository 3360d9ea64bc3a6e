package doc

// TotalRole is the part that a line plays in the calculation of an invoice's totals.
type TotalRole string

// Terms change the running sum.
const (
	TotalItems            TotalRole = "items"              // the sum of the line items, which opens the calculation
	TotalDiscount         TotalRole = "discount"           // reduces the taxable amount
	TotalBilled           TotalRole = "billed"             // billed by earlier invoices; reduces the taxable amount
	TotalCharge           TotalRole = "charge"             // freight or a fee that is part of the net total
	TotalTax              TotalRole = "tax"                // a tax that is added
	TotalDiscountAfterTax TotalRole = "discount_after_tax" // reduces the price, but not the stated tax
	TotalChargeAfterTax   TotalRole = "charge_after_tax"   // an untaxed fee or duty
	TotalRounding         TotalRole = "rounding"
	TotalWithholding      TotalRole = "withholding" // a tax that the buyer pays to the state
	TotalRetention        TotalRole = "retention"   // payable later, such as after a warranty period
	TotalCredit           TotalRole = "credit"      // a credit note, voucher or credit balance that is applied
	TotalPayment          TotalRole = "payment"     // a payment or deposit
	TotalArrears          TotalRole = "arrears"     // the balance of earlier invoices
	TotalUnknown          TotalRole = "unknown"     // only the arithmetic shows that the amount counts
)

// The other roles leave the running sum unchanged.
const (
	TotalResult      TotalRole = "result"       // repeats the running sum: a subtotal, the total or the amount due
	TotalIncludedTax TotalRole = "included_tax" // a tax that the running sum already includes
	TotalNote        TotalRole = "note"         // such as the sum of two taxes, or the offer of a cash discount
	TotalUnexplained TotalRole = "unexplained"  // printed among the totals, but fits neither the sum nor another role
)

// TotalLine is a line in the calculation of an invoice's totals.
type TotalLine struct {
	Role TotalRole `json:"role"`
	// Amount is canonical. A term has the sign with which it counts, so a discount on an invoice is negative.
	Amount string `json:"amount"`
	// Rate is the percentage that the document states for the line, and Base the amount to which the rate applies.
	// Recto never calculates Rate.
	Rate string `json:"rate,omitempty"`
	Base string `json:"base,omitempty"`
	// Label is the printed text that names the line.
	Label string `json:"label,omitempty"`
	// Page and Box locate the amount. They are unset if it stands on no page.
	Page   int    `json:"page,omitempty"`
	Box    *Box   `json:"box,omitempty"`
	Source Source `json:"source,omitempty"`
	// Derived is true if Recto calculated or inferred the amount instead of reading it.
	Derived bool `json:"derived,omitempty"`
}
