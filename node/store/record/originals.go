package record

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"slices"
	"sync/atomic"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// sampleSize is the number of documents that one round checks, and the number of missing originals that are tracked.
const sampleSize = 16

// IsErased reports whether a document is erased. It consults the log too, because the index may lag.
func (l *Log) IsErased(ctx context.Context, id doc.ID) bool {
	if _, erased := l.Tombstone(id); erased {
		return true
	}
	r, _, err := l.Latest(ctx, id)
	return err == nil && r.State == doc.StateErased
}

// OriginalsSample checks that the originals of the indexed documents exist, a few documents at a time. It starts at a
// random document and cycles through the index. The zero value is ready for use.
type OriginalsSample struct {
	cursor  doc.ID
	missing atomic.Pointer[[]doc.ID]
}

// Missing returns the documents whose originals were missing in the last round. It may be called concurrently with
// Advance.
func (s *OriginalsSample) Missing() []doc.ID {
	if ids := s.missing.Load(); ids != nil {
		return *ids
	}
	return nil
}

// Advance checks the next documents of the log l, and again those whose originals were missing. It reads no content,
// and requests the metadata of at most 2*sampleSize objects. After an error, Missing keeps its last result.
func (s *OriginalsSample) Advance(ctx context.Context, l *Log) error {
	if s.cursor == "" {
		s.cursor = doc.IDFromDigest(sha256.Sum256([]byte(rand.Text())))
	}
	next, err := l.index().Heads("", s.cursor, sampleSize)
	if err == nil && len(next) < sampleSize {
		var first []doc.Record
		first, err = l.index().Heads("", "", sampleSize-len(next))
		next = append(next, first...)
	}
	if err != nil {
		return err
	}
	before := s.Missing()
	ids := slices.Clone(before)
	for _, r := range next {
		if s.cursor = r.ID; !slices.Contains(ids, r.ID) {
			ids = append(ids, r.ID)
		}
	}
	var missing []doc.ID
	for _, id := range ids {
		lacks, err := l.lacksOriginal(ctx, id)
		if err != nil {
			return err
		}
		if !lacks {
			continue
		}
		if !slices.Contains(before, id) {
			l.log.Error("the original of a document is missing: upload the file again, or restore it from a backup", "document", id)
		}
		if missing = append(missing, id); len(missing) == sampleSize {
			break
		}
	}
	s.missing.Store(&missing)
	return nil
}

// lacksOriginal reports whether the store lacks the original of a document that is not erased.
func (l *Log) lacksOriginal(ctx context.Context, id doc.ID) (bool, error) {
	r, ok, err := l.index().FindOutline(id)
	if err != nil || !ok || r.State == doc.StateErased {
		return false, nil
	}
	key, err := blob.OriginalKeyHex(r.SHA256)
	if err != nil {
		return false, err
	}
	if _, err = l.cfg.Store.Stat(ctx, key); doc.CodeOf(err) != doc.NotFound {
		return false, err
	}
	return !l.IsErased(ctx, id), nil
}
