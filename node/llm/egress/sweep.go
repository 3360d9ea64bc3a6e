package egress

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// responsePrefix is the key prefix under which callers store LLM responses, with one folder per document. Like
// request bodies, they are deleted with their document.
const responsePrefix = "answers/"

// DeleteBodies deletes the request bodies and responses of an erased document from store. The egress log entries
// stay, because they contain no document values. It is idempotent.
func DeleteBodies(ctx context.Context, store blob.Store, id doc.ID) error {
	all := func(blob.Info) bool { return true }
	return errors.Join(deleteMatching(ctx, store, bodyPrefix+string(id)+"/", all), deleteMatching(ctx, store, responsePrefix+string(id)+"/", all))
}

// sweep deletes expired request bodies and any remaining data of erased documents.
func (g *Gate) sweep(ctx context.Context) error {
	s, err := g.settings.Get()
	if err != nil {
		return err
	}
	cutoff := time.Now().AddDate(0, 0, -s.KeepBodiesDays)
	erased := func(i blob.Info) bool {
		_, rest, _ := strings.Cut(i.Key, "/")
		id, _, _ := strings.Cut(rest, "/")
		return id != noDocument && g.cfg.Gone != nil && g.cfg.Gone(doc.ID(id))
	}
	return errors.Join(
		deleteMatching(ctx, g.cfg.Store, bodyPrefix, func(i blob.Info) bool { return i.Modified.Before(cutoff) || erased(i) }),
		deleteMatching(ctx, g.cfg.Store, responsePrefix, erased),
	)
}

// deleteMatching deletes the blobs under prefix for which match returns true.
func deleteMatching(ctx context.Context, store blob.Store, prefix string, match func(blob.Info) bool) error {
	var keys []string
	err := store.List(ctx, prefix, "", func(i blob.Info) error {
		if match(i) {
			keys = append(keys, i.Key)
		}
		return nil
	})
	for _, key := range keys {
		err = errors.Join(err, store.Delete(ctx, key))
	}
	return err
}
