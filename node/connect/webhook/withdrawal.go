package webhook

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/record"
)

// A webhook stores no list of the documents that it has delivered. Whether its receiver holds a document follows from
// the document's history, so the decision is the same on every node and after any delay. If the history is unknown,
// the document is withdrawn, which does no harm to a receiver that lacks it.

// withdrawal is a message that a document has left a webhook's filter. It is queued whole, so it survives the removal
// of its revision from the log.
type withdrawal struct {
	Seq      uint64    `json:"seq"` // of the revision in the log
	Revision uint64    `json:"revision"`
	State    doc.State `json:"state"` // for the list of deliveries; the receiver does not get it
	Reason   string    `json:"reason"`
}

// withdrawalEvent is the data of the event document.withdrawn. It has nothing that the filter excludes or that an
// erasure removes, so it also lacks the caller's reference.
type withdrawalEvent struct {
	Document doc.ID `json:"document"`
	Revision uint64 `json:"revision"`
	Reason   string `json:"reason"`
}

// newWithdrawal returns the withdrawal for the revision rev, which does not match f.
func newWithdrawal(f filter, rev record.Revision) *withdrawal {
	r := rev.Record
	return &withdrawal{Seq: rev.Seq, Revision: r.Revision, State: r.State, Reason: connect.WithdrawalReason(r, f.allowsType(accessscope.TypeOf(r)))}
}

// message returns the message that withdraws the document id, which changed at the given time.
func (w withdrawal) message(id doc.ID, changed time.Time) message {
	event := withdrawalEvent{Document: id, Revision: w.Revision, Reason: w.Reason}
	body, err := json.Marshal(envelope{Type: "document.withdrawn", Timestamp: changed.UTC(), Data: event})
	return message{doc.WebhookDelivery{Document: id, Revision: w.Revision, State: w.State, Withdrawn: true}, body, err}
}

// owesWithdrawal reports whether the receiver may hold the document of rev, which does not match the filter. isPast is
// set if the messages about the revisions around rev have been sent already.
func (r *dispatcher) owesWithdrawal(ctx context.Context, rev record.Revision, isPast bool) (bool, error) {
	rec := rev.Record
	if rec.State == doc.StateErased {
		history, known := record.ErasedHistory(rev)
		if !known {
			return true, nil
		}
		return slices.ContainsFunc(history, func(o record.Outline) bool {
			o.UpdatedAt = rec.ReceivedAt
			return r.set.mayHaveSent(o)
		}), nil
	}
	if rec.Revision == 1 || r.unsent[rec.ID] == rec.Revision-1 {
		return false, nil
	}
	history, err := r.site.Histories.History(ctx, rec.ID)
	if err != nil {
		return false, err
	}
	if isPast && slices.ContainsFunc(history, func(o record.Outline) bool { return o.Revision >= rec.Revision && r.set.mayHaveSent(o) }) {
		return false, nil // the withdrawal would arrive after a later message
	}
	hasPredecessor := slices.ContainsFunc(history, func(o record.Outline) bool { return o.Revision == rec.Revision-1 })
	if !hasPredecessor && (!isPast || rec.Revision > record.FirstResultRevision) { // a catch-up must not read the archive of every document
		if history, err = r.site.Histories.AddArchived(ctx, rec.ID, history); err != nil {
			r.site.Logger.Warn("cannot read a document's history; withdrawing the document", "webhook", r.set.Name, "document", rec.ID, "error", err)
			return true, context.Cause(ctx)
		}
	}
	for _, o := range slices.Backward(history) {
		switch {
		case o.Revision >= rec.Revision:
		case r.set.mayHaveSent(o):
			return true, nil
		case !o.Archived: // any withdrawal was queued for that revision
			return false, nil
		}
	}
	return false, nil
}

// noteUnsent remembers rec if it is being processed and causes no message, so that its successor needs no history.
func (r *dispatcher) noteUnsent(rec doc.Record) {
	if rec.State.Settled() || r.set.mayHaveSent(record.OutlineOf(rec)) {
		delete(r.unsent, rec.ID)
		return
	}
	r.unsent[rec.ID] = rec.Revision
}

// catchUpWithdrawals returns to the position at which the webhook s was created, to send the withdrawals that were left
// out while deliveryState.Withdraws was unset.
func (p *deliveryState) catchUpWithdrawals(s storedSetting) {
	start := record.Position{Log: p.At.Log}
	if s.From.Log == p.At.Log && p.Anew.IsZero() { // a replay may have sent older documents
		start.Seq = min(s.From.Seq, p.At.Seq)
	}
	p.Sent, p.Checked = max(p.Sent, p.At.Seq), start
	p.At, p.Last = start, revisionID{}
}
