package retention

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// automaticActor is the actor named in records and audit events for automatic erasure.
const automaticActor = "keeping"

// noticePeriod is how long an automatic erasure is announced before it happens.
const noticePeriod = 30 * 24 * time.Hour

// expiryCutoff returns the date that separates expired from retained documents under the retention rule r. At the
// time now, the retention period has ended for every document that arrived before that date. The date is always 1
// January.
func expiryCutoff(r doc.RetentionRule, now time.Time) time.Time {
	return time.Date(now.UTC().Year()-r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// Forecast returns, for each retention rule, how many documents have expired, how many expire at the end of this
// year, and when the next automatic erasure is due.
func (k *Manager) Forecast(ctx context.Context) ([]doc.RetentionForecast, error) {
	return k.outlookAt(ctx, time.Now())
}

// outlookAt returns, for each retention rule and as of now, how many documents have expired, how many expire at
// the end of the year, and when the next automatic erasure is due.
func (k *Manager) outlookAt(ctx context.Context, now time.Time) ([]doc.RetentionForecast, error) {
	s, _, err := k.rules().Get()
	if err != nil {
		return nil, err
	}
	out := []doc.RetentionForecast{}
	for _, r := range s.Rules {
		o := doc.RetentionForecast{KeepRule: r, OverTo: expiryCutoff(r, now)}
		if r.Years > 0 {
			if o.Over, err = k.countDocuments(ctx, s.Retention, r.Type, time.Time{}, o.OverTo); err != nil {
				return nil, err
			}
			if o.Next, err = k.countDocuments(ctx, s.Retention, r.Type, o.OverTo, o.OverTo.AddDate(1, 0, 0)); err != nil {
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

// nextErasure returns the date on which a retention rule next erases documents automatically. That is normally 30
// days after the end of a year. since is when the rule took effect, and due is true if documents have already
// expired under the rule. If due is true and the rule is less than 30 days old, the result is 30 days after since.
func nextErasure(since time.Time, due bool, now time.Time) time.Time {
	first, year := since.Add(noticePeriod), time.Date(now.UTC().Year(), 1, 1, 0, 0, 0, 0, time.UTC)
	if due && first.After(now) {
		return first
	}
	if !due || !year.Add(noticePeriod).After(now) {
		year = year.AddDate(1, 0, 0)
	}
	return year.Add(noticePeriod)
}

// countDocuments counts the documents that one retention rule covers and that arrived in [since, until). typ is
// the rule's document type. If typ is defaultRuleType, it counts the documents of all types that have no rule of
// their own in settings.
func (k *Manager) countDocuments(ctx context.Context, settings doc.Retention, typ string, since, until time.Time) (n int, err error) {
	matched := func(typ string, state doc.State) int {
		list, listErr := k.cfg.Documents.List(ctx, doc.Query{Type: typ, State: state, Since: since, Until: until, Limit: 1})
		err = cmp.Or(err, listErr)
		return list.Matched
	}
	if typ != defaultRuleType {
		n = matched(typ, "")
		return n, err
	}
	n = matched("", "") - matched("", doc.StateErased) // erased documents no longer have a type
	for _, r := range settings.Rules {
		if r.Type != defaultRuleType {
			n -= matched(r.Type, "")
		}
	}
	return max(n, 0), err
}

// sweepExpired erases the expired documents of all rules with automatic erasure. It does nothing unless this node
// runs the leader tasks.
func (k *Manager) sweepExpired(ctx context.Context, now time.Time) {
	leaderCtx, done, isLeader := k.cfg.OnDuty(ctx)
	defer done()
	if !isLeader {
		return
	}
	s, _, err := k.rules().Get()
	for _, r := range s.Rules {
		if err == nil && r.Erase && r.Years > 0 && !now.Before(s.Since[r.Type].Add(noticePeriod)) {
			err = k.eraseExpiredByRule(leaderCtx, s.Retention, r, now)
		}
	}
	if err != nil && ctx.Err() == nil {
		k.cfg.Logger.Warn("erasing expired documents failed; retrying later", "error", err)
	}
}

const listPageSize = 200

// eraseExpiredByRule erases the expired documents that the retention rule r covers. A document is erased only once
// its retention period has been over for noticePeriod (30 days). settings holds all rules, to determine which rule
// covers each document.
func (k *Manager) eraseExpiredByRule(ctx context.Context, settings doc.Retention, r doc.RetentionRule, now time.Time) error {
	q := doc.Query{Until: expiryCutoff(r, now.Add(-noticePeriod)), Limit: listPageSize}
	if r.Type != defaultRuleType {
		q.Type = r.Type
	}
	for {
		list, err := k.cfg.Documents.List(ctx, q)
		if err != nil {
			return err
		}
		for _, d := range list.Documents {
			if own, _ := ruleForType(settings, d.Type); own != r || d.State == doc.StateErased {
				continue
			}
			if err := k.eraseAndAudit(ctx, d.ID, now); err != nil {
				return err
			}
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return nil
		}
	}
}

// eraseAndAudit erases one expired document, unless it is protected, and writes audit events before and after.
func (k *Manager) eraseAndAudit(ctx context.Context, id doc.ID, now time.Time) error {
	rec, err := k.cfg.Documents.Get(ctx, id)
	if err != nil {
		return err
	}
	if err := k.authoriseErasureAt(ctx, rec, automaticActor, now); err != nil {
		if doc.CodeOf(err) == doc.Conflict { // under legal hold, or its type has changed
			return nil
		}
		return err
	}
	event := doc.AuditEvent{At: now.UTC(), By: automaticActor, Name: automaticActor, Action: "document.erase", Document: id, Status: http.StatusProcessing}
	if err := k.cfg.Tell(ctx, event); err != nil { // nothing is erased without an audit event
		return err
	}
	event.Status = http.StatusOK
	if _, err = k.cfg.Documents.Erase(ctx, id, automaticActor); err != nil {
		event.Status = http.StatusInternalServerError
	}
	return errors.Join(err, k.cfg.Tell(ctx, event))
}

// ForEachErased calls fn with the tombstone of every document erased in [from, to). A zero to means no upper
// limit.
func (k *Manager) ForEachErased(ctx context.Context, from, to time.Time, fn func(doc.Tombstone) error) error {
	q := doc.Query{State: doc.StateErased, Limit: listPageSize}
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
			if err := fn(doc.Tombstone{Document: r.ID, SHA256: r.SHA256, Size: r.Size, ReceivedAt: r.ReceivedAt, ErasedAt: r.UpdatedAt, By: r.By}); err != nil {
				return err
			}
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return nil
		}
	}
}
