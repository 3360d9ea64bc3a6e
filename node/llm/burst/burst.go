// Package burst lets the documents of a new layout share one LLM request. The first document claims the layout in the
// replicated state. The others wait for its result, which teaches the layout, and are then extracted again.
//
// A claim ends with the next revision of its document, at its deadline, or when it is withdrawn. Nothing here blocks:
// the job of a waiting document returns to the queue, as it does if the replicated state is too slow to decide a claim.
// Any other failure only costs a request.
package burst

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	claimKind     = "layout-reading" // shared state: the recent claims, by groupOf
	claimLifetime = 3 * time.Minute  // longer than a request usually may take
	claimTimeout  = 5 * time.Second  // for storing a claim
	maxClaims     = 16               // in one group
)

// claim records that a model is reading a document.
type claim struct {
	Document doc.ID    `json:"document"`
	Revision uint64    `json:"revision"` // in which the document is being processed
	Layout   signature `json:"layout"`
	Until    time.Time `json:"until"`
}

// isOver reports whether r, a revision of the claim's document, holds the outcome of the reading.
func (c claim) isOver(r doc.Record) bool {
	return r.State == doc.StateErased || r.Revision > c.Revision && r.State != doc.StateReading
}

// isExpired reports whether the claim's deadline has passed, or was set by a clock that is far ahead.
func (c claim) isExpired() bool {
	left := time.Until(c.Until)
	return left < 0 || left > 2*claimLifetime
}

// Coordinator decides which documents wait for the reading of another. It is safe for concurrent use.
type Coordinator struct {
	claims setting.Group[[]claim]
	load   func(context.Context, doc.ID) (doc.Record, error)
}

// New returns a Coordinator. load returns the latest revision of a document that this node has indexed.
func New(state setting.Store, load func(context.Context, doc.ID) (doc.Record, error)) *Coordinator {
	return &Coordinator{claims: setting.NewGroup[[]claim](state, claimKind), load: load}
}

// DeleteExpired deletes the groups whose claims have all expired. One node calls it periodically.
func (c *Coordinator) DeleteExpired(ctx context.Context) (err error) {
	for _, group := range c.claims.List("") {
		if len(slices.DeleteFunc(group.Value, claim.isExpired)) == 0 {
			err = errors.Join(err, c.claims.At(group.Key).Delete(ctx))
		}
	}
	return err
}

// Turn tracks one document during one delivery of its job.
type Turn struct {
	// Step is the index of the document's model in its route. A document waits only for readings at the same step.
	Step int

	c        *Coordinator
	record   doc.Record
	ahead    []claim         // the readings to wait for
	awaited  map[doc.ID]bool // the documents that it has waited for
	waits    int
	group    string // of the last call of Claim
	isFutile bool   // a reading that it has waited for has taught nothing

	isUndecided bool // see IsUndecided
}

// NewTurn returns the Turn of r, which is the revision that a worker is processing.
func (c *Coordinator) NewTurn(r doc.Record) *Turn {
	return &Turn{c: c, record: r, awaited: map[doc.ID]bool{}}
}

var errClaimed = errors.New("another document has claimed the layout")

// Claim reports whether the document may be sent to a model now. If not, the caller must call Advance, or try again
// later if IsUndecided. extracted is the result of local extraction, and maxWaits is the number of readings that are worth
// waiting for.
func (t *Turn) Claim(ctx context.Context, extracted doc.Result, words doc.Reading, maxWaits int) bool {
	if t.isFutile || t.waits >= maxWaits {
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	own := claim{t.record.ID, t.record.Revision, signatureOf(words), time.Now().Add(claimLifetime).UTC()}
	var ahead []claim
	hasClaim := false
	if t.group = groupOf(extracted); t.Step > 0 {
		t.group += "step" + strconv.Itoa(t.Step)
	}
	err := t.c.claims.At(t.group).Update(ctx, func(claims []claim, _ uint64, _ error) ([]claim, error) {
		claims = slices.DeleteFunc(claims, claim.isExpired)
		// After a redelivery, other documents may already be waiting for this one.
		if hasClaim = slices.ContainsFunc(claims, func(o claim) bool { return o.Document == own.Document }); !hasClaim {
			ahead = slices.DeleteFunc(slices.Clone(claims), func(o claim) bool { return t.awaited[o.Document] || !o.Layout.resembles(own.Layout) })
			if len(ahead) > 0 {
				return nil, errClaimed
			}
		}
		return append(claims[max(0, len(claims)+1-maxClaims):], own), nil
	})
	if errors.Is(err, errClaimed) {
		t.ahead = ahead
	}
	t.isUndecided = err != nil && ctx.Err() != nil && !hasClaim && !t.MustWait()
	return !t.MustWait() && !t.isUndecided
}

// IsUndecided reports whether the last Claim has timed out. Its claim may yet be stored, or lose to that of another document.
func (t *Turn) IsUndecided() bool { return t.isUndecided }

// Withdraw ends the document's claim, so that no other document waits while its failed request is repeated.
func (t *Turn) Withdraw(ctx context.Context) {
	if t.group == "" {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, claimTimeout)
	defer cancel()
	// After an error, the claim ends at its deadline.
	_ = t.c.claims.At(t.group).Update(ctx, func(claims []claim, _ uint64, _ error) ([]claim, error) {
		return slices.DeleteFunc(claims, func(c claim) bool { return c.Document == t.record.ID }), nil
	})
}

// MustWait reports whether Claim has refused the document since the last Advance.
func (t *Turn) MustWait() bool { return len(t.ahead) > 0 }

// IsBlocked reports whether a reading that made Claim refuse the document is still in progress.
func (t *Turn) IsBlocked(ctx context.Context) bool {
	return slices.ContainsFunc(t.ahead, func(other claim) bool {
		_, isOver := t.c.outcome(ctx, other)
		claims, _ := t.c.claims.At(t.group).Lookup()
		return !isOver && slices.ContainsFunc(claims, func(c claim) bool { return c.Document == other.Document })
	})
}

// Advance reports whether any of the readings that made Claim refuse the document has taught its layout. Call it once
// IsBlocked is false. If none has, further waiting would not pay, so Claim refuses the document no more.
func (t *Turn) Advance(ctx context.Context) (taught bool) {
	for _, other := range t.ahead {
		t.awaited[other.Document] = true
		r, _ := t.c.outcome(ctx, other)
		taught = taught || r.IsAgreed() || r.Review != nil || r.Result != nil && len(r.Result.NeedsModel) > 0
	}
	t.ahead, t.waits, t.isFutile = nil, t.waits+len(t.ahead), !taught
	return taught
}

// outcome returns the revision that has ended a claim, which is the zero value if the claim has expired.
func (c *Coordinator) outcome(ctx context.Context, watched claim) (r doc.Record, isOver bool) {
	if r, err := c.load(ctx, watched.Document); err == nil && watched.isOver(r) {
		return r, true
	}
	return doc.Record{}, watched.isExpired()
}
