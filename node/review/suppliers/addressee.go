package suppliers

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The invoice fields that identify the addressee.
const (
	fieldBuyerName = "buyer_name"
	fieldBuyerVAT  = "buyer_vat_id"
)

// maxNameWords bounds the words of a buyer name that are compared.
const maxNameWords = 24

// AddresseeReasons returns a ReasonOtherCompany if r is an invoice whose buyer is none of the organisation's
// companies. It returns nothing if no company is configured, the invoice names no buyer, or a reviewer's answer on
// another invoice is remembered.
func (b *Service) AddresseeReasons(r doc.Record) []doc.ReviewReason {
	f := b.foreignBuyer(r)
	if f == nil || b.rememberedAnswer(r, f.Name) != nil {
		return nil
	}
	return []doc.ReviewReason{{Code: doc.ReasonOtherCompany, Field: f.Name, Value: f.Value}}
}

// foreignBuyer returns the field that shows that r is an invoice to none of the organisation's companies, or nil.
func (b *Service) foreignBuyer(r doc.Record) *doc.Field {
	companies := b.Companies()
	if len(companies) == 0 || r.Result == nil || r.Result.Type != doc.TypeBooked {
		return nil
	}
	return foreignAddressee(r.Result, companies)
}

// foreignAddressee checks whether an invoice is addressed to someone other than the organisation's own companies.
// If so, it returns the extracted field that shows this: the buyer's name or the buyer's VAT ID. Otherwise it
// returns nil.
func foreignAddressee(res *doc.Result, companies []masterdata.Company) *doc.Field {
	name, vat := buyerField(res, fieldBuyerName, "seller_name"), buyerField(res, fieldBuyerVAT, "seller_vat_id")
	if vat != nil && !isExact(*vat) && isSellerTakenForBuyer(res) && extractedForOwn(res, companies) {
		vat = nil // the ID comes from the seller's address
	}
	ownVAT := vat != nil && slices.ContainsFunc(companies, func(c masterdata.Company) bool { return hasVATID(c, *vat) })
	otherVAT := vat != nil && !ownVAT && slices.ContainsFunc(companies, func(c masterdata.Company) bool { return contradictsVATID(c, vat.Value) })
	if name != nil && !isExact(*name) && !containsAnyName(name.Value) {
		name = nil
	}
	named := slices.DeleteFunc(slices.Clone(companies), func(c masterdata.Company) bool { return name == nil || !namesCompany(name.Value, c) })
	switch {
	case name != nil && len(named) == 0 && !isExact(*name) && extractedForOwn(res, companies):
		// The page shows one of the companies as the buyer, and extraction took other text for the buyer's name.
	case name != nil && len(named) == 0 && !isExact(*name) && !otherVAT && !isBuyingCompany(res, name.Value):
		// The name is a contact person, a department, an address line or the seller.
	case name != nil && len(named) == 0:
		// With our VAT ID, a name without a legal form is a brand, a department or an employee. A name with a
		// legal form is another company: members of a VAT group share one ID.
		if !ownVAT || locale.Has("legal forms", name.Value) {
			return name
		}
	case vat == nil || ownVAT:
	case name == nil:
		if otherVAT {
			return vat
		}
	case !slices.ContainsFunc(named, func(c masterdata.Company) bool { return !contradictsVATID(c, vat.Value) }):
		return vat
	}
	return nil
}

// isBuyingCompany reports whether an extracted buyer name shows by itself that it is a company or an institution other
// than the seller. Extraction also returns contact persons, departments and address lines.
func isBuyingCompany(res *doc.Result, name string) bool {
	has := func(kinds ...locale.Kind) bool {
		return slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Has(k, name) })
	}
	seller := res.Field("seller_name")
	switch {
	case seller != nil && masterdata.RelatedNames(name, seller.Value):
		return false
	case has("legal forms"):
		return true
	case has("attention", "departments", "salutations", "post boxes", "parts of houses"), isStreet(name):
		return false
	}
	// A ticket names no buyer, and extraction then picks other text, which has no address.
	hasAddress := fieldValue(res, "buyer_street")+fieldValue(res, "buyer_postcode")+fieldValue(res, fieldBuyerVAT) != ""
	return has("weak legal forms", "trades", "organisations") && (hasAddress || seller != nil && seller.Accepted)
}

// isStreet reports whether text has a word for a street. As the first word, "St" is a saint.
func isStreet(text string) bool {
	_, rest, _ := strings.Cut(text, " ")
	return locale.Has("streets behind", rest) || locale.HasPrefix("streets before", text)
}

// isSellerTakenForBuyer reports whether extraction returned the seller's name as the buyer's.
func isSellerTakenForBuyer(res *doc.Result) bool {
	return fieldValue(res, fieldBuyerName) != "" && buyerField(res, fieldBuyerName, "seller_name") == nil
}

