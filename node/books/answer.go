package books

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/decision"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sight"
)

// sameAs is why a document is not booked that came before as another.
func sameAs(other doc.Record) *doc.Error {
	return rejected("it was delivered before: document %s", other.ID)
}

// replacedMark begins the reason of a document that was replaced by a correction.
const replacedMark = "it was replaced by a correction: document "

func replacedBy(id doc.ID) *doc.Error { return rejected(replacedMark+"%s", id) }

func rejected(format string, args ...any) *doc.Error {
	return &doc.Error{Code: doc.Invalid, Detail: doc.DetailRejected, Message: fmt.Sprintf(format, args...)}
}

// Answer takes what a person says: the same paper is not booked, a correction replaces the one before, and
// another paper counts by itself. Errors: NotFound, Conflict, Invalid.
func (b *Books) Answer(ctx context.Context, id doc.ID, a doc.TwinSaid, by string) (doc.Record, error) {
	r, first, err := b.current(ctx, id, a.Revision, a.Once)
	if err != nil || first {
		return r, err
	}
	if r.Result.Type == doc.TypeNotice {
		return b.answerNotice(ctx, r, a, by)
	}
	of := a.Of
	if i := slices.IndexFunc(r.Twins, func(t doc.Twin) bool { return t.Answer == "" }); of == "" && i >= 0 {
		of = r.Twins[i].ID
	}
	if of == "" || of == id {
		return r, doc.Errorf(doc.Conflict, "nobody asks whether document %s came before: name the other document with \"of\"", id)
	}
	other, err := b.cfg.Records.Get(ctx, of)
	if err != nil {
		return r, err
	}
	if gone := other.State == doc.StateFailed || other.State == doc.StateErased; gone && a.Answer == doc.TwinSame {
		return r, doc.Errorf(doc.Conflict, "document %s is not posted: one of the two must be", of)
	}
	next, err := r.Next(doc.StateReview, by, now())
	if err != nil {
		return r, err
	}
	next.Once = a.Once
	switch a.Answer {
	case doc.TwinSame:
		next.State, next.Reason, next.Assigned = doc.StateFailed, sameAs(other), nil
	case doc.TwinCorrection:
		if err := b.replace(ctx, other, id, by); err != nil {
			return r, err
		}
	case doc.TwinAnother:
	default:
		return r, doc.Errorf(doc.Invalid, "answer %q: use same, correction or another", a.Answer)
	}
	next.Twins = answer(next.Twins, of, a.Answer, by)
	next, err = b.write(ctx, next)
	if a.Answer == doc.TwinCorrection && err != nil {
		b.undoReplacement(ctx, of, id, by)
	}
	return next, err
}

// undoReplacement restores a replaced invoice if the answer that replaced it was not stored.
func (b *Books) undoReplacement(ctx context.Context, replaced, correction doc.ID, by string) {
	ctx, cancel := context.WithTimeout(sight.Whole(context.WithoutCancel(ctx)), erasedPatience)
	defer cancel()
	r, err := b.cfg.Records.Get(ctx, correction)
	if err == nil && said(r, replaced) != doc.TwinCorrection {
		err = b.restore(ctx, replaced, correction, by, decision.Request{})
	}
	if err != nil {
		b.log.Warn("cannot restore an invoice after its correction was refused; reprocess the invoice", "id", replaced, "error", err)
	}
}

// answer puts a person's answer into the list. Who says that a paper is another one looked at all that
// were asked about.
func answer(all []doc.Twin, of doc.ID, a doc.TwinAnswer, by string) []doc.Twin {
	at, out, found := now(), slices.Clone(all), false
	for i := range out {
		if found = found || out[i].ID == of; out[i].ID == of || out[i].Answer == "" && a == doc.TwinAnother {
			out[i].Answer, out[i].By, out[i].At = a, by, &at
		}
	}
	if !found {
		out = append(out, doc.Twin{ID: of, Signs: []string{}, Answer: a, By: by, At: &at})
	}
	return out
}

// write appends a revision that answers a question. The document is done if no other reason is left.
func (b *Books) write(ctx context.Context, next doc.Record) (doc.Record, error) {
	return b.decideAndAppend(ctx, next, decision.Request{})
}

