package retention

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// Limits of a preview, which reads the history of every document that it lists.
const (
	maxPreviewed   = 10_000
	previewTimeout = 20 * time.Second
)

var errPreviewLimit = errors.New("the preview has reached its limit")

// dryRun collects what a sweep would erase.
type dryRun struct {
	stop context.CancelCauseFunc

	mu        sync.Mutex
	erased    map[doc.ID]doc.ExpiredDocument
	protected int
}

// isErased reports whether the sweep would have erased a document by now. d may be nil.
func (d *dryRun) isErased(id doc.ID) bool {
	if d == nil {
		return false
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	_, ok := d.erased[id]
	return ok
}

// pretendToErase takes the place of eraseAndAudit in a preview.
func (s *sweep) pretendToErase(ctx context.Context, r doc.Record) (erased bool, err error) {
	_, err = s.check(ctx, r)
	d := s.preview
	d.mu.Lock()
	defer d.mu.Unlock()
	switch {
	case doc.CodeOf(err) == doc.Conflict:
		d.protected++
		return false, nil
	case err != nil:
		return false, err
	case len(d.erased) == maxPreviewed:
		d.stop(errPreviewLimit)
		return false, nil
	}
	d.erased[r.ID] = doc.ExpiredDocument{ID: r.ID, Type: r.Kind(), Role: lifecycle.RoleOf(r), ReceivedAt: r.ReceivedAt}
	return true, nil
}

// Preview returns what the stored rules would have erased by the time at. It runs a sweep that changes nothing. A caller
// with an access scope gets only the documents in that scope. Errors: Unavailable.
func (k *Manager) Preview(ctx context.Context, at time.Time) (doc.RetentionPreview, error) {
	stored, _, err := k.rules().Get()
	if err != nil {
		return doc.RetentionPreview{}, err
	}
	return k.previewRules(ctx, stored, at)
}

// PreviewChange is like Preview for proposed settings, and also reports whether a person should confirm them. If at is
// zero, it is the end of their notice period, and the documents are listed only if confirmation is needed.
// Errors: Invalid, Unavailable.
func (k *Manager) PreviewChange(ctx context.Context, proposed doc.Retention, at time.Time) (doc.RetentionPreview, error) {
	now := time.Now()
	old, _, err := k.rules().Get()
	if err != nil {
		return doc.RetentionPreview{}, err
	}
	next, err := old.replacedBy(proposed, now)
	if err != nil {
		return doc.RetentionPreview{}, err
	}
	shortened, needsConfirmation, err := k.compareRules(ctx, old.Retention, proposed, now)
	out := doc.RetentionPreview{At: cmp.Or(at, now.UTC().Add(noticePeriod+sweepInterval)), Documents: []doc.ExpiredDocument{}}
	if err == nil && (needsConfirmation || !at.IsZero()) {
		out, err = k.previewRules(ctx, next, out.At)
	}
	out.Shortened, out.NeedsConfirmation = shortened, needsConfirmation
	return out, err
}

// compareRules counts the documents that old protects at the time now, and whose period next shortens. It also reports
// whether next shortens any period or starts erasing any type.
func (k *Manager) compareRules(ctx context.Context, old, next doc.Retention, now time.Time) (shortened int, isRisky bool, err error) {
	both := doc.Retention{Rules: slices.Concat(old.Rules, next.Rules)}
	slices.SortFunc(both.Rules, func(a, b doc.RetentionRule) int { return cmp.Compare(a.Type, b.Type) })
	both.Rules = slices.CompactFunc(both.Rules, func(a, b doc.RetentionRule) bool { return a.Type == b.Type })
	for _, r := range both.Rules {
		before, _ := ruleForType(old, r.Type)
		after, _ := ruleForType(next, r.Type)
		if isRisky = isRisky || after.Erase && !before.Erase; !mayEndBefore(after, before) {
			continue
		}
		n, err := k.countDocuments(ctx, both, r.Type, expiryCutoff(before, now), time.Time{})
		if err != nil {
			return 0, false, err
		}
		shortened, isRisky = shortened+n, true
	}
	return shortened, isRisky, nil
}

// previewRules returns what rules would have erased by the time at.
func (k *Manager) previewRules(ctx context.Context, rules storedRules, at time.Time) (doc.RetentionPreview, error) {
	limited, cancel := context.WithTimeoutCause(accessscope.Unrestricted(ctx), previewTimeout, errPreviewLimit)
	defer cancel()
	limited, stop := context.WithCancelCause(limited)
	defer stop(nil)
	run := &dryRun{stop: stop, erased: map[doc.ID]doc.ExpiredDocument{}}
	s := &sweep{protection: k.newProtection(rules.Retention, at), since: rules.Since, preview: run, delays: delayCounts{}}
	err := s.run(limited)
	if err != nil && !errors.Is(context.Cause(limited), errPreviewLimit) {
		return doc.RetentionPreview{}, err
	}
	out := doc.RetentionPreview{At: at, Documents: []doc.ExpiredDocument{}, Incomplete: err != nil || s.failed > 0}
	isRestricted := accessscope.FromContext(ctx).IsRestricted()
	if !isRestricted {
		out.Protected, out.Delayed = run.protected, s.delays.list()
	}
	for _, d := range run.erased {
		if isRestricted {
			if _, err := k.cfg.Documents.Get(ctx, d.ID); err != nil {
				continue
			}
		}
		out.Documents = append(out.Documents, d)
	}
	slices.SortFunc(out.Documents, func(a, b doc.ExpiredDocument) int {
		return cmp.Or(a.ReceivedAt.Compare(b.ReceivedAt), cmp.Compare(a.ID, b.ID))
	})
	out.Count = len(out.Documents)
	return out, nil
}
