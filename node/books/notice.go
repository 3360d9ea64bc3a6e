package books

import (
	"context"
	"fmt"
	"slices"

	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
)

// Fields of a notice.
const (
	fieldPaper = "paper"
	fieldAbout = "about_invoice"

	paperReminder = "reminder"
)

// byBooks is who made a revision that nobody asked for.
const byBooks = "worker"

// file puts a notice beside the invoices that it is about. A reminder of one that never came waits for a
// person: it is the only sign that an invoice was lost.
func (b *Books) file(next *doc.Record) error {
	next.Twins = slices.DeleteFunc(next.Twins, func(t doc.Twin) bool { return t.Answer == doc.TwinBeside })
	seller := paper{Facts: next.Result.Facts()}
	numbers := next.Result.Values(fieldAbout)
	for _, number := range numbers {
		near, err := b.cfg.Records.Alike(doc.Facts{Number: number})
		if err != nil {
			return fmt.Errorf("look for the invoice of a notice: %w", err)
		}
		for _, s := range near {
			if s.State == doc.StateFailed || s.State == doc.StateErased || s.Facts == nil || seller.seller(paper{Facts: *s.Facts}) == twoSellers {
				continue
			}
			if len(next.Twins) < mostAsked {
				next.Twins = append(next.Twins, doc.Twin{ID: s.ID, Signs: []string{signNumber}, Answer: doc.TwinBeside})
			}
		}
	}
	kind := next.Result.Field(fieldPaper)
	if len(next.Twins) > 0 || len(numbers) == 0 || kind == nil || kind.Value != paperReminder {
		return nil
	}
	next.Twins = []doc.Twin{{Signs: []string{}}}
	return nil
}

// invoiceCame has reminders that wait for their invoice looked at again, where r may be one.
func (b *Books) invoiceCame(r doc.Record) {
	if r.Result == nil || r.Result.Type != doc.TypeBooked || r.State != doc.StateDone && r.State != doc.StateReview {
		return
	}
	select {
	case b.came <- struct{}{}:
	default: // they will be
	}
}

// fileReminders files reminders beside invoices that came after them: nobody needs to look for these any more.
func (b *Books) fileReminders(ctx context.Context) error {
	q := doc.Query{Type: doc.TypeNotice, State: doc.StateReview, Limit: lookedAt, CountTo: 1}
	for more := true; more; more = q.Cursor != "" && ctx.Err() == nil {
		waiting, err := b.cfg.List.List(ctx, q)
		if err != nil {
			return err
		}
		for _, s := range waiting.Documents {
			if err := b.fileReminder(ctx, s.ID); err != nil {
				return err
			}
		}
		q.Cursor = waiting.Next
	}
	return nil
}

func (b *Books) fileReminder(ctx context.Context, id doc.ID) error {
	r, err := b.cfg.Records.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound || err == nil && (r.State != doc.StateReview || !r.Doubled()) {
		return nil
	}
	if err != nil {
		return err
	}
	next, err := r.Next(doc.StateReview, byBooks, now())
	if err != nil {
		return err
	}
	next.Twins = answered(next.Twins)
	if err := b.file(&next); err != nil || next.Doubled() { // its invoice is still missing
		return err
	}
	if _, err = b.write(ctx, next); doc.CodeOf(err) == doc.Conflict {
		return nil // another member, or a person, was faster
	}
	return err
}

// answerNotice takes what a person says of a reminder whose invoice never came.
func (b *Books) answerNotice(ctx context.Context, r doc.Record, a doc.TwinSaid, by string) (doc.Record, error) {
	if !r.Doubled() {
		return r, doc.Errorf(doc.Conflict, "nobody asks about document %s", r.ID)
	}
	to := doc.StateReview
	switch a.Answer {
	case doc.TwinBook:
		to = doc.StateQueued
	case doc.TwinMissing:
		to = doc.StateFailed
	case doc.TwinFile:
	default:
		return r, doc.Errorf(doc.Invalid, "answer %q: use book, file or missing", a.Answer)
	}
	next, err := r.Next(to, by, now())
	if err != nil {
		return r, err
	}
	next.Once, next.Twins = a.Once, answer(r.Twins, "", a.Answer, by)
	switch a.Answer {
	case doc.TwinBook:
		next.Type, next.Attempts, next.Twins = doc.TypeBooked, 0, nil
	case doc.TwinMissing:
		next.Reason = rejected("the invoice that it is about never came: please send invoice %s", first(r.Result.Values(fieldAbout)))
	}
	return b.decideAndAppend(ctx, next, decision.Request{Dismiss: true})
}
