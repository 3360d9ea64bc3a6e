package books

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// companyOf gives a company as the configuration has it.
func companyOf(c doc.Company) site.Company {
	return site.Company{Accounts: c.Accounts, Identity: site.Identity{
		Name: c.Name, Also: c.Also, VAT: c.VAT, Numbers: c.Numbers, Domains: c.Domains, Phones: c.Phones,
		Street: c.Street, Postcode: c.Postcode, Town: c.Town, Country: c.Country, Currency: c.Currency, Dates: site.DateOrder(c.Dates),
	}}
}

// SetCompanies says which companies the site is. Errors: Invalid, Unavailable.
func (b *Books) SetCompanies(ctx context.Context, all []site.Company) error {
	out := make([]site.Company, len(all))
	for i, c := range all {
		var err error
		if out[i], err = c.Clean(); err != nil {
			return err
		}
	}
	raw, err := json.Marshal(out)
	if err != nil {
		return fmt.Errorf("write who the site is: %w", err)
	}
	_, version, _ := b.cfg.State.Get(stateKind, keyCompanies)
	if err := b.cfg.State.Put(ctx, stateKind, keyCompanies, raw, version); err != nil {
		return err
	}
	return b.load(ctx)
}

const (
	lookedAt = 100 // of the latest invoices, for who they are to
	senders  = 3   // whose papers name a buyer before it is proposed
)

// Proposed gives who the site seems to be: the buyer on papers of several senders that is none of the companies
// known already. nil: nobody, or nobody yet.
func (b *Books) Proposed(ctx context.Context) (*site.Company, int, error) {
	latest, err := b.cfg.List.List(ctx, doc.Query{Type: doc.TypeBooked, Limit: lookedAt, CountTo: lookedAt})
	if err != nil {
		return nil, 0, err
	}
	type buyer struct {
		site.Company
		from map[string]bool
		paid map[string]int // papers by currency
	}
	known, buyers := b.known.Load(), map[string]*buyer{}
	var best *buyer
	for _, s := range latest.Documents {
		r, err := b.cfg.Records.Get(ctx, s.ID)
		if err != nil || r.Result == nil || s.Facts == nil {
			continue
		}
		c := buyerOf(*r.Result)
		key := cmp.Or(first(c.VAT), nameKey(c.Name))
		if c.Name == "" || owns(known.companies, first(c.VAT)) || isOurs(known.companies, c.Name) || sameName(c.Name, s.Facts.Vendor) || slices.Contains(known.edits.NotOurs, nameKey(c.Name)) {
			continue
		}
		x := buyers[key]
		if x == nil {
			x = &buyer{c, map[string]bool{}, map[string]int{}}
			buyers[key] = x
		}
		x.from[nameKey(s.Facts.Vendor)] = true
		if x.paid[c.Currency]++; x.paid[c.Currency] > x.paid[x.Currency] {
			x.Currency = c.Currency // one supplier abroad doesn't say in what we reckon
		}
		if best == nil || len(x.from) > len(best.from) {
			best = x
		}
	}
	if best == nil || len(best.from) < senders {
		return nil, 0, nil
	}
	return &best.Company, len(best.from), nil
}

func first(all []string) string {
	if len(all) == 0 {
		return ""
	}
	return all[0]
}

// buyerOf gives who an invoice is to, as far as that is certain.
func buyerOf(r doc.Result) site.Company {
	get := func(name string) string {
		if f := r.Field(name); f != nil {
			return f.Value
		}
		return ""
	}
	c := site.Company{Identity: site.Identity{
		Name: get("buyer_name"), Street: get("buyer_street"), Postcode: get("buyer_postcode"), Town: get("buyer_city"),
		Country: get("buyer_country"), Currency: get("currency"),
	}}
	if v := get("buyer_vat_id"); v != "" {
		c.VAT, c.Country = []string{v}, cmp.Or(value.VATCountry(v), c.Country)
	}
	return c
}

// Decline keeps a company from being proposed again: it is none of the site's.
func (b *Books) Decline(ctx context.Context, name string) error {
	name = clip(name)
	return b.change(ctx, func(_ *known, e *edits) error {
		if !slices.Contains(e.NotOurs, nameKey(name)) {
			e.NotOurs = append(e.NotOurs, nameKey(name))
		}
		return nil
	})
}

func owns(ours []site.Company, number string) bool {
	return number != "" && slices.ContainsFunc(ours, func(c site.Company) bool {
		return slices.Contains(c.VAT, number) || slices.Contains(c.Accounts, number)
	})
}

func isOurs(ours []site.Company, name string) bool {
	key := nameKey(name)
	return slices.ContainsFunc(ours, func(c site.Company) bool {
		return nameKey(c.Name) == key || slices.ContainsFunc(c.Also, func(a string) bool { return nameKey(a) == key })
	})
}
