package retention

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/compliance/audit"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/setting"
)

// This file authorises erasures. It checks a document's protection, and two-person approval.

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

// NewErasureCheck returns a function like CheckErasure for the documents of one request. It reads their relatives once.
func (k *Manager) NewErasureCheck(ctx context.Context) (func(context.Context, doc.Record) error, error) {
	p, err := k.currentProtection(ctx, time.Now())
	return func(ctx context.Context, r doc.Record) error {
		_, err := p.check(ctx, r)
		return err
	}, err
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

// CheckHold returns a Conflict if a document is under legal hold, or has pages of a container or a replaced document that
// is. It returns Unavailable if no leader is reachable.
func (k *Manager) CheckHold(ctx context.Context, id doc.ID) error {
	if err := k.syncState(ctx); err != nil {
		return err
	}
	if err := k.holdError(id); err != nil {
		return err
	}
	return k.newProtection(doc.Retention{}, time.Now()).checkInheritedHold(ctx, id, id)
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
	p, err := k.currentProtection(ctx, now)
	if err != nil {
		return false, err
	}
	if lifecycle.IsCurrent(r) && !isArranged(r) { // it needs no relatives
		return p.check(ctx, r)
	}
	return k.recent.check(ctx, p, r)
}

// currentProtection returns the protection that the leader's current state gives at the time now.
func (k *Manager) currentProtection(ctx context.Context, now time.Time) (*protection, error) {
	if err := k.prepareErasure(ctx); err != nil {
		return nil, err
	}
	s, _, err := k.rules().Get()
	return k.newProtection(s.Retention, now), err
}

// prepareErasure obtains the leader's current state, and returns an error if the store permits no erasure.
func (k *Manager) prepareErasure(ctx context.Context) error {
	if err := k.syncState(ctx); err != nil || k.cfg.CheckStore == nil {
		return err
	}
	return k.cfg.CheckStore(ctx)
}

// authoriseErasureAt checks whether document r may be erased at the time now. by identifies who requests the
// erasure. It returns a Conflict if the document is under legal hold, is within its retention period, or still
// needs a second user's approval.
func (k *Manager) authoriseErasureAt(ctx context.Context, r doc.Record, by string, now time.Time) error {
	if r.State == doc.StateErased {
		return nil
	}
	needsTwoPeople, err := k.checkProtection(ctx, r, now)
	if err != nil || !needsTwoPeople {
		return err
	}
	return k.requireSecondApproval(ctx, r.ID, by, now)
}

// erasureRequests returns the stored erasure requests that wait for a second user's approval, by document ID.
func (k *Manager) erasureRequests() setting.Group[erasureRequest] {
	return setting.NewGroup[erasureRequest](k.cfg.State, kindErasing)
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
	if version != 0 && err == nil && first.isConfirmedBy(by, now) {
		return request.Delete(ctx)
	}
	if err := request.Put(ctx, erasureRequest{By: by, At: now.UTC()}, version); err != nil {
		return err
	}
	message := fmt.Sprintf("request recorded: %s will be erased when a second person also erases it", id)
	return &doc.Error{Code: doc.Conflict, Message: message, Err: &audit.Deferred{Action: "document.erase_request", Message: message}}
}

// NeedsSecondPerson reports whether by can only request the erasure of r, because a second person must confirm it.
func (k *Manager) NeedsSecondPerson(ctx context.Context, r doc.Record, by string) bool {
	now := time.Now()
	needsTwoPeople, err := k.checkProtection(ctx, r, now)
	first, _ := k.erasureRequests().At(string(r.ID)).Lookup()
	return err == nil && needsTwoPeople && !first.isConfirmedBy(by, now)
}

// isConfirmedBy reports whether by is the second person for the request at the time now.
func (e erasureRequest) isConfirmedBy(by string, now time.Time) bool {
	return now.Sub(e.At) < erasureRequestTTL && authenticatedIdentity(e.By) != authenticatedIdentity(by)
}

// WithdrawErasure deletes the request to erase a document that awaits a second person. Errors: NotFound.
func (k *Manager) WithdrawErasure(ctx context.Context, id doc.ID) error {
	request := k.erasureRequests().At(string(id))
	if _, err := k.cfg.Documents.Get(ctx, id); err != nil { // also outside the caller's access scope
		return err
	}
	if !request.Exists() {
		return doc.Errorf(doc.NotFound, "nobody has requested the erasure of %s", id)
	}
	return request.Delete(ctx)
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
