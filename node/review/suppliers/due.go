package suppliers

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// A fact that arrives later can withdraw the payment of a finished invoice, or end the wait of another. This file finds those
// invoices in memory. It only chooses which records are read; Findings decides.

// dueInvoices records what has changed since the last call of TakeDue. It is part of the history.
type dueInvoices struct {
	all       bool            // a cause of withdrawals has changed
	accounts  bool            // an account has been confirmed
	documents map[doc.ID]bool // that have a new revision
}

// setCauses enters the members of c that belong to a document other than a finished invoice, and notes what is due. The
// caller must hold h.mu.
func (h *history) setCauses(id doc.ID, c *contribution) {
	if h.rejected.byDoc[id] != c.rejectedAccount {
		h.rejected.set(id, c.rejectedAccount)
		h.due.all = true
	}
	if h.waiting.set(id, c.waiting) {
		h.due.all = true
	}
	if c.erased != nil {
		h.erased.add(id, *c.erased)
		h.due.all = h.due.all || c.erased.Account != ""
	}
	switch {
	case h.followed != nil:
		h.due.all = true // the initial scan
	case c.ordersPayment || c.waiting != nil:
		if h.due.documents == nil {
			h.due.documents = map[doc.ID]bool{}
		}
		h.due.documents[id] = true
	}
}

// markAllDue notes a change of the suppliers.
func (h *history) markAllDue() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.due.all = true
}

// TakeDue returns the sorted IDs of the invoices that must be decided again because of the changes since the last call, or
// because of any fact if all is set. It returns nothing until the suppliers are loaded.
func (b *Service) TakeDue(all bool) (ids []doc.ID) {
	if !b.loaded.Load() {
		return nil
	}
	h := b.history
	h.mu.Lock()
	due := h.due
	h.due = dueInvoices{}
	h.mu.Unlock()

	h.mu.RLock()
	candidates := slices.Collect(maps.Keys(due.documents))
	if due.all || all {
		candidates = slices.AppendSeq(candidates, maps.Keys(h.byDoc))
	}
	if due.all || all || due.accounts {
		candidates = slices.AppendSeq(candidates, maps.Keys(h.waiting.byDoc))
	}
	h.mu.RUnlock()

	mayBeWithdrawn := b.withdrawalTest()
	readEach(b, b.known.Load(), candidates, func(d *directory, id doc.ID) {
		p := h.byDoc[id]
		if p != nil && p.invoices[id].isWithdrawn || mayBeWithdrawn(d, id) || d.mayFinish(h.waiting.byDoc[id]) {
			ids = append(ids, id)
		}
	})
	slices.Sort(ids)
	return slices.Compact(ids)
}

// DiscardDue forgets the changes since the last call of TakeDue, on a node that leaves them to another.
func (b *Service) DiscardDue() {
	b.history.mu.Lock()
	defer b.history.mu.Unlock()
	b.history.due = dueInvoices{}
}

// mayFinish reports whether what w waits for may have happened. w may be nil.
func (d *directory) mayFinish(w *waitingDocument) bool {
	if w == nil || w.payee == "" || w.awaitsDocument {
		return w != nil && w.awaitsDocument
	}
	own := d.profileOf(w.supplier)
	_, isUnconfirmed := findUnconfirmed(own, w.payee, d.candidates(own))
	return !isUnconfirmed
}

// withdrawalTest returns a function that reports whether a fact may withdraw the payment of a finished invoice.
func (b *Service) withdrawalTest() func(d *directory, id doc.ID) bool {
	findRejection, isConcerned := b.rejectionFinder(), map[*profile]bool{}
	isRejected := func(account string) bool { return account != "" && findRejection(account, "") != "" }
	return func(d *directory, id doc.ID) bool {
		p := d.history.byDoc[id]
		if p == nil || !p.invoices[id].ordersPayment {
			return false
		}
		if _, ok := isConcerned[p]; !ok {
			isConcerned[p] = d.mayBeBlocked(p) || slices.ContainsFunc(append(p.accounts(), strings.Split(p.acceptedOnce, "\n")...), isRejected)
		}
		return isConcerned[p] || len(d.history.waiting.about(id, p.invoices[id].number)) > 0
	}
}

// mayBeBlocked reports whether a supplier that the profile p belongs to or matches is blocked.
func (d *directory) mayBeBlocked(p *profile) bool {
	if !d.listed.hasBlocked && !d.edited.hasBlocked {
		return false
	}
	isBlocked := func(e *entry) bool { return e != nil && e.IsBlocked() }
	return isBlocked(d.registered(d.owner(p))) ||
		slices.ContainsFunc(p.keys, func(key string) bool { return slices.ContainsFunc(d.withKey(key), isBlocked) })
}

// MayBeWithdrawn reports for each ID whether a fact may have withdrawn the payment of that finished invoice. It reads no
// record. Errors: Unavailable, if this node lacks acknowledged changes to the suppliers.
func (b *Service) MayBeWithdrawn(ctx context.Context, ids ...doc.ID) ([]bool, error) {
	if !b.loaded.Load() || b.isEdited() && b.reloadSuppliers(ctx) != nil {
		return nil, doc.Errorf(doc.Unavailable, "the list of suppliers is not loaded yet: try again in a moment")
	}
	found, test := make([]bool, 0, len(ids)), b.withdrawalTest()
	readEach(b, b.known.Load(), ids, func(d *directory, id doc.ID) { found = append(found, test(d, id)) })
	return found, nil
}
