package connect

import (
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
	"github.com/recto-edge/recto/node/store/wipe"
)

// WithdrawalReason returns the code that states why an output no longer delivers r. hasSelectedType reports whether the
// output delivers documents of the type of r. The codes are part of the API.
func WithdrawalReason(r doc.Record, hasSelectedType bool) string {
	switch {
	case wipe.IsExpired(r):
		return "expired"
	case r.State == doc.StateErased:
		return "erased"
	case !hasSelectedType:
		return "other_type"
	case lifecycle.IsReplaced(r), pageedit.AwaitsParts(r):
		return "replaced"
	case r.Reason.AsRejection().Code != "":
		return "rejected"
	case r.State == doc.StateReview:
		return "reopened"
	case !r.State.Settled():
		return "reprocessing"
	}
	return "other_state"
}

// NoteIncomplete adds to a result of ErasureTracker.IncompleteErasures. The later end applies, and an unknown end is
// the latest.
func NoteIncomplete(all map[doc.ID]time.Time, id doc.ID, until time.Time) {
	if other, isListed := all[id]; !isListed || until.IsZero() || !other.IsZero() && until.After(other) {
		all[id] = until
	}
}
