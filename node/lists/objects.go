package lists

import (
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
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

// putRows stores the rows of a list and returns the object's key.
func (s *Store) putRows(ctx context.Context, rows [][]string) (string, error) {
	var compressed bytes.Buffer
	z, _ := gzip.NewWriterLevel(&compressed, gzip.BestSpeed) // fails only for an unknown level
	if err := errors.Join(json.NewEncoder(z).Encode(rows), z.Close()); err != nil {
		return "", err
	}
	return s.putObject(ctx, Prefix, ".json.gz", compressed.Bytes())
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
