package booking

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
)

// An invoice can print another company's VAT ID, such as on an attached receipt. A reviewer who approves the invoice
// easily overlooks that ID, so it must not choose the creditor or the country of the tax.

// isOnLaterPage reports whether f was read from a later page than other. Both may be nil.
func isOnLaterPage(f, other *doc.Field) bool {
	return f != nil && other != nil && f.Source != doc.FromPerson && f.Source != doc.FromXML &&
		other.Page > 0 && f.Page > other.Page
}

// HasUnverifiedTaxID reports whether the seller's tax ID in v.Facts may be that of another company.
func (v Invoice) HasUnverifiedTaxID() bool {
	id := v.Field(v.FactField("vendor_tax_id"))
	return id != nil && (isOnLaterPage(id, v.Field("seller_name")) || !id.IsVerified())
}

// withoutAttachedVATID returns r, or a copy without the seller's VAT ID if that follows on a later page than the seller's
// tax number and IBAN, and is from another country than the IBAN. The copy also lacks a country from such a page.
func withoutAttachedVATID(r *doc.Result) *doc.Result {
	id, own, iban := r.Field("seller_vat_id"), r.Field("seller_tax_no"), r.Field("iban")
	if !isOnLaterPage(id, own) || !isOnLaterPage(id, iban) {
		return r
	}
	country := iban.Value[:min(2, len(iban.Value))]
	if hasPrefix := strings.IndexFunc(id.Value, unicode.IsLetter) == 0; !hasPrefix || strings.HasPrefix(id.Value, country) {
		return r
	}
	out := *r
	out.Fields = slices.DeleteFunc(slices.Clone(r.Fields), func(f doc.Field) bool {
		return f.Name == id.Name || f.Name == "seller_country" && f.Value != country && isOnLaterPage(&f, own)
	})
	return &out
}
