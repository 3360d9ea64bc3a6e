package suppliers

import (
	"cmp"
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// companyFromConfig converts a company from the configuration to a masterdata.Company.
func companyFromConfig(c doc.Company) masterdata.Company {
	return masterdata.Company{Accounts: c.Accounts, Identity: masterdata.Identity{
		Name: c.Name, Also: c.Also, VAT: c.VAT, Numbers: c.Numbers, Domains: c.Domains, Phones: c.Phones,
		Street: c.Street, Postcode: c.Postcode, Town: c.Town, Country: c.Country, Currency: c.Currency, Dates: masterdata.DateOrder(c.Dates),
	}}
}

// SetCompanies replaces the list of the organisation's own companies. Errors: Invalid, Unavailable.
func (b *Service) SetCompanies(ctx context.Context, companies []masterdata.Company) error {
	out := make([]masterdata.Company, len(companies))
	for i, c := range companies {
		var err error
		if out[i], err = c.Clean(); err != nil {
			return err
		}
	}
	if err := b.storedCompanies().Set(ctx, out); err != nil {
		return err
	}
	return b.reloadSuppliers(ctx)
}

const (
	recentDocumentLimit  = 100 // recent documents read per query
	minProposalSuppliers = 3   // suppliers that must name a buyer before it is proposed
)

// Proposed suggests a company that probably belongs to the organisation: the unknown buyer that the most suppliers
// name on recent invoices. It also returns the number of those suppliers. The company is nil if too few suppliers
// agree.
func (b *Service) Proposed(ctx context.Context) (*masterdata.Company, int, error) {
	latest, err := b.cfg.List.List(ctx, doc.Query{Type: doc.TypeBooked, Limit: recentDocumentLimit, CountTo: recentDocumentLimit})
	if err != nil {
		return nil, 0, err
	}
	type buyer struct {
		masterdata.Company
		from map[string]bool
		paid map[string]int // number of invoices by currency
	}
	known, buyers := b.known.Load(), map[string]*buyer{}
	var best *buyer
	for _, s := range latest.Documents {
		r, err := b.cfg.Records.Get(ctx, s.ID)
		if err != nil || r.Result == nil || s.Facts == nil || r.Channel == sample.Channel {
			continue
		}
		c := buyerOf(*r.Result)
		key := cmp.Or(first(c.VAT), masterdata.NameKey(c.Name))
		if c.Name == "" || isOwnNumber(known.companies, first(c.VAT)) || isOwnCompanyName(known.companies, c.Name) ||
			masterdata.RelatedNames(c.Name, s.Facts.Vendor) || slices.Contains(known.edits.NotOurs, masterdata.StoredNameKey(c.Name)) {
			continue
		}
		x := buyers[key]
		if x == nil {
			x = &buyer{c, map[string]bool{}, map[string]int{}}
			buyers[key] = x
		}
		x.from[masterdata.NameKey(s.Facts.Vendor)] = true
		if x.paid[c.Currency]++; x.paid[c.Currency] > x.paid[x.Currency] {
			x.Currency = c.Currency // use the most frequent currency, not that of one foreign supplier
		}
		if best == nil || len(x.from) > len(best.from) {
			best = x
		}
	}
	if best == nil || len(best.from) < minProposalSuppliers {
		return nil, 0, nil
	}
	return &best.Company, len(best.from), nil
}

// first returns the first string in the slice, or "" if the slice is empty.
func first(all []string) string {
	if len(all) == 0 {
		return ""
	}
	return all[0]
}

// buyerOf returns the buyer of an invoice as a company, built from the extracted buyer fields.
func buyerOf(r doc.Result) masterdata.Company {
	get := func(name string) string {
		if f := r.Field(name); f != nil {
			return f.Value
		}
		return ""
	}
	c := masterdata.Company{Identity: masterdata.Identity{
		Name: get("buyer_name"), Street: get("buyer_street"), Postcode: get("buyer_postcode"), Town: get("buyer_city"),
		Country: get("buyer_country"), Currency: get("currency"),
	}}
	if v := get("buyer_vat_id"); v != "" {
		c.VAT, c.Country = []string{v}, cmp.Or(value.VATCountry(v), c.Country)
	}
	return c
}

// DeclineCompany records that the named company does not belong to the organisation, so that Proposed does not suggest it
// again.
func (b *Service) DeclineCompany(ctx context.Context, name string) error {
	name = clip(name)
	return b.updateEdits(ctx, func(_ *supplierSnapshot, e *supplierEdits) error {
		if !slices.Contains(e.NotOurs, masterdata.StoredNameKey(name)) {
			e.NotOurs = append(e.NotOurs, masterdata.StoredNameKey(name))
		}
		return nil
	})
}

// isOwnNumber reports whether number is a VAT ID, company number or bank account of one of the organisation's companies.
func isOwnNumber(ours []masterdata.Company, number string) bool {
	return number != "" && slices.ContainsFunc(ours, func(c masterdata.Company) bool {
		return c.HasNumber(number) || slices.Contains(c.Accounts, number)
	})
}

// isOwnCompanyName reports whether name matches the name or an alias of one of the organisation's companies.
func isOwnCompanyName(ours []masterdata.Company, name string) bool {
	return slices.ContainsFunc(ours, func(c masterdata.Company) bool { return hasName(c.Identity, name) })
}
