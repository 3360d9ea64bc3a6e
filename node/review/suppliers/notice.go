package suppliers

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/review/decision"
)

// Field names and values of the notice document type, which covers payment reminders.
const (
	fieldNoticeKind = "paper"
	fieldAbout      = "about_invoice"

	noticeKindReminder = "reminder"
)

// systemActor is the actor recorded for revisions that the service creates automatically.
const systemActor = "worker"

// linkNotice links a notice, such as a payment reminder, to the invoices whose numbers it mentions. It stores the
// links in next, the notice's new revision. If a reminder refers to an invoice that never arrived, linkNotice adds
// a question for a reviewer, because the reminder is the only sign that the invoice was lost.
func (b *Service) linkNotice(next *doc.Record) error {
	next.Twins = slices.DeleteFunc(next.Twins, func(t doc.Duplicate) bool { return t.Answer == doc.TwinBeside })
	seller := invoiceFacts{Facts: next.Result.Facts()}
	numbers := next.Result.Values(fieldAbout)
	for _, number := range numbers {
		similar, err := b.cfg.Records.FindDuplicates(doc.Facts{Number: number})
		if err != nil {
			return fmt.Errorf("find the invoice of a notice: %w", err)
		}
		for _, s := range similar {
			if s.State == doc.StateFailed || s.State == doc.StateErased || s.Channel == sample.Channel || s.Facts == nil || seller.compareSupplier(invoiceFacts{Facts: *s.Facts}) == supplierDifferent {
				continue
			}
			if len(next.Twins) < maxSuspectedDuplicates {
				next.Twins = append(next.Twins, doc.Duplicate{ID: s.ID, Signs: []string{signNumber}, Answer: doc.TwinBeside})
			}
		}
	}
	kind := next.Result.Field(fieldNoticeKind)
	if len(next.Twins) > 0 || len(numbers) == 0 || kind == nil || kind.Value != noticeKindReminder {
		return nil
	}
	next.Twins = []doc.Duplicate{{Signs: []string{}}}
	return nil
}

// signalInvoiceArrived triggers a recheck of the reminders that wait for their invoice, if r is an invoice that is
// done or in review.
func (b *Service) signalInvoiceArrived(r doc.Record) {
	if r.Result == nil || r.Result.Type != doc.TypeBooked || r.State != doc.StateDone && r.State != doc.StateReview {
		return
	}
	select {
	case b.invoiceArrived <- struct{}{}:
	default: // a recheck is already pending
	}
}

// linkWaitingReminders links the reminders in review to invoices that arrived after them, so that no reviewer has
// to search for those invoices.
func (b *Service) linkWaitingReminders(ctx context.Context) error {
	q := doc.Query{Type: doc.TypeNotice, State: doc.StateReview, Limit: recentDocumentLimit, CountTo: 1}
	for more := true; more; more = q.Cursor != "" && ctx.Err() == nil {
		waiting, err := b.cfg.List.List(ctx, q)
		if err != nil {
			return err
		}
		for _, s := range waiting.Documents {
			if err := b.linkReminder(ctx, s.ID); err != nil {
				return err
			}
		}
		q.Cursor = waiting.Next
	}
	return nil
}

// linkReminder links reminder id to its invoice, if that has arrived, and appends the new revision.
func (b *Service) linkReminder(ctx context.Context, id doc.ID) error {
	r, err := b.cfg.Records.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound || err == nil && (r.State != doc.StateReview || !r.HasUnresolvedDuplicate()) {
		return nil
	}
	if err != nil {
		return err
	}
	next, err := r.Next(doc.StateReview, systemActor, now())
	if err != nil {
		return err
	}
	next.Twins = answeredDuplicates(next.Twins)
	if err := b.linkNotice(&next); err != nil || next.HasUnresolvedDuplicate() { // its invoice is still missing
		return err
	}
	if _, err = b.appendAnswer(ctx, next); doc.CodeOf(err) == doc.Conflict {
		return nil // another node or a reviewer was faster
	}
	return err
}

// answerNotice records a reviewer's decision about a reminder whose invoice never arrived: process it as the
// invoice, file it, or reject it because the invoice is missing.
func (b *Service) answerNotice(ctx context.Context, r doc.Record, answer doc.DuplicateResolution, by string) (doc.Record, error) {
	if !r.HasUnresolvedDuplicate() {
		return r, doc.Errorf(doc.Conflict, "document %s has no open question about a missing invoice", r.ID)
	}
	to := doc.StateReview
	switch answer.Answer {
	case doc.TwinBook:
		to = doc.StateQueued
	case doc.TwinMissing:
		to = doc.StateFailed
	case doc.TwinFile:
	default:
		return r, doc.Errorf(doc.Invalid, "answer %q: use book, file or missing", answer.Answer)
	}
	next, err := r.Next(to, by, now())
	if err != nil {
		return r, err
	}
	next.Once, next.Twins = answer.Once, withDuplicateAnswer(r.Twins, "", answer.Answer, by)
	switch answer.Answer {
	case doc.TwinBook:
		next.Type, next.Attempts, next.Twins = doc.TypeBooked, 0, nil
	case doc.TwinMissing:
		next.Reason = rejectionf("the invoice that it refers to was never received: please send invoice %s", first(r.Result.Values(fieldAbout)))
	}
	return b.decideAndAppend(ctx, next, decision.Request{Dismiss: true})
}
