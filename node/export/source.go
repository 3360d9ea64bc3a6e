package export

import (
	"context"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/sys/lag"
)

// Store reads documents as they are stored.
type Store interface {
	Documents
	Lists
	// Revisions returns all revisions of a document, oldest first.
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
}

// Source is a Store whose Get and Select return documents as they may be exported; see derive.ForExport. Every export
// of values reads through it, so that none contains a stale amount.
type Source struct {
	Store
	Types    Types
	Payments doc.PaymentPolicy
	// Withdrawals finds the finished invoices whose payment has been withdrawn. It may be nil.
	Withdrawals Withdrawals
}

// Withdrawals knows the facts that withdraw the payment of finished invoices.
type Withdrawals interface {
	// Of returns the value of r.Withdrawals. Errors: Unavailable.
	Of(ctx context.Context, r doc.Record) ([]doc.ReviewReason, error)
	// MayConcern reports for each ID whether Of may return a reason. It reads no record. Errors: Unavailable.
	MayConcern(ctx context.Context, ids ...doc.ID) ([]bool, error)
}

// Get returns the latest revision of a document. Errors: NotFound.
func (s Source) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	r, err := s.Store.Get(ctx, id)
	if err != nil {
		return r, err
	}
	found := []doc.Record{r}
	err = s.prepare(ctx, found)
	return found[0], err
}

// Select implements Documents.
func (s Source) Select(ctx context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	found, last, err := s.Store.Select(ctx, q, after, limit)
	if err != nil {
		return nil, "", err
	}
	return found, last, s.prepare(ctx, found)
}

// prepare replaces each of records by its form for exports.
func (s Source) prepare(ctx context.Context, records []doc.Record) error {
	all, err := s.Types.List(ctx)
	if err != nil {
		return fmt.Errorf("list the document types: %w", err)
	}
	for i, r := range records {
		records[i] = derive.ForExport(all, s.Payments.Apply(r))
		records[i].Behind = lag.IsBehind(ctx)
		if s.Withdrawals == nil {
			continue
		}
		if records[i].Withdrawals, err = s.Withdrawals.Of(ctx, r); err != nil {
			return err
		}
	}
	return nil
}

// Index finds stored documents without decoding them.
type Index interface {
	// SelectExcept is like Documents.Select, but returns only the IDs of the matching documents for which isKnown is true.
	SelectExcept(ctx context.Context, q doc.Query, after doc.ID, limit int, isKnown func(doc.ID) bool) (
		found []doc.Record, known []doc.ID, last doc.ID, err error)
	// Stamps returns a number for each document that changes whenever its record does, or 0 if there is none. It ignores
	// access scopes.
	Stamps(ctx context.Context, ids []doc.ID) ([]uint64, error)
}

// IndexedSource is a Source with the Index of its Store.
type IndexedSource struct {
	Source
	Index
}

// SelectExcept implements Index, and returns documents as they may be exported.
func (s IndexedSource) SelectExcept(ctx context.Context, q doc.Query, after doc.ID, limit int, isKnown func(doc.ID) bool) (
	found []doc.Record, known []doc.ID, last doc.ID, err error,
) {
	if found, known, last, err = s.Index.SelectExcept(ctx, q, after, limit, isKnown); err != nil {
		return nil, nil, "", err
	}
	return found, known, last, s.prepare(ctx, found)
}

// Stamps implements Index. An invoice whose payment may be withdrawn has the stamp 0, because that can change without a new
// revision.
func (s IndexedSource) Stamps(ctx context.Context, ids []doc.ID) ([]uint64, error) {
	stamps, err := s.Index.Stamps(ctx, ids)
	if err != nil || s.Withdrawals == nil {
		return stamps, err
	}
	concerned, err := s.Withdrawals.MayConcern(ctx, ids...)
	for i, isConcerned := range concerned {
		if isConcerned {
			stamps[i] = 0
		}
	}
	return stamps, err
}