// extractedForOwn reports whether extraction found one of the organisation's own companies on the document, and
// that company is not the seller.
func extractedForOwn(res *doc.Result, companies []masterdata.Company) bool {
	return slices.ContainsFunc(companies, func(c masterdata.Company) bool { return c.Name == res.Company && !c.MatchesName(res.Facts().Vendor) })
}

// buyerField returns the extracted buyer field with the given name, such as "buyer_name", or nil if the field is
// empty. sellerField names the matching seller field, such as "seller_name". If extraction gave both fields the
// same value, the buyer's value is a mistake and the result is nil.
func buyerField(res *doc.Result, name, sellerField string) *doc.Field {
	f, seller := res.Field(name), res.Field(sellerField)
	if f == nil || f.Value == "" || seller != nil && !isExact(*f) && value.Squash(seller.Value) == value.Squash(f.Value) {
		return nil
	}
	return f
}

// isExact reports whether a value comes from an e-invoice or a reviewer, and so cannot be an extraction error.
func isExact(f doc.Field) bool { return f.Source == doc.FromXML || f.Source == doc.FromPerson }

// hasVATID reports whether f is one of the company's VAT IDs. OCR may have misread one character.
func hasVATID(c masterdata.Company, f doc.Field) bool {
	tolerance := 0
	if f.Source == doc.FromOCR {
		tolerance = 1
	}
	return c.HasNumber(f.Value) || slices.ContainsFunc(c.VAT, func(own string) bool {
		return value.Distance(vatNumber(own), vatNumber(f.Value), tolerance) <= tolerance
	})
}

// vatNumber returns a VAT ID without its country prefix and without a suffix such as the Swiss MWST.
func vatNumber(id string) string {
	return strings.TrimFunc(value.Compact(id), func(r rune) bool { return !value.IsDigit(r) })
}

// contradictsVATID reports whether a buyer's VAT ID proves that the buyer is not the company c. The caller must
// already know that vatID is not one of the company's IDs. The result is true if the company has a VAT ID from the
// same country. An ID from another country proves nothing, because the company may be registered there too.
func contradictsVATID(c masterdata.Company, vatID string) bool {
	return slices.ContainsFunc(c.VAT, func(own string) bool { return value.VATCountry(own) == value.VATCountry(vatID) })
}

// namesCompany reports whether a printed buyer name is the company's name or one of its aliases. The name may be
// misspelt, abbreviated, cut short by a line break, or accompanied by a department or a contact.
func namesCompany(printed string, c masterdata.Company) bool {
	if c.MatchesName(printed) {
		return true
	}
	return slices.ContainsFunc(append([]string{c.Name}, c.Also...), func(own string) bool {
		return slices.ContainsFunc(nameParts(printed), func(part string) bool { return containsName(part, own) || abbreviates(part, own) })
	})
}

// nameParts splits an address line at the separators between a company, a department and a contact.
func nameParts(line string) []string {
	line = strings.NewReplacer(" - ", ";", " – ", ";", " / ", ";", "c/o", ";c/o").Replace(line)
	var parts []string
	for _, part := range strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(",;:|()·•", r) }) {
		if len(parts) > 0 && locale.Is("legal forms", part) { // "Example, Inc."
			parts[len(parts)-1] += " " + part
		} else {
			parts = append(parts, part)
		}
	}
	// "Other Ltd, c/o Our Ltd" is addressed to the first company.
	if i := slices.IndexFunc(parts, func(part string) bool { return locale.Has("legal forms", part) }); i >= 0 {
		parts = parts[:i+1]
	}
	return parts
}

// containsName reports whether text names the company companyName. A salutation may precede the name. Other words
// may follow, unless they make it another company's name: "Harbour Ltd Purchasing" contains "Harbour Ltd", but
// "Harbour South Ltd" does not.
func containsName(text, companyName string) bool {
	words := strings.Fields(text)
	words = words[:min(len(words), maxNameWords)]
	for from := range words {
		if before := strings.Join(words[:from], " "); from > 0 && !isAddressPrefix(before) {
			continue
		}
		for to := len(words); to > from; to-- {
			run := strings.Join(words[from:to], " ")
			if masterdata.CompareNames(run, companyName) >= masterdata.NameMisspelt {
				return !locale.Has("legal forms", strings.Join(words[to:], " "))
			}
		}
	}
	return false
}

// isAddressPrefix reports whether text may precede a company name in an address: a label, a salutation or a department.
func isAddressPrefix(text string) bool {
	return slices.ContainsFunc([]locale.Kind{"buyers", "address heads", "salutations", "attention", "departments"}, func(k locale.Kind) bool {
		return locale.HasPrefix(k, text)
	})
}
