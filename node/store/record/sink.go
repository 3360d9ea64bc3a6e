package record

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/queue"
)

// Sink is a destination for revisions from the log. The archive stores every revision; a database may store only
// the latest of each document. All sinks are fed, compared with the index and repaired in the same way.
type Sink interface {
	// Name returns the sink's name. It must never change, because positions and rejected revisions are stored
	// under it.
	Name() string
	// Write stores the revisions of a batch atomically. It must tolerate revisions that are repeated or arrive out
	// of order.
	Write(ctx context.Context, b Batch) error
	// Check returns nil if the sink currently accepts writes. If it does, a Write error other than ErrAway is
	// caused by the data.
	Check(ctx context.Context) error
	// Held returns which revisions of a document the sink has, or the zero value if none.
	Held(ctx context.Context, id doc.ID) (StoredRevisions, error)
	// Each calls fn, in ID order, with the revisions held of every document whose ID begins with idPrefix, until
	// fn returns an error. fn may take arbitrarily long.
	Each(ctx context.Context, idPrefix string, fn func(StoredRevisions) error) error
	// Forget deletes everything of an erased document except its tombstone.
	Forget(ctx context.Context, tombstone doc.Record) error
}

// PositionedSink is a Sink that stores its log position together with its data, so that neither can be ahead of the
// other. Only the leader feeds it. For other sinks the broker stores the position, and all nodes share the work.
type PositionedSink interface {
	Sink
	// Position returns the To of the last batch that had one, or the zero value for a new sink.
	Position(ctx context.Context) (Position, error)
}

// Position is a sequence number in a particular log. Sequence numbers of different logs are unrelated.
type Position struct {
	Log string
	Seq uint64
}

// Revision is a document revision with its sequence number in the log, which is 0 if it comes from the archive.
type Revision = queue.Revision

// Batch is a list of revisions in log order. An empty batch only moves the position.
type Batch struct {
	Revisions []Revision
	// From and To are a Positioned sink's position before and after the batch. A sink that is not at From writes
	// nothing and returns ErrMoved. If To is zero, the batch is a backfill and the position is unchanged.
	From, To Position
}

// ErrMoved means that a sink is not at the expected position, because another node feeds it.
var ErrMoved = errors.New("another node feeds this sink")

// ErrAway means that a sink is unavailable and currently rejects every write.
var ErrAway = errors.New("is not accepting writes")

// StoredRevisions describes which revisions of a document are stored in a sink, such as the archive or an external database.
type StoredRevisions struct {
	ID      doc.ID
	Last    uint64   // highest revision; 0: none
	Missing []uint64 // the first of the lower revisions that are missing
}

// lacks reports whether the sink is missing revisions of the document whose latest revision is r.
func (h StoredRevisions) lacks(r doc.Record) bool {
	return r.Revision > h.Last || len(h.Missing) > 0 && r.State != doc.StateErased
}
