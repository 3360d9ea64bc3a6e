package record

import (
	"context"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
)

// EachDigest calls visit with every non-empty digest of the given name; see index.Digester. If it returns nil, it has
// visited every document that was indexed before the call. It returns Unavailable if the index is rebuilt meanwhile.
func (l *Log) EachDigest(ctx context.Context, name string, visit func(id doc.ID, digest []byte) error) error {
	resets := l.indexResets.Load()
	for after, more := doc.ID(""), true; more; more = after != "" {
		if !l.indexComplete() {
			return errRebuilding
		}
		found, last, err := l.index().Digests(name, after)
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
