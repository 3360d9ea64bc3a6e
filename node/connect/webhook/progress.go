package webhook

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting"
)

const (
	progressKind        = "webhook-progress" // kind in the shared state; connect.Entries.Remove deletes from it
	savePeriod          = 2 * time.Second
	maxRecentDeliveries = 20 // deliveries kept for display
	maxAbandoned        = 200
)

// deliveryState records how far one webhook has got through the document log, and which messages still have to be
// sent. It is kept in the cluster's shared state, so that another node can take over.
type deliveryState struct {
	Of      time.Time        `json:"of"`      // creation time of the webhook, to detect reuse of its name
	At      record.Position  `json:"at"`      // position in the document log; earlier revisions are delivered, queued or filtered out
	Since   time.Time        `json:"since"`   // older changes are not sent
	Seen    time.Time        `json:"seen"`    // time of the last revision before At
	Replay  time.Time        `json:"replay"`  // when the last handled request to resume or resend was made
	Anew    time.Time        `json:"anew"`    // when a user last asked to resend messages; changes before then get new message IDs
	Waiting []pendingMessage `json:"waiting"` // messages not delivered yet, in log order
	Refused []doc.ID         `json:"refused"` // documents whose messages failed since the last success; at most unreachableAfter
	// Last identifies the revision at At. A truncated log reuses its sequence number for another revision.
	Last revisionID `json:"last,omitzero"`
	// Withdraws reports that the revisions before At were checked for withdrawals.
	Withdraws bool `json:"withdraws,omitempty"`
	// Sent is the sequence number up to which only withdrawals are still to be sent.
	Sent uint64 `json:"sent,omitempty"`
	// Checked is the position after which a revision can cause a withdrawal, even if it precedes Since or Sent.
	Checked record.Position `json:"checked,omitzero"`
	// Owed is the position after which Since does not apply, because the receiver has not had those revisions.
	Owed record.Position `json:"owed,omitzero"`
	// Trouble is the error message of the last attempt, or "" if it succeeded.
	Trouble string     `json:"trouble"`
	Cause   *doc.Cause `json:"cause,omitempty"`  // of the last failure, while retries are queued
	Failed  doc.ID     `json:"failed,omitempty"` // the document of that failure
	// TakenAt is the time of the last successful delivery.
	TakenAt time.Time `json:"taken_at"`
	// GivenUp is the number of messages abandoned after repeated failures.
	GivenUp int `json:"given_up"`
	// Abandoned holds the documents of the first maxAbandoned of those messages.
	Abandoned []doc.ID `json:"abandoned,omitempty"`
	// Off is the reason why the webhook was disabled, or "" if it is enabled.
	Off    string                `json:"off"`
	Latest []doc.WebhookDelivery `json:"latest,omitempty"` // recent delivery attempts, newest first
}

// revisionID identifies a revision independently of the log.
type revisionID struct {
	Document doc.ID    `json:"document"`
	At       time.Time `json:"at"`
}

// pendingMessage is a message that is in flight or queued for delivery.
type pendingMessage struct {
	ID doc.ID `json:"document"`
	// Seq is the sequence number of the document's revision in the document log. It is zero for a withdrawal.
	Seq        uint64      `json:"seq"`
	Withdrawal *withdrawal `json:"withdrawal,omitempty"`
	// Tries is the number of failed attempts so far.
	Tries int       `json:"tries"`
	Made  time.Time `json:"made"`  // time of the revision
	Since time.Time `json:"since"` // start of the delivery attempts
	// Next is the time of the next attempt.
	Next time.Time `json:"next"`
}

// key returns the sequence number of the revision that caused m.
func (m pendingMessage) key() uint64 {
	if m.Withdrawal != nil {
		return m.Withdrawal.Seq
	}
	return m.Seq
}

