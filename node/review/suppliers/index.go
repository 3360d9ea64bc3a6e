package suppliers

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Prefixes of the keys by which suppliers and invoices are looked up.
const (
	vatKey     = "vat "
	numberKey  = "number " // a company or tax number
	namedKey   = "name "
	accountKey = "account "
	idKey      = "id "
)

// keysOf returns the keys for looking up a supplier, made from its VAT IDs, company numbers and names. The most
// reliable key comes first.
func keysOf(id masterdata.Identity) []string {
	var out []string
	add := func(prefix, key string) {
		if key != "" && !slices.Contains(out, prefix+key) {
			out = append(out, prefix+key)
		}
	}
	for _, v := range id.VAT {
		add(vatKey, masterdata.VATKey(v))
	}
	for _, n := range id.Numbers {
		if digits, _ := value.Counts(n); digits >= masterdata.LeastDigits {
			add(numberKey, value.Squash(n))
		}
	}
	add(namedKey, masterdata.NameKey(id.Name))
	for _, name := range id.Also {
		add(namedKey, masterdata.NameKey(name))
	}
	return out
}

// keyOfAccount returns the supplier lookup key for a bank account.
func keyOfAccount(account string) string { return accountKey + masterdata.AccountKey(account) }

// differentVAT reports whether both identities have VAT IDs and share none.
func differentVAT(a, b masterdata.Identity) bool {
	return len(a.VAT) > 0 && len(b.VAT) > 0 && !slices.ContainsFunc(a.VAT, func(x string) bool {
		return slices.ContainsFunc(b.VAT, func(y string) bool { return x == y || masterdata.VATKey(x) == masterdata.VATKey(y) })
	})
}

// entry is a supplier with an ID that survives edits.
type entry struct {
	id string
	masterdata.Supplier
	learned bool     // known from invoices alone
	sortKey string   // the name, normalised for sorting
	keys    []string // lookup keys, made from its VAT IDs, names, accounts and so on
}

// index holds suppliers for lookup by ID and by key.
type index struct {
	entries []entry
	// position in entries, by supplier ID
	byID map[string]int
	// positions in entries, by lookup key such as a VAT ID or name
	byKey      map[string][]int
	hasBlocked bool // one of the suppliers is blocked
}

// newIndex returns an index of the suppliers in entries by ID and lookup key. It retains and modifies the slice.
// If several entries have the same ID, lookup by ID finds the first.
func newIndex(entries []entry) *index {
	x := &index{entries: entries, byID: make(map[string]int, len(entries)), byKey: make(map[string][]int, 3*len(entries))}
	for at := range entries {
		e := &entries[at]
		e.sortKey, x.hasBlocked = value.Squash(e.Name), x.hasBlocked || e.IsBlocked()
		if _, ok := x.byID[e.id]; !ok {
			x.byID[e.id] = at
		}
		keys := keysOf(e.Identity)
		for _, a := range e.Accounts {
			if key := keyOfAccount(a.Number); !a.Shared && !slices.Contains(keys, key) {
				keys = append(keys, key)
			}
		}
		e.keys = keys
		for _, key := range keys {
			x.byKey[key] = append(x.byKey[key], at)
		}
	}
	return x
}

// indexed returns a lookup index of the given suppliers. Each supplier has the same position in the index as in
// the slice.
func indexed(all []masterdata.Supplier) *index {
	entries := make([]entry, len(all))
	for i, s := range all {
		entries[i] = entry{id: idOf(s), Supplier: s}
	}
	return newIndex(entries)
}

// same finds the supplier s in the index, and returns its position and whether it was found. It matches by
// supplier ID first. It then tries VAT ID and name, because another program may number the suppliers differently.
func (x *index) same(s masterdata.Supplier) (int, bool) {
	if at, ok := x.byID[idOf(s)]; ok || len(x.entries) == 0 {
		return at, ok
	}
	return x.find(s.Identity)
}

// find looks up a supplier by the VAT IDs and name in identity, and returns its position in the index. The bool is
// false unless one of them matches exactly one supplier.
func (x *index) find(identity masterdata.Identity) (int, bool) {
	for _, key := range keysOf(identity) {
		if at := x.byKey[key]; len(at) == 1 && !strings.HasPrefix(key, numberKey) && !differentVAT(identity, x.entries[at[0]].Identity) {
			return at[0], true
		}
	}
	return 0, false
}

// indexList builds the lookup index of the imported supplier list, without deleted suppliers and the
// organisation's own companies. This is the only step whose cost grows with the list, so edits and invoices do not
// repeat it.
func (k *supplierSnapshot) indexList() {
	ours := masterdata.New(k.companies, nil)
	var all entrySet
	for _, s := range k.list {
		if !ours.IsOwnCompany(s) && !k.isDeleted(s) { // some lists have the organisation among its suppliers
			all.add(idOf(s), s)
		}
	}
	k.listed = newIndex(all.entries)
}

