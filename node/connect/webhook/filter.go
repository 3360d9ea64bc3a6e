package webhook

import (
	"context"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/record"
)

// filterOverlap is how long a replaced filter may still apply, because clocks differ and the leader restarts the
// webhook in the background.
const filterOverlap = time.Minute

// defaultStates are the document states that trigger a message if the settings list none.
var defaultStates = []doc.State{doc.StateReview, doc.StateDone, doc.StateFailed, doc.StateHeld, doc.StateErased}

// filter selects the revisions that a webhook delivers.
type filter struct {
	States []doc.State `json:"states"`
	Types  []string    `json:"types,omitempty"`
	Until  time.Time   `json:"until,omitzero"` // when a former filter stopped applying
}

// filterOf returns the filter of a webhook.
func filterOf(s doc.WebhookSetting) filter {
	if len(s.States) == 0 {
		s.States = defaultStates
	}
	return filter{States: s.States, Types: s.Types}
}

// allowsType reports whether f selects every type in accessType; see [accessscope.TypeOf].
func (f filter) allowsType(accessType string) bool {
	return accessscope.Scope{Types: f.Types}.CoversType(accessType)
}

// matches reports whether a revision passes f. A tombstone has no type, so only its state counts.
func (f filter) matches(o record.Outline) bool {
	return slices.Contains(f.States, o.State) && (o.State == doc.StateErased || f.allowsType(o.Type))
}

func (f filter) selectsSameAs(other filter) bool {
	return slices.Equal(f.States, other.States) && slices.Equal(f.Types, other.Types)
}

// mayHaveSent reports whether a revision passes the webhook's filter, or one that the webhook had at that time.
func (s storedSetting) mayHaveSent(o record.Outline) bool {
	return filterOf(s.WebhookSetting).matches(o) ||
		slices.ContainsFunc(s.FormerFilters, func(f filter) bool { return o.UpdatedAt.Before(f.Until) && f.matches(o) })
}

// coversErased reports whether the document of a tombstone may have had a type that the webhook selects or has selected.
// A tombstone without a history may have had any type, whatever its last one was.
func (s storedSetting) coversErased(tombstone record.Revision) bool {
	history, known := record.ErasedHistory(tombstone)
	if !known {
		return true
	}
	filters := append([]filter{filterOf(s.WebhookSetting)}, s.FormerFilters...)
	return slices.ContainsFunc(history, func(o record.Outline) bool {
		return slices.ContainsFunc(filters, func(f filter) bool { return f.allowsType(o.Type) })
	})
}

// rememberFilter adds the present filter to the former ones, unless the settings next have the same.
func (s *storedSetting) rememberFilter(next doc.WebhookSetting, now time.Time) {
	if old := filterOf(s.WebhookSetting); !old.selectsSameAs(filterOf(next)) {
		old.Until = now.Add(filterOverlap)
		s.FormerFilters = append(slices.DeleteFunc(s.FormerFilters, old.selectsSameAs), old)
	}
}

// sendsWithdrawals reports whether the webhook sends the event document.withdrawn. Only an explicit choice disables it.
func (s storedSetting) sendsWithdrawals() bool { return s.Withdrawals == nil || *s.Withdrawals }

// checkTypes returns Invalid if a filter adds a type to the stored ones that does not exist.
func (h *Hooks) checkTypes(ctx context.Context, types, stored []string) error {
	return h.site.Selectors.CheckScope(ctx, accessscope.Scope{Types: types}, accessscope.Scope{Types: stored})
}
