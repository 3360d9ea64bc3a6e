package suppliers

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/result/identity"
	"github.com/recto-edge/recto/node/store/setting"
)

// An erasure must not make a paid invoice or a fraudulent account payable again. So the tombstone of such a document has
// keyed hashes of it. They are written with the erasure, and are replicated, archived and restored with it.

// tombstone is what the history knows of an erased document.
type tombstone struct {
	doc.ErasedHashes
	at time.Time
}

// erasedDocuments finds tombstones by their hashes. It is part of the history, and only grows.
type erasedDocuments struct {
	marks []doc.FraudMark
	ids   []doc.ID // of invoices
	known map[doc.ID]bool

	searching sync.Mutex     // a search may sort an index, and readers share the lock of the history
	accounts  identity.Index // by position in marks
	invoices  identity.Index // by position in ids
}

// add enters a tombstone, unless it is known. Hashes that cannot be decoded match nothing.
func (x *erasedDocuments) add(id doc.ID, t tombstone) {
	if x.known[id] {
		return
	}
	if x.known == nil {
		x.known = map[doc.ID]bool{}
	}
	x.known[id] = true
	var hashes identity.Identity
	if t.Account != "" && hashes.UnmarshalText([]byte(t.Account)) == nil {
		x.accounts.Add(len(x.marks), hashes)
		x.marks = append(x.marks, doc.FraudMark{Document: id, ErasedAt: t.at})
	}
	if t.Invoice != "" && hashes.UnmarshalText([]byte(t.Invoice)) == nil {
		x.invoices.Add(len(x.ids), hashes)
		x.ids = append(x.ids, id)
	}
}

// findMark returns an erased document that was rejected as fraud because of account, and is not among removed, or "".
func (x *erasedDocuments) findMark(hashers []*identity.Hasher, account string, removed []doc.ID) doc.ID {
	x.searching.Lock()
	defer x.searching.Unlock()
	for _, h := range hashers {
		for i := range x.accounts.Strong(h.OfAccount(account)) {
			if id := x.marks[i].Document; !slices.Contains(removed, id) {
				return id
			}
		}
	}
	return ""
}

// findInvoices returns the sorted IDs of the erased invoices that match a probe. The number alone matches only if the
// supplier has not reused it.
func (x *erasedDocuments) findInvoices(probe identity.Probe) (ids []doc.ID) {
	x.searching.Lock()
	defer x.searching.Unlock()
	found := slices.Collect(x.invoices.Strong(probe.Hashes))
	if sameNumber := slices.Compact(slices.Sorted(x.invoices.Weak(probe))); len(sameNumber) == 1 {
		found = append(found, sameNumber...)
	}
	for _, i := range found {
		ids = append(ids, x.ids[i])
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// loadHashers returns a hasher for each key of the stored hashes.
func (b *Service) loadHashers() []*identity.Hasher {
	hashers, err := b.cfg.Hashers(context.Background(), false)
	if err != nil {
		b.log.Error("cannot compare a document with erased invoices and fraud marks", "error", err)
	}
	return hashers
}

// HashErased returns the hashes for the tombstone that follows r, or nil if nothing of r must be remembered. isExported
// reports whether an export batch contains r. Errors: Unavailable.
func (b *Service) HashErased(ctx context.Context, r doc.Record, isExported bool) (*doc.ErasedHashes, error) {
	account := rejectedAccount(r)
	mayBePaid, err := b.mayBePaid(ctx, r, isExported)
	if err != nil || account == "" && !mayBePaid {
		return nil, err
	}
	hashers, err := b.cfg.Hashers(ctx, true)
	if err != nil {
		return nil, fmt.Errorf("hash document %s for its erasure: %w", r.ID, err)
	}
	encode := func(id identity.Identity) string {
		text, _ := id.MarshalText() // never fails
		return string(text)
	}
	var hashes doc.ErasedHashes
	if account != "" {
		hashes.Account = encode(hashers[0].OfAccount(account))
	}
	if mayBePaid {
		hashes.Invoice = encode(hashers[0].Of(r))
	}
	return &hashes, nil
}

// mayBePaid reports whether r is an invoice that was exported, or that has been finished and is not rejected.
func (b *Service) mayBePaid(ctx context.Context, r doc.Record, isExported bool) (bool, error) {
	isFinished := func(r doc.Record) bool { return r.State == doc.StateDone && !r.PaymentUnchecked }
	switch {
	case r.Result == nil || r.Result.Type != doc.TypeBooked || r.Channel == sample.Channel:
		return false, nil
	case isExported || isFinished(r):
		return true, nil
	case r.Reason.AsRejection().Code != "":
		return false, nil
	}
	revisions, err := b.cfg.Records.Revisions(ctx, r.ID)
	return slices.ContainsFunc(revisions, isFinished), err
}

// erasedInvoiceReasons returns a reason for review if r repeats an erased invoice that may have been paid. There is none
// once r is approved or finished, or if a reviewer has compared the two before the erasure.
func (b *Service) erasedInvoiceReasons(r doc.Record) []doc.ReviewReason {
	if r.Result == nil || r.Result.Type != doc.TypeBooked || r.IsApproved() && !r.Review.InBulk {
		return nil
	}
	b.history.mu.RLock()
	defer b.history.mu.RUnlock()
	if len(b.history.erased.ids) == 0 || b.history.byDoc[r.ID] != nil {
		return nil
	}
	var probe identity.Probe
	for _, h := range b.loadHashers() {
		probe = probe.Merge(h.Probe(r, h.Of(r), b.MasterData()))
	}
	for _, id := range b.history.erased.findInvoices(probe) {
		if !slices.Contains(identity.Answered(r, doc.TwinAnother, doc.TwinCorrection), id) {
			return []doc.ReviewReason{{Code: doc.ReasonErasedInvoice, Value: string(id)}}
		}
	}
	return nil
}

// FraudMarks returns the fraud marks of erased documents, newest first.
func (b *Service) FraudMarks() []doc.FraudMark {
	removed := b.known.Load().removedMarks
	b.history.mu.RLock()
	marks := append([]doc.FraudMark{}, b.history.erased.marks...)
	b.history.mu.RUnlock()
	marks = slices.DeleteFunc(marks, func(m doc.FraudMark) bool { return slices.Contains(removed, m.Document) })
	slices.SortFunc(marks, func(a, b doc.FraudMark) int {
		return cmp.Or(b.ErasedAt.Compare(a.ErasedAt), cmp.Compare(a.Document, b.Document))
	})
	return marks
}

func (b *Service) hasFraudMark(id doc.ID) bool {
	return slices.ContainsFunc(b.FraudMarks(), func(m doc.FraudMark) bool { return m.Document == id })
}

// RemoveFraudMark takes back the rejection as fraud of the erased document id. Errors: NotFound, Unavailable.
func (b *Service) RemoveFraudMark(ctx context.Context, id doc.ID) error {
	if !b.hasFraudMark(id) {
		return doc.Errorf(doc.NotFound, "document %s has no fraud mark: if it is not erased, reopen it instead", id)
	}
	err := b.storedRemovedMarks().Update(ctx, func(removed []doc.ID, _ uint64, err error) ([]doc.ID, error) { return append(removed, id), err })
	if err != nil {
		return err
	}
	return b.reloadSuppliers(ctx)
}

// storedRemovedMarks returns the erased documents whose fraud marks were removed, in the control state.
func (b *Service) storedRemovedMarks() setting.Setting[[]doc.ID] {
	return setting.New[[]doc.ID](b.cfg.State, stateKind, keyRemovedFraudMarks)
}
