package record

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/internal/codec"
)

// archive keeps every revision of a record as an immutable object: the truth
// from which log, index and results can be rebuilt. The key carries the
// revision's number and a digest of its content, so that two histories (a log
// that was cut and went on) never overwrite each other.
type archive struct{ store blob.Store }

const (
	recordsPrefix  = "records/"
	arrivalsPrefix = "intake/"
	maxRecord      = 8 << 20 // bytes; the broker's largest message is half of it
)

// ArchiveSink is the name of the sink that archives records in the blob store.
const ArchiveSink = "archive"

// Name implements Sink.
func (a archive) Name() string { return ArchiveSink }

// Check implements Sink.
func (a archive) Check(ctx context.Context) error { return blob.Check(ctx, a.store) }

// Write implements Sink.
func (a archive) Write(ctx context.Context, b Batch) error {
	for _, r := range b.Revisions {
		if err := a.put(ctx, r.Record); err != nil {
			return err
		}
	}
	return nil
}

// encodeRevision returns the key and the content of the object that archives r.
func encodeRevision(r doc.Record) (key string, body []byte, err error) {
	body, err = codec.Encode(r)
	sum := sha256.Sum256(body)
	return fmt.Sprintf("%s%s/%010d-%s.json", recordsPrefix, r.ID, r.Revision, hex.EncodeToString(sum[:6])), body, err
}

func (a archive) put(ctx context.Context, r doc.Record) error {
	key, b, err := encodeRevision(r)
	if err != nil {
		return fmt.Errorf("archive revision: %w", err)
	}
	if err := a.store.Put(ctx, key, bytes.NewReader(b), int64(len(b))); err != nil {
		return fmt.Errorf("archive revision: %w", err)
	}
	return nil
}

