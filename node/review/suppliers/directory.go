package suppliers

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
)

// directory combines the registered suppliers with the history of invoices. People's edits take precedence over
// the list, and the list over invoices. A directory is valid only while the history is locked for reading.
type directory struct {
	*supplierSnapshot
	history *history
	counts  func(*profile) bool // nil: every profile counts
	owners  map[*profile]string
}

// read calls fn with a directory that combines the registered suppliers in k with the invoice history. The history
// is locked for reading during the call.
func (b *Service) read(k *supplierSnapshot, fn func(d *directory)) {
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	fn(&directory{supplierSnapshot: k, history: b.history, owners: map[*profile]string{}})
}

// readEach calls fn for each item with a directory that combines the registered suppliers in k with the invoice
// history. It unlocks the history between batches of items, so that applying the document log is not delayed.
func readEach[T any](b *Service, k *supplierSnapshot, items []T, fn func(d *directory, item T)) {
	for batch := range slices.Chunk(items, historyScanBatch) {
		b.read(k, func(d *directory) {
			for _, item := range batch {
				fn(d, item)
			}
		})
	}
}

// profileOf derives the supplier identity and lookup keys from the supplier details o of a document, which need
// not be in the invoice history.
func (d *directory) profileOf(o observation) *profile {
	p := &profile{observation: o}
	p.identify(d.history.ours)
	return p
}

// maxSharing is the number of profiles above which a company number or an account identifies no supplier.
const maxSharing = 50

// profiles returns the supplier profiles from finished invoices that have the lookup key, such as a VAT ID or
// name. It returns nil for a company number or account that too many suppliers share.
func (d *directory) profiles(key string) []*profile {
	all := d.history.byKey[key]
	if len(all) > maxSharing && (strings.HasPrefix(key, numberKey) || strings.HasPrefix(key, accountKey)) {
		return nil
	}
	if strings.HasPrefix(key, numberKey) && hasSeveralVATs(all) {
		return nil // probably the buyer's number, extracted as the seller's
	}
	if d.counts == nil {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), func(p *profile) bool { return !d.counts(p) })
}

// hasSeveralVATs reports whether the profiles have conflicting VAT IDs.
func hasSeveralVATs(all []*profile) bool {
	at := slices.IndexFunc(all, func(p *profile) bool { return len(p.supplier.VAT) > 0 })
	return at >= 0 && slices.ContainsFunc(all, func(p *profile) bool { return differentVAT(all[at].supplier.Identity, p.supplier.Identity) })
}

// matches reports whether a and b are the same supplier, given that they share the lookup key. Different VAT IDs
// always separate two suppliers, and an account key requires the account itself to agree.
func matches(key string, a, b site.Supplier) bool {
	if differentVAT(a.Identity, b.Identity) {
		return false
	}
	return !strings.HasPrefix(key, accountKey) || slices.ContainsFunc(a.Accounts, func(x site.Account) bool {
		return accountIndex(b.Accounts, x.Number) >= 0 && (len(a.Accounts) == 1 || keyOfAccount(x.Number) == key)
	})
}

// owner returns the ID of the supplier, registered or learned from invoices, to which the invoices of profile p
// belong.
func (d *directory) owner(p *profile) string {
	id, ok := d.owners[p]
	if !ok {
		if e := d.registeredOwner(p); e != nil {
			id = e.id
		} else {
			id = d.learnedOwner(p)
		}
		d.owners[p] = id
	}
	return id
}

// registeredOwner returns the listed or manually edited supplier to which the invoices of profile p belong, or nil
// if there is no unambiguous match.
func (d *directory) registeredOwner(p *profile) *entry {
	if e := cmp.Or(d.numbered(p.number), d.registered(p.id)); e != nil {
		return e
	}
	for _, key := range p.keys {
		found := slices.DeleteFunc(d.withKey(key), func(e *entry) bool { return !matches(key, p.supplier, e.Supplier) })
		if len(found) == 1 || len(found) > 1 && strings.HasPrefix(key, vatKey) {
			return found[0]
		}
	}
	return nil
}

// learnedOwner returns the supplier ID for an invoice profile that matches no registered supplier. A profile
// without a VAT ID is grouped with the profiles that share its company number, name or account.
func (d *directory) learnedOwner(p *profile) string {
	if len(p.supplier.VAT) > 0 {
		return d.resolve(p.id)
	}
	least := p
	for _, key := range p.keys {
		var withVAT *profile
		ambiguous := false
		for _, o := range d.profiles(key) {
			switch {
			case o == p || !matches(key, p.supplier, o.supplier):
			case len(o.supplier.VAT) == 0:
				if least.id == "" || o.id < least.id {
					least = o
				}
			case withVAT == nil:
				withVAT = o
			case withVAT.id != o.id:
				ambiguous = true
			}
		}
		if withVAT != nil && !ambiguous {
			return d.owner(withVAT)
		}
	}
	return d.resolve(least.id)
}

