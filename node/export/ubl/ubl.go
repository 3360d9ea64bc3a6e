// Package ubl converts extracted invoices to e-invoices in UBL 2.1, conforming to EN 16931. Either the totals add
// up as the standard requires, or an error names the value that is missing or inconsistent. It never invents an
// amount.
package ubl

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// invoiceCodes are the UNTDID 1001 codes that EN 16931 allows for an invoice. Other codes are credit notes or
// unknown.
var invoiceCodes = []string{"71", "80", "82", "84", "102", "130", "202", "203", "204", "211", "218", "219", "295", "325", "326", "331", "380", "382", "383", "384", "385", "386", "387", "388",
	"389", "390", "393", "394", "395", "456", "457", "527", "553", "575", "623", "633", "751", "780", "817", "870", "875", "876", "877", "935"}

// Write returns a document as a UBL e-invoice. Errors: Invalid (not an invoice, or a value is missing), Conflict
// (not yet processed).
func Write(r doc.Record) ([]byte, error) {
	if r.Result == nil {
		return nil, doc.Errorf(doc.Conflict, "document %s has not been processed", r.ID)
	}
	if r.Result.Type != "invoice" {
		return nil, doc.Errorf(doc.Invalid, "only invoices can be exported as e-invoices, and this document is of type %s", r.Result.Type)
	}
	v := booking.NewInvoice(r.Result)
	for _, name := range []string{"invoice_number", "invoice_date", "seller_name", "buyer_name"} {
		if v.Value(name) == "" {
			return nil, missingFieldError(name)
		}
	}
	b := invoiceBuilder{Invoice: v}
	err := b.setAmounts(booking.Of(v))
	if err != nil {
		return nil, err
	}
	if b.currency = b.Facts.Currency; b.currency == "" {
		return nil, missingFieldError("currency")
	}
	if b.seller, b.buyer, err = countries(v); err != nil {
		return nil, err
	}
	if err := b.checkTaxNumbers(); err != nil {
		return nil, err
	}
	b.chooseLines()
	b.addOtherAmounts()
	return b.rootElement().marshal(), nil
}

// missingFieldError returns the error for a required field that was not extracted.
func missingFieldError(field string) error {
	return doc.Errorf(doc.Invalid, "an e-invoice needs the value %s, which was not found: add it on the document's page, or with recto review ID %s=VALUE", field, field)
}

// countries returns the country codes of seller and buyer, from the address, the VAT number or, for the seller,
// the IBAN. If only one is known, the invoice is assumed to be domestic.
func countries(v booking.Invoice) (seller, buyer string, err error) {
	countryOf := func(party string) string {
		if c := v.Value(party + "_country"); len(c) == 2 {
			return c
		}
		if id := v.Value(party + "_vat_id"); len(id) > 2 && strings.Trim(id[:2], "ABCDEFGHIJKLMNOPQRSTUVWXYZ") == "" {
			if id[:2] == "EL" {
				return "GR"
			}
			return id[:2]
		}
		return ""
	}
	seller, buyer = countryOf("seller"), countryOf("buyer")
	if iban := v.Value("iban"); seller == "" && len(iban) > 2 {
		seller = iban[:2]
	}
	if seller == "" {
		seller = buyer
	}
	if buyer == "" {
		buyer = seller
	}
	if seller == "" {
		return "", "", missingFieldError("seller_country")
	}
	return seller, buyer, nil
}

// invoiceBuilder holds the values from which the UBL document is built.
type invoiceBuilder struct {
	booking.Invoice
	booked        booking.Booking
	currency      string
	seller, buyer string // countries
	taxes         []booking.Line
	lines         []invoiceLine
	// allowance is the document-level discount, in cents.
	allowance int64
	// charge is the sum of the document-level charges, in cents.
	charge int64
	summed bool // the lines are per-rate totals, not the printed items
}

// typeCode returns the UNTDID 1001 document type code, by default 380 (commercial invoice).
func (b *invoiceBuilder) typeCode() string {
	code := b.Value("type_code")
	if b.Facts.Credit || slices.Contains(invoiceCodes, code) {
		return code
	}
	return "380"
}
