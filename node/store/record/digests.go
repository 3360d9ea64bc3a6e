package record

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/index"
)

// EachDigest calls visit with every non-empty digest of the given name; see index.Digester. If it returns nil, it has
// visited every document that was indexed before the call. It returns Unavailable if the index is rebuilt meanwhile.
func (l *Log) EachDigest(ctx context.Context, name string, visit func(id doc.ID, digest []byte) error) error {
	return l.visitDigests(ctx, visit, func(after doc.ID) ([]index.Digest, doc.ID, error) { return l.index().Digests(name, after) })
}

// EachDigestOfType is like EachDigest, but only for the documents of a type that Select would return.
func (l *Log) EachDigestOfType(ctx context.Context, docType, name string, visit func(id doc.ID, digest []byte) error) error {
	return l.visitDigests(ctx, visit, func(after doc.ID) ([]index.Digest, doc.ID, error) {
		return l.index().WithScope(accessscope.FromContext(ctx)).SelectDigests(docType, name, after)
	})
}

// visitDigests calls visit with the digests of all batches that next returns.
func (l *Log) visitDigests(ctx context.Context, visit func(doc.ID, []byte) error, next func(after doc.ID) ([]index.Digest, doc.ID, error)) error {
	resets := l.indexResets.Load()
	for after, more := doc.ID(""), true; more; more = after != "" {
		if !l.indexComplete() {
			return errRebuilding
		}
		found, last, err := next(after)
		if errors.Is(err, cache.ErrDamaged) || l.indexResets.Load() != resets {
			return errRebuilding
		}
		if err != nil {
			return err
		}
		for _, d := range found {
			if err := visit(d.ID, d.Data); err != nil {
				return err
			}
		}
		if after = last; ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	return nil
}