// loadState loads the webhook's saved delivery progress into r.state, or initialises it for a new webhook. If a
// user has asked to resume delivery or to resend messages since the last save, it applies that request.
func (r *dispatcher) loadState() {
	r.state = readDeliveryState(r.site.State, r.set)
	replay := r.set.Again
	isReplay := replay.At.After(r.state.Replay)
	if isReplay {
		r.state.Replay, r.state.Off, r.state.Refused = replay.At, "", nil
		for i := range r.state.Waiting {
			r.state.Waiting[i].Next, r.state.Waiting[i].Since = time.Time{}, replay.At
		}
		r.dirty = true
	}
	if r.state.Withdraws != r.set.sendsWithdrawals() {
		// Queued withdrawals are no longer wanted, or are queued again by the catch-up.
		r.state.Waiting = slices.DeleteFunc(r.state.Waiting, func(m pendingMessage) bool { return m.Seq == 0 })
		if r.state.Withdraws, r.dirty = !r.state.Withdraws, true; r.state.Withdraws {
			r.state.catchUpWithdrawals(r.set)
		}
	}
	if isReplay && replay.Since != nil {
		r.state.restart(replay)
	}
}

// restart returns to the start of the log, to resend the changes since the time that replay names. Messages that
// the receiver has not accepted yet are sent even if they are older.
func (p *deliveryState) restart(replay replayRequest) {
	if p.Checked.Log != p.At.Log || p.Checked.Seq < p.At.Seq {
		p.Checked = p.At
	}
	if p.At.Log != "" && p.Owed.Log != p.At.Log || p.Owed.Seq < p.At.Seq {
		p.Owed = record.Position{Log: p.At.Log, Seq: max(p.At.Seq, p.Sent)}
	}
	for _, m := range p.Waiting {
		before := max(m.key(), 1) - 1
		p.Checked.Seq, p.Owed.Seq = min(p.Checked.Seq, before), min(p.Owed.Seq, before)
	}
	if p.GivenUp > 0 {
		p.Checked.Seq = 0
	}
	p.Anew, p.Abandoned, p.Sent, p.Last = replay.At, nil, 0, revisionID{}
	p.At, p.Since, p.Waiting, p.Cause, p.GivenUp = record.Position{}, *replay.Since, nil, nil, 0
}

// isPast reports whether rev precedes the revisions that are to be delivered.
func (p *deliveryState) isPast(rev record.Revision) bool {
	isOwed := p.Owed != record.Position{} && p.Owed.Log == p.At.Log && rev.Seq > p.Owed.Seq
	return rev.Seq <= p.Sent || !isOwed && rev.Record.UpdatedAt.Before(p.Since)
}

// deliveryStateOf returns a handle for reading and writing the delivery progress that is stored in state for the
// named webhook.
func deliveryStateOf(state setting.Store, name string) setting.Setting[deliveryState] {
	return setting.New[deliveryState](state, progressKind, name)
}

// readDeliveryState returns a webhook's stored delivery state, or its initial state if none is stored.
func readDeliveryState(state setting.Store, s storedSetting) deliveryState {
	p, ok := deliveryStateOf(state, s.Name).Lookup()
	if !ok || !p.Of.Equal(s.Made) {
		return deliveryState{Of: s.Made, At: s.From, Seen: s.Made}
	}
	return p
}

// saveState persists the webhook's delivery state if it has changed: at most once per savePeriod, or immediately
// if force is set.
func (r *dispatcher) saveState(ctx context.Context, force bool) {
	if !r.dirty || !force && time.Since(r.saved) < savePeriod {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), savePeriod) // a former leader's write is refused regardless of ctx
	defer cancel()
	err := deliveryStateOf(r.site.State, r.set.Name).Set(ctx, r.state)
	r.saved = time.Now()
	if err != nil {
		r.site.Logger.Debug("saving webhook progress failed; messages may be delivered twice", "webhook", r.set.Name, "error", err)
		return
	}
	r.dirty = false
}

// webhookView returns a webhook's settings and delivery status for the API, without its secret.
func webhookView(s storedSetting, p deliveryState) doc.Webhook {
	w := doc.Webhook{WebhookSetting: s.masked(), Off: p.Off, GivenUp: p.GivenUp, Trouble: p.Trouble, Latest: p.Latest}
	if !p.TakenAt.IsZero() {
		w.TakenAt = &p.TakenAt
	}
	for _, m := range p.Waiting {
		if m.Tries == 0 {
			continue // in flight, or queued behind another message
		}
		if w.Waiting++; w.Oldest == nil || m.Made.Before(*w.Oldest) {
			w.Oldest = &m.Made
		}
	}
	return w
}
