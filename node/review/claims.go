package review

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

// kindClaim is the control state kind for claims, which are keyed by document ID.
const kindClaim = "claim"

// claims returns the stored claims, including expired ones.
func (d *Dispatcher) claims() setting.Group[Claim] {
	return setting.NewGroup[Claim](d.State, kindClaim)
}

// ClaimTTL is how long a claim lasts without activity.
const ClaimTTL = 5 * time.Minute

// claimWriteTimeout limits how long writing a claim may take. Claims are advisory: review continues without them,
// and the revision check resolves conflicts.
const claimWriteTimeout = 2 * time.Second

// Claim is an advisory lock that shows who is reviewing a document.
type Claim struct {
	ID       doc.ID `json:"id"`
	Revision uint64 `json:"revision,omitempty"`
	// the reviewer who holds the claim
	By string `json:"by"`
	// when the claim expires
	Until time.Time `json:"until"`
}

// Next claims for a reviewer up to n of the next documents in the queue that no other reviewer has claimed.
func (d *Dispatcher) Next(ctx context.Context, reviewer Reviewer, filter QueueFilter, n int) ([]Claim, error) {
	first := filter
	first.Skip, first.Later = slices.Concat(filter.Skip, filter.Later), nil
	out, err := d.claimFromQueue(ctx, reviewer, first, n)
	if err != nil || len(out) > 0 || len(filter.Later) == 0 {
		return out, err
	}
	return d.claimFromQueue(ctx, reviewer, filter, n) // only postponed documents are left
}

// claimFromQueue claims for a reviewer up to n unclaimed documents that match filter, in queue order.
func (d *Dispatcher) claimFromQueue(ctx context.Context, reviewer Reviewer, filter QueueFilter, n int) ([]Claim, error) {
	q, err := d.queueWithMaxAge(ctx, reviewer, filter, queueMaxAge)
	if err != nil {
		return nil, err
	}
	d.pruneClaims(ctx)
	out := []Claim{}
	for _, s := range q.Waiting {
		if len(out) == n {
			break
		}
		current, err := d.Records.Get(ctx, s.ID)
		if err != nil || !filter.stillPending(current) {
			continue // another reviewer was faster
		}
		c, err := d.ClaimDocument(ctx, s.ID, reviewer)
		if doc.CodeOf(err) == doc.Conflict {
			continue
		}
		if err != nil {
			return nil, err
		}
		c.Revision = current.Revision
		out = append(out, c)
	}
	return out, nil
}

// pruneClaimsAbove is the number of stored claims above which expired claims are deleted.
const pruneClaimsAbove = 32

// pruneClaims deletes expired claims. They accumulate because approving a document does not release its claim.
func (d *Dispatcher) pruneClaims(ctx context.Context) {
	all := d.claims().List("")
	if len(all) <= pruneClaimsAbove {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, claimWriteTimeout)
	defer cancel()
	for _, e := range all {
		if e.Err != nil || time.Now().After(e.Value.Until) {
			_ = d.claims().At(e.Key).Delete(ctx) // on failure, retried next time
		}
	}
}

// ClaimDocument claims a document for a reviewer, or extends the claim. It returns Conflict, naming the holder, if
// another reviewer has it.
func (d *Dispatcher) ClaimDocument(ctx context.Context, id doc.ID, reviewer Reviewer) (Claim, error) {
	held, version := d.storedClaim(id)
	if held.By != "" && held.By != reviewer.By && held.Until.After(time.Now()) && !d.hasApproved(ctx, id, held.By) {
		return held, &doc.Error{Code: doc.Conflict, Detail: "claimed", Message: held.By + " is reviewing this document until " + held.Until.Format(time.RFC3339)}
	}
	next := Claim{ID: id, By: reviewer.By, Until: time.Now().UTC().Add(ClaimTTL).Truncate(time.Second)}
	if held.By == reviewer.By && next.Until.Sub(held.Until) < ClaimTTL/10 {
		return held, nil // renewed only a moment ago
	}
	ctx, cancel := context.WithTimeout(ctx, claimWriteTimeout)
	defer cancel()
	if err := d.claims().At(string(id)).Put(ctx, next, version); doc.CodeOf(err) == doc.Conflict {
		if current, _ := d.storedClaim(id); current.By != reviewer.By {
			return current, err
		}
	}
	return next, nil
}

// hasApproved reports whether a user has given the first of a document's two approvals. That user's claim must not
// keep out the second approver.
func (d *Dispatcher) hasApproved(ctx context.Context, id doc.ID, user string) bool {
	r, err := d.Records.Get(ctx, id)
	return err == nil && r.ApprovedBy(user)
}

// Holder returns the unexpired claim on a document, or the zero Claim if there is none.
func (d *Dispatcher) Holder(id doc.ID) Claim {
	c, _ := d.storedClaim(id)
	if !c.Until.After(time.Now()) {
		return Claim{}
	}
	return c
}

// storedClaim returns the stored claim on a document, even if expired, and its version.
func (d *Dispatcher) storedClaim(id doc.ID) (c Claim, version uint64) {
	c, version, _ = d.claims().At(string(id)).Get() // an unreadable claim counts as none
	return c, version
}

// Release releases a reviewer's claim on a document.
func (d *Dispatcher) Release(ctx context.Context, id doc.ID, reviewer Reviewer) {
	d.updateCachedLists(ctx, id)
	ctx, cancel := context.WithTimeout(ctx, claimWriteTimeout)
	defer cancel()
	if c, _ := d.storedClaim(id); c.By == reviewer.By {
		_ = d.claims().At(string(id)).Delete(ctx) // on failure, the claim expires anyway
	}
}
