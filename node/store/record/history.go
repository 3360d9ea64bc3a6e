package record

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/queue"
)

// FirstResultRevision is the number of a document's first revision with a result, after queued and reading.
const FirstResultRevision = 3

// Outline is what decides whether a revision is in a filter or an access scope. Only the members with a JSON name
// outlive an erasure.
type Outline struct {
	State     doc.State `json:"state"`
	Type      string    `json:"type,omitempty"`      // see accessscope.TypeOf
	Container bool      `json:"container,omitempty"` // its type alone does not put it in a scope

	Revision  uint64    `json:"-"`
	UpdatedAt time.Time `json:"-"`
	Archived  bool      `json:"-"` // the log lacks the revision
}

// OutlineOf returns the outline of the revision r.
func OutlineOf(r doc.Record) Outline {
	return Outline{State: r.State, Type: accessscope.TypeOf(r), Container: lifecycle.IsContainer(r), Revision: r.Revision, UpdatedAt: r.UpdatedAt}
}

// History returns the outlines of a document's revisions that the log has, oldest first.
func (l *Log) History(ctx context.Context, id doc.ID) (history []Outline, err error) {
	q, err := l.currentQueue()
	if err != nil {
		return nil, err
	}
	return loggedHistory(ctx, q, id)
}

func loggedHistory(ctx context.Context, q *queue.Queue, id doc.ID) (history []Outline, err error) {
	err = q.Revisions(ctx, id, func(_ uint64, r doc.Record) error {
		history = append(history, OutlineOf(r))
		return nil
	})
	return history, err
}

// AddArchived completes a result of History with the revisions that only the archive has. A compacted or rebuilt log
// lacks some. After an error, it returns history unchanged.
func (l *Log) AddArchived(ctx context.Context, id doc.ID, history []Outline) ([]Outline, error) {
	ctx, cancel := context.WithTimeout(ctx, logReadTimeout)
	defer cancel()
	archived, err := l.archive.revisions(ctx, id)
	logged, all := map[uint64]bool{}, slices.Clone(history)
	for _, o := range history {
		logged[o.Revision] = true
	}
	for _, r := range archived {
		if o := OutlineOf(r); !logged[o.Revision] {
			o.Archived = true
			all = append(all, o)
		}
	}
	slices.SortStableFunc(all, func(a, b Outline) int { return cmp.Compare(a.Revision, b.Revision) })
	return all, err
}

// withErasedHistory returns the context for appending the tombstone that follows last. A tombstone has no type or
// sender, and the earlier revisions are removed, so only its message can show who may have received the document.
func (l *Log) withErasedHistory(ctx context.Context, q *queue.Queue, last doc.Record) (context.Context, error) {
	origin := queue.Origin{ErasedSender: last.Sender}
	if !lifecycle.IsContainer(last) {
		origin.ErasedType = accessscope.TypeOf(last)
	}
	history, err := loggedHistory(ctx, q, last.ID)
	if doc.CodeOf(err) == doc.Unavailable {
		return ctx, err
	}
	if err == nil && (len(history) == 0 || history[0].Revision > FirstResultRevision) {
		history, err = l.AddArchived(ctx, last.ID, history)
	}
	if err != nil { // an unreadable revision must not prevent the erasure
		l.log.Warn("the history of an erased document is unknown; every webhook hears of the erasure", "document", last.ID, "error", err)
		return queue.WithErased(ctx, origin), nil
	}
	var distinct []Outline
	for _, o := range append(history, OutlineOf(last)) {
		if o = (Outline{State: o.State, Type: o.Type, Container: o.Container}); !slices.Contains(distinct, o) {
			distinct = append(distinct, o)
		}
	}
	encoded, err := json.Marshal(distinct)
	origin.ErasedHistory = string(encoded)
	return queue.WithErased(ctx, origin), err
}

// ErasedHistory returns the states and types that a document had before its tombstone. known is false if the
// tombstone has no history, or if it was restored into a log that lacked the document.
func ErasedHistory(tombstone Revision) (history []Outline, known bool) {
	err := json.Unmarshal([]byte(tombstone.Origin.ErasedHistory), &history)
	return history, err == nil
}

// restoreTombstone appends an archived tombstone together with the history of its document, if the log still shows the
// document as not erased. It reports whether it did.
func (l *Log) restoreTombstone(ctx context.Context, q *queue.Queue, tombstone doc.Record) (bool, error) {
	if head, indexed := l.index().Head(tombstone.ID); !indexed || head.State == doc.StateErased {
		return false, nil
	}
	last, found := l.index().Get(tombstone.ID)
	if !found {
		return false, nil
	}
	ctx, err := l.withErasedHistory(ctx, q, last)
	if err != nil {
		return false, err
	}
	return q.Restore(ctx, tombstone)
}
