package check

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// identifierFields are the fields of an invoice whose values may look like a domestic account.
var identifierFields = []string{"invoice_number", "order_reference", "payment_reference", "seller_tax_no", "seller_vat_id", "buyer_vat_id"}

// collectAccountEvidence returns the evidence about domestic accounts in an invoice's text and in its values fs.
func collectAccountEvidence(text *layout.Text, fs []doc.Field) masterdata.AccountEvidence {
	var lines []masterdata.Line
	for _, row := range text.Rows {
		lines = append(lines, masterdata.Line{Row: row.Index, Text: row.Text})
	}
	var countries, identifiers []string
	currency := lookup.FieldOrZero(fs, "currency").Value
	for _, country := range locale.All() {
		if currency != "" && currency != "EUR" && country.CurrencyCode() == currency { // the euro indicates no country
			countries = append(countries, country.Code)
		}
	}
	for _, name := range identifierFields {
		identifiers = append(identifiers, lookup.FieldOrZero(fs, name).Value)
	}
	return masterdata.NewAccountEvidence(lines, append(countries, lookup.FieldOrZero(fs, "seller_country").Value), identifiers)
}

// doubtSharedNumber doubts the identifiers in fs that were read from the printed number of the account.
func doubtSharedNumber(fs []doc.Field, account doc.Field) {
	parts := append(strings.FieldsFunc(account.Value, func(r rune) bool { return r == ' ' || r == '/' }), account.Value)
	for _, name := range identifierFields {
		f := lookup.Field(fs, name)
		if f != nil && f.Box != nil && f.Page == account.Page && f.Box.Overlaps(*account.Box) &&
			slices.ContainsFunc(parts, func(part string) bool { return value.Squash(part) == value.Squash(f.Value) }) {
			accept.Record(f, accept.Ambiguous)
		}
	}
}

// HasMisreadAccount reports whether the stored invoice res has a domestic account that was read from its
// pages without enough evidence. An account that a reviewer has entered or chosen does not count.
func HasMisreadAccount(res *doc.Result, pages []doc.Page) bool {
	f := res.Field(domesticField)
	if f == nil || f.Value == "" || len(pages) == 0 || f.Source != doc.FromText && f.Source != doc.FromOCR || accept.Has(*f, accept.PaymentChoice) {
		return false
	}
	straight, _ := layout.Deskew(doc.Reading{Pages: pages})
	return !containsAccount(readPaymentDetails(layout.Arrange(straight), res.Fields).payees, f.Value)
}
