package review

import (
	"context"
	"errors"
	"fmt"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

// ReopenAfterRejection reopens the invoices that relied on the answers of an invoice which the revision r has rejected:
// r itself, or an invoice that r replaces as a correction. If r itself is rejected, the documents that it displaced are
// restored. It does nothing for any other revision, and may be repeated.
func (s *Service) ReopenAfterRejection(ctx context.Context, r doc.Record) error {
	ctx = accessscope.Unrestricted(context.WithoutCancel(ctx))
	withdraw := func(invoice doc.Record) error {
		if invoice.State != doc.StateFailed || invoice.Reason == nil || invoice.Reason.Detail != doc.DetailRejected {
			return nil
		}
		return s.withdrawAnswers(ctx, invoice, r.By)
	}
	errs := []error{withdraw(r)}
	if s.Books != nil {
		errs = append(errs, s.Books.RestoreDisplaced(ctx, r, func(id doc.ID, change func() error) error { return auditChange(ctx, id, change) }))
	}
	for _, other := range r.Twins {
		if other.Answer != doc.TwinCorrection {
			continue
		}
		if replaced, err := s.Records.Get(ctx, other.ID); doc.CodeOf(err) != doc.NotFound {
			errs = append(errs, err, withdraw(replaced))
		}
	}
	return errors.Join(errs...)
}

// withdrawAnswers reopens the invoices whose questions were answered by the reviews of r, an invoice that the user by has
// rejected.
func (s *Service) withdrawAnswers(ctx context.Context, r doc.Record, by string) error {
	if r.Result == nil || r.Review == nil || r.Review.Type != doc.TypeBooked {
		return nil
	}
	t, err := s.Types.Get(ctx, doc.TypeBooked)
	if err == nil {
		r.By = by
		u := undoneReview{docType: t, at: r.ReceivedAt, model: templateModel(r.ID), keepsValues: true}
		err = s.reopenFromSuppliers(ctx, u, r, r.Result.SellerName())
	}
	if err != nil {
		return fmt.Errorf("reopen the invoices that relied on the answers of document %s: %w", r.ID, err)
	}
	return nil
}
