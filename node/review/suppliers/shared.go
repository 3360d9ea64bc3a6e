package suppliers

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The number of unrelated sellers that must print a number before it identifies none of them. A VAT ID needs more,
// because a company keeps it when both its name and its bank change.
const (
	sellersSharingNumber = 2
	sellersSharingVAT    = 3
)

// printedNumbers returns the seller's VAT ID, tax number and company number as extracted, without empty values.
func (o observation) printedNumbers() []string {
	return slices.DeleteFunc([]string{o.vat, o.taxNo, o.registerNo}, func(n string) bool { return n == "" })
}

// numberKeys returns the distinct results of masterdata.NumberKey for the printed numbers.
func (o observation) numberKeys() []string {
	var keys []string
	for _, n := range o.printedNumbers() {
		if key := masterdata.NumberKey(n); key != "" && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// sharedNumbers returns the sorted keys of the numbers that several unrelated sellers print on finished invoices.
// A number in the imported supplier list identifies its supplier, unless it is the beginning of an IBAN, which a stored
// invoice may have as its VAT ID, and which many customers of a bank share.
func (d *directory) sharedNumbers() []string {
	var shared []string
	for key, all := range d.history.byNumber {
		if slices.ContainsFunc(all, func(p *profile) bool { return p.hasIBANFragment(key) }) {
			shared = append(shared, key)
			continue
		}
		if len(all) < sellersSharingNumber {
			continue
		}
		limit := sellersSharingNumber
		if slices.ContainsFunc(all, func(p *profile) bool { return masterdata.NumberKey(p.vat) == key }) {
			limit = sellersSharingVAT
		}
		if len(all) >= limit && d.countSellers(all) >= limit && !slices.ContainsFunc(all, func(p *profile) bool { return d.listsNumber(p, key) }) {
			shared = append(shared, key)
		}
	}
	slices.Sort(shared)
	return shared
}

// hasIBANFragment reports whether the VAT ID of o has the given masterdata.NumberKey, and is only the beginning of an IBAN of o.
func (o observation) hasIBANFragment(key string) bool {
	return value.BeginsIBAN(o.vat, o.accounts()) && masterdata.NumberKey(o.vat) == key
}

// listsNumber reports whether the imported supplier list has the number of p whose masterdata.NumberKey is key.
func (d *directory) listsNumber(p *profile, key string) bool {
	numbers := slices.DeleteFunc(p.printedNumbers(), func(n string) bool { return masterdata.NumberKey(n) != key })
	return slices.ContainsFunc(keysOf(masterdata.Identity{VAT: numbers, Numbers: numbers}), func(k string) bool { return len(d.listed.byKey[k]) > 0 })
}

// countSellers returns the number of unrelated sellers among the most reliable profiles. A name that nobody confirmed
// counts only with a bank account, because it may be misread.
func (d *directory) countSellers(profiles []*profile) int {
	profiles = slices.DeleteFunc(slices.Clone(profiles), func(p *profile) bool {
		return p.supplier.Name == "" || !p.nameChecked && len(p.supplier.Accounts) == 0
	})
	sortProfiles(profiles)
	var sellers [][]*profile
	for _, p := range profiles[:min(len(profiles), maxSharing)] {
		joined := []*profile{p}
		sellers = slices.DeleteFunc(sellers, func(seller []*profile) bool {
			related := slices.ContainsFunc(seller, func(o *profile) bool { return d.areRelated(p, o) })
			if related {
				joined = append(joined, seller...)
			}
			return related
		})
		sellers = append(sellers, joined)
	}
	return len(sellers)
}

// areRelated reports whether anything but their numbers links two profiles: a similar name, a bank account, which a
// renamed company keeps, or a user's merge.
func (d *directory) areRelated(a, b *profile) bool {
	return a.name == b.name || sharesAccount(a.supplier, b.supplier) || masterdata.RelatedNames(a.name, b.name) ||
		d.isMergedInto(a, b.possibleIDs()...) || d.isMergedInto(b, a.possibleIDs()...)
}

// sharesAccount reports whether two suppliers have a bank account in common.
func sharesAccount(a, b masterdata.Supplier) bool {
	return slices.ContainsFunc(a.Accounts, func(x masterdata.Account) bool { return accountIndex(b.Accounts, x.Number) >= 0 })
}

// possibleIDs returns the supplier IDs that p has with and without its VAT ID.
func (p *profile) possibleIDs() []string {
	ids := []string{p.idByName()}
	if p.vat != "" {
		ids = append(ids, idOf(masterdata.Supplier{Identity: masterdata.Identity{VAT: []string{p.vat}}}))
	}
	return ids
}

// isMergedInto reports whether a user has merged the supplier of p with one of the given suppliers.
func (d *directory) isMergedInto(p *profile, ids ...string) bool {
	return len(d.aliases) > 0 && slices.ContainsFunc(p.possibleIDs(), func(from string) bool {
		to, merged := d.aliases[from]
		return merged && slices.ContainsFunc(ids, func(id string) bool { return d.resolve(id) == to })
	})
}
