package webhook

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
	"github.com/recto-edge/recto/node/store/record"
)

var _ connect.Destination = (*Hooks)(nil)

// Undelivered returns a webhook whose receiver has not accepted all messages about a document, up to its revision r at
// the position at. That includes paused and disabled webhooks. It implements connect.Destination.
func (h *Hooks) Undelivered(_ context.Context, r doc.Record, at record.Position) (string, error) {
	if r.Channel == sample.Channel {
		return "", nil
	}
	for _, e := range h.settings().List("") {
		if e.Err != nil {
			return e.Key, e.Err
		}
		if awaits(e.Value, readDeliveryState(h.site.State, e.Value), r, at) {
			return e.Key, nil
		}
	}
	return "", nil
}

// awaits reports whether the webhook s, whose progress is state, may still owe its receiver a message about r.
func awaits(s storedSetting, state deliveryState, r doc.Record, at record.Position) bool {
	if slices.Contains(state.Abandoned, r.ID) || slices.ContainsFunc(state.Waiting, func(m pendingMessage) bool { return m.ID == r.ID }) {
		return true
	}
	if len(s.Types) > 0 && !slices.Contains(s.Types, r.Kind()) {
		return false
	}
	replayIsDue := s.Again.At.After(state.Replay) && s.Again.Since != nil
	unknownAbandoned := state.GivenUp > len(state.Abandoned)
	return replayIsDue || unknownAbandoned || state.At.Log != at.Log || state.At.Seq < at.Seq
}
