package record

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
)

// Slot returns the value and version of slot number n. A slot is a small cluster-wide value that is updated by
// compare-and-swap; see queue.Queue.Slot.
func (l *Log) Slot(ctx context.Context, n int) (value []byte, version uint64, err error) {
	q, err := l.currentQueue()
	if err != nil {
		return nil, 0, err
	}
	return q.Slot(ctx, n)
}

// SetSlot writes value to slot number n, if the slot still has the given version. A slot is a small cluster-wide
// value that is updated by compare-and-swap; see queue.Queue.SetSlot.
func (l *Log) SetSlot(ctx context.Context, n int, value []byte, version uint64) error {
	q, err := l.currentQueue()
	if err != nil {
		return err
	}
	return q.SetSlot(ctx, n, value, version)
}

// FindDuplicates returns the documents in this node's index that may be duplicates of a document with the facts f. It
// returns Unavailable while the index is being rebuilt.
func (l *Log) FindDuplicates(docType string, f doc.Facts) ([]doc.Summary, error) {
	if !l.indexComplete() {
		return nil, errRebuilding
	}
	return l.index().FindDuplicates(docType, f)
}

// FindByValues returns the documents of a type in this node's index that have all of the values, newest first. It returns
// Unavailable while the index is being rebuilt.
func (l *Log) FindByValues(docType string, values []string) ([]doc.ID, error) {
	if !l.indexComplete() {
		return nil, errRebuilding
	}
	return l.index().FindByValues(docType, values)
}