// decideAndAppend has the state of next decided and appends next, whose values are those of the previous revision.
func (b *Books) decideAndAppend(ctx context.Context, next doc.Record, req decision.Request) (doc.Record, error) {
	if next.State != doc.StateReview {
		next.ReviewReasons = nil
	}
	if err := b.cfg.Decider.Decide(ctx, next, &next, req); err != nil {
		return next, err
	}
	seq, err := b.cfg.Records.Append(ctx, next)
	if err != nil {
		return next, err
	}
	return next, b.cfg.Records.Wait(ctx, seq)
}

// replace takes a document out of the books because another one corrects it. It may be repeated.
func (b *Books) replace(ctx context.Context, old doc.Record, by doc.ID, who string) error {
	if old.State == doc.StateFailed && old.Reason != nil && old.Reason.Message == replacedBy(by).Message {
		return nil
	}
	next, err := old.Next(doc.StateFailed, who, now())
	if err != nil {
		return err
	}
	next.Reason = replacedBy(by)
	seq, err := b.cfg.Records.Append(ctx, next)
	if err != nil {
		return err
	}
	return b.cfg.Records.Wait(ctx, seq)
}

// TakenBack undoes what an answer did that does not hold any more: what a correction replaced comes back, and an
// account is not trusted. now is the revision after before.
func (b *Books) TakenBack(ctx context.Context, before, now doc.Record) error {
	ctx = sight.Whole(ctx)
	var errs []error
	if p := before.Paid; p != nil && p.Answer == doc.AccountRight && (now.Paid == nil || now.Paid.Answer != doc.AccountRight) {
		errs = append(errs, b.vouch(ctx, before.Result.Facts(), p.Account, false))
	}
	for _, t := range before.Twins {
		if t.Answer == doc.TwinCorrection && said(now, t.ID) != doc.TwinCorrection {
			errs = append(errs, b.restore(ctx, t.ID, before.ID, now.By, decision.Request{}))
		}
	}
	return errors.Join(errs...)
}

// restore brings back a document that another one replaced, or was the same as.
func (b *Books) restore(ctx context.Context, id, by doc.ID, who string, req decision.Request) error {
	r, err := b.cfg.Records.Get(ctx, id)
	if doc.CodeOf(err) == doc.NotFound || err == nil && (r.State != doc.StateFailed || r.Reason == nil || !strings.Contains(r.Reason.Message, string(by))) {
		return nil // it has moved on
	}
	if err != nil {
		return err
	}
	next, err := r.Next(doc.StateReview, who, now())
	if err != nil {
		return err
	}
	next.Twins = slices.DeleteFunc(slices.Clone(next.Twins), func(t doc.Twin) bool { return t.ID == by })
	_, err = b.decideAndAppend(ctx, next, req)
	return err
}

// Erased has those asked again that were not booked because of a document that is erased now: it may be
// the only copy that is left.
func (b *Books) Erased(before doc.Record) {
	b.Changed(doc.Record{Arrival: doc.Arrival{ID: before.ID}, State: doc.StateErased})
	if before.Result == nil || before.State != doc.StateDone {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), erasedPatience)
	defer cancel()
	near, err := b.cfg.Records.Alike(before.Result.Facts())
	for _, s := range near {
		if s.State == doc.StateFailed && s.ID != before.ID {
			err = errors.Join(err, b.restore(ctx, s.ID, before.ID, before.By, decision.Request{Reopen: true}))
		}
	}
	if err != nil {
		b.log.Warn("cannot ask again about copies of an erased invoice: open them by hand", "id", before.ID, "error", err)
	}
}

// erasedPatience bounds how long copies of an erased invoice keep whoever erases it.
const erasedPatience = 20 * time.Second

// current gives the newest revision of a document; first says that this request made it already.
func (b *Books) current(ctx context.Context, id doc.ID, seen uint64, once string) (r doc.Record, first bool, err error) {
	r, err = b.cfg.Records.Get(ctx, id)
	switch {
	case err != nil:
	case once != "" && r.Once == once:
		return r, true, nil
	case seen != 0 && seen != r.Revision:
		err = doc.Errorf(doc.Conflict, "document %s has since been changed by %s (it is at revision %d now): reload it", id, r.By, r.Revision)
	case r.Result == nil:
		err = doc.Errorf(doc.Conflict, "document %s has not been read yet", id)
	}
	return r, false, err
}
