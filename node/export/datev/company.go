package datev

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// buyer is the addressee of an invoice.
type buyer struct {
	// company is the organisation's company that extraction recognised, or for which the buyer is remembered, if any.
	company string
	// name and vatID are the values on the invoice.
	name, vatID string
	// exact is set if name and vatID come from an e-invoice, and foreign if the review found that the addressee is
	// none of the organisation's companies.
	exact, foreign bool
}

// buyerOf returns the addressee of an invoice.
func buyerOf(r doc.Record, v booking.Invoice) buyer {
	name, vatID := v.FieldOrZero("buyer_name"), v.FieldOrZero("buyer_vat_id")
	b := buyer{company: v.Facts.Company, name: name.Value, vatID: vatID.Value, exact: name.Source == doc.FromXML && vatID.Source == doc.FromXML}
	if b.foreign = r.HasReason(doc.ReasonOtherCompany); b.foreign || r.Safeguards == nil {
		return b
	}
	for _, a := range slices.Backward(r.Safeguards.Acknowledged) {
		// A finding no longer applies once the value has been corrected.
		if a.Code == doc.ReasonOtherCompany && (a.Value == b.name || a.Value == b.vatID) {
			b.company, b.foreign = cmp.Or(a.Company, b.company), a.Company == ""
			break
		}
	}
	return b
}

// checkCompanies leaves out the invoices that do not belong in the books of the company named chosen. If chosen is
// empty, the invoices must all be addressed to one company. Otherwise checkCompanies leaves out all of them and
// returns the companies' names.
func checkCompanies(entries []*entry, chosen string) (ambiguous []string) {
	entries = slices.DeleteFunc(slices.Clone(entries), (*entry).IsVoid)
	byVATID, names := addressedCompanies(entries)
	company := chosen
	if company == "" && len(names) > 1 {
		for _, e := range entries {
			e.Why = NoCompanyChosen
		}
		return names
	}
	if company == "" && len(names) == 1 {
		company = names[0]
	}
	for _, e := range entries {
		b := e.buyer
		addressee := cmp.Or(b.company, byVATID[b.vatID], b.name)
		switch {
		case b.foreign && (chosen == "" || !sameName(b.name, chosen)):
			e.Why, e.Foreign = OtherCompany, true
		case b.foreign || sameName(addressee, company) || b.company == "" && sameName(b.name, company):
		case b.company != "":
			e.Why, e.Foreign = SisterCompany, true
		case chosen != "" || b.exact && company != "":
			e.Why, e.Foreign = OtherCompany, true
		}
	}
	return nil
}

// addressedCompanies returns the companies that the invoices are addressed to, by VAT number and as sorted names.
// These are the organisation's companies or, if extraction recognised none, the buyers of the e-invoices.
func addressedCompanies(entries []*entry) (byVATID map[string]string, names []string) {
	byVATID = map[string]string{}
	found := map[string]string{}
	collect := func(nameOf func(buyer) string) {
		for _, e := range entries {
			name := nameOf(e.buyer)
			if name == "" || e.buyer.foreign {
				continue
			}
			found[nameKey(name)] = name
			if e.buyer.vatID != "" {
				byVATID[e.buyer.vatID] = name
			}
		}
	}
	if collect(func(b buyer) string { return b.company }); len(found) == 0 {
		collect(func(b buyer) string {
			if !b.exact {
				return ""
			}
			return cmp.Or(byVATID[b.vatID], b.name)
		})
	}
	return byVATID, slices.Sorted(maps.Values(found))
}

// sameName reports whether two company names differ at most in case and spaces.
func sameName(a, b string) bool { return nameKey(a) == nameKey(b) }

// nameKey returns name in lower case and without spaces.
func nameKey(name string) string { return strings.ToLower(strings.Join(strings.Fields(name), "")) }
