package filing

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob/s3dest"
	"github.com/recto-edge/recto/node/store/migrate/filingentry"
)

// destination is the folder or bucket of a filing.
type destination struct {
	address string
	owner   string // the content that the marker must have; empty: the marker is not checked
	open    func() (store, error)
	// explain converts an error of the store to advice that has no file name, because file names hold a document's values.
	explain func(error) error
}

// destination returns the folder or bucket of s, without accessing it.
func (s Filing) destination(owner string) (destination, error) {
	d := destination{address: s.Address, owner: owner}
	if filepath.IsAbs(s.Address) {
		d.open = func() (store, error) { return openFolder(s.Address) }
		d.explain = func(err error) error { return explainFolderError(s.Address, err) }
		return d, nil
	}
	b, err := s3dest.Open(s.Address, s.AccessKey, s.Secret, s.target())
	d.open, d.explain = func() (store, error) { return bucket{b}, nil }, explainBucketError
	return d, err
}

// use checks the marker and calls do. The folder stays open meanwhile, so an unmount cannot redirect do to the mount point.
func (d destination) use(ctx context.Context, do func(ledger) error) error {
	s, err := d.open()
	if err != nil {
		return d.explain(err)
	}
	defer func() { _ = s.Close() }() // nothing is buffered
	l := ledger{s}
	if err = d.checkMarker(ctx, l); err == nil {
		err = do(l)
	}
	if err == nil || errors.Is(err, errHeld) || errors.As(err, new(*doc.Cause)) || errors.As(err, new(*doc.Error)) {
		return err
	}
	return d.explain(err)
}

func (d destination) checkMarker(ctx context.Context, l ledger) error {
	if d.owner == "" {
		return nil
	}
	owner, err := l.read(ctx, markerName)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return doc.NewCause("marker_missing", "%[1]s lacks the file .recto/marker",
			"mount the share on every node, or, if the file was deleted, remove the filing and add it again", d.address)
	case err == nil && string(owner) != d.owner:
		return doc.NewCause("other_owner", "%[1]s belongs to another filing or installation", "to take it over, remove this filing and add it again", d.address)
	}
	return err
}

// adopt writes the marker, and reports whether the destination had a ledger before.
func (d destination) adopt(ctx context.Context) (wasUsed bool, err error) {
	owner := d.owner
	d.owner = ""
	err = d.use(ctx, func(l ledger) error {
		for _, name := range []string{termFolder, filingentry.Folder} {
			names, err := l.list(ctx, name)
			if wasUsed = wasUsed || len(names) > 0; err != nil {
				return err
			}
		}
		return l.replace(ctx, markerName, []byte(owner))
	})
	return wasUsed, err
}

// isUsed reports whether the destination has the marker of its owner, and an entry.
func (d destination) isUsed(ctx context.Context) (isUsed bool, err error) {
	err = d.use(ctx, func(l ledger) error {
		shards, err := l.shards(ctx)
		isUsed = len(shards) > 0
		return err
	})
	return isUsed, err
}