// profilesOf returns the invoice profiles (supplier details as printed on finished invoices) that belong to the
// supplier id, the most reliable first.
func (d *directory) profilesOf(id string) []*profile {
	keys := []string{idKey + id}
	for _, from := range d.merged[id] {
		keys = append(keys, idKey+from)
	}
	if e := d.registered(id); e != nil {
		if keys = append(keys, e.keys...); e.Number != "" {
			keys = append(keys, idKey+idOf(e.Supplier))
		}
	}
	var out []*profile
	visited, taken := map[string]bool{}, map[*profile]bool{}
	for i := 0; i < len(keys); i++ {
		if visited[keys[i]] {
			continue
		}
		visited[keys[i]] = true
		for _, p := range d.profiles(keys[i]) {
			if !taken[p] && d.owner(p) == id {
				taken[p], out, keys = true, append(out, p), append(keys, p.keys...)
			}
		}
	}
	sortProfiles(out)
	return out
}

// combine returns the supplier id with the names, numbers and accounts from its invoice profiles merged in. It
// returns nil if the supplier is not registered and has no profiles.
func (d *directory) combine(id string, profiles []*profile) *entry {
	base := d.registered(id)
	if len(profiles) == 0 {
		return base
	}
	e := entry{id: id, learned: true, Supplier: profiles[0].supplier}
	if base != nil {
		e = *base
	} else if e.Name == "" {
		e.Name = first(e.VAT)
	}
	e.Supplier = clone(e.Supplier)
	for _, p := range profiles {
		merge(&e.Supplier, p.supplier)
	}
	return &e
}

// combineVisible returns the supplier id with the details from its invoice profiles merged in, or nil if it does
// not exist or was learned from invoices and then deleted by a user. The accounts of deleted suppliers are still
// compared elsewhere.
func (d *directory) combineVisible(id string, profiles []*profile) *entry {
	e := d.combine(id, profiles)
	if e != nil && e.learned && slices.ContainsFunc(profiles, func(p *profile) bool { return d.isDeleted(p.supplier) }) {
		return nil
	}
	return e
}

// lookup returns the registered or learned supplier that a row of a list describes, or nil.
func (d *directory) lookup(s site.Supplier) *entry {
	if e := d.registered(idOf(s)); e != nil {
		return d.combine(e.id, d.profilesOf(e.id))
	}
	for _, key := range keysOf(s.Identity) {
		for _, id := range d.suppliersWith(key, &profile{supplier: s}) {
			if e := d.combine(id, d.profilesOf(id)); e != nil && !differentVAT(e.Identity, s.Identity) {
				return e
			}
		}
	}
	return nil
}

// supplier returns a supplier and its finished invoices. Errors: NotFound.
func (b *Service) supplier(k *supplierSnapshot, id string) (e *entry, invoices []doc.ID, err error) {
	invoices = []doc.ID{}
	b.read(k, func(d *directory) {
		profiles := d.profilesOf(d.resolve(id))
		e = d.combineVisible(d.resolve(id), profiles)
		for _, p := range profiles {
			invoices = slices.AppendSeq(invoices, maps.Keys(p.invoices))
		}
	})
	if e == nil {
		return nil, nil, doc.Errorf(doc.NotFound, "there is no supplier %s", id)
	}
	slices.Sort(invoices)
	return e, invoices, nil
}

// siteForReading returns the suppliers that extraction may rely on: the registered ones, and those whose name a
// person confirmed. A name that nobody checked stays out, or a misread name would be copied to later invoices.
func (d *directory) siteForReading() *site.Site {
	confirmed := map[string]site.Supplier{}
	for p := range d.history.checked {
		id := d.owner(p)
		if _, done := confirmed[id]; !done {
			confirmed[id] = d.confirmedSupplier(id)
		}
	}
	hidden := maps.Clone(d.hidden)
	var added []site.Supplier
	for _, e := range d.edited.entries {
		if _, ok := confirmed[e.id]; !ok {
			added = append(added, e.Supplier)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(confirmed)) {
		if at, ok := d.listed.byID[id]; ok {
			hidden[at] = true
		}
		if s := confirmed[id]; s.Name != "" {
			added = append(added, s)
		}
	}
	return d.listSite.With(added, hidden)
}

// confirmedSupplier returns a supplier with the names and VAT IDs that people confirmed, and all of its accounts.
// The result has no name if that is too little to recognise the supplier.
func (d *directory) confirmedSupplier(id string) site.Supplier {
	var s site.Supplier
	base, profiles := d.registered(id), d.profilesOf(id)
	if base != nil {
		s = clone(base.Supplier)
	}
	for _, p := range profiles {
		part := site.Supplier{Accounts: p.supplier.Accounts}
		if p.nameChecked && p.supplier.Name != "" {
			part.Name = p.supplier.Name
			if p.vatChecked {
				part.VAT, part.Country = p.supplier.VAT, p.supplier.Country
			}
			if s.Name == "" {
				s.Name, s.Country, s.Currency = part.Name, part.Country, p.currency
			}
		}
		merge(&s, part)
	}
	hasIBAN := slices.ContainsFunc(s.Accounts, func(a site.Account) bool { return site.LikeIBAN(a.Number) })
	if base == nil && (len(s.VAT) == 0 && !hasIBAN || d.combineVisible(id, profiles) == nil) {
		return site.Supplier{}
	}
	return s
}
