package lists

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/migrate"
)

// Prefix begins the keys of all objects of this package. Only those that Store.Objects returns belong in a backup.
const Prefix = "lists/"

const (
	uploadPrefix = Prefix + "uploads/"
	// orphanAge is the age from which Sweep deletes an object that no list refers to. An import ends long before.
	orphanAge     = time.Hour
	importTimeout = 5 * time.Minute
)

// putObject stores content under a new key, which names the time and the digest. Because no key is used twice, deleting
// an object cannot affect a later import of the same file.
func (s *Store) putObject(ctx context.Context, prefix, extension string, content []byte) (string, error) {
	key := fmt.Sprintf("%s%d-%x%s", prefix, time.Now().UnixNano(), sha256.Sum256(content), extension)
	return key, blob.ByteStore{Store: s.cfg.Objects}.Put(ctx, key, content)
}

// putList stores a list and returns the object's key. The object has two JSON values: the text of the rows, and the schema.
// A node that knows no schema reads only the first.
func (s *Store) putList(ctx context.Context, l *reflist.List) (string, error) {
	var compressed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestSpeed) // fails only for an unknown level
	e := json.NewEncoder(z)
	if err := errors.Join(e.Encode(l.Rows()), e.Encode(l.Schema()), z.Close()); err != nil {
		return "", err
	}
	return s.putObject(ctx, Prefix, ".json.gz", compressed.Bytes())
}

// decodeList returns the list that info describes, from an object of putList.
func decodeList(info reflist.Info, compressed []byte) (*reflist.List, error) {
	z, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, err
	}
	var rows [][]string
	var schema reflist.Schema
	d := json.NewDecoder(z)
	if err := d.Decode(&rows); err != nil {
		return nil, err
	}
	if err := d.Decode(&schema); errors.Is(err, io.EOF) {
		schema = migrate.ListSchema(info.Columns, info.Key, rows)
	} else if err != nil {
		return nil, err
	}
	return reflist.NewTyped(info.Columns, info.Key, rows, schema)
}

// StageUpload stores a file between its preview and its import, and returns its ID. Sweep deletes a file that is left over.
func (s *Store) StageUpload(ctx context.Context, content []byte) (string, error) {
	key, err := s.putObject(ctx, uploadPrefix, ".bin", content)
	return path.Base(key), err
}

// StagedUpload returns a file that StageUpload has stored. Errors: NotFound.
func (s *Store) StagedUpload(ctx context.Context, id string) ([]byte, error) {
	content, err := blob.ReadAll(ctx, s.cfg.Objects, uploadPrefix+id, MaxBytes)
	if code := doc.CodeOf(err); code == doc.NotFound || code == doc.Invalid {
		return nil, &doc.Error{Code: doc.NotFound, Message: "this list is no longer stored: import the file again", Err: err}
	}
	return content, err
}

// DiscardUpload deletes a file that StageUpload has stored.
func (s *Store) DiscardUpload(ctx context.Context, id string) { s.discard(ctx, uploadPrefix+id) }

// discard deletes an object that nothing refers to. If that fails, Sweep tries again.
func (s *Store) discard(ctx context.Context, key string) {
	if err := s.cfg.Objects.Delete(ctx, key); err != nil {
		s.cfg.Logger.Warn("cannot delete a former reference list; will retry", "error", err)
	}
}

// PauseSweeps prevents sweeps until resume is called. A restore stores objects before the settings that refer to them.
func (s *Store) PauseSweeps() (resume func()) {
	s.sweeping.RLock()
	return s.sweeping.RUnlock
}

// Sweep deletes the objects that were left by a failure, an abandoned preview or a restore. It does nothing while paused.
func (s *Store) Sweep(ctx context.Context, now time.Time) error {
	if !s.sweeping.TryLock() {
		return nil
	}
	defer s.sweeping.Unlock()
	keys, err := blob.ByteStore{Store: s.cfg.Objects}.Keys(ctx, Prefix)
	if err != nil || len(keys) == 0 {
		return err
	}
	if err := s.cfg.CatchUp(ctx); err != nil {
		return err
	}
	for _, e := range s.settings.List("") {
		if e.Err != nil {
			return e.Err
		}
		keys = slices.DeleteFunc(keys, func(key string) bool { return key == e.Value.Object })
	}
	var errs []error
	for _, key := range keys {
		digits, _, _ := strings.Cut(path.Base(key), "-")
		if created, err := strconv.ParseInt(digits, 10, 64); err == nil && now.Sub(time.Unix(0, created)) >= orphanAge {
			errs = append(errs, s.cfg.Objects.Delete(ctx, key))
		}
	}
	return errors.Join(errs...)
}
