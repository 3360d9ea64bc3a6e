package filing

import (
	"context"
	"errors"
	"io/fs"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/store/blob/s3err"
)

// isVersionID reports whether id belongs to an object that was written while versioning was enabled.
func isVersionID(id string) bool { return id != "" && id != "null" }

// keepsVersions reports whether the bucket is versioned, by the latest term, which every key can read.
func (b bucket) keepsVersions(ctx context.Context) (bool, error) {
	name := markerName
	if term, _, err := (ledger{b}).listNumbers(ctx, termFolder); err != nil {
		return false, err
	} else if term > 0 {
		name = numberedName(termFolder, term)
	}
	info, err := b.Client.StatObject(ctx, b.Name, b.Prefix+name, minio.StatObjectOptions{})
	return isVersionID(info.VersionID), ignore(asFileError(err), fs.ErrNotExist)
}

// remove deletes versions by their IDs, because a plain deletion only hides an object in a versioned bucket.
func (b bucket) remove(ctx context.Context, f file) (removal, error) {
	versions, err := b.versions(ctx, f.Name)
	if s3err.IsRefusal(err) {
		return b.removeUnlisted(ctx, f)
	}
	if err != nil {
		return removal{}, err
	}
	if len(versions) != 1 || isVersionID(versions[0].VersionID) || versions[0].IsDeleteMarker {
		return b.removeVersions(ctx, f, versions)
	}
	hidden, err := b.hide(ctx, f)
	if hidden.kept == nil || err != nil {
		return hidden, err
	}
	if versions, err = b.versions(ctx, f.Name); err != nil { // the object is older than the bucket's versioning
		return removal{}, err
	}
	outcome, err := b.removeVersions(ctx, f, versions)
	return removal{hidden.wasThere, outcome.kept}, err
}

// versions returns the versions and delete markers of an object.
func (b bucket) versions(ctx context.Context, name string) (found []minio.ObjectInfo, err error) {
	key := b.Prefix + name
	for o := range b.Client.ListObjectsIter(ctx, b.Name, minio.ListObjectsOptions{Prefix: key, WithVersions: true}) {
		if o.Err != nil {
			return nil, o.Err
		}
		if o.Key == key {
			found = append(found, o)
		}
	}
	return found, ctx.Err()
}

// hide deletes f without naming a version. If the response shows that a version remains, so does the outcome.
func (b bucket) hide(ctx context.Context, f file) (removal, error) {
	if isThere, err := holds(ctx, b, f); !isThere || err != nil {
		return removal{}, err
	}
	var isVersioned bool
	err := b.Client.RemoveObject(s3err.WithVersionedFlag(ctx, &isVersioned), b.Name, b.Prefix+f.Name, minio.RemoveObjectOptions{})
	outcome := removal{wasThere: true}
	if isVersioned {
		outcome.kept = &remainder{}
	}
	return outcome, ignore(asFileError(err), fs.ErrNotExist)
}

// removeUnlisted is remove where versions cannot be listed.
func (b bucket) removeUnlisted(ctx context.Context, f file) (removal, error) {
	outcome, err := b.hide(ctx, f)
	if outcome.wasThere || err != nil {
		return outcome, err
	}
	isVersioned, err := b.keepsVersions(ctx)
	if isVersioned {
		outcome.kept = &remainder{}
	}
	return outcome, err
}

func (b bucket) removeVersions(ctx context.Context, f file, versions []minio.ObjectInfo) (outcome removal, err error) {
	isEmptied := true
	for _, v := range versions {
		if v.IsDeleteMarker {
			continue
		}
		isOwn, err := b.hasChecksum(ctx, v, f.Checksum)
		if err == nil && !isOwn {
			isEmptied = false
			continue
		}
		if err == nil {
			outcome.wasThere = outcome.wasThere || v.IsLatest
			err = b.Client.RemoveObject(ctx, b.Name, v.Key, minio.RemoveObjectOptions{VersionID: v.VersionID})
		}
		if err == nil || errors.Is(asFileError(err), fs.ErrNotExist) {
			continue
		}
		if !s3err.IsRefusal(err) {
			return removal{}, err
		}
		isEmptied, outcome.kept = false, longer(outcome.kept, b.lockOf(ctx, v))
		if v.IsLatest {
			if _, err := b.hide(ctx, f); err != nil {
				return removal{}, err
			}
		}
	}
	for _, v := range versions {
		if v.IsDeleteMarker && isEmptied { // its name holds values
			err := b.Client.RemoveObject(ctx, b.Name, v.Key, minio.RemoveObjectOptions{VersionID: v.VersionID})
			if s3err.IsDenied(err) {
				outcome.kept = &remainder{}
			} else if err != nil && !s3err.IsRefusal(err) {
				return removal{}, err
			}
		}
	}
	return outcome, nil
}

// hasChecksum reports whether a version has the checksum, or whether checksum is empty.
func (b bucket) hasChecksum(ctx context.Context, v minio.ObjectInfo, checksum string) (bool, error) {
	if checksum == "" {
		return true, nil
	}
	var options minio.GetObjectOptions
	if !v.IsLatest { // naming a version needs a further permission
		options.VersionID = v.VersionID
	}
	body, _, _, err := b.Client.Core().GetObject(ctx, b.Name, v.Key, options)
	if err != nil {
		return false, err
	}
	defer func() { _ = body.Close() }()
	found, err := checksumOf(body)
	return found == checksum, err
}

// lockOf describes a version whose deletion was refused.
func (b bucket) lockOf(ctx context.Context, v minio.ObjectInfo) *remainder {
	if _, until, err := b.Client.GetObjectRetention(ctx, b.Name, v.Key, v.VersionID); err == nil && until != nil && until.After(time.Now()) {
		return &remainder{until.UTC()}
	}
	return &remainder{}
}
