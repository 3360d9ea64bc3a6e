package suppliers

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxConflicts bounds the conflicts that are listed one by one.
const maxConflicts = 500

// overview is the sorted list of all suppliers. It is cached until the suppliers, the history or the date change.
type overview struct {
	// registered suppliers from which the overview was built
	known *supplierSnapshot
	// version of the invoice history at that time
	version uint64
	// day on which the overview was built
	date    string
	entries []*entry
	// number of suppliers with an unconfirmed bank account
	unproven int
	// finished invoices that may contradict the supplier list
	suspects []suspect
}

// suspect is a group of finished invoices that may contradict the supplier list. Either their supplier is blocked,
// or their bank account is not currently valid for that supplier. All invoices in the group show the same supplier
// details.
type suspect struct {
	*profile
	// the supplier as registered
	listed masterdata.Supplier
}

// overview returns the sorted list of all suppliers and their conflicts with finished invoices, rebuilding it if
// the cached one is out of date.
func (b *Service) overview() *overview {
	k := b.known.Load()
	version, _ := b.history.status()
	if v := b.cached.Load(); v != nil && v.known == k && v.version == version && v.date == masterdata.Today() {
		return v
	}
	v := &overview{known: k, version: version, date: masterdata.Today(), suspects: b.suspects(k)}
	owned := map[string][]*profile{}
	readEach(b, k, b.history.snapshot(), func(d *directory, p *profile) {
		if p.id != "" {
			id := d.owner(p)
			owned[id] = append(owned[id], p)
		}
	})
	readEach(b, k, slices.Collect(maps.Keys(owned)), func(d *directory, id string) {
		sortProfiles(owned[id])
		if e := d.combineVisible(id, owned[id]); e != nil {
			if e.learned {
				e.sortKey = value.Squash(e.Name)
			}
			v.entries = append(v.entries, e)
		}
	})
	for _, x := range []*index{k.edited, k.listed} {
		for at := range x.entries {
			if e := &x.entries[at]; owned[e.id] == nil && (x == k.edited || !k.hidden[at]) {
				v.entries = append(v.entries, e)
			}
		}
	}
	for _, e := range v.entries {
		if hasUnconfirmedAccount(e.Supplier) {
			v.unproven++
		}
	}
	slices.SortFunc(v.entries, func(a, b *entry) int {
		return cmp.Or(strings.Compare(a.sortKey, b.sortKey), strings.Compare(a.id, b.id))
	})
	b.cached.Store(v)
	return v
}

// suspects returns the groups of finished invoices that may contradict the registered suppliers in the snapshot k.
// A group is returned if its supplier is blocked, or if its bank account is not currently valid for that supplier.
func (b *Service) suspects(k *supplierSnapshot) []suspect {
	if len(k.listed.entries)+len(k.edited.entries) == 0 {
		return nil
	}
	var out []suspect
	today := masterdata.Today()
	readEach(b, k, b.history.snapshot(), func(d *directory, p *profile) {
		if k.agreesWith(p) {
			return
		}
		d.counts = func(*profile) bool { return false } // registered suppliers only
		var found *suspect
		for _, c := range d.candidates(p) {
			s := suspect{p, c.Supplier}
			s.listed.Accounts = slices.Concat(c.Accounts, p.supplier.Accounts) // seen, unless the list says otherwise
			if reason, account := s.conflict(today); account != "" || reason != "" && found == nil {
				found = &s
			}
		}
		if found != nil {
			out = append(out, *found)
		}
	})
	return out
}

// agreesWith is a quick check that rules out conflicts between the supplier list and a group of finished invoices.
// p holds the supplier details printed on those invoices. The result is true if every matching registered supplier
// is unblocked and has the invoices' IBAN as a trusted account with no expiry.
func (k *supplierSnapshot) agreesWith(p *profile) bool {
	conflicts := func(e *entry) bool {
		return e != nil && (e.IsBlocked() || p.iban+p.others != "" && !slices.ContainsFunc(e.Accounts, func(a masterdata.Account) bool {
			return a.Number == p.iban && a.Trusted && !a.Former && a.ValidUntil == ""
		}))
	}
	return !conflicts(k.numbered(p.number)) && !slices.ContainsFunc(p.keys, func(key string) bool { return slices.ContainsFunc(k.withKey(key), conflicts) })
}

// conflict checks one finished invoice of the group against the supplier list. date is the invoice's issue date in
// ISO format. reason is a new account, an expired account or a blocked supplier, and is empty if there is no
// conflict. account is the bank account concerned, if any.
func (s suspect) conflict(date string) (reason doc.ReasonCode, account string) {
	if !s.answered {
		switch account, standing := checkPayees(&s.listed, s.payees(), date); standing {
		case masterdata.Unknown:
			return doc.ReasonNewAccount, account
		case masterdata.Expired:
			return doc.ReasonExpiredAccount, account
		default:
		}
	}
	if s.listed.IsBlocked() {
		return doc.ReasonBlockedSupplier, ""
	}
	return "", ""
}

// conflicts lists the finished invoices in suspects that contradict the supplier list, up to maxConflicts, or
// returns nil if there are none. An invoice issued before its account expired is not a conflict.
func (b *Service) conflicts(suspects []suspect) *doc.SupplierConflicts {
	type ranked struct {
		doc.SupplierConflict
		blocked  int
		received int64
	}
	var all []ranked
	today := masterdata.Today()
	readEach(b, nil, suspects, func(_ *directory, s suspect) {
		reasonToday, accountToday := s.conflict(today)
		for id, invoice := range s.invoices {
			reason, account := reasonToday, accountToday
			if reason == doc.ReasonExpiredAccount && invoice.issued != "" {
				reason, account = s.conflict(invoice.issued)
			}
			c := ranked{received: invoice.received, SupplierConflict: doc.SupplierConflict{
				Document: id, Number: invoice.number, Issued: invoice.issued, Supplier: s.listed.Name, Reason: reason, Account: account,
			}}
			if reason == doc.ReasonBlockedSupplier {
				c.blocked = 1
			}
			if reason != "" {
				all = append(all, c)
			}
		}
	})
	if len(all) == 0 {
		return nil
	}
	slices.SortFunc(all, func(a, b ranked) int {
		return cmp.Or(a.blocked-b.blocked, cmp.Compare(b.received, a.received), cmp.Compare(a.Document, b.Document))
	})
	out := &doc.SupplierConflicts{Total: len(all)}
	for _, c := range all[:min(len(all), maxConflicts)] {
		out.Invoices = append(out.Invoices, c.SupplierConflict)
	}
	return out
}