// revisions gives all archived revisions of a document, oldest first. Of two
// with one number the later written comes last.
func (a archive) revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	var out []doc.Record
	err := a.store.List(ctx, recordsPrefix+string(id)+"/", "", func(i blob.Info) error {
		r, err := a.read(ctx, i.Key)
		if errors.Is(err, blob.ErrDamaged) || doc.CodeOf(err) == doc.NotFound { // or erased since it was listed
			return nil
		}
		if err == nil {
			out = append(out, r)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("read revisions: %w", err)
	}
	slices.SortStableFunc(out, func(x, y doc.Record) int {
		if isSameRevision(x, y) {
			return cmp.Compare(encodedSize(y), encodedSize(x))
		}
		return cmp.Or(cmp.Compare(x.Revision, y.Revision), x.UpdatedAt.Compare(y.UpdatedAt))
	})
	return slices.CompactFunc(out, isSameRevision), nil
}

// isSameRevision reports whether x and y are copies of one revision. A node of another version may archive a
// revision without the fields that it lacks, and so under another key. The larger copy is the complete one.
func isSameRevision(x, y doc.Record) bool {
	return x.Revision == y.Revision && x.UpdatedAt.Equal(y.UpdatedAt) && x.By == y.By
}

// encodedSize returns the size of the object that archives r, which was decoded from such an object.
func encodedSize(r doc.Record) int {
	_, body, _ := encodeRevision(r)
	return len(body)
}

func (a archive) read(ctx context.Context, key string) (doc.Record, error) {
	b, err := blob.ReadAll(ctx, a.store, key, maxRecord)
	if err != nil {
		return doc.Record{}, err
	}
	r, err := codec.Decode(b)
	if err != nil {
		return doc.Record{}, fmt.Errorf("archived revision %s: %w", key, err)
	}
	return r, nil
}

// empty says whether nothing was ever archived.
func (a archive) empty(ctx context.Context) (bool, error) {
	none := true
	err := a.store.List(ctx, recordsPrefix, "", func(blob.Info) error {
		none = false
		return blob.Stop
	})
	return none, err
}

// Each implements Sink. It reads the names of objects only.
func (a archive) Each(ctx context.Context, part string, fn func(StoredRevisions) error) error {
	return a.held(ctx, recordsPrefix+part, fn)
}

// Held implements Sink.
func (a archive) Held(ctx context.Context, id doc.ID) (StoredRevisions, error) {
	var out StoredRevisions
	err := a.held(ctx, recordsPrefix+string(id)+"/", func(h StoredRevisions) error { out = h; return nil })
	return out, err
}

// missingMost is how many missing revisions of a document are named: when those are
// there, a further look finds the next ones.
const missingMost = 1000

// held calls fn with what is there of the documents below prefix.
func (a archive) held(ctx context.Context, prefix string, fn func(StoredRevisions) error) error {
	var now StoredRevisions
	err := blob.WalkKeys(ctx, a.store, prefix, func(key string) error {
		number, ok := revisionOf(key)
		if !ok {
			return nil
		}
		if id := doc.ID(documentOf(key)); id != now.ID {
			if now.ID != "" {
				if err := fn(now); err != nil {
					return err
				}
			}
			now = StoredRevisions{ID: id}
		}
		// Keys are in order; of two histories both have the number.
		for n := now.Last + 1; n < number && len(now.Missing) < missingMost; n++ {
			now.Missing = append(now.Missing, n)
		}
		now.Last = number
		return nil
	})
	if err == nil && now.ID != "" {
		err = fn(now)
	}
	if err != nil {
		return fmt.Errorf("list archive: %w", err)
	}
	return nil
}

// revisionOf gives the number in the key of a revision.
func revisionOf(key string) (uint64, bool) {
	digits, _, ok := strings.Cut(path.Base(key), "-")
	number, err := strconv.ParseUint(digits, 10, 64)
	return number, ok && err == nil && number > 0
}

// latest calls fn with the last archived revision of every document.
func (a archive) latest(ctx context.Context, fn func(doc.Record) error) error {
	var last []string // keys of one document with its highest revision
	flush := func() error {
		var best doc.Record
		for _, key := range last {
			r, err := a.read(ctx, key)
			if errors.Is(err, blob.ErrDamaged) {
				r, err = a.before(ctx, key)
			}
			if err != nil {
				return err
			}
			if best.ID == "" || r.UpdatedAt.After(best.UpdatedAt) || isSameRevision(r, best) && encodedSize(r) > encodedSize(best) {
				best = r
			}
		}
		last = last[:0]
		if best.ID == "" {
			return nil
		}
		return fn(best)
	}
	err := a.store.List(ctx, recordsPrefix, "", func(i blob.Info) error {
		// Same document and same revision: same key up to the digest.
		stem := i.Key[:strings.LastIndexByte(i.Key, '-')+1]
		if len(last) > 0 && !strings.HasPrefix(last[0], stem) {
			if documentOf(last[0]) != documentOf(i.Key) {
				if err := flush(); err != nil {
					return err
				}
			}
			last = last[:0]
		}
		last = append(last, i.Key)
		return nil
	})
	if err != nil {
		return err
	}
	return flush()
}

// before gives the newest revision that can be read of the document that key, which
// is damaged, belongs to; the zero record when there is none, and then its intake
// record brings it back.
func (a archive) before(ctx context.Context, key string) (doc.Record, error) {
	revs, err := a.revisions(ctx, doc.ID(documentOf(key)))
	if err != nil || len(revs) == 0 {
		return doc.Record{}, err
	}
	return revs[len(revs)-1], nil
}

func documentOf(key string) string {
	id, _, _ := strings.Cut(strings.TrimPrefix(key, recordsPrefix), "/")
	return id
}

// Forget implements Sink. It deletes the revisions; purgeStore deletes the intake records too.
func (a archive) Forget(ctx context.Context, r doc.Record) error {
	var gone []string
	last := fmt.Sprintf("%s%s/%010d-", recordsPrefix, r.ID, r.Revision)
	note := func(key string) error {
		if !strings.HasPrefix(key, last) {
			gone = append(gone, key)
		}
		return nil
	}
	errs := []error{blob.WalkKeys(ctx, a.store, recordsPrefix+string(r.ID)+"/", note)}
	for _, key := range gone {
		errs = append(errs, a.store.Delete(ctx, key))
	}
	return errors.Join(errs...)
}

// arrivalPrefixes returns the key prefixes of a document's intake records from around the time first and from today.
func arrivalPrefixes(id doc.ID, first time.Time) []string {
	var prefixes []string
	for _, at := range []time.Time{first, time.Now()} {
		for _, around := range []int{-1, 0, 1} { // the clocks of nodes differ
			prefixes = append(prefixes, arrivalsPrefix+at.UTC().AddDate(0, 0, around).Format(time.DateOnly)+"/"+string(id)+"-")
		}
	}
	slices.Sort(prefixes)
	return slices.Compact(prefixes)
}
