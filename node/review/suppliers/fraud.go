package suppliers

import (
	"context"
	"slices"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// rejectedAccount returns the account because of which a reviewer has rejected r as fraud, or "".
func rejectedAccount(r doc.Record) string {
	if r.State != doc.StateFailed || r.Paid == nil || r.Paid.Answer != doc.AccountFraud || r.Paid.Missing {
		return ""
	}
	return r.Paid.Account
}

// rejectedAccounts holds the accounts of the documents that are rejected as fraud. It is part of the history, so
// reopening such a document removes its account. An erasure replaces the account by a fraud mark; see erased.go.
type rejectedAccounts struct {
	byDoc map[doc.ID]string
	byKey map[string][]doc.ID // by masterdata.AccountKey, in the order of the IDs
}

// set replaces the rejected account of a document. An empty account removes it.
func (x *rejectedAccounts) set(id doc.ID, account string) {
	if old, ok := x.byDoc[id]; ok {
		key := masterdata.AccountKey(old)
		if x.byKey[key] = slices.DeleteFunc(x.byKey[key], func(other doc.ID) bool { return other == id }); len(x.byKey[key]) == 0 {
			delete(x.byKey, key)
		}
		delete(x.byDoc, id)
	}
	if account == "" {
		return
	}
	if x.byDoc == nil {
		x.byDoc, x.byKey = map[doc.ID]string{}, map[string][]doc.ID{}
	}
	key := masterdata.AccountKey(account)
	at, _ := slices.BinarySearch(x.byKey[key], id)
	x.byDoc[id], x.byKey[key] = account, slices.Insert(x.byKey[key], at, id)
}

// find returns a document other than except that was rejected because of account, or "".
func (x *rejectedAccounts) find(account string, except doc.ID) doc.ID {
	for _, id := range x.byKey[masterdata.AccountKey(account)] {
		if id != except && masterdata.SameAccount(x.byDoc[id], account) {
			return id
		}
	}
	return ""
}

// rejectionFinder returns a function that finds a document other than except, stored or erased, that was rejected as fraud
// because of an account. The history must be locked while it is called.
func (b *Service) rejectionFinder() func(account string, except doc.ID) doc.ID {
	hashers, removed := sync.OnceValue(b.loadHashers), b.known.Load().removedMarks
	return func(account string, except doc.ID) doc.ID {
		if id := b.history.rejected.find(account, except); id != "" || len(b.history.erased.marks) == 0 {
			return id
		}
		return b.history.erased.findMark(hashers(), account, removed)
	}
}

// withRejection returns the question about an account on the document id that a reviewer has rejected as fraud on
// another document, whoever the supplier is. If there is no such account, it returns q, the document's other question,
// which may be nil. own and candidates are the document's details and its possible suppliers.
func (b *Service) withRejection(q *doc.AccountVerification, id doc.ID, own *profile, candidates []candidate) *doc.AccountVerification {
	var accounts []string
	for _, a := range own.supplier.Accounts {
		accounts = append(accounts, a.Number)
	}
	if q != nil && !q.Missing {
		accounts = append(accounts, q.Account)
	}
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	find := b.rejectionFinder()
	for _, account := range accounts {
		if other := find(account, id); other != "" {
			supplier := candidate{Supplier: own.supplier}
			if supplier.Accounts = nil; len(candidates) > 0 {
				supplier = candidates[0]
			}
			q = supplier.question(account, nil)
			q.RejectedWith = other
			break
		}
	}
	return q
}

// replacedAccountQuestion returns the question about the account of r, if r replaces an invoice that had other
// accounts and no possible supplier has the account on file. The replaced invoice has left the history, so a forged
// correction of a supplier's only invoice would otherwise count as a first invoice.
func (b *Service) replacedAccountQuestion(r doc.Record, own *profile, candidates []candidate) *doc.AccountVerification {
	if slices.ContainsFunc(candidates, func(c candidate) bool { return len(c.Accounts) > 0 }) {
		return nil
	}
	for _, t := range r.Twins {
		if t.Answer != doc.TwinCorrection {
			continue
		}
		replaced, err := b.cfg.Records.Get(context.Background(), t.ID)
		if err != nil || replaced.Result == nil || rejectedAccount(replaced) != "" {
			continue // erased in the meantime
		}
		var earlier candidate
		b.read(b.known.Load(), func(d *directory) { earlier.Supplier = d.profileOf(observe(replaced)).supplier })
		if q := earlier.accountQuestion(own, r.Paid, true); q != nil {
			return q
		}
	}
	return nil
}