// indexEdits indexes the suppliers that users edited or merged, and hides the entries of the imported list that
// they override.
func (k *supplierSnapshot) indexEdits() {
	k.hidden, k.aliases, k.merged = map[int]bool{}, map[string]string{}, map[string][]string{}
	for from, to := range k.edits.Same {
		for range len(k.edits.Same) { // follow merges of merged suppliers
			next, ok := k.edits.Same[to]
			if !ok {
				break
			}
			to = next
		}
		k.aliases[from], k.merged[to] = to, append(k.merged[to], from)
	}
	var all entrySet
	for _, id := range slices.Sorted(maps.Keys(k.edits.Changed)) {
		if at, ok := k.listed.byID[id]; ok {
			k.hidden[at] = true
		}
		if s := k.edits.Changed[id]; !k.isDeleted(s) {
			all.add(k.resolve(id), s)
		}
	}
	for _, from := range slices.Sorted(maps.Keys(k.aliases)) {
		if at, ok := k.listed.byID[from]; ok && !k.hidden[at] {
			k.hidden[at] = true
			all.add(k.aliases[from], k.listed.entries[at].Supplier)
		}
	}
	k.edited = newIndex(all.entries)
	for i, e := range k.edited.entries { // an edited supplier that a list has since given a number
		if e.Number == "" {
			continue
		}
		id := idOf(e.Supplier)
		if at, ok := k.listed.byID[id]; ok && !k.hidden[at] {
			if found, ok := k.edited.find(k.listed.entries[at].Identity); ok && found == i {
				k.hidden[at], k.aliases[id] = true, e.id
			}
		}
	}
}

// entrySet collects entries, and merges those with the same ID.
type entrySet struct {
	entries []entry
	byID    map[string]int
}

// add adds the supplier s to the set under the given ID. If the set already has that ID, the details of s are
// merged into the existing entry.
func (set *entrySet) add(id string, s masterdata.Supplier) {
	if at, ok := set.byID[id]; ok {
		merged := clone(set.entries[at].Supplier)
		merge(&merged, s)
		set.entries[at].Supplier = merged
		return
	}
	if set.byID == nil {
		set.byID = map[string]int{}
	}
	set.byID[id] = len(set.entries)
	set.entries = append(set.entries, entry{id: id, Supplier: s})
}

// resolve follows supplier merges. If the supplier with the given ID was merged into another, it returns the other
// supplier's ID. Otherwise it returns the given ID.
func (k *supplierSnapshot) resolve(id string) string {
	if to, ok := k.aliases[id]; ok {
		return to
	}
	return id
}

// registered returns the listed or edited supplier with an ID, or nil.
func (k *supplierSnapshot) registered(id string) *entry {
	id = k.resolve(id)
	if at, ok := k.edited.byID[id]; ok {
		return &k.edited.entries[at]
	}
	if at, ok := k.listed.byID[id]; ok && !k.hidden[at] {
		return &k.listed.entries[at]
	}
	return nil
}

// numbered returns the registered supplier that has the given supplier number in the accounting software, or nil.
func (k *supplierSnapshot) numbered(number string) *entry {
	if number == "" {
		return nil
	}
	return k.registered(idOf(masterdata.Supplier{Number: number}))
}

// withKey returns the listed or edited suppliers that have the lookup key, such as a VAT ID, name or account key.
func (k *supplierSnapshot) withKey(key string) []*entry {
	var out []*entry
	for _, at := range k.edited.byKey[key] {
		out = append(out, &k.edited.entries[at])
	}
	for _, at := range k.listed.byKey[key] {
		if !k.hidden[at] {
			out = append(out, &k.listed.entries[at])
		}
	}
	return out
}

// clone returns a copy of s whose accounts, aliases, VAT IDs and numbers can be modified without affecting s.
func clone(s masterdata.Supplier) masterdata.Supplier {
	s.Accounts, s.Also, s.VAT, s.Numbers = slices.Clone(s.Accounts), slices.Clone(s.Also), slices.Clone(s.VAT), slices.Clone(s.Numbers)
	return s
}

// merge adds the names, numbers, bank accounts and blocked status of the supplier src to dst.
func merge(dst *masterdata.Supplier, src masterdata.Supplier) {
	for _, name := range append([]string{src.Name}, src.Also...) {
		if name != "" && !hasName(dst.Identity, name) {
			dst.Also = append(dst.Also, name)
		}
	}
	dst.VAT, dst.Numbers = applySetDiff(dst.VAT, nil, src.VAT), applySetDiff(dst.Numbers, nil, src.Numbers)
	for _, a := range src.Accounts {
		if at := accountIndex(dst.Accounts, a.Number); at < 0 {
			dst.Accounts = append(dst.Accounts, a)
		} else if a.Trusted && !dst.Accounts[at].Trusted {
			dst.Accounts[at] = a
		}
	}
	if dst.Expense() == "" && src.Expense() != "" {
		dst.ExpenseAccount = src.ExpenseAccount
	}
	if src.IsBlocked() {
		dst.Blocked = src.Blocked
	}
}

// hasName reports whether name matches the name or an alias of id after normalisation.
func hasName(id masterdata.Identity, name string) bool {
	if name == id.Name || slices.Contains(id.Also, name) {
		return true
	}
	key := masterdata.NameKey(name)
	return masterdata.NameKey(id.Name) == key || slices.ContainsFunc(id.Also, func(a string) bool { return masterdata.NameKey(a) == key })
}

// accountIndex returns the index in accounts of the bank account number, in any notation, or -1.
func accountIndex(accounts []masterdata.Account, number string) int {
	if at := slices.IndexFunc(accounts, func(a masterdata.Account) bool { return a.Number == number }); at >= 0 {
		return at
	}
	return slices.IndexFunc(accounts, func(a masterdata.Account) bool { return masterdata.SameAccount(a.Number, number) })
}
