package keep

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// self names what is erased by itself, as records name who did something.
const self = "keeping"

// notice is how long what goes by itself can be seen before.
const notice = 30 * 24 * time.Hour

// over is the day before which documents arrived whose time is over.
func over(r doc.KeepRule, now time.Time) time.Time {
	return time.Date(now.UTC().Year()-r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// Outlook says for each rule what is due, and what comes due next.
func (k *Keeper) Outlook(ctx context.Context) ([]doc.KeepOutlook, error) {
	return k.outlook(ctx, time.Now())
}

func (k *Keeper) outlook(ctx context.Context, now time.Time) ([]doc.KeepOutlook, error) {
	s, _, err := k.rules()
	if err != nil {
		return nil, err
	}
	out := []doc.KeepOutlook{}
	for _, r := range s.Rules {
		o := doc.KeepOutlook{KeepRule: r, OverTo: over(r, now)}
		if r.Years > 0 {
			if o.Over, err = k.count(ctx, s.Keeping, r.Type, time.Time{}, o.OverTo); err != nil {
				return nil, err
			}
			if o.Next, err = k.count(ctx, s.Keeping, r.Type, o.OverTo, o.OverTo.AddDate(1, 0, 0)); err != nil {
				return nil, err
			}
		}
		if r.Erase {
			o.ErasedAt = nextErasure(s.Since[r.Type], o.Over > 0, now)
		}
		out = append(out, o)
	}
	return out, nil
}

// nextErasure says when a rule that was set at some time erases next: a month after that, and a month after each year's end.
func nextErasure(since time.Time, due bool, now time.Time) time.Time {
	first, year := since.Add(notice), time.Date(now.UTC().Year(), 1, 1, 0, 0, 0, 0, time.UTC)
	if due && first.After(now) {
		return first
	}
	if !due || !year.Add(notice).After(now) {
		year = year.AddDate(1, 0, 0)
	}
	return year.Add(notice)
}

// count counts the documents of a rule that arrived in some time.
func (k *Keeper) count(ctx context.Context, s doc.Keeping, typ string, since, until time.Time) (n int, err error) {
	matched := func(typ string, state doc.State) int {
		list, failed := k.cfg.Documents.List(ctx, doc.Query{Type: typ, State: state, Since: since, Until: until, Limit: 1})
		err = cmp.Or(err, failed)
		return list.Matched
	}
	if typ != all {
		n = matched(typ, "")
		return n, err
	}
	n = matched("", "") - matched("", doc.StateErased) // these have no type any more
	for _, r := range s.Rules {
		if r.Type != all {
			n -= matched(r.Type, "")
		}
	}
	return max(n, 0), err
}

// sweep erases what a rule lets go by itself, on the member that works for all.
func (k *Keeper) sweep(ctx context.Context, now time.Time) {
	duty, done, yes := k.cfg.OnDuty(ctx)
	defer done()
	if !yes {
		return
	}
	s, _, err := k.rules()
	for _, r := range s.Rules {
		if err == nil && r.Erase && r.Years > 0 && !now.Before(s.Since[r.Type].Add(notice)) {
			err = k.eraseOld(duty, s.Keeping, r, now)
		}
	}
	if err != nil && ctx.Err() == nil {
		k.cfg.Logger.Warn("documents whose time is over are erased later", "error", err)
	}
}

const atOnce = 200

func (k *Keeper) eraseOld(ctx context.Context, s doc.Keeping, r doc.KeepRule, now time.Time) error {
	q := doc.Query{Until: over(r, now.Add(-notice)), Limit: atOnce}
	if r.Type != all {
		q.Type = r.Type
	}
	for {
		list, err := k.cfg.Documents.List(ctx, q)
		if err != nil {
			return err
		}
		for _, d := range list.Documents {
			if own, _ := ruleOf(s, d.Type); own != r || d.State == doc.StateErased {
				continue
			}
			if err := k.erase(ctx, d.ID, now); err != nil {
				return err
			}
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return nil
		}
	}
}

func (k *Keeper) erase(ctx context.Context, id doc.ID, now time.Time) error {
	rec, err := k.cfg.Documents.Get(ctx, id)
	if err != nil {
		return err
	}
	if err := k.may(ctx, rec, self, now); err != nil {
		if doc.CodeOf(err) == doc.Conflict { // on hold, or read as another type meanwhile
			return nil
		}
		return err
	}
	event := doc.Deed{At: now.UTC(), By: self, Name: self, Action: "document.erase", Document: id, Status: http.StatusProcessing}
	if err := k.cfg.Tell(ctx, event); err != nil { // nothing is erased without an audit event
		return err
	}
	event.Status = http.StatusOK
	if _, err = k.cfg.Documents.Erase(ctx, id, self); err != nil {
		event.Status = http.StatusInternalServerError
	}
	return errors.Join(err, k.cfg.Tell(ctx, event))
}

// Erased gives what stays of documents that were erased from one day up to another.
func (k *Keeper) Erased(ctx context.Context, from, to time.Time, each func(doc.Erased) error) error {
	q := doc.Query{State: doc.StateErased, Limit: atOnce}
	for {
		list, err := k.cfg.Documents.List(ctx, q)
		if err != nil {
			return err
		}
		for _, d := range list.Documents {
			if d.UpdatedAt.Before(from) || !to.IsZero() && !d.UpdatedAt.Before(to) {
				continue
			}
			r, err := k.cfg.Documents.Get(ctx, d.ID)
			if err != nil {
				return err
			}
			if err := each(doc.Erased{Document: r.ID, SHA256: r.SHA256, Size: r.Size, ReceivedAt: r.ReceivedAt, ErasedAt: r.UpdatedAt, By: r.By}); err != nil {
				return err
			}
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return nil
		}
	}
}
