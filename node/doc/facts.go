package doc

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
)

// Facts holds the key values of a document regardless of its type, such as vendor, dates and amounts. All values
// are in canonical form, and empty if absent.
type Facts struct {
	Vendor   string `json:"vendor,omitempty"` // the seller, or else the document's main party
	TaxID    string `json:"vendor_tax_id,omitempty"`
	Number   string `json:"number,omitempty"`
	Issued   string `json:"issued_on,omitempty"`
	Due      string `json:"due_on,omitempty"`
	Currency string `json:"currency,omitempty"`
	Net      string `json:"net,omitempty"`
	Tax      string `json:"tax,omitempty"`
	Gross    string `json:"gross,omitempty"`
	Credit   bool   `json:"credit,omitempty"`   // a credit note; its amounts are still positive
	Supplier string `json:"supplier,omitempty"` // the vendor's number in the ERP system
	Company  string `json:"company,omitempty"`  // which of your organisation's companies the document is addressed to
}

// The field names from which each fact is taken, in order of preference. Document types use different names for
// the same thing: the vendor is seller_name on an invoice and company on a receipt.
var (
	vendorNames   = []string{"seller_name", "vendor_name", "vendor", "supplier_name", "supplier", "company", "merchant", "advertiser"}
	taxIDNames    = []string{"seller_vat_id", "vendor_vat_id", "vendor_tax_id", "vat_id", "seller_tax_no", "tax_id"}
	numberNames   = []string{"invoice_number", "contract_num", "order_number", "receipt_number", "document_number", "number"}
	issuedNames   = []string{"invoice_date", "issue_date", "issued_on", "order_date", "document_date", "date", "sent_on"}
	dueNames      = []string{"due_date", "due_on"}
	netNames      = []string{"net_total", "net_amount", "net"}
	taxNames      = []string{"tax_total", "tax_amount", "vat_total", "vat", "tax"}
	grossNames    = []string{"gross_total", "gross_amount", "grand_total", "total", "gross", "amount_due", "due_total"}
	currencyNames = []string{"currency"}

	// creditCodes are the codes of UNTDID 1001 that mean a credit note.
	creditCodes = []string{"81", "83", "261", "262", "296", "308", "381", "396", "420", "458", "502", "503", "532"}
)

// FieldOpenAmount is the field with the amount that a notice requests, such as a pro forma invoice or a reminder. It
// is not a total, because notices are not posted.
const FieldOpenAmount = "open_amount"

// FactFields maps a summary value of a document, such as its vendor, to the names of the extracted fields that can
// hold that value. fact is the JSON name of a field of Facts. For example, "vendor" yields seller_name,
// vendor_name and so on. The names are in order of preference.
func FactFields(fact string) []string {
	return factFields[fact]
}

var factFields = map[string][]string{
	factParty: vendorNames, "vendor_tax_id": taxIDNames, factNumber: numberNames, factDate: issuedNames, "due_on": dueNames,
	"currency": currencyNames, "net": netNames, "tax": taxNames, "gross": grossNames,
}

// FactField returns the name of the extracted field in r that holds a summary value, such as the vendor or the
// total. fact is the JSON name of a field of Facts: "vendor" may yield "seller_name". FactField returns "" if no
// such field has a value.
func (r *Result) FactField(fact string) string {
	if f := cmp.Or(r.firstValue(FactFields(fact)), r.firstValue(r.keyFieldNames(fact))); f != nil {
		return f.Name
	}
	return ""
}

// firstValue returns the first of the named fields that has a value, or nil.
func (r *Result) firstValue(names []string) *Field {
	for _, n := range names {
		if f := r.Field(n); f != nil && f.Value != "" {
			return f
		}
	}
	return nil
}

// SellerName returns the name of the seller or supplier, or "" if the document names none. Unlike Facts.Vendor, it is
// never another party, such as the holder of an account.
func (r *Result) SellerName() string {
	if r == nil {
		return ""
	}
	return cmp.Or(r.firstValue(vendorNames), &Field{}).Value
}

// Facts returns a summary of the extracted fields: party, number, dates and amounts. The summary of an invoice, an
// identity document or a generic document is empty unless it has a vendor or a total. This keeps values such as a
// passport number out of widely visible places.
func (r *Result) Facts() Facts {
	if r == nil {
		return Facts{}
	}
	value := func(names []string) string { return cmp.Or(r.firstValue(names), &Field{}).Value }
	key := func(fact string) string { return value([]string{r.FactField(fact)}) }
	out := Facts{Vendor: key(factParty), Gross: value(grossNames)}
	if out.Vendor == "" && !IsDecimal(out.Gross) && !r.hasKeyFields() {
		return Facts{}
	}
	out.TaxID, out.Number = value(taxIDNames), key(factNumber)
	out.Issued, out.Due = cmp.Or(key(factDate), r.lastTransactionDate()), value(dueNames)
	out.Net, out.Tax, out.Currency = value(netNames), value(taxNames), value(currencyNames)
	for _, n := range slices.Concat(grossNames, netNames, []string{FieldOpenAmount}) {
		if f := r.Field(n); out.Currency == "" && f != nil {
			out.Currency = f.Currency
		}
	}
	out.Credit = IsCreditCode(value([]string{"type_code"}))
	if out.Company = r.Company; r.Supplier != nil && r.Supplier.Name == out.Vendor { // the name has not been corrected since the match
		out.Supplier = r.Supplier.Number
	}
	return out
}

// IsCreditCode reports whether a document type code of UNTDID 1001 means a credit note.
func IsCreditCode(code string) bool { return slices.Contains(creditCodes, strings.TrimSpace(code)) }

// maxDigits is the maximum number of digits in a decimal. Longer values are treated as text.
const maxDigits = 38

// IsDecimal reports whether s is a canonical decimal number of at most 38 digits, which other systems can store as
// a number.
func IsDecimal(s string) bool {
	digits, points := 0, 0
	for i, c := range s {
		switch {
		case c >= '0' && c <= '9':
			digits++
		case c == '.':
			points++
		case c != '-' || i > 0:
			return false
		}
	}
	return digits > 0 && digits <= maxDigits && points <= 1
}

// Cents converts a canonical amount to hundredths. It returns false if s is not a decimal, has fractions of a cent
// or is too large.
func Cents(s string) (int64, bool) { return scaleAmount(s, 2) }

// Thousandths is like [Cents] for a currency with three decimals, such as OMR. It converts amounts in any currency.
func Thousandths(s string) (int64, bool) { return scaleAmount(s, 3) }

func scaleAmount(s string, decimals int) (int64, bool) {
	const limit = 1e18
	units, fraction, _ := strings.Cut(s, ".")
	if len(strings.TrimRight(fraction, "0")) > decimals || !IsDecimal(s) {
		return 0, false
	}
	n, err := strconv.ParseInt(units+(fraction + "000")[:decimals], 10, 64)
	return n, err == nil && n < limit && n > -limit
}
