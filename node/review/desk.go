package review

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
)

// Move is what a person does with a document beside saying what its values are.
type Move struct {
	Revision uint64 // that the person looked at; 0: whichever is newest
	Once     string // names the request: sent again, it changes nothing
	By       string
}

// Reasons are why a person rejects a document, with the sentence that its sender reads.
var Reasons = map[string]string{
	"unreadable": "it cannot be read",
	"incomplete": "a part of it is missing",
	"duplicate":  "it was delivered before",
	"not_ours":   "it is not meant for us",
	"other":      "a person rejected it",
}

// maxNote bounds a note in bytes.
const maxNote = 1000

// Reject ends the work on a document that is of no use, with a reason and perhaps a note. Errors:
// NotFound, Conflict, Invalid.
func (s *Service) Reject(ctx context.Context, id doc.ID, m Move, reason, note string) (doc.Record, error) {
	why, ok := Reasons[reason]
	if !ok {
		return doc.Record{}, doc.Errorf(doc.Invalid, "reason %q: use unreadable, incomplete, duplicate, not_ours or other", reason)
	}
	if note = strings.TrimSpace(note); len(note) > maxNote {
		return doc.Record{}, doc.Errorf(doc.Invalid, "the note is longer than %d bytes", maxNote)
	}
	if note != "" {
		why += ": " + note
	}
	return s.move(ctx, id, m, func(now doc.Record) (doc.Record, error) {
		next, err := now.Next(doc.StateFailed, m.By, time.Now().UTC())
		next.Reason = &doc.Error{Code: doc.Invalid, Detail: doc.DetailRejected, Message: why}
		return next, err
	})
}

// Assign hands a document that waits for a look on to a user or a role, with a note; to nobody: it is
// everybody's again. Errors: NotFound, Conflict (it does not wait for a look), Invalid.
func (s *Service) Assign(ctx context.Context, id doc.ID, m Move, to, note string) (doc.Record, error) {
	to, note = strings.TrimSpace(to), strings.TrimSpace(note)
	if len(to) > 63 || len(note) > maxNote {
		return doc.Record{}, doc.Errorf(doc.Invalid, "a name has at most 63 bytes, a note %d", maxNote)
	}
	return s.move(ctx, id, m, func(now doc.Record) (doc.Record, error) {
		if now.State != doc.StateReview {
			return now, doc.Errorf(doc.Conflict, "document %s is %s: only one that waits for a look can be handed on", id, now.State)
		}
		next, err := now.Next(doc.StateReview, m.By, time.Now().UTC())
		next.Assigned = nil
		if to != "" {
			next.Assigned = &doc.Assignment{To: to, Note: note, By: m.By, At: next.UpdatedAt}
		}
		return next, err
	})
}

// Reopen takes back what a person said last: the document is again as it was before, with its values, rows and
// state, and what was learned from it is forgotten. One that no person settled waits for a look as it is.
// Errors: NotFound, Conflict.
func (s *Service) Reopen(ctx context.Context, id doc.ID, m Move) (doc.Record, error) {
	var before doc.Record
	next, err := s.move(ctx, id, m, func(now doc.Record) (doc.Record, error) {
		if now.Result == nil {
			return now, notReadYet(now)
		}
		before = now
		revisions, err := s.Records.Revisions(ctx, id)
		if err != nil {
			return now, err
		}
		next, err := now.Next(doc.StateReview, m.By, time.Now().UTC())
		if err != nil {
			return now, err
		}
		unanswer(&next)
		old := beforeDecision(revisions, now)
		if old != nil {
			next.Type, next.Result, next.Review, next.Cut, next.Assigned = old.Type, old.Result, old.Review, old.Cut, old.Assigned
			next.Twins, next.Paid, next.Looks, next.Safeguards = old.Twins, old.Paid, old.Looks, old.Safeguards
		}
		// A document that was done before is done again only if nothing speaks against it today.
		err = s.Decider.Decide(ctx, next, &next, decision.Request{Reopen: old == nil || old.State != doc.StateDone})
		return next, err
	})
	if err == nil && before.Review != nil && (next.Review == nil || !next.Review.At.Equal(before.Review.At)) {
		s.Learner.TakenBack(before)
	}
	if err == nil && before.Result != nil {
		err = s.takenBack(ctx, before, next)
	}
	return next, err
}

// beforeDecision gives the revision that a person decided on last, to make a document what it is now: nil where
// nobody did, or where it was read again since.
func beforeDecision(revisions []doc.Record, now doc.Record) *doc.Record {
	first := len(revisions)
	for first > 0 && revisions[first-1].Result != nil && revisions[first-1].State.Settled() {
		first--
	}
	// What stands since the document was read last, the newest at the end.
	since := slices.DeleteFunc(slices.Clone(revisions[first:]), func(r doc.Record) bool { return r.Revision >= now.Revision })
	if now.State != doc.StateFailed {
		since = slices.DeleteFunc(since, func(r doc.Record) bool { return r.State == doc.StateFailed })
	}
	i := len(since)
	switch {
	case now.State == doc.StateFailed:
		for i > 0 && since[i-1].State == doc.StateFailed {
			i--
		}
	case now.Assigned != nil && now.Assigned.At.Equal(now.UpdatedAt): // it was handed on
	case now.Review == nil:
		return nil
	default: // this word may have been put back already, after another one
		i = slices.IndexFunc(since, func(r doc.Record) bool { return sameReview(r.Review, now.Review) })
		if i < 0 {
			i = len(since)
		}
	}
	if i == 0 {
		return nil
	}
	return &since[i-1]
}

// sameReview says whether two revisions stand on the same word of a person.
func sameReview(a, b *doc.Review) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.At.Equal(b.At)
}

// move makes the next revision of a document and waits until this member's list knows it.
func (s *Service) move(ctx context.Context, id doc.ID, m Move, next func(doc.Record) (doc.Record, error)) (doc.Record, error) {
	now, first, err := s.current(ctx, id, m.Revision, m.Once)
	if err != nil || first != nil {
		return given(first), err
	}
	rec, err := next(now)
	if err != nil {
		return doc.Record{}, err
	}
	rec.Once = m.Once
	defer s.Learner.Reviewing(id)()
	seq, err := s.Records.Append(ctx, rec)
	if err != nil {
		return s.first(ctx, id, m.Once, err)
	}
	return rec, s.Records.Wait(ctx, seq)
}
