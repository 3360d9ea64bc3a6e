// Package backup writes and reads backups. A backup is a tar stream of all objects in the blob store, or those
// added since an earlier backup, followed by the control state and an end marker with the counts, so that
// truncation is detected. Objects are immutable, so a backup of a running node is consistent: an object that
// arrives during the backup is either included completely or not at all. A backup is checked against the document
// index, and names the documents whose originals it lacks.
package backup

import (
	"archive/tar"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// Names in the stream. They are part of the data format.
const (
	objectsPrefix = "objects/"
	controlName   = "control.snapshot"
	endName       = "end.json"
	maxControl    = 256 << 20 // bytes; the control state is kilobytes
)

// Objects is the subset of blob.Store that is needed to restore a backup.
type Objects interface {
	Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error)
	Put(ctx context.Context, key string, r io.Reader, size int64) error
}

// Check returns nil if the backup in r could be restored. It performs all the checks of Read but stores nothing.
func Check(ctx context.Context, r io.Reader) error {
	_, err := Verify(ctx, r)
	return err
}

// Verify reads a whole backup and checks its objects against their digests without storing them.
func Verify(ctx context.Context, r io.Reader) (Contents, error) {
	return Scan(ctx, r, restoreInto(discardStore{}))
}

// discardStore implements Objects by checking each object against the digest in its key and then discarding it.
type discardStore struct{}

// Ingest hashes and discards up to limit bytes from r, and returns their SHA-256 and size. It implements Objects.
func (discardStore) Ingest(ctx context.Context, r io.Reader, limit int64) (sum [sha256.Size]byte, size int64, existed bool, err error) {
	sum, size, err = blob.Spool(ctx, io.Discard, r, limit)
	return sum, size, false, err
}

// Put reads size bytes from r, checks them against any digest in key and discards them. It implements Objects.
func (discardStore) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	if err := blob.CheckKey(key); err != nil {
		return err
	}
	body, err := blob.ReadExactly(ctx, key, r, size)
	if err != nil {
		return err
	}
	return blob.CheckName(key, sha256.Sum256(body))
}

// Contents is what a backup holds besides its objects.
type Contents struct {
	Manifest
	Control []byte // snapshot of the control state
}

// ObjectFunc receives one object of a backup. It need not read r.
type ObjectFunc func(ctx context.Context, key string, size int64, r io.Reader) error

// restoreInto returns an ObjectFunc that stores each object in store.
func restoreInto(store Objects) ObjectFunc {
	return func(ctx context.Context, key string, size int64, r io.Reader) error {
		return StoreObject(ctx, store, key, size, r)
	}
}

// Scan calls fn for each object of a backup. A truncated backup is Invalid,
// which shows only after fn has received the objects before the cut.
func Scan(ctx context.Context, r io.Reader, fn ObjectFunc) (Contents, error) {
	tr := tar.NewReader(r)
	var out Contents
	objects, ended := 0, false
	for {
		h, err := nextEntry(tr)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return Contents{}, doc.Errorf(doc.Invalid, "the backup is incomplete: %w", err)
		}
		switch key, isObject := strings.CutPrefix(h.Name, objectsPrefix); {
		case isObject && isFolder(key, h.Size):
			objects++
		case isObject:
			err := fn(ctx, key, h.Size, tr)
			if errors.Is(err, io.ErrUnexpectedEOF) {
				return Contents{}, doc.Errorf(doc.Invalid, "the backup is truncated: it ends in the middle of %s", key)
			}
			if err != nil {
				return Contents{}, fmt.Errorf("restore %s: %w", key, err)
			}
			objects++
		case h.Name == controlName && h.Size <= maxControl:
			if out.Control, err = io.ReadAll(tr); err != nil {
				return Contents{}, doc.Errorf(doc.Invalid, "the backup is incomplete: %w", err)
			}
		case h.Name == endName:
			ended = true
			if err := json.NewDecoder(tr).Decode(&out.Manifest); err != nil {
				return Contents{}, doc.Errorf(doc.Invalid, "the backup is incomplete: %w", err)
			}
		default:
			return Contents{}, doc.Errorf(doc.Invalid, "this is not a Recto backup: it contains %q", h.Name)
		}
	}
	if !ended || out.Control == nil || out.Objects != objects {
		return Contents{}, doc.Errorf(doc.Invalid, "the backup is truncated: its end is missing after %d originals and records", objects)
	}
	return out, nil
}

// nextEntry advances to the next entry of a backup. It rejects sparse files, which Write never creates: a few
// bytes can declare any size, and the reader would fill that size with zeros.
func nextEntry(tr *tar.Reader) (*tar.Header, error) {
	h, err := tr.Next()
	if err != nil {
		return nil, err
	}
	sparse := h.Typeflag == tar.TypeGNUSparse
	for key := range h.PAXRecords {
		sparse = sparse || strings.HasPrefix(key, "GNU.sparse.")
	}
	if sparse {
		return nil, fmt.Errorf("%q is a sparse file", h.Name)
	}
	return h, nil
}

// isFolder reports whether an entry stands for a folder. A backup may
// hold the folders of Azure Data Lake accounts as empty objects. The key of a real
// object has an extension or is a digest.
func isFolder(key string, size int64) bool {
	_, hasDigest := blob.DigestOf(key)
	return size == 0 && !hasDigest && path.Ext(key) == ""
}

// StoreObject stores one object of a backup. An object that the store already has stays as it is.
func StoreObject(ctx context.Context, store Objects, key string, size int64, r io.Reader) error {
	if !strings.HasPrefix(key, "originals/") {
		return store.Put(ctx, key, r, size)
	}
	sum, _, _, err := store.Ingest(ctx, r, 0)
	if err == nil && blob.OriginalKey(sum) != key {
		return doc.Errorf(doc.Invalid, "the content does not match the hash in its key: the backup is damaged")
	}
	return err
}
