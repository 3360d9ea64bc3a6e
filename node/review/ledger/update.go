package ledger

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// History reads the revisions of documents.
type History interface {
	// Get returns the latest revision of a document. Errors: NotFound, Unavailable.
	Get(ctx context.Context, id doc.ID) (doc.Record, error)
	// Latest returns the latest revision of a document and its sequence number from the log itself, which may be ahead
	// of this node's index. Errors: NotFound, Unavailable.
	Latest(ctx context.Context, id doc.ID) (r doc.Record, seq uint64, err error)
	// Revisions returns all revisions of a document, oldest first.
	Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error)
	// Wait blocks until this node has applied the log up to seq.
	Wait(ctx context.Context, seq uint64) error
	// Applied returns the last log sequence number that this node has applied.
	Applied() uint64
}

// SystemActor is the author of the revisions that background tasks append.
const SystemActor = "worker"

// maxUpdateAttempts limits how often Update calls its function.
const maxUpdateAttempts = 3

// Update calls update, which loads the latest revision of a document and appends a user's change. expected is the
// revision that the user saw, or 0 for any.
//
// An approval makes background tasks decide about similar documents again, just when the user turns to those documents.
// If only such tasks have changed the document during a call that ends in a Conflict, Update calls update again, which
// then decides whether the change applies to the new revision.
func Update(ctx context.Context, history History, id doc.ID, expected uint64, update func() (doc.Record, error)) (doc.Record, error) {
	for attempt := 1; ; attempt++ {
		before, loadErr := history.Get(ctx, id)
		r, err := update()
		if doc.CodeOf(err) != doc.Conflict || loadErr != nil || attempt == maxUpdateAttempts || !isOvertaken(ctx, history, before, expected) {
			return r, err
		}
	}
}

// isOvertaken reports whether the revision before has successors, and waits until this node has indexed them. It returns
// false if a user has made one of them, or if the document has been processed again. A language model's revision counts
// only if expected is set, because an approval would otherwise cover the model's values.
func isOvertaken(ctx context.Context, history History, before doc.Record, expected uint64) bool {
	if !before.State.Settled() {
		return false
	}
	latest, seq, err := history.Latest(ctx, before.ID)
	if err != nil || latest.Revision <= before.Revision || WaitForIndex(ctx, history, seq) != nil {
		return false
	}
	revisions, err := history.Revisions(ctx, before.ID)
	return err == nil && !slices.ContainsFunc(revisions, func(r doc.Record) bool {
		isAutomatic := r.By == SystemActor || r.By == doc.ByModels && expected != 0
		return r.Revision > before.Revision && (!isAutomatic || !r.State.Settled())
	})
}
