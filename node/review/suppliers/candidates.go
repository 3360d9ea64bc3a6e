package suppliers

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// exclude makes the directory ignore the document r in the invoice history, so that r cannot confirm its own bank
// account. o holds the supplier details now extracted from r. If r was already finished with the same account,
// invoices that arrived later are ignored too. Reprocessing then compares r with what was known when r arrived.
func (d *directory) exclude(r doc.Record, o observation) {
	before := d.history.byDoc[r.ID]
	if before == nil {
		return
	}
	unchanged := before.iban == o.iban && (o.iban != "" || before.others == o.others || !before.scanned)
	received := before.invoices[r.ID].received
	d.counts = func(p *profile) bool {
		for id, other := range p.invoices {
			if id != r.ID && (!unchanged || other.received <= received) {
				return true
			}
		}
		return false
	}
}

// candidate is a possible supplier of a document. It merges all suppliers that match one of the document's
// identifiers, such as its VAT ID or name.
type candidate struct {
	masterdata.Supplier
	invoiced bool     // the supplier has finished invoices
	ids      []string // of the merged suppliers
	scanned  bool     // at least one finished invoice had all its bank accounts recorded, not just the IBAN
	// profiles hold the finished invoices. They may be read only while the history is locked.
	profiles []*profile
}

// candidates returns the known suppliers that may have issued a document. p holds the supplier details printed on
// the document. Each VAT ID, company number and name that matches a known supplier yields a candidate. If none
// matches, the supplier is looked up by bank account. The document's account must be valid for every candidate,
// because a forged invoice may keep the name and change the VAT ID, or the other way round.
func (d *directory) candidates(p *profile) []candidate {
	var out []candidate
	var seen [][]string
	add := func(ids []string) {
		slices.Sort(ids)
		if ids = slices.Compact(ids); len(ids) > 0 && !slices.ContainsFunc(seen, func(o []string) bool { return slices.Equal(o, ids) }) {
			seen, out = append(seen, ids), append(out, d.mergeCandidate(ids, p))
		}
	}
	if e := d.numbered(p.number); e != nil {
		ids := []string{e.id}
		for _, o := range d.withKey(namedKey + masterdata.NameKey(e.Name)) { // a list may have a supplier twice
			if !differentVAT(e.Identity, o.Identity) {
				ids = append(ids, o.id)
			}
		}
		add(ids)
	}
	for _, key := range p.keys {
		if !strings.HasPrefix(key, accountKey) {
			add(d.suppliersWith(key, p))
		}
	}
	for _, a := range p.supplier.Accounts {
		if len(out) == 0 {
			add(d.suppliersWith(keyOfAccount(a.Number), p))
		}
	}
	return out
}

// suppliersWith returns the IDs of the suppliers that match one identifier printed on a document. key is the
// lookup key of that identifier, such as a VAT ID, name or bank account. p holds all the supplier details of the
// document. Both registered suppliers and those learned from invoices are searched.
func (d *directory) suppliersWith(key string, p *profile) []string {
	isMatch := func(s masterdata.Supplier) bool {
		return strings.HasPrefix(key, namedKey) || matches(key, p.supplier, s)
	}
	var ids []string
	for _, e := range d.withKey(key) {
		if isMatch(e.Supplier) {
			ids = append(ids, e.id)
		}
	}
	for _, o := range d.profiles(key) {
		if isMatch(o.supplier) {
			ids = append(ids, d.owner(o))
		}
	}
	return ids
}

// mergeCandidate combines several suppliers that all match a document into one candidate with all their bank
// accounts. ids are the suppliers' IDs, and p holds the supplier details printed on the document. If one of the
// suppliers is blocked, so is the candidate, unless the document is clearly from another of them.
func (d *directory) mergeCandidate(ids []string, p *profile) candidate {
	c := candidate{ids: ids}
	var blocked []*entry
	cleared := false
	for _, id := range ids {
		profiles := d.profilesOf(id)
		e := d.combine(id, profiles)
		if e == nil {
			continue
		}
		if c.Name == "" || len(c.Phones) == 0 && len(e.Phones) > 0 {
			c.Identity = e.Identity
		}
		c.Accounts = append(c.Accounts, e.Accounts...)
		if e.IsBlocked() {
			blocked = append(blocked, e)
		} else {
			cleared = cleared || isExactly(e, p)
		}
		c.profiles = append(c.profiles, profiles...)
		c.invoiced = c.invoiced || len(profiles) > 0
		c.scanned = c.scanned || slices.ContainsFunc(profiles, func(o *profile) bool { return o.scanned })
	}
	// Of several suppliers with one name, the block applies unless the document is clearly from another of them.
	if len(blocked) > 0 && (!cleared || slices.ContainsFunc(blocked, func(e *entry) bool { return isExactly(e, p) })) {
		c.Blocked = blocked[0].Blocked
	}
	return c
}

// isExactly reports whether a document is clearly from the registered supplier e. p holds the supplier details
// printed on the document. The two must share a VAT ID or a bank account, and must not have conflicting VAT IDs.
func isExactly(e *entry, p *profile) bool {
	return !e.learned && !differentVAT(e.Identity, p.supplier.Identity) && (len(e.VAT) > 0 && len(p.supplier.VAT) > 0 ||
		slices.ContainsFunc(p.supplier.Accounts, func(a masterdata.Account) bool { return accountIndex(e.Accounts, a.Number) >= 0 }))
}
