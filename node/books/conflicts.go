package books

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/site"
	"github.com/recto-edge/recto/node/extract/value"
)

// maxConflicts bounds the conflicts that are listed one by one.
const maxConflicts = 500

// overview is the sorted list of all suppliers. It is cached until the suppliers, the history or the date change.
type overview struct {
	known    *known
	version  uint64
	date     string
	entries  []*entry
	unproven int
	suspects []suspect
}

// suspect is a profile that contradicts a registered supplier today.
type suspect struct {
	*profile
	listed site.Supplier
}

// overview returns the current overview.
func (b *Books) overview(d *directory) *overview {
	if v := b.cached.Load(); v != nil && v.known == d.known && v.version == d.history.version && v.date == site.Today() {
		return v
	}
	v := &overview{known: d.known, version: d.history.version, date: site.Today(), suspects: d.suspects()}
	owned := map[string][]*profile{}
	for _, p := range d.history.profiles {
		if p.id != "" {
			owned[d.owner(p)] = append(owned[d.owner(p)], p)
		}
	}
	for id, profiles := range owned {
		sortProfiles(profiles)
		if e := d.visible(id, profiles); e != nil {
			e.sortKey = value.Squash(e.Name)
			v.entries = append(v.entries, e)
		}
	}
	for _, x := range []*index{d.edited, d.listed} {
		for at := range x.entries {
			if e := &x.entries[at]; owned[e.id] == nil && (x == d.edited || !d.hidden[at]) {
				v.entries = append(v.entries, e)
			}
		}
	}
	for _, e := range v.entries {
		if unproven(e.Supplier) {
			v.unproven++
		}
	}
	slices.SortFunc(v.entries, func(a, b *entry) int {
		return cmp.Or(strings.Compare(a.sortKey, b.sortKey), strings.Compare(a.id, b.id))
	})
	b.cached.Store(v)
	return v
}

// suspects returns the profiles whose supplier is blocked, or whose account the registered suppliers contradict.
func (d *directory) suspects() []suspect {
	if len(d.listed.entries)+len(d.edited.entries) == 0 {
		return nil
	}
	var out []suspect
	today := site.Today()
	registered := &directory{known: d.known, history: d.history, counts: func(*profile) bool { return false }}
	for _, p := range d.history.profiles {
		var found *suspect
		for _, c := range registered.candidates(p) {
			s := suspect{p, c.Supplier}
			s.listed.Accounts = slices.Concat(c.Accounts, p.supplier.Accounts) // seen, unless the list says otherwise
			if reason, account := s.conflict(today); account != "" || reason != "" && found == nil {
				found = &s
			}
		}
		if found != nil {
			out = append(out, *found)
		}
	}
	return out
}

// conflict returns what contradicts the list on an invoice with the given date, if anything.
func (s suspect) conflict(date string) (reason doc.ReasonCode, account string) {
	if !s.answered {
		switch account, standing := checkPayees(&s.listed, s.payees(), date); standing {
		case site.Unknown:
			return doc.ReasonNewAccount, account
		case site.Expired:
			return doc.ReasonExpiredAccount, account
		default:
		}
	}
	if s.listed.IsBlocked() {
		return doc.ReasonBlockedSupplier, ""
	}
	return "", ""
}

// conflictsOf lists the invoices of suspects. An invoice from before its account expired is no conflict.
// The history must be locked for reading.
func conflictsOf(suspects []suspect) *doc.SupplierConflicts {
	type ranked struct {
		doc.SupplierConflict
		blocked  int
		received int64
	}
	var all []ranked
	today := site.Today()
	for _, s := range suspects {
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
	}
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
