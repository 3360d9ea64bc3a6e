package backup

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/maphash"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

const (
	maxMissing = 10_000 // documents that a manifest lists
	maxNamed   = 5      // documents that a message names
)

// Index is the document index that a backup is checked against.
type Index interface {
	// Each calls fn with the latest revision of every document that has changed at or after since, and possibly of
	// others. It may omit a document if has reports true for that revision. It is Unavailable while the index is being
	// rebuilt.
	Each(ctx context.Context, since time.Time, has func(id doc.ID, revision uint64) bool, fn func(doc.Record) error) error
	// Latest returns the newest known revision of the document r, for which the index may lag.
	Latest(ctx context.Context, r doc.Record) doc.Record
	// Revisions calls fn with the revisions of a document that follow the revision number after, up to latest, as
	// the archive stores them.
	Revisions(ctx context.Context, latest doc.Record, after uint64, fn func(key string, body []byte) error) error
}

// complete compares the backup with the index. It adds what the listing of the store missed: documents that arrived
// meanwhile, and revisions that are not archived yet. It records the documents whose originals it cannot add.
func (b *writer) complete(ctx context.Context, index Index) error {
	var (
		missing int
		failed  error // of the backup, as opposed to the index
	)
	err := index.Each(ctx, b.since, b.written.isComplete, func(r doc.Record) error {
		var whole bool
		if whole, failed = b.completeDocument(ctx, index, r); failed == nil && !whole {
			if missing++; missing <= maxMissing {
				b.manifest.MissingOriginals = append(b.manifest.MissingOriginals, r.ID)
			}
		}
		return failed
	})
	switch gaps := blob.GapsOf(ctx); {
	case err == nil:
		b.manifest.Checked = true
	case failed != nil:
		return failed
	case gaps == nil || ctx.Err() != nil:
		return fmt.Errorf("check the backup against the document index: %w", err)
	default:
		gaps.Add("it could not be checked against the document index: " + err.Error())
	}
	if missing > 0 {
		b.manifest.Incomplete = append(b.manifest.Incomplete, DescribeMissing(missing, b.manifest.MissingOriginals))
	}
	return nil
}

// completeDocument adds what the backup lacks of the document r, and reports whether its original is accounted for.
// The base of an incremental backup has what is older than b.since.
func (b *writer) completeDocument(ctx context.Context, index Index, r doc.Record) (whole bool, err error) {
	has := b.written.get(r.ID)
	whole = has.original || r.State == doc.StateErased || r.ReceivedAt.Before(b.since)
	if !whole {
		key, err := blob.OriginalKeyHex(r.SHA256)
		if err != nil {
			return false, err
		}
		whole, err = b.copyObject(ctx, key, r.ReceivedAt)
		unreachable := blob.GapsOf(ctx) != nil && errors.As(err, new(*openError)) && doc.CodeOf(err) == doc.Unavailable
		if err != nil && !unreachable {
			return false, err
		}
	}
	if !whole { // an erasure reaches the log before the original is deleted
		r = index.Latest(ctx, r)
		whole = r.State == doc.StateErased
	}
	if uint64(has.revision) >= r.Revision || r.UpdatedAt.Before(b.since) {
		return whole, nil
	}
	return whole, index.Revisions(ctx, r, uint64(has.revision), func(key string, body []byte) error {
		return b.writeObject(key, r.UpdatedAt, int64(len(body)), bytes.NewReader(body))
	})
}

// DescribeMissing returns a sentence about count documents without an original, which names the first few of ids.
func DescribeMissing[ID ~string](count int, ids []ID) string {
	var named []string
	for _, id := range ids[:min(len(ids), maxNamed)] {
		named = append(named, string(id))
	}
	list := strings.Join(named, ", ")
	if count == 1 {
		return "the original of 1 document is missing: " + list
	}
	if count > len(named) {
		list += fmt.Sprintf(" and %d more", count-len(named))
	}
	return fmt.Sprintf("the originals of %d documents are missing: %s", count, list)
}

// inventory records which parts of each document a backup contains. Its keys are 64-bit hashes of the document IDs,
// which keeps it small for millions of documents.
type inventory struct {
	seed      maphash.Seed
	documents map[uint64]parts
}

// parts is what a backup contains of one document.
type parts struct {
	revision uint32 // the highest
	original bool
}

func newInventory() inventory { return inventory{maphash.MakeSeed(), map[uint64]parts{}} }

func (v inventory) get(id doc.ID) parts { return v.documents[maphash.String(v.seed, string(id))] }

// isComplete reports whether the backup contains a document's original, and the given revision or a later one.
func (v inventory) isComplete(id doc.ID, revision uint64) bool {
	has := v.get(id)
	return has.original && uint64(has.revision) >= revision
}

// add records the object with the given key.
func (v inventory) add(key string) {
	id, isRevision := DocumentOf(key)
	has := v.get(id)
	switch {
	case isRevision:
		has.revision = max(has.revision, revisionNumber(key))
	case id != "" && strings.HasPrefix(key, blob.Originals):
		has.original = true
	default:
		return
	}
	v.documents[maphash.String(v.seed, string(id))] = has
}

// revisionNumber returns the number in the key of an archived revision, or 0 for a key of another form.
func revisionNumber(key string) uint32 {
	digits, _, _ := strings.Cut(path.Base(key), "-")
	number, _ := strconv.ParseUint(digits, 10, 32)
	return uint32(number)
}

// DocumentOf returns the ID of the document that the object with the given storage key belongs to, or "" if there
// is none. isRevision is true if the object is an archived revision of the document's record.
func DocumentOf(key string) (id doc.ID, isRevision bool) {
	folder, rest, _ := strings.Cut(key, "/")
	switch folder {
	case "originals":
		if id, err := doc.IDFromHex(path.Base(key)); err == nil {
			return id, false
		}
	case "intake":
		name, _, _ := strings.Cut(path.Base(key), "-")
		return doc.ID(name), false
	case "records", "egress-bodies", "answers", "page-text", "sources":
		name, _, _ := strings.Cut(rest, "/")
		return doc.ID(name), folder == "records"
	}
	return "", false
}
