package memory

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/ledger/ledgertest"
	"github.com/recto-edge/recto/node/store/index"
)

// Log is a document log in memory. Only the log of ConnectIndexed has an index; the lists of other logs are empty.
type Log struct {
	*ledgertest.Node
	applying func(doc.Record)
	index    *index.Index
	indexed  func(before, after doc.Record) // required with index
}

// NewLog returns a log that holds the given records.
func NewLog(records ...doc.Record) *Log {
	l := &Log{Node: &ledgertest.Node{Cluster: ledgertest.NewCluster(), At: uint64(len(records))}, applying: func(doc.Record) {}}
	l.Log = records
	return l
}

// Append stores a document's next revision, and applies it at once.
func (l *Log) Append(ctx context.Context, r doc.Record) (uint64, error) {
	if r.Result != nil {
		r.Result = new(accessscope.WithoutFormerText(*r.Result))
	}
	seq, err := l.Node.Append(ctx, r)
	if err != nil {
		return 0, err
	}
	l.applying(r)
	if l.index != nil {
		before, _ := l.index.Get(r.ID)
		if err := l.index.Apply(seq, r); err != nil {
			return 0, err
		}
		l.indexed(before, r)
	}
	return seq, l.Wait(ctx, seq)
}

// Get returns a document's latest revision. From an index, it has only what survives encoding, as on a real node.
func (l *Log) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	if l.index != nil {
		if r, found, err := l.index.Find(id); found || err != nil {
			return r, err
		}
	}
	return l.Node.Get(ctx, id)
}

// FindDuplicates returns the documents of a type that may be the one with the facts f.
func (l *Log) FindDuplicates(docType string, f doc.Facts) ([]doc.Summary, error) {
	if l.index == nil {
		return l.Node.FindDuplicates(docType, f)
	}
	return l.index.FindDuplicates(docType, f)
}

// FindByValues returns the documents of a type that may have all of the values.
func (l *Log) FindByValues(docType string, values []string) ([]doc.ID, error) {
	if l.index == nil {
		return l.Node.FindByValues(docType, values)
	}
	return l.index.FindByValues(docType, values)
}

// List returns a page of the documents that match q.
func (l *Log) List(_ context.Context, q doc.Query) (doc.List, error) {
	if l.index == nil {
		return doc.List{}, nil
	}
	return l.index.List(q)
}

// Select returns the next records that match q, and the ID after which to continue.
func (l *Log) Select(_ context.Context, q doc.Query, after doc.ID, limit int) ([]doc.Record, doc.ID, error) {
	if l.index == nil {
		return nil, "", nil
	}
	return l.index.Select(q, after, limit)
}

// EachDigest calls visit for every document that has a digest with the given name.
func (l *Log) EachDigest(_ context.Context, name string, visit func(doc.ID, []byte) error) error {
	return l.visitDigests(visit, func(after doc.ID) ([]index.Digest, doc.ID, error) { return l.index.Digests(name, after) })
}

// EachDigestOfType is like EachDigest, for the documents of one type.
func (l *Log) EachDigestOfType(_ context.Context, docType, name string, visit func(doc.ID, []byte) error) error {
	return l.visitDigests(visit, func(after doc.ID) ([]index.Digest, doc.ID, error) {
		return l.index.WithScope(accessscope.Scope{}).SelectDigests(docType, name, after)
	})
}

// IndexedRevision returns a document's revision number, or 0, and its state.
func (l *Log) IndexedRevision(id doc.ID) (uint64, doc.State) {
	r, _ := l.Get(context.Background(), id)
	return r.Revision, r.State
}

func (l *Log) visitDigests(visit func(doc.ID, []byte) error, next func(after doc.ID) ([]index.Digest, doc.ID, error)) error {
	for after, more := doc.ID(""), l.index != nil; more; more = after != "" {
		found, last, err := next(after)
		if err != nil {
			return err
		}
		for _, d := range found {
			if err := visit(d.ID, d.Data); err != nil {
				return err
			}
		}
		after = last
	}
	return nil
}
