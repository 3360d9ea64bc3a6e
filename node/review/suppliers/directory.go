package suppliers

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// directory combines the registered suppliers with the history of invoices. People's edits take precedence over
// the list, and the list over invoices. A directory is valid only while the history is locked for reading.
type directory struct {
	*supplierSnapshot
	history *history
	counts  func(*profile) bool // selects the invoice profiles to consider; nil: all
	// cache of the supplier ID of each invoice profile
	owners map[*profile]string
	// cache of isForeignVAT
	foreign map[observation]bool
}

// read calls fn with a directory that combines the registered suppliers in k with the invoice history. The history
// is locked for reading during the call.
func (b *Service) read(k *supplierSnapshot, fn func(d *directory)) {
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	fn(&directory{supplierSnapshot: k, history: b.history, owners: map[*profile]string{}, foreign: map[observation]bool{}})
}

// lockBatch is the number of items that readEach processes while it holds the lock of the history.
const lockBatch = 500

// readEach calls fn for each item with a directory that combines the registered suppliers in k with the invoice
// history. It unlocks the history between batches of items, so that applying the document log is not delayed.
func readEach[T any](b *Service, k *supplierSnapshot, items []T, fn func(d *directory, item T)) {
	for batch := range slices.Chunk(items, lockBatch) {
		b.read(k, func(d *directory) {
			for _, item := range batch {
				fn(d, item)
			}
		})
	}
}

// profileOf builds a supplier profile from o, the supplier details extracted from one document. The profile has
// the supplier's identity and the keys for looking the supplier up, such as VAT ID and name. The document need not
// be in the invoice history.
func (d *directory) profileOf(o observation) *profile {
	p := &profile{observation: o}
	p.identify(d.history.ours)
	return p
}

// maxSharing is the number of profiles above which a company number or an account identifies no supplier.
const maxSharing = 50

// profiles looks up the sets of supplier details that were printed on finished invoices. key is a lookup key made
// from a VAT ID, name, company number or bank account. The result is nil if the key is a company number or account
// that too many suppliers share.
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

// matches reports whether a and b are the same supplier. Both must have been found under key, a lookup key made
// from a VAT ID, name or bank account. Suppliers with different VAT IDs never match. If the key is made from a
// bank account, both suppliers must really have that account.
func matches(key string, a, b masterdata.Supplier) bool {
	if differentVAT(a.Identity, b.Identity) {
		return false
	}
	return !strings.HasPrefix(key, accountKey) || slices.ContainsFunc(a.Accounts, func(x masterdata.Account) bool {
		return accountIndex(b.Accounts, x.Number) >= 0 && (len(a.Accounts) == 1 || keyOfAccount(x.Number) == key)
	})
}

// owner returns the ID of the supplier that issued a group of finished invoices. p holds the supplier details
// printed on those invoices. The supplier may be registered, or known only from invoices.
func (d *directory) owner(p *profile) string {
	id, ok := d.owners[p]
	if !ok {
		own := d.withoutForeignVAT(p)
		if e := d.registeredOwner(own); e != nil {
			id = e.id
		} else {
			id = d.learnedOwner(own)
		}
		d.owners[p] = id
	}
	return id
}

// registeredOwner returns the registered supplier that issued a group of finished invoices, or nil if there is no
// unambiguous match. p holds the supplier details printed on those invoices. A registered supplier comes from the
// imported list or from a manual edit.
func (d *directory) registeredOwner(p *profile) *entry {
	if e := d.numbered(p.number); e != nil {
		return e
	}
	if e := d.registered(p.id); e != nil && !hasOnlyIDOf(e, p) {
		return e
	}
	for _, key := range p.keys {
		found := slices.DeleteFunc(d.withKey(key), func(e *entry) bool { return !mayJoin(key, p, e.Supplier) })
		if len(found) == 1 || len(found) > 1 && strings.HasPrefix(key, vatKey) {
			return found[0]
		}
	}
	return nil
}

