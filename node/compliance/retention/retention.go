// Package retention implements document retention: retention periods by document type, and legal holds.
//
// It guarantees that no role can erase a document within its retention period or under legal hold, and that
// automatic erasure is announced 30 days in advance. The erasure itself is left to the document store.
package retention

import (
	"cmp"
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/doc/sight"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Kinds and keys of the entries in State.
const (
	kindKeeping = "keeping"
	keyRules    = "rules"
	kindHold    = "hold"    // legal holds, by document ID
	kindErasing = "erasing" // first requests of two-person erasures, by document ID
)

// Documents is the part of the document store that retention needs.
type Documents interface {
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	List(ctx context.Context, q doc.Query) (doc.List, error)
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
	Erase(ctx context.Context, id doc.ID, by string) (doc.Record, error)
}

// Config holds the dependencies of a Manager.
type Config struct {
	State     setting.Store
	Documents Documents
	// Sync waits until State has every change that the leader has committed. It fails if no leader is reachable.
	Sync func(context.Context) error
	// OnDuty reports whether this node currently runs the leader tasks.
	OnDuty func(context.Context) (leaderCtx context.Context, done func(), isLeader bool)
	// CheckStore, if set, returns an error while the store permits no erasure, such as after a takeover.
	CheckStore func(context.Context) error
	// Tell writes an audit event for an automatic erasure.
	Tell   func(context.Context, doc.AuditEvent) error
	Logger *slog.Logger
}

// Manager enforces retention periods and legal holds. It is safe for concurrent use.
type Manager struct {
	cfg   Config
	group *background.Group
}

const sweepInterval = time.Hour // between sweeps for expired documents

// Open returns a Manager. Until Close, the Manager periodically erases documents whose retention period ended 30
// days ago, if their rule enables automatic erasure.
func Open(cfg Config) *Manager {
	k := &Manager{cfg: cfg, group: background.New()}
	k.group.Every(sweepInterval, func(ctx context.Context) { k.sweepExpired(ctx, time.Now()) })
	return k
}

// Close stops the automatic erasure.
func (k *Manager) Close() { k.group.Stop() }

// defaultRuleType is the type of the rule that covers document types without a rule of their own.
const defaultRuleType = "*"

// Rules returns the retention settings.
func (k *Manager) Rules() (doc.Retention, error) {
	s, _, err := k.rules().Get()
	return s.Retention, err
}

// storedRules is the stored form of the retention settings.
type storedRules struct {
	doc.Retention
	// Since holds, by document type, when the rule last began to erase more documents automatically than before.
	// The 30-day notice period before those documents are erased starts then.
	Since map[string]time.Time `json:"since,omitempty"`
}

// rules returns the stored retention settings.
func (k *Manager) rules() setting.Setting[storedRules] {
	return setting.New[storedRules](k.cfg.State, kindKeeping, keyRules)
}

// holds returns the legal holds, by document ID.
func (k *Manager) holds() setting.Group[doc.LegalHold] {
	return setting.NewGroup[doc.LegalHold](k.cfg.State, kindHold)
}

// erasureRequests returns the stored erasure requests that wait for a second user's approval, by document ID.
func (k *Manager) erasureRequests() setting.Group[erasureRequest] {
	return setting.NewGroup[erasureRequest](k.cfg.State, kindErasing)
}

// Limits of a legal hold in characters: one reason, and all reasons of a document.
const (
	maxHoldReason  = 1000
	maxHoldReasons = 10_000
)

// maxRetentionYears is the longest retention period that can be set.
const maxRetentionYears = 100

// Set validates and stores the retention settings. Errors: Invalid, Conflict (concurrent change), Unavailable.
func (k *Manager) Set(ctx context.Context, s doc.Retention) error {
	return k.setRulesAt(ctx, s, time.Now())
}

// setRulesAt validates and stores the retention settings s, taking now as the current time. If a rule now erases
// more documents automatically than before, its 30-day notice period starts again.
func (k *Manager) setRulesAt(ctx context.Context, s doc.Retention, now time.Time) error {
	seen := map[string]bool{}
	for _, r := range s.Rules {
		if r.Type == "" || seen[r.Type] {
			return doc.Errorf(doc.Invalid, "each document type needs exactly one retention period: %q has none or several", r.Type)
		}
		if r.Years < 0 || r.Years > maxRetentionYears || r.Erase && r.Years == 0 {
			return doc.Errorf(doc.Invalid, "%s: use a number of years from 1 to %d", r.Type, maxRetentionYears)
		}
		seen[r.Type] = true
	}
	slices.SortFunc(s.Rules, func(a, b doc.RetentionRule) int { return strings.Compare(a.Type, b.Type) })
	old, version, err := k.rules().Get()
	if err != nil {
		return err
	}
	next := storedRules{Retention: s, Since: map[string]time.Time{}}
	dropped := slices.ContainsFunc(old.Rules, func(r doc.RetentionRule) bool { return !seen[r.Type] }) // its documents now fall under the default rule
	for _, r := range s.Rules {
		if !r.Erase {
			continue
		}
		oldRule, _ := ruleForType(old.Retention, r.Type)
		if next.Since[r.Type] = old.Since[oldRule.Type]; !oldRule.Erase || r.Years < oldRule.Years || r.Type == defaultRuleType && dropped {
			next.Since[r.Type] = now.UTC()
		}
	}
	return k.rules().Put(ctx, next, version)
}

//go:embed countries.json
var countries []byte

// StatutoryRules returns the statutory retention rules of each country. Rules count from the end of a calendar
// year, so a period that the law counts from the end of the financial year, as in France, has one more year.
func StatutoryRules() (map[string][]doc.RetentionRule, error) {
	var years map[string]map[string]int
	if err := json.Unmarshal(countries, &years); err != nil {
		return nil, fmt.Errorf("read statutory retention periods: %w", err)
	}
	out := map[string][]doc.RetentionRule{}
	for country, types := range years {
		for _, t := range slices.Sorted(maps.Keys(types)) {
			out[country] = append(out[country], doc.RetentionRule{Type: t, Years: types[t]})
		}
	}
	return out, nil
}

// ruleForType returns the retention rule for the document type typ, or else the default rule. It returns false if
// neither exists.
func ruleForType(s doc.Retention, typ string) (doc.RetentionRule, bool) {
	for _, t := range []string{typ, defaultRuleType} {
		if i := slices.IndexFunc(s.Rules, func(r doc.RetentionRule) bool { return r.Type == t }); i >= 0 {
			return s.Rules[i], true
		}
	}
	return doc.RetentionRule{}, false
}

// retentionEnd returns the first date on which a document that arrived at the given time may be erased under r.
// The period starts at the end of the year of arrival.
func retentionEnd(r doc.RetentionRule, at time.Time) time.Time {
	return time.Date(at.UTC().Year()+1+r.Years, 1, 1, 0, 0, 0, 0, time.UTC)
}

// AuthoriseErasure checks whether document r may be erased now. by identifies the user who requests the erasure.
// It returns nil if so, and otherwise a Conflict with the reason. If two-person approval is required, the first
// call records the request and returns a Conflict.
func (k *Manager) AuthoriseErasure(ctx context.Context, r doc.Record, by string) error {
	return k.authoriseErasureAt(ctx, r, by, time.Now())
}

// CheckErasure returns a Conflict if a legal hold or a retention period forbids erasing r. It changes nothing.
func (k *Manager) CheckErasure(ctx context.Context, r doc.Record) error {
	_, err := k.checkProtection(ctx, r, time.Now())
	return err
}

// ErrNoLeader is wrapped by the Unavailable error of a check that could not obtain the leader's state.
var ErrNoLeader = errors.New("the leader's state is unavailable")

// syncState brings this node's legal holds and retention periods up to date. Without it, a node that lags or is cut
// off would overlook a hold that the cluster has already acknowledged.
func (k *Manager) syncState(ctx context.Context) error {
	if err := k.cfg.Sync(ctx); err != nil {
		return &doc.Error{
			Code: doc.Unavailable, Err: fmt.Errorf("%w: %w", ErrNoLeader, err),
			Message: "legal holds and retention periods cannot be checked, because this node cannot reach the cluster's leader: run recto health, and try again",
		}
	}
	return nil
}

// CheckHold returns a Conflict if a document is under legal hold, and Unavailable if no leader is reachable.
func (k *Manager) CheckHold(ctx context.Context, id doc.ID) error {
	if err := k.syncState(ctx); err != nil {
		return err
	}
	return k.holdError(id)
}

// holdError returns a Conflict if this node's state has a legal hold on a document.
func (k *Manager) holdError(id doc.ID) error {
	if h, ok := k.loadHold(id); ok {
		return doc.Errorf(doc.Conflict, "%s is on hold: %s", id, h.Reason)
	}
	return nil
}

// checkProtection returns a Conflict if a document is under legal hold or within a retention period. It also reports
// whether erasing the document needs two people. Only a legal hold protects a sample document. Every erasure passes
// this check, which uses the leader's current state.
func (k *Manager) checkProtection(ctx context.Context, r doc.Record, now time.Time) (needsTwoPeople bool, err error) {
	if err := k.syncState(ctx); err != nil {
		return false, err
	}
	if k.cfg.CheckStore != nil {
		if err := k.cfg.CheckStore(ctx); err != nil {
			return false, err
		}
	}
	if err := k.holdError(r.ID); err != nil || r.Channel == sample.Channel {
		return false, err
	}
	s, _, err := k.rules().Get()
	if err != nil {
		return false, err
	}
	if last, retained := retainedUntil(s.Retention, r, now); retained {
		return false, doc.Errorf(doc.Conflict, "%s must be kept until %s", r.ID, last)
	}
	typeUncertain, err := k.checkEarlierTypes(ctx, s.Retention, r, now)
	return s.Two || typeUncertain, err
}

// authoriseErasureAt checks whether document r may be erased at the time now. by identifies who requests the
// erasure. It returns a Conflict if the document is under legal hold, is within its retention period, or still
// needs a second user's approval. Automatic erasure needs no second approval.
func (k *Manager) authoriseErasureAt(ctx context.Context, r doc.Record, by string, now time.Time) error {
	if r.State == doc.StateErased {
		return nil
	}
	needsTwoPeople, err := k.checkProtection(ctx, r, now)
	if err != nil || by == automaticActor || !needsTwoPeople {
		return err
	}
	return k.requireSecondApproval(ctx, r.ID, by, now)
}

// retainedUntil returns the last day (YYYY-MM-DD) on which document r must be kept, under the retention rule for
// its document type. retained is true if the retention period is still running at the time now.
func retainedUntil(settings doc.Retention, r doc.Record, now time.Time) (lastDay string, retained bool) {
	rule, _ := ruleForType(settings, r.Kind())
	end := retentionEnd(rule, r.ReceivedAt)
	return end.AddDate(0, 0, -1).Format(time.DateOnly), rule.Years > 0 && now.Before(end)
}

// checkEarlierTypes stops users from erasing a document early by changing its document type. It looks for
// revisions of r that had a type whose retention period is still running. If the document was completed with such
// a type, it returns a Conflict, because other systems may have booked the document. If the document had the type
// only before completion, the type may have been misread. Erasure is then allowed with two-person approval, and
// needsTwoPeople is true.
func (k *Manager) checkEarlierTypes(ctx context.Context, settings doc.Retention, r doc.Record, now time.Time) (needsTwoPeople bool, err error) {
	if len(settings.Rules) == 0 {
		return false, nil
	}
	revisions, err := k.cfg.Documents.Revisions(ctx, r.ID)
	if err != nil {
		return false, err
	}
	for _, rev := range revisions {
		last, retained := retainedUntil(settings, rev, now)
		if !retained || rev.Kind() == "" {
			continue
		}
		if rev.State == doc.StateDone {
			return false, doc.Errorf(doc.Conflict, "%s was completed as %s, and so must be kept until %s", r.ID, rev.Kind(), last)
		}
		needsTwoPeople = true
	}
	return needsTwoPeople, nil
}

// erasureRequest is the first request to erase a document, stored until a second user approves.
type erasureRequest struct {
	By string    `json:"by"`
	At time.Time `json:"at"`
}

const erasureRequestTTL = 30 * 24 * time.Hour // after which an unapproved request expires

// authenticatedIdentity returns the verified part of by, which identifies who made a request. An API client may
// append a user name to its key, as in "key:4k2m/anna". That name is unverified and is removed, so that one key
// counts as one person.
func authenticatedIdentity(by string) string {
	identity, _, _ := strings.Cut(by, "/")
	return identity
}

// requireSecondApproval enforces two-person approval for erasing the document id. by identifies the user who
// requests the erasure now. If a different user has already requested it, the earlier request is consumed and the
// result is nil. Otherwise this request is recorded and the result is a Conflict.
func (k *Manager) requireSecondApproval(ctx context.Context, id doc.ID, by string, now time.Time) error {
	request := k.erasureRequests().At(string(id))
	first, version, err := request.Get()
	if version != 0 && err == nil && now.Sub(first.At) < erasureRequestTTL && authenticatedIdentity(first.By) != authenticatedIdentity(by) {
		return request.Delete(ctx)
	}
	if err := request.Put(ctx, erasureRequest{By: by, At: now.UTC()}, version); err != nil {
		return err
	}
	return doc.Errorf(doc.Conflict, "request recorded: %s will be erased when a second person also erases it", id)
}

// PendingErasures returns the erasure requests that await a second approval, newest first.
func (k *Manager) PendingErasures(ctx context.Context) []doc.ErasureRequest {
	out := []doc.ErasureRequest{}
	for _, e := range k.erasureRequests().List("") {
		first := e.Value
		if e.Err != nil || time.Since(first.At) >= erasureRequestTTL {
			continue
		}
		if r, err := k.cfg.Documents.Get(ctx, doc.ID(e.Key)); err == nil && r.State != doc.StateErased {
			out = append(out, doc.ErasureRequest{Document: r.ID, Name: r.Name, By: first.By, At: first.At})
		}
	}
	slices.SortFunc(out, func(a, b doc.ErasureRequest) int { return b.At.Compare(a.At) })
	return out
}

// loadHold returns the legal hold on a document, if there is one.
func (k *Manager) loadHold(id doc.ID) (h doc.LegalHold, ok bool) {
	h, version, err := k.holds().At(string(id)).Get()
	if err != nil {
		h.Reason = "?" // an unreadable hold still applies
	}
	return h, version != 0
}

// Hold places a document under legal hold until Release, or adds reason to its existing hold. Errors: Invalid,
// NotFound.
func (k *Manager) Hold(ctx context.Context, id doc.ID, reason, by string) error {
	if reason = strings.TrimSpace(reason); reason == "" {
		return doc.Errorf(doc.Invalid, "give a reason for the legal hold")
	}
	if utf8.RuneCountInString(reason) > maxHoldReason {
		return doc.Errorf(doc.Invalid, "the reason is longer than %d characters: shorten it", maxHoldReason)
	}
	if r, err := k.cfg.Documents.Get(ctx, id); err != nil || r.State == doc.StateErased {
		return cmp.Or(err, error(doc.Errorf(doc.NotFound, "there is no document %s", id)))
	}
	version := k.holds().At(string(id)).Version()
	h, held := k.loadHold(id)
	switch {
	case !held:
		h = doc.LegalHold{Document: id, Reason: reason, By: by, At: time.Now().UTC()}
	case !strings.Contains("; "+h.Reason+"; ", "; "+reason+"; "): // whoever releases the hold must see all reasons
		if h.Reason += "; " + reason; utf8.RuneCountInString(h.Reason) > maxHoldReasons {
			return doc.Errorf(doc.Invalid, "the document stays on hold, but the reason was not added: its reasons would exceed %d characters", maxHoldReasons)
		}
	}
	return k.holds().At(string(id)).Put(ctx, h, version)
}

// Release removes the legal hold from a document.
func (k *Manager) Release(ctx context.Context, id doc.ID) error {
	if _, ok := k.loadHold(id); !ok {
		return doc.Errorf(doc.NotFound, "%s is not on hold", id)
	}
	return k.holds().At(string(id)).Delete(ctx)
}

// Holds returns the legal holds on the documents in the caller's access scope, newest first.
func (k *Manager) Holds(ctx context.Context) []doc.LegalHold {
	out := []doc.LegalHold{}
	for _, id := range k.holds().Keys("") {
		if sight.FromContext(ctx).IsRestricted() {
			if _, err := k.cfg.Documents.Get(ctx, doc.ID(id)); err != nil {
				continue
			}
		}
		h, _ := k.loadHold(doc.ID(id))
		h.Document = doc.ID(id)
		out = append(out, h)
	}
	slices.SortFunc(out, func(a, b doc.LegalHold) int { return b.At.Compare(a.At) })
	return out
}
