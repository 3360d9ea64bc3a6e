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

// DeleteBodies deletes the request bodies and responses of an erased document. The egress log entries stay, because they
// contain no document values. Anything that cannot be deleted now is deleted by the next sweep.
func (g *Gate) DeleteBodies(id doc.ID) {
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	all := func(blob.Info) bool { return true }
	err := errors.Join(g.deleteMatching(ctx, bodyPrefix+string(id)+"/", all), g.deleteMatching(ctx, responsePrefix+string(id)+"/", all))
	if err != nil {
		g.cfg.Logger.Warn("cannot delete LLM data of erased document; will retry", "id", id, "error", err)
	}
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
		g.deleteMatching(ctx, bodyPrefix, func(i blob.Info) bool { return i.Modified.Before(cutoff) || erased(i) }),
		g.deleteMatching(ctx, responsePrefix, erased),
	)
}

// deleteMatching deletes the blobs under prefix for which match returns true.
func (g *Gate) deleteMatching(ctx context.Context, prefix string, match func(blob.Info) bool) error {
	var keys []string
	err := g.cfg.Store.List(ctx, prefix, "", func(i blob.Info) error {
		if match(i) {
			keys = append(keys, i.Key)
		}
		return nil
	})
	for _, key := range keys {
		err = errors.Join(err, g.cfg.Store.Delete(ctx, key))
	}
	return err
}