// learnedOwner returns the ID of a supplier that is known only from invoices. p holds the supplier details printed
// on some of those invoices, and matches no registered supplier. If p has no VAT ID, it gets the same supplier ID
// as other invoices with the same name, or with a related name and the same company number or bank account.
func (d *directory) learnedOwner(p *profile) string {
	if len(p.supplier.VAT) > 0 {
		if d.registered(p.id) != nil { // see hasOnlyIDOf
			return d.resolve(p.idByName())
		}
		return d.resolve(p.id)
	}
	least := p
	for _, key := range p.keys {
		var withVAT *profile
		ambiguous := false
		for _, o := range d.profiles(key) {
			switch o = d.withoutForeignVAT(o); {
			case o == p || !mayJoin(key, p, o.supplier):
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

// combine returns everything known about the supplier with the given ID. It adds the names, numbers and accounts
// in profiles, the supplier details printed on finished invoices, to the registered details. It returns nil if the
// supplier is not registered and profiles is empty.
func (d *directory) combine(id string, profiles []*profile) *entry {
	base := d.registered(id)
	if len(profiles) == 0 {
		return base
	}
	e := entry{id: id, learned: true, Supplier: d.withoutForeignVAT(profiles[0]).supplier}
	if base != nil {
		e = *base
	} else if e.Name == "" {
		e.Name = first(e.VAT)
	}
	e.Supplier = clone(e.Supplier)
	for _, p := range profiles {
		merge(&e.Supplier, d.withoutForeignVAT(p).supplier)
	}
	return &e
}

// combineVisible returns the supplier with the given ID as users see it. It adds profiles, the supplier details
// printed on finished invoices, to the registered details. It returns nil if the supplier does not exist. It also
// returns nil if the supplier is known only from invoices and a user has deleted it; other code still compares the
// accounts of such suppliers.
func (d *directory) combineVisible(id string, profiles []*profile) *entry {
	e := d.combine(id, profiles)
	if e != nil && e.learned && slices.ContainsFunc(profiles, func(p *profile) bool { return d.isDeleted(p.supplier) }) {
		return nil
	}
	return e
}

// lookup returns the known supplier that corresponds to s, a row of an imported supplier list, or nil if there is
// none. The supplier may be registered, or known only from invoices.
func (d *directory) lookup(s masterdata.Supplier) *entry {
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

// siteForReading returns the supplier data that extraction may rely on. It includes the registered suppliers, and
// the suppliers whose name a reviewer confirmed on an invoice. Unconfirmed names are left out, because a misread
// name would otherwise be copied to later invoices.
func (d *directory) siteForReading() *masterdata.MasterData {
	confirmed := map[string]masterdata.Supplier{}
	for p := range d.history.checked {
		id := d.owner(p)
		if _, done := confirmed[id]; !done {
			confirmed[id] = d.confirmedSupplier(id)
		}
	}
	hidden := maps.Clone(d.hidden)
	var added []masterdata.Supplier
	for _, e := range d.edited.entries {
		if _, ok := confirmed[e.id]; !ok {
			added = append(added, d.withoutJoins(&e))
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
	return d.listSite.WithSuppliers(added, hidden)
}

// confirmedSupplier returns the reliable details of the supplier with the given ID: the names and VAT IDs that are
// registered or that reviewers confirmed, and all bank accounts. The result has an empty name if those details are
// not enough to recognise the supplier.
func (d *directory) confirmedSupplier(id string) masterdata.Supplier {
	var s masterdata.Supplier
	base, profiles := d.registered(id), d.profilesOf(id)
	if base != nil {
		s = d.withoutJoins(base)
	}
	for _, p := range profiles {
		isRelated := isRelatedTo(s.Identity, p.supplier.Name)
		if !isRelated && !p.isVATVerified() && p.number == "" {
			continue
		}
		part := masterdata.Supplier{Accounts: p.supplier.Accounts}
		if p.nameChecked && p.supplier.Name != "" && isRelated {
			part.Name = p.supplier.Name
			if p.vatChecked && d.withoutForeignVAT(p) == p && (p.isVATVerified() || base == nil || !base.HasNumber(p.vat)) {
				part.VAT, part.Country = p.supplier.VAT, p.supplier.Country
			}
			if s.Name == "" {
				s.Name, s.Country, s.Currency = part.Name, part.Country, p.currency
			}
		}
		merge(&s, part)
	}
	hasIBAN := slices.ContainsFunc(s.Accounts, func(a masterdata.Account) bool { return masterdata.LooksLikeIBAN(a.Number) })
	if base == nil && (len(s.VAT) == 0 && !hasIBAN || d.combineVisible(id, profiles) == nil) {
		return masterdata.Supplier{}
	}
	return s
}
